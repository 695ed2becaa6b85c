// The tables of a study of labels, and its JSON, which holds most of them.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <functional>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/cli/labels_report.h"
#include "app/cli/output.h"
#include "core/import/people_file.h"
#include "core/text/text_escape.h"

namespace loom::cli {

namespace {

using LabelJson = nlohmann::ordered_json;
using LabelRowSink = std::function<void(LabelJson)>;

constexpr std::size_t kMostClassesOfMatrices = 32;
constexpr const char* kMethodKeys[] = {"majority", "weighted", "dawidSkene"};

LabelJson classJson(const LabelSet& set, Label label) { return label == kNoLabel ? LabelJson() : LabelJson(set.classes[label]); }
const char* truthKey(const LabelSet& set) { return set.truthIsModelLabelled ? "modelTruth" : "truth"; }
const char* sourceOfWorker(const Labeller& worker) { return worker.isModel ? kModelLabelled : "person"; }
LabelJson truthJson(const LabelSet& set, std::size_t item) {
    return classJson(set, set.truth.empty() ? kNoLabel : set.truth[item]);
}

void labelMethodRows(const StudiedLabels& labels, const LabelRowSink& add) {
    const LabelStudy& study = labels.study;
    const auto ifJudged = [&](std::uint32_t count) { return study.judged > 0 ? LabelJson(count) : LabelJson(); };
    for (std::size_t method = 0; method < study.methods.size(); ++method) {
        const std::uint32_t right = study.methods[method].right;
        add({{"method", aggregationName(kAggregations[method])},
             {"right", ifJudged(right)},
             {"errors", ifJudged(study.judged - right)},
             {"accuracy", 1.0 * right / study.judged},
             {"unlikeMajority", study.unlikeMajority(kAggregations[method]).size()},
             {"errorsWithoutSpammers", ifJudged(study.judged - study.spam.rightWithout[method])},
             {"changedWithoutSpammers", study.spam.changed[method]}});
    }
}

void labelClassRows(const StudiedLabels& labels, const LabelRowSink& add) {
    const Confusion& confusion = labels.study.confusion;
    for (Label label = 0; label < static_cast<Label>(labels.set.classes.size()); ++label)
        add({{"class", labels.set.classes[label]},
             {"share", labels.study.fit.shares[label]},
             {"accuracy", confusion.chance(label, label)},
             {"takenFor", classJson(labels.set, confusion.commonestError(label).said)}});
}

void labelItemRows(const StudiedLabels& labels, const LabelRowSink& add) {
    const LabelSet& set = labels.set;
    for (std::size_t item = 0; item < set.items.size(); ++item) {
        const ItemResult& result = labels.study.items[item];
        LabelJson row{{"item", set.items[item]}};
        for (std::size_t method = 0; method < std::size(kMethodKeys); ++method)
            row[kMethodKeys[method]] = classJson(set, labels.study.methods[method].verdicts.labels[item]);
        row["posterior"] = labels.study.by(Aggregation::dawidSkene).verdicts.confidence[item];
        row[truthKey(set)] = truthJson(set, item);
        row["answers"] = result.answers;
        row["agreement"] = result.agreement;
        row["source"] = result.answers == 0                 ? ""
                        : result.byModels == 0              ? "people"
                        : result.byModels == result.answers ? kModelLabelled
                                                            : std::string("partly ") + kModelLabelled;
        add(std::move(row));
    }
}

void labelWorkerRows(const StudiedLabels& labels, const LabelRowSink& add) {
    for (std::size_t index = 0; index < labels.set.workers.size(); ++index) {
        const WorkerResult& worker = labels.study.workers[index];
        add({{"worker", labels.set.workers[index].name},
             {"source", sourceOfWorker(labels.set.workers[index])},
             {"answers", worker.answers},
             {"judged", worker.judged},
             {"right", worker.right},
             {"accuracy", worker.accuracy.value},
             {"low", worker.accuracy.low},
             {"high", worker.accuracy.high},
             {"estimatedAccuracy", labels.study.by(Aggregation::dawidSkene).verdicts.accuracy[index]},
             {"bestOn", classJson(labels.set, worker.best)},
             {"worstOn", classJson(labels.set, worker.worst)},
             {"kappa", worker.kappa},
             {"spammerScore", worker.spammerScore},
             {"flag", flagName(worker.flag)},
             {"seconds", worker.seconds > 0 ? worker.seconds : NAN}});
    }
}

void labelConfusionRows(const StudiedLabels& labels, const LabelRowSink& add) {
    for (std::size_t worker = 0; worker < labels.set.workers.size(); ++worker) {
        const Confusion& confusion = labels.study.workers[worker].confusion;
        for (const Confusion::Cell& cell : confusion.cells)
            add({{"worker", labels.set.workers[worker].name},
                 {"source", sourceOfWorker(labels.set.workers[worker])},
                 {"class", labels.set.classes[cell.truth]},
                 {"said", labels.set.classes[cell.said]},
                 {"answers", cell.count},
                 {"share", confusion.chance(cell.truth, cell.said)}});
    }
}

void labelPosteriorRows(const StudiedLabels& labels, const LabelRowSink& add) {
    for (std::size_t item = 0; item < labels.set.items.size(); ++item)
        for (const ClassChance& each : labels.study.fit.posteriors[item])
            add({{"item", labels.set.items[item]}, {"class", labels.set.classes[each.label]}, {"posterior", each.chance}});
}

void labelForecastRows(const StudiedLabels& labels, const LabelRowSink& add) {
    for (const ForecastPoint& point : labels.forecast.points) {
        LabelJson row{
            {"answersPerItem", point.answersPerItem}, {"more", point.more}, {"price", point.price}, {"measured", point.measured}};
        for (std::size_t method = 0; method < std::size(kMethodKeys); ++method) {
            const std::string key = kMethodKeys[method];
            row[key] = point.accuracy[method].value;
            row[key + "Low"] = point.accuracy[method].low;
            row[key + "High"] = point.accuracy[method].high;
        }
        add(std::move(row));
    }
}

void labelAnswerRows(const StudiedLabels& labels, const LabelRowSink& add) {
    const LabelSet& set = labels.set;
    for (const Vote& vote : set.votes)
        add({{"item", set.items[vote.item]},
             {"worker", set.workers[vote.worker].name},
             {"label", set.classes[vote.label]},
             {"seconds", vote.seconds > 0 ? vote.seconds : NAN},
             {truthKey(set), truthJson(set, vote.item)},
             {"source", sourceOfWorker(set.workers[vote.worker])}});
}

// Models are left out.
std::vector<NamedPerson> workersAsPeople(const StudiedLabels& labels) {
    std::vector<NamedPerson> people;
    for (std::size_t index = 0; index < labels.set.workers.size(); ++index) {
        const WorkerResult& worker = labels.study.workers[index];
        if (labels.set.workers[index].isModel || worker.answers == 0) continue;
        Spec traits{worker.flag == WorkerResult::Flag::none ? "normal" : flagName(worker.flag), {}};
        const auto state = [&](const char* name, double value) {
            if (std::isfinite(value)) traits.set(name, formatNumber(value, 4));
        };
        state("accuracy", worker.accuracy.value);
        if (labels.set.classes.size() == 2) {
            state("specificity", worker.confusion.chance(0, 0));
            state("sensitivity", worker.confusion.chance(1, 1));
        }
        if (worker.seconds > 0) state("time", std::max(worker.seconds, 0.001));
        state("pay", labels.settings.pay);
        people.push_back({labels.set.workers[index].name, std::move(traits)});
    }
    return people;
}

struct LabelTableDef {
    const char* name;
    void (*rows)(const StudiedLabels&, const LabelRowSink&);
};
constexpr LabelTableDef kLabelTables[] = {{"items", labelItemRows},          {"workers", labelWorkerRows},
                                          {"confusion", labelConfusionRows}, {"classes", labelClassRows},
                                          {"methods", labelMethodRows},      {"posteriors", labelPosteriorRows},
                                          {"forecast", labelForecastRows},   {"answers", labelAnswerRows}};
constexpr const char* kPeopleTable = "people";

LabelJson labelRowsJson(const StudiedLabels& labels, decltype(LabelTableDef::rows) rows) {
    LabelJson all = LabelJson::array();
    rows(labels, [&](LabelJson row) { all.push_back(std::move(row)); });
    return all;
}

std::string labelCellAsCsv(const LabelJson& cell) {
    if (cell.is_string()) return csvText(cell.get_ref<const std::string&>());
    if (cell.is_number_float()) return std::isfinite(cell.get<double>()) ? formatNumber(cell.get<double>(), 8) : "";
    return cell.is_null() ? "" : cell.dump();
}

// A row for each class, a column for each answer.
LabelJson confusionMatrixJson(const Confusion& confusion, std::size_t classes, double smoothing) {
    LabelJson matrix = LabelJson::array();
    for (Label truth = 0; truth < static_cast<Label>(classes); ++truth)
        for (Label said = 0; said < static_cast<Label>(classes); ++said)
            matrix[truth][said] = confusion.chance(truth, said, classes, smoothing);
    return matrix;
}

LabelJson labelWorkersJson(const StudiedLabels& labels) {
    LabelJson workers = labelRowsJson(labels, labelWorkerRows);
    const std::size_t classes = labels.set.classes.size();
    if (classes > kMostClassesOfMatrices) return workers;
    const std::vector<Confusion> estimated = confusionsOf(labels.set, labels.study.fit.posteriors);
    for (std::size_t worker = 0; worker < estimated.size(); ++worker) {
        workers[worker]["confusion"] = confusionMatrixJson(labels.study.workers[worker].confusion, classes, 0);
        workers[worker]["estimatedConfusion"] =
            confusionMatrixJson(estimated[worker], classes, labels.settings.dawidSkene.smoothing);
    }
    return workers;
}

LabelJson itemNamesJson(const LabelSet& set, std::span<const std::uint32_t> items) {
    LabelJson names = LabelJson::array();
    for (const std::uint32_t item : items) names.push_back(set.items[item]);
    return names;
}

}  // namespace

nlohmann::ordered_json labelStudyJson(const StudiedLabels& labels) {
    const auto& [set, settings, study, forecast] = labels;
    LabelJson json{{"answers", set.votes.size()}, {"modelLabelledAnswers", study.modelAnswers},
                   {"judgedItems", study.judged}, {"truthIsModelLabelled", set.truthIsModelLabelled},
                   {"pay", settings.pay},         {"fee", settings.fee}};
    json["agreement"] = {{"pairs", study.agreement.observed},
                         {"fleissKappa", study.agreement.fleissKappa},
                         {"krippendorffAlpha", study.agreement.krippendorffAlpha},
                         {"cohenKappa", set.workers.size() == 2 ? cohenKappa(set, 0, 1).value() : NAN}};
    json["methods"] = labelRowsJson(labels, labelMethodRows);
    json["dawidSkene"] = {{"smoothing", settings.dawidSkene.smoothing},
                          {"iterations", study.fit.iterations},
                          {"converged", study.fit.converged},
                          {"oneCoin", study.fit.oneCoin},
                          {"logLikelihood", study.fit.logLikelihood},
                          {"shares", study.fit.shares},
                          {"unlikeMajority", itemNamesJson(set, study.unlikeMajority(Aggregation::dawidSkene))}};
    json["spammers"] = {{"workers", study.spam.workers},
                        {"answers", study.spam.answers},
                        {"cost", study.spam.money},
                        {"seconds", study.spam.seconds},
                        {"itemsOfNobodyElse", study.spam.orphans}};
    json["forecast"] = {{"draws", forecast.draws},
                        {"items", forecast.items},
                        {"difficultySpread", forecast.difficultySpread},
                        {"points", labelRowsJson(labels, labelForecastRows)}};
    json["classes"] = labelRowsJson(labels, labelClassRows);
    json["workers"] = labelWorkersJson(labels);
    json["hardest"] = itemNamesJson(set, study.hardest);
    json["items"] = labelRowsJson(labels, labelItemRows);
    return json;
}

std::vector<std::string> labelTableNames() {
    std::vector<std::string> names;
    for (const LabelTableDef& table : kLabelTables) names.emplace_back(table.name);
    names.emplace_back(kPeopleTable);
    return names;
}

void printLabelTable(const StudiedLabels& labels, const std::string& name, bool json) {
    if (name == kPeopleTable) {
        const std::string csv = formatPeople(workersAsPeople(labels));
        return json ? printJson({{name, csv}}) : void(std::fputs(csv.c_str(), stdout));
    }
    const auto rows = std::ranges::find(kLabelTables, name, &LabelTableDef::name)->rows;
    if (json) return printJson({{name, labelRowsJson(labels, rows)}});
    bool first = true;
    rows(labels, [&](const LabelJson& row) {
        std::string heading, line;
        for (const auto& cell : row.items()) {
            if (first) heading.append(",").append(cell.key());
            line.append(",").append(labelCellAsCsv(cell.value()));
        }
        if (std::exchange(first, false)) std::puts(heading.c_str() + 1);
        std::puts(line.c_str() + 1);
    });
}

}  // namespace loom::cli
