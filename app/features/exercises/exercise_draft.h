// The exercise that is being written, and its solution.
#pragma once

#include <QTextDocument>

#include "app/features/exercises/course/exercise_figure.h"
#include "app/views/canvas/latest_job.h"

namespace loom {

// A part of the studio. The text is kept in the settings, so that a crash loses nothing. GUI thread only.
class ExerciseDraft : public QObject {
    Q_OBJECT

public:
    ExerciseDraft();

    [[nodiscard]] QTextDocument* text() { return &text_; }
    [[nodiscard]] const QString& path() const { return path_; }
    // That of the text a moment ago.
    [[nodiscard]] const picture::SolutionPtr& solution() const { return solution_; }
    [[nodiscard]] bool busy() const { return job_.busy(); }
    void solve();
    void wait() { job_.wait(); }

    // Undo brings the present text back. `path` is empty for a text without a file.
    void replace(const QString& text, const QString& path);
    // Returns false, and changes nothing, if the file is neither an exercise nor a history of registers.
    bool open(const QString& path);
    Status saveAs(const QString& path);
    // The next start does not show the present text.
    static void forget();

signals:
    void solved();
    // A menu asks for the page.
    void wanted();

private:
    QTextDocument text_;
    QString path_;
    picture::SolutionPtr solution_ = std::make_shared<const ExerciseSolution>();
    LatestJob<picture::SolutionPtr> job_;
};

}  // namespace loom
