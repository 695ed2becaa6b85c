#include "sim/features/crowd/driver/participant.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <string_view>
#include <utility>
#include <variant>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/crowd/system/crowd_ledger.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/scenario/inline_form.h"

namespace loom {
namespace {

constexpr const char* kYou = "you";  // the kind of person, and the parameter of the platform `crowd` that adds one

bool isYourKind(const std::optional<Spec>& person) { return person && sameWord(person->name, kYou); }

Spec* drawnCrowdOf(ScenarioFile& file) {
    auto* spec = std::get_if<Spec>(&file.platform);
    return spec != nullptr && sameWord(spec->name, "crowd") ? spec : nullptr;
}

// A crowd sends nothing, so any links will do.
InlinePlatform platformOfPeople(std::vector<InlineNode> nodes) {
    InlinePlatform platform;
    platform.nodes = std::move(nodes);
    platform.star = true;
    platform.bandwidth = {125e6};
    platform.latency = {0};
    return platform;
}

void addToScore(ParticipantScore& score, Label label, Label truth) {
    ++score.answers;
    score.judged += truth != kNoLabel ? 1 : 0;
    score.right += truth != kNoLabel && label == truth ? 1 : 0;
}

void addToScore(ParticipantScore& score, const CrowdAnswer& answer, Label truth) {
    addToScore(score, answer.label, truth);
    score.seconds += (answer.ended - answer.shown).seconds();
    score.paid += answer.paid;
}

// An item that comes to you again gets the same answer without showing itself.
void readYourTurns(ParticipantState& participant, const CrowdPlan& plan, const CrowdLedger& ledger, std::vector<bool>& answered) {
    std::vector<bool> seen(plan.items());
    for (const CrowdAnswer& answer : ledger.answers) {
        const std::uint32_t item = plan.itemOf(answer.item);
        if (answer.person != plan.you || seen[item]) continue;
        seen[item] = true;
        const KeptAnswer* kept = plan.keptAnswer(item, plan.you);
        if (kept == nullptr) {
            participant.waiting = ParticipantTurn{item, answer.shown};
            return;
        }
        const bool counts = answer.end == CrowdAnswer::End::answered;
        participant.given.push_back({{item, answer.shown}, kept->label, answer.ended, !counts && kept->label != kNoLabel});
        answered[item] = counts;
        if (counts) addToScore(participant.you, answer, plan.truthOf(item));
    }
}

}  // namespace

std::shared_ptr<const LabelJob> labelJobOf(const Scenario& scenario) {
    const CrowdPlan* plan = crowdPlanOf(scenario.system.get());
    return plan != nullptr ? plan->job : nullptr;
}

std::optional<NodeId> yourNode(const Platform& platform) {
    for (std::size_t node = 0; node < platform.nodeCount(); ++node)
        if (isYourKind(platform.node(NodeId(node)).person)) return NodeId(node);
    return std::nullopt;
}

Result<ScenarioFile> withYou(const Scenario& scenario) {
    if (labelJobOf(scenario) == nullptr)
        return failure("there is nothing to answer: the workload is not a labelling job, such as 'digits'");
    ScenarioFile file = scenario.file;
    if (yourNode(*scenario.platform)) return file;
    if (Spec* drawn = drawnCrowdOf(file)) {
        drawn->set(kYou, "true");
        return file;
    }
    std::vector<InlineNode> nodes = inlineNodes(*scenario.platform);
    std::string name = kYou;
    while (ranges::count(nodes, name, &InlineNode::id) > 0) name += '_';
    nodes.push_back({.id = name, .accelerators = {}, .group = "people", .person = Spec{kYou, {}}});
    file.platform = platformOfPeople(std::move(nodes));
    return file;
}

ScenarioFile withoutYou(const Scenario& scenario) {
    ScenarioFile file = scenario.file;
    file.of<YourAnswers>().clear();
    if (!yourNode(*scenario.platform)) return file;
    if (Spec* drawn = drawnCrowdOf(file); drawn != nullptr && drawn->find(kYou) != nullptr) {
        drawn->set(kYou, "false");
        return file;
    }
    std::vector<InlineNode> nodes = inlineNodes(*scenario.platform);
    ranges::erase_if(nodes, [](const InlineNode& node) { return isYourKind(node.person); });
    file.platform = platformOfPeople(std::move(nodes));
    return file;
}

Result<ParticipantState> participantOf(const Run& run) {
    const CrowdPlan* plan = crowdPlanOf(run.scenario->system.get());
    if (plan == nullptr || plan->you == kNoPerson) return failure("you are not among the people of this run");
    CrowdLedger ledger(*plan);
    for (std::size_t index = 0; index < run.trace->size(); ++index) ledger.read(index, (*run.trace)[index]);
    ParticipantState participant;
    participant.banned = !ledger.banned[plan->you].isNever();
    std::vector<bool> answered(plan->items());
    readYourTurns(participant, *plan, ledger, answered);
    for (const CrowdAnswer& answer : ledger.answers)
        if (answer.person != plan->you && answer.end == CrowdAnswer::End::answered && answered[plan->itemOf(answer.item)])
            addToScore(participant.others, answer, plan->truthOf(answer.item));
    for (std::uint32_t item = 0; item < plan->items(); ++item)
        if (const Label guess = answered[item] ? plan->guessOf(item).label : kNoLabel; guess != kNoLabel)
            addToScore(participant.model, guess, plan->truthOf(item));
    return participant;
}

void giveAnswer(ScenarioFile& file, const LabelJob& job, const ParticipantTurn& turn, Label label, double seconds) {
    const double milliseconds = std::max(1.0, std::round(seconds * 1000));
    file.of<YourAnswers>().push_back(
        {job.items[turn.item].name, label == kNoLabel ? "" : job.classes[label], milliseconds / 1000});
}

void keepAnswers(ScenarioFile& file, const LabelJob& job, const ParticipantState& participant, std::size_t count) {
    std::set<std::string_view> kept;
    for (std::size_t index = 0; index < std::min(count, participant.given.size()); ++index)
        kept.insert(job.items[participant.given[index].turn.item].name);
    ranges::erase_if(file.of<YourAnswers>(), [&kept](const GivenAnswer& answer) { return !kept.contains(answer.item); });
}

}  // namespace loom
