#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "core/features/ranks/results/rank_answer_model.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsRanks{isOfRanks, Text("ranks"), Text("This run has no ranks. MPI and training runs have these charts.")};

}  // namespace

CourseFeature ranksCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"breakdown", &kNeedsRanks}, {"loss", &kNeedsRanks}};
    return feature;
}

}  // namespace loom
