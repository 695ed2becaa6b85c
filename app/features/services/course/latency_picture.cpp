#include <algorithm>

#include "app/features/pictures/course/chart_shapes.h"
#include "app/features/pictures/course/folded_picture.h"
#include "app/features/services/course/service_history.h"
#include "app/features/services/course/service_pictures.h"
#include "core/base/statistics.h"
#include "core/base/typed_text.h"
#include "core/features/services/service_laws.h"
#include "core/io/report/number_formats.h"
#include "core/io/text/goal_parts.h"
#include "core/io/text/lines.h"

namespace loom::picture {

namespace {

// A dashed line across a chart.
struct ChartLevel {
    double value = HUGE_VAL;
    Message title{};
    Ink ink = Ink::failed;
};

// The first goal of a plan that limits a percentile, as in "p99 < 1 s". Its value is infinite if there is none.
ChartLevel levelOfLatencyGoal(const ScenarioFile& file) {
    std::vector<std::string_view> all;
    if (const auto goals = file.plan.find("goals"); goals != file.plan.end()) splitFields(goals->second, ';', all);
    for (const std::string_view text : all) {
        const std::optional<GoalParts> goal = splitGoal(text);
        if (!goal || goal->relation > GoalRelation::atMost) continue;
        const Result<double> limit = parseQuantity(goal->limit, Dimension::time);
        for (const char* percentile : {"p50", "p95", "p99"})
            if (limit && lowerCase(goal->metric).contains(percentile))
                return {*limit, Message("goal for %1: %2", {percentile, roundedSeconds(*limit)}), Ink::text};
    }
    return {};
}

class LatencyPicture {
public:
    explicit LatencyPicture(const Run& run)
        : history_(run),
          job_(*history_.plan.job),
          limit_(bottleneckOf(history_.plan)),
          goal_(levelOfLatencyGoal(run.scenario->file)) {
        // The limit of the first tier is no line if its instances come and go.
        const ScenarioFile& file = run.scenario->file;
        if (limit_.tier == 0 && (!file.failures.empty() || file.autoscaling.rule)) limit_.rate = HUGE_VAL;
    }

    void fold(const Record& record) { history_.fold(record); }
    void takeGoalsOf(const ScenarioFile& file) { goal_ = levelOfLatencyGoal(file); }

    // The longest latency in s, and the highest rate.
    [[nodiscard]] PictureScale scale(Time now) const {
        PictureScale most{2 * job_.holdingTimes().front(), std::max(1.1 * job_.peakRate, 1e-6)};
        // A goal far above the latencies would flatten their curves.
        if (goal_.value < 10 * most[0]) most[0] = std::max(most[0], 1.1 * goal_.value);
        for (const Interval& each : over(now.seconds()))
            most = {std::fmax(most[0], percentile(each, 0.99)),
                    std::max({most[1], each.arrived / history_.width, goodput(each)})};
        return most;
    }

    void draw(Drawing& out, Time now, const PictureScale& scale) const {
        const double line = out.lineHeight(), width = history_.width;
        Rect room = out.bounds();
        const std::span<const Interval> all = over(now.seconds());
        if (!all.empty() && !all.back().latencies.empty() && room.h > 9 * line) drawSlowRequest(out, room, all.back().slowest);
        const Rect left = room.takeLeft(room.w / 2 - 0.6 * line);
        room.takeLeft(1.2 * line);
        drawChart(out, {left, Text("Latency"), scale[0], roundedSeconds, goal_}, now.seconds(),
                  {{Message::verbatim("p50"), Ink::done, [](const Interval& each) { return percentile(each, 0.5); }},
                   {Message::verbatim("p95"), Ink::muted, [](const Interval& each) { return percentile(each, 0.95); }},
                   {Message::verbatim("p99"), Ink::accent, [](const Interval& each) { return percentile(each, 0.99); }}});
        std::vector<Curve> rates{{Text("arrive"), Ink::muted, [width](const Interval& each) { return each.arrived / width; }},
                                 {Text("goodput"), Ink::accent, [this](const Interval& each) { return goodput(each); }}};
        if (std::ranges::any_of(all, [](const Interval& each) { return each.failed > 0; }))
            rates.push_back({Text("fail"), Ink::failed, [width](const Interval& each) { return each.failed / width; }});
        const NumberFormat count = [](double value) {
            return value < 100 ? formatNumber(value, 2) : formatNumber(std::round(value));
        };
        const ChartLevel limit{limit_.rate,
                               Message("limit of %1: %2", {out.nameOf(job_.tiers[limit_.tier].name), count(limit_.rate)})};
        drawChart(out, {room, Text("Requests a second"), scale[1], count, limit}, now.seconds(), rates);
    }

    [[nodiscard]] ReportTable table(Time now) const {
        ReportTable table({{"from", Text("from")},
                           {"arrivals", Text("arrive")},
                           {"goodput", Text("goodput")},
                           {"p99Latency", Text("p99 latency")}});
        for (double index = 0; const Interval& each : over(now.seconds())) {
            const double from = index++ * history_.width, slow = percentile(each, 0.99);
            table.add({ReportCell(from, roundedSeconds(from)), each.arrived / history_.width, goodput(each),
                       std::isnan(slow) ? ReportCell() : ReportCell(slow, roundedSeconds(slow))});
        }
        return table;
    }

private:
    using Interval = ServiceHistory::Interval;
    struct Curve {
        Message name;
        Ink ink;
        Function<double(const Interval&)> value;  // NaN leaves a gap
    };
    struct Chart {
        Rect room;
        Message title;
        double most;
        NumberFormat format;
        ChartLevel level;
    };

    [[nodiscard]] std::span<const Interval> over(double now) const {
        return std::span(history_.intervals).first(history_.intervalsUntil(now));
    }
    [[nodiscard]] double goodput(const Interval& each) const {
        return static_cast<double>(each.latencies.size()) / history_.width;
    }
    static double percentile(const Interval& each, double share) {
        return each.latencies.empty() ? NAN : each.latencies[nearestRankIndex(each.latencies.size(), share)];
    }

    void drawSlowRequest(Drawing& out, Rect& room, const ServiceHistory::Parts& seconds) const {
        std::vector<ChartPart> parts;
        parts.reserve(seconds.size());
        for (std::size_t state = 0; state < seconds.size(); ++state)
            parts.push_back({history_.titleOf(static_cast<RequestState>(state), out), {kInksOfRequests[state]}, seconds[state]});
        const double sum = std::max(sumOfParts(parts), 1e-12);
        drawStackedBar(out, room, Message("Where the slowest recent request spent its %1", {roundedSeconds(sum)}), parts,
                       roundedSeconds, sum);
    }

    void drawChart(Drawing& out, const Chart& chart, double now, const std::vector<Curve>& curves) const {
        const double line = out.lineHeight(), span = std::max({job_.span, now, history_.width});
        const std::span<const Interval> all = over(now);
        Rect plot = chart.room, heading = plot.takeTop(1.2 * line);
        out.text(heading, chart.title, {.bold = true});
        for (auto curve = curves.rbegin(); curve != curves.rend(); ++curve) {
            const double last = all.empty() ? NAN : curve->value(all.back());
            const std::string text = out.say(curve->name) + (std::isnan(last) ? "" : " " + chart.format(last));
            out.text(heading.takeRight(out.widthOf(text) + 0.7 * line), text, {curve->ink, 1});
        }
        plot.takeTop(0.5 * line);
        const double step = roundTickStep(chart.most / std::clamp(plot.h / (1.8 * line), 1.0, 4.0));
        const int steps = static_cast<int>(std::ceil(chart.most / step - 1e-9));
        const Rect labels = plot.takeLeft(out.widthOf("000 ms") + 4), times = plot.takeBottom(1.1 * line);
        if (plot.empty()) return;
        const auto at = [&](double time, double value) {
            return Point{plot.x + plot.w * time / span, plot.bottom() - plot.h * value / (steps * step)};
        };
        for (std::size_t i = 0; job_.hasSpike() && i < job_.changes.size(); ++i)
            if (const double from = at(job_.changes[i].at, 0).x; job_.changes[i].rate == job_.peakRate)
                out.box({from, plot.y, at(i + 1 < job_.changes.size() ? job_.changes[i + 1].at : job_.span, 0).x - from, plot.h},
                        {Ink::border, 0.3});
        for (int i = 0; i <= steps; ++i) {
            out.line({at(0, i * step), at(span, i * step)}, {Ink::border, 0.5});
            out.text({labels.x, at(0, i * step).y - line / 2, labels.w - 4, line}, chart.format(i * step), {Ink::muted, 1});
        }
        const double tick = roundTickStep(span / std::max(1.0, plot.w / (5 * line)), timeUnitFor(span));
        for (int i = 0; i * tick <= span; ++i)
            out.text(Rect::around({at(i * tick, 0).x, times.centre().y}, 5 * line, line), roundedSeconds(i * tick),
                     {Ink::muted, 0.5});
        if (const ChartLevel& level = chart.level; level.value < steps * step) {
            const double y = at(0, level.value).y;
            out.line({{plot.x, y}, {plot.right(), y}}, {level.ink, 1.2, true});
            out.text({plot.x, y - line < plot.y ? y + 1 : y - line, plot.w, line}, level.title, {level.ink, 1});
        }
        for (const Curve& curve : curves) {
            Path path;
            for (double middle = 0.5; const Interval& each : all)
                if (const double value = curve.value(each), time = middle++ * history_.width; !std::isnan(value))
                    path.push_back(at(time, value));
                else
                    out.line(std::exchange(path, {}), {curve.ink, 2});
            out.line(std::move(path), {curve.ink, 2});
        }
        out.line({at(now, 0), at(now, steps * step)}, {Ink::text});
    }

    ServiceHistory history_;
    const ServiceJob& job_;
    TierLimit limit_;
    ChartLevel goal_;
};

}  // namespace

PictureKind latencyPicture() {
    return {"latency", Text("Latency and goodput"), isServiceRun, FoldedPicture<LatencyPicture>::make};
}

}  // namespace loom::picture
