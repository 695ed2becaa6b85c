// The picture of a stream job.
#include <algorithm>

#include <QPainter>

#include "app/features/lessons/lesson_hooks.h"
#include "app/features/streams/stream_view.h"
#include "app/frame/feature.h"
#include "app/pages/start/miniature.h"
#include "app/session/engine/change_factors.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/job_traits.h"
#include "app/text/text.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/study/figure_text.h"
#include "app/views/timeline/attempt_style.h"
#include "core/base/ranges.h"
#include "core/features/streams/stream_job.h"
#include "core/features/streams/streaming_laws.h"
#include "core/features/streams/streaming_plan.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

bool hasStreamJob(const Scenario& scenario) { return scenario.job != nullptr && scenario.job->has<StreamJob>(); }

// The tasks of a stream job are its slots, which say nothing of its operators.
class StreamTraits final : public JobTraits {
    Q_DECLARE_TR_FUNCTIONS(StreamTraits)

public:
    [[nodiscard]] QString whyFixed(const SystemJob&) const override {
        return tr("The system %1 runs these operators. Change them by their parameters or as text.");
    }
    [[nodiscard]] std::vector<JobStage> stages(const Scenario& scenario) const override {
        const auto& plan = static_cast<const StreamingPlan&>(*scenario.system);
        std::vector<JobStage> all;
        all.reserve(plan.initial.size());
        for (const StreamOperator& op : plan.job->operators)
            all.push_back({op.name, static_cast<double>(plan.initial[all.size()]), {op.upstream.begin(), op.upstream.end()}});
        return all;
    }
};

const JobTraits* streamJobTraits(const System& system) {
    static const StreamTraits traits;
    return system.accepts.front() == &StreamJob::kForm ? &traits : nullptr;
}

// Events per second at the initial parallelism.
double streamCapacityOf(const StreamingPlan& plan) {
    return streamBottleneck(*plan.job, plan.capacities).rate * shareBetweenCheckpoints(plan.settings);
}

Message explainChangedStream(const Run& run, const Run& baseline) {
    using enum MeasureUnit;
    const auto *now = dynamic_cast<const StreamingPlan*>(run.scenario->system.get()),
               *before = dynamic_cast<const StreamingPlan*>(baseline.scenario->system.get());
    if (now == nullptr || before == nullptr) return {};
    const FigurePair figure{run, baseline};
    return reasonAmongFactors(
        figure("p99Latency", seconds),
        {{Text("%1 events arrive a second instead of %2"), now->job->meanRate, before->job->meanRate, count},
         {Text("the job can process %1 events a second instead of %2"), streamCapacityOf(*now), streamCapacityOf(*before), count,
          true},
         figure("downtime", seconds, Text("the job is down for %1 instead of %2")),
         figure("replayedEvents", count, Text("%1 events are read again instead of %2")),
         figure("meanSubtasks", number, Text("%1 subtasks run on average instead of %2"), true),
         figure("backpressure", share, Text("the job is under backpressure %1 of the time instead of %2"))});
}

// The rates at which events arrive and are read, above the lag.
class StreamMiniature final : public MiniatureDrawing {
public:
    explicit StreamMiniature(const Run& run) {
        for (std::size_t i = 0; i < run.trace->size(); ++i) history_.read(i, (*run.trace)[i]);
        for (const StreamSample& sample : history_.samples) {
            maxRate_ = std::max({maxRate_, sample[StreamingGauge::inputRate], sample[StreamingGauge::throughput]});
            maxLag_ = std::max(maxLag_, sample[StreamingGauge::lag]);
        }
    }

    void paint(QPainter& painter, const MiniatureFrame& frame) const override {
        const double height = 0.47 * frame.area.height(), rates = frame.area.top() + height, lag = frame.area.bottom();
        const auto curve = [&](StreamingGauge gauge, double most, double base) {
            QPolygonF points;
            for (const StreamSample& sample : history_.samples)
                if (sample.time > 0)
                    points << QPointF(frame.x(Time::fromSeconds(sample.time)), base - height * sample[gauge] / most);
            return points;
        };
        const auto& colors = Theme::instance().colors();
        painter.setPen(QPen(colors.accent, 2));
        painter.drawPolyline(curve(StreamingGauge::throughput, maxRate_, rates));
        painter.setPen(QPen(colors.text, 1.2, Qt::DashLine));
        painter.drawPolyline(curve(StreamingGauge::inputRate, maxRate_, rates));
        painter.setPen(lateColor());
        painter.setBrush(lateColor());
        painter.drawPolygon(curve(StreamingGauge::lag, maxLag_, lag) << frame.area.bottomRight() << frame.area.bottomLeft());
        frame.paintCursor(painter);
    }

private:
    StreamHistory history_{0};
    double maxRate_ = 1, maxLag_ = 1;
};

std::shared_ptr<const MiniatureDrawing> makeStreamMiniature(const Run& run) {
    return hasStreamJob(*run.scenario) ? std::make_shared<StreamMiniature>(run) : nullptr;
}

// An attempt holds its slot from one restart to the next, whether or not events come, and checkpoints save most of its work.
class StreamSlotBars final : public AttemptStyle {
public:
    void fold(const Record& record) override { history_.read(0, record); }
    [[nodiscard]] std::vector<TimeLegendEntry> looks() const override {
        const QColor color = Theme::instance().style(TaskState::done).fill;
        return {{messageText(Text("holds a slot, busy or idle")), {tintOfPanel(color, 0.25), color}}};
    }
    [[nodiscard]] std::optional<std::uint8_t> lookOf(TaskId, NodeId) const override { return 0; }

    [[nodiscard]] std::optional<TimeInterval> usefulPart(const Bar& attempt) const override {
        const std::vector<StreamRestart>& restarts = history_.restarts;
        const auto next = ranges::upper_bound(restarts, attempt.begin.seconds(), {}, &StreamRestart::stopped);
        // A crash ends its attempts before the job notices it, and no checkpoint completes in between.
        const double saved = next != restarts.end() ? next->checkpoint : history_.checkpointBegin;
        const Time end =
            attempt.kind == BarKind::compute ? attempt.end : std::clamp(Time::fromSeconds(saved), attempt.begin, attempt.end);
        const Time replayEnd = next != restarts.begin() ? Time::fromSeconds((next - 1)->replayEnd) : attempt.begin;
        return TimeInterval{std::clamp(replayEnd, attempt.begin, end), end};
    }

private:
    StreamHistory history_{0};
};

std::unique_ptr<AttemptStyle> makeStreamSlotBars(const GanttModel& model) {
    return hasStreamJob(*model.run()->scenario) ? std::make_unique<StreamSlotBars>() : nullptr;
}

}  // namespace

Feature streamsFeature() {
    Feature feature;
    feature.makeMiniature = makeStreamMiniature;
    feature.makeAttemptStyle = makeStreamSlotBars;
    feature.explainChange = explainChangedStream;
    feature.jobTraits = streamJobTraits;
    feature.addParts("watch", {{.key = "stream",
                                .english = QT_TRANSLATE_NOOP("Views", "Operators and lag"),
                                .kind = ViewKind::figure,
                                .make = [](Studio& studio) -> QWidget* { return new StreamView(&studio.view()); },
                                .manual = "explanations/streams.md"}});
    feature.scenes = {{.key = "stream",
                       .english = QT_TRANSLATE_NOOP("Views", "Stream"),
                       .main = {{"stream", 8000}},
                       .side = {{"system-figures", 4500, WhenFolded::yieldsToInspector}, {"inspector"}, {"cluster"}},
                       .opensWith = hasStreamJob}};
    feature.of<LessonHooks>().views = {{.key = "stream", .sight = LessonSight::uncovered, .height = 12}};
    return feature;
}

}  // namespace loom
