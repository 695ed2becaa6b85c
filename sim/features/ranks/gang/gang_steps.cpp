#include "sim/features/ranks/gang/gang_steps.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/base/function.h"
#include "core/features/ranks/gang/gang_messages.h"

namespace loom {

namespace {

// Steps that differ are added up one by one, and again where a leg breaks off.
constexpr std::uint64_t kMaxVaryingStepsOfLeg = 4096;
// Checkpoints inside stretches are shown as phases of the ranks until there are so many such bars.
constexpr std::uint64_t kMaxSaveMarks = 50'000;

}  // namespace

GangSteps::GangSteps(SystemRuntime& runtime, const GangPlan& plan, GangPlacement& placement, GangCheckpoints& saves,
                     GangWork& work)
    : runtime_(runtime), plan_(plan), placement_(placement), saves_(saves), work_(work) {}

void GangSteps::reach(std::uint64_t position) {
    position_ = position;
    runtime_.gauge(GangGauge::progress, static_cast<double>(position));
}

void GangSteps::refresh() {
    const std::uint64_t counts = runtime_.nodes().speedChanges() + runtime_.links().changes() + placement_.moves();
    if (std::exchange(seen_, counts) == counts) return;
    Conditions fresh{std::vector<double>(plan_.ranks(), -1), placement_.nodes(), runtime_.links().changes()};
    slowest_ = std::numeric_limits<double>::max();
    for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank) {
        if (!placement_.attempt(rank).valid()) continue;
        fresh.paces[rank] = runtime_.pace(placement_.attempt(rank));
        slowest_ = std::min(slowest_, fresh.paces[rank]);
    }
    if (fresh == now_) return;
    now_ = std::move(fresh);
    ++changes_;
}

bool GangSteps::isAnyPaused() {
    refresh();
    for (std::uint32_t rank = 0; slowest_ == 0 && rank < plan_.ranks(); ++rank)
        if (now_.paces[rank] == 0 && !work_.survives(rank)) return true;
    return false;
}

void GangSteps::beginSample(std::uint64_t position) {
    refresh();
    judged_ = changes_;
    steady_ = false;
    sampleBegun_ = runtime_.now() - saves_.blocked();
    runtime_.because(GangRule::sampleBegins, {}, {}, {static_cast<double>(position)});
}

void GangSteps::endSample() {
    refresh();
    steady_ = repeatable_ = judged_ == changes_ && slowest_ > 0;
    sampled_ = now_;
    sampledSlowest_ = slowest_;
    sampleTime_ = runtime_.now() - saves_.blocked() - sampleBegun_;
    ++samples_;
    runtime_.because(GangRule::sampleEnds, {}, {}, {sampleTime_.seconds()});
}

bool GangSteps::canRepeat() {
    if (!steady_) return false;
    refresh();
    if (std::exchange(judged_, changes_) != changes_) repeatable_ = now_ == sampled_ || (slowest_ > 0 && work_.runsAsBefore());
    return repeatable_;
}

void GangSteps::repeat(const GangStretch& stretch, Function<void(std::uint64_t)> then) {
    stretch_ = stretch;
    then_ = std::move(then);
    position_ = stretch.position;
    runtime_.because(GangRule::repeats, {}, {}, {sampleTime_.seconds(), static_cast<double>(position_)});
    if (samplesLeft() == 0) {
        timer_ = runtime_.after(Time::zero(), [this] { goOn(); });
        return;
    }
    beginLeg();
}

std::uint64_t GangSteps::samplesLeft() const {
    return position_ < stretch_.end ? (stretch_.end - position_) / stretch_.stride : 0;
}

Time GangSteps::stepTime(std::uint64_t position) const {
    return work_.stepsVary() ? Time::fromSeconds(work_.stepSeconds(position, sampleTime_.seconds()))
                             : Time::fromNanoseconds(sampleTime_.nanoseconds() / static_cast<std::int64_t>(stretch_.meanOf));
}

// The whole steps from position_ on that end within `time`.
GangSteps::Steps GangSteps::stepsWithin(Time time, std::uint64_t most) const {
    Steps steps;
    if (time < Time::zero()) return steps;
    if (!work_.stepsVary()) {
        const std::int64_t each = stepTime(position_).nanoseconds();
        steps.count = each == 0 ? most : std::min(most, static_cast<std::uint64_t>(time.nanoseconds() / each));
        return {steps.count, Time::fromNanoseconds(each == 0 ? 0 : static_cast<std::int64_t>(steps.count) * each)};
    }
    for (; steps.count < most; ++steps.count) {
        const Time after = steps.time + stepTime(position_ + steps.count * stretch_.stride);
        if (after > time) break;
        steps.time = after;
    }
    return steps;
}

// A leg ends with the first step after which a checkpoint is due, or with the last step before the run's time limit.
void GangSteps::beginLeg() {
    placement_.mark(AttemptPhase::repeating, false);
    legBegun_ = runtime_.now() - stretch_.lead;
    std::uint64_t most = std::min(samplesLeft(), work_.stepsVary() ? kMaxVaryingStepsOfLeg : ~std::uint64_t{0});
    if (const std::uint64_t every = stretch_.saveEvery.value_or(plan_.gang.saveEvery); every > 0)
        most = std::min(most, (every - position_ % every - 1) / stretch_.stride + 1);
    if (!stretch_.saveEvery && !saves_.dueAt().isNever())
        most = std::min(most, stepsWithin(saves_.dueAt() - legBegun_ - Time::fromNanoseconds(1), most).count + 1);
    Steps leg = stepsWithin(runtime_.scenario().file.until - legBegun_, most);
    if (leg.count == 0) leg = {1, stepTime(position_)};
    legSteps_ = leg.count;
    const Time past = std::min(stretch_.lead, leg.time);
    stretch_.lead = stretch_.lead - past;
    timer_ = runtime_.after(leg.time - past, [this, leg] { endLeg(leg); });
}

void GangSteps::review() {
    refresh();
    if (std::exchange(reviewed_, changes_) == changes_) return;
    if (rest_) return awaitRest();
    if (legSteps_ > 0 && !canRepeat()) breakLeg();
}

void GangSteps::breakLeg() {
    if (legSteps_ == 0 || rest_) return;
    const Steps done = stepsWithin(runtime_.now() - legBegun_, legSteps_ - 1);
    count(done);
    const Time begun = legBegun_ + done.time;
    rest_ = Rest{begun, runtime_.now(), (begun + stepTime(position_) - runtime_.now()).seconds()};
    awaitRest();
}

// What is left of the step goes at the pace of the slowest rank. A change in one that the others can do without counts
// for nothing.
void GangSteps::awaitRest() {
    runtime_.cancel(timer_);
    rest_->seconds -= (runtime_.now() - rest_->since).seconds() * rest_->pace;
    rest_->since = runtime_.now();
    double slowest = std::numeric_limits<double>::max();
    for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank) {
        const double now = now_.paces[rank], sampled = sampled_.paces[rank];
        if (const double pace = now != sampled && work_.survives(rank) ? sampled : now; pace >= 0)
            slowest = std::min(slowest, pace);
    }
    rest_->pace = slowest / sampledSlowest_;
    if (rest_->pace == 0) return;
    timer_ = runtime_.after(Time::fromSeconds(rest_->seconds / rest_->pace), [this] {
        endLeg({1, runtime_.now() - rest_->begun});
    });
}

void GangSteps::count(Steps steps) {
    if (steps.count == 0) return;
    const std::uint64_t done = steps.count * stretch_.stride;
    runtime_.because(GangRule::repeated, {}, {},
                     {static_cast<double>(done), steps.time.seconds(),
                      static_cast<double>(steps.count) / static_cast<double>(stretch_.meanOf)});
    reach(position_ + done);
    work_.repeated(position_);
}

bool GangSteps::isSaveDue() const {
    if (position_ == plan_.steps) return false;
    return stretch_.saveEvery ? *stretch_.saveEvery > 0 && position_ % *stretch_.saveEvery < stretch_.stride
                              : saves_.isDue(position_);
}

void GangSteps::endLeg(Steps steps) {
    legSteps_ = 0;
    rest_.reset();
    count(steps);
    if (!isSaveDue()) return goOn();
    saveMarks_ += placement_.shown().size();
    saves_.save(position_, saveMarks_ <= kMaxSaveMarks, [this] { goOn(); });
}

void GangSteps::goOn() {
    if (samplesLeft() > 0 && canRepeat()) return beginLeg();
    std::exchange(then_, {})(position_);
}

void GangSteps::halt() {
    runtime_.cancel(timer_);
    if (legSteps_ > 0 && !rest_) count(stepsWithin(runtime_.now() - legBegun_, legSteps_));
    legSteps_ = 0;
    rest_.reset();
    then_ = {};
}

}  // namespace loom
