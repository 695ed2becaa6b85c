#include "core/features/crowd/model/label_tables.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <functional>
#include <map>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::size_t kMaxTerminalClassColumns = 5, kMaxMatrixColumns = 12;
constexpr double kLeastShownAnswers = 0.5;  // an item whose class is uncertain counts fractionally
constexpr const char* kAggregationKeys[] = {"majority", "weighted", "dawidSkene"};
constexpr Text kLabelWorkerTitle = Text("worker", "label set"), kLabelClassTitle = Text("class", "label set");

template <int Decimals>
std::string decimalFormat(double value) {
    return labelDecimals(value, Decimals);
}

template <int Decimals>
std::string labelShareFormat(double share) {
    return std::isfinite(share) ? labelDecimals(100 * share, Decimals) + " %" : kNoFigure;
}

Message shareBandRange(const ShareBand& share, int decimals) {
    return Message("%1 to %2", {labelDecimals(100 * share.low, decimals), labelDecimals(100 * share.high, decimals)});
}

const char* truthKeyOf(const LabelSet& set) { return set.truthIsModelLabelled ? "modelTruth" : "truth"; }
Label knownTruth(const LabelSet& set, std::size_t item) { return set.truth.empty() ? kNoLabel : set.truth[item]; }
const char* labellerSource(const Labeller& worker) { return worker.isModel ? "model-labelled" : "person"; }

const char* itemSource(const ItemResult& item) {
    if (item.answers == 0) return "";
    return item.byModels == 0 ? "people" : item.byModels == item.answers ? "model-labelled" : "partly model-labelled";
}

ReportCell labelNameCell(const LabelResults& results, const std::string& name) {
    const std::string shown = results.shortened(name);
    return shown == name ? ReportCell(name) : ReportCell(name, shown);
}

// A label that differs from a known `truth` is marked.
ReportCell labelClassCell(const LabelResults& results, Label label, Label truth = kNoLabel) {
    if (label == kNoLabel) return {};
    const std::string& name = results.set().classes[label];
    return truth == kNoLabel || label == truth ? labelNameCell(results, name) : ReportCell(name, "✗ " + results.shortened(name));
}

// How often each class was said, the commonest first.
std::string tallyOfVotes(const StudiedLabels& labels, std::uint32_t item) {
    constexpr std::size_t kMaxClasses = 4;
    std::map<Label, int> counts;
    for (const VoteGroups::Entry& vote : labels.votes[item]) ++counts[vote.label];
    std::vector<std::pair<Label, int>> said(counts.begin(), counts.end());
    stableSort(said, std::greater(), &std::pair<Label, int>::second);
    std::string text;
    for (std::size_t i = 0; i < std::min(said.size(), kMaxClasses); ++i)
        text += (i == 0 ? "" : ", ") + std::to_string(said[i].second) + "× “" + labels.set.classes[said[i].first] + "”";
    return said.size() > kMaxClasses ? text + ", …" : text;
}

// The row ends with the accuracies on the first `classColumns` classes.
ReportRow labelWorkerRow(const LabelResults& results, std::uint32_t index, std::size_t classColumns) {
    if (index == kOmittedWorkers) return {ReportCell("...")};
    const Labeller& who = results.set().workers[index];
    const WorkerResult& worker = results.study().workers[index];
    const auto classWithAccuracy = [&](Label label) -> ReportCell {
        if (label == kNoLabel) return {};
        const std::string& name = results.set().classes[label];
        return {name, Message("%1 (%2)", {results.shortened(name), labelPercent(worker.confusion.chance(label, label), 0)})};
    };
    ReportRow row{{who.name, results.workerName(index)},
                  labellerSource(who),
                  worker.answers,
                  worker.judged,
                  worker.right,
                  worker.accuracy.value,
                  {worker.accuracy.low, worker.answers > 0 ? shareBandRange(worker.accuracy, 0) : Message::verbatim(kNoFigure)},
                  worker.accuracy.high,
                  results.study().by(Aggregation::dawidSkene).verdicts.accuracy[index],
                  classWithAccuracy(worker.best),
                  classWithAccuracy(worker.worst),
                  worker.kappa,
                  worker.spammerScore,
                  {flagName(worker.flag), results.flagOf(index)},
                  worker.seconds > 0 ? worker.seconds : NAN};
    row.reserve(row.size() + classColumns);
    for (Label label = 0; label < static_cast<Label>(classColumns); ++label)
        row.emplace_back(worker.confusion.answers(label) >= kLeastShownAnswers ? worker.confusion.chance(label, label) : NAN);
    return row;
}

std::vector<std::uint32_t> allLabelPlaces(std::size_t count) {
    std::vector<std::uint32_t> places(count);
    std::iota(places.begin(), places.end(), 0);
    return places;
}

ReportTable wholeItemTable(const LabelResults& results) {
    return labelItemTable(results, allLabelPlaces(results.set().items.size()));
}

ReportTable wholeWorkerTable(const LabelResults& results) {
    return labelWorkerTable(results, allLabelPlaces(results.set().workers.size()));
}

ReportTable wholeConfusionTable(const LabelResults& results) {
    std::vector<std::pair<std::size_t, const Confusion::Cell*>> cells;
    for (std::size_t worker = 0; worker < results.set().workers.size(); ++worker)
        for (const Confusion::Cell& cell : results.study().workers[worker].confusion.cells) cells.emplace_back(worker, &cell);
    return {
        {{"worker"}, {"source"}, {"class"}, {"said"}, {"answers"}, {"share"}}, cells.size(), [results, cells](std::size_t row) {
            const auto& [worker, cell] = cells[row];
            const LabelSet& set = results.set();
            return ReportRow{set.workers[worker].name,
                             labellerSource(set.workers[worker]),
                             set.classes[cell->truth],
                             set.classes[cell->said],
                             cell->count,
                             results.study().workers[worker].confusion.chance(cell->truth, cell->said)};
        }};
}

ReportTable wholePosteriorTable(const LabelResults& results) {
    std::vector<std::pair<std::size_t, const ClassChance*>> chances;
    for (std::size_t item = 0; item < results.set().items.size(); ++item)
        for (const ClassChance& each : results.study().fit.posteriors[item]) chances.emplace_back(item, &each);
    return {{{"item"}, {"class"}, {"posterior"}}, chances.size(), [results, chances](std::size_t row) {
                const auto& [item, each] = chances[row];
                return ReportRow{results.set().items[item], results.set().classes[each->label], each->chance};
            }};
}

ReportTable wholeAnswerTable(const LabelResults& results) {
    return {{{"item"}, {"worker"}, {"label"}, {"seconds"}, {truthKeyOf(results.set())}, {"source"}},
            results.set().votes.size(),
            [results](std::size_t row) {
                const LabelSet& set = results.set();
                const Vote& vote = set.votes[row];
                return ReportRow{set.items[vote.item],
                                 set.workers[vote.worker].name,
                                 set.classes[vote.label],
                                 vote.seconds > 0 ? vote.seconds : NAN,
                                 labelClassCell(results, knownTruth(set, vote.item)),
                                 labellerSource(set.workers[vote.worker])};
            }};
}

struct NamedLabelTable {
    const char* name;
    ReportTable (*make)(const LabelResults&);
};
constexpr NamedLabelTable kNamedLabelTables[] = {{"items", wholeItemTable},          {"workers", wholeWorkerTable},
                                                 {"confusion", wholeConfusionTable}, {"classes", labelClassTable},
                                                 {"methods", labelMethodTable},      {"posteriors", wholePosteriorTable},
                                                 {"forecast", labelForecastTable},   {"answers", wholeAnswerTable}};

}  // namespace

ReportTable labelMethodTable(const LabelResults& results) {
    const LabelStudy& study = results.study();
    const bool isJudged = study.judged > 0, isWide = !results.inWindow(), hasSpam = study.spam.workers > 0;
    ReportTable table(
        {{"method", Text("method", "label set")},
         {"right", titleIf(isJudged && isWide, Text("right", "label set"))},
         {"errors", titleIf(isJudged, Text("errors", "label set"))},
         {.key = "accuracy", .title = titleIf(isJudged, Text("accuracy")), .format = labelShareFormat<2>, .released = {"Right"}},
         {"", titleIf(isJudged && !isWide, Text("no spammers")), labelShareFormat<2>},
         {.title = titleIf(!isJudged, Text("estimated accuracy")),
          .format = labelShareFormat<1>,
          .released = {"Right, estimated"}},
         {"unlikeMajority", titleIf(!isJudged || isWide, Text("unlike majority"))},
         {"errorsWithoutSpammers", titleIf(isJudged && hasSpam && isWide, Text("errors without spammers"))},
         {"changedWithoutSpammers", titleIf(hasSpam && isWide, Text("labels changed without spammers"))}});
    const auto ifJudged = [&](std::uint32_t count) { return isJudged ? ReportCell(count) : ReportCell(); };
    for (std::size_t index = 0; index < study.methods.size(); ++index) {
        const Aggregation method = kAggregations[index];
        const std::uint32_t right = study.methods[index].right, rightWithout = study.spam.rightWithout[index];
        table.add({{aggregationName(method), results.methodName(method)},
                   ifJudged(right),
                   ifJudged(study.judged - right),
                   1.0 * right / study.judged,
                   hasSpam ? 1.0 * rightWithout / study.judged : NAN,
                   results.forecast ? results.forecast->points[results.forecast->now].accuracy[index].value : NAN,
                   study.unlikeMajority(method).size(),
                   ifJudged(study.judged - rightWithout),
                   study.spam.changed[index]});
    }
    return table;
}

ReportTable labelClassTable(const LabelResults& results) {
    return {{{"class", kLabelClassTitle},
             {"share", Text("share by dawid-skene"), decimalFormat<4>},
             {"accuracy", Text("answers right"), labelShareFormat<1>},
             {"takenFor", Text("most confused with")}},
            results.set().classes.size(),
            [results](std::size_t row) {
                const auto label = static_cast<Label>(row);
                const Confusion& confusion = results.study().confusion;
                const Confusion::Cell error = confusion.commonestError(label);
                const ReportCell takenFor = labelClassCell(results, error.said);
                return ReportRow{labelClassCell(results, label), results.study().fit.shares[label],
                                 confusion.chance(label, label),
                                 error.count >= kLeastShownAnswers ? takenFor : ReportCell(takenFor.value(), kNoFigure)};
            }};
}

ReportTable labelWorkerTable(const LabelResults& results, const std::vector<std::uint32_t>& workers) {
    const std::vector<std::string>& classes = results.set().classes;
    const bool hasManyClasses = classes.size() > kMaxTerminalClassColumns;
    std::vector<ReportColumn> columns{
        {.key = "worker", .title = kLabelWorkerTitle, .released = {.place = 1}},
        {"source"},
        {.key = "answers", .title = Text("answers"), .released = {.place = 3}},
        {"judged"},
        {"right"},
        {.key = "accuracy", .title = Text("accuracy"), .format = labelShareFormat<1>, .released = {"Right", 4}},
        {.key = "low", .title = Text("95 % interval"), .released = {"At least, 95 %", 5}},
        {"high"},
        {"estimatedAccuracy"},
        {"bestOn", titleIf(hasManyClasses, Text("best on"))},
        {"worstOn", titleIf(hasManyClasses, Text("worst on"))},
        {.key = "kappa", .title = Text("Cohen's kappa"), .format = decimalFormat<2>, .released = {"Cohen's κ", 6}},
        {"spammerScore", Text("Raykar-Yu"), decimalFormat<2>},
        {.key = "flag", .title = Text("flag", "label set"), .released = {.place = 2}},
        {.key = "seconds",
         .title = titleIf(results.inWindow(), Text("time per answer")),
         .format = seconds,
         .unit = "s",
         .released = {"An answer takes", 7}}};
    const std::size_t classColumns = hasManyClasses && !results.inWindow() ? 0 : std::min(classes.size(), kMaxClassColumns);
    for (std::size_t label = 0; label < classColumns; ++label)
        columns.push_back({.title = Message(Text("on %1", "a class"), {results.shortened(classes[label])}),
                           .format = labelShareFormat<0>,
                           .released = {"Right on " + results.shortened(classes[label]), 8}});
    return {std::move(columns), workers.size(),
            [results, workers, classColumns](std::size_t row) { return labelWorkerRow(results, workers[row], classColumns); }};
}

ReportTable labelItemTable(const LabelResults& results, const std::vector<std::uint32_t>& items) {
    const bool isWide = !results.inWindow();
    const Message truthTitle("%select{truth|model-labelled truth}1", {results.set().truthIsModelLabelled});
    std::vector<ReportColumn> columns{
        {.key = "item", .title = isWide ? Text("item") : Text("hard items"), .released = {.place = 1}},
        {kAggregationKeys[0], results.methodName(Aggregation::majority)},
        {kAggregationKeys[1], titleIf(isWide, results.methodName(Aggregation::weighted))},
        {kAggregationKeys[2], results.methodName(Aggregation::dawidSkene)},
        {"posterior", titleIf(isWide, Text("posterior")), decimalFormat<3>},
        {.key = truthKeyOf(results.set()),
         .title = titleIf(!isWide || results.study().judged > 0, truthTitle),
         .released = {results.set().truthIsModelLabelled ? "Truth, model-labelled" : "Truth", 3}},
        {"answers", titleIf(isWide, Text("answers"))},
        {.key = "agreement", .title = Text("agreement", "label set"), .format = labelShareFormat<0>, .released = {.place = 2}},
        {"source"},
        {.title = titleIf(!isWide, Text("answers given")), .released = {"What was said"}},
        {.title = titleIf(results.study().modelAnswers > 0, Text("model-labelled answers")), .released = {"Model-labelled"}}};
    return {std::move(columns), items.size(), [results, items](std::size_t row) {
                const std::uint32_t item = items[row];
                const LabelStudy& study = results.study();
                const ItemResult& result = study.items[item];
                const Label truth = knownTruth(results.set(), item);
                const auto verdict = [&](Aggregation method) {
                    return labelClassCell(results, study.by(method).verdicts.labels[item], truth);
                };
                return ReportRow{labelNameCell(results, results.set().items[item]),
                                 verdict(Aggregation::majority),
                                 verdict(Aggregation::weighted),
                                 verdict(Aggregation::dawidSkene),
                                 study.by(Aggregation::dawidSkene).verdicts.confidence[item],
                                 labelClassCell(results, truth),
                                 result.answers,
                                 result.agreement,
                                 itemSource(result),
                                 results.inWindow() ? tallyOfVotes(*results.labels, item) : std::string(),
                                 result.byModels};
            }};
}

ReportTable labelForecastTable(const LabelResults& results) {
    assert(results.forecast);
    const LabelForecast& forecast = *results.forecast;
    ReportTable table({{.key = "answersPerItem",
                        .title = Text("answers per item"),
                        .format = decimalFormat<1>,
                        .released = {"Answers an item", 1}},
                       {"more"},
                       {.key = "price", .title = Text("further cost"), .released = {.place = 2}},
                       {"measured", Text("from", "label forecast")}});
    for (std::size_t method = 0; method < std::size(kAggregations); ++method) {
        const std::string key = kAggregationKeys[method];
        table.columns.insert(table.columns.end(),
                             {{.key = key, .title = results.methodName(kAggregations[method]), .released = {.place = 3}},
                              {key + "Low"},
                              {key + "High"}});
    }
    for (const ForecastPoint& point : forecast.points) {
        const bool isNow = &point == &forecast.points[forecast.now];
        const std::string sign = isNow ? "" : point.price > 0 ? "+" : "-";
        ReportRow row{point.answersPerItem,
                      point.more,
                      {point.price * results.priceScale, sign + results.money(isNow ? 0 : std::abs(point.price))},
                      {point.measured, Message("%select{the fit|the answers}1", {point.measured})}};
        for (const ShareBand& accuracy : point.accuracy) {
            const Message percent = labelPercent(accuracy.value);
            row.emplace_back(accuracy.value,
                             isNow && point.measured ? percent : Message("%1 (%2)", {percent, shareBandRange(accuracy, 1)}));
            row.insert(row.end(), {accuracy.low, accuracy.high});
        }
        table.add(std::move(row));
    }
    return table;
}

ReportTable workerConfusionTable(const LabelResults& results, std::uint32_t worker) {
    const Confusion& confusion = results.study().workers[worker].confusion;
    const std::vector<std::string>& classes = results.set().classes;
    if (classes.size() > kMaxMatrixColumns) {
        ReportTable list({{"", kLabelClassTitle}, {"", Text("says", "a class")}, {"", Text("share"), decimalFormat<3>}});
        for (const Confusion::Cell& cell : confusion.cells)
            if (cell.count >= kLeastShownAnswers)
                list.add({labelClassCell(results, cell.truth), labelClassCell(results, cell.said),
                          confusion.chance(cell.truth, cell.said)});
        return list;
    }
    ReportTable matrix;
    matrix.columns.push_back({"", kLabelClassTitle});
    for (Label truth = 0; truth < static_cast<Label>(classes.size()); ++truth) {
        matrix.columns.push_back(
            {"", Message(Text("says %1", "a class"), {results.shortened(classes[truth])}), decimalFormat<3>});
        ReportRow row{labelClassCell(results, truth)};
        for (Label said = 0; said < static_cast<Label>(classes.size()); ++said) row.emplace_back(confusion.chance(truth, said));
        matrix.add(std::move(row));
    }
    return matrix;
}

ReportTable itemVoteTable(const LabelResults& results, std::uint32_t item) {
    return {{{"", kLabelWorkerTitle},
             {"", Message(Text("on %1", "an item"), {results.set().items[item]})},
             {"", Text("overall", "label set"), labelShareFormat<0>}},
            results.labels->votes[item].size(),
            [results, item](std::size_t row) {
                const VoteGroups::Entry vote = results.labels->votes[item][row];
                return ReportRow{{results.set().workers[vote.other].name, results.flaggedWorkerName(vote.other)},
                                 labelClassCell(results, vote.label),
                                 results.study().workers[vote.other].accuracy.value};
            }};
}

std::vector<std::string> labelTableNames() {
    std::vector<std::string> names;
    for (const NamedLabelTable& table : kNamedLabelTables) names.emplace_back(table.name);
    return names;
}

ReportTable labelTableNamed(const LabelResults& results, std::string_view name) {
    const auto* found = ranges::find(kNamedLabelTables, name, &NamedLabelTable::name);
    assert(found != std::end(kNamedLabelTables));
    return found->make(results);
}

}  // namespace loom
