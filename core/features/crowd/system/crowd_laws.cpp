// The voting formulas for a run under `crowd`.
#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/crowd/model/crowd_formulas.h"
#include "core/features/crowd/model/person_answer.h"
#include "core/features/crowd/model/redundancy.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/features/crowd/system/crowd_shares.h"

namespace loom {

namespace {

constexpr std::size_t kDifficultyBins = 12;
constexpr double kHopelessPass = 0.25;             // assumed; a lower chance of passing the screening counts as none
constexpr std::size_t kMaxCountsOfVotes = 40'000;  // the limit over all groups of items

// Items that the formulas treat alike.
struct AlikeItems {
    std::size_t bin = 0;  // bin of difficulty
    int people = 0;       // how many people can answer them
    laws::VoteCounts start = {};
    friend bool operator<(const AlikeItems& a, const AlikeItems& b) {
        return std::tie(a.bin, a.people, a.start) < std::tie(b.bin, b.people, b.start);
    }
};

// Expected totals over all items that go to people.
struct ExpectedVotes {
    double right = 0, answers = 0, toExperts = 0;
};

struct CrowdFormulaText {
    Text accuracy, answers;
    const char* source;
};
// Indexed by CrowdRedundancy.
constexpr CrowdFormulaText kCrowdFormulaTexts[] = {
    {Text("P(the majority is right)"), Text("a fixed number"), "Condorcet 1785"},
    {Text("P(the truth reaches the quorum first)"), Text("E[answers until a quorum agrees]"), "Anderson 2004"},
    {Text("P(the truth gains the lead first)"), Text("E[answers until one class leads]"), "Wald 1945"},
    {Text("P(the truth reaches the posterior first)"), Text("E[answers until the posterior is reached]"), "Wald 1945"},
    {Text("P(the truth has the points first)"), Text("E[answers until one class has the points]"), "von Ahn et al. 2008"},
    {Text("trusted × p + checked × P(quorum)"), Text("trusted + checked × E[answers until a quorum agrees]"),
     "BOINC's adaptive replication"}};

class CrowdLaws {
public:
    explicit CrowdLaws(const CrowdPlan& plan)
        : plan_(plan), settings_(plan.settings), isRecorded_(ranges::any_of(plan.people, &CrowdMember::replays)) {
        sortItems();
        sortPeople();
        groupItems();
    }

    std::vector<ExpectedFigure> all() && {
        if (!plan_.job->models.empty())
            add({"modelLabelled", accepted_}, Message("guesses that reach the threshold"), "Chow 1970", {});
        std::optional<ExpectedVotes> votes = ExpectedVotes{.answers = static_cast<double>(left_.size()) * settings_.answers};
        // Who answers depends on how many answers there are, and the other way round.
        for (int round = 0; round < 2 && votes && !left_.empty(); ++round) {
            shareAnswers(asked_, withKnown(votes->answers), length_, settings_);
            if (round == 0 && dropHopeless()) shareAnswers(asked_, withKnown(votes->answers), length_, settings_);
            votes = expectedVotes();
        }
        if (!votes) return std::move(laws_);
        addAccuracy(*votes);
        addEffort(*votes);
        return std::move(laws_);
    }

private:
    using Notes = std::vector<std::pair<bool, Text>>;

    void add(Figure figure, Message formula, const char* source, const Notes& notes) {
        Messages said;
        for (const auto& [holds, note] : notes)
            if (holds) said.emplace_back(note);
        if (std::isfinite(figure.value))
            laws_.push_back({std::move(figure), std::move(formula), source, joinMessages(said, Text("%1; %2"))});
    }

    [[nodiscard]] int classes() const { return static_cast<int>(plan_.job->classes.size()); }
    [[nodiscard]] bool is(CrowdRedundancy redundancy) const { return settings_.redundancy == redundancy; }
    [[nodiscard]] double difficultyOf(std::uint32_t item) const { return plan_.job->items[item].difficulty; }
    [[nodiscard]] const CrowdFormulaText& words() const {
        return kCrowdFormulaTexts[static_cast<std::size_t>(settings_.redundancy)];
    }
    [[nodiscard]] bool anyAsked(const Function<bool(const Person&)>& holds) const {
        return !left_.empty() && ranges::any_of(asked_, [&](const CrowdShare& each) { return holds(*each.person); });
    }
    [[nodiscard]] double withKnown(double answers) const {
        return answers / (1 - settings_.gold) + std::min(answers, static_cast<double>(asked_.size())) * settings_.screening;
    }
    // The mean of `of`, weighted by each person's answers.
    [[nodiscard]] double meanOf(const Function<double(std::size_t)>& of) const {
        double sum = 0, answers = 0;
        for (std::size_t i = 0; i < asked_.size(); ++i) {
            if (asked_[i].answers == 0) continue;
            sum += asked_[i].answers * of(i);
            answers += asked_[i].answers;
        }
        return answers > 0 ? sum / answers : 0;
    }

    void sortItems() {
        for (std::uint32_t item = 0; item < plan_.items(); ++item) {
            const ModelGuess guess = plan_.guessOf(item);
            const bool isAccepted = guess.label != kNoLabel && guess.confidence >= settings_.threshold;
            if (!isAccepted) left_.push_back(item);
            accepted_ += isAccepted ? 1 : 0;
            if (plan_.truthOf(item) == kNoLabel) continue;
            ++judged_;
            leftJudged_ += isAccepted ? 0 : 1;
            acceptedRight_ += isAccepted && guess.label == plan_.truthOf(item) ? 1 : 0;
        }
        if (left_.empty()) return;
        stableSort(left_, {}, [this](std::uint32_t item) { return difficultyOf(item); });
        length_ = 0;
        for (const std::uint32_t item : left_) length_ += plan_.job->items[item].length / static_cast<double>(left_.size());
    }

    void sortPeople() {
        std::vector<double> kept(plan_.people.size());
        double right = 0, judged = 0;
        for (const std::uint32_t item : isRecorded_ ? left_ : std::vector<std::uint32_t>())
            for (const KeptAnswer& answer : plan_.kept[item]) {
                ++kept[answer.person];
                judged += plan_.truthOf(item) != kNoLabel ? 1 : 0;
                right += answer.label == plan_.truthOf(item) ? 1 : 0;
            }
        if (judged > 0) recordedAccuracy_ = right / judged;
        for (std::uint32_t person = 0; person < plan_.people.size(); ++person) {
            const CrowdMember& member = plan_.people[person];
            if (member.adjudicates) experts_.push_back(&member.traits);
            if (member.adjudicates || person == plan_.you) continue;
            drawn_ += member.replays ? 0 : 1;
            asked_.push_back(
                {&member.traits, member.replays, member.replays ? kept[person] : withKnown(static_cast<double>(left_.size()))});
        }
    }

    [[nodiscard]] laws::VoteCounts votesOfModels(std::uint32_t item) const {
        if (!settings_.modelVotes) return {};
        laws::VoteCounts votes;
        std::map<Label, double> weights;
        for (const ModelLabels& model : plan_.job->models)
            if (const Label label = model.guesses[item].label; label != kNoLabel) {
                weights[label] += is(CrowdRedundancy::points) ? settings_.modelPoints : 1;
                votes.answers += is(CrowdRedundancy::points) ? 0 : 1;
            }
        for (const auto& [label, weight] : weights)
            (label == plan_.truthOf(item) ? votes.right : votes.wrong.emplace_back()) = weight;
        std::ranges::sort(votes.wrong, std::greater<>());
        return votes;
    }

    // Bins of equally many items; each stands for them with its mean difficulty.
    void groupItems() {
        if (left_.empty()) return;
        const bool differ = difficultyOf(left_.front()) != difficultyOf(left_.back());
        difficulties_.resize(differ ? std::min(kDifficultyBins, left_.size()) : 1);
        binItems_.resize(difficulties_.size());
        for (std::size_t rank = 0; rank < left_.size(); ++rank) {
            const std::uint32_t item = left_[rank];
            const std::size_t bin = rank * difficulties_.size() / left_.size();
            difficulties_[bin] += (difficultyOf(item) - difficulties_[bin]) / ++binItems_[bin];
            ++groups_[{bin, drawn_ + static_cast<int>(isRecorded_ ? plan_.kept[item].size() : 0), votesOfModels(item)}];
        }
    }

    // The probability of a right answer, if all classes are equally common.
    [[nodiscard]] double chanceOf(const Person& person, std::size_t bin) const {
        if (isRecorded_) return recordedAccuracy_.value_or(1);
        const auto on = [&](Label truth) {
            return chanceOfRight(person,
                                 {.classes = plan_.job->classes.size(), .truth = truth, .difficulty = difficulties_[bin]});
        };
        if (isOneCoin(person)) return on(0);
        double sum = 0;
        const int tried = std::min(classes(), 32);
        for (int truth = 0; truth < tried; ++truth) sum += on(static_cast<Label>(truth));
        return sum / tried;
    }

    // Drops the people whom gold items will usually expose, unless that is everybody. Returns whether any were dropped.
    bool dropHopeless() {
        const auto isHopeless = [this](const CrowdShare& share) {
            const double chance = chanceOf(*share.person, difficulties_.size() / 2);
            const double known = share.answers * settings_.gold + settings_.screening;
            if (laws::goldPass(chance, static_cast<int>(settings_.screening), static_cast<int>(settings_.pass)) < kHopelessPass)
                return true;
            return settings_.gold > 0 && settings_.discards && known >= settings_.banAfter && chance < settings_.banBelow;
        };
        return !isRecorded_ && !ranges::all_of(asked_, isHopeless) && ranges::erase_if(asked_, isHopeless) > 0;
    }

    [[nodiscard]] bool isReached(const laws::VoteCounts& votes) const {
        if (is(CrowdRedundancy::fixed)) return votes.answers >= static_cast<int>(settings_.answers);
        if (is(CrowdRedundancy::lead)) return votes.first() - votes.second() >= settings_.lead;
        if (is(CrowdRedundancy::points)) return votes.first() >= settings_.points;
        if (is(CrowdRedundancy::posterior)) return laws::leaderPosterior({single_, classes()}, votes) >= settings_.confidence;
        return votes.first() >= settings_.quorum;
    }

    [[nodiscard]] laws::AfterVotes after(const laws::VoteCounts& votes, const AlikeItems& items) const {
        using enum laws::AfterVotes;
        const int given = votes.answers - items.start.answers;
        const bool anyLeft = given < items.people;
        if (anyLeft && given < static_cast<int>(settings_.most) && (given == 0 || !isReached(votes))) return askAnother;
        if (votes.first() > votes.second() || settings_.ties == TieRule::first) return decide;
        if (settings_.ties == TieRule::expert) return experts_.empty() ? decide : askExpert;
        return anyLeft ? askAnother : decide;
    }

    [[nodiscard]] int fixedAnswers(const AlikeItems& items) const {
        return std::min({std::max(1, static_cast<int>(settings_.answers) - items.start.answers), static_cast<int>(settings_.most),
                         items.people});
    }

    [[nodiscard]] std::optional<laws::VotingOutcome> outcomeOf(const AlikeItems& items, double chance,
                                                               std::size_t maxCounts) const {
        const int answers = fixedAnswers(items);
        // An even number with a drawn tie is as good as one fewer.
        if (is(CrowdRedundancy::fixed) && classes() == 2 && (answers % 2 == 1 || settings_.ties == TieRule::first) &&
            items.start.first() == 0)
            return laws::VotingOutcome{laws::majorityAccuracy(chance, answers - 1 + answers % 2), 0,
                                       static_cast<double>(answers)};
        return laws::votingOutcome(
            {chance, classes()}, [&](const laws::VoteCounts& votes) { return after(votes, items); }, items.start, maxCounts);
    }

    // None where the number of answers depends on an accuracy that nobody knows, or takes too long to work out.
    [[nodiscard]] std::optional<ExpectedVotes> expectedVotes() {
        const bool isSettled = is(CrowdRedundancy::fixed) && settings_.ties == TieRule::first;
        if (asked_.empty() || classes() < 2 || (isRecorded_ && !recordedAccuracy_ && !isSettled)) return std::nullopt;
        std::vector<double> chances, ofExperts(difficulties_.size());
        single_ = 0;
        for (std::size_t bin = 0; bin < difficulties_.size(); ++bin) {
            chances.push_back(std::min(1.0, meanOf([&](std::size_t i) { return chanceOf(*asked_[i].person, bin); })));
            single_ += chances[bin] * binItems_[bin] / static_cast<double>(left_.size());
            for (const Person* expert : experts_) ofExperts[bin] += chanceOf(*expert, bin) / static_cast<double>(experts_.size());
        }
        ExpectedVotes sum;
        std::size_t countsLeft = kMaxCountsOfVotes;
        for (const auto& [items, count] : groups_) {
            if (items.people == 0 && items.start.first() == 0) continue;
            std::optional<laws::VotingOutcome> outcome = outcomeOf(items, chances[items.bin], countsLeft);
            if (!outcome && !isSettled) return std::nullopt;
            if (!outcome)
                outcome = {.right = std::nan(""), .answers = static_cast<double>(fixedAnswers(items)), .counts = countsLeft};
            countsLeft -= outcome->counts;
            sum.right += count * (outcome->right + outcome->toExpert * ofExperts[items.bin]);
            sum.answers += count * outcome->answers;
            sum.toExperts += count * outcome->toExpert;
        }
        return is(CrowdRedundancy::trust) ? withTrust(sum) : sum;
    }

    // An answer is assumed to be confirmed if it is right. The first to be asked for an item is trusted or not.
    [[nodiscard]] ExpectedVotes withTrust(const ExpectedVotes& checked) const {
        const auto items = static_cast<double>(left_.size());
        double trusted = 0.5;
        // The more are trusted, the more of a person's answers are the first to their item, and cannot break a streak.
        for (int round = 0; round < 3; ++round) {
            const double first = std::min(1.0, items / std::lerp(checked.answers, items, trusted));
            trusted = meanOf([&](std::size_t i) {
                return laws::chanceOfTrust(chanceOf(*asked_[i].person, difficulties_.size() / 2),
                                           static_cast<int>(std::ceil(asked_[i].answers)), static_cast<int>(settings_.trustAfter),
                                           first);
            });
        }
        return {std::lerp(checked.right, items * single_, trusted), std::lerp(checked.answers, items, trusted),
                checked.toExperts * (1 - trusted)};
    }

    // What changes how many answers are asked, and with it everything else.
    [[nodiscard]] Notes askingNotes() const {
        if (left_.empty()) return {};
        return {{!settings_.script.empty(), Text("the formula does not know the script")},
                {plan_.you != kNoPerson, Text("the formula leaves you out")},
                {settings_.gold > 0 || settings_.screening > 0,
                 Text("the formula leaves out those who deserve a ban, with their cost, and bans nobody else")},
                {is(CrowdRedundancy::posterior), Text("the formula knows the mean accuracy, while the run learns each person's")},
                {is(CrowdRedundancy::trust), Text("the formula takes an answer as confirmed if it is right")}};
    }

    void addAccuracy(const ExpectedVotes& votes) {
        if (judged_ == 0) return;
        const double byPeople = left_.empty() ? 0 : votes.right / static_cast<double>(left_.size());
        Notes notes = askingNotes();
        notes.insert(notes.end(), {{isRecorded_ && !left_.empty(), Text("recorded answers are neither alike nor independent")},
                                   {anyAsked([this](const Person& person) { return differsInSkill(person); }),
                                    Text("people differ, and the formula gives everybody the mean accuracy")},
                                   {anyAsked([](const Person& person) { return !isOneCoin(person); }),
                                    Text("the formula spreads mistakes evenly over the classes")},
                                   {!isRecorded_ && ranges::any_of(asked_, tires), Text("in the formula nobody tires")},
                                   {settings_.join && settings_.join != Aggregation::majority && !left_.empty(),
                                    Text("the formula counts all votes alike")},
                                   {isOverBudget(votes), Text("the budget ends the run earlier")}});
        const Message ofPeople("%1: p = %2", {words().accuracy, formatNumber(single_, 3)});
        const Message withModel("(right guesses + items left to people × their accuracy) / items");
        add({"accuracy", (acceptedRight_ + leftJudged_ * byPeople) / judged_}, accepted_ > 0 ? withModel : ofPeople,
            words().source, notes);
        if (leftJudged_ == 0) return;
        if (accepted_ > 0) add({"peopleAccuracy", byPeople}, ofPeople, words().source, {});
        if (!isRecorded_) add({"answerAccuracy", single_}, Message("p, the mean over people and items"), "Rasch 1960", {});
    }

    [[nodiscard]] bool differsInSkill(const Person& person) const {
        return std::abs(chanceOf(person, 0) - chanceOf(*asked_.front().person, 0)) > 0.01;
    }

    static bool tires(const CrowdShare& share) {
        const Person& person = *share.person;
        return person.tiring > 0 && share.answers * meanAnswerTime(person, std::max(1.0, share.answers)) > person.fresh;
    }

    [[nodiscard]] double costOf(const ExpectedVotes& votes) const {
        double pay = withKnown(votes.answers) * meanOf([&](std::size_t i) { return asked_[i].person->pay; });
        for (const Person* expert : experts_) pay += votes.toExperts * expert->pay / static_cast<double>(experts_.size());
        return (pay + votes.answers * single_ * settings_.bonus) * (1 + settings_.fee);
    }
    [[nodiscard]] bool isOverBudget(const ExpectedVotes& votes) const {
        return settings_.budget && costOf(votes) > *settings_.budget;
    }

    void addEffort(const ExpectedVotes& votes) {
        const double seconds = shareAnswers(asked_, withKnown(votes.answers), length_, settings_);
        const double answers = votes.answers + votes.toExperts, cost = costOf(votes), items = plan_.items();
        const std::pair<bool, Text> overBudget{isOverBudget(votes), Text("the budget ends the run earlier")};
        const Text ofCost = settings_.gold > 0 || settings_.screening > 0 ? Text("(answers + gold answers) × pay × (1 + fee)")
                                                                          : Text("answers × pay × (1 + fee)");
        add({"cost", cost}, ofCost, "",
            {overBudget, {settings_.bonus > 0, Text("the formula pays a bonus for every right answer")}});
        add({"costPerItem", cost / items}, Message("cost / items"), "", {});
        add({"answersPerItem", answers / items}, words().answers, is(CrowdRedundancy::fixed) ? "" : words().source,
            askingNotes());
        if (left_.empty()) return;
        add({"makespan", endOfLastLease(asked_, seconds, length_, settings_)},
            Message("answers / Σ pace of each person + wait for the last lease"), "Wright 1936",
            {{!is(CrowdRedundancy::fixed) || settings_.ties != TieRule::first,
              Text("the formula leaves out that further answers wait for earlier ones")},
             {anyAsked([](const Person& person) { return !person.hours.isAlways(); }),
              Text("the formula takes hours as their share of the week")},
             overBudget});
    }

    const CrowdPlan& plan_;
    const CrowdSettings& settings_;
    bool isRecorded_;
    std::vector<std::uint32_t> left_;                                        // the items that go to people, the easiest first
    double length_ = 1;                                                      // the mean length of the items in left_
    double accepted_ = 0, acceptedRight_ = 0, judged_ = 0, leftJudged_ = 0;  // numbers of items; a judged item has a true label
    std::vector<double> difficulties_, binItems_;                            // by bin
    std::map<AlikeItems, double> groups_;                                    // the number of items in each group
    std::vector<CrowdShare> asked_;
    int drawn_ = 0;  // how many of those asked have drawn, not recorded, answers
    std::vector<const Person*> experts_;
    std::optional<double> recordedAccuracy_;
    double single_ = 0;  // the accuracy of one answer
    std::vector<ExpectedFigure> laws_;
};

}  // namespace

std::vector<ExpectedFigure> crowdLaws(const CrowdPlan& plan) { return CrowdLaws(plan).all(); }

}  // namespace loom
