#include "app/features/editor/script/script_panel.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QTextDocument>
#include <QToolButton>
#include <QVBoxLayout>
#include <cassert>
#include <vector>

#include "app/frame/controls.h"
#include "app/session/document/file_place.h"
#include "app/style/theme.h"
#include "app/views/save/save_dialog.h"
#include "app/features/editor/script/lua_edit.h"
#include "app/features/editor/script/lua_highlighter.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/model/graph/moldable.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/shapes_in_use.h"

namespace loom {

namespace {

struct SchedulerTemplate {
    const char* name;
    QString summary;
    bool suits;  // it runs the work, and has something to decide there
};

// The simplest come first.
std::vector<SchedulerTemplate> schedulerTemplatesFor(const Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    const ShapesInUse has = shapesInUse(scenario);
    const Tariff* tariff = scenario.tariff.get();
    const bool isQueue = hasJobTimes(scenario) && graph.edgeCount() == 0;
    const bool plans = !isQueue && !scenario.file.autoscaling.rule;
    const bool preempts = isQueue && !scenario.platform->sharesCores();
    const bool namesParts = has.parts > 0 && has.together == 0 && !scenario.file.fetchAhead;
    const bool mayReplan = plans && obstacleToReplanning(graph, scenario).empty();
    const bool hasCarbon = tariff != nullptr && tariff->power && !tariff->power->nodes.front().carbon.empty();
    return {{"fifo", ScriptPanel::tr("first in, first out"), true},
            {"short-heft", ScriptPanel::tr("HEFT in ten lines"), plans},
            {"locality", ScriptPanel::tr("to the node that has the inputs"), graph.dataCount() > 0},
            {"two-choices", ScriptPanel::tr("the shorter of two random queues"), isQueue},
            {"heft", ScriptPanel::tr("HEFT with ranks that you can change"), plans},
            {"replanning-heft", ScriptPanel::tr("HEFT that plans again after a repair or a late task"), mayReplan},
            {"min-min", ScriptPanel::tr("the task that can finish first"), plans},
            {"equal-shares", ScriptPanel::tr("equal shares for moldable jobs"), namesParts && hasMoldableTasks(graph)},
            {"edf", ScriptPanel::tr("earliest deadline first"), preempts && graph.hasDeadlines()},
            {"srpt", ScriptPanel::tr("shortest remaining time first"), preempts},
            {"time-slices", ScriptPanel::tr("round robin with time slices"), preempts},
            {"carbon", ScriptPanel::tr("wait for the cleanest electricity"), hasCarbon},
            {"easy", ScriptPanel::tr("EASY backfilling"), isQueue},
            {"openmp", ScriptPanel::tr("the schedules of a parallel loop"), !isQueue && graph.edgeCount() == 0},
            {"gpu-placement", ScriptPanel::tr("pack or spread the parts of jobs"), namesParts},
            {"tiresias", ScriptPanel::tr("least attained service first"), preempts},
            {"drf", ScriptPanel::tr("dominant resource fairness among users"), graph.userCount() > 1},
            {"admission", ScriptPanel::tr("reject jobs that would miss their deadline"), isQueue && graph.hasDeadlines()}};
}

}  // namespace

ScriptPanel::ScriptPanel(Studio* studio, ScriptFile* script, const QString& prefix, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      script_(script),
      edit_(new LuaEdit),
      name_(plainLabel()),
      words_(new QLabel),
      new_(new QToolButton),
      open_(new QPushButton(tr("&Open…"))),
      save_(new QPushButton(tr("Save and &run"))),
      saveAs_(new QPushButton(tr("Save &as…"))),
      toMistake_(new QPushButton(tr("&Go there"))) {
    edit_->setObjectName(prefix + "Edit");
    edit_->setAccessibleDescription(tr("Lua. Ctrl+S saves and runs it, Ctrl+Tab leaves the editor."));
    edit_->setText(script_->text());
    auto* highlighter = new LuaHighlighter(script_->text());
    connect(this, &QObject::destroyed, highlighter, &QObject::deleteLater);
    name_->setObjectName(prefix + "Name");
    words_->setObjectName(prefix + "Words");
    words_->setWordWrap(true);
    words_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    new_->setObjectName(prefix + "New");
    new_->setText(tr("New"));
    new_->setToolTip(tr("Start from an example, or from nothing"));
    new_->setPopupMode(QToolButton::InstantPopup);
    auto* menu = new QMenu(new_);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillTemplates(menu); });
    new_->setMenu(menu);
    open_->setObjectName(prefix + "Open");
    save_->setObjectName(prefix + "Save");
    save_->setToolTip(tr("Save the script and run the scenario under it (Ctrl+S in the editor)"));
    saveAs_->setObjectName(prefix + "SaveAs");
    toMistake_->setObjectName(prefix + "GoTo");
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(4);
    for (QWidget* button : std::initializer_list<QWidget*>{new_, open_, save_, saveAs_}) buttons->addWidget(button);
    buttons->addStretch(1);
    auto* foot = new QHBoxLayout;
    foot->addWidget(words_, 1);
    foot->addWidget(toMistake_, 0, Qt::AlignTop);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(6, 6, 6, 6);
    layout->addLayout(buttons);
    layout->addWidget(name_);
    layout->addWidget(edit_, 1);
    layout->addLayout(foot);
    setFocusProxy(edit_);
    connect(open_, &QPushButton::clicked, this, &ScriptPanel::open);
    connect(save_, &QPushButton::clicked, this, &ScriptPanel::saveAndRun);
    connect(saveAs_, &QPushButton::clicked, this, &ScriptPanel::saveAs);
    connect(edit_, &CodeEdit::saveRequested, this, &ScriptPanel::saveAndRun);
    connect(toMistake_, &QPushButton::clicked, this, [this] {
        if (script_->mistake()) edit_->goToLine(script_->mistake()->line);
        edit_->setFocus();
    });
    connect(edit_, &QPlainTextEdit::textChanged, this, &ScriptPanel::refresh);
    for (const auto signal : {&ScriptFile::pathChanged, &ScriptFile::mistakeChanged})
        connect(script_, signal, this, &ScriptPanel::refresh);
    connect(script_, &ScriptFile::modifiedChanged, this, &ScriptPanel::refresh);
    connect(&studio_->document(), &Document::modelChanged, this, &ScriptPanel::refresh);
    connect(&Theme::instance(), &Theme::changed, this, &ScriptPanel::refresh);
    refresh();
}

void ScriptPanel::fillTemplates(QMenu* menu) {
    menu->clear();
    const ScenarioPtr scenario = studio_->scenario();
    const std::vector<SchedulerTemplate> all = scenario ? schedulerTemplatesFor(*scenario) : std::vector<SchedulerTemplate>();
    assert(all.empty() || std::ssize(all) == ScriptFile::templates().size());
    for (const SchedulerTemplate& each : all) {
        const QString name = QString::fromLatin1(each.name);
        if (each.suits) menu->addAction(tr("%1: %2").arg(name, each.summary), this, [this, name] { startFrom(name); });
    }
    menu->addSeparator();
    menu->addAction(tr("Empty"), this, [this] {
        if (mayDiscard()) script_->start({}, {});
        edit_->setFocus();
    });
}

void ScriptPanel::startFrom(const QString& name) {
    if (mayDiscard()) script_->start(ScriptFile::templateText(name), QStringLiteral("my-%1.lua").arg(name));
    edit_->setFocus();
}

bool ScriptPanel::mayDiscard() {
    if (!script_->modified()) return true;
    const QString name = script_->path().isEmpty() ? tr("The new script") : QFileInfo(script_->path()).fileName();
    const auto button =
        QMessageBox::question(window(), tr("Unsaved script"), tr("%1 has changes that are not saved. Save them?").arg(name),
                              QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Save);
    if (button == QMessageBox::Discard) return true;
    if (button != QMessageBox::Save) return false;
    // Not run: something else is wanted, and a window that closes must not be left with an edited scenario.
    const QString path = placeToSave();
    return !path.isEmpty() && save(path);
}

void ScriptPanel::open() {
    if (!mayDiscard()) return;
    const QString path =
        QFileDialog::getOpenFileName(this, tr("Open a scheduler's script"), script_->path(), tr("Lua scripts (*.lua)"));
    if (!path.isEmpty()) read(path);
    edit_->setFocus();
}

void ScriptPanel::openFile(const QString& path) {
    if (mayDiscard()) read(path);
    edit_->setFocus();
}

void ScriptPanel::read(const QString& path) {
    QString error;
    if (!script_->open(path, &error)) emit studio_->notice(error);
}

void ScriptPanel::saveAndRun() {
    const QString path = placeToSave();
    if (!path.isEmpty()) saveAndRunAt(path);
}

void ScriptPanel::saveAs() {
    const QString path = askForPath();
    if (!path.isEmpty()) saveAndRunAt(path);
}

// Its own place, unless it has none or another program has written there.
QString ScriptPanel::placeToSave() {
    if (!script_->canSaveInPlace()) return askForPath();
    if (!script_->changedOutside()) return script_->path();
    const ChangedOutside wanted = askAboutChange(script_->path(), window());
    if (wanted == ChangedOutside::saveElsewhere) return askForPath();
    return wanted == ChangedOutside::save ? script_->path() : QString();
}

QString ScriptPanel::askForPath() {
    const bool own = script_->canSaveInPlace();
    const QString folder = toQString(studio_->document().empty() ? std::string() : studio_->document().model().file->baseFolder);
    const QString suggested = script_->suggestedName().isEmpty() ? QStringLiteral("my.lua") : script_->suggestedName();
    const QString wanted = QFileInfo(folder.isEmpty() ? QStringLiteral(".") : folder).absoluteFilePath();
    const QString start = own ? script_->path() : freePlace(wanted, QFileInfo(suggested).completeBaseName(), QStringLiteral("lua"));
    return askWhereToSave(*studio_, {tr("Save the script"), start, tr("Lua scripts (*.lua)"), {QStringLiteral("lua")}, own ? script_->path() : QString()}, window());
}

bool ScriptPanel::save(const QString& path) {
    QString error;
    if (script_->save(path, &error)) return true;
    emit studio_->notice(error);
    return false;
}

void ScriptPanel::saveAndRunAt(const QString& path) {
    if (save(path)) run();
}

void ScriptPanel::run() {
    QString error;
    if (!studio_->runScript(script_->path(), &error)) emit studio_->notice(error);
}

void ScriptPanel::refresh() {
    const bool nowhere = script_->path().isEmpty();
    QString name =
        nowhere ? (script_->empty() ? tr("No script yet") : tr("New, not saved")) : QFileInfo(script_->path()).fileName();
    if (nowhere && script_ != &studio_->script() && !script_->empty()) name = tr("%1 · kept in the scenario").arg(script_->suggestedName());
    if (script_->modified()) name += QStringLiteral(" •");
    const auto isIt = [this](const Spec& each) { return namesScript(each) && script_->path().endsWith(toQString(each.name)); };
    const bool runs = !nowhere && !studio_->document().empty() && ranges::any_of(choicesInUse(*studio_->document().model().file), isIt);
    name_->setText(runs ? tr("%1 · the scenario's scheduler").arg(name) : name);
    name_->setToolTip(script_->path());
    save_->setEnabled(!script_->empty());
    saveAs_->setEnabled(!script_->empty());
    const auto& mistake = script_->mistake();
    edit_->markWrong(mistake ? mistake->line : 0, mistake ? mistake->text : QString());
    toMistake_->setVisible(mistake && mistake->line > 0);
    words_->setVisible(mistake.has_value());
    if (!mistake) return;
    const QString text = mistake->line > 0 ? tr("Line %1: %2").arg(mistake->line).arg(mistake->text) : mistake->text;
    words_->setText(QStringLiteral("⚠ <span style='color:%1'>%2</span>")
                        .arg(Theme::instance().style(TaskState::failed).outline.name(), text.toHtmlEscaped()));
}

}  // namespace loom
