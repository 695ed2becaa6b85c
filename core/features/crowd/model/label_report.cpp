#include "core/features/crowd/model/label_report.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <span>
#include <string>
#include <utility>

#include "core/base/join.h"
#include "core/base/units.h"
#include "core/features/crowd/model/label_tables.h"

namespace loom {

namespace {

constexpr std::size_t kMaxClassesOfMatrices = 32;

double cohenKappaOfPair(const LabelSet& set) { return set.workers.size() == 2 ? cohenKappa(set, 0, 1).value() : NAN; }

void addLabelTable(ReportSection& section, const Message& caption, ReportTable table) {
    table.caption = caption;
    section.table(std::move(table));
}

void addUnlikeMajority(ReportSection& section, const LabelResults& results, std::size_t rows) {
    constexpr std::size_t kNamesInLine = 10;
    const std::vector<std::uint32_t> items = results.study().unlikeMajority(Aggregation::dawidSkene);
    if (!items.empty()) section.line(Message("It differs from the majority on %1 %plural{item|items}1:", {items.size()}));
    const auto nameOf = [&](std::uint32_t item) { return results.shortened(results.set().items[item]); };
    for (std::size_t first = 0, shown = std::min(items.size(), rows); first < shown; first += kNamesInLine) {
        const std::size_t end = std::min(first + kNamesInLine, shown);
        const char* rest = end < shown ? "," : end < items.size() ? ", ..." : "";
        section.details({Message::verbatim(joinTexts(std::span(items).subspan(first, end - first), ", ", nameOf) + rest)});
    }
}

ReportSection labelMethodSection(const LabelResults& results, std::size_t rows) {
    const DawidSkeneFit& fit = results.study().fit;
    ReportSection section;
    addLabelTable(section, Message("Aggregation, without ground truth"), labelMethodTable(results));
    section.line(Message(
        "Dawid–Skene: log-likelihood %1 after %2 %plural{iteration|iterations}2%select{, with smoothing %4|}3.",
        {labelDecimals(fit.logLikelihood, 4), fit.iterations, fit.oneCoin, formatNumber(results.settings.dawidSkene.smoothing)}));
    addUnlikeMajority(section, results, rows);
    section.line(labelFitCautions(results));
    ReportTable classes = labelClassTable(results);
    classes.maxPrintedRows = rows;
    classes.whereAllRowsAre = Message::verbatim("--table classes has all");
    addLabelTable(section, Text("Classes", "label set"), std::move(classes));
    return section;
}

// A long list keeps its best and its worst workers.
ReportSection labelWorkerSection(const LabelResults& results, std::size_t rows, const std::vector<std::uint32_t>& shownWorkers) {
    std::vector<std::uint32_t> workers = results.study().ranking;
    const std::size_t omitted = workers.size() - std::min(workers.size(), rows);
    if (omitted > 0) {
        const auto gap = workers.begin() + static_cast<std::ptrdiff_t>((rows + 1) / 2);
        *gap = kOmittedWorkers;
        workers.erase(gap + 1, gap + static_cast<std::ptrdiff_t>(omitted));
    }
    ReportSection section;
    addLabelTable(section, Message("Workers, most reliable first; judged by %1", {results.reference()}),
                  labelWorkerTable(results, workers));
    if (omitted > 0) section.line(Message("%1 more%hint{: --table workers}", {omitted}));
    for (const std::uint32_t worker : shownWorkers) {
        const Message caption("Confusion matrix of worker %1", {results.workerName(worker)});
        ReportTable table = workerConfusionTable(results, worker);
        if (table.size() == 0)
            section.paragraph(Message("Worker %1 has too few answers for a confusion matrix.", {results.workerName(worker)}));
        addLabelTable(section, caption, std::move(table));
    }
    return section;
}

ReportSection labelItemSection(const LabelResults& results, std::size_t rows) {
    const std::span hardest = std::span(results.study().hardest).first(std::min(results.study().hardest.size(), (rows + 1) / 2));
    ReportSection section;
    addLabelTable(section, Message("The hardest items, by the share of answers that agree with %1", {results.reference()}),
                  labelItemTable(results, {hardest.begin(), hardest.end()}));
    return section;
}

ReportSection labelForecastSection(const LabelResults& results) {
    const LabelForecast& forecast = *results.forecast;
    ReportSection section;
    addLabelTable(section,
                  Message("Accuracy with fewer and more answers; in brackets 90 % of %1 draws%select{| of %3 items}2",
                          {forecast.draws, forecast.items < results.study().hardest.size(), forecast.items}),
                  labelForecastTable(results));
    section.lines({labelForecastGain(results), labelForecastCaution(results)});
    section.paragraph(labelSpamCost(results));
    return section;
}

// A row for each class, and a column for each answer.
ReportValue confusionMatrixData(const Confusion& confusion, std::size_t classes, double smoothing) {
    ReportValue matrix = ReportValue::list();
    for (Label truth = 0; truth < static_cast<Label>(classes); ++truth) {
        ReportValue row;
        for (Label said = 0; said < static_cast<Label>(classes); ++said)
            row.add(confusion.chance(truth, said, classes, smoothing));
        matrix.add(std::move(row));
    }
    return matrix;
}

ReportValue labelWorkerData(const LabelResults& results) {
    const ReportTable table = labelTableNamed(results, "workers");
    const std::size_t classes = results.set().classes.size();
    if (classes > kMaxClassesOfMatrices) return table.data();
    return ReportValue::listOnDemand(
        table.size(),
        [results, table, classes, estimated = confusionsOf(results.set(), results.study().fit.posteriors)](std::size_t worker) {
            ReportValue row = table.data(worker);
            row["confusion"] = confusionMatrixData(results.study().workers[worker].confusion, classes, 0);
            row["estimatedConfusion"] = confusionMatrixData(estimated[worker], classes, results.settings.dawidSkene.smoothing);
            return row;
        });
}

ReportValue labelItemNames(const LabelResults& results, const std::vector<std::uint32_t>& items) {
    return ReportValue::listOnDemand(items.size(),
                                     [results, items](std::size_t at) { return ReportValue(results.set().items[items[at]]); });
}

ReportValue labelStudyData(const LabelResults& results) {
    const LabelSet& set = results.set();
    const LabelStudy& study = results.study();
    ReportValue data = ReportValue::object({{"answers", set.votes.size()},
                                            {"modelLabelledAnswers", study.modelAnswers},
                                            {"judgedItems", study.judged},
                                            {"truthIsModelLabelled", set.truthIsModelLabelled},
                                            {"pay", results.settings.pay},
                                            {"fee", results.settings.fee}});
    data["agreement"] = ReportValue::object({{"pairs", study.agreement.observed},
                                             {"fleissKappa", study.agreement.fleissKappa},
                                             {"krippendorffAlpha", study.agreement.krippendorffAlpha},
                                             {"cohenKappa", cohenKappaOfPair(set)}});
    data["methods"] = labelMethodTable(results).data();
    data["dawidSkene"] =
        ReportValue::object({{"smoothing", results.settings.dawidSkene.smoothing},
                             {"iterations", study.fit.iterations},
                             {"converged", study.fit.converged},
                             {"oneCoin", study.fit.oneCoin},
                             {"logLikelihood", study.fit.logLikelihood},
                             {"shares", study.fit.shares},
                             {"unlikeMajority", labelItemNames(results, study.unlikeMajority(Aggregation::dawidSkene))}});
    data["spammers"] = ReportValue::object({{"workers", study.spam.workers},
                                            {"answers", study.spam.answers},
                                            {"cost", study.spam.money * results.priceScale},
                                            {"seconds", study.spam.seconds},
                                            {"itemsOfNobodyElse", study.spam.orphans}});
    data["forecast"] = ReportValue::object({{"draws", results.forecast->draws},
                                            {"items", results.forecast->items},
                                            {"difficultySpread", results.forecast->difficultySpread},
                                            {"points", labelForecastTable(results).data()}});
    data["classes"] = labelClassTable(results).data();
    data["workers"] = labelWorkerData(results);
    data["hardest"] = labelItemNames(results, study.hardest);
    data["items"] = labelTableNamed(results, "items").data();
    return data;
}

}  // namespace

Message labelHeadline(const LabelResults& results) {
    const LabelStudy& study = results.study();
    if (study.judged == 0)
        return Message(
            "No ground truth is given, so accuracies are estimates. The three methods differ on %1 of %2 %plural{item|items}2.",
            {study.disputed.size(), study.hardest.size()});
    return Message(
        "Of %1 %plural{item|items}1%select{| with a truth| with a model-labelled truth}2, Dawid–Skene gets %3 right and the "
        "majority %4.",
        {study.judged,
         results.set().truthIsModelLabelled    ? 2
         : study.judged < study.hardest.size() ? 1
                                               : 0,
         study.by(Aggregation::dawidSkene).right, study.by(Aggregation::majority).right});
}

Message labelSetSize(const LabelResults& results) {
    const LabelSet& set = results.set();
    const std::uint64_t byModels = results.study().modelAnswers;
    return joinSentences({Message("%1 %plural{answer|answers}1 of %2 %plural{worker|workers}2 to %3 %plural{item|items}3, in %4 "
                                  "%plural{class|classes}4.",
                                  {set.votes.size(), set.workers.size(), set.items.size(), set.classes.size()}),
                          byModels > 0 ? Message("%1 of the answers %plural{is|are}1 model-labelled.", {byModels}) : Message()});
}

Message labelAgreement(const LabelResults& results) {
    const Agreement& agreement = results.study().agreement;
    if (std::isnan(agreement.observed)) return Message("No item has two answers, so workers cannot be compared.");
    return Message(
        "Pairs of answers that agree: %1; Fleiss' kappa %2, Krippendorff's alpha %3%select{|, Cohen's kappa %5}4.",
        {labelPercent(agreement.observed), labelDecimals(agreement.fleissKappa, 3), labelDecimals(agreement.krippendorffAlpha, 3),
         results.set().workers.size() == 2, labelDecimals(cohenKappaOfPair(results.set()), 3)});
}

Message labelFitCautions(const LabelResults& results) {
    const LabelSet& set = results.set();
    const DawidSkeneFit& fit = results.study().fit;
    Messages cautions;
    if (!fit.converged) cautions.emplace_back(Text("Dawid–Skene has not converged%hint{; see --iterations}."));
    if (fit.oneCoin)
        cautions.emplace_back(
            Text("Dawid–Skene uses one accuracy per worker, because there are too many classes for confusion matrices."));
    else if (set.votes.size() < 2 * set.workers.size() * set.classes.size())
        cautions.emplace_back(
            Text("A worker has fewer than two answers per class, too few for Dawid–Skene: trust the other methods more."));
    return joinSentences(cautions);
}

Message labelForecastGain(const LabelResults& results) {
    if (!results.forecast || results.forecast->points.back().more == 0) return {};
    const ForecastPoint &now = results.forecast->points[results.forecast->now], &then = results.forecast->points.back();
    return Message(
        "%1 more %plural{answer|answers}1 per item would cost %2, and take the majority from %3 to about %4 and Dawid–Skene from "
        "%5 to about %6.",
        {then.more, results.money(then.price), labelPercent(now.accuracy.front().value),
         labelPercent(then.accuracy.front().value), labelPercent(now.accuracy.back().value),
         labelPercent(then.accuracy.back().value)});
}

Message labelForecastCaution(const LabelResults& results) {
    if (!results.forecast || results.forecast->points[results.forecast->now].measured) return {};
    return Message("Errors that workers share cannot be seen without ground truth: expect less than the fit says.");
}

Message labelSpamCost(const LabelResults& results) {
    const SpamCost& spam = results.study().spam;
    if (spam.workers == 0) return Message("No worker is a spammer or worse than chance, as far as their answers show.");
    const double share = static_cast<double>(spam.answers) / static_cast<double>(results.set().votes.size());
    return joinSentences(
        {Message("Spammers or worse: %1 of %2 %plural{worker|workers}2, with %3 of the answers%select{|, given in %5}4.",
                 {spam.workers, results.set().workers.size(), labelPercent(share), spam.seconds > 0, seconds(spam.seconds)}),
         Message("Their %1 %plural{answer|answers}1 cost %2%hint{, at %3 per answer and a fee of %4 %}.",
                 {spam.answers, results.money(spam.money), formatNumber(results.settings.pay),
                  formatNumber(100 * results.settings.fee)}),
         Message("Majority labels that change without them: %1.", {spam.changed.front()}),
         spam.orphans > 0 ? Message("Items that nobody else answered, and that then have no label: %1.", {spam.orphans})
                          : Message()});
}

Report labelReport(const LabelResults& results, std::size_t rows, const std::vector<std::uint32_t>& shownWorkers) {
    assert(results.forecast && rows > 0);
    ReportSection overview;
    overview.lines({labelSetSize(results), labelHeadline(results), labelAgreement(results)});
    overview.data = labelStudyData(results);
    return {overview, labelMethodSection(results, rows), labelWorkerSection(results, rows, shownWorkers),
            labelItemSection(results, rows), labelForecastSection(results)};
}

std::vector<NamedPerson> workersAsPeople(const LabelResults& results) {
    const LabelSet& set = results.set();
    std::vector<NamedPerson> people;
    for (std::size_t index = 0; index < set.workers.size(); ++index) {
        const WorkerResult& worker = results.study().workers[index];
        if (set.workers[index].isModel || worker.answers == 0) continue;
        Spec traits{worker.flag == WorkerResult::Flag::none ? "normal" : flagName(worker.flag), {}};
        const auto state = [&](const char* name, double value) {
            if (std::isfinite(value)) traits.set(name, formatNumber(value, 4));
        };
        state("accuracy", worker.accuracy.value);
        if (set.classes.size() == 2) {
            state("specificity", worker.confusion.chance(0, 0));
            state("sensitivity", worker.confusion.chance(1, 1));
        }
        if (worker.seconds > 0) state("time", std::max(worker.seconds, 0.001));
        state("pay", results.settings.pay);
        people.push_back({set.workers[index].name, std::move(traits)});
    }
    return people;
}

}  // namespace loom
