#include "app/features/exercises/exercise_draft.h"

#include <QFileInfo>
#include <QPlainTextDocumentLayout>
#include <QSettings>
#include <QTextCursor>

#include "app/text/text.h"
#include "core/base/file.h"
#include "core/io/text/plain_text.h"

namespace loom {

namespace {

constexpr const char* kKeptExercise = "exercise/text";

}  // namespace

ExerciseDraft::ExerciseDraft()
    : job_([this](picture::SolutionPtr solution) {
          solution_ = std::move(solution);
          emit solved();
      }) {
    text_.setDocumentLayout(new QPlainTextDocumentLayout(&text_));
    text_.setPlainText(QSettings().value(kKeptExercise).toString());
    text_.setModified(false);
    connect(&text_, &QTextDocument::contentsChanged, this, [this] {
        if (text_.isModified()) QSettings().setValue(kKeptExercise, text_.toPlainText());
        solve();
    });
}

void ExerciseDraft::solve() {
    job_.request(
        [text = text_.toPlainText().toStdString(), folder = folderOf(path_.toStdString())](const Progress* progress) {
            return std::make_shared<const ExerciseSolution>(solveExercise(text, folder, progress));
        },
        true);
}

void ExerciseDraft::replace(const QString& text, const QString& path) {
    const QVariant kept = QSettings().value(kKeptExercise);
    path_ = path;
    QTextCursor all(&text_);
    all.select(QTextCursor::Document);
    all.insertText(text);
    text_.setModified(false);
    QSettings().setValue(kKeptExercise, kept);  // a file or an example can be opened again
}

bool ExerciseDraft::open(const QString& path) {
    if (!QFileInfo(path).isFile()) return false;
    Result<std::string> content = readWholeFile(path.toStdString(), kMaxExerciseBytes);
    if (content) content = plainText(std::move(*content));
    const bool isScript = path.endsWith(QLatin1String(".exercise"), Qt::CaseInsensitive);
    if (!content || (!isScript && !looksLikeHistory(*content))) return false;
    replace(toQString(*content), path);
    return true;
}

void ExerciseDraft::forget() { QSettings().remove(kKeptExercise); }

Status ExerciseDraft::saveAs(const QString& path) {
    if (Status written = writeFileAtomically(path.toStdString(), text_.toPlainText().toStdString()); !written) return written;
    path_ = path;
    text_.setModified(false);
    solve();  // a Lua file is found from the new folder
    return Done{};
}

}  // namespace loom
