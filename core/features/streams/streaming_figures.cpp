#include "core/features/streams/streaming_figures.h"

#include <algorithm>
#include <cmath>

#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kEmptyStreamCell = std::numeric_limits<double>::quiet_NaN();

ReportTable streamOperatorTable(const StreamJob& job, const StreamHistory& history) {
    ReportTable table = namedTable({"operators", Text("Operators, as means over the run")}, {"operator", Text("operator")});
    table.addColumns({quantityColumn({"parallelism", Text("subtasks")}), quantityColumn({"rate", Text("events/s")}),
                      shareColumn({"utilisation", Text("utilisation")}), shareColumn({"busiest", Text("busiest subtask")}),
                      shareColumn({"backpressure", Text("backpressure")}), quantityColumn({"queued", Text("events waiting")}),
                      quantityColumn({"wait", Text("wait (Little's law)")}, kAsTime)});
    for (std::size_t o = 0; o < job.operators.size(); ++o) {
        const OperatorSample mean = history.meanOf(o);
        table.addNamed(job.operators[o].name, {}, Message::verbatim(job.operators[o].name));
        for (const auto member : kOperatorSampleMembers) table.extendRow({mean.*member});
        table.extendRow({mean.rate > 0 ? mean.queued / mean.rate : kEmptyStreamCell});
    }
    return table;
}

// Any job clears its lag once the input has ended, so that does not count as catching up.
double streamCatchUpTime(const StreamJob& job, const StreamRestart& restart) {
    return restart.caughtUp <= job.duration ? restart.caughtUp - restart.resumed : kEmptyStreamCell;
}

ReportTable streamRestartTable(const StreamJob& job, const StreamHistory& history) {
    ReportTable table = namedTable({"restarts", Text("Restarts")}, {"restart", Text("restart")});
    table.addColumns({choiceColumn({"cause", Text("cause")}, {Text("rescaling"), Text("failure")}),
                      quantityColumn({"begin", Text("begin")}, kAsTime), quantityColumn({"duration", Text("duration")}, kAsTime),
                      quantityColumn({"replayedEvents", Text("events replayed")}), quantityColumn({"lag", Text("lag in events")}),
                      quantityColumn({"catchUpTime", Text("time to catch up")}, kAsTime),
                      quantityColumn({"formula", Text("lag / spare rate")}, kAsTime)});
    for (const StreamRestart& each : history.restarts) {
        const double spare = each.capacity - each.inputRate;
        table.addNamed(std::to_string(table.size() + 1));
        for (const double cell :
             {each.isFailure ? 1.0 : 0.0, each.stopped, each.resumed - each.stopped, each.replayed, each.lag,
              streamCatchUpTime(job, each), spare > 1e-9 * each.capacity ? each.lag / spare : kEmptyStreamCell})
            table.extendRow({std::isfinite(cell) ? cell : kEmptyStreamCell});
    }
    table.isTrivial = table.size() == 0;
    return table;
}

ReportTable streamSampleTable(const StreamHistory& history) {
    constexpr auto kColumns = static_cast<std::size_t>(StreamingGauge::arrived);
    const std::vector<GaugeText> gauges = streamingTexts().gauges;
    ReportTable table = namedTable({"samples", Text("The stream over time")}, {"sample", Text("sample")});
    table.columns.push_back(quantityColumn({"time", Text("time")}, kAsTime));
    for (std::size_t g = 0; g < kColumns; ++g) table.columns.push_back(quantityColumn(gauges[g].words, gauges[g].dimension));
    for (const StreamSample& sample : history.samples) {
        table.addNamed(std::to_string(table.size()), {sample.time});
        for (std::size_t g = 0; g < kColumns; ++g)
            table.extendRow({gauges[g].dimension == kAsTime && sample.gauges[g] == 0 ? kEmptyStreamCell : sample.gauges[g]});
    }
    table.isFolded = true;
    return table;
}

}  // namespace

std::vector<Figure> streamingFigures(const StreamJob& job, const StreamHistory& history) {
    const StreamSample& last = history.latest;
    std::vector<Figure> all{{"throughput", last.time > 0 ? last[StreamingGauge::read] / last.time : 0}};
    const std::vector<GaugeText> gauges = streamingTexts().gauges;
    for (auto g = static_cast<std::size_t>(StreamingGauge::arrived); g < kStreamingGauges; ++g)
        all.push_back({gauges[g].words.name, last.gauges[g]});
    double backpressure = 0, subtasks = 0, replayed = 0, downtime = 0, catchUp = 0, resumed = 0;
    for (std::size_t o = 0; o < last.operators.size(); ++o) {
        const OperatorSample mean = history.meanOf(o);
        backpressure = std::max(backpressure, mean.backpressure);
        subtasks += mean.parallelism;
    }
    for (const StreamRestart& each : history.restarts) {
        const double from = std::max(each.stopped, resumed);
        resumed = std::min(each.resumed, last.time);
        downtime += resumed - from;
        replayed += each.replayed;
        if (const double time = streamCatchUpTime(job, each); std::isnan(time) || time > catchUp) catchUp = time;
    }
    all.insert(all.end(), {{"backpressure", backpressure},
                           {"meanSubtasks", subtasks},
                           {"checkpointTime", history.longestCheckpoint},
                           {"replayedEvents", replayed},
                           {"downtime", downtime},
                           {"catchUpTime", catchUp}});
    return all;
}

std::vector<ReportTable> streamingTables(const StreamJob& job, const StreamHistory& history) {
    return {streamOperatorTable(job, history), streamRestartTable(job, history), streamSampleTable(history)};
}

Message streamingSummary(std::span<const Figure> figures) {
    const auto valueOf = [&](const char* name) { return figureValue(figures, name).value_or(0); };
    const auto eventsOf = [&](const char* name) { return formatQuantity(valueOf(name), Dimension::number); };
    if (valueOf("maxLatency") == 0) return Text("No event has reached a sink.");
    if (std::isnan(valueOf("catchUpTime")))
        return Message("After a restart, the job has not caught up while events were arriving. Its lag peaks at %1 events.",
                       {eventsOf("maxLag")});
    return Message(
        "The job processes %1 events a second, 99 % of them within %2. %select{It never lags.|Its lag peaks at %4 events.}3",
        {eventsOf("throughput"), formatQuantity(valueOf("p99Latency"), Dimension::time), valueOf("maxLag") > 0,
         eventsOf("maxLag")});
}

}  // namespace loom
