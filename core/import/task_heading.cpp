#include "core/import/task_heading.h"

#include <algorithm>
#include <limits>

#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/import/sheet_numbers.h"
#include "core/text/recognise.h"

namespace loom {
namespace {

constexpr std::size_t kMostTitleRows = 20, kHeadingBytes = 1 << 16, kLongestTitle = 80;

// By field, in lower case without blanks and punctuation. Of two columns, the one whose word comes first here counts.
constexpr std::string_view kHeadingWords[TaskHeading::kFields]{
    " taskid id stepid activityid jobid no nr # 任务编号 任务id 编号 序号 ",
    // NOLINTNEXTLINE(bugprone-suspicious-missing-comma): the list goes on in the next line
    " task taskname tasks name step stepname activity activityname job jobname process 任务 任务名 任务名称 名称 步骤 工序 作业"
    " aufgabe vorgang vorgangsname schritt tâche tarea ",
    " kind type tasktype category 类别 类型 ",
    " dependson dependencies dependency depends deps predecessors predecessor immediatepredecessors parents parent prerequisites"
    " after runsafter waitsfor needs requires upstream 依赖 依赖于 依赖任务 依赖项 依赖关系 前置任务 前置 前驱 前驱任务 紧前工序"
    " vorgänger abhängigvon hängtabvon prédécesseurs predecesoras ",
    " duration runtime taskduration estimatedduration estduration executiontime exectime elapsed walltime estimatedtime time"
    " seconds minutes hours days 耗时 时长 运行时间 运行时长 执行时间 持续时间 用时 工期 时间 dauer laufzeit durée duración"
    " sekunden minuten stunden tage ",
    " cores cpucores corecount numcores numberofcores #cores core cpus ncpus vcpus vcpu cpu threads 核数 核心数 核心 cpu核数 "
    "kerne cpukerne ",
    " memory mem ram peakmemory maxmemory 内存 内存需求 speicher arbeitsspeicher mémoire memoria ",
    " outputsize outputdata output resultsize datasize 输出大小 输出数据量 输出数据 输出 ausgabegröße ausgabe "};

struct TitleMeaning {
    std::size_t field = 0, rank = 0;
    std::string unit{};
};

std::optional<TitleMeaning> meaningOfWords(std::string_view title, std::string_view unit) {
    std::string word = lowerCase(title);
    std::erase_if(word, [](char c) { return std::string_view(" \r\n_-.:*").find(c) != std::string_view::npos; });
    if (unit.starts_with("in ")) unit.remove_prefix(3);
    if (std::string_view(" seconds minutes hours days sekunden minuten stunden tage ").find(" " + word + " ") !=
        std::string_view::npos)
        unit = word;
    for (std::size_t field = 0; field < TaskHeading::kFields; ++field)
        if (const std::size_t rank = kHeadingWords[field].find(" " + word + " "); rank != std::string_view::npos)
            return TitleMeaning{field, rank, field == TaskHeading::cores ? std::string() : withTimeSymbol(unit)};
    return std::nullopt;
}

// "Duration", "Duration (min)", "duration_min", "Duration in minutes", "runtimeInSeconds".
std::optional<TitleMeaning> meaningOfTitle(const std::string& written) {
    if (written.size() > kLongestTitle) return std::nullopt;
    const std::string typed = plainTyped(written);
    const std::string_view title = typed;
    if (const std::size_t open = title.find_first_of("(["); open != std::string_view::npos)
        return meaningOfWords(title.substr(0, open), trim(title.substr(open + 1, title.find_first_of(")]", open) - open - 1)));
    if (std::optional<TitleMeaning> whole = meaningOfWords(title, {})) return whole;
    for (std::size_t cut = 1; cut < title.size(); ++cut) {
        std::string_view unit = title.substr(cut);
        const auto skipMarks = [&] { unit.remove_prefix(std::min(unit.find_first_not_of(" \r\n_-/,"), unit.size())); };
        skipMarks();
        if (lowerCase(unit).starts_with("in")) unit.remove_prefix(2);
        skipMarks();
        const bool plural = title.substr(cut) == "s";
        std::optional<TitleMeaning> meaning = meaningOfWords(title.substr(0, cut), plural ? "" : unit);
        if (!meaning || meaning->field < TaskHeading::duration) continue;
        const Dimension dimension = meaning->field == TaskHeading::duration ? Dimension::time : Dimension::memory;
        if (unit.find(':') != std::string_view::npos || parseQuantity("1 " + withTimeSymbol(unit), dimension)) return meaning;
    }
    return std::nullopt;
}

TaskHeading headingOfRow(const SheetRows& rows) {
    TaskHeading heading{rows, rows.cells()};
    std::array<std::size_t, TaskHeading::kFields> ranks{};
    ranks.fill(std::numeric_limits<std::size_t>::max());
    for (std::size_t index = 0; index < rows.cells().size(); ++index) {
        TaskHeading::Column column{index, rows.cells()[index]};
        if (const std::optional<TitleMeaning> meaning = meaningOfTitle(column.title);
            meaning && meaning->rank < ranks[meaning->field]) {
            ranks[meaning->field] = meaning->rank;
            column.unit = meaning->unit;
            std::swap(column, heading.columns[meaning->field]);
        }
        if (!column.title.empty()) heading.ignored.push_back(column.title);
    }
    return heading;
}

// A second row of the heading: ",min,,-,GB".
void takeRowOfUnits(TaskHeading& heading) {
    SheetRows next = heading.rows;
    if (!next.next()) return;
    const auto unitOf = [&](TaskHeading::Field field) {
        const std::size_t index = heading.columns[field].index;
        std::string unit = index < next.cells().size() ? next.cells()[index] : std::string();
        std::erase_if(unit, [](char c) { return std::string_view("()[]-").find(c) != std::string_view::npos; });
        return withTimeSymbol(unit);
    };
    const std::string time = unitOf(TaskHeading::duration);
    if (time.empty() || time.find_first_of("0123456789") != std::string::npos || !parseQuantity("1 " + time, Dimension::time))
        return;
    for (const TaskHeading::Field field : {TaskHeading::duration, TaskHeading::memory, TaskHeading::output})
        if (!unitOf(field).empty()) heading.columns[field].unit = unitOf(field);
    heading.rows = next;
}

}  // namespace

std::optional<TaskHeading> findTaskHeading(std::string_view text) {
    if (withoutLeadingBlanks(text).substr(0, 1).find_first_of("{[<") == 0) return std::nullopt;
    for (const char separator : {'\t', ';', ',', '|'}) {
        SheetRows first(text.substr(0, kHeadingBytes), separator);
        for (std::size_t row = 0; row < kMostTitleRows && first.next(); ++row) {
            if (first.cells().size() < 2) continue;
            TaskHeading heading = headingOfRow(first);
            if (!heading.has(TaskHeading::name) && !heading.has(TaskHeading::id)) continue;
            if (!heading.has(TaskHeading::duration) && !heading.has(TaskHeading::parents)) continue;
            heading.rows = SheetRows(text, separator);
            for (std::size_t skipped = 0; skipped <= row; ++skipped) heading.rows.next();
            takeRowOfUnits(heading);
            return heading;
        }
    }
    return std::nullopt;
}

}  // namespace loom
