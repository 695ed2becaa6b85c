#include "app/window/make_page.h"

#include <string_view>

#include "app/rooms/answers/answers_page.h"
#include "app/rooms/build/failures_page.h"
#include "app/rooms/build/operation_page.h"
#include "app/rooms/build/scheduler_page.h"
#include "app/rooms/build/text_page.h"
#include "app/rooms/editor/cluster_page.h"
#include "app/rooms/editor/workflow_page.h"
#include "app/rooms/lesson/lesson_page.h"
#include "app/rooms/plan/plan_page.h"
#include "app/rooms/start/course_page.h"
#include "app/rooms/start/start_page.h"
#include "app/rooms/tournament/tournament_page.h"
#include "app/rooms/watch/watch_page.h"

namespace loom {

Page* makePage(const ViewInfo& page, Studio* studio) {
    const std::string_view key(page.key);
    if (key == "start") return new StartPage(studio);
    if (key == "course") return new CoursePage(studio);
    if (key == "build") return new ClusterPage(studio);
    if (key == "workflow") return new WorkflowPage(studio);
    if (key == "failures") return new FailuresPage(studio);
    if (key == "scheduler") return new SchedulerPage(studio);
    if (key == "operation") return new OperationPage(studio);
    if (key == "text") return new TextPage(studio);
    if (key == "watch") return new WatchPage(studio);
    if (key == "lesson") return new LessonPage(studio);
    if (key == "answers") return new AnswersPage(studio);
    if (key == "tournament") return new TournamentPage(studio);
    if (key == "plan") return new PlanPage(studio);
    qFatal("the page '%s' has no class", page.key);
}

}  // namespace loom
