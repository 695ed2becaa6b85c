#include "sim/features/programs/host/detector_view.h"

#include <algorithm>
#include <utility>

namespace loom {

namespace {

// A tick is a good part of the time that the detector needs. News that never lets a task begin must not keep a run going either.
constexpr std::uint32_t kMaxDetectorTicks = 200;
constexpr std::uint32_t kMaxDetectorStirs = 1000;

}  // namespace

DetectorView::DetectorView(const Scenario& scenario, const ProgramInstance& program, NodeVerdicts& verdicts)
    : population_(scenario.population.get()),
      program_(&program),
      verdicts_(&verdicts),
      opinions_(program),
      enough_(membership::verdictToActOn(program, scenario.file.detection.hasty)),
      watcher_(program.watcher.value_or(0)),
      tick_(Time::fromSeconds(membership::typicalDetection(program) / 4)) {
    verdicts.watchFrom(nodeOf(watcher_));
    for (const MessageFault& fault : scenario.file.failures.messages)
        if (const Time end = fault.at + fault.duration; !end.isNever()) messagesSuffer_ = std::max(messagesSuffer_, end);
}

void DetectorView::read(const Record& record) {
    const std::optional<membership::Opinions::Change> change = opinions_.read(record);
    if (change && change->observer == watcher_ && !watcherLost_) judge(change->subject);
    if ((record.kind != RecordKind::processUp && record.kind != RecordKind::processDown) || !opinions_.has(record.subject))
        return;
    const std::uint32_t member = opinions_.memberOf(record.subject);
    const NodeId node = nodeOf(member);
    const bool down = record.kind == RecordKind::processDown;
    if (down == verdicts_->isDown(node)) return;
    wrong_ += isWrongAbout(node) ? std::size_t(-1) : 1;
    verdicts_->setDown(node, down);
    watcherLost_ = watcherLost_ || (down && member == watcher_);
}

void DetectorView::judge(std::uint32_t member) {
    const NodeId node = nodeOf(member);
    const bool suspected = member != watcher_ && opinions_.of(watcher_, member).verdict >= enough_;
    if (suspected == verdicts_->isSuspected(node)) return;
    wrong_ += isWrongAbout(node) ? std::size_t(-1) : 1;
    verdicts_->suspect(node, suspected);
    stirred_ = true;
}

bool DetectorView::replaceWatcher() {
    if (!watcherLost_ || opinions_.upCount() == 0) return false;
    const std::uint32_t former = watcher_;
    if (!opinions_.isUp(watcher_))
        for (watcher_ = 0; !opinions_.isUp(watcher_);) ++watcher_;
    watcherLost_ = false;
    verdicts_->watchFrom(nodeOf(watcher_));
    for (std::uint32_t member = 0; member < program_->count; ++member) judge(member);
    return watcher_ != former;
}

std::optional<Time> DetectorView::nextTick(Time now) {
    if (std::exchange(activitySeen_, verdicts_->activity()) != verdicts_->activity()) ticks_ = stirs_ = 0;
    if (std::exchange(stirred_, false) && stirs_ < kMaxDetectorStirs) {
        ++stirs_;
        ticks_ = 0;
    }
    if (wrong_ == 0 || ticking_ || ticks_ == kMaxDetectorTicks) return std::nullopt;
    ticking_ = true;
    if (now < messagesSuffer_) return messagesSuffer_ - now;
    ++ticks_;
    return tick_;
}

}  // namespace loom
