// The lesson that is being played: where the student is, what was guessed, and what is displayed.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "app/features/lessons/session/lesson_progress.h"
#include "app/features/lessons/session/prepared_stop.h"
#include "app/session/engine/background_job.h"
#include "core/base/function.h"

namespace loom {

class LessonStage;

// Steps and stops count from 1.
struct LessonPlace {
    std::size_t step = 1, stop = 1;
};

// GUI thread. Reading, running and judging happen on a thread of its own.
class LessonPlayer : public QObject {
    Q_OBJECT

public:
    LessonPlayer();
    ~LessonPlayer() override;

    [[nodiscard]] LessonProgress& progress() { return progress_; }
    [[nodiscard]] LessonStage& stage();

    // Goes on where the student was, unless a place is given. The file is read again whenever it changes.
    void open(const QString& path, std::optional<LessonPlace> place = {});
    // Changes to the translation beside the file, if there is one.
    void followLanguage(const QString& code);
    void close();
    void startAgain();
    [[nodiscard]] const QString& path() const { return path_; }  // empty while closed
    // Why the lesson cannot be played, with file and line.
    [[nodiscard]] const QString& problem() const { return problem_; }
    [[nodiscard]] bool busy() const { return job_.busy(); }
    // Null until a lesson is ready. Everything below needs one.
    [[nodiscard]] const PreparedStopPtr& stop() const { return stop_; }
    [[nodiscard]] const PlayedLesson& played() const { return *played_; }

    [[nodiscard]] std::size_t step() const { return stops_[stop_->index].step; }
    [[nodiscard]] std::size_t furthestStep() const;
    [[nodiscard]] bool atEnd() const { return stop_->index + 1 == stops_.size(); }
    // The request is done, or the reveal has been seen: the text below it may be read.
    [[nodiscard]] bool settled() const;
    // Advances, and commits the guess at a question. Does nothing while a guess is missing or a request is not done.
    void next();
    void back();
    void goToStep(std::size_t step);

    // The guess for the question that the stop asks or judges.
    [[nodiscard]] const StudentGuess& guess() const;
    void setGuess(std::optional<double> value);
    void setSure(int sure);
    [[nodiscard]] bool countsHands() const { return countsHands_; }
    void setCountsHands(bool counts);
    // The guess of a class is its commonest choice, or the median of its numbers.
    void addHands(double value, std::size_t count = 1);
    void undoHand();
    // The guess, if there is one; of a class whose vote is tied, all values that lead.
    [[nodiscard]] std::vector<double> favourites() const;
    // Commits the guess and tells whether it is right, without the answer: `guessChecked` follows.
    void checkGuess();
    // Where a guess lies on the time axis, if it does.
    [[nodiscard]] std::optional<Time> momentOf(double value) const { return stop_->momentOf(value); }
    [[nodiscard]] AnswerSheet answers(const QString& name) const { return record_.answers(played_->lesson(), name); }

    [[nodiscard]] bool helpOffered() const { return !patience_.isActive(); }
    void offerHelp();
    void showMe();
    // Whether the displayed run satisfies the request. Unlike settled(), this becomes false again after a wrong change.
    [[nodiscard]] bool fulfilled() const { return settled() && !missed_; }
    // The student's run as the request's condition sees it; null until it is known.
    [[nodiscard]] const LessonRunPtr& attempt() const { return attempt_; }
    void tryRun(std::size_t index);
    // False after a `try` or a change.
    [[nodiscard]] bool showsOwnRuns() const;
    void showOwnRuns();

signals:
    // The player moved to another stop, or closed the lesson.
    void stopChanged();
    // The guess, the request or the reveal changed within the same stop.
    void stateChanged();
    void guessChecked(bool right, const QString& reply);
    void message(const QString& sentence);

private:
    // A job returns what is to be done with its result on the GUI thread. A newer job replaces it.
    using Finish = Function<void()>;
    void work(Function<Finish(const Progress&)> job);
    void load(std::optional<LessonPlace> place);
    void take(const PlayedLesson& played, std::optional<LessonPlace> place);
    void drop(const QString& problem);
    [[nodiscard]] QString fileStamp() const;
    [[nodiscard]] std::size_t firstStopOf(std::size_t step) const;
    void goTo(std::size_t index);
    void prepare(std::size_t index, bool withRealRuns = false);
    void enter(const PreparedStopPtr& stop);
    void store();

    void changeGuess(const Function<void(StudentGuess&)>& change);
    void commitGuess();

    [[nodiscard]] QString requestKey() const;
    void judgeRequest();
    void tickOff();
    void keepEdit();
    void restoreEdit();

    LessonProgress progress_;
    std::unique_ptr<LessonStage> stage_;  // made on first use
    QString path_, problem_, stamp_;
    std::optional<PlayedLesson> played_;
    std::vector<LessonStop> stops_;
    PreparedStopPtr stop_;
    LessonRecord record_;
    LessonRunPtr attempt_;
    std::optional<double> committed_;  // the guess that was last counted as a try
    bool countsHands_ = false, revealed_ = false;
    bool missed_ = false;  // the displayed run does not satisfy the request
    bool moving_ = false;  // the current stop is about to be replaced
    QTimer patience_, fileWatch_;
    QElapsedTimer sinceStored_;
    BackgroundJob job_;  // last, so that its thread is joined first
};

}  // namespace loom
