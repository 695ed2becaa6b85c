// "What would have saved it?" for the displayed run: searched on a worker thread, and applied as an edit.
#pragma once

#include <memory>

#include <QObject>

#include "app/session/engine/background_job.h"
#include "core/results/trace/run.h"
#include "sim/analysis/remedy/remedies.h"

namespace loom {

class Studio;

// A part of the studio. GUI thread only. What is known belongs to one run, and is forgotten when another is shown.
class RemedyFinder : public QObject {
    Q_OBJECT

public:
    explicit RemedyFinder(Studio* studio);

    // Whether the displayed run is the finished simulation of the document.
    [[nodiscard]] bool canSearch() const;
    void search();
    void stop();
    [[nodiscard]] bool searching() const { return job_.busy(); }
    [[nodiscard]] const std::shared_ptr<const RemedySearch>& found() const { return found_; }  // null until a search has finished
    [[nodiscard]] const QString& problem() const { return problem_; }
    // Applies a remedy as one undoable edit. The displayed run becomes the baseline.
    void apply(std::size_t remedy);

signals:
    void changed();

private:
    Studio* studio_;
    std::shared_ptr<const RemedySearch> found_;
    QString problem_;
    BackgroundJob job_;
};

}  // namespace loom
