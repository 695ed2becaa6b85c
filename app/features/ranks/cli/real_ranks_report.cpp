#include "app/features/ranks/cli/real_ranks_report.h"

#include <algorithm>
#include <charconv>
#include <thread>

#include "app/cli/common/output.h"
#include "app/cli/runs/real_report.h"
#include "app/cli/runs/steps_report.h"
#include "core/base/hash.h"
#include "sim/features/ranks/real/rank_findings.h"

namespace loom::cli {

namespace {

ReportTable machineCostTable(const MachineCosts& costs) {
    ReportTable table = ReportTable::ofFacts(Text("measured before the run"), Text("value"));
    const auto rate = [](double secondsPerByte) { return secondsPerByte > 0 ? bytesText(1 / secondsPerByte) + "/s" : kNoFigure; };
    if (costs.bytes > 0) {
        table.add({"α: an empty message, one way", seconds(costs.alpha)});
        table.add({"1/β: messages of " + bytesText(costs.bytes), rate(costs.beta)});
        if (costs.sample == 0) table.add({"1/γ: adding " + bytesText(costs.bytes), rate(costs.gamma)});
    }
    if (costs.sample > 0) {
        table.add({"forward and backward pass of a sample", seconds(costs.sample)});
        table.add({"update of the weights", seconds(costs.update)});
    }
    return table;
}

ReportTable rankAnswerTable(const SameJob& job, const RankFindings& findings) {
    const double real = job.real.measuredMakespan;
    ReportTable table({{"", Text("answer")}, {"", Text("makespan"), seconds}, {"", Text("difference to the real run")}});
    const auto add = [&](const char* answer, double value) { table.add({answer, value, percentDifference(value, real)}); };
    if (job.answers) add("formula", job.answers->formula);
    add("simulation", job.real.predictedMakespan);
    const std::size_t repeats = findings.seconds.size();
    table.add({repeats > 1 ? Message("real run, median of %1", {repeats}) : Message("real run"), real});
    if (repeats > 1) {
        add("  the fastest", findings.seconds.front());
        add("  the slowest", findings.seconds.back());
    }
    if (findings.librarySeconds) add("the same with the library's MPI_Allreduce", *findings.librarySeconds);
    return table;
}

// Prints enough digits to tell any two doubles apart.
std::string exactLoss(double loss) {
    char digits[32];
    return {digits, std::to_chars(digits, std::end(digits), loss, std::chars_format::general, 17).ptr};
}

ReportSection verifiedRanksSection(const RankFindings& findings) {
    constexpr std::size_t kMaxListed = 8;
    ReportSection section;
    for (std::size_t i = 0; i < std::min(kMaxListed, findings.verified.size()); ++i)
        section.line(Message("verified: %1", {findings.verified[i]}));
    if (findings.verified.size() > kMaxListed)
        section.line(Message("verified: %1 more", {findings.verified.size() - kMaxListed}));
    if (!findings.learnt) return section;
    const LearntForReal& learnt = *findings.learnt;
    const Message accuracy = learnt.accuracy ? Message(", %1 % right", {formatNumber(*learnt.accuracy * 100, 4)}) : Message();
    section.line(Message("loss after %1 steps of %2 samples: %3%4; weights %5",
                         {learnt.steps, learnt.batch, exactLoss(learnt.loss), accuracy, hex64(learnt.weightsHash)}));
    if (!learnt.exact)
        section.line(Message("the simulation ends at %1: its updates come in another order", {exactLoss(learnt.simulatedLoss)}));
    else if (findings.wrong.empty())
        section.line(Text("verified: the simulation has the same loss, to the last bit"));
    return section;
}

ReportValue realRanksData(const SameJob& job, const RankFindings& findings) {
    const MachineCosts& costs = findings.costs;
    ReportValue data = ReportValue::object(
        {{"workers", findings.ranks},
         {"formula", job.answers ? job.answers->formula : ReportValue()},
         {"predicted", job.real.predictedMakespan},
         {"makespan", job.real.measuredMakespan},
         {"error", job.real.relativeError},
         {"repeats", findings.seconds},
         {"library", findings.librarySeconds},
         {"measured",
          ReportValue::object({{"alpha", costs.alpha}, {"beta", costs.beta}, {"gamma", costs.gamma}, {"bytes", costs.bytes}})},
         {"verified", findings.wrong.empty()},
         {"verifiedCollectives", findings.verified}});
    if (const std::optional<LearntForReal>& learnt = findings.learnt) {
        data["measured"]["sample"] = costs.sample;
        data["measured"]["update"] = costs.update;
        data.merge(ReportValue::object({{"loss", learnt->loss},
                                        {"simulatedLoss", learnt->simulatedLoss},
                                        {"accuracy", learnt->accuracy},
                                        {"weights", hex64(learnt->weightsHash)}}));
    }
    data["load"] = job.load;
    data["notes"] = job.notes;
    return data;
}

}  // namespace

std::optional<RealRunReport> realRanksReport(const SameJob& job) {
    if (rankFindingsOf(job) == nullptr) return {};
    const RankFindings& findings = *rankFindingsOf(job);
    const ScenarioFile& file = job.real.run->scenario->file;
    ReportSection section;
    section.line(Message("%1: %2 %plural{rank|ranks}2 for real, under %3", {file.name, findings.ranks, file.system->name}));
    section.lines(job.notes);
    if (job.load > std::thread::hardware_concurrency())
        section.line(
            Message("The machine was busy, with a load of %1: ranks that wait for a core take longer than the models say.",
                    {formatNumber(job.load, 2)}));
    section.table(machineCostTable(findings.costs));
    section.table(rankAnswerTable(job, findings));
    section.data = realRanksData(job, findings);
    const Report sections{section,
                          answerStepsSection(job.answers, Text("from each answer to the next, in the mean of the ranks")),
                          verifiedRanksSection(findings)};
    ReportValue own = dataOf(sections), data = realAnswerData(job.real, job.notes);
    data["sameJob"] = own["sameJob"];
    data["ranks"] = own;
    return RealRunReport{sections, data, findings.wrong};
}

}  // namespace loom::cli
