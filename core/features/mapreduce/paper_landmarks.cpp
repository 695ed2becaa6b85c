#include "core/features/mapreduce/paper_landmarks.h"

#include <cmath>
#include <limits>

#include "core/features/mapreduce/mapreduce_messages.h"
#include "core/features/mapreduce/mapreduce_totals.h"
#include "core/model/platform/computing_nodes.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kNoLandmark = std::numeric_limits<double>::quiet_NaN();
// The clock of the figures leaves out the start-up: the sort's writes end at 850 s of 891, the grep has "about a minute" of it.
constexpr double kPaperSortStartup = 891 - 850, kPaperGrepStartup = 60;

struct PaperLandmark {
    Text name;
    double time;  // s from the submission
    Time simulated = Time::never();
    double input = kNoLandmark, shuffle = kNoLandmark, output = kNoLandmark;  // B/s
};

ReportTable paperLandmarkTable(Text title, const std::vector<PaperLandmark>& marks) {
    ReportTable table = namedTable({"published", title}, {"landmark", Text("landmark in the text")});
    table.addColumns({quantityColumn({"time", Text("paper")}, Dimension::time),
                      quantityColumn({"simulated", Text("simulated")}, Dimension::time)});
    for (const FlowPurpose purpose : {FlowPurpose::input, FlowPurpose::shuffle, FlowPurpose::output})
        table.columns.push_back(quantityColumn(flowPurposeText(purpose), Dimension::bandwidth));
    for (const PaperLandmark& mark : marks) {
        table.addNamed(
            mark.name.english,
            {mark.time, mark.simulated.isNever() ? kNoLandmark : mark.simulated.seconds(), mark.input, mark.shuffle, mark.output},
            mark.name);
    }
    return table;
}

// The text gives no time for a peak or a level; they stand in the middle of their phase.
ReportTable paperGrepTable(const MapReducePhases& run) {
    return paperLandmarkTable(Text("Dean and Ghemawat 2004, section 5.2 (figure 2)"),
                              {{Text("input peaks"), kPaperGrepStartup + 40, Time::never(), 30e9},
                               {Text("input ends"), kPaperGrepStartup + 80, run.lastMap, 0},
                               {Text("job ends"), 150, run.lastReduce}});
}

ReportTable paperSortTable(const MapReducePhases& run, bool backups, bool killed) {
    std::vector<PaperLandmark> marks{{Text("input peaks"), kPaperSortStartup + 100, Time::never(), 13e9}};
    if (killed) {
        marks.push_back({Text("job ends"), 933, run.lastReduce, kNoLandmark, kNoLandmark, 0});
        return paperLandmarkTable(Text("Dean and Ghemawat 2004, section 5.5 (figure 3c)"), marks);
    }
    marks.insert(marks.end(), {{Text("maps end before"), kPaperSortStartup + 200, run.lastMap, 0},
                               {Text("writes, at least"), kPaperSortStartup + 550, Time::never(), kNoLandmark, kNoLandmark, 2e9},
                               {Text("writes, at most"), kPaperSortStartup + 550, Time::never(), kNoLandmark, kNoLandmark, 4e9},
                               {Text("shuffle ends"), kPaperSortStartup + 600, run.lastFetch, kNoLandmark, 0},
                               {Text("job ends"), backups ? 891.0 : 1283.0, run.lastReduce, kNoLandmark, kNoLandmark, 0}});
    if (backups) return paperLandmarkTable(Text("Dean and Ghemawat 2004, section 5.3 (figure 3a)"), marks);
    return paperLandmarkTable(Text("Dean and Ghemawat 2004, section 5.4 (figure 3b)"), marks);
}

}  // namespace

std::vector<ReportTable> paperLandmarks(const MapReducePlan& plan, const SystemTotals& totals) {
    const auto near = [](double value, double paper) { return std::abs(value / paper - 1) <= 0.05; };
    const MapReduceJob& job = plan.chain.jobs.front();
    if (plan.settings.version != MapReduceVersion::google || plan.chain.jobs.size() != 1 || !near(job.maps.count, 15'000) ||
        !near(computingNodeCount(*plan.platform), 1'780) || !near(plan.chain.readBytes(TaskId(0U)) * job.maps.count, 1e12))
        return {};
    const MapReducePhases phases = phasesOfJob(job, totals);
    const double shuffled = plan.chain.stages.front().outputBytes;
    if (job.reduces.count == 1 && shuffled < 1e9) return {paperGrepTable(phases)};
    if (job.reduces.count != 4'000 || !near(shuffled, 1e12)) return {};
    return {paperSortTable(phases, plan.settings.speculation != MapReduceSpeculation::none,
                           totals.applied[static_cast<std::size_t>(MapReduceRule::lostWithNode)] > 0)};
}

}  // namespace loom
