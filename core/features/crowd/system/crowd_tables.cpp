// The tables `people`, `items` and `answers` of a run under `crowd`.
#include <cstddef>
#include <limits>
#include <string>
#include <vector>

#include "core/features/crowd/system/crowd_figures.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

constexpr double kNoCrowdCell = std::numeric_limits<double>::quiet_NaN();

double labelCell(Label label) { return label == kNoLabel ? kNoCrowdCell : label; }
double ratioCell(double part, double whole) { return whole > 0 ? part / whole : kNoCrowdCell; }
double momentCell(Time time) { return time.isNever() ? kNoCrowdCell : time.seconds(); }
double yesCell(bool yes) { return yes ? 1 : 0; }

SystemTable::Column shareColumn(MetricText words) { return {.words = words, .unit = kShareUnit}; }
SystemTable::Column yesColumn(MetricText words) { return {.words = words, .texts = {Text("no"), Text("yes")}}; }
SystemTable::Column classColumn(const CrowdPlan& plan, MetricText words) {
    return {.words = words, .texts = verbatim(plan.job->classes)};
}

SystemTable::Column personKindColumn() {
    SystemTable::Column column{.words = {"kind", Text("kind", "crowd")}};
    for (const RegistryEntry& kind : personRegistry()) column.texts.push_back(Message::ofRegistry(kind.name));
    return column;
}

const std::string& memberName(const CrowdPlan& plan, std::size_t person) {
    return plan.platform->node(plan.people[person].node).name;
}

SystemTable crowdPeopleTable(const CrowdPlan& plan, const CrowdLedger& ledger, const Verdicts& verdicts) {
    SystemTable table{{"people", Text("People")}, {"person", Text("person")}};
    table.columns = {
        personKindColumn(),
        {{"answers", Text("answers")}},
        shareColumn({"accuracy", Text("right")}),
        shareColumn({"estimated", Text("estimated")}),
        {{.name = "answerTime", .title = Text("time per answer"), .released = "time an answer"}, Dimension::time},
        {.words = {"earned", Text("earned")}, .unit = plan.currency},
        {.words = {.name = "earningsPerHour", .title = Text("per hour"), .released = "an hour"}, .unit = plan.currency}};
    if (!plan.known.empty())
        table.columns.insert(table.columns.end(), {{{.name = "known", .title = Text("gold items"), .released = "known items"}},
                                                   shareColumn({"knownAccuracy", Text("of them right")}),
                                                   {{"banned", Text("banned at")}, Dimension::time}});
    const std::vector<PersonTally> people = personTallies(plan, ledger);
    for (std::size_t i = 0; i < people.size(); ++i) {
        const PersonTally& did = people[i];
        const bool isEstimated = did.answers > 0 && (ledger.banned[i].isNever() || !plan.settings.discards);
        table.rows.push_back(memberName(plan, i));
        table.cells.insert(table.cells.end(),
                           {plan.people[i].replays ? kNoCrowdCell : static_cast<double>(plan.people[i].traits.kind),
                            static_cast<double>(did.answers), ratioCell(did.right, did.judged),
                            isEstimated ? verdicts.accuracy[i] : kNoCrowdCell, ratioCell(did.answerSeconds, did.allAnswers()),
                            did.earned, ratioCell(3600 * did.earned, did.workSeconds)});
        if (!plan.known.empty())
            table.cells.insert(table.cells.end(), {static_cast<double>(did.known), ratioCell(did.knownRight, did.known),
                                                   momentCell(ledger.banned[i])});
    }
    return table;
}

SystemTable crowdItemTable(const CrowdPlan& plan, const CrowdLedger& ledger, const Verdicts& verdicts) {
    SystemTable table{.words = {"items", Text("Items")}, .key = {"item", Text("item")}, .onRequest = true};
    table.columns = {classColumn(plan, {"label", Text("label")}),
                     {.words = {"by", Text("by")},
                      .texts = {Text("nobody"), Text("model-labelled"), Text("people", "labelled by"), Text("expert")}},
                     classColumn(plan, {"truth", Text("truth")}),
                     yesColumn({"right", Text("right", "crowd")}),
                     {{"answers", Text("answers")}},
                     {{"agreeing", Text("for the label")}},
                     classColumn(plan, {"modelLabel", Text("model-labelled as")}),
                     shareColumn({"modelConfidence", Text("its confidence")}),
                     {{"decided", Text("decided at")}, Dimension::time}};
    std::vector<double> answers(plan.items()), agreeing(plan.items());
    for (const CrowdAnswer& answer : ledger.answers) {
        if (!ledger.counts(answer)) continue;
        ++answers[answer.item];
        agreeing[answer.item] += yesCell(answer.label == verdicts.labels[answer.item]);
    }
    for (std::uint32_t item = 0; item < plan.items(); ++item) {
        const Label label = verdicts.labels[item], truth = plan.truthOf(item);
        const ModelGuess guess = ledger.guessed[item].isNever() ? ModelGuess{} : plan.guessOf(item);
        table.rows.push_back(plan.job->items[item].name);
        table.cells.insert(
            table.cells.end(),
            {labelCell(label), static_cast<double>(ledger.decisions[item].by), labelCell(truth),
             truth == kNoLabel ? kNoCrowdCell : yesCell(label == truth), answers[item], agreeing[item], labelCell(guess.label),
             guess.label == kNoLabel ? kNoCrowdCell : guess.confidence, momentCell(ledger.decisions[item].at)});
    }
    return table;
}

// A label set as readLabelSet() takes it: the guesses of the models, then the answers of people but for those to gold items.
SystemTable crowdAnswerTable(const CrowdPlan& plan, const CrowdLedger& ledger) {
    SystemTable table{.words = {"answers", Text("Answers")}, .key = {"item", Text("item")}, .onRequest = true};
    SystemTable::Column workers{{"worker", Text("worker", "crowd")}};
    for (std::size_t person = 0; person < plan.people.size(); ++person)
        workers.texts.push_back(Message::verbatim(memberName(plan, person)));
    for (const ModelLabels& model : plan.job->models) workers.texts.push_back(Message::verbatim(model.name));
    table.columns = {std::move(workers),
                     classColumn(plan, {"label", Text("label")}),
                     {{"seconds", Text("took")}, Dimension::time},
                     classColumn(plan, {"truth", Text("truth")}),
                     yesColumn({"model", Text("model-labelled")}),
                     {.words = {"paid", Text("paid")}, .unit = plan.currency},
                     {{"at", Text("at", "crowd")}, Dimension::time},
                     yesColumn({.name = "struckOut", .title = Text("discarded"), .released = "struck out"})};
    const auto add = [&](std::uint32_t item, std::size_t worker, Label label, double seconds, double paid, Time at, bool struck) {
        table.rows.push_back(plan.job->items[item].name);
        table.cells.insert(table.cells.end(),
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

std::vector<SystemTable> crowdRunTables(const CrowdPlan& plan, const SystemTotals& totals) {
    const auto& ledger = static_cast<const CrowdLedger&>(*totals.own);
    const Verdicts verdicts = ledger.verdicts();
    std::vector<SystemTable> all;
    all.push_back(crowdPeopleTable(plan, ledger, verdicts));
    all.push_back(crowdItemTable(plan, ledger, verdicts));
    all.push_back(crowdAnswerTable(plan, ledger));
    return all;
}

}  // namespace loom
