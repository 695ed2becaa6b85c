#include "core/features/crowd/workload/label_heading.h"

#include <algorithm>
#include <array>
#include <tuple>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/table/text_table.h"
#include "core/import/foreign_kind.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

using LabelTitles = std::vector<std::string>;
constexpr std::size_t kNoLabelColumn = LabelHeading::kNone;
constexpr int kRowsAboveLabels = 20;
constexpr std::size_t kRowsToTellWorkersFromItems = 200'000;

// Only letters and digits count, also those in brackets.
constexpr TitleSyntax kLabelTitleSyntax{.punctuation = R"(!"#$%&'()*+,-./:;<=>?@[\]^_`{|}~)", .unitMarks = ""};

// "image", "image_id" and "Image URL" rank alike. The labels take no such ending, as "answer_id" is no answer.
constexpr ColumnDef labelSetColumn(std::string_view synonyms) {
    return {.synonyms = synonyms, .endings = " id ids name no number index idx url path 编号 号 名 "};
}

// Among the synonyms are the titles of
// Mechanical Turk's batch results (HITId, WorkerId, WorkTimeInSeconds), Figure Eight's full reports (_unit_id, _worker_id),
// Toloka (ASSIGNMENT:worker_id), Label Studio (id, annotator, lead_time), Zheng et al. 2017 (question, worker, answer, truth) and
// Snow et al. 2008 (orig_id, !amt_worker_ids, response, gold).
constexpr ColumnDef kWorkerTitles = labelSetColumn(
    " worker amtworker assignmentworker annotator rater labeler labeller coder judge observer reviewer grader assessor"
    " performer contributor turker voter completedby person participant student user reader doctor 标注员 标注者 标注人"
    " 标注人员 工人 工作者 评分员 评分者 评分人 评审 用户 人员 ");
constexpr ColumnDef kItemTitles = labelSetColumn(
    " item hit unit orig question task example instance sample image img picture photo patient case object subject"
    " document doc tweet id sentence text file url 条目 题目 问题 题 任务 样本 图片 图像 项目 数据 编号 文本 ");
constexpr ColumnDef kLabelTitles{
    " label workerlabel answer response annotation judgment judgement vote choice rating class category diagnosis grade"
    " score labelid labelname classid classname categoryid sentiment 标签 标注 标注结果 答案 回答 类别 分类 评分 "};
constexpr ColumnDef kTruthTitles = labelSetColumn(
    " truth groundtruth gold gt truelabel truthlabel goldlabel goldenlabel gtlabel groundtruthlabel trueclass trueanswer"
    " goldanswer correctanswer correctlabel goldstandard expertlabel referencelabel reference actual 真值 真实标签"
    " 真实类别 标准答案 正确答案 金标准 ");
constexpr ColumnDef kModelTruthTitles = labelSetColumn(" modeltruth silver silverlabel pseudolabel 模型真值 伪标签 ");
constexpr ColumnDef kSecondsTitles =
    labelSetColumn(" seconds worktimeinseconds leadtime duration durations responsetime timespent times time 耗时 用时 秒 ");
constexpr ColumnDef kLabelStudioTitles = labelSetColumn(" annotationid createdat updatedat leadtime agreement ");
constexpr ColumnDef kModelTitles = labelSetColumn(" ismodel model workertype annotatortype kind source type 模型 来源 类型 ");

bool isTitleOf(std::string_view title, const ColumnDef& def) {
    return ColumnTitle(title, kLabelTitleSyntax).match(def).has_value();
}

// Hands out each column of a row of titles once.
class LabelTitleRow {
public:
    explicit LabelTitleRow(const LabelTitles& titles) : titles_(titles), taken_(titles.size()) {
        for (const std::string& title : titles) parsed_.emplace_back(title, kLabelTitleSyntax);
    }

    std::size_t take(std::size_t column) {
        if (column < taken_.size()) taken_[column] = true;
        return column;
    }
    // Takes a column by its title or its number from 1.
    std::size_t takeNamed(const std::string& name) {
        if (name.empty()) return kNoLabelColumn;
        const std::size_t titled = placeOfTitle(titles_, {name});
        const std::uint64_t number = wholeNumber(name).value_or(0);
        return take(titled == kNoLabelColumn && number >= 1 && number <= titles_.size() ? number - 1 : titled);
    }
    // The title may stand behind `prefix`.
    std::size_t takeBest(const ColumnDef& def, std::string_view prefix = {}) {
        std::size_t best = kNoLabelColumn, bestRank = std::string_view::npos;
        for (const std::size_t column : free()) {
            const std::string& key = parsed_[column].key();
            const std::optional<TitleMatch> found = !prefix.empty() && key.starts_with(prefix)
                                                        ? ColumnTitle(key.substr(prefix.size()), kLabelTitleSyntax).match(def)
                                                        : parsed_[column].match(def);
            if (found && found->rank < bestRank) std::tie(best, bestRank) = std::pair(column, found->rank);
        }
        return take(best);
    }
    [[nodiscard]] std::vector<std::size_t> free(std::string_view prefix = {}) const {
        std::vector<std::size_t> columns;
        for (std::size_t column = 0; column < titles_.size(); ++column)
            if (!taken_[column] && !titles_[column].empty() && titles_[column].starts_with(prefix)) columns.push_back(column);
        return columns;
    }
    // Finds titles such as "rater1", "Annotator B".
    [[nodiscard]] std::vector<std::size_t> numberedWorkers() const {
        std::vector<std::size_t> columns = free();
        ranges::erase_if(columns, [&](std::size_t column) {
            const std::string& letters = parsed_[column].key();
            const std::size_t word = std::min(letters.find_last_not_of("0123456789") + 1, letters.size() - 1);
            return letters.empty() || letters.ends_with('s') || !isTitleOf(letters.substr(0, word), kWorkerTitles);
        });
        return columns;
    }
    [[nodiscard]] bool has(std::string_view title) const { return placeOfTitle(titles_, {title}) != kNoLabelColumn; }
    [[nodiscard]] bool isOfLabelStudio() const { return has("annotation_id") && has("lead_time"); }

private:
    const LabelTitles& titles_;
    std::vector<ColumnTitle> parsed_;
    std::vector<bool> taken_;
};

std::string quotedTitles(const LabelTitles& titles) { return joinTexts(titles, ", ", shown).substr(0, 600); }

// The fields of a job's own form: "Answer.X" of Mechanical Turk, "OUTPUT:X" of Toloka, and what Figure Eight (with a "_" in
// front) and Label Studio do not write themselves.
std::size_t takeFormField(LabelTitleRow& row, LabelHeading& heading) {
    std::vector<std::size_t> fields = row.free("Answer.");
    if (fields.empty()) fields = row.free("OUTPUT:");
    if (fields.empty() && row.has("_unit_id")) {
        fields = row.free();
        ranges::erase_if(fields, [&](std::size_t column) { return heading.titles[column].starts_with('_'); });
    }
    if (fields.empty() && row.isOfLabelStudio()) {
        fields = row.free();
        ranges::erase_if(fields, [&](std::size_t column) {
            return ColumnTitle(heading.titles[column], kLabelTitleSyntax)
                .match(std::array{kLabelStudioTitles, kItemTitles, kTruthTitles})
                .has_value();
        });
    }
    if (fields.empty()) return kNoLabelColumn;
    const auto likely = ranges::find_if(fields, [&](std::size_t column) {
        const std::vector<std::string> parts = wordsOfTitle(heading.titles[column]);
        return row.has(heading.titles[column] + "_gold") || (!parts.empty() && isTitleOf(parts.back(), kLabelTitles));
    });
    const std::size_t field = likely != fields.end() ? *likely : fields.front();
    if (fields.size() > 1)
        heading.notes.push_back(
            Message("the labels are read from the column %1; --label names another", {shown(heading.titles[field])}));
    return row.take(field);
}

void takeTruthColumn(LabelTitleRow& row, LabelHeading& heading) {
    if (heading.truth == kNoLabelColumn && heading.label != kNoLabelColumn) {
        const std::string& label = heading.titles[heading.label];
        heading.truth = row.takeNamed(label.starts_with("OUTPUT:") ? "GOLDEN:" + label.substr(7) : label + "_gold");
    }
    if (heading.truth == kNoLabelColumn) heading.truth = row.takeBest(kTruthTitles, "input");
    if (heading.truth == kNoLabelColumn) heading.truth = row.takeBest(kModelTruthTitles);
    heading.truthIsModelLabelled = heading.truth != kNoLabelColumn && isTitleOf(heading.titles[heading.truth], kModelTruthTitles);
}

void takeItemColumns(LabelTitleRow& row, LabelHeading& heading) {
    if (heading.item.empty()) heading.item = row.free("INPUT:");
    if (heading.item.empty()) heading.item = {row.isOfLabelStudio() ? row.takeNamed("id") : kNoLabelColumn};
    if (heading.item.front() == kNoLabelColumn) heading.item = {row.takeBest(kItemTitles)};
    std::erase(heading.item, kNoLabelColumn);
}

// Columns titled as numbered workers; with `guess` any that say nothing else.
void takeWideColumns(LabelTitleRow& row, LabelHeading& heading, bool guess) {
    heading.workers = row.numberedWorkers();
    if (heading.workers.size() >= 2 && (!guess || heading.workers.size() == row.free().size())) return;
    heading.workers.clear();
    if (!guess) return;
    while (row.takeBest(kItemTitles) != kNoLabelColumn) {
    }
    heading.workers = row.free();
    heading.isGuessedWide = true;
}

// With `guess`, titles that are not known get the roles that are left.
LabelHeading headingOfTitles(const LabelTitles& titles, const LabelFileOptions& options, bool guess) {
    LabelHeading heading{SheetRows({}, ','), titles};
    LabelTitleRow row(titles);
    if (!options.item.empty()) heading.item = {row.takeNamed(options.item)};
    heading.worker = row.takeNamed(options.worker);
    heading.label = row.takeNamed(options.label);
    heading.truth = row.takeNamed(options.truth);
    takeItemColumns(row, heading);
    if (!options.wide && options.worker.empty()) heading.worker = row.takeBest(kWorkerTitles);
    if (!options.wide && options.label.empty()) heading.label = takeFormField(row, heading);
    if (!options.wide && options.label.empty() && heading.label == kNoLabelColumn) heading.label = row.takeBest(kLabelTitles);
    takeTruthColumn(row, heading);
    if (heading.worker == kNoLabelColumn && heading.label == kNoLabelColumn) {
        if (guess && heading.item.empty() && titles.front().empty()) heading.item = {0};  // as pandas and R write an index
        takeWideColumns(row, heading, guess && (options.wide || !heading.item.empty()));
        heading.isGuessedWide = heading.isGuessedWide && !options.wide;
        return heading;
    }
    heading.seconds = row.takeBest(kSecondsTitles);
    heading.model = row.takeBest(kModelTitles);
    const std::vector<std::size_t> left = row.free();
    if (!guess || left.size() != 1 ||
        heading.item.empty() + (heading.worker == kNoLabelColumn) + (heading.label == kNoLabelColumn) != 1)
        return heading;
    const int role = heading.item.empty() ? 0 : heading.worker == kNoLabelColumn ? 1 : 2;
    (heading.item.empty()               ? heading.item.emplace_back()
     : heading.worker == kNoLabelColumn ? heading.worker
                                        : heading.label) = left.front();
    heading.notes.push_back(
        Message("the column %1 is taken for the %select{items|workers|labels}2", {shown(titles[left.front()]), role}));
    return heading;
}

bool namesAllLabelColumns(const LabelHeading& heading) {
    return heading.workers.size() >= 2 ||
           (!heading.item.empty() && heading.worker != kNoLabelColumn && heading.label != kNoLabelColumn);
}

// Positions a reader before the first row of the table, using the separator that gives the most cells, or else blanks.
SheetRows rowsOfLabelTable(std::string_view text) {
    SheetRows best(text, ' ');
    std::size_t most = 1;
    for (const char separator : {',', '\t', ';', '|'}) {
        SheetRows before(text, separator), rows = before;
        for (int row = 0; rows.next() && row < kRowsAboveLabels && rows.cells().size() == 1; ++row) before = rows;
        if (rows.cells().size() > most) std::tie(best, most) = std::pair(before, rows.cells().size());
    }
    return best;
}

// A title does not come again in its column, and is no number.
bool beginsWithLabel(SheetRows rows, std::size_t column) {
    if (!rows.next() || column >= rows.cells().size()) return false;
    const std::string first = rows.cells()[column];
    for (std::size_t row = 0; row < kRowsToTellWorkersFromItems && !isNumber(first) && rows.next(); ++row)
        if (column < rows.cells().size() && rows.cells()[column] == first) return true;
    return isNumber(first);
}

bool hasMoreNamesInFirstColumn(SheetRows rows) {
    TextTable first, second;
    for (std::size_t row = 0; row < kRowsToTellWorkersFromItems && rows.next(); ++row) {
        first.number(rows.cells().front());
        if (rows.cells().size() > 1) second.number(rows.cells()[1]);
    }
    return first.size() > second.size();
}

// Two columns of names, the label and perhaps the truth, unless the options give numbers. The more numerous names are the items.
std::optional<LabelHeading> headingOfBareRows(const SheetRows& rows, std::size_t width, const LabelFileOptions& options) {
    const auto column = [](const std::string& name, std::size_t usual) {
        return static_cast<std::size_t>(wholeNumber(name).value_or(usual + 1) - 1);
    };
    LabelHeading heading{rows};
    heading.label = column(options.label, 2);
    if (options.wide || (width > 4 && options.label.empty()) || !beginsWithLabel(rows, heading.label)) return std::nullopt;
    const bool itemsFirst = !options.worker.empty() ? column(options.worker, 0) != 0
                            : !options.item.empty() ? column(options.item, 0) == 0
                                                    : hasMoreNamesInFirstColumn(rows);
    heading.item = {column(options.item, itemsFirst ? 0 : 1)};
    heading.worker = column(options.worker, itemsFirst ? 1 : 0);
    heading.truth = column(options.truth, options.label.empty() ? 3 : kNoLabelColumn);
    if (options.worker.empty() && options.item.empty())
        heading.notes.push_back(
            Message("there is no heading: the columns are taken for %select{worker, item|item, worker}1, label%select{|, "
                    "truth}2; --worker and --item take their numbers",
                    {itemsFirst, width > 3}));
    return heading;
}

Status checkNamedColumns(const LabelTitles& titles, const LabelFileOptions& options) {
    LabelTitleRow row(titles);
    std::vector<std::size_t> columns;
    for (const std::string* name : {&options.worker, &options.item, &options.label, &options.truth}) {
        if (name->empty()) continue;
        const std::size_t column = row.takeNamed(*name);
        if (column == kNoLabelColumn) return failure(unknownWord(Message("column"), *name, titles));
        if (ranges::count(columns, column) > 0) return failure("the column %1 is named for two things", {shown(*name)});
        columns.push_back(column);
    }
    return Done{};
}

Error missingLabelColumns(const LabelHeading& heading, std::size_t line) {
    LabelTitles missing;
    if (heading.worker == kNoLabelColumn) missing.emplace_back("worker");
    if (heading.item.empty()) missing.emplace_back("item");
    if (heading.label == kNoLabelColumn) missing.emplace_back("label");
    return failureAt(
        std::to_string(line), "no column for the %1 among %2; name it with --%3, or give --wide if each worker has a column",
        {joinMessages(verbatim(missing), Text("%1, the %2")), quotedTitles(heading.titles), joinTexts(missing, ", --")});
}

}  // namespace

bool isLabelHeading(const std::vector<std::string>& titles) { return namesAllLabelColumns(headingOfTitles(titles, {}, false)); }

bool isTruthHeading(const std::vector<std::string>& titles) {
    LabelTitleRow row(titles);
    return row.takeBest(kItemTitles) != kNoLabelColumn && row.takeBest(kTruthTitles) != kNoLabelColumn;
}

Result<LabelHeading> findLabelHeading(std::string_view text, const LabelFileOptions& options) {
    const std::optional<SheetRows> known = findHeadingRow(text, isLabelHeading);
    if (const Message kind = known ? Message() : foreignKind(text); !kind.empty())
        return failure("no table of labels: this is %1", {kind});
    const SheetRows start = rowsOfLabelTable(text);
    SheetRows rows = known.value_or(start);
    if ((!known && !rows.next()) || rows.cells().size() < 2)
        return failure("no table of labels: it needs the columns 'worker', 'item' and 'label', and may have 'truth'");
    if (const Status named = checkNamedColumns(rows.cells(), options); !named) return named.error();
    const bool byNumbers = wholeNumber(options.worker) && wholeNumber(options.item) && wholeNumber(options.label);
    LabelHeading heading = headingOfTitles(rows.cells(), options, !known || options.wide);
    if ((!known && headingOfTitles(rows.cells(), {}, true).workers.empty()) || byNumbers)
        if (std::optional<LabelHeading> bare = headingOfBareRows(start, rows.cells().size(), options)) return std::move(*bare);
    if (!namesAllLabelColumns(heading)) return missingLabelColumns(heading, rows.line());
    if (heading.isGuessedWide) heading.notes.push_back(Message("each row is taken for an item, and each column for a worker"));
    heading.rows = rows;
    return heading;
}

Result<LabelHeading> findTruthHeading(std::string_view text, const LabelFileOptions& options) {
    const SheetRows start = rowsOfLabelTable(text);
    LabelHeading heading{findHeadingRow(text, isTruthHeading).value_or(start)};
    if (!isTruthHeading(heading.rows.cells())) heading.rows.next();
    heading.titles = heading.rows.cells();
    LabelTitleRow row(heading.titles);
    heading.item = {wholeNumber(options.item) ? kNoLabelColumn : row.takeNamed(options.item)};
    takeItemColumns(row, heading);
    takeTruthColumn(row, heading);
    if (heading.truth == kNoLabelColumn) heading.truth = row.takeBest(kLabelTitles);
    if (!heading.item.empty() && heading.truth != kNoLabelColumn) return heading;
    if (heading.titles.size() != 2) return failure("a table of truths needs the columns 'item' and 'truth'");
    const bool titled = !heading.item.empty() || heading.truth != kNoLabelColumn;
    const bool itemLast = heading.truth == 0 || (!heading.item.empty() && heading.item.front() == 1);
    heading.item = {itemLast ? 1U : 0U};
    heading.truth = itemLast ? 0 : 1;
    if (!titled) std::tie(heading.rows, heading.titles) = std::pair(start, LabelTitles());
    return heading;
}

}  // namespace loom
