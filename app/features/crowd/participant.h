// The user as one of the crowd's workers: the current item, the time spent on it, and the answers as edits.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "app/session/engine/background_job.h"
#include "core/base/function.h"
#include "sim/features/crowd/driver/participant.h"

namespace loom {

class Studio;

struct ParticipantReport {
    struct Opinions {
        ModelGuess model;
        std::vector<Label> others;
    };
    RunPtr run;
    std::shared_ptr<const LabelJob> job;
    ParticipantState state;
    std::vector<Opinions> opinions;  // one for each entry of `state.given`
    std::string currency;
};
using ParticipantReportPtr = std::shared_ptr<const ParticipantReport>;

// Keys are taken in their order, and each only once the item that it goes to has been painted. GUI thread only.
class Participant : public QObject {
    Q_OBJECT

public:
    explicit Participant(Studio* studio);

    // Whether the document has a crowd whose items have images.
    [[nodiscard]] bool possible() const;
    [[nodiscard]] bool isTakingPart() const { return isTakingPart_; }
    // Adds the user to the document's people, once. Does nothing unless possible().
    void join();
    void leave();
    // Replaces the document by digits for a model and a crowd.
    void openDigits();

    // The report of the last run in which the user took part; null until it is computed.
    [[nodiscard]] const ParticipantReportPtr& report() const { return report_; }
    // The item that awaits the user. Absent while an edit is being simulated.
    [[nodiscard]] std::optional<ParticipantTurn> turn() const;
    // Whether the report matches the current document.
    [[nodiscard]] bool upToDate() const;

    // The view calls this once it has painted the item of turn().
    void painted();
    // The user's answer time runs only while this is true.
    void setWatched(bool watched);

    // kNoLabel hands the item back.
    void answer(Label label) { press({label}); }
    void takeBack() { press({std::nullopt}); }
    // Both fork the run at an answer of the report, and keep the earlier run for comparison. The first drops it and all later
    // ones.
    void answerAgainFrom(std::size_t index);
    void changeAnswer(std::size_t index, Label label);
    // How long keys wait for the next item. After that they were plainly not meant for it, and are dropped.
    void setPatience(std::chrono::milliseconds patience) { patience_.setInterval(patience); }

signals:
    void changed();
    void keysDropped();

private:
    struct Key {
        std::optional<Label> label;  // absent for the key that undoes the last answer
    };
    void press(Key key);
    void takeKey();
    void dropKeys();
    void followDocument();
    void followRun();
    void show(ParticipantReportPtr report);
    void runClock();
    void edit(const QString& what, const Function<void(ScenarioFile&)>& change);
    void fork(const QString& what, const Function<void(ScenarioFile&)>& change);

    Studio* studio_;
    bool isTakingPart_ = false, watched_ = false, painted_ = false, editing_ = false;
    bool overdue_ = false;  // the next item has taken longer than the patience
    int series_ = -1;       // merge key: consecutive runs replace each other, as during a slider's drag
    RunPtr asked_;
    ParticipantReportPtr report_;
    std::deque<Key> keys_;
    QTimer patience_;
    QElapsedTimer clock_;  // invalid while paused
    qint64 spent_ = 0;     // ms on this item up to the last pause
    BackgroundJob job_;
};

}  // namespace loom
