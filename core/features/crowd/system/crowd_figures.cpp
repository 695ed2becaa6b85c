#include "core/features/crowd/system/crowd_figures.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <span>
#include <utility>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/features/crowd/model/agreement.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/features/durability/durability_text.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

using DecidedBy = CrowdDecision::By;

struct RightLabels {
    double judged = 0, right = 0;

    void add(Label label, Label truth) {
        if (truth == kNoLabel) return;
        ++judged;
        right += label == truth ? 1 : 0;
    }
};

bool isDishonest(const Person& person) { return person.kind == PersonKind::spammer || person.kind == PersonKind::adversary; }

// A metric that has no value, as a share of nothing, is left out.
class CrowdFigures {
public:
    CrowdFigures(const CrowdPlan& plan, const SystemTotals& totals)
        : plan_(plan),
          totals_(totals),
          ledger_(static_cast<const CrowdLedger&>(*totals.own)),
          labels_(ledger_.verdicts().labels),
          people_(personTallies(plan, ledger_)) {}

    std::vector<Figure> all() && {
        addResult();
        addModel();
        addJoins();
        addTimes();
        addQualityControl();
        addLosses();
        return std::move(figures_);
    }

private:
    void add(const char* name, double value) {
        if (std::isfinite(value)) figures_.push_back({name, value});
    }
    void addRatio(const char* name, double part, double whole) {
        if (whole > 0) add(name, part / whole);
    }
    void addShare(const char* name, const RightLabels& labels) { addRatio(name, labels.right, labels.judged); }

    template <class Number>
    [[nodiscard]] double sum(Number PersonTally::*member) const {
        double total = 0;
        for (const PersonTally& person : people_) total += person.*member;
        return total;
    }
    [[nodiscard]] double withFee(double pay) const { return pay * (1 + plan_.settings.fee); }
    [[nodiscard]] double decidedBy(DecidedBy by) const {
        return static_cast<double>(ranges::count(ledger_.decisions, by, &CrowdDecision::by));
    }
    [[nodiscard]] double applied(CrowdRule rule) const { return totals_.timesApplied(rule, rule); }
    [[nodiscard]] bool isByPeople(std::uint32_t item) const {
        return ledger_.decisions[item].by == DecidedBy::people || ledger_.decisions[item].by == DecidedBy::expert;
    }

    void addResult() {
        const RightLabels all = rightWith(labels_);
        const double cost = withFee(sum(&PersonTally::earned)), answers = sum(&PersonTally::answers);
        addShare("accuracy", all);
        add("cost", cost);
        addRatio("costPerItem", cost, plan_.items());
        add("answers", answers);
        addRatio("answersPerItem", answers, plan_.items());
        if (all.judged > 0) add("wrongItems", all.judged - all.right);
        add("undecided", decidedBy(DecidedBy::nobody));
        add("expertLabelled", decidedBy(DecidedBy::expert));
    }

    void addModel() {
        RightLabels accepted, alone, byPeople;
        std::vector<Label> taught(plan_.items(), kNoLabel);
        for (std::uint32_t item = 0; item < plan_.items(); ++item) {
            const Label truth = plan_.truthOf(item);
            if (!plan_.job->models.empty()) alone.add(plan_.guessOf(item).label, truth);
            if (ledger_.decisions[item].by == DecidedBy::model) accepted.add(labels_[item], truth);
            if (!isByPeople(item)) continue;
            byPeople.add(labels_[item], truth);
            taught[item] = labels_[item];
        }
        add("modelLabelled", decidedBy(DecidedBy::model));
        addShare("modelAccuracy", accepted);
        addShare("peopleAccuracy", byPeople);
        addShare("modelAloneAccuracy", alone);
        if (!plan_.job->retrain) return;
        if (!totals_.wants("accuracyBeforeRetraining") && !totals_.wants("accuracyAfterRetraining")) return;
        const Retraining retrained = plan_.job->retrain(taught);
        add("accuracyBeforeRetraining", retrained.before);
        add("accuracyAfterRetraining", retrained.after);
    }

    // Adds the accuracy that each method of aggregation would reach.
    void addJoins() {
        constexpr const char* kNames[] = {"majorityAccuracy", "weightedAccuracy", "dawidSkeneAccuracy"};
        const double judged = sum(&PersonTally::judged);
        addRatio("answerAccuracy", sum(&PersonTally::right), judged);
        if (judged > 0 && ranges::any_of(kNames, [&](const char* name) { return totals_.wants(name); })) {
            const LabelSet votes = ledger_.labelSet(plan_.settings.modelVotes);
            for (const Aggregation method : kAggregations)
                addShare(kNames[static_cast<std::size_t>(method)],
                         rightWith(plan_.settings.join == method ? labels_ : aggregate(votes, method).labels));
        }
        if (totals_.wants("kappa")) add("kappa", agreementOf(ledger_.labelSet(false)).fleissKappa);
    }

    // Counts the right labels among all items, if the items that people decided had the labels `joined`.
    [[nodiscard]] RightLabels rightWith(const std::vector<Label>& joined) const {
        RightLabels all;
        for (std::uint32_t item = 0; item < plan_.items(); ++item)
            all.add(ledger_.decisions[item].by == DecidedBy::people ? joined[item] : labels_[item], plan_.truthOf(item));
        return all;
    }

    void addTimes() {
        std::vector<Time> decided;
        for (const CrowdDecision& decision : ledger_.decisions)
            if (decision.by != DecidedBy::nobody) decided.push_back(decision.at);
        std::sort(decided.begin(), decided.end());
        for (const auto& [name, perCent] : {std::pair<const char*, std::size_t>{"p50Latency", 50}, {"p95Latency", 95}})
            if (!decided.empty()) add(name, decided[(decided.size() * perCent + 99) / 100 - 1].seconds());  // nearest rank
        addRatio("answerTime", sum(&PersonTally::answerSeconds), sum(&PersonTally::answers) + sum(&PersonTally::known));
        addRatio("earningsPerHour", 3600 * sum(&PersonTally::earned), sum(&PersonTally::workSeconds));
    }

    void addQualityControl() {
        double spammers = 0, caught = 0, wronged = 0, spamPay = 0;
        for (std::size_t person = 0; person < people_.size(); ++person) {
            const bool dishonest = isDishonest(plan_.people[person].traits), banned = !ledger_.banned[person].isNever();
            if (banned) ++(dishonest ? caught : wronged);
            if (!dishonest || people_[person].allAnswers() == 0) continue;
            ++spammers;
            spamPay += people_[person].earned;
        }
        add("banned", caught + wronged);
        if (ranges::none_of(plan_.people, &CrowdMember::replays)) {  // a recorded set does not say who is honest
            add("spammers", spammers);
            add("spammersCaught", caught);
            add("honestBanned", wronged);
            add("spamCost", withFee(spamPay));
        }
        add("knownAnswers", sum(&PersonTally::known));
        add("knownCost", withFee(sum(&PersonTally::earnedByKnown)));
    }

    void addLosses() {
        const auto counted = ranges::count_if(ledger_.answers, [&](const CrowdAnswer& each) { return ledger_.counts(each); });
        add("struckOut", sum(&PersonTally::answers) - static_cast<double>(counted));
        add("leasesRunOut", applied(CrowdRule::leaseRanOut));
        add("timeLimitsHit", applied(CrowdRule::timeUp));
        add("handedBack", applied(CrowdRule::handedBack));
    }

    const CrowdPlan& plan_;
    const SystemTotals& totals_;
    const CrowdLedger& ledger_;
    std::vector<Label> labels_;  // by item
    std::vector<PersonTally> people_;
    std::vector<Figure> figures_;
};

}  // namespace

std::vector<PersonTally> personTallies(const CrowdPlan& plan, const CrowdLedger& ledger) {
    std::vector<PersonTally> people(plan.people.size());
    for (const CrowdAnswer& answer : ledger.answers) {
        if (answer.ended.isNever()) continue;
        PersonTally& person = people[answer.person];
        const double seconds = (answer.ended - answer.shown).seconds();
        person.workSeconds += seconds;
        if (answer.end != CrowdAnswer::End::answered) continue;
        const Label truth = plan.truthOf(answer.item);
        const bool isKnown = plan.isKnown(answer.item);
        person.answerSeconds += seconds;
        person.earned += answer.paid;
        ++(isKnown ? person.known : person.answers);
        if (answer.label == truth) ++(isKnown ? person.knownRight : person.right);
        if (isKnown) person.earnedByKnown += answer.paid;
        if (!isKnown && truth != kNoLabel) ++person.judged;
    }
    return people;
}

std::vector<Figure> crowdFigures(const CrowdPlan& plan, const SystemTotals& totals) { return CrowdFigures(plan, totals).all(); }

Message crowdSummary(const CrowdPlan& plan, std::span<const Figure> figures, double makespan) {
    const auto valueOf = [&](const char* name) { return figureValue(figures, name).value_or(0); };
    const auto count = [](double number) { return formatNumber(number, 15); };
    const std::string all = count(plan.items()), labelled = count(plan.items() - valueOf("undecided"));
    const std::string money = formatMoney(valueOf("cost"), plan.currency), time = longTimeText(makespan);
    Message said("%1 of %2 %plural{item|items}2 labelled for %3 in %4.", {labelled, all, money, time});
    if (const std::optional<double> accuracy = figureValue(figures, "accuracy")) {
        const bool byModel = plan.job->recorded != nullptr && plan.job->recorded->truthIsModelLabelled;
        said = Message("%1 % right%select{| by a model-labelled truth}2: %3", {formatNumber(100 * *accuracy, 4), byModel, said});
    }
    if (const double byModel = valueOf("modelLabelled"); byModel > 0)
        said = joinSentences({said, Message("Of them %1 %plural{is|are}1 model-labelled.", {count(byModel)})});
    return said;
}

std::vector<std::string> crowdKeyFigures(const CrowdPlan& plan) {
    std::vector<std::string> names{"cost", "answersPerItem"};
    if (ranges::any_of(plan.job->items, [](const LabelItem& item) { return item.truth != kNoLabel; }))
        names.insert(names.begin(), "accuracy");
    if (!plan.job->models.empty()) names.emplace_back("modelLabelled");
    return names;
}

std::vector<MeasureDef> crowdMetricTexts() {
    return {{"accuracy", Text("accuracy"), MeasureUnit::share, Better::more},
            {"cost", Text("cost"), MeasureUnit::money, Better::less},
            {"costPerItem", Text("cost per item"), MeasureUnit::money, Better::less},
            {"answers", Text("answers"), MeasureUnit::number, Better::less},
            {"answersPerItem", Text("answers per item"), MeasureUnit::number, Better::less},
            {"wrongItems", Text("wrong or unlabelled items"), MeasureUnit::number, Better::less},
            {"undecided", Text("items without a label"), MeasureUnit::number, Better::less},
            {"expertLabelled", Text("items that an expert decided"), MeasureUnit::number, Better::neither},
            {"modelLabelled", Text("model-labelled items"), MeasureUnit::number, Better::neither},
            {"modelAccuracy", Text("accuracy of model-labelled items"), MeasureUnit::share, Better::more},
            {"peopleAccuracy", Text("accuracy of items left to people"), MeasureUnit::share, Better::more},
            {"modelAloneAccuracy", Text("accuracy if all were model-labelled"), MeasureUnit::share, Better::more},
            {"accuracyBeforeRetraining", Text("model accuracy before retraining"), MeasureUnit::share, Better::more},
            {"accuracyAfterRetraining", Text("model accuracy after retraining"), MeasureUnit::share, Better::more},
            {"answerAccuracy", Text("accuracy of a single answer"), MeasureUnit::share, Better::more},
            {"majorityAccuracy", Text("accuracy by majority"), MeasureUnit::share, Better::more},
            {"weightedAccuracy", Text("accuracy by weighted votes"), MeasureUnit::share, Better::more},
            {"dawidSkeneAccuracy", Text("accuracy by Dawid-Skene"), MeasureUnit::share, Better::more},
            {"kappa", Text("agreement (Fleiss' kappa)"), MeasureUnit::number, Better::more},
            {"p50Latency", Text("median time to a label"), MeasureUnit::seconds, Better::less},
            {"p95Latency", Text("p95 time to a label"), MeasureUnit::seconds, Better::less},
            {"answerTime", Text("time per answer"), MeasureUnit::seconds, Better::less},
            {"earningsPerHour", Text("earnings per hour of work"), MeasureUnit::money, Better::more},
            {"banned", Text("people banned"), MeasureUnit::number, Better::neither},
            {"spammers", Text("spammers who answered"), MeasureUnit::number, Better::neither},
            {"spammersCaught", Text("spammers caught"), MeasureUnit::number, Better::more},
            {"honestBanned", Text("honest people banned"), MeasureUnit::number, Better::less},
            {"spamCost", Text("cost of spammers"), MeasureUnit::money, Better::less},
            {"knownAnswers", Text("answers to gold items"), MeasureUnit::number, Better::neither},
            {"knownCost", Text("cost of gold items"), MeasureUnit::money, Better::less},
            {"struckOut", Text("answers discarded"), MeasureUnit::number, Better::neither},
            {"leasesRunOut", Text("expired leases"), MeasureUnit::number, Better::less},
            {"timeLimitsHit", Text("items over the time limit"), MeasureUnit::number, Better::less},
            {"handedBack", Text("items handed back"), MeasureUnit::number, Better::less}};
}

}  // namespace loom
