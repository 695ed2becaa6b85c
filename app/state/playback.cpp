#include "app/state/playback.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "app/common/picture/pace.h"
#include "app/style/theme.h"
#include "app/text/job_traits.h"
#include "core/base/ranges.h"
#include "core/model/process/message_paths.h"

namespace loom {

namespace {

constexpr int kFramePause = 16;  // ms
// While a simulation grows, each frame has another scale and is drawn from nothing, which takes processor time from it.
constexpr int kGrowingFramePause = 100;  // ms

TimeInterval playedRange(const ViewState& state) {
    if (!state.run() || !jobTraitsOf(*state.run()->scenario).playsVisibleRange || state.rangeBegin() >= state.end()) return {Time::zero(), state.end()};
    return {state.rangeBegin(), std::min(state.rangeEnd(), state.end())};
}

}  // namespace

Playback::Playback(ViewState* state, QObject* parent) : QObject(parent), state_(state) {
    timer_.setInterval(kFramePause);
    timer_.setTimerType(Qt::PreciseTimer);
    connect(&timer_, &QTimer::timeout, this, &Playback::tick);
    connect(state_, &ViewState::runChanged, this, [this] {
        // A run that still grows may have done so since its range was set, so the next tick announces it.
        seenRecords_ = state_->run() && runEnded() ? state_->run()->trace->size() : 0;
        watch();
        emit speedChanged();
    });
    connect(state_, &ViewState::rangeChanged, this, [this] {
        if (state_->run() && jobTraitsOf(*state_->run()->scenario).playsVisibleRange) emit speedChanged();
    });
}

void Playback::setPlaying(bool playing) {
    if (playing_ == playing) return;
    const auto [begin, end] = playedRange(*state_);
    if (playing && runEnded() && (state_->cursor() >= end || state_->cursor() < begin)) state_->setCursor(begin);
    playing_ = playing;
    if (playing) watch();
    emit playingChanged(playing);
    emit speedChanged();
}

void Playback::setGear(int gear) {
    gear = std::clamp(gear, kSlowest, kMax);
    if (gear_ == gear) return;
    gear_ = gear;
    emit speedChanged();
}

double Playback::speed() const {
    if (!state_->run()) return 0;
    const double factor = std::pow(2.0, gear_);
    if (state_->run()->world == WorldKind::real && !runEnded()) return factor;
    if (playing_ && followsPace()) return state_->pace().speedAt(state_->cursor()) * factor;
    const auto [begin, end] = playedRange(*state_);
    return std::max(1e-9, (end - begin).seconds() / PlaybackPace::kEvenSeconds) * factor;
}

bool Playback::followsPace() const {
    return isAdaptive_ && runEnded() && state_->cursor() < state_->run()->trace->end() &&
           playedRange(*state_) == TimeInterval{Time::zero(), state_->end()};
}

void Playback::watch() {
    if (timer_.isActive()) return;
    clock_.start();
    timer_.start();
}

bool Playback::runEnded() const {
    if (!state_->run()) return true;
    const Trace& trace = *state_->run()->trace;
    const std::size_t size = trace.size();
    return size > 0 && trace[size - 1].kind == RecordKind::runEnd;
}

void Playback::noticeGrowth() {
    const std::size_t records = state_->run() ? state_->run()->trace->size() : 0;
    const bool simulates = records > seenRecords_ && state_->run()->world == WorldKind::simulated && !runEnded();
    if (const int pause = simulates ? kGrowingFramePause : kFramePause; pause != timer_.interval()) timer_.setInterval(pause);
    if (records == seenRecords_) return;
    seenRecords_ = records;
    state_->announceGrowth();
    emit speedChanged();
}

void Playback::tick() {
    const double elapsed = std::min(0.25, static_cast<double>(clock_.nsecsElapsed()) / 1e9);
    clock_.start();
    noticeGrowth();
    if (playing_ && state_->run()) {
        // Time goes on between the records of a real run, and its tasks make progress.
        if (state_->run()->world == WorldKind::real && !runEnded())
            state_->setHorizon(std::max(state_->run()->trace->end(), state_->horizon() + Time::fromSeconds(elapsed)));
        const Time end = playedRange(*state_).end;
        const double before = speed();
        const Time next = gear_ >= kMax   ? end
                          : followsPace() ? state_->pace().after(state_->cursor(), std::ldexp(elapsed, gear_))
                                          : state_->cursor() + Time::fromSeconds(elapsed * before);
        if (next != state_->cursor()) state_->setCursor(std::min(next, end));
        if (speed() != before) emit speedChanged();
        if (state_->cursor() >= end && runEnded()) setPlaying(false);
    }
    if (!playing_ && runEnded()) timer_.stop();
}

template <class Match>
bool Playback::stepTo(int direction, Match match) {
    setPlaying(false);
    const Replay* replay = state_->replay();
    if (replay == nullptr) return false;
    const Trace& trace = *state_->run()->trace;
    const std::size_t size = trace.size();
    // The cursor stands after record position - 1; going back, that record itself does not count.
    std::size_t i = std::min(replay->position(), size);
    if (direction > 0) {
        while (i < size && !match(trace[i])) ++i;
        if (i == size) return false;
        state_->setCursorRecord(i + 1);
        return true;
    }
    if (i <= 1) return false;
    for (i -= 1; i > 0; --i) {
        if (!match(trace[i - 1])) continue;
        state_->setCursorRecord(i);
        return true;
    }
    return false;
}

bool Playback::stepEvent(int direction) {
    if (direction < 0 && state_->replay() != nullptr && state_->replay()->position() == 1) {
        setPlaying(false);
        state_->setCursorRecord(0);
        return true;
    }
    return stepTo(direction, [](const Record&) { return true; });
}

bool Playback::stepDecision(int direction) {
    return stepTo(direction, [](const Record& r) { return r.kind == RecordKind::taskPlaced; });
}

bool Playback::stepFailure(int direction) {
    static constexpr std::array kKinds{RecordKind::nodeDown,       RecordKind::nodeUp,          RecordKind::nodePaused,
                                       RecordKind::diskDown,       RecordKind::linkDown,        RecordKind::partitionBegin,
                                       RecordKind::nodeSuspected,  RecordKind::resultCorrupted, RecordKind::taskDropped};
    return stepTo(direction, [](const Record& r) {
        return ranges::count(kKinds, r.kind) > 0 || (r.kind == RecordKind::taskRetry && static_cast<Reason>(r.a) == Reason::taskError);
    });
}

bool Playback::stepMessage(int direction) {
    const Population* population = state_->run() ? state_->run()->scenario->population.get() : nullptr;
    if (population == nullptr) return false;
    std::uint32_t number = 0;
    const bool found = stepTo(direction, [&](const Record& record) {
        if (record.kind != RecordKind::messageSent) return false;
        number = record.subject;
        const ProgramLabel* word = messageWord(*population, ProcessId(record.a), ProcessId(record.b), record.extra);
        return word == nullptr || (word->tone != Tone::quiet && word->tone != Tone::answer);
    });
    if (found) state_->select(MessageKey(number));
    return found;
}

bool Playback::stepTurn(int direction) {
    const Population* population = state_->run() ? state_->run()->scenario->population.get() : nullptr;
    if (population == nullptr) return false;
    return stepTo(direction, [&](const Record& record) {
        if (record.kind == RecordKind::processDown) return true;
        if (record.kind == RecordKind::processUp) return record.b > 0;  // not of its first life
        const bool isValue = record.kind == RecordKind::valueSet;
        if ((record.kind != RecordKind::stateEntered && !isValue) || record.subject >= population->processes.size()) return false;
        const Program* program = population->programOf(record.process()).program;
        if (program != nullptr && program->json) return true;  // it records only what its author wants to see
        return program != nullptr && !isValue && record.a < program->words.states.size() && program->words.states[record.a].tone != Tone::quiet;
    });
}

bool Playback::stepBookmark(int direction) {
    setPlaying(false);
    const std::vector<Bookmark>& marks = state_->bookmarks();
    const auto next = direction > 0 ? ranges::upper_bound(marks, state_->cursor(), {}, &Bookmark::at)
                                    : ranges::lower_bound(marks, state_->cursor(), {}, &Bookmark::at);
    if (next == (direction > 0 ? marks.end() : marks.begin())) return false;
    state_->setCursor((direction > 0 ? next : next - 1)->at);
    return true;
}

void Playback::toggleBookmark() {
    std::vector<Bookmark> marks = state_->bookmarks();
    const Time at = state_->cursor();
    if (ranges::erase_if(marks, [at](const Bookmark& mark) { return mark.at == at; }) == 0) marks.push_back({at, {}});
    state_->setBookmarks(std::move(marks));
}

void Playback::autoPlay() {
    if (!Theme::instance().reducedMotion()) setPlaying(true);
}

void Playback::toStart() {
    setPlaying(false);
    state_->setCursorRecord(0);
}

void Playback::toEnd() {
    setPlaying(false);
    state_->setCursor(state_->end());
}

}  // namespace loom
