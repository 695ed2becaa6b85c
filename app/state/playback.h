// The frame tick: moves the cursor while playing and notices that the trace has grown.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "app/state/view_state.h"

namespace loom {

// GUI thread only. One timer drives everything that moves; it sleeps while nothing does.
class Playback : public QObject {
    Q_OBJECT

public:
    static constexpr int kSlowest = -6;  // gears are powers of two of the natural speed
    static constexpr int kMax = 7;  // straight to the end of what is known

    explicit Playback(ViewState* state, QObject* parent = nullptr);

    [[nodiscard]] bool playing() const { return playing_; }
    void setPlaying(bool playing);
    // Plays without being asked, unless less motion is wanted.
    void autoPlay();
    void toggle() { setPlaying(!playing_); }

    [[nodiscard]] int gear() const { return gear_; }
    void setGear(int gear);
    // Seconds of the run shown in one second: at gear 0 the whole run takes PlaybackPace::kEvenSeconds; a real run still going
    // is shown as it happens.
    [[nodiscard]] double speed() const;
    // Whether playing follows the run's PlaybackPace, which slows down for short events and hurries through idle time.
    [[nodiscard]] bool isAdaptive() const { return isAdaptive_; }
    void setAdaptive(bool adaptive) { isAdaptive_ = adaptive; }

    // One record, one placement, or one node failure or repair; direction +1 or -1. Stops playing. False at the end.
    bool stepEvent(int direction);
    bool stepDecision(int direction);
    bool stepFailure(int direction);
    // To the next message between processes that is sent, heartbeats and answers left out, which is selected; to the next process
    // that goes down, comes up or enters a state in which something happens, as in an election.
    bool stepMessage(int direction);
    bool stepTurn(int direction);
    bool stepBookmark(int direction);
    // Sets a bookmark at the cursor, or removes the one that is there.
    void toggleBookmark();
    void toStart();
    void toEnd();
    // Follow a run that is being written: the tick must go on though nothing plays.
    void watch();

signals:
    void playingChanged(bool playing);
    void speedChanged();

private:
    void tick();
    void noticeGrowth();
    [[nodiscard]] bool followsPace() const;
    [[nodiscard]] bool runEnded() const;
    template <class Match>
    bool stepTo(int direction, Match match);

    ViewState* state_;
    QTimer timer_;
    QElapsedTimer clock_;
    bool playing_ = false;
    bool isAdaptive_ = false;
    int gear_ = 0;
    std::size_t seenRecords_ = 0;
};

}  // namespace loom
