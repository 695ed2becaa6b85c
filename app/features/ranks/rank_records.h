// What each rank of a run did, read from the records: its phases, its messages, and whom it waited for. Plain data; any thread.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/progress.h"
#include "core/model/process/happens_before.h"
#include "core/results/prediction/three_answers.h"
#include "core/results/trace/run.h"
#include "core/systems/system_records.h"

namespace loom {

// The rank that is simulated in place of `rank`: itself, or one that does the same.
[[nodiscard]] TaskId simulatedFor(const Scenario& scenario, TaskId rank);
// Whether a ruleApplied record reports a lost rank, which usually interrupts all ranks.
[[nodiscard]] bool isGangStop(const Record& rule);

[[nodiscard]] constexpr bool waitsForAnother(AttemptPhase phase) {
    return phase == AttemptPhase::lateSender || phase == AttemptPhase::lateReceiver || phase == AttemptPhase::waiting;
}
[[nodiscard]] constexpr bool isTalking(AttemptPhase phase) {
    return phase == AttemptPhase::sending || phase == AttemptPhase::receiving || phase == AttemptPhase::collective;
}

struct RankSpan {
    // Between two attempts a rank is down with its node, or was stopped on a node that lives.
    enum class State : std::uint8_t { running, down, stopped };
    Time begin{}, end{};                  // `end` is never() for a wait that does not end
    std::uint32_t label = Record::kNone;  // index of the ruleApplied record that labels the span
    std::uint32_t blame = Record::kNone;  // index of the ruleApplied that says whom it waits for
    NodeId node{};
    AttemptPhase phase = AttemptPhase::starting;
    State state = State::running;
};

// A stretch in which a rank has messages under way. They are exposed while it does no work beside them.
struct TalkSpan {
    Time begin{}, end{};
    bool isExposed = false;
};

struct SentMessage {
    Time begin{}, end{};
    TaskId from{}, to{};
    double bytes = 0;
    FlowPurpose purpose = FlowPurpose::messages;
    bool lost = false;
};

// Each list is in the order of time.
struct RankHistory {
    std::vector<RankSpan> spans{};
    std::vector<TalkSpan> talk{};
    std::vector<std::uint32_t> messages{};  // indices of the messages that the rank sends or receives
    Time longestMessage{};
};

struct RankRecords {
    Time end{};
    bool isStuck = false;  // the run ended with ranks that are blocked forever
    std::vector<RankHistory> ranks{};
    std::vector<SentMessage> messages{};
    std::vector<MessageEvent> exchanges{};  // their sendings and arrivals at ranks, in order
    std::vector<std::uint32_t> events{};    // indices of the ruleApplied records that concern all ranks
    std::vector<std::uint32_t> failures{};  // indices of the nodeDown records
};

// The rank that the span waits for; none if it is not known.
[[nodiscard]] inline TaskId culpritOf(const RankSpan& span, const Trace& trace) {
    return span.blame == Record::kNone ? TaskId::none() : TaskId(trace[span.blame].b);
}

// Reads the records published so far and skips those that do not fit the plan. O(records). Incomplete after a cancellation.
RankRecords readRankRecords(const Run& run, const Progress* progress = nullptr);

}  // namespace loom
