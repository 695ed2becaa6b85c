// A workflow from a spreadsheet: a heading, then one row a task. The format is described in
// resources/manual/how-to/import-a-workflow.md.
#include <algorithm>
#include <cmath>
#include <unordered_map>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/table/sheet_numbers.h"
#include "core/features/readers/table/total_rows.h"
#include "core/features/readers/task_heading.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

std::string comparableName(std::string_view name) { return lowerCase(trim(plainTyped(name))); }

std::vector<std::string_view> piecesOfList(std::string_view list, std::string_view marks) {
    std::vector<std::string_view> pieces;
    for (std::size_t at = 0; at < list.size();) {
        const std::size_t end = std::min(list.find_first_of(marks, at), list.size());
        if (const std::string_view piece = withoutQuotes(list.substr(at, end - at)); !piece.empty()) pieces.push_back(piece);
        at = end + 1;
    }
    return pieces;
}

// Includes trailing untitled columns, which spreadsheets write when there is a note beside the table.
std::size_t widthOfHeading(const TaskHeading& heading, std::string_view text) {
    Lines lines(text);
    std::string_view line;
    for (std::size_t i = 0; i < heading.rows.line(); ++i) lines.next(line);
    const char separator = heading.rows.separator();
    const std::size_t untitled = separator == '|' ? 0 : line.size() - (line.find_last_not_of(separator) + 1);
    return std::max(heading.titles.size(), heading.rows.cells().size() + untitled);
}

class TaskTableReader {
public:
    TaskTableReader(const TaskHeading& heading, std::size_t width, WorkloadDraft& draft)
        : heading_(heading),
          ignored_(heading.ignored),
          width_(width),
          draft_(draft),
          rows_(heading.rows),
          numbers_(rows_.separator()) {}

    Status read() {
        if (const JobHeading times(heading_.titles); !heading_.has(Field::duration) && times.hasStartAndFinish())
            readRecord(times.columns[JobHeading::start], times.columns[JobHeading::finish]);
        else if (!heading_.has(Field::duration) && !ignored_.empty() && !draft_.assume().runtime)
            return wrong(Message("no column holds the durations; call it 'duration'"));
        if (Status done = forEachRow(&TaskTableReader::survey); !done) return done;
        if (Status done = findTotals(); !done) return done;
        for (const auto pass : {&TaskTableReader::addTask, &TaskTableReader::addParents})
            if (Status done = forEachRow(pass); !done) return done;
        if (draft_.taskCount() == 0) return failure("there is no task in the file");
        report();
        return Done{};
    }

private:
    using Field = TaskHeading::Field;
    using Index = std::unordered_map<std::string, std::uint32_t>;
    static constexpr std::uint32_t kNothing = TextTable::kNone, kSeveral = kNothing - 1;
    static constexpr std::size_t kMaxNamedTotals = 5;

    [[nodiscard]] std::string_view cell(Field field) const {
        const std::size_t index = heading_.columns[field].index;
        return index < rows_.cells().size() ? std::string_view(rows_.cells()[index]) : std::string_view();
    }
    [[nodiscard]] std::string taskName() const { return std::string(cell(cell(Field::name).empty() ? Field::id : Field::name)); }
    [[nodiscard]] Error wrong(Message cause) const { return failureAt(std::to_string(rows_.line()), std::move(cause)); }
    // Whether the row is the rule under a Markdown heading, a code fence or a comment.
    [[nodiscard]] bool isRule() const {
        return (rows_.cells().size() == 1 && rows_.cells()[0].find_first_of("#`") == 0) ||
               ranges::all_of(rows_.cells(),
                              [](const std::string& each) { return each.find_first_not_of("-:") == std::string::npos; });
    }

    Status forEachRow(Status (TaskTableReader::*pass)()) {
        rows_ = heading_.rows;
        for (task_ = 0; rows_.next() && !draft_.failed();) {
            if (rows_.cells() == heading_.titles || std::ranges::binary_search(totalLines_, rows_.line()) || isRule()) continue;
            if (Status done = (this->*pass)(); !done) return done;
            ++task_;
        }
        return Done{};
    }

    // A table with starts and ends in place of durations is the record of a run.
    void readRecord(const LogTable::Column& start, const LogTable::Column& finish) {
        LogTable table(heading_.rows, draft_);
        table.survey({}, {start, finish});
        while (table.next()) {
            const TaskRecord& record = records_[table.line()] = {.start = table.moment(start), .finish = table.moment(finish)};
            if (record.finish < record.start) table.refuse(finish, Message("the task ends before it starts"));
        }
        table.setClock();
        for (const LogTable::Column* column : {&start, &finish}) std::erase(ignored_, heading_.titles[column->index]);
        ToolRun run{.hasUnorderedRows = true};
        if (!heading_.has(Field::parents)) run.missingDependencies = Text("a column 'depends on' would state them");
        draft_.replayAs(std::move(run));
    }

    Status survey() {
        if (rows_.endsInsideQuotes()) return wrong(Message("a quotation mark is not closed"));
        if (rows_.cells().size() > width_)
            return wrong(Message("the row has more cells than the heading; put a cell with separators in quotation marks"));
        for (const Field field : {Field::duration, Field::cores, Field::memory, Field::output}) numbers_.learn(cell(field));
        return Done{};
    }

    Status findTotals() {
        Status done = forEachRow(&TaskTableReader::showRowToTotals);
        totals_.endRows();
        if (done && totals_.hasCandidates()) done = forEachRow(&TaskTableReader::showParentsToTotals);
        totalLines_ = totals_.lines();
        return done;
    }

    // A duration that cannot be read is refused when the row becomes a task.
    Status showRowToTotals() {
        const Result<double> seconds =
            numbers_.read(cell(Field::duration), heading_.columns[Field::duration].unit, Dimension::time);
        totals_.addRow({rows_.line(), comparableName(taskName()), comparableName(cell(Field::id)),
                        seconds ? std::optional(*seconds) : std::nullopt, !statesNothing(cell(Field::parents))});
        return Done{};
    }

    Status showParentsToTotals() {
        const std::string list = parentList();
        for (const std::string_view names : piecesOfList(list, ";|\n,+&/")) totals_.addParents(comparableName(names));
        return Done{};
    }

    Status addTask() {
        const std::string name = taskName(), id(cell(Field::id));
        if (name.empty()) return wrong(Message("the task has no name"));
        if (id.empty() ? byName_.contains(name) : !byId_.emplace(id, task_).second)
            return wrong(Message("two tasks are called '%1'", {(id.empty() ? name : id).substr(0, 100)}));
        for (const auto& [index, key] : {std::pair(&byName_, name), {&byLikeness_, comparableName(name)}})
            if (const auto [entry, isNew] = index->emplace(key, task_); !isNew) entry->second = kSeveral;
        std::array<std::optional<double>, Field::kFields> values;
        // Sizes are read as memory, so that "gb" is gigabytes.
        for (const auto& [field, dimension] : {std::pair(Field::duration, Dimension::time),
                                               {Field::cores, Dimension::number},
                                               {Field::memory, Dimension::memory},
                                               {Field::output, Dimension::memory}}) {
            if (statesNothing(cell(field))) continue;
            const TaskHeading::Column& column = heading_.columns[field];
            const Result<double> value = numbers_.read(cell(field), column.unit, dimension);
            if (!value) return wrong(Message("%1: %2", {column.title, value.error().cause}));
            if (*value > 1e19) return wrong(Message("%1: '%2' is out of range", {column.title, exactNumber(*value)}));
            values[field] = *value;
            if (column.unit.empty() && *value > 0 && isBareNumber(cell(field))) withoutUnit_[field] = true;
        }
        if (const auto timed = records_.find(rows_.line()); timed != records_.end() && timed->second.isTimed()) {
            values[Field::duration] = timed->second.finish - timed->second.start;
            draft_.record(task_, timed->second);
        }
        const std::string unique = names_.take(name), kind = kindOfName(name);
        draft_.addTask({unique,
                        cell(Field::kind).empty() ? trim(kind) : cell(Field::kind),
                        values[Field::duration],
                        {},
                        values[Field::cores],
                        values[Field::memory].value_or(0)});
        addOutput(unique, values[Field::output]);
        return Done{};
    }

    void addOutput(const std::string& name, std::optional<double> bytes) {
        outputs_.push_back(bytes || draft_.assume().size ? draft_.files().addFile(name + ".out") : kNothing);
        if (bytes) draft_.files().sizeFile(outputs_.back(), static_cast<std::uint64_t>(std::round(*bytes)));
        if (outputs_.back() != kNothing) draft_.files().writes(task_, outputs_.back());
    }

    [[nodiscard]] std::uint32_t find(std::string_view name) const {
        for (const Index* index : {&byId_, &byName_})
            if (const auto found = index->find(std::string(name)); found != index->end()) return found->second;
        const auto found = byLikeness_.find(comparableName(name));
        return found == byLikeness_.end() ? kNothing : found->second;
    }

    Status addParent(std::string_view name) {
        const std::uint32_t parent = find(name);
        if (parent == kSeveral) return wrong(Message("two tasks are called '%1'", {name.substr(0, 100)}));
        if (parent == kNothing) return unknownTask(name.substr(0, 100));
        if (outputs_[parent] == kNothing || parent == task_)
            draft_.addEdge(parent, task_);
        else
            draft_.files().reads(task_, outputs_[parent]);
        return Done{};
    }

    [[nodiscard]] Error unknownTask(std::string_view name) const {
        std::vector<std::string> known;
        for (std::uint32_t task = 0; task < draft_.taskCount(); ++task)
            if (task != task_) known.push_back(draft_.nameOf(task).substr(0, 100));
        return wrong(Message(kUnknownTaskOfTable, {name, didYouMean(name, known)}));
    }

    [[nodiscard]] std::string parentList() const {
        std::string list = plainTyped(cell(Field::parents));
        for (std::size_t at = 0; (at = list.find("、", at)) != std::string::npos;) list.replace(at, 3, " ; ");
        return list.starts_with('[') && list.ends_with(']') ? list.substr(1, list.size() - 2) : list;
    }

    // Names may hold blanks and commas, so a list is cut only where it is no name itself.
    Status addParents() {
        if (find(cell(Field::parents)) != kNothing) return addParent(cell(Field::parents));
        const std::string list = parentList();
        std::vector<std::string_view> names{list};
        for (const std::string_view marks : {";|\n", ",", "+&/", " "}) {
            std::vector<std::string_view> finer;
            for (const std::string_view name : names) {
                std::vector<std::string_view> pieces = piecesOfList(name, marks);
                const bool misspelt = marks == " " && ranges::any_of(pieces, [&](auto piece) { return find(piece) == kNothing; });
                if (find(name) != kNothing || misspelt) pieces.assign(1, name);
                if (find(name) != kNothing || !statesNothing(name)) finer.insert(finer.end(), pieces.begin(), pieces.end());
            }
            names = std::move(finer);
        }
        for (const std::string_view name : names)
            if (Status added = addParent(name); !added) return added;
        return Done{};
    }

    void report() {
        for (const Field field : {Field::duration, Field::memory, Field::output}) {
            const std::string& title = heading_.columns[field].title;
            const bool time = field == Field::duration;
            if (withoutUnit_[field])
                draft_.tellAssumed(
                    Message("numbers under '%1' have no unit and count as %select{bytes|seconds}2; a heading such as '%1%select{ "
                            "(GB)| (min)}2' gives them one",
                            {title, time}));
        }
        const std::string ignored = joinTexts(ignored_, ", ");
        if (!ignored.empty()) draft_.tellDropped(Message("columns that are not read: '%1'", {ignored.substr(0, 400)}));
        if (totalLines_.size() > kMaxNamedTotals)
            draft_.tellDropped(
                Message("%1 lines are taken for totals, not tasks (first: %2)", {totalLines_.size(), totalLines_.front()}));
        else
            for (const std::size_t line : totalLines_)
                draft_.tellDropped(Message("line %1 is taken for a total, not a task", {line}));
        if (const std::optional<std::size_t> line = totals_.doubtfulLine())
            draft_.tellAssumed(Message("line %1 counts as a task; if it is a total, call it 'Total'", {*line}));
        if (!heading_.has(Field::parents) && records_.empty()) draft_.expectDependencies();
    }

    const TaskHeading& heading_;
    std::vector<std::string> ignored_;  // titles
    std::size_t width_;
    WorkloadDraft& draft_;
    SheetRows rows_;
    SheetNumbers numbers_;
    std::uint32_t task_ = 0;  // the task of the current row
    TotalRows totals_;
    std::vector<std::size_t> totalLines_;
    std::unordered_map<std::size_t, TaskRecord> records_;  // by line
    Index byId_, byName_, byLikeness_;
    UniqueNames names_;
    std::vector<std::uint32_t> outputs_;  // the output file of each task
    std::array<bool, Field::kFields> withoutUnit_{};
};

bool looksLikeTaskTable(std::string_view content) { return findTaskHeading(startOfSheet(content)).has_value(); }

Status importTaskTable(std::string_view content, WorkloadDraft& draft) {
    return withSheetText(content, draft, [&](std::string_view text) -> Status {
        const std::optional<TaskHeading> heading = findTaskHeading(text);
        if (!heading) return failure(kNoTaskHeading);
        return TaskTableReader(*heading, widthOfHeading(*heading, text), draft).read();
    });
}

}  // namespace

const WorkloadImporter kTaskTableImporter{
    .name = "table of tasks (CSV, .xlsx)",
    .recognises = looksLikeTaskTable,
    .parse = byDraft<importTaskTable>,
    .recordsRun = true,
    .syntax = "table",
    .advise = [](std::string_view content) { return looksLikeTable(content) ? Message(kNoTaskHeading) : Message(); }};

}  // namespace loom
