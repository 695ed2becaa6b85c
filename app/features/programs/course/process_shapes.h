// The processes of programs in the live picture, with their role, their variables, their next timer and their messages.
#pragma once

#include <string>
#include <vector>

#include "app/common/picture/process_layer.h"
#include "core/features/programs/protocols/drawn/drawn_history.h"
#include "core/features/programs/protocols/history.h"
#include "core/model/process/message_paths.h"
#include "core/model/process/timer_log.h"
#include "core/results/trace/run.h"

namespace loom::picture {

class ProcessShapes final : public ProcessLayer {
public:
    // The run must outlive it.
    ProcessShapes(const Run& run, const Population& population);

    void update(std::size_t records) override;
    [[nodiscard]] Fill fillOf(const ClusterFrame& frame, NodeId node) const override;
    void drawDisc(const ClusterFrame& frame, NodeId node) const override;
    void drawRows(const ClusterFrame& frame, NodeId node, Rect& room, double needed) const override;
    void drawSets(const ClusterFrame& frame) const override;
    std::size_t addPackets(const ClusterFrame& frame, const std::vector<Path>& partitions,
                           std::vector<Packet>& packets) const override;

    [[nodiscard]] Countdown countdownOf(ProcessId process, Time time) const;

private:
    [[nodiscard]] std::vector<std::string> wordsOf(const ClusterFrame& frame, ProcessId process) const;
    [[nodiscard]] double timeLeft(const ClusterFrame& frame, ProcessId process) const;
    [[nodiscard]] Fill fillOfProcess(const ClusterFrame& frame, ProcessId process) const;
    // In a ring, the first process of a node fills its disc and the next ones sit on its rim.
    [[nodiscard]] Rect boxOfProcess(const ClusterFrame& frame, ProcessId process) const;
    void drawTimerArc(const ClusterFrame& frame, ProcessId process, const Rect& disc) const;
    void drawProcessRow(const ClusterFrame& frame, ProcessId process, const Rect& row) const;
    // Those in flight after `position` records, and those that were lost from `time` on; heartbeats and replies come last.
    [[nodiscard]] std::vector<MessagePath> messagesSince(Time time, std::size_t position) const;
    // The message that the user has dropped last, if that was before this time. Its cross stays.
    [[nodiscard]] std::vector<MessagePath> droppedSingly(Time before) const;
    [[nodiscard]] Packet packetOfMessage(const ClusterFrame& frame, const MessagePath& message,
                                         const std::vector<Path>& partitions) const;

    const Run& run_;
    ProcessHistory history_;
    DrawnHistory drawn_;
    MessagePaths messages_;
    std::vector<std::vector<ProcessId>> onNode_;      // fixtures come last
    std::vector<std::vector<std::uint32_t>> timers_;  // by process: its entries in the TimerLog
    std::size_t timersRead_ = 0;
};

}  // namespace loom::picture
