// The invariants of a run under `crowd`, from its records alone.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/crowd/system/crowd_messages.h"
#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

namespace {

// - "one answer": a person answers an item once, and only the item in front of them;
// - "pay": an answer earns the person's pay, and a bonus once if it agrees with the decision; no more is spent than is earned;
// - "budget": it is kept;
// - "lease": a person has one, of a batch at most; items are shown within it, and answered within it and their time limit;
// - "presence": who is not there gets no lease and gives no answer;
// - "ban": the same of who is banned; a ban follows from the person's answers to known items;
// - "decision": it follows from the answers that count, by the rule that the parameters name;
// - "decided once": only a ban voids a decision, and a decided item is shown to nobody.
class CrowdRules final : public RuleFold {
public:
    explicit CrowdRules(const CrowdPlan& plan)
        : plan_(plan), settings_(plan.settings), people_(plan.people.size()), items_(plan.items()) {
        for (std::size_t person = 0; person < people_.size(); ++person)
            people_[person].present = plan.people[person].traits.hours.isAlways();
    }

    void read(std::size_t index, const Record& record) override {
        index_ = index;
        if (record.kind == RecordKind::amountNoted && record.subject < amounts_.size())
            amounts_[record.subject] = amountOf(record);
        if (record.kind == RecordKind::gaugeSet && record.extra == static_cast<std::uint16_t>(CrowdGauge::spent))
            checkSpent(amountOf(record));
        const std::uint32_t person = plan_.personOn(record.node());
        if (record.kind == RecordKind::ruleApplied) return apply(static_cast<CrowdRule>(record.extra), person, record);
        if (person == kNoPerson || record.subject >= plan_.tasks()) return;
        if (record.kind == RecordKind::computeBegin) return show(person, record);
        if (record.kind == RecordKind::computeEnd || record.kind == RecordKind::computeFailed ||
            record.kind == RecordKind::computeStopped)
            if (people_[person].shown == record.subject) people_[person].shown = Record::kNone;
    }

private:
    static constexpr double kRounding = 1e-9;           // relative tolerance for sums of money and points
    static constexpr double kPosteriorRounding = 1e-6;  // a posterior is rounded by portable()

    struct SeenPerson {
        bool present = true, banned = false;
        std::optional<Time> leased = {};  // when the current lease began
        std::uint32_t places = 0;         // leased items not shown yet
        std::uint32_t shown = Record::kNone;
        Time shownAt = {};
        std::uint32_t answers = 0, known = 0, knownRight = 0;
    };
    struct SeenAnswer {
        std::uint32_t person = 0;
        Label label = 0;
        bool hasBonus = false;
    };
    struct SeenItem {
        std::vector<SeenAnswer> answers;
        bool guessed = false;
        std::optional<Label> decided;
    };
    // The votes for one label of one item.
    struct Support {
        double naming = 0, answers = 0;  // answers of people
        double weight = 0, rival = 0;    // votes, including the models', for the label and its strongest rival
        double voices = 0;               // answers, with those of the models
    };

    void blame(const char* rule, std::string text) { breaches.push_back({index_, rule, std::move(text)}); }
    [[nodiscard]] const std::string& nameOf(std::uint32_t person) const {
        return plan_.platform->node(plan_.people[person].node).name;
    }
    [[nodiscard]] std::string itemName(std::uint32_t task) const { return std::string(plan_.graph->name(TaskId(task))); }
    static bool exceeds(double amount, double most) { return !(amount <= most + kRounding * std::abs(most)); }

    void apply(CrowdRule rule, std::uint32_t person, const Record& record) {
        if (record.subject < items_.size()) {
            if (isDecision(rule)) return decide(rule, record);
            if (rule == CrowdRule::guessed) items_[record.subject].guessed = true;
            if (rule == CrowdRule::reopened) return reopen(person, record.subject);
        }
        if (person == kNoPerson) return;
        if (rule == CrowdRule::arrived || rule == CrowdRule::left) people_[person].present = rule == CrowdRule::arrived;
        if (rule == CrowdRule::leased) lease(person, record);
        if (rule == CrowdRule::leaseEnded || rule == CrowdRule::leaseRanOut) people_[person].leased.reset();
        if (rule == CrowdRule::banned || rule == CrowdRule::turnedAway) ban(rule, person);
        if (rule == CrowdRule::answered && record.subject < plan_.tasks()) answer(person, record);
        if (rule == CrowdRule::bonusPaid && record.subject < plan_.tasks()) payBonus(person, record.subject);
    }

    void requireWelcome(std::uint32_t person, const char* deed) {
        if (!people_[person].present) blame("presence", nameOf(person) + deed + " while away");
        if (people_[person].banned) blame("ban", nameOf(person) + deed + " after a ban");
    }

    void lease(std::uint32_t person, const Record& record) {
        SeenPerson& who = people_[person];
        requireWelcome(person, " gets a lease");
        if (who.leased) blame("lease", nameOf(person) + " gets a second lease");
        if (record.b > settings_.batch) blame("lease", nameOf(person) + " gets more items than a batch has");
        who.leased = record.time;
        who.places = record.b;
    }

    void show(std::uint32_t person, const Record& record) {
        SeenPerson& who = people_[person];
        if (!who.leased || who.places == 0)
            blame("lease", nameOf(person) + " is shown " + itemName(record.subject) + " without a lease for it");
        if (record.subject < items_.size() && items_[record.subject].decided)
            blame("decided once", itemName(record.subject) + " is shown although it is decided");
        who.places -= who.places > 0 ? 1 : 0;
        who.shown = record.subject;
        who.shownAt = record.time;
    }

    void answer(std::uint32_t person, const Record& record) {
        SeenPerson& who = people_[person];
        const std::uint32_t task = record.subject;
        const auto answers = [&](const char* how) { return nameOf(person) + " answers " + itemName(task) + how; };
        const auto isLate = [&](Time since, double limit) { return limit > 0 && record.time - since > Time::fromSeconds(limit); };
        requireWelcome(person, " answers");
        if (!answered_.insert(std::uint64_t{task} << 32U | person).second) blame("one answer", answers(" again"));
        if (who.shown != task) blame("one answer", answers(" without seeing it"));
        if (record.b >= plan_.job->classes.size()) blame("one answer", answers(" with what is no class"));
        const bool isYou = person == plan_.you, mayTakeLong = isYou || plan_.people[person].replays;
        if (!who.leased || (!mayTakeLong && isLate(*who.leased, settings_.lease))) blame("lease", answers(" after the lease"));
        if (who.shown == task && !isYou && isLate(who.shownAt, settings_.timeLimit))
            blame("lease", answers(" after the time limit"));
        if (amounts_[0] != plan_.people[person].traits.pay) blame("pay", answers(" for other pay than was agreed"));
        who.shown = Record::kNone;
        ++who.answers;
        earn(plan_.people[person].traits.pay);
        if (!plan_.isKnown(task)) return items_[task].answers.push_back({person, static_cast<Label>(record.b)});
        ++who.known;
        who.knownRight += record.b == plan_.truthOf(task) ? 1U : 0U;
    }

    void payBonus(std::uint32_t person, std::uint32_t task) {
        const auto gets = [&](const char* how) { blame("pay", nameOf(person) + " gets a bonus for " + itemName(task) + how); };
        earn(settings_.bonus);
        if (plan_.isKnown(task)) return gets(", which is a gold item");
        SeenItem& item = items_[task];
        const auto given = ranges::find(item.answers, person, &SeenAnswer::person);
        if (given == item.answers.end()) return gets(" without an answer");
        if (given->hasBonus) gets(" again");
        if (item.decided != given->label) gets(", which is not decided that way");
        if (amounts_[0] != settings_.bonus) gets(" of another amount than was agreed");
        given->hasBonus = true;
    }

    void earn(double pay) {
        const bool wasKept = !settings_.budget || !exceeds(cost_, *settings_.budget);
        cost_ += pay * (1 + settings_.fee);
        if (wasKept && settings_.budget && exceeds(cost_, *settings_.budget))
            blame("budget", "more is paid than the budget allows");
    }

    void checkSpent(double spent) {
        if (exceeds(spent, cost_)) blame("pay", "more is spent than the answers have earned");
    }

    void ban(CrowdRule rule, std::uint32_t person) {
        SeenPerson& who = people_[person];
        const bool isDue = rule == CrowdRule::banned
                               ? who.known >= settings_.banAfter && who.knownRight < settings_.banBelow * who.known
                               : who.knownRight * settings_.screening < settings_.pass * who.known;
        if (!isDue)
            blame("ban", nameOf(person) + " is banned with " + std::to_string(who.knownRight) + " of " +
                             std::to_string(who.known) + " gold items right");
        who.banned = true;
    }

    void reopen(std::uint32_t person, std::uint32_t task) {
        SeenItem& item = items_[task];
        if (person == kNoPerson || counts({person}) || ranges::count(item.answers, person, &SeenAnswer::person) == 0)
            blame("decided once", itemName(task) + " is opened again although none of its answers is discarded");
        item.decided.reset();
    }

    [[nodiscard]] bool counts(const SeenAnswer& answer) const { return !people_[answer.person].banned || !settings_.discards; }

    [[nodiscard]] Support supportOf(std::uint32_t task, Label label) const {
        Support support;
        std::map<Label, double> weights;
        for (const SeenAnswer& answer : items_[task].answers) {
            if (!counts(answer)) continue;
            ++weights[answer.label];
            ++support.answers;
        }
        support.naming = weights[label];
        support.voices = support.answers;
        const bool byPoints = settings_.redundancy == CrowdRedundancy::points;
        for (const ModelLabels& model : plan_.job->models) {
            const Label guess = model.guesses[task].label;
            if (guess == kNoLabel || !items_[task].guessed || !settings_.modelVotes) continue;
            weights[guess] += byPoints ? settings_.modelPoints : 1;
            ++support.voices;
        }
        support.weight = weights[label];
        for (const auto& [other, weight] : weights)
            if (other != label) support.rival = std::max(support.rival, weight);
        return support;
    }

    // Whether a person who satisfies `holds` gave the label in an answer that counts.
    template <class Holds>
    [[nodiscard]] bool isNamedBy(std::uint32_t task, Label label, Holds holds) const {
        return ranges::any_of(items_[task].answers,
                              [&](const SeenAnswer& each) { return each.label == label && counts(each) && holds(each.person); });
    }

    // A posterior and a streak rest on reputations, so they are taken as they are recorded.
    [[nodiscard]] bool follows(CrowdRule rule, std::uint32_t task, Label label, const Support& support) const {
        const auto is = [this](CrowdRedundancy redundancy) { return settings_.redundancy == redundancy; };
        const bool isAhead = is(CrowdRedundancy::posterior) || (support.weight > 0 && support.weight >= support.rival);
        const ModelGuess guess = plan_.guessOf(task);
        switch (rule) {
            case CrowdRule::byModel:
                return label == guess.label && guess.confidence >= settings_.threshold;
            case CrowdRule::byCount:
                return is(CrowdRedundancy::fixed) && isAhead && support.voices >= settings_.answers;
            case CrowdRule::byQuorum:
                return (is(CrowdRedundancy::firstTo) || is(CrowdRedundancy::trust)) && isAhead &&
                       support.weight >= settings_.quorum;
            case CrowdRule::byLead:
                return is(CrowdRedundancy::lead) && support.weight - support.rival >= settings_.lead;
            case CrowdRule::byPosterior:
                return is(CrowdRedundancy::posterior) && amounts_[2] >= settings_.confidence - kPosteriorRounding;
            case CrowdRule::byPoints:
                return is(CrowdRedundancy::points) && isAhead && !exceeds(settings_.points, support.weight);
            case CrowdRule::byTrust:
                return is(CrowdRedundancy::trust) && amounts_[2] >= settings_.trustAfter &&
                       isNamedBy(task, label, [this](std::uint32_t person) { return amounts_[2] <= people_[person].answers; });
            case CrowdRule::byExpert:
                return isNamedBy(task, label, [this](std::uint32_t person) { return plan_.people[person].adjudicates; });
            case CrowdRule::byScript:
                return !settings_.script.empty() && isAhead;
            case CrowdRule::byCap:
                return isAhead && support.answers >= settings_.most;
            case CrowdRule::byLack:
                return isAhead;
            case CrowdRule::byBudget:
                return isAhead && settings_.budget.has_value();
            case CrowdRule::byFallback:
                return label == guess.label && support.answers == 0;
            default:
                return support.answers == 0;
        }
    }

    void decide(CrowdRule rule, const Record& record) {
        const std::uint32_t task = record.subject;
        const auto label = static_cast<Label>(record.b);
        if (items_[task].decided) blame("decided once", itemName(task) + " is decided again");
        items_[task].decided = label;
        const Support support = supportOf(task, label);
        const bool isCounted = rule >= CrowdRule::byCount && rule <= CrowdRule::byBudget;
        const bool isLabel = rule == CrowdRule::unlabelled ? label == kNoLabel : record.b < plan_.job->classes.size();
        if (!isLabel || !follows(rule, task, label, support) ||
            (isCounted && (amounts_[0] != support.naming || amounts_[1] != support.answers)))
            blame("decision", "the decision of " + itemName(task) + " does not follow from its answers, of which " +
                                  formatNumber(support.naming) + " of " + formatNumber(support.answers) + " name that label");
    }

    const CrowdPlan& plan_;
    const CrowdSettings& settings_;
    std::vector<SeenPerson> people_;
    std::vector<SeenItem> items_;
    std::unordered_set<std::uint64_t> answered_;  // pairs of task and person
    std::array<double, 3> amounts_{};
    double cost_ = 0;  // total pay with the fee
    std::size_t index_ = 0;
};

}  // namespace

std::unique_ptr<RuleFold> makeCrowdRules(const CrowdPlan& plan) { return std::make_unique<CrowdRules>(plan); }

}  // namespace loom
