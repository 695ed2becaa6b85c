#include "core/features/crowd/workload/people_file.h"

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <utility>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/crowd/model/person.h"
#include "core/features/crowd/workload/guess_file.h"
#include "core/features/crowd/workload/label_file.h"
#include "core/features/crowd/workload/label_heading.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/task_heading.h"
#include "core/import/importer.h"
#include "core/io/text/lines.h"
#include "core/io/text/text_escape.h"
#include "core/model/platform/topologies.h"

namespace loom {
namespace {

const std::vector<ParamDef>& personTraits() { return personRegistry().front().params; }

// The traits in the order of personTraits(), then the name and the kind.
const std::vector<ColumnDef>& peopleColumns() {
    static const std::vector<std::string> synonyms = [] {
        constexpr std::pair<const char*, const char*> kOtherWords[]{{"accuracy", "正确率 准确率 "},
                                                                    {"time", "seconds 用时 "},
                                                                    {"pay", "price 报酬 单价 "},
                                                                    {"hours", "shift 工作时间 "},
                                                                    {"days", "工作日 "}};
        std::vector<std::string> lists;
        for (const ParamDef& trait : personTraits()) {
            lists.push_back(" " + lowerCase(trait.name) + " ");
            for (const auto& [key, others] : kOtherWords)
                if (trait.name == key) lists.back() += others;
        }
        return lists;
    }();
    static const std::vector<ColumnDef> columns = [] {
        std::vector<ColumnDef> defs;
        defs.reserve(synonyms.size() + 2);
        for (const std::string& list : synonyms) defs.push_back({list, UnitSuffix::word});
        defs.push_back(
            {" name person worker workerid annotator labeller labeler rater id 姓名 名字 名称 人员 标注员 ", UnitSuffix::word});
        defs.push_back({" kind type 类型 ", UnitSuffix::word});
        return defs;
    }();
    return columns;
}

struct PeopleHeading {
    explicit PeopleHeading(const std::vector<std::string>& titles) {
        for (std::size_t index = 0; index < titles.size(); ++index) {
            const std::optional<TitleMatch> title = ColumnTitle(titles[index], {.unitMarks = "([%"}).match(peopleColumns());
            if (!title || !take(*title, titles[index], index)) unread.push_back(titles[index]);
        }
        std::erase(unread, "");
    }

    [[nodiscard]] bool has(std::string_view trait) const {
        return ranges::any_of(traits, [&](const auto& each) { return each.first->name == trait; });
    }

    LogTable::Column name, kind;
    std::vector<std::pair<const ParamDef*, LogTable::Column>> traits;
    std::vector<std::string> unread;

private:
    // Of two columns with one meaning the first counts.
    bool take(const TitleMatch& title, const std::string& written, std::size_t index) {
        if (title.def >= personTraits().size()) {
            LogTable::Column& column = title.def == personTraits().size() ? name : kind;
            if (!column) column.index = index;
            return column.index == index;
        }
        const ParamDef* trait = &personTraits()[title.def];
        if (has(trait->name)) return false;
        LogTable::Column column{index};
        if (trait->dimension == Dimension::time)
            column.unit = withTimeSymbol(title.unit);
        else if (plainTyped(written).find('%') != std::string::npos)
            column.unit = "%";
        traits.emplace_back(trait, std::move(column));
        return true;
    }
};

// A spreadsheet writes money as "$0.05" or "0,05 €".
std::string_view withoutCurrency(std::string_view cell) {
    for (const std::string_view sign : {"$", "€", "£", "¥", "￥", "元"}) {
        if (cell.starts_with(sign)) cell.remove_prefix(sign.size());
        if (cell.ends_with(sign)) cell.remove_suffix(sign.size());
    }
    return trim(cell);
}

class PeopleReader {
public:
    PeopleReader(const SheetRows& heading, WorkloadDraft& draft)
        : table_(heading, draft), heading_(heading.cells()), numbers_(heading.separator()) {}

    Result<PeopleFile> read() {
        while (table_.next())
            for (const auto& [trait, column] : heading_.traits)
                if (trait->type != ParamType::text) numbers_.learn(withoutCurrency(table_.cell(column)));
        table_.rewind();
        PeopleFile file;
        while (table_.next())
            if (const Status added = addRow(file); !added) return failureAt(std::to_string(table_.line()), added.error().cause);
        if (file.people.empty()) return failure("the table of people has a heading and nobody under it");
        std::vector<std::string> known{"name", "kind"};
        for (const ParamDef& trait : personTraits()) known.push_back(trait.name);
        for (const std::string& title : heading_.unread)
            file.warnings.push_back(
                Message("the column %1 is not read%2", {shown(title), didYouMean(title.substr(0, kLongestColumnTitle), known)}));
        return file;
    }

private:
    // Whether the row is a total, or a note, which stands alone in its row and is longer than a name.
    [[nodiscard]] bool isRemark(const std::string& name) const {
        constexpr std::string_view kTotals = "|total|totals|grand total|average|summe|gesamt|合计|总计|平均|";
        if (kTotals.find("|" + lowerCase(name) + "|") != std::string_view::npos) return true;
        return table_.cells().size() == 1 && (name.empty() || ranges::count(name, ' ') > 2);
    }

    Status addRow(PeopleFile& file) {
        std::string name = withoutFormulaGuards(validUtf8(table_.cell(heading_.name)));
        std::erase(name, '\0');
        if (isRemark(name)) {
            file.warnings.push_back(Message("line %1 is not taken for a person: %2", {table_.line(), shown(table_.cells()[0])}));
            return Done{};
        }
        Result<Spec> traits = traitsOfRow();
        if (!traits) return traits.error();
        if (name.empty()) return failure("the person has no name");
        if (const auto [first, isNew] = lineOfName_.emplace(name, table_.line()); !isNew)
            return failure("%1 is also in line %2; a person has one row", {shown(name), first->second});
        if (file.people.size() + 1 == kMostNodes) return failure("a crowd has fewer than %1 people", {kMostNodes});
        if (const Result<Person> person = makePerson(name, *traits); !person) return person.error();
        file.people.push_back({name, std::move(*traits)});
        return Done{};
    }

    [[nodiscard]] Result<Spec> traitsOfRow() const {
        const std::string_view kind = table_.cell(heading_.kind);
        Spec traits{statesNothing(kind) ? "normal" : lowerCase(plainTyped(kind)), {}};
        for (const auto& [trait, column] : heading_.traits) {
            std::string cell(withoutCurrency(table_.cell(column)));
            if (statesNothing(cell)) continue;
            if (trait->type == ParamType::text) {
                std::ranges::replace(cell, ',', ';');  // a comma would end the parameter in a text form
            } else {
                const Result<double> value = numbers_.read(cell, column.unit, trait->dimension);
                if (!value) return failure("%1: %2", {trait->name, value.error().cause});
                cell = formatNumber(*value, 12);
            }
            traits.arguments.emplace_back(trait->name, std::move(cell));
        }
        return traits;
    }

    LogTable table_;
    PeopleHeading heading_;
    SheetNumbers numbers_;
    std::unordered_map<std::string, std::size_t> lineOfName_;
};

// Positions a reader at the heading in `start`, the beginning of the content.
std::optional<SheetRows> rowsOfPeople(std::string_view content, const std::string& start) {
    std::optional<SheetRows> rows = findHeadingRow(start, &isPeopleHeading);
    if (!rows || isLabelSet(content) || isGuessTable(content)) return std::nullopt;
    // A duration that is no trait is that of tasks.
    const std::string unread = "task\t" + joinTexts(PeopleHeading(rows->cells()).unread, "\t");
    return findTaskHeading(unread) ? std::nullopt : rows;
}

// Tasks have a time, a price and the type "normal", too.
bool statesWhatOnlyPeopleHave(SheetRows rows) {
    const PeopleHeading heading(rows.cells());
    for (const char* trait : {"accuracy", "specificity", "sensitivity", "abandon", "tiring"})
        if (heading.has(trait)) return true;
    if (heading.has("pay") && placeOfTitle(rows.cells(), {"price", "单价"}) == std::string::npos) return true;
    const std::size_t hours = placeOfTitle(rows.cells(), {"hours"});
    const auto cell = [&](std::size_t column) { return column < rows.cells().size() ? rows.cells()[column] : std::string(); };
    while (rows.next()) {
        const auto isKind = [&](const RegistryEntry& kind) { return sameWord(kind.name, cell(heading.kind.index)); };
        if (std::any_of(personRegistry().begin() + 1, personRegistry().end(), isKind)) return true;
        if (!cell(hours).empty() && parseShifts(cell(hours), {})) return true;
    }
    return false;
}

}  // namespace

bool isPeopleHeading(const std::vector<std::string>& titles) {
    const PeopleHeading heading(titles);
    return heading.name && (heading.kind || !heading.traits.empty()) && !namesComputing(titles);
}

bool mayBePeopleFile(std::string_view content) { return rowsOfPeople(content, startOfSheet(content)).has_value(); }

bool isPeopleFile(std::string_view content) {
    const std::string start = startOfSheet(content);
    const std::optional<SheetRows> rows = rowsOfPeople(content, start);
    return rows && (importerOf(content) == nullptr || statesWhatOnlyPeopleHave(*rows));
}

Result<PeopleFile> parsePeopleFile(std::string_view content) {
    WorkloadDraft draft("table of people", {}, {});  // only collects the table's errors
    Result<PeopleFile> file =
        failure("a table of people needs a heading with the name and a trait, such as 'name,kind,accuracy'");
    const Status decoded = withSheetText(content, draft, [&](std::string_view text) -> Status {
        if (const std::optional<SheetRows> heading = findHeadingRow(text, &isPeopleHeading))
            file = PeopleReader(*heading, draft).read();
        return Done{};
    });
    if (!decoded) return decoded.error();
    if (draft.failed()) return draft.build().error();
    return file;
}

std::string formatPeople(const std::vector<NamedPerson>& people) {
    std::vector<std::string> columns;
    for (const ParamDef& trait : personTraits())
        if (ranges::any_of(people, [&](const NamedPerson& person) { return person.traits.find(trait.name) != nullptr; }))
            columns.push_back(trait.name);
    std::string text = "name,kind";
    for (const std::string& column : columns) text += "," + column;
    for (const NamedPerson& person : people) {
        text += "\n" + csvText(person.name) + "," + person.traits.name;
        for (const std::string& column : columns) {
            const std::string* value = person.traits.find(column);
            text += "," + (value != nullptr ? csvText(*value) : "");
        }
    }
    return text + "\n";
}

}  // namespace loom
