// All that the window gets of a lesson at one stop. This is the curtain: a hidden run is a copy that ends at the view's moment,
// and later text and the solution are left out, so no view can show them.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <QStringList>

#include "app/features/lessons/course/play/lesson_stops.h"
#include "app/features/lessons/course/play/played_lesson.h"
#include "app/features/lessons/session/lesson_progress.h"
#include "app/session/document/document.h"
#include "app/session/engine/digest.h"
#include "app/state/view_state.h"

namespace loom {

struct StagedRun {
    QString label{};  // empty where it might give the answer away
    RunSight sight = RunSight::seen;
    RunPtr run{};  // null for a real run that has not been made yet
    DigestPtr digest{};
    Time cut{};                    // the time at which a hidden run is cut off
    std::uint32_t repeat = 1;      // the number of seeds; the first one is drawn
    std::optional<double> mean{};  // the mean makespan over the seeds, in seconds
    bool opened = false;           // the last `view` block opened this run
    std::string name{};            // of its `run` block; may be empty
    picture::Aliases aliases{};

    // Nothing of its course may be seen.
    [[nodiscard]] bool isBlank() const { return sight == RunSight::hidden && cut == Time::zero(); }
};

// The texts are Markdown with their numbers filled in.
struct PreparedStop {
    std::size_t index = 0;
    std::string heading{};
    std::string before{}, after{};  // the text around the request or reveal
    std::optional<AskBlock> ask{}, judged{};
    std::optional<DoBlock> request{};
    std::optional<RevealBlock> reveal{};
    std::optional<GuessVerdict> verdict{};
    int rightHands = 0;

    // Guesses have a place on the time axis if one of these is set.
    double unitSeconds = 0;
    std::vector<double> choiceSeconds{};

    std::vector<StagedRun> runs{};
    QStringList views{};    // keys of the view table
    QStringList curves{};   // see ViewBlock
    bool showsTime = true;  // see showsTimeView()
    LessonLayout layout = LessonLayout::automatic;
    std::vector<LessonRemark> notes{};
    std::optional<Time> at{};
    std::optional<TimeInterval> zoom{};
    std::optional<RunSetup> solution{};  // a setup that satisfies the request
    QString startHash{};                 // the hash of the scenario that the request starts from
    bool measuring = false;              // real runs are under way; the stop is prepared again when they end
    QString problem{};

    // The position of a guess on the time axis, if the question asks for a time.
    [[nodiscard]] std::optional<Time> momentOf(double value) const;
    // How far the time axis must reach to show all guesses and choices.
    [[nodiscard]] Time latestMoment(const StudentGuess& guess) const;
    [[nodiscard]] bool wantsWatching() const { return request && codeMentions(request->until.code, "watched"); }
};
using PreparedStopPtr = std::shared_ptr<const PreparedStop>;

// These functions block and may run on any thread. `guess` answers the question that the stop judges.
PreparedStop prepareStop(const PlayedLesson& played, const LessonStop& stop, const StudentGuess& guess, const Progress& progress);
StagedRun stageRun(const LessonRun& made, RunSight sight, Time cut = {}, bool keepsStart = false);
// A single tried run stands beside the one that the reveal uncovered, and several stand by themselves.
Result<std::vector<StagedRun>> stageVariant(const PlayedLesson& played, const PreparedStop& stop, const LessonVariant& tried,
                                            const Progress& progress);
// The real runs that the stop needs and that are not made yet.
std::vector<std::string> realRunsOfStop(const PlayedLesson& played, const LessonStop& stop);

// Inline Markdown without its marks.
QString plainLessonText(std::string_view markdown);
// Formats seconds with as many digits as the numbers in the lesson's text.
QString lessonSeconds(double seconds);

}  // namespace loom
