#include "core/features/durability/durability_data.h"

#include <optional>

namespace loom {

namespace {

// By DataLossCause.
constexpr const char* kLossCauseKeys[]{"nodes", "rack", "two_racks", "power_cut", "burst"};

ReportValue formulaAndTrials(double formula, const std::optional<TrialEstimate>& tried) {
    ReportValue data = ReportValue::object({{"formula", formula}, {"simulated", nullptr}});
    if (tried)
        data["simulated"] = ReportValue::object(
            {{"value", tried->value}, {"standard_error", tried->error}, {"low", tried->low}, {"high", tried->high}});
    return data;
}

ReportValue lossEventData(const EventOutcome& outcome) {
    const std::optional<LossTrials>& tried = outcome.tried;
    return ReportValue::object(
        {{"racks", outcome.event.racks},
         {"nodes", outcome.event.nodes},
         {"chance", formulaAndTrials(outcome.odds.chance, tried ? std::optional(tried->chance) : std::nullopt)},
         {"share_lost", formulaAndTrials(outcome.odds.share, tried ? std::optional(tried->share) : std::nullopt)},
         {"share_when_lost", outcome.odds.shareWhenLost()},
         {"trials", tried ? tried->trials : 0},
         {"blocks_placed", tried ? tried->blocks : 0}});
}

ReportValue layoutAnswerData(const DurabilityAnswer& answer) {
    ReportValue data =
        ReportValue::object({{"layout", answer.layout.text()},
                             {"data_units", answer.layout.redundancy.data},
                             {"parity_units", answer.layout.redundancy.parity},
                             {"placement", answer.layout.placement.text()},
                             {"space", answer.space},
                             {"node_bytes", answer.nodeBytes},
                             {"repair_read_bytes", answer.repairBytes},
                             {"repair_s", answer.repairTime},
                             {"chance", formulaAndTrials(answer.chance, answer.triedChance)},
                             {"nines", ninesOf(answer.chance)},
                             {"mttdl_s", formulaAndTrials(answer.meanTimeToLoss, answer.triedMeanTimeToLoss)},
                             {"share_when_lost", answer.shareWhenLost},
                             {"node_down", answer.nodeDown},
                             {"unavailability", formulaAndTrials(answer.unavailability, answer.triedUnavailability)},
                             {"simulated_too_few_blocks", answer.triedTooFewBlocks}});
    data["block"] = ReportValue::object({{"mttdl_s", answer.blockMeanTimeToLoss},
                                         {"chance", answer.blockChance},
                                         {"nines", ninesOf(answer.blockChance)},
                                         {"windows", ReportValue::object({{"failures", answer.blockWindows.failures},
                                                                          {"loss", answer.blockWindows.windowLoss},
                                                                          {"durability", 1 - answer.blockWindows.loss},
                                                                          {"nines", ninesOf(answer.blockWindows.loss)}})}});
    for (const CauseOfLoss& cause : answer.causes)
        data["causes"].add(ReportValue::object({{"cause", kLossCauseKeys[static_cast<std::size_t>(cause.cause)]},
                                                {"losses_per_s", formulaAndTrials(cause.rate, cause.triedRate)},
                                                {"share_when_lost", cause.shareWhenLost}}));
    for (const EventOutcome& outcome : answer.events) data["events"].add(lossEventData(outcome));
    return data;
}

}  // namespace

ReportValue durabilityData(const DurabilityQuestion& question, std::span<const DurabilityAnswer> answers) {
    ReportValue data = ReportValue::object({{"nodes", question.nodes()},
                                            {"racks", question.racks},
                                            {"blocks", question.blocks},
                                            {"block_bytes", question.blockBytes},
                                            {"period_s", question.period},
                                            {"node_mttf_s", question.nodeMttf},
                                            {"rack_mttf_s", question.rackMttf},
                                            {"cut_every_s", question.cutEvery},
                                            {"cut_nodes", question.cutNodes},
                                            {"repair", question.repair == laws::Repair::serial ? "serial" : "parallel"},
                                            {"seed", question.trials.seed},
                                            {"safest", answers[safestLayout(answers)].layout.text()}});
    for (const DurabilityAnswer& answer : answers) data["layouts"].add(layoutAnswerData(answer));
    return data;
}

}  // namespace loom
