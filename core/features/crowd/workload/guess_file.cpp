#include "core/features/crowd/workload/guess_file.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/base/typed_text.h"
#include "core/features/crowd/workload/label_draft.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/table/sheet_numbers.h"
#include "core/features/readers/table/sheet_rows.h"
#include "core/import/importer.h"
#include "core/import/log_importer.h"

namespace loom {
namespace {

constexpr std::size_t kMaxGuessedItems = 4'000'000;

using StatedConfidences = std::vector<std::optional<double>>;  // one entry per item

// Column indices; npos if the table lacks the column.
struct GuessColumns {
    std::size_t item, guess, confidence, truth, worker;
};

// Beside a prediction, `label` is the truth.
GuessColumns guessColumnsOf(const std::vector<std::string>& heading) {
    enum Field : std::uint8_t { item, label, predicted, confidence, truth, worker };
    static constexpr ColumnDef kColumns[]{
        {" item itemid id image file filename name task 条目 "},
        {" label class 标签 类别 "},
        {" prediction predicted predictedlabel predictedclass pred predlabel predclass ypred guess 预测 "},
        {" confidence conf probability proba prob maxprob score yscore 置信度 "},
        {" truth groundtruth true truelabel ytrue gold actual target 真值 "},
        {" worker workerid annotator annotatorid rater labeller labeler coder user 标注者 "}};
    const std::vector<MatchedColumn> found = matchColumns(heading, kColumns, {.unitMarks = "([%"}).columns;
    const bool predicts = found[predicted].index != std::string::npos;
    return {.item = found[item].index,
            .guess = found[predicts ? predicted : label].index,
            .confidence = found[confidence].index,
            .truth = found[predicts && found[truth].index == std::string::npos ? label : truth].index,
            .worker = found[worker].index};
}

bool isGuessHeading(const std::vector<std::string>& heading) {
    const GuessColumns columns = guessColumnsOf(heading);
    return columns.guess < heading.size() && columns.confidence < heading.size() && columns.worker >= heading.size();
}

const std::string& guessCell(const SheetRows& rows, std::size_t column) {
    static const std::string none;
    return column < rows.cells().size() ? rows.cells()[column] : none;
}

// The rows behind the heading, at which `rows` stands, as the votes of one worker, with the confidence of each item.
Status readGuesses(SheetRows rows, LabelDraft& draft, StatedConfidences& confidences) {
    const GuessColumns columns = guessColumnsOf(rows.cells());
    const std::string unit = plainTyped(rows.cells()[columns.confidence]).find('%') == std::string::npos ? "" : "%";
    SheetNumbers numbers(rows.separator());
    for (SheetRows ahead = rows; ahead.next();) numbers.learn(guessCell(ahead, columns.confidence));
    const auto refuse = [&rows](const Message& cause) { return failureAt(std::to_string(rows.line()), cause); };
    while (rows.next()) {
        const std::string &name = guessCell(rows, columns.item), &guess = guessCell(rows, columns.guess);
        if (guess.empty() && guessCell(rows, columns.truth).empty()) continue;  // a note, or a row of units
        const std::uint32_t item = draft.item(name.empty() ? "row " + std::to_string(confidences.size() + 1) : name);
        if (item < confidences.size())
            return refuse(Message("the item '%1' has a prediction already; give each one row", {name.substr(0, 40)}));
        draft.addVote(item, "model", guess);
        draft.addTruth(item, guessCell(rows, columns.truth));
        if (item >= kMaxGuessedItems || draft.hasTooManyLabels())
            return refuse(Message("at most %1 items of %2 classes are accepted", {kMaxGuessedItems, kNoLabel - 1}));
        const std::string& cell = guessCell(rows, columns.confidence);
        std::optional<double>& stated = confidences.emplace_back();
        if (statesNothing(cell)) continue;
        const Result<double> confidence = numbers.read(cell, unit, Dimension::number);
        if (!confidence || *confidence > 1 + 1e-6)
            return refuse(Message("the confidence '%1' is not a probability; write it as 0.93 or 93%", {cell.substr(0, 40)}));
        stated = *confidence;
    }
    if (rows.endsInsideQuotes()) return refuse(Message("a quotation mark is never closed"));
    return Done{};
}

// Draws a truth as if the model were calibrated, and all its mistakes equally likely.
Label truthBehindGuess(const ModelGuess& guess, std::size_t item, std::size_t classes) {
    RandomStream random(1, Purpose::items, item);
    if (guess.label == kNoLabel) return static_cast<Label>(random.below(classes));
    if (random.uniform() < guess.confidence) return guess.label;
    return static_cast<Label>((guess.label + 1 + random.below(classes - 1)) % classes);
}

// Classifiers of two classes often state the probability of one of them, whichever they predict. That shows as numbers up to a
// half for all guesses of the other class, and from a half on for its own.
void turnScoresOfOneClass(LabelSet& set, StatedConfidences& confidences) {
    if (set.classes.size() != 2) return;
    std::array<bool, 2> below{}, above{};
    for (const Vote& vote : set.votes) {
        const double score = confidences[vote.item].value_or(0.5);
        below[vote.label] = below[vote.label] || score < 0.5;
        above[vote.label] = above[vote.label] || score > 0.5;
    }
    const std::size_t scored = below[0] ? 1 : 0, other = 1 - scored;
    if (below[scored] || above[other] || !below[other]) {
        if (below[0] || below[1])
            set.warnings.push_back(
                Message("of two classes, some confidences are below 0.5; each is taken as the probability of its row's label"));
        return;
    }
    for (const Vote& vote : set.votes)
        if (std::optional<double>& score = confidences[vote.item]; score && vote.label == other) score = 1 - *score;
    set.warnings.push_back(Message(
        "the confidences are read as probabilities of the class '%1', because none is above 0.5 where the other is predicted",
        {set.classes[scored].substr(0, 40)}));
}

GuessTable tableOfGuesses(LabelSet set, const StatedConfidences& confidences) {
    ModelLabels model{"the table's model", std::vector<ModelGuess>(set.items.size())};
    for (const Vote& vote : set.votes)
        model.guesses[vote.item] = {vote.label, std::min(confidences[vote.item].value_or(0), kMaxConfidence)};
    GuessTable table{{.classes = std::move(set.classes), .items = {}}, std::move(set.warnings)};
    set.truth.resize(set.items.size(), kNoLabel);
    if (const auto drawn = ranges::count(set.truth, kNoLabel); drawn > 0)
        table.warnings.push_back(Message(
            "the truth of %1 of %2 items is not given; it is drawn as if the model were right as often as its confidence says",
            {drawn, set.items.size()}));
    for (std::size_t item = 0; item < set.items.size(); ++item) {
        if (set.truth[item] == kNoLabel) set.truth[item] = truthBehindGuess(model.guesses[item], item, table.job.classes.size());
        table.job.items.push_back({std::move(set.items[item]), set.truth[item]});
    }
    table.job.models.push_back(std::move(model));
    return table;
}

}  // namespace

bool isGuessTable(std::string_view content) { return findHeadingRow(startOfSheet(content), isGuessHeading).has_value(); }

bool isGuessFile(const std::string& path) {
    const std::string beginning = readBeginning(path);
    return isGuessTable(beginning) && importerOf(beginning) == nullptr;
}

Result<GuessTable> parseGuessTable(std::string_view content) {
    std::string decoded;
    const Result<std::string_view> text = sheetAsUtf8(content, guessEncoding(content), decoded);
    if (!text) return text.error();
    const std::optional<SheetRows> heading = findHeadingRow(*text, isGuessHeading);
    if (!heading) return failureAt("1", "a table of predictions has the heading item,label,confidence, and perhaps truth");
    LabelDraft draft;
    StatedConfidences confidences;
    if (const Status read = readGuesses(*heading, draft, confidences); !read) return read.error();
    Result<LabelSet> set = draft.build();
    if (!set) return set.error();
    if (set->classes.size() < 2) return failure("the predictions and truths name only one class");
    turnScoresOfOneClass(*set, confidences);
    return tableOfGuesses(std::move(*set), confidences);
}

}  // namespace loom
