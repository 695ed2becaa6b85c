#include "app/features/ranks/program_panel.h"

#include <utility>

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QShortcut>

#include "app/features/editor/script/code_edit.h"
#include "app/features/editor/script/lua_highlighter.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/scenario/own_system.h"

namespace loom {

ProgramPanel::ProgramPanel(Studio* studio)
    : studio_(studio), edit_(new CodeEdit), words_(mutedLabel()), run_(new QPushButton(tr("Run it"))) {
    edit_->setObjectName("rankProgram");
    edit_->setAccessibleName(tr("Program of the ranks"));
    new LuaHighlighter(edit_->document());
    words_->setObjectName("rankProgramWords");
    words_->setFixedWidth(260);
    run_->setObjectName("runRankProgram");
    run_->setToolTip(QKeySequence(Qt::CTRL | Qt::Key_Return).toString(QKeySequence::NativeText));
    run_->setEnabled(false);
    auto* left = new QVBoxLayout;
    left->addWidget(run_);
    left->addWidget(words_);
    left->addStretch();
    auto* row = new QHBoxLayout(this);
    row->addLayout(left);
    row->addWidget(edit_, 1);
    setFocusProxy(edit_);
    connect(run_, &QPushButton::clicked, this, &ProgramPanel::apply);
    connect(edit_, &CodeEdit::saveRequested, this, &ProgramPanel::apply);
    new QShortcut(Qt::CTRL | Qt::Key_Return, this, this, &ProgramPanel::apply, Qt::WidgetWithChildrenShortcut);
    connect(edit_, &QPlainTextEdit::textChanged, this, [this] { run_->setEnabled(edit_->toPlainText() != shown_); });
}

std::optional<QString> ProgramPanel::textOf(const ScenarioFile& file) {
    constexpr qint64 kLongestEdited = 1 << 18;  // B
    const std::optional<RankProgramSource> source = rankProgramOf(describedJobOf(file.workload));
    if (!source) return std::nullopt;
    if (source->path.empty()) return toQString(source->text);
    QFile read(QDir(toQString(file.baseFolder)).filePath(toQString(source->path)));
    const bool isProgram = source->path.ends_with(".ranks") || source->path.ends_with(".lua");
    if (!isProgram || read.size() > kLongestEdited || !read.open(QIODevice::ReadOnly | QIODevice::Text)) return std::nullopt;
    return QString::fromUtf8(read.read(kLongestEdited));
}

void ProgramPanel::showWorkload(const ScenarioFile& file, const QString& problem) {
    const std::optional<QString> text = textOf(file);
    source_ = rankProgramOf(describedJobOf(file.workload)).value_or(RankProgramSource());
    edit_->setReadOnly(!text);
    // The scenario keeps a program as lines, without the end of the last.
    if (std::exchange(shown_, text.value_or(QString())).trimmed() != shown_.trimmed()) edit_->setPlainText(shown_);
    if (edit_->toPlainText().trimmed() == shown_.trimmed()) shown_ = edit_->toPlainText();
    run_->setEnabled(edit_->toPlainText() != shown_);
    static const QRegularExpression kPlace(QStringLiteral(R"(line (\d+)(?:, column (\d+))?)"));
    const QRegularExpressionMatch place = kPlace.match(problem);
    edit_->markWrong(place.captured(1).toInt(), problem, std::max(1, place.captured(2).toInt()));
    words_->setForegroundRole(text && !problem.isEmpty() ? QPalette::BrightText : QPalette::PlaceholderText);
    words_->setText(
        !text                ? tr("This workload is not an MPI program in text or Lua.")
        : !problem.isEmpty() ? problem
        : source_.path.empty()
            ? tr("Every rank runs this program.")
            : tr("Every rank runs this program. Edits go into the scenario; %1 is never written.").arg(toQString(source_.path)));
}

void ProgramPanel::apply() {
    if (edit_->isReadOnly() || edit_->toPlainText() == shown_) return;
    shown_ = edit_->toPlainText();
    run_->setEnabled(false);
    RankProgramSource changed = source_;
    changed.path.clear();
    changed.text = shown_.toStdString();
    studio_->document().editFile(QCoreApplication::translate("loom::WorkflowPage", "program of the ranks"),
                                 [&](ScenarioFile& file) {
                                     // A program with a mistake says nothing of whether the platform was made for it.
                                     ScenarioFile before = file;
                                     if (const RunPtr& last = studio_->view().run())
                                         before.workload = last->scenario->file.workload;
                                     file.workload = DescribedJob{describeRankProgram(changed)};
                                     followWorkload(file, before);
                                 });
}

}  // namespace loom
