#include "core/workloads/generator.h"

#include "core/io/archive/run_schema.h"

namespace loom {

Status withinLimits(double tasks, double edges) {
    if (tasks > kMostTasks) return failure("%1 tasks; at most %2 are accepted", {formatNumber(tasks), formatNumber(kMostTasks)});
    if (edges > kMostEdges)
        return failure("%1 dependencies; at most %2 are accepted", {formatNumber(edges), formatNumber(kMostEdges)});
    return Done{};
}

ParamDef partsParam() {
    return integerParam("parts", "1", 1, 1e6, "parts of each task, which take one core each and run at the same time, on one node or several").since(kWithShapes);
}
ParamDef workParam(std::string_view name, std::string_view defaultValue, std::string_view help) {
    return quantityParam(name, defaultValue, Dimension::work, 0, 1e18, help);
}
ParamDef bytesParam(std::string_view name, std::string_view defaultValue, std::string_view help) {
    return quantityParam(name, defaultValue, Dimension::bytes, 0, 1e15, help);
}
ParamDef timeParam(std::string_view name, std::string_view defaultValue, std::string_view help) {
    return quantityParam(name, defaultValue, Dimension::time, 0, 1e9, help);
}

TaskId addTask(GraphBuilder& builder, std::string name, std::string kind, double work) {
    TaskAttributes task;
    task.name = std::move(name);
    task.kind = std::move(kind);
    task.work = work;
    return builder.addTask(task);
}

std::vector<Generator> savedSince(std::uint32_t format, std::vector<Generator> rows) {
    for (Generator& row : rows)
        if (row.entry.savedFormat == 0) row.entry.savedFormat = format;
    return rows;
}

}  // namespace loom
