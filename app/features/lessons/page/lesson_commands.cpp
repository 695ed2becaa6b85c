#include "app/features/lessons/page/lesson_commands.h"

#include <cassert>

#include <QFileDialog>
#include <QFileInfo>
#include <QInputDialog>
#include <QMenu>
#include <QMessageBox>

#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/course/pages/lesson_pages.h"
#include "app/session/document/file_place.h"
#include "app/session/engine/exports.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/session/studio/recent_files.h"
#include "app/text/text.h"
#include "app/features/formats/export_items.h"
#include "app/views/save/save_dialog.h"
#include "core/base/file.h"
#include "core/base/function.h"

namespace loom {

namespace {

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

LessonCommands::LessonCommands(const Navigator& navigator, Remember remember)
    : navigator_(navigator), studio_(navigator.studio()), player_(studio_.part<LessonPlayer>()) {
    if (remember == Remember::yes) player_.progress().persist();
    connect(&player_, &LessonPlayer::message, &navigator.messages(), &MessageBar::say);
    connect(&player_, &LessonPlayer::stopChanged, this, [this] {
        if (navigator_.inLesson()) navigator_.messages().hide();
    });
    connect(&studio_, &Studio::opened, this, [this] {
        if (navigator_.inLesson()) navigator_.showView("watch");
    });
}

void LessonCommands::open(const QString& path, const LessonPlace* place) {
    studio_.playback().setPlaying(false);
    player_.open(path, place != nullptr ? std::optional(*place) : std::nullopt);
    if (QFileInfo::exists(path)) studio_.recent().add(path);
    navigator_.showView("lesson");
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

void LessonCommands::fillMenu(ActionSet& actions, QMenu* menu) {
    ofOpenLesson_.clear();
    const auto add = [&](const char* name, const QString& text, const Function<void()>& action) {
        ofOpenLesson_ << actions.add(menu, name, text, {}, action);
    };
    actions.add(menu, "allLessonsPage", tr("&All lessons"), {}, [this] { navigator_.showView("course"); });
    add("backToLesson", tr("&Back to the lesson"), [this] { navigator_.showView("lesson"); });
    actions.hideInLessons(ofOpenLesson_.last());
    keys_ = menu->addMenu(tr("&Keys"));
    menu->addSeparator();
    add("saveAnswers", tr("&Save my answers…"), [this] { saveAnswers(); });
    add("restartLesson", tr("Start a&gain…"), [this] { restartLesson(); });
    add("copyLessonRun", tr("Open a &copy of the run"), [this] { copyLessonRun(); });
    menu->addSeparator();
    const auto addPage = [&](const char* name, const QString& text, const char* suffix, std::optional<PrintedAnswers> answers) {
        const auto write = [this, suffix, answers] {
            if (!player_.stop()) return;
            writeLessonFile(suffix, "html", [played = player_.played(), answers](const Progress& progress) {
                return answers ? printedLesson(played, *answers, progress) : exportedLesson(played, progress);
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

void LessonCommands::refreshMenu() {
    assert(!keys_.isNull());
    const bool inside = navigator_.inLesson();
    for (QAction* action : ofOpenLesson_) action->setEnabled(player_.stop() != nullptr);
    leave_->setEnabled(inside);
    keys_->clear();
    keys_->menuAction()->setVisible(inside);
    if (inside) keys_->addActions(navigator_.page().actions());
}

QString LessonCommands::subject() const {
    return navigator_.inLesson() && player_.stop() ? tr("Lesson: %1").arg(toQString(player_.played().lesson().title)) : QString();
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
    if (!navigator_.inLesson()) navigator_.say(tr("This is a copy. Choose Lesson › Back to the lesson to continue."));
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
                        [sheet = player_.answers(name)](const Progress&) { return formatAnswerSheet(sheet); });
    };
    connect(dialog, &QInputDialog::textValueSelected, this, write, Qt::QueuedConnection);
    dialog->open();
}

void LessonCommands::writeLessonFile(const QString& suffix, const QString& ending,
                                     const Function<Result<std::string>(const Progress&)>& make) {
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
    connect(writing, &Exports::written, this, [finish, path] { finish(tr("Saved as %1.").arg(path)); });
    connect(writing, &Exports::failed, this, [finish](const QString&, const Error& error) { finish(errorText(error)); });
    writing->write(path, [make](const std::string& target, Progress& progress) -> Result<Messages> {
        const Result<std::string> text = make(progress);
        if (const Status written = text ? writeFileAtomically(target, *text) : text.error(); !written) return written.error();
        return Messages();
    });
}

}  // namespace loom
