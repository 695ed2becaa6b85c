// The tables `people`, `items` and `answers` of a run under `crowd`.
#include <cstddef>
#include <limits>
#include <string>
#include <vector>

#include "core/features/crowd/system/crowd_figures.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kNoCrowdCell = std::numeric_limits<double>::quiet_NaN();

double labelCell(Label label) { return label == kNoLabel ? kNoCrowdCell : label; }
double ratioCell(double part, double whole) { return whole > 0 ? part / whole : kNoCrowdCell; }
double momentCell(Time time) { return time.isNever() ? kNoCrowdCell : time.seconds(); }
double yesCell(bool yes) { return yes ? 1 : 0; }

ReportColumn yesColumn(TitledKey words) { return choiceColumn(words, {Text("no"), Text("yes")}); }
ReportColumn classColumn(const CrowdPlan& plan, TitledKey words) { return choiceColumn(words, verbatim(plan.job->classes)); }

ReportColumn personKindColumn() {
    Messages kinds;
    for (const RegistryEntry& kind : personRegistry()) kinds.push_back(Message::ofRegistry(kind.name));
    return choiceColumn({"kind", Text("kind", "crowd")}, std::move(kinds));
}

const std::string& memberName(const CrowdPlan& plan, std::size_t person) {
    return plan.platform->node(plan.people[person].node).name;
}

ReportTable crowdPeopleTable(const CrowdPlan& plan, const CrowdLedger& ledger, const Verdicts& verdicts) {
    ReportTable table = namedTable({"people", Text("People")}, {"person", Text("person")});
    table.addColumns(
        {personKindColumn(), quantityColumn({"answers", Text("answers")}), shareColumn({"accuracy", Text("right")}),
         shareColumn({"estimated", Text("estimated")}),
         quantityColumn({.name = "answerTime", .title = Text("time per answer"), .released = "time an answer"}, Dimension::time),
         moneyColumn({"earned", Text("earned")}, plan.currency),
         moneyColumn({.name = "earningsPerHour", .title = Text("per hour"), .released = "an hour"}, plan.currency)});
    if (!plan.known.empty())
        table.addColumns({quantityColumn({.name = "known", .title = Text("gold items"), .released = "known items"}),
                          shareColumn({"knownAccuracy", Text("of them right")}),
                          quantityColumn({"banned", Text("banned at")}, Dimension::time)});
    const std::vector<PersonTally> people = personTallies(plan, ledger);
    for (std::size_t i = 0; i < people.size(); ++i) {
        const PersonTally& did = people[i];
        const bool isEstimated = did.answers > 0 && (ledger.banned[i].isNever() || !plan.settings.discards);
        table.addNamed(memberName(plan, i),
                       {plan.people[i].replays ? kNoCrowdCell : static_cast<double>(plan.people[i].traits.kind),
                        static_cast<double>(did.answers), ratioCell(did.right, did.judged),
                        isEstimated ? verdicts.accuracy[i] : kNoCrowdCell, ratioCell(did.answerSeconds, did.allAnswers()),
                        did.earned, ratioCell(3600 * did.earned, did.workSeconds)});
        if (!plan.known.empty())
            table.extendRow({static_cast<double>(did.known), ratioCell(did.knownRight, did.known), momentCell(ledger.banned[i])});
    }
    return table;
}

ReportTable crowdItemTable(const CrowdPlan& plan, const CrowdLedger& ledger, const Verdicts& verdicts) {
    ReportTable table = namedTable({"items", Text("Items")}, {"item", Text("item")});
    table.isFolded = true;
    table.addColumns({classColumn(plan, {"label", Text("label")}),
                      choiceColumn({"by", Text("by")},
                                   {Text("nobody"), Text("model-labelled"), Text("people", "labelled by"), Text("expert")}),
                      classColumn(plan, {"truth", Text("truth")}), yesColumn({"right", Text("right", "crowd")}),
                      quantityColumn({"answers", Text("answers")}), quantityColumn({"agreeing", Text("for the label")}),
                      classColumn(plan, {"modelLabel", Text("model-labelled as")}),
                      shareColumn({"modelConfidence", Text("its confidence")}),
                      quantityColumn({"decided", Text("decided at")}, Dimension::time)});
    std::vector<double> answers(plan.items()), agreeing(plan.items());
    for (const CrowdAnswer& answer : ledger.answers) {
        if (!ledger.counts(answer)) continue;
        ++answers[answer.item];
        agreeing[answer.item] += yesCell(answer.label == verdicts.labels[answer.item]);
    }
    for (std::uint32_t item = 0; item < plan.items(); ++item) {
        const Label label = verdicts.labels[item], truth = plan.truthOf(item);
        const ModelGuess guess = ledger.guessed[item].isNever() ? ModelGuess{} : plan.guessOf(item);
        table.addNamed(
            plan.job->items[item].name,
            {labelCell(label), static_cast<double>(ledger.decisions[item].by), labelCell(truth),
             truth == kNoLabel ? kNoCrowdCell : yesCell(label == truth), answers[item], agreeing[item], labelCell(guess.label),
             guess.label == kNoLabel ? kNoCrowdCell : guess.confidence, momentCell(ledger.decisions[item].at)});
    }
    return table;
}

// A label set as readLabelSet() takes it: the guesses of the models, then the answers of people but for those to gold items.
ReportTable crowdAnswerTable(const CrowdPlan& plan, const CrowdLedger& ledger) {
    ReportTable table = namedTable({"answers", Text("Answers")}, {"item", Text("item")});
    table.isFolded = true;
    Messages workers;
    for (std::size_t person = 0; person < plan.people.size(); ++person)
        workers.push_back(Message::verbatim(memberName(plan, person)));
    for (const ModelLabels& model : plan.job->models) workers.push_back(Message::verbatim(model.name));
    table.addColumns({choiceColumn({"worker", Text("worker", "crowd")}, std::move(workers)),
                      classColumn(plan, {"label", Text("label")}), quantityColumn({"seconds", Text("took")}, Dimension::time),
                      classColumn(plan, {"truth", Text("truth")}), yesColumn({"model", Text("model-labelled")}),
                      moneyColumn({"paid", Text("paid")}, plan.currency),
                      quantityColumn({"at", Text("at", "crowd")}, Dimension::time),
                      yesColumn({.name = "struckOut", .title = Text("discarded"), .released = "struck out"})});
    const auto add = [&](std::uint32_t item, std::size_t worker, Label label, double seconds, double paid, Time at, bool struck) {
        table.addNamed(plan.job->items[item].name,
                       {static_cast<double>(worker), labelCell(label), seconds, labelCell(plan.truthOf(item)),
                        yesCell(worker >= plan.people.size()), paid, at.seconds(), yesCell(struck)});
    };
    for (std::uint32_t item = 0; item < plan.items(); ++item)
        for (std::size_t model = 0; model < plan.job->models.size() && !ledger.guessed[item].isNever(); ++model)
            if (const Label label = plan.job->models[model].guesses[item].label; label != kNoLabel)
                add(item, plan.people.size() + model, label, kNoCrowdCell, 0, ledger.guessed[item], false);
    for (const CrowdAnswer& answer : ledger.answers)
        if (answer.end == CrowdAnswer::End::answered && !plan.isKnown(answer.item))
            add(answer.item, answer.person, answer.label, (answer.ended - answer.shown).seconds(), answer.paid, answer.ended,
                !ledger.counts(answer));
    return table;
}

}  // namespace

std::vector<ReportTable> crowdRunTables(const CrowdPlan& plan, const SystemTotals& totals) {
    const auto& ledger = static_cast<const CrowdLedger&>(*totals.own);
    const Verdicts verdicts = ledger.verdicts();
    std::vector<ReportTable> all;
    all.push_back(crowdPeopleTable(plan, ledger, verdicts));
    all.push_back(crowdItemTable(plan, ledger, verdicts));
    all.push_back(crowdAnswerTable(plan, ledger));
    return all;
}

}  // namespace loom
