#include "core/extension/core_feature.h"
#include "core/features/pregel/system/pregel_plan.h"
#include "core/features/pregel/workload/graph_edges.h"
#include "core/features/pregel/workload/vertex_fields.h"
#include "core/io/archive/run_schema.h"

namespace loom {

namespace {

Message adviceOnGraphEdges(std::string_view content, const std::string& path) {
    if (!looksLikeGraphEdges(content)) return {};
    return Message("the edges of a graph need an algorithm, as in 'pagerank[graph=%1]' --system pregel; ", {path});
}

}  // namespace

CoreFeature pregelCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {pregelSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) {
        list.add("broadcast", savedSince(kWithJobs, {floodGenerator()}));
        list.add(kAtEnd, savedSince(kWithSystems, vertexGenerators()));
    };
    feature.addJobKinds = [](Listing<JobKind>& list) {
        list.add("operators",
                 {{"algorithm", "vertexJob", describeVertexJob, "graph"}, {"graph", "vertexJob", describeVertexJob, "graph"}});
    };
    feature.adviceOnWorkload = adviceOnGraphEdges;
    return feature;
}

}  // namespace loom
