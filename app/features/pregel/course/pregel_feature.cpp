#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "core/features/pregel/model/vertex_job.h"
#include "core/systems/system.h"

namespace loom {

namespace {

bool hasVertexGraph(const Scenario& scenario) {
    if (!scenario.system || !scenario.job || scenario.system->system->accepts.front() != &VertexJob::kForm) return false;
    const JobForm<VertexJob>::Made job = scenario.job->get<VertexJob>();
    return job && (*job)->graph != nullptr;
}

constexpr ViewNeed kNeedsVertexGraph{
    hasVertexGraph, Text("the graph of a vertex job"),
    Text("This run has no graph of vertices to draw. A job such as pagerank has one under the system pregel.")};

}  // namespace

CourseFeature pregelCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"frontier", &kNeedsVertexGraph}};
    return feature;
}

}  // namespace loom
