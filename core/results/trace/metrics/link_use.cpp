#include "core/results/trace/metrics/link_use.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/extension/core_feature.h"
#include "core/model/record/record_scan.h"
#include "core/model/record/storage_records.h"
#include "core/results/trace/metrics/metrics_series.h"
#include "core/results/trace/record_fits.h"
#include "core/systems/system_flows.h"

namespace loom {

namespace {

RecordKind transferKindOf(FlowStep step) {
    if (step == FlowStep::begins) return RecordKind::transferBegin;
    return step == FlowStep::ends ? RecordKind::transferEnd : RecordKind::transferLost;
}

// Calls `take(link, record, bytes)` for every link of the route of every transfer that begins or ends, in order. Blocks of a file
// system count as transfers, in place of the reads that they make up; so do the flows of a system.
template <class Take>
void eachCrossing(const Run& run, Take take) {
    const TaskGraph& graph = *run.scenario->graph;
    const Platform& platform = *run.scenario->platform;
    const RecordBounds bounds(graph, platform);
    const StoredBlocks blocks = firstAnswer(coreFeatures(), &CoreFeature::storedBlocks, *run.scenario).value_or(StoredBlocks());
    std::vector<LinkId> route;
    std::map<std::array<std::uint32_t, 3>, Time> begins;  // only where nodes move: a transfer keeps its first route
    const auto beginOf = [&](const Record& record) {
        Time& began = begins[{record.subject, record.a, record.b}];
        if (record.kind == RecordKind::transferBegin) began = record.time;
        return began;
    };
    const auto cross = [&](const Record& record, double bytes) {
        route.clear();
        platform.routeAt(record.from(), record.to(), platform.hasMovingNodes() ? beginOf(record) : record.time, route);
        for (const LinkId link : route) take(link, record, bytes);
    };
    FlowReader flows;
    using enum RecordKind;
    for (Record record : RecordScan(*run.trace, {transferBegin, transferEnd, transferLost, blockFlow, amountNoted, ruleApplied,
                                                 flowSize, flowBegin, flowEnd})) {
        if (const std::optional<SystemFlow> flow = flows.read(record); flow && flow->from != flow->to && bounds.fit(record)) {
            const RecordKind end = flow->arrived ? RecordKind::transferEnd : RecordKind::transferLost;
            record.kind = record.kind == RecordKind::flowBegin ? RecordKind::transferBegin : end;
            cross(record, flow->bytes);
            continue;
        }
        const bool moves = record.kind == RecordKind::transferBegin || record.kind == RecordKind::transferEnd ||
                           record.kind == RecordKind::transferLost;
        const bool ofBlock = record.kind == RecordKind::blockFlow && record.subject < blocks.count && record.a != record.b;
        if (!(ofBlock || (moves && (blocks.count == 0 || record.extra != kReadFromStore))) || !bounds.fit(record)) continue;
        const double bytes = ofBlock ? blocks.bytesOfCopy(record.subject) : graph.dataBytes(record.data());
        if (ofBlock) record.kind = transferKindOf(flowStepOf(record));
        cross(record, bytes);
    }
}

struct Open {
    std::uint32_t count = 0;
    Time since;
};

}  // namespace

std::vector<LinkUse> linkUse(const Run& run) {
    std::vector<LinkUse> uses(run.scenario->platform->linkCount());
    std::vector<Open> open(uses.size());
    eachCrossing(run, [&](LinkId link, const Record& record, double bytes) {
        LinkUse& use = uses[link.index()];
        Open& now = open[link.index()];
        if (record.kind == RecordKind::transferBegin) {
            if (now.count++ == 0) now.since = record.time;
            use.peak = std::max(use.peak, now.count);
            return;
        }
        if (now.count == 0) return;  // it never began
        if (--now.count == 0) use.busySeconds += (record.time - now.since).seconds();
        if (record.kind != RecordKind::transferEnd) return;
        ++use.transfers;
        use.bytes += bytes;
    });
    for (std::size_t l = 0; l < uses.size(); ++l)
        if (open[l].count > 0) uses[l].busySeconds += (run.trace->end() - open[l].since).seconds();
    return uses;
}

std::vector<LinkCourse> busiestLinks(const Run& run, std::size_t most) {
    const std::vector<LinkUse> uses = linkUse(run);
    std::vector<LinkId> links;
    for (std::size_t l = 0; l < uses.size(); ++l)
        if (uses[l].peak > 0) links.emplace_back(l);
    stableSort(links,
               [&](LinkId a, LinkId b) { return uses[a.index()].busySeconds > uses[b.index()].busySeconds; });
    links.resize(std::min(links.size(), most));
    std::vector<StepBuilder> steps(links.size());
    std::vector<std::uint32_t> open(links.size(), 0);
    eachCrossing(run, [&](LinkId link, const Record& record, double) {
        const auto row = static_cast<std::size_t>(ranges::find(links, link) - links.begin());
        const bool begins = record.kind == RecordKind::transferBegin;
        if (row == links.size() || (!begins && open[row] == 0)) return;
        open[row] += begins ? 1 : -1u;
        steps[row].set(record.time, open[row]);
    });
    std::vector<LinkCourse> courses;
    for (std::size_t row = 0; row < links.size(); ++row) courses.push_back({links[row], steps[row].finish(run.trace->end())});
    return courses;
}

}  // namespace loom
