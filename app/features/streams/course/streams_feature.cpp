#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "app/features/streams/course/subtasks_picture.h"
#include "core/features/streams/stream_job.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsStream{[](const Scenario& s) { return s.job != nullptr && s.job->has<StreamJob>(); },
                                Text("a stream job"),
                                Text("This run has no stream operators. A workload such as stream has them.")};

}  // namespace

CourseFeature streamsCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"stream", &kNeedsStream}};
    feature.addPictures = [](Listing<picture::PictureKind>& all) { all.add(kAtEnd, {picture::subtasksPicture()}); };
    return feature;
}

}  // namespace loom
