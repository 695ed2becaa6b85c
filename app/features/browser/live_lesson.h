// Makes the runs of a lesson's screens for resources/player/lesson_live.js, and judges its exercises.
#pragma once

#include "app/features/browser/live_run.h"

namespace loom::browser {

class LiveLesson {
public:
    // The stage must outlive it.
    LiveLesson(PlayedLesson played, LiveStage& stage);

    // Shows the runs of a `stop`, or those of its try number `tried`. The student may have changed the run number `changed`: it
    // is then the `scenario`, or with `solved` the solution, and has the further `settings`. Hidden and real runs give null.
    Result<ReportValue> show(const JsonValue& request);
    // Whether the exercise on the screen is done, now that the run `id` is `watched` or not, and the metrics of that run.
    [[nodiscard]] ReportValue judge(const JsonValue& request) const;

private:
    [[nodiscard]] Result<StopVariant> runsOf(const LessonStop& stop, const JsonValue& request) const;
    [[nodiscard]] Result<LessonRunPtr> changedRun(const LessonRun& run, const DoBlock* exercise, const JsonValue& request) const;
    [[nodiscard]] ReportValue controls() const;

    PlayedLesson played_;
    std::vector<LessonStop> stops_;
    LiveStage& stage_;
    const DoBlock* exercise_ = nullptr;  // null unless the screen has one that can be done in a page
    LessonRunPtr attempt_;               // the student's run of that exercise
};

}  // namespace loom::browser
