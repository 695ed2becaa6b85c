#include "app/features/pregel/graph_file.h"

#include <utility>

#include <QFileInfo>

#include "core/features/pregel/model/vertex_job.h"
#include "core/features/pregel/workload/graph_edges.h"
#include "core/import/importer.h"
#include "core/scenario/scheduler_choice.h"
#include "core/systems/system.h"

namespace loom {

ScenarioPtr resolveAsGraph(const ScenarioFile& opened, const std::string& path) {
    const Result<std::string> content = readContent(path);
    if (!content || !looksLikeGraphEdges(*content)) return nullptr;
    const std::string name = QFileInfo(QString::fromStdString(path)).fileName().toStdString();
    ScenarioFile file = opened;
    file.workload = Spec{"pagerank", {{"graph", name.find('.') == std::string::npos ? "./" + name : name}}};
    useSystem(file, {firstSystemFor(&VertexJob::kForm)->entry.name, {}});
    const Result<ScenarioPtr> scenario = resolveScenario(std::move(file));
    return scenario ? *scenario : nullptr;
}

}  // namespace loom
