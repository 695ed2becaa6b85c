#include "core/features/crowd/workload/label_file.h"

#include <algorithm>

#include "core/base/function.h"
#include "core/base/nearest.h"
#include "core/base/typed_text.h"
#include "core/features/crowd/workload/label_draft.h"
#include "core/features/crowd/workload/label_heading.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/workbook.h"
#include "core/import/importer.h"
#include "core/import/log_importer.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

constexpr double kLongestAnswerSeconds = 7 * 86'400;  // a larger value is a date, and not a duration

// The rows below a heading, without comments and repeated headings.
class LabelRows {
public:
    explicit LabelRows(const LabelHeading& heading) : heading_(heading), rows_(heading.rows) {}

    // Returns false at the end of the table or on an error.
    bool next() {
        while (status_ && rows_.next()) {
            const std::vector<std::string>& cells = rows_.cells();
            if (rows_.endsInsideQuotes()) return fail(Message("a quotation mark is not closed"));
            if (cells == heading_.titles || (cells.size() == 1 && cells.front().starts_with('#'))) continue;
            if (!heading_.titles.empty() && !cell(heading_.titles.size()).empty())
                return fail(Message("the row has more cells than the heading; put a cell with separators in quotation marks"));
            ++count_;
            return true;
        }
        return false;
    }
    bool fail(Message cause) {
        status_ = failureAt(std::to_string(rows_.line()), std::move(cause));
        return false;
    }
    [[nodiscard]] const Status& status() const { return status_; }
    [[nodiscard]] std::size_t line() const { return rows_.line(); }
    [[nodiscard]] std::string_view cell(std::size_t column) const {
        return column < rows_.cells().size() ? rows_.cells()[column] : std::string_view();
    }
    // The result is valid until the next row.
    std::string_view item() {
        if (heading_.item.size() == 1) return cell(heading_.item.front());
        item_ = heading_.item.empty() ? std::to_string(count_) : "";
        for (const std::size_t column : heading_.item)
            if (!cell(column).empty()) item_.append(item_.empty() ? "" : " | ").append(cell(column));
        return item_;
    }

private:
    const LabelHeading& heading_;
    SheetRows rows_;
    Status status_ = Done{};
    std::size_t count_ = 0;
    std::string item_;
};

double secondsOfAnswer(std::string_view cell) {
    if (cell.empty()) return 0;
    std::string text(cell);
    std::ranges::replace(text, ',', '.');
    std::optional<double> seconds = finiteNumber(std::string_view(text));
    if (!seconds)
        if (const Result<double> written = parseQuantity(text, Dimension::time)) seconds = *written;
    return seconds > 0.0 && seconds < kLongestAnswerSeconds ? *seconds : 0;
}

bool marksModel(std::string_view cell) {
    constexpr std::string_view kWords = "|yes|y|true|1|1.0|model|model-labelled|machine|llm|ai|bot|是|模型|模型标注|机器|";
    return !cell.empty() && kWords.find("|" + lowerCase(cell) + "|") != std::string_view::npos;
}

bool isBlankName(std::string_view name) { return name.find_first_not_of('-') == std::string_view::npos; }

Status readLabelRows(const LabelHeading& heading, LabelDraft& draft) {
    LabelRows rows(heading);
    std::size_t nameless = 0, firstNameless = 0, named = 0;
    while (rows.next()) {
        const std::string_view name = rows.item(), worker = rows.cell(heading.worker), label = rows.cell(heading.label);
        if (isBlankName(name) || (isBlankName(worker) && !label.empty())) {
            if (nameless++ == 0) firstNameless = rows.line();
            continue;
        }
        ++named;
        const std::size_t items = draft.itemCount();
        const std::uint32_t item = draft.item(name);
        if (heading.isGuessedWide && item < items)
            rows.fail(Message("the item %1 has a second row; name the columns with --worker and --label, or give --wide",
                              {shown(name)}));
        draft.addVote(item, worker, label, secondsOfAnswer(rows.cell(heading.seconds)), marksModel(rows.cell(heading.model)));
        for (const std::size_t column : heading.workers) draft.addVote(item, heading.titles[column], rows.cell(column));
        draft.addTruth(item, rows.cell(heading.truth));
        if (draft.hasTooManyLabels())
            rows.fail(Message("more than 65,000 different labels; --label names the column of the classes"));
    }
    if (nameless > 0)
        draft.warn(Message("rows without an item or a worker are left out: %1, the first in line %2", {nameless, firstNameless}));
    if (named > 1 && named == draft.itemCount() && heading.workers.empty() && heading.item.size() == 1 &&
        heading.titles.size() > 3 && lowerCase(heading.titles[heading.item.front()]) == "id")
        draft.warn(
            Message("the column %1 is taken for the items, but no two rows have the same; if it numbers the rows, name the items "
                    "with --item",
                    {shown(heading.titles[heading.item.front()])}));
    return rows.status();
}

Status readTruthRows(const LabelHeading& heading, LabelDraft& draft) {
    LabelRows rows(heading);
    std::size_t known = 0, unknown = 0;
    while (rows.next()) {
        const std::uint32_t item = draft.findItem(rows.item());
        ++(item == TextTable::kNone ? unknown : known);
        if (item != TextTable::kNone) draft.addTruth(item, rows.cell(heading.truth));
        if (draft.hasTooManyLabels()) rows.fail(Message("more than 65,000 different labels"));
    }
    if (rows.status() && known == 0) return failure("none of its items is among those of the answers");
    if (unknown > 0) draft.warn(Message("truths of items that have no answers are left out: %1", {unknown}));
    return rows.status();
}

// What is read of one set, from one table or two.
class LabelSetReader {
public:
    explicit LabelSetReader(const LabelFileOptions& options) : options_(options), modelTruth_(options.truthIsModelLabelled) {}

    Status readAnswers(std::string_view content) { return readTable(content, findLabelHeading, readLabelRows); }
    Status readTruths(std::string_view content) { return readTable(content, findTruthHeading, readTruthRows); }

    Result<LabelSet> build() {
        Result<LabelSet> set = draft_.build();
        if (!set) return set;
        set->truthIsModelLabelled = modelTruth_ && !set->truth.empty();
        for (const std::string& pattern : options_.models)
            if (const Status marked = markModels(pattern, set->workers); !marked) return marked.error();
        return set;
    }

private:
    Status readTable(std::string_view content, Result<LabelHeading> (*find)(std::string_view, const LabelFileOptions&),
                     Status (*read)(const LabelHeading&, LabelDraft&)) {
        if (const Message warning = takeWorkbookWarning(content); !warning.empty()) draft_.warn(warning);
        std::string decoded;
        const Result<std::string_view> text = sheetAsUtf8(content, guessEncoding(content), decoded);
        const Result<LabelHeading> heading = find(text ? *text : content, options_);
        if (!heading) return heading.error();
        if (!text) return text.error();
        for (const Message& note : heading->notes) draft_.warn(note);
        modelTruth_ = modelTruth_ || heading->truthIsModelLabelled;
        return read(*heading, draft_);
    }

    static Status markModels(std::string_view pattern, std::vector<Labeller>& workers) {
        bool found = false;
        for (Labeller& worker : workers)
            if (pattern.ends_with('*') ? worker.name.starts_with(pattern.substr(0, pattern.size() - 1)) : worker.name == pattern)
                found = worker.isModel = true;
        if (found) return Done{};
        std::vector<std::string> names;
        for (std::size_t i = 0; i < workers.size() && i < 1000; ++i) names.push_back(workers[i].name);
        return failure("no worker is called %1, who is to be a model%2", {shown(pattern), didYouMean(pattern, names)});
    }

    const LabelFileOptions& options_;
    LabelDraft draft_;
    bool modelTruth_;
};

// A job that is queued again has a second row, too, but with the same user.
bool hasItemOfTwoWorkers(const LabelHeading& heading) {
    TextTable items;
    std::vector<std::string> firstWorkers;
    for (LabelRows rows(heading); rows.next();) {
        const std::size_t item = items.number(rows.item());
        if (item == firstWorkers.size()) firstWorkers.emplace_back(rows.cell(heading.worker));
        if (firstWorkers[item] != rows.cell(heading.worker)) return true;
    }
    return false;
}

}  // namespace

bool isLabelSet(std::string_view content) {
    const std::string start = startOfSheet(content);
    if (!findHeadingRow(start, isLabelHeading)) return false;
    const Result<LabelHeading> heading = findLabelHeading(start, {});
    return heading && (importerOf(content) == nullptr || (!namesComputing(heading->titles) && hasItemOfTwoWorkers(*heading)));
}

bool isLabelFile(const std::string& path) {
    const std::string beginning = readBeginning(path);
    if (!beginning.starts_with("PK\3\4")) return isLabelSet(beginning);
    const Result<std::string> sheet = readContent(path);
    return sheet && isLabelSet(*sheet);
}

Result<LabelSet> parseLabelSet(std::string_view content, const LabelFileOptions& options) {
    LabelSetReader reader(options);
    if (const Status read = reader.readAnswers(content); !read) return read.error();
    return reader.build();
}

Result<LabelSet> readLabelSet(const std::string& path, const LabelFileOptions& options) {
    return readLabelSet(path, options, [](const std::string& file) { return readContent(file); });
}

Result<LabelSet> readLabelSet(const std::string& path, const LabelFileOptions& options,
                              const Function<Result<std::string>(const std::string& path)>& read) {
    LabelSetReader reader(options);
    for (const auto& [file, take] :
         {std::pair(&path, &LabelSetReader::readAnswers), std::pair(&options.truthFile, &LabelSetReader::readTruths)}) {
        if (file != &path && file->empty()) continue;
        const Result<std::string> content = read(*file);
        if (!content && content.error().cause == kNoTaskHeading)
            return Error{*file,
                         {},
                         Message("no sheet has the titles 'worker', 'item' and 'label', or 'item' and 'truth'; save it as CSV")};
        if (!content) return content.error().in(*file);
        if (const Status taken = (reader.*take)(*content); !taken) return taken.error().in(*file);
    }
    Result<LabelSet> set = reader.build();
    if (!set) return set.error().in(path);
    return set;
}

}  // namespace loom
