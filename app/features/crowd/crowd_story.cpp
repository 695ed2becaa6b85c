#include "app/features/crowd/crowd_story.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/crowd/model/person_answer.h"
#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

namespace {

// One cause of absence begins or ends.
struct AbsenceEdge {
    Time at;
    PersonStatus why;
    bool begins;
};

// Where causes of absence overlap, the most severe one applies.
std::vector<StoryPerson::Absence> absencesOf(std::vector<AbsenceEdge> edges) {
    stableSort(edges, {}, &AbsenceEdge::at);
    std::array<bool, 4> holds{true, false, false, false};  // by PersonStatus
    std::vector<StoryPerson::Absence> absences;
    for (const AbsenceEdge& edge : edges) {
        holds[static_cast<std::size_t>(edge.why)] = edge.begins;
        const auto why = static_cast<PersonStatus>(holds.rend() - std::find(holds.rbegin(), holds.rend(), true) - 1);
        if (!absences.empty() && absences.back().end.isNever()) {
            if (absences.back().why == why) continue;
            absences.back().end = edge.at;
            if (absences.back().begin == edge.at) absences.pop_back();
        }
        if (why != PersonStatus::there) absences.push_back({edge.at, Time::never(), why});
    }
    return absences;
}

// The true skill of a recorded person is the share of their answers that is correct.
void findSkills(CrowdStory& story, const CrowdPlan& plan) {
    std::vector<AnswerTally> kept(story.people.size());
    for (std::size_t item = 0; item < plan.kept.size(); ++item)
        for (const KeptAnswer& answer : plan.kept[item])
            if (const Label truth = story.items[item].truth; truth != kNoLabel && answer.label != kNoLabel)
                ++(answer.label == truth ? kept[answer.person].right : kept[answer.person].wrong);
    for (std::size_t index = 0; index < story.people.size(); ++index) {
        if (!plan.job->recorded && index != plan.you)
            story.people[index].skill = accuracyOf(plan.people[index].traits, plan.job->classes.size());
        else if (const std::size_t judged = kept[index].right + kept[index].wrong; judged > 0)
            story.people[index].skill = static_cast<double>(kept[index].right) / static_cast<double>(judged);
    }
}

void addItems(CrowdStory& story, const CrowdPlan& plan, const CrowdLedger& ledger, const Verdicts& verdicts) {
    story.jobItems = plan.items();
    for (std::uint32_t task = 0; task < plan.tasks(); ++task) {
        StoryItem& item = story.items.emplace_back(StoryItem{plan.itemOf(task), plan.isKnown(task), plan.truthOf(task)});
        if (item.isGold) continue;
        item.guess = plan.guessOf(task);
        item.decision = ledger.decisions[task];
        item.joined = verdicts.labels[task];
    }
    story.leastSureFirst.resize(plan.tasks());
    std::iota(story.leastSureFirst.begin(), story.leastSureFirst.end(), 0U);
    std::ranges::stable_sort(std::span(story.leastSureFirst).first(plan.items()), {},
                             [&](std::uint32_t item) { return story.items[item].guess.confidence; });
}

}  // namespace

bool isOfCrowd(const Scenario& scenario) { return crowdPlanOf(scenario.system.get()) != nullptr; }

CrowdStoryPtr readCrowdStory(const RunPtr& run) {
    const CrowdPlan& plan = *crowdPlanOf(run->scenario->system.get());
    auto story = std::make_shared<CrowdStory>();
    story->run = run;
    story->job = plan.job.get();
    story->currency = plan.currency;
    story->discards = plan.settings.discards;
    story->estimatesByMajority = plan.settings.join.value_or(Aggregation::majority) == Aggregation::majority;
    CrowdLedger ledger(plan);
    std::vector<std::vector<AbsenceEdge>> edges(plan.people.size());
    for (std::size_t index = 0; index < plan.people.size(); ++index)
        if (!plan.people[index].traits.hours.isAlways()) edges[index].push_back({Time::zero(), PersonStatus::away, true});
    for (std::size_t index = 0, records = run->trace->size(); index < records; ++index) {
        const Record& record = (*run->trace)[index];
        ledger.read(index, record);
        story->end = record.time;
        story->isWhole = record.kind == RecordKind::runEnd;
        if (!isNodeFailure(record) && record.kind != RecordKind::nodeUp) continue;
        if (const std::uint32_t person = plan.personOn(record.node()); person != kNoPerson)
            edges[person].push_back({record.time, PersonStatus::down, isNodeFailure(record)});
    }
    const Verdicts verdicts = ledger.verdicts();
    addItems(*story, plan, ledger, verdicts);
    for (const CrowdPresence& stay : ledger.presence) {
        edges[stay.person].push_back({stay.from, PersonStatus::away, false});
        if (!stay.to.isNever()) edges[stay.person].push_back({stay.to, PersonStatus::away, true});
    }
    for (std::size_t index = 0; index < plan.people.size(); ++index) {
        if (!ledger.banned[index].isNever()) edges[index].push_back({ledger.banned[index], PersonStatus::banned, true});
        story->people.push_back({.node = plan.people[index].node,
                                 .kind = plan.people[index].traits.kind,
                                 .absences = absencesOf(std::move(edges[index]))});
    }
    story->answers = std::move(ledger.answers);
    for (std::uint32_t number = 0; number < story->answers.size(); ++number) {
        const CrowdAnswer& answer = story->answers[number];
        story->items[answer.item].answers.push_back(number);
        story->people[answer.person].answers.push_back(number);
        if (answer.person == plan.you && answer.end == CrowdAnswer::End::open) story->awaitsYou = number;
        if (answer.end == CrowdAnswer::End::answered && !plan.isKnown(answer.item) &&
            std::isfinite(verdicts.accuracy[answer.person]))
            story->people[answer.person].estimate = verdicts.accuracy[answer.person];
    }
    findSkills(*story, plan);
    return story;
}

PersonStatus StoryPerson::at(Time time) const {
    const auto absence = ranges::upper_bound(absences, time, {}, &Absence::end);
    return absence != absences.end() && absence->begin <= time ? absence->why : PersonStatus::there;
}

const StoryItem* CrowdStory::itemOf(const Selection& thing) const {
    return thing.task().valid() && thing.task().index() < items.size() ? &items[thing.task().index()] : nullptr;
}

const StoryPerson* CrowdStory::personOf(const Selection& thing) const {
    const auto person = ranges::lower_bound(people, thing.node(), {}, &StoryPerson::node);
    return person != people.end() && person->node == thing.node() ? &*person : nullptr;
}

bool CrowdStory::isSecret(std::uint32_t item, Time time) const {
    return awaitsYou && answers[*awaitsYou].item == item && time <= answers[*awaitsYou].shown;
}

Label CrowdStory::labelAt(const StoryItem& item, Time time) const {
    if (isWhole && time >= end) return item.joined;
    return item.decision.at <= time ? item.decision.label : kNoLabel;
}

CrowdProgress CrowdStory::progressAt(Time time) const {
    CrowdProgress progress;
    for (const StoryItem& item : items) {
        const Label label = labelAt(item, time);
        if (label == kNoLabel) continue;
        ++progress.decided;
        if (item.decision.by == CrowdDecision::By::model) ++progress.modelLabelled;
        if (item.truth != kNoLabel) ++(label == item.truth ? progress.right : progress.wrong);
    }
    return progress;
}

std::span<const std::uint32_t> CrowdStory::answersWithin(const StoryPerson& person, Time begin, Time until) const {
    const auto first = ranges::upper_bound(person.answers, begin, {}, [this](std::uint32_t n) { return answers[n].ended; });
    return {first, std::ranges::upper_bound(first, person.answers.end(), until, {},
                                            [this](std::uint32_t n) { return answers[n].shown; })};
}

const CrowdAnswer* CrowdStory::currentAnswerOf(const StoryPerson& person, Time time) const {
    const std::span<const std::uint32_t> found = answersWithin(person, time, time);
    return found.empty() ? nullptr : &answers[found.back()];
}

void AnswerTally::add(const CrowdStory& story, const CrowdAnswer& answer) {
    if (answer.end != CrowdAnswer::End::answered) return;
    ++given;
    paid += answer.paid;
    if (const Label truth = story.items[answer.item].truth; truth != kNoLabel) ++(answer.label == truth ? right : wrong);
}

AnswerTally tallyAnswers(const CrowdStory& story, std::span<const std::uint32_t> answers, Time until) {
    AnswerTally tally;
    for (const std::uint32_t number : answers)
        if (story.answers[number].ended <= until) tally.add(story, story.answers[number]);
    return tally;
}

AnswerTally tallyAnswers(const CrowdStory& story, TimeInterval interval) {
    AnswerTally tally;
    for (const CrowdAnswer& answer : story.answers)
        if (answer.ended >= interval.begin && answer.ended <= interval.end) tally.add(story, answer);
    return tally;
}

}  // namespace loom
