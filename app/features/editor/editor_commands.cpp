#include "app/features/editor/editor_commands.h"

#include <cassert>
#include <utility>

#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QMimeData>
#include <numeric>

#include "app/features/editor/drawing/editor_page.h"
#include "app/features/editor/drawing/workflow_draft.h"
#include "app/features/editor/editor_hooks.h"
#include "app/features/editor/pasted_workflow.h"
#include "app/features/editor/script/script_panel.h"
#include "app/features/planning/planner.h"
#include "app/frame/feature.h"
#include "app/session/studio/recent_files.h"
#include "app/text/import_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/search/search_model.h"
#include "app/window/file_opener.h"
#include "app/window/window_menus.h"
#include "core/features/formats/workflows/workflow_formats.h"

namespace loom {

namespace {

// Lua that is no workload.
bool isSchedulerScript(const QString& path) {
    constexpr qint64 kEnoughToTell = 1 << 16;  // B
    if (!path.endsWith(QLatin1String(".lua"), Qt::CaseInsensitive)) return false;
    QFile file(path);
    return !file.open(QIODevice::ReadOnly) ||
           !askFeatures(&EditorHooks::isWorkloadScript, file.read(kEnoughToTell).toStdString());
}

}  // namespace

ScriptPanel& scriptPanelOf(const Navigator& navigator, const QString& key) {
    auto* panel = qobject_cast<ScriptPanel*>(navigator.pages().page(*findView(key))->view(key));
    assert(panel != nullptr);
    return *panel;
}

EditorCommands::EditorCommands(const Navigator& navigator, DocumentSaver& saver, FileOpener& opener)
    : WindowExtension(navigator), saver_(saver), opener_(opener) {
    MessageBar* messages = &navigator.messages();
    connect(&studio_.programScript(), &ScriptFile::mistakeChanged, this, [this, messages] {
        if (!studio_.programScript().mistake()) return messages->hide();
        // The editor marks the error. The bar may get the same sentence before or after this signal.
        const auto hideBesideEditor = [this, messages] {
            if (navigator_.page().viewsInSight().contains("program-code")) messages->hide();
        };
        QMetaObject::invokeMethod(this, hideBesideEditor, Qt::QueuedConnection);
    });
    // The scheduler's editor also shows its error itself. The connection is queued, so that the bar has the sentence by then.
    const auto withdrawBesideEditor = [this, messages](const QString& sentence) {
        const auto& mistake = studio_.script().mistake();
        if (mistake && sentence.contains(mistake->text) && navigator_.page().viewsInSight().contains("script"))
            messages->withdraw(sentence);
    };
    for (const auto signal : {&Studio::failed, &Studio::notice})
        connect(&studio_, signal, this, withdrawBesideEditor, Qt::QueuedConnection);
}

void EditorCommands::addActions(MenuSection section, WindowMenus& menus, QMenu* menu) {
    if (section == MenuSection::paste)
        menus.add(menu, "pasteWorkflow", WindowMenus::tr("&Paste tasks or nodes"), {QKeySequence::Paste},
                  [this] { pasteWorkflow(); });
}

// The menus offer the editor only once its page has been opened.
void EditorCommands::addSearchCommands(std::vector<SearchCommand>& commands) {
    commands.push_back({viewText("Write a scheduler"), {}, "Lua", [this] { navigator_.showView("script"); }, false});
}

// A scheduler's script is no scenario: it is opened where it is written.
bool EditorCommands::openFiles(const Navigator& navigator, const QStringList& paths) {
    if (paths.size() != 1 || !isSchedulerScript(paths.first())) return false;
    navigator.showView("script");
    scriptPanelOf(navigator).openFile(paths.first());
    navigator.studio().recent().add(paths.first());
    return true;
}

bool EditorCommands::mayReplaceDocument() {
    return !studio_.programScript().modified() || scriptPanelOf(navigator_, "program-code").mayDiscard();
}

bool EditorCommands::mayClose() { return !studio_.script().modified() || scriptPanelOf(navigator_).mayDiscard(); }

void EditorCommands::add(const CopiedParts& copied) {
    navigator_.showView(copied.areTasks() ? "workflow-drawing" : "cluster-drawing");
    auto* page = qobject_cast<EditorPage*>(&navigator_.page());
    assert(page != nullptr);
    page->paste(copied);
}

// Tasks from another program join a scenario that is being built or has drawn tasks. Otherwise they open as a file does.
bool EditorCommands::addsPastedTasks() const {
    if (studio_.document().empty() || *studio_.document().effective() == *Document::blank()) return false;
    return navigator_.tab() == MainTab::build ||
           (navigator_.tab() != MainTab::start &&
            std::holds_alternative<InlineWorkload>(studio_.document().effective()->workload));
}

void EditorCommands::pasteWorkflow() {
    const QMimeData* copied = QGuiApplication::clipboard()->mimeData();
    if (const auto* own = dynamic_cast<const CopiedPartsData*>(copied)) return add(own->copied);
    if (copied != nullptr && !FileOpener::localFiles(copied).isEmpty()) return opener_.openPaths(FileOpener::localFiles(copied));
    if (QGuiApplication::clipboard()->text().isEmpty())
        return navigator_.say(FileOpener::tr("Not pasted: the clipboard holds no text."));
    const bool adds = addsPastedTasks();
    const auto take = [this, adds](const Result<PastedWorkflow>& pasted, const DraftPtr& drawn) {
        if (!pasted) {
            const Error& error = pasted.error();
            const QString lead = toQString(error.place).toInt() > 0
                                     ? FileOpener::tr("Not pasted, line %1").arg(toQString(error.place))
                                     : FileOpener::tr("Not pasted");
            const bool mayNameDrawnTask = adds && error.cause.is(kUnknownTaskOfTable);
            return navigator_.say(
                labelled(lead, messageText(mayNameDrawnTask ? Message("among the pasted rows, %1 (they can depend only on each "
                                                                      "other; draw the other dependencies afterwards)",
                                                                      {error.cause})
                                                            : error.cause)));
        }
        if (drawn) {
            if (drawn->items.empty()) return navigator_.say(labelled(FileOpener::tr("Not pasted"), drawn->problem));
            ItemList tasks(drawn->tableRows);
            std::iota(tasks.begin(), tasks.end(), 0U);
            add({drawn, drawn->partsOf(tasks)});
            return navigator_.say(importWarningsText(pasted->warnings));
        }
        if (!studio_.document().empty() && !saver_.mayDiscard()) return;
        auto file = std::make_shared<ScenarioFile>(*pasted->file);
        file->plan = studio_.part<Planner>().question();
        studio_.adopt(Document::blank(), {});  // the tasks are in no file, so they come as an unsaved edit
        studio_.document().edit({std::move(file), {}}, FileOpener::tr("paste tasks"));
        emit studio_.opened({});
        navigator_.say(importWarningsText(pasted->warnings));
    };
    pasting_.start([take, text = QGuiApplication::clipboard()->text(), adds](Progress&, const BackgroundJob::Post& post) {
        const Result<PastedWorkflow> pasted = readPastedWorkflow(text.toStdString());
        const DraftPtr drawn = pasted && adds ? std::make_shared<WorkflowDraft>(pasted->file, 0) : nullptr;
        post([take, pasted, drawn] { take(pasted, drawn); });
    });
}

}  // namespace loom
