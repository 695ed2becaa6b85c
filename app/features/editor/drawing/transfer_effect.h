// What the last change did to the transfers of the job: their mean time before and now, and the most loaded link.
#pragma once

#include <array>

#include <QWidget>

#include "app/views/canvas/latest_job.h"
#include "core/results/trace/run.h"

class QLabel;

namespace loom {

class EffectBar;

// Hidden while the run has no transfers.
class TransferEffect : public QWidget {
    Q_OBJECT

public:
    explicit TransferEffect(QWidget* parent = nullptr);

    // Either may be null.
    void showRuns(const RunPtr& before, const RunPtr& now);
    [[nodiscard]] bool busy() const { return job_.busy(); }
    void wait() { job_.wait(); }

private:
    struct Figures {
        std::array<double, 2> seconds{};  // mean transfer time before and after; 0 without transfers
        QString busiest{};
    };
    struct Row {
        QLabel *name = nullptr, *value = nullptr;
        EffectBar* bar = nullptr;
    };
    void showFigures(const Figures& figures);

    std::array<Row, 2> rows_;
    QLabel* busiest_;
    LatestJob<Figures> job_;
};

}  // namespace loom
