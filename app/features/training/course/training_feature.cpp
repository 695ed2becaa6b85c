#include "app/common/course/course_feature.h"
#include "app/features/training/course/training_laws.h"

namespace loom {

CourseFeature trainingCourseFeature() {
    CourseFeature feature;
    feature.addLaws = [](Listing<LessonLaw>& all) { all.add(kAtEnd, {lawsOfTraining().begin(), lawsOfTraining().end()}); };
    return feature;
}

}  // namespace loom
