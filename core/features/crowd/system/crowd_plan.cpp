#include "core/features/crowd/system/crowd_plan.h"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/model/person_answer.h"
#include "core/features/crowd/system/crowd_figures.h"
#include "core/features/crowd/system/crowd_ledger.h"
#include "core/features/crowd/system/crowd_messages.h"
#include "core/io/report/report.h"
#include "core/model/graph/graph_builder.h"
#include "core/scenario/resolve/resolve_system.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

using NumbersByName = std::unordered_map<std::string_view, std::uint32_t>;

Status placeCrowd(CrowdPlan& plan, const Platform& platform) {
    plan.personOf.assign(platform.nodeCount(), kNoPerson);
    for (std::size_t index = 0; index < platform.nodeCount(); ++index) {
        const NodeInfo& node = platform.node(NodeId(index));
        if (node.cores == 0) continue;
        if (!node.person) {
            plan.machines.emplace_back(index);
            continue;
        }
        Result<Person> person = makePerson(node.name, *node.person);
        if (!person) return failure("crowd: %1: %2", {node.name, person.error().cause});
        plan.personOf[index] = static_cast<std::uint32_t>(plan.people.size());
        if (person->kind == PersonKind::you && std::exchange(plan.you, plan.personOf[index]) != kNoPerson)
            return failure("crowd: only one person can be of the kind `you`, and %1 is the second", {node.name});
        plan.people.push_back({NodeId(index), std::move(*person)});
    }
    if (plan.people.empty())
        return failure(
            "crowd: the platform has no people; give --platform crowd, a CSV of people, or nodes with the key `person`");
    if (plan.machines.empty() && !plan.job->models.empty())
        return failure("crowd: the job's model needs a node that is no person; add one to the platform");
    return Done{};
}

void keepExpertsForTies(CrowdPlan& plan) {
    if (plan.settings.ties != TieRule::expert) return;
    const auto isExpert = [](const CrowdMember& member) { return member.traits.kind == PersonKind::expert; };
    if (ranges::any_of(plan.people, isExpert) && !ranges::all_of(plan.people, isExpert)) {
        for (CrowdMember& member : plan.people) member.adjudicates = isExpert(member);
        return;
    }
    plan.warnings.push_back(Message("ties=expert needs people of the kind `expert` beside others, so ties get another answer"));
    plan.settings.ties = TieRule::another;
}

void keepRecordedAnswers(CrowdPlan& plan, const Platform& platform) {
    const LabelSet& set = *plan.job->recorded;
    NumbersByName people;
    for (std::uint32_t person = 0; person < plan.people.size(); ++person)
        if (person != plan.you) people.emplace(platform.node(plan.people[person].node).name, person);
    std::vector<std::uint32_t> personOfWorker;
    for (const Labeller& worker : set.workers) {
        const auto found = people.find(worker.name);
        personOfWorker.push_back(found == people.end() ? kNoPerson : found->second);
        if (found != people.end()) plan.people[found->second].replays = true;
    }
    for (const Vote& vote : set.votes)
        if (personOfWorker[vote.worker] != kNoPerson)
            plan.kept[vote.item].push_back({personOfWorker[vote.worker], vote.label, vote.seconds});
}

Status keepYourAnswers(CrowdPlan& plan, std::span<const GivenAnswer> answers) {
    if (answers.empty()) return Done{};
    if (plan.you == kNoPerson) {
        plan.warnings.push_back(Message("`yourAnswers` is not used, as no person is of the kind `you`"));
        return Done{};
    }
    const std::vector<std::string>& classes = plan.job->classes;
    NumbersByName items;
    for (std::uint32_t item = 0; item < plan.items(); ++item) items.emplace(plan.job->items[item].name, item);
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const GivenAnswer& answer = answers[i];
        const std::string place = "yourAnswers[" + std::to_string(i) + "]";
        const auto item = items.find(answer.item);
        if (item == items.end()) return failureAt(place, "the job has no item '%1'", {answer.item});
        const auto named = ranges::find(classes, answer.label);
        if (named == classes.end() && !answer.label.empty()) return failureAt(place, "the job has no class '%1'", {answer.label});
        const Label label = answer.label.empty() ? kNoLabel : static_cast<Label>(named - classes.begin());
        plan.kept[item->second].push_back({plan.you, label, answer.seconds});
    }
    return Done{};
}

Status keepAnswers(CrowdPlan& plan, const SystemInput& input) {
    plan.kept.resize(plan.items());
    if (plan.job->recorded != nullptr) keepRecordedAnswers(plan, input.platform);
    if (const TypedValues* features = input.setting.features)
        if (Status yours = keepYourAnswers(plan, features->of<YourAnswers>()); !yours) return yours;
    std::size_t repeated = 0;
    for (std::vector<KeptAnswer>& answers : plan.kept) {
        stableSort(answers, {}, &KeptAnswer::person);
        const auto rest = std::unique(answers.begin(), answers.end(),
                                      [](const KeptAnswer& a, const KeptAnswer& b) { return a.person == b.person; });
        repeated += static_cast<std::size_t>(answers.end() - rest);
        answers.erase(rest, answers.end());
    }
    if (repeated > 0)
        plan.warnings.push_back(Message(
            "nobody is asked an item twice, so of several recorded answers the first is given (left out: %1)", {repeated}));
    return Done{};
}

// Simulated answers are drawn from the truth.
Status requireTruth(const CrowdPlan& plan, const Platform& platform) {
    const auto item = ranges::find(plan.job->items, kNoLabel, &LabelItem::truth);
    const auto member = ranges::find_if(
        plan.people, [](const CrowdMember& each) { return !each.replays && each.traits.kind != PersonKind::you; });
    if (item == plan.job->items.end() || member == plan.people.end()) return Done{};
    return failure(
        "crowd: %1 is no worker of the label set, and cannot be simulated as '%2' has no truth; leave the platform out to replay "
        "the recorded workers",
        {platform.node(member->node).name, item->name});
}

// Raises the number of answers to that of the item with the most recorded ones.
void askAllRecorded(CrowdPlan& plan) {
    std::size_t most = 0;
    for (const std::vector<KeptAnswer>& answers : plan.kept)
        most = std::max(most, answers.size() - static_cast<std::size_t>(ranges::count(answers, plan.you, &KeptAnswer::person)));
    if (most == 0) return;
    most += (plan.you != kNoPerson ? 1 : 0) + (plan.settings.modelVotes ? plan.job->models.size() : 0);
    plan.settings.answers = static_cast<std::uint32_t>(std::min<std::size_t>(most, plan.settings.most));
}

bool isSimulatedCheat(const CrowdMember& member) {
    return !member.replays && (member.traits.kind == PersonKind::spammer || member.traits.kind == PersonKind::adversary);
}

// Whether most of the honest people are right less often than `banBelow` on an item of the median difficulty.
bool bansMostHonestPeople(const CrowdPlan& plan) {
    std::vector<double> difficulties;
    for (const LabelItem& item : plan.job->items) difficulties.push_back(item.difficulty);
    if (difficulties.empty()) return false;
    const double median = upperMedian(difficulties);
    const std::size_t classes = plan.job->classes.size();
    int excess = 0;
    for (const CrowdMember& member : plan.people) {
        if (member.replays || member.traits.kind == PersonKind::you || isSimulatedCheat(member)) continue;
        const double first = chanceOfRight(member.traits, {.classes = classes, .truth = 0, .difficulty = median});
        const double others = chanceOfRight(member.traits, {.classes = classes, .truth = 1, .difficulty = median});
        excess += others + (first - others) / static_cast<double>(classes) < plan.settings.banBelow ? 1 : -1;
    }
    return excess > 0;
}

// Turns gold items on if the crowd has cheats, unless honest people would fail them too.
void guardAgainstCheats(CrowdPlan& plan) {
    constexpr double kUsualGold = 0.1;  // an assumed share
    if (plan.settings.screening == 0 && ranges::any_of(plan.people, isSimulatedCheat) && !bansMostHonestPeople(plan))
        plan.settings.gold = kUsualGold;
}

// Chooses gold items: enough for one person who answers every item, and who lets half of the screening run out.
Status chooseGoldItems(CrowdPlan& plan) {
    const CrowdSettings& settings = plan.settings;
    auto count = static_cast<std::size_t>(std::ceil(plan.items() * settings.gold / (1 - settings.gold))) +
                 std::size_t{2} * settings.screening;
    if (count == 0) return Done{};
    std::vector<std::uint32_t> withTruth;
    for (std::uint32_t item = 0; item < plan.items(); ++item)
        if (plan.truthOf(item) != kNoLabel) withTruth.push_back(item);
    if (withTruth.empty()) return failure("crowd: `gold` and `screening` need items whose truth is known, and the job has none");
    if (ranges::any_of(plan.people, &CrowdMember::replays)) {
        count = std::min(count, withTruth.size());
        plan.warnings.push_back(
            Message("gold items are items of the recorded set, so people are tested on answers that also count"));
    }
    for (std::size_t i = 0; i < count; ++i) plan.known.push_back(withTruth[i * withTruth.size() / count]);
    return Done{};
}

// The work of a task is that of one answer by the first person.
Result<TaskGraph> buildCrowdTasks(const CrowdPlan& plan, const Platform& platform) {
    const CrowdMember& first = plan.people.front();
    GraphBuilder builder;
    builder.reserve(plan.tasks(), 0);
    TaskAttributes task;
    for (std::uint32_t index = 0; index < plan.tasks(); ++index) {
        const LabelItem& item = plan.job->items[plan.itemOf(index)];
        task.kind = plan.isKnown(index) ? "known item" : "item";
        task.name = plan.isKnown(index) ? "known" + std::to_string(index - plan.items() + 1) : item.name;
        while (plan.isKnown(index) && builder.find(task.name).valid()) task.name += '_';
        task.work = item.length * first.traits.time * platform.node(first.node).speed;
        builder.addTask(task);
    }
    return builder.build();
}

std::uint32_t fewestAnswers(const CrowdSettings& settings) {
    if (settings.modelVotes) return 1;
    if (settings.redundancy == CrowdRedundancy::fixed) return settings.answers;
    if (settings.redundancy == CrowdRedundancy::lead) return settings.lead;
    return settings.redundancy == CrowdRedundancy::posterior ? 1 : settings.quorum;
}

// Warns of parameters without effect, as in crowd[quorum=3] without `redundancy`.
void warnOfIdleParameters(CrowdPlan& plan) {
    const CrowdSettings &settings = plan.settings, usual;
    if (settings.redundancy != CrowdRedundancy::fixed) return;
    const auto warnIf = [&plan](bool isSet, const std::string& name, const char* redundancy) {
        if (isSet)
            plan.warnings.push_back(
                Message("`%1` has no effect on a fixed number of answers; add redundancy=%2", {name, redundancy})
                    .tagged(MessageTag::unusedSetting));
    };
    warnIf(settings.quorum != usual.quorum, "quorum", "first-to");
    warnIf(settings.lead != usual.lead, "lead", "lead");
    warnIf(settings.confidence != usual.confidence, "confidence", "posterior");
    warnIf(settings.points != usual.points, "points", "points");
    warnIf(settings.modelPoints != usual.modelPoints, "modelPoints", "points");
    warnIf(settings.trustAfter != usual.trustAfter, "trustAfter", "trust");
}

void warnOfCrowdPlan(CrowdPlan& plan) {
    const CrowdSettings& settings = plan.settings;
    double length = 0;
    for (const LabelItem& item : plan.job->items) length += item.length / plan.items();
    const double batch = std::min(settings.batch, plan.items());
    std::size_t asked = 0, slow = 0, late = 0;
    for (const CrowdMember& member : plan.people) {
        if (member.adjudicates) continue;
        ++asked;
        if (member.replays || member.traits.kind == PersonKind::you) continue;
        slow += batch * length * meanAnswerTime(member.traits, batch) > settings.lease ? 1U : 0U;
        late += settings.timeLimit > 0 && length * member.traits.time > settings.timeLimit ? 1U : 0U;
    }
    if (asked < fewestAnswers(settings))
        plan.warnings.push_back(Message("an item needs %1 answers, but nobody is asked twice, so it gets at most %2",
                                        {fewestAnswers(settings), asked}));
    if (2 * slow > asked)
        plan.warnings.push_back(
            Message("most people need longer for a batch than its lease of %1; raise `lease` or lower `batch`",
                    {formatQuantity(settings.lease, Dimension::time)}));
    if (2 * late > asked)
        plan.warnings.push_back(Message("most people need longer for an answer than the `timeLimit` of %1; raise it",
                                        {formatQuantity(settings.timeLimit, Dimension::time)}));
    if (settings.gold > 0 && bansMostHonestPeople(plan))
        plan.warnings.push_back(Message(
            "most honest people are right less often than `banBelow` (%1), so gold items will ban them; lower it or set gold=0",
            {formatNumber(settings.banBelow)}));
    warnOfIdleParameters(plan);
}

Status readCrowdScript(CrowdPlan& plan, const SystemSetting& setting) {
    if (plan.settings.script.empty()) return Done{};
    if (!setting.read) return failure("crowd: `ask` names the file %1, and no file can be read here", {plan.settings.script});
    Result<std::string> text = setting.read(plan.settings.script);
    if (!text) return text.error();
    plan.scriptText = std::move(*text);
    return Done{};
}

Result<std::shared_ptr<SystemPlan>> planCrowd(const SystemInput& input) {
    const JobForm<LabelJob>::Made job = input.job.get<LabelJob>();
    if (!job) return job.error();
    Result<CrowdSettings> settings = crowdSettings(input.params);
    if (!settings) return settings.error();
    auto plan = std::make_shared<CrowdPlan>();
    plan->job = *job;
    plan->hasStages = false;
    plan->settings = std::move(*settings);
    plan->begins = input.setting.begins;
    plan->currency = input.params.text("currency");
    if (plan->currency.empty()) return failure("crowd: `currency` is empty; give one, such as EUR");
    if (const Status read = readCrowdScript(*plan, input.setting); !read) return read.error();
    if (const Status placed = placeCrowd(*plan, input.platform); !placed) return placed.error();
    if (const Status kept = keepAnswers(*plan, input); !kept) return kept.error();
    if (const Status truth = requireTruth(*plan, input.platform); !truth) return truth.error();
    if (!input.params.has("gold")) guardAgainstCheats(*plan);
    if (const Status chosen = chooseGoldItems(*plan); !chosen) return chosen.error();
    if (!input.params.has("answers")) askAllRecorded(*plan);
    keepExpertsForTies(*plan);
    Result<TaskGraph> tasks = buildCrowdTasks(*plan, input.platform);
    if (!tasks) return tasks.error();
    plan->graph = std::make_shared<const TaskGraph>(std::move(*tasks));
    warnOfCrowdPlan(*plan);
    plan->keyFigures = crowdKeyFigures(*plan);
    return std::shared_ptr<SystemPlan>(std::move(plan));
}

bool scalesEveryNode(const Autoscaling& autoscaling) {
    if (!autoscaling.rule) return false;
    if (!autoscaling.pools.empty()) return ranges::count(autoscaling.pools, "*", &NodePool::nodes) > 0;
    const std::string* nodes = autoscaling.rule->find("nodes");
    return nodes == nullptr || *nodes == "*";
}

Status checkCrowdRun(Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    if (breaksNetwork(file.failures))
        scenario.warnings.emplace_back(Text("cuts and partitions do not hold up items and answers, which use no network"));
    if (scalesEveryNode(file.autoscaling))
        scenario.warnings.emplace_back(
            Text("the autoscaler starts and stops people as if they were machines; name the machines in its 'nodes', or write "
                 "nodes=people if you intend this"));
    return Done{};
}

}  // namespace

std::string CrowdPlan::named(std::uint32_t label) const { return label < job->classes.size() ? job->classes[label] : "?"; }

std::shared_ptr<RecordSink> CrowdPlan::tally() const { return std::make_shared<CrowdLedger>(*this); }

ModelGuess CrowdPlan::guessOf(std::uint32_t item) const {
    ModelGuess surest;
    for (const ModelLabels& model : job->models) {
        const ModelGuess& guess = model.guesses[item];
        if (guess.label != kNoLabel && (surest.label == kNoLabel || guess.confidence > surest.confidence)) surest = guess;
    }
    return surest;
}

const KeptAnswer* CrowdPlan::keptAnswer(std::uint32_t item, std::uint32_t person) const {
    const auto found = ranges::lower_bound(kept[item], person, {}, &KeptAnswer::person);
    return found != kept[item].end() && found->person == person ? &*found : nullptr;
}

Message CrowdPlan::summary(std::span<const Figure> figures, double makespan) const {
    return crowdSummary(*this, figures, makespan);
}

std::vector<ExpectedFigure> CrowdPlan::laws() const { return crowdLaws(*this); }

std::vector<Figure> CrowdPlan::figures(const SystemTotals& totals) const { return crowdFigures(*this, totals); }

std::vector<ReportTable> CrowdPlan::tables(const SystemTotals& totals) const { return crowdRunTables(*this, totals); }

std::unique_ptr<RuleFold> CrowdPlan::rules() const { return makeCrowdRules(*this); }

System crowdSystem() {
    return {
        .entry = crowdEntry(),
        .words = crowdTexts(),
        .plan = planCrowd,
        .accepts = {&LabelJob::kForm},
        .family = "people",
        .remedies = {{Text("Let a lease expire after 3 min"), {{"lease", "3min"}}},
                     {Text("Lease one item at a time, for 2 min"), {{"batch", "1"}, {"lease", "2min"}}}},
        .variedParameter = "redundancy",
        .variedValues = {"fixed", "first-to", "lead", "posterior"},
        .variesByDefault = true,
        .hasPhases = false,
        .replacesScheduler = false,
        .fileParameter = "ask",
        .checkScenario = checkCrowdRun,
        .hasSameSettings = [](const TypedValues& a, const TypedValues& b) { return a.of<YourAnswers>() == b.of<YourAnswers>(); }};
}

}  // namespace loom
