#include "core/features/readers/task_heading.h"

#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/table/log_table.h"

namespace loom {
namespace {

// Indexed by field.
constexpr ColumnDef kTaskColumns[TaskHeading::kFields]{
    {" taskid id stepid activityid jobid no nr # 任务编号 任务id 编号 序号 "},
    {" task taskname tasks name step stepname activity activityname job jobname process 任务 任务名 任务名称 名称 步骤 工序"
     " 作业 aufgabe vorgang vorgangsname schritt tâche tarea "},
    {" kind type tasktype category 类别 类型 "},
    {" dependson dependencies dependency depends deps predecessors predecessor immediatepredecessors parents parent"
     " prerequisites after runsafter waitsfor needs requires upstream 依赖 依赖于 依赖任务 依赖项 依赖关系 前置任务 前置"
     " 前驱 前驱任务 紧前工序 vorgänger abhängigvon hängtabvon prédécesseurs predecesoras "},
    {" duration runtime taskduration estimatedduration estduration executiontime exectime elapsed walltime estimatedtime"
     " time seconds minutes hours days 耗时 时长 运行时间 运行时长 执行时间 持续时间 用时 工期 时间 dauer laufzeit durée"
     " duración sekunden minuten stunden tage ",
     UnitSuffix::attached, Dimension::time},
    {" cores cpucores corecount numcores numberofcores #cores core cpus ncpus vcpus vcpu cpu threads 核数 核心数 核心"
     " cpu核数 kerne cpukerne ",
     UnitSuffix::attached, Dimension::memory},
    {" memory mem ram peakmemory maxmemory 内存 内存需求 speicher arbeitsspeicher mémoire memoria ", UnitSuffix::attached,
     Dimension::memory},
    {" outputsize outputdata output resultsize datasize 输出大小 输出数据量 输出数据 输出 ausgabegröße ausgabe ",
     UnitSuffix::attached, Dimension::memory}};

// "#" is a title of its own, and "Task #" is not the task's name.
constexpr TitleSyntax kTaskTitleSyntax{.punctuation = "_-.:*"};

bool isTaskHeading(const std::vector<std::string>& titles) {
    const MatchedColumns matched = matchColumns(titles, kTaskColumns, kTaskTitleSyntax);
    const auto has = [&](TaskHeading::Field field) { return matched.columns[field].index != std::string::npos; };
    if (!has(TaskHeading::name) && !has(TaskHeading::id)) return false;
    if (has(TaskHeading::duration) || has(TaskHeading::parents)) return true;
    // Starts and ends alone are also those of a log of jobs, whose rows are not called tasks or steps.
    const std::string name = has(TaskHeading::name) ? ColumnTitle(titles[matched.columns[TaskHeading::name].index]).key() : "";
    return isListedWord(name, " task taskname step stepname 任务 步骤 ") && JobHeading(titles).hasStartAndFinish();
}

// Reads an optional second heading row of units, such as ",min,,-,GB".
void takeRowOfUnits(TaskHeading& heading) {
    SheetRows next = heading.rows;
    if (!next.next()) return;
    const auto unitOf = [&](TaskHeading::Field field) {
        const std::size_t index = heading.columns[field].index;
        std::string unit = index < next.cells().size() ? next.cells()[index] : std::string();
        ranges::erase_if(unit, [](char c) { return std::string_view("()[]-").find(c) != std::string_view::npos; });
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
    const std::optional<SheetRows> rows = findHeadingRow(text, &isTaskHeading);
    if (!rows) return std::nullopt;
    MatchedColumns matched = matchColumns(rows->cells(), kTaskColumns, kTaskTitleSyntax);
    TaskHeading heading{.rows = *rows, .titles = rows->cells(), .ignored = std::move(matched.ignored)};
    for (std::size_t field = 0; field < TaskHeading::kFields; ++field)
        if (const MatchedColumn& column = matched.columns[field]; column.index != std::string::npos)
            heading.columns[field] = {column.index, heading.titles[column.index],
                                      field == TaskHeading::cores ? std::string() : withTimeSymbol(column.unit)};
    takeRowOfUnits(heading);
    return heading;
}

}  // namespace loom
