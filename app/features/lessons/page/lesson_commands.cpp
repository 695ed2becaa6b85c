#include "app/features/lessons/page/lesson_commands.h"

#include <cassert>

#include <QFileDialog>
#include <QFileInfo>
#include <QInputDialog>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>

#include "app/features/editor/editor_commands.h"
#include "app/features/editor/script/script_panel.h"
#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/course/pages/lesson_pages.h"
#include "app/features/lessons/page/lesson_cards.h"
#include "app/features/lessons/page/lesson_dialog.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/studies/compare/comparison.h"
#include "app/session/document/examples.h"
#include "app/session/document/file_place.h"
#include "app/session/engine/exports.h"
#include "app/session/studio/recent_files.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/save/save_dialog.h"
#include "app/views/search/search_popup.h"
#include "app/window/command_search.h"
#include "app/window/file_opener.h"
#include "app/window/picture.h"
#include "app/window/window_menus.h"
#include "core/base/file.h"
#include "core/base/function.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

// Markdown with a lesson's head or one of its scenarios, however faulty. Other Markdown is left to the importers.
bool isLessonFile(const QString& path) {
    if (!path.endsWith(QLatin1String(".md"), Qt::CaseInsensitive)) return false;
    const Result<std::string> bytes = lessonBytes(path.toStdString());
    if (!bytes) return false;
    const LessonDraft draft = draftLesson(*bytes, path.toStdString());
    return !draft.lesson.headLines.empty() || !draft.lesson.scenarios.empty() || !draft.broken.empty();
}

void confirmInLesson(QWidget* window, const QString& title, const QString& text, const Function<void()>& action) {
    auto* question = new QMessageBox(QMessageBox::Question, title, text, QMessageBox::Yes | QMessageBox::Cancel, window);
    question->setDefaultButton(QMessageBox::Cancel);
    question->setAttribute(Qt::WA_DeleteOnClose);
    const auto finish = [action](int button) {
        if (button == QMessageBox::Yes) action();
    };
    QObject::connect(question, &QDialog::finished, window, finish, Qt::QueuedConnection);
    question->open();
}

}  // namespace

LessonCommands::LessonCommands(const Navigator& navigator, FileOpener& opener, Remember remember)
    : WindowExtension(navigator), opener_(opener), player_(studio_.part<LessonPlayer>()) {
    if (remember == Remember::yes) player_.progress().persist();
    connect(&player_, &LessonPlayer::message, &navigator.messages(), &MessageBar::say);
    connect(&player_, &LessonPlayer::stopChanged, this, [this] {
        if (inLesson()) navigator_.messages().hide();
        emit changed();
    });
    connect(&studio_, &Studio::opened, this, [this] {
        if (inLesson()) navigator_.showView("watch");
    });
}

void LessonCommands::open(const QString& path, const LessonPlace* place) {
    studio_.playback().setPlaying(false);
    player_.open(path, place != nullptr ? std::optional(*place) : std::nullopt);
    if (QFileInfo::exists(path)) studio_.recent().add(path);
    navigator_.showView("lesson");
}

bool LessonCommands::inLesson() const { return &navigator_.pages().current() == findView("lesson"); }

bool LessonCommands::openFiles(const Navigator& navigator, const QStringList& paths) {
    if (!isLessonFile(paths.first())) return false;
    navigator.window()->findChild<LessonCommands*>()->open(paths.first());
    return true;
}

void LessonCommands::followLanguage(const QString& code) { player_.followLanguage(code); }

QStringList LessonCommands::prepareRestart() {
    player_.progress().flush();
    return inLesson() && player_.stop() ? QStringList{"--lesson", player_.path()} : QStringList();
}

QString LessonCommands::pose(const PictureOrder& order) {
    if (!inLesson()) return {};
    if (!player_.problem().isEmpty()) return player_.problem();
    player_.stage().studio().playback().setPlaying(false);
    if (order.at)
        player_.stage().studio().view().setCursor(Time::fromSeconds(*order.at));
    else if (player_.stop()->reveal && !player_.stage().watched())
        player_.stage().finish();
    player_.stage().select(order.select.toStdString());
    return {};
}

void LessonCommands::openDialog() {
    const QString path =
        QFileDialog::getOpenFileName(navigator_.window(), tr("Open lesson"), lessonFolder(), tr("Lessons (*.md)"));
    if (!path.isEmpty()) open(path);
}

QString LessonCommands::lessonFolder() {
    const QString& path = player_.path();
    return path.isEmpty() || isShippedLesson(path.toStdString()) ? QString() : QFileInfo(path).absolutePath();
}

void LessonCommands::showSchedulerGuide() {
    if (raiseDialog<LessonDialog>()) return;
    auto* dialog = new LessonDialog(navigator_.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &LessonDialog::exampleRequested, dialog, [this] {
        for (const QString& path : exampleFiles())
            if (exampleName(path).endsWith(QLatin1String("write-your-own"))) opener_.openPaths({path});
        navigator_.showView("script");
    });
    connect(dialog, &LessonDialog::copyRequested, dialog, [this] {
        navigator_.showView("script");
        scriptPanelOf(navigator_).startFrom(QStringLiteral("heft"));
    });
    connect(dialog, &LessonDialog::comparisonRequested, dialog, [this] {
        navigator_.showView("compare");
        studio_.part<Comparison>().suggest({"heft", {}});
    });
    dialog->show();
}

void LessonCommands::addSearchCommands(std::vector<SearchCommand>& commands) {
    for (const CourseEntry& entry : suggestedLessons(shownCourse(), player_.progress())) {
        const LessonCard lesson(entry, player_.progress());
        commands.push_back({CommandSearch::tr("Lesson %1").arg(lesson.title), lesson.conceptName, lesson.path,
                            [this, path = lesson.path] { opener_.openPaths({path}); }, false});
    }
}

void LessonCommands::addActions(MenuSection section, WindowMenus& menus, QMenu* menu) {
    if (section == MenuSection::open)
        menus.add(menu, "openLesson", WindowMenus::tr("Open &lesson…"), {}, [this] { openDialog(); });
    if (section == MenuSection::help)
        menus.add(menu, "lesson", WindowMenus::tr("&Write your own scheduler…"), {}, [this] { showSchedulerGuide(); });
}

void LessonCommands::addMenus(WindowMenus& actions, QMenuBar& bar) {
    QMenu* menu = bar.addMenu(WindowMenus::tr("&Lesson"));
    ofOpenLesson_.clear();
    const auto add = [&](const char* name, const QString& text, const Function<void()>& action) {
        ofOpenLesson_ << actions.add(menu, name, text, {}, action);
    };
    actions.add(menu, "allLessonsPage", tr("&All lessons"), {}, [this] { navigator_.showView("course"); });
    add("backToLesson", tr("&Back to the lesson"), [this] { navigator_.showView("lesson"); });
    actions.tieToDocument(ofOpenLesson_.last());
    keys_ = menu->addMenu(tr("&Keys"));
    menu->addSeparator();
    add("saveAnswers", tr("&Save my answers…"), [this] { saveAnswers(); });
    add("restartLesson", tr("Start a&gain…"), [this] { restartLesson(); });
    add("copyLessonRun", tr("Open a &copy of the run"), [this] { copyLessonRun(); });
    menu->addSeparator();
    const auto addPage = [&](const char* name, const QString& text, const char* suffix, std::optional<PrintedAnswers> answers) {
        const auto write = [this, suffix, answers] {
            if (!player_.stop()) return;
            writeLessonFile(
                suffix, "html",
                [played = player_.played(), answers](const Progress& progress, Messages& notes) -> Result<std::string> {
                    if (answers) return printedLesson(played, *answers, progress);
                    const Result<ExportedLesson> page = exportedLesson(played, progress);
                    if (!page) return page.error();
                    if (!page->note.empty()) notes.push_back(page->note);
                    return page->html;
                });
        };
        add(name, text, [this, answers, write] {
            if (answers != PrintedAnswers::end || player_.answers({}).answers.size() == player_.played().lesson().asks().size())
                return write();
            confirmInLesson(navigator_.window(), tr("Page with solutions"),
                            tr("The page shows the answers to questions that you have not guessed yet. Write it anyway?"), write);
        });
    };
    addPage("printLesson", tr("Page to &print: questions only…"), "questions", PrintedAnswers::none);
    addPage("printSolutions", tr("Page to print: with s&olutions…"), "solutions", PrintedAnswers::end);
    addPage("exportLesson", tr("&Export for a browser…"), "lesson", std::nullopt);
    menu->addSeparator();
    leave_ = actions.add(menu, "leaveLesson", tr("&Leave the lesson"), {Qt::Key_Escape}, [this, &actions] {
        if (navigator_.window()->isFullScreen()) return actions.trigger("fullScreen");
        player_.close();
        navigator_.showView("course");
    });
}

void LessonCommands::followPage() {
    assert(!keys_.isNull());
    const bool inside = inLesson();
    for (QAction* action : ofOpenLesson_) action->setEnabled(player_.stop() != nullptr);
    leave_->setEnabled(inside);
    keys_->clear();
    keys_->menuAction()->setVisible(inside);
    if (inside) keys_->addActions(navigator_.page().actions());
}

QString LessonCommands::subject() const {
    return inLesson() && player_.stop() ? tr("Lesson: %1").arg(toQString(player_.played().lesson().title)) : QString();
}

void LessonCommands::restartLesson() {
    confirmInLesson(navigator_.window(), tr("Start again"), tr("Your guesses in this lesson will be forgotten. Start again?"),
                    [this] { player_.startAgain(); });
}

void LessonCommands::copyLessonRun() {
    LessonStage& stage = player_.stage();
    if (stage.runs().empty()) return;
    const StagedRun& staged = stage.runs()[stage.focus()];
    if (player_.stop()->ask || staged.sight == RunSight::hidden || !staged.run)
        return navigator_.say(tr("Guess first: a copy would show the answer."));
    studio_.showVariant(std::make_shared<const ScenarioFile>(staged.run->scenario->file), nullptr, {});
    if (!inLesson()) navigator_.say(tr("This is a copy. Choose Lesson › Back to the lesson to continue."));
}

void LessonCommands::saveAnswers() {
    auto* dialog = new QInputDialog(navigator_.window());
    dialog->setObjectName("studentName");
    dialog->setWindowTitle(tr("Save my answers"));
    dialog->setLabelText(tr("Your name, for your teacher. Nothing is sent anywhere."));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto write = [this](const QString& name) {
        if (!player_.stop()) return;
        writeLessonFile(name.trimmed().isEmpty() ? QStringLiteral("answers") : suggestedName(name), "json",
                        [sheet = player_.answers(name)](const Progress&, Messages&) { return formatAnswerSheet(sheet); });
    };
    connect(dialog, &QInputDialog::textValueSelected, this, write, Qt::QueuedConnection);
    dialog->open();
}

void LessonCommands::writeLessonFile(const QString& suffix, const QString& ending,
                                     const Function<Result<std::string>(const Progress&, Messages& notes)>& make) {
    const QString stem = toQString(player_.played().lesson().id) + '-' + suffix;
    const QString filter = QStringLiteral("%1 (*.%2)").arg(ending.toUpper(), ending);
    const QString path =
        askWhereToSave(studio_, {tr("Save as"), freePlace(lessonFolder(), stem, ending), filter, {ending}}, navigator_.window());
    if (path.isEmpty()) return;
    auto* writing = new Exports(this);
    const auto finish = [this, writing](const QString& sentence) {
        navigator_.say(sentence);
        writing->deleteLater();
    };
    connect(writing, &Exports::written, this, [finish](const QString& file, const QStringList& notes) {
        finish((QStringList{tr("Saved as %1.").arg(file)} + notes).join(' '));
    });
    connect(writing, &Exports::failed, this, [finish](const QString&, const Error& error) { finish(errorText(error)); });
    writing->write(path, [make](const std::string& target, Progress& progress) -> Result<Messages> {
        Messages notes;
        const Result<std::string> text = make(progress, notes);
        if (const Status written = text ? writeFileAtomically(target, *text) : text.error(); !written) return written.error();
        return notes;
    });
}

}  // namespace loom
