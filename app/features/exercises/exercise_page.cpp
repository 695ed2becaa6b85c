#include "app/features/exercises/exercise_page.h"

#include <QAction>
#include <QBoxLayout>
#include <QFileDialog>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QPainter>
#include <QScrollArea>
#include <QSplitter>

#include "app/features/editor/script/code_edit.h"
#include "app/features/exercises/exercise_draft.h"
#include "app/features/exercises/variants_dialog.h"
#include "app/features/studies/cell_table.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/canvas/canvas.h"
#include "app/views/canvas/drawing_painter.h"
#include "app/window/window_extension.h"
#include "app/window/window_parts.h"
#include "core/base/file.h"

namespace loom {

// The figure shrinks to fit, down to a legible size. Beyond that its scroll area takes over.
class ExerciseCanvas : public Canvas {
public:
    void setFigure(picture::SolutionPtr solution, bool isQuestion) {
        constexpr double kLeastScale = 0.62;
        solution_ = std::move(solution);
        isQuestion_ = isQuestion;
        figure_.emplace(solution_, isQuestion, windowLanguage());
        sentences_ = messageTexts(figure_->sentences());
        setMinimumSize((neededSize() * kLeastScale).toSize());
        contentChanged();
    }

    void paintVector(QPainter& painter, const QRect& target) override {
        constexpr double kLargestScale = 1.25;
        painter.fillRect(target, Theme::instance().colors().panel);
        if (!figure_ || figure_->empty()) return;
        const QSizeF needed = neededSize();
        const double scale = std::min({kLargestScale, target.width() / needed.width(), target.height() / needed.height()});
        picture::Drawing out(fromQt(QRectF({}, QSizeF(target.size()) / scale)).inset(kMargin, kMargin),
                             shapes_.useFont(font(), {}));
        figure_->draw(out);
        painter.save();
        painter.translate(target.topLeft());
        painter.scale(scale, scale);
        shapes_.paint(painter, out);
        painter.restore();
    }
    [[nodiscard]] int figureHeight(int width) const override {
        const QSizeF needed = neededSize();
        return qRound(needed.height() * std::min(1.0, width / needed.width()));
    }
    [[nodiscard]] FigureOptions figureOptions() const override {
        FigureOptions options;
        if (isQuestion_) options["show"] = "question";
        if (!file.isEmpty()) options["exercise"] = file;
        return options;
    }
    void setFigureOptions(const FigureOptions& options) override { chooseSide(options.value("show") == "question"); }
    [[nodiscard]] QString summary() const override { return sentences_.join(u' '); }
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return {{messageText(Text("Event", "of a process"))}}; }
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(sentences_.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int /*column*/) const override { return {sentences_.value(row)}; }

    Function<void(bool isQuestion)> chooseSide;
    QString file;

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    static constexpr double kMargin = 10;

    [[nodiscard]] QSizeF neededSize() const {
        const picture::Point size =
            figure_ && !figure_->empty() ? figure_->sizeIn(picture::Drawing({}, shapes_.useFont(font(), {}))) : picture::Point();
        return {size.x + 2 * kMargin, size.y + 2 * kMargin};
    }

    picture::SolutionPtr solution_;
    std::optional<picture::ExerciseFigure> figure_;
    QStringList sentences_;
    bool isQuestion_ = false;
    mutable DrawingPainter shapes_;
};

namespace {

std::string problemKindOf(const Exercise& exercise) {
    const std::string_view program = exercise.kind != nullptr ? exercise.kind->program : "";
    return exercise.history               ? "histories"
           : program.ends_with("clocks")  ? "clocks"
           : program.starts_with("paxos") ? "paxos"
           : program == "snapshot"        ? "snapshots"
                                          : "";
}

void fillExercises(QMenu& menu, Studio& studio) {
    const auto show = [&studio](const QString& text) {
        if (!text.isNull()) studio.part<ExerciseDraft>().replace(text, {});
        emit studio.part<ExerciseDraft>().wanted();
    };
    menu.addAction(ExercisePage::tr("Continue my exercise"), &studio, [show] { show({}); });
    menu.addSeparator();
    for (const EmbeddedFile& file : exerciseFiles()) {
        const QString text = toQString(std::string(file.text));
        menu.addAction(text.section(u'\n', 0, 0).mid(2), &studio, [show, text] { show(text); });
    }
}

}  // namespace

ExercisePage::ExercisePage(Studio* studio)
    : Page(studio),
      draft_(studio->part<ExerciseDraft>()),
      edit_(new CodeEdit),
      verdict_(mutedLabel()),
      mistake_(warningLabel()),
      side_(new Segments({tr("Question"), tr("Solution")})),
      canvas_(new ExerciseCanvas),
      table_(new CellTableView("exerciseTable", tr("Solution"))) {
    edit_->setObjectName("exerciseText");
    edit_->setAccessibleName(tr("Your exercise"));
    edit_->setText(draft_.text());
    edit_->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    edit_->setPlaceholderText("Paxos with A, B, C.");
    mistake_->setObjectName("exerciseMistake");
    side_->setObjectName("exerciseSide");
    side_->setCurrent(1);
    canvas_->setObjectName("exerciseFigure");
    canvas_->setAccessibleName(tr("Figure of the exercise"));
    canvas_->chooseSide = [this](bool isQuestion) {
        side_->setCurrent(isQuestion ? 0 : 1);
        showSolution();
    };
    addToolField({}, side_);
    QAction* examples = addTool("exerciseExamples", tr("Examples"), [] {});
    auto* menu = new QMenu(this);
    fillExercises(*menu, *studio);
    menu->removeAction(menu->actions().constFirst());
    examples->setMenu(menu);
    addTool("exerciseSave", tr("Save…"), [this] { save(true); });
    addSentenceAction("exerciseVariants", tr("Variants for a class…"),
                      [this] { (new VariantsDialog(problemKindOf(draft_.solution()->exercise), this))->open(); });
    sheet_ = addSentenceAction("exerciseSheet", tr("Export a sheet"), [this] { exportSheet(); });
    setPrimary(sheet_);

    auto* left = new QVBoxLayout(new QWidget);
    left->addWidget(edit_, 3);
    for (QWidget* below : std::initializer_list<QWidget*>{verdict_, mistake_}) left->addWidget(below);
    left->addWidget(table_, 2);
    auto* scroll = new QScrollArea;
    scroll->setWidgetResizable(true);
    scroll->setWidget(canvas_);
    auto* both = new QSplitter;
    both->setObjectName("exercise");
    both->addWidget(left->parentWidget());
    both->addWidget(scroll);
    both->setSizes({2900, 7100});
    setBody(both);
    addView("exercise-figure", canvas_);

    connect(&draft_, &ExerciseDraft::solved, this, &ExercisePage::showSolution);
    connect(side_, &Segments::chosen, this, &ExercisePage::showSolution);
    connect(edit_, &CodeEdit::saveRequested, this, [this] { save(false); });
    draft_.solve();
    showSolution();
}

bool ExercisePage::idle() const { return !draft_.busy(); }

void ExercisePage::finishRendering() { draft_.wait(); }

void ExercisePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    window()->installEventFilter(this);
}

bool ExercisePage::eventFilter(QObject* watched, QEvent* event) {
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !isVisible() || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Save))
        return Page::eventFilter(watched, event);
    event->accept();
    if (event->type() == QEvent::KeyPress) save(false);
    return true;
}

void ExercisePage::showSolution() {
    const picture::SolutionPtr& solution = draft_.solution();
    const std::optional<ExerciseMistake>& mistake = solution->exercise.mistake;
    const bool isQuestion = side_->current() == 0;
    const picture::ExerciseFigure figure(solution, isQuestion, windowLanguage());
    canvas_->file = draft_.text()->isModified() ? QString() : draft_.path();
    canvas_->setFigure(solution, isQuestion);
    const QString why = mistake ? messageText(mistake->why) : QString();
    edit_->markWrong(mistake ? mistake->line : 0, why);
    mistake_->setText(mistake ? tr("Line %1: %2").arg(mistake->line).arg(why) : why);
    mistake_->setVisible(mistake.has_value());
    verdict_->setText(solution->run ? tr("✓ The algorithm can run like this.") : QString());
    verdict_->setVisible(!mistake && solution->run);
    table_->setTable(figure.empty() || isQuestion ? CellTable() : cellTableOf(figure.table()));
    table_->setVisible(table_->model()->rowCount() > 0);
    sheet_->setEnabled(!mistake && !figure.empty());
    QStringList questions;
    for (const std::string& question : solution->exercise.questions) questions << toQString(question);
    if (figure.empty())
        setSentence({tr("Write an exercise, or begin with one of the examples."), tr("It is solved and drawn as you type.")});
    else if (isQuestion)
        setSentence({questions.isEmpty() ? tr("Add a question in a line that begins with “Ask:”.") : questions.join(u' ')});
    else
        setSentence({messageText(solution->conclusion.answer), mistake
                                                                   ? tr("That is the state before line %1.").arg(mistake->line)
                                                                   : messageText(solution->conclusion.detail)});
}

void ExercisePage::save(bool asksForName) {
    const bool hasFile = draft_.path().endsWith(QLatin1String(".exercise"));
    const QString path = hasFile && !asksForName ? draft_.path()
                                                 : QFileDialog::getSaveFileName(this, tr("Save the exercise"),
                                                                                hasFile ? draft_.path() : "my.exercise",
                                                                                tr("Exercises") + " (*.exercise)");
    if (path.isEmpty()) return;
    const Status saved = draft_.saveAs(path.endsWith(QLatin1String(".exercise")) ? path : path + ".exercise");
    emit message(saved ? tr("Saved as %1.").arg(draft_.path()) : messageText(saved.error().message()));
}

void ExercisePage::exportSheet() {
    const bool isQuestion = side_->current() == 0;
    const QString path = QFileDialog::getSaveFileName(
        this, isQuestion ? tr("Export the question") : tr("Export the question and its solution"),
        isQuestion ? "question.html" : "solution.html", tr("Sheet") + " (*.html);;" + tr("Figure") + " (*.svg)");
    if (path.isEmpty()) return;
    const Status written = writeFileAtomically(
        path.toStdString(), path.endsWith(QLatin1String(".svg"))
                                ? picture::ExerciseFigure(draft_.solution(), isQuestion, windowLanguage()).svgFile()
                                : picture::exerciseSheet(draft_.solution(), !isQuestion, windowLanguage()));
    emit message(written ? tr("Saved as %1.").arg(path) : messageText(written.error().message()));
}

namespace {

// The exercise in the window: its page is shown on request, and its unsaved text is asked about.
class ExerciseInWindow : public WindowExtension {
public:
    explicit ExerciseInWindow(const Navigator& navigator) : WindowExtension(navigator) {
        connect(&studio_.part<ExerciseDraft>(), &ExerciseDraft::wanted, this, [this] { navigator_.showView("exercise"); });
    }

    bool mayClose() override {
        const QTextDocument& text = *studio_.part<ExerciseDraft>().text();
        if (!text.isModified()) return true;
        navigator_.showView("exercise");
        const auto button =
            QMessageBox::question(navigator_.window(), ExercisePage::tr("Unsaved exercise"),
                                  ExercisePage::tr("The exercise has changes that are not saved. Save them?"),
                                  QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Save);
        if (button == QMessageBox::Save) navigator_.window()->findChild<ExercisePage*>()->save(false);
        if (button == QMessageBox::Discard) ExerciseDraft::forget();
        return button == QMessageBox::Discard || !text.isModified();
    }
};

}  // namespace

bool openExerciseFile(const Navigator& navigator, const QStringList& paths) {
    if (paths.size() != 1 || !navigator.studio().part<ExerciseDraft>().open(paths.first())) return false;
    navigator.showView("exercise");
    return true;
}

void addExercisePage(Feature& feature) {
    ViewInfo figure = figureRow("exercise-figure", QT_TRANSLATE_NOOP("Views", "Figure of the exercise"));
    figure.standsFor = "history";
    feature.addPage(MainTab::build,
                    {.key = "exercise",
                     .english = QT_TRANSLATE_NOOP("Views", "Exercise"),
                     .make = makeWithStudio<ExercisePage>,
                     .needsDocument = false,
                     .isClosed = [](Studio&) { return true; },
                     .isUnlisted = true,
                     .manual = "how-to/write-an-exercise.md"},
                    {figure});
    feature.extendWindow = [](WindowParts& parts) { new ExerciseInWindow(parts.navigator); };
    feature.openMenus.push_back({"openExercise", QT_TRANSLATE_NOOP("Views", "Exercise"), fillExercises});
}

}  // namespace loom
