// The scenario's failure detector as schedulers see it: the opinions of one of its processes, the watcher.
#pragma once

#include <cstdint>
#include <optional>

#include "core/features/programs/protocols/membership/opinions.h"
#include "core/scenario/scenario.h"
#include "sim/logic/hosting/node_verdicts.h"

namespace loom {

// When the watcher's node goes down, the lowest member that is up takes its place. Its arguments must outlive it.
class DetectorView {
public:
    DetectorView(const Scenario& scenario, const ProgramInstance& program, NodeVerdicts& verdicts);

    [[nodiscard]] const ProgramInstance& program() const { return *program_; }
    [[nodiscard]] std::uint32_t watcher() const { return watcher_; }
    [[nodiscard]] std::uint64_t activity() const { return verdicts_->activity(); }
    [[nodiscard]] std::size_t verdictCount() const { return verdicts_->changes().size(); }

    // Call this for every record of a process.
    void read(const Record& record);
    // Call this after the events of an instant. Returns whether another member watches from now on.
    bool replaceWatcher();

    // The detector's own timers and messages keep no run alive. While it is wrong about a node, the run waits for it, a tick at a
    // time and for a limited time after the last news.
    void hearNews() { stirred_ = true; }
    std::optional<Time> nextTick(Time now);
    void tickElapsed() { ticking_ = false; }

private:
    [[nodiscard]] NodeId nodeOf(std::uint32_t member) const {
        return population_->processes[program_->process(member).index()].node;
    }
    [[nodiscard]] bool isWrongAbout(NodeId node) const { return verdicts_->isSuspected(node) != verdicts_->isDown(node); }
    void judge(std::uint32_t member);

    const Population* population_;
    const ProgramInstance* program_;
    NodeVerdicts* verdicts_;
    membership::Opinions opinions_;
    membership::Verdict enough_;  // the verdict at which a node is given up
    std::uint32_t watcher_;
    bool watcherLost_ = false;

    Time tick_;
    Time messagesSuffer_;    // when the last temporary message fault ends
    std::size_t wrong_ = 0;  // the number of misjudged nodes
    std::uint64_t activitySeen_ = 0;
    std::uint32_t ticks_ = 0, stirs_ = 0;
    bool stirred_ = false, ticking_ = false;
};

}  // namespace loom
