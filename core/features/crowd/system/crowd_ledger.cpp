#include "core/features/crowd/system/crowd_ledger.h"

#include <cmath>
#include <limits>

#include "core/base/ranges.h"
#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

namespace {

constexpr std::size_t kNoLedgerRow = std::numeric_limits<std::size_t>::max();

CrowdDecision::By deciderOf(CrowdRule rule) {
    if (rule == CrowdRule::byModel || rule == CrowdRule::byFallback) return CrowdDecision::By::model;
    if (rule == CrowdRule::byExpert) return CrowdDecision::By::expert;
    return rule == CrowdRule::unlabelled ? CrowdDecision::By::nobody : CrowdDecision::By::people;
}

}  // namespace

CrowdLedger::CrowdLedger(const CrowdPlan& plan)
    : decisions(plan.items()),
      guessed(plan.items(), Time::never()),
      banned(plan.people.size(), Time::never()),
      plan_(plan),
      shown_(plan.people.size(), kNoLedgerRow),
      stay_(shown_) {
    for (std::uint32_t person = 0; person < plan.people.size(); ++person) {
        if (!plan.people[person].traits.hours.isAlways()) continue;
        stay_[person] = presence.size();
        presence.push_back({person, Time::zero()});
    }
}

void CrowdLedger::read(std::size_t index, const Record& record) {
    if (record.kind == RecordKind::amountNoted && record.subject == 0)
        amount_ = std::isfinite(amountOf(record)) ? amountOf(record) : 0;
    if (record.kind == RecordKind::ruleApplied && record.subject < plan_.items()) readOfItem(index, record);
    const std::uint32_t person = plan_.personOn(NodeId(record.a));
    if (person == kNoPerson) return;
    if (record.kind == RecordKind::ruleApplied) readOfPerson(person, record);
    if (record.kind == RecordKind::computeFailed) endAnswer(person, record, CrowdAnswer::End::expired);
    if (record.kind != RecordKind::computeBegin || record.subject >= plan_.tasks()) return;
    shown_[person] = answers.size();
    answers.push_back({record.subject, person, record.time});
}

void CrowdLedger::readOfPerson(std::uint32_t person, const Record& record) {
    switch (static_cast<CrowdRule>(record.extra)) {
        case CrowdRule::arrived:
            if (stay_[person] != kNoLedgerRow) return;
            stay_[person] = presence.size();
            return presence.push_back({person, record.time});
        case CrowdRule::left:
            if (stay_[person] != kNoLedgerRow) presence[std::exchange(stay_[person], kNoLedgerRow)].to = record.time;
            return;
        case CrowdRule::answered:
            if (record.b >= plan_.job->classes.size()) return;
            if (CrowdAnswer* answer = endAnswer(person, record, CrowdAnswer::End::answered)) {
                answer->label = static_cast<Label>(record.b);
                answer->paid = amount_;
                if (plan_.settings.bonus > 0)
                    awaitsBonus_[{answer->item, person}] = static_cast<std::size_t>(answer - answers.data());
            }
            return;
        case CrowdRule::handedBack:
            endAnswer(person, record, CrowdAnswer::End::handedBack);
            return;
        case CrowdRule::withdrawn:
            endAnswer(person, record, CrowdAnswer::End::withdrawn);
            return;
        case CrowdRule::awaitsYou:
            if (record.subject < plan_.tasks()) answers.push_back({record.subject, person, record.time});
            return;
        case CrowdRule::bonusPaid:
            if (const auto row = awaitsBonus_.extract({record.subject, person})) answers[row.mapped()].paid += amount_;
            return;
        case CrowdRule::turnedAway:
        case CrowdRule::banned:
            banned[person] = record.time;
            return;
        default:
            return;
    }
}

void CrowdLedger::readOfItem(std::size_t index, const Record& record) {
    const auto rule = static_cast<CrowdRule>(record.extra);
    if (rule == CrowdRule::guessed || rule == CrowdRule::byModel) guessed[record.subject] = record.time;
    if (rule == CrowdRule::reopened) decisions[record.subject] = {};
    if (!isDecision(rule) || (rule != CrowdRule::unlabelled && record.b >= plan_.job->classes.size())) return;
    CrowdDecision& decision = decisions[record.subject];
    decision = {deciderOf(rule), rule == CrowdRule::unlabelled ? kNoLabel : static_cast<Label>(record.b), record.time, rule,
                index};
    // The models' votes have won, and no person chose their label.
    if (plan_.settings.modelVotes && amount_ == 0 && decision.by == CrowdDecision::By::people &&
        decision.label == plan_.guessOf(record.subject).label)
        decision.by = CrowdDecision::By::model;
}

CrowdAnswer* CrowdLedger::endAnswer(std::uint32_t person, const Record& record, CrowdAnswer::End end) {
    if (shown_[person] == kNoLedgerRow || answers[shown_[person]].item != record.subject) return nullptr;
    CrowdAnswer& answer = answers[std::exchange(shown_[person], kNoLedgerRow)];
    answer.end = end;
    answer.ended = record.time;
    return &answer;
}

bool CrowdLedger::counts(const CrowdAnswer& answer) const {
    return answer.end == CrowdAnswer::End::answered && !plan_.isKnown(answer.item) &&
           (!plan_.settings.discards || banned[answer.person].isNever());
}

LabelSet CrowdLedger::labelSet(bool withModels) const {
    const LabelJob& job = *plan_.job;
    LabelSet set{.items = {}, .workers = {}, .classes = job.classes, .votes = {}};
    set.truthIsModelLabelled = job.recorded != nullptr && job.recorded->truthIsModelLabelled;
    for (const LabelItem& item : job.items) {
        set.items.push_back(item.name);
        set.truth.push_back(item.truth);
    }
    if (job.recorded != nullptr && job.recorded->truth.empty()) set.truth.clear();
    for (const CrowdMember& member : plan_.people) set.workers.push_back({plan_.platform->node(member.node).name});
    for (const CrowdAnswer& answer : answers)
        if (counts(answer))
            set.votes.push_back({answer.item, answer.person, answer.label, (answer.ended - answer.shown).seconds()});
    if (!withModels) return set;
    for (const ModelLabels& model : job.models) {
        const auto worker = static_cast<std::uint32_t>(set.workers.size());
        set.workers.push_back({model.name, true});
        for (std::uint32_t item = 0; item < plan_.items(); ++item)
            if (!guessed[item].isNever() && model.guesses[item].label != kNoLabel)
                set.votes.push_back({item, worker, model.guesses[item].label});
    }
    return set;
}

Verdicts CrowdLedger::verdicts() const {
    LabelSet set = labelSet(plan_.settings.modelVotes);
    // Where a model speaks alone it would seem to be always right.
    ranges::erase_if(set.votes, [this](const Vote& vote) { return decisions[vote.item].rule == CrowdRule::byModel; });
    Verdicts joined = aggregate(set, plan_.settings.join.value_or(Aggregation::majority));
    joined.accuracy.resize(plan_.people.size());
    for (std::uint32_t item = 0; item < plan_.items(); ++item) {
        const CrowdDecision& decision = decisions[item];
        if (decision.by == CrowdDecision::By::people && plan_.settings.join && joined.labels[item] != kNoLabel) continue;
        if (decision.by == CrowdDecision::By::model) joined.confidence[item] = plan_.guessOf(item).confidence;
        joined.labels[item] = decision.label;
    }
    return joined;
}

}  // namespace loom
