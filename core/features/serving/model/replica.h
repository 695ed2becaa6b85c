// The scheduler of one replica of a served model, after vLLM's v1/core/sched/scheduler.py. It has no clock: its owner begins a
// step, lets the step's time pass, and ends it.
#pragma once

#include <cstdint>
#include <deque>
#include <span>
#include <vector>

#include "core/features/serving/model/kv_cache.h"
#include "core/features/serving/model/step_time.h"

namespace loom {

// A replica that only prefills gets requests whose `output` is `generated` + 1. One that only decodes gets them `prefilled`.
struct ReplicaRequest {
    std::uint32_t id = 0;
    std::uint32_t prompt = 1, output = 1;  // tokens; at least 1 each
    std::uint32_t generated = 0;           // output tokens that it already has; fewer than `output`
    bool prefilled = false;                // its KV cache comes with it
    double arrival = 0;                    // s; only maxWait needs it
    // Equal hashes at the same place mean equal prompts up to there. The caller keeps them alive.
    std::span<const std::uint32_t> hashes = {};
};

struct ReplicaEvent {
    enum class Kind : std::uint8_t {
        admitted,   // when a step begins; `tokens` were found in the prefix cache
        preempted,  // when a step begins; it has `tokens` output tokens, and waits again
        decoding,   // when a step ends: the first token since its admission, which is number `tokens`; one follows every step
        finished,   // when a step ends, after `decoding` if both happen
    };
    Kind kind = Kind::admitted;
    std::uint32_t id = 0, tokens = 0;
};

class Replica {
public:
    explicit Replica(const ReplicaSettings& settings);

    // Whether the request fits into the empty cache. No other may be added.
    [[nodiscard]] bool canServe(const ReplicaRequest& request) const;
    // A request that is added during a step waits for a later one.
    void add(const ReplicaRequest& request);
    // The time before which no step should begin, because the batch may still fill; 0 if there is no reason to wait.
    [[nodiscard]] double earliestStep() const;
    // The replica must have a request and be between steps.
    StepLoad beginStep();
    // Returns the number of output tokens that the step made.
    std::uint32_t endStep();
    // What the last beginStep() or endStep() did.
    [[nodiscard]] const std::vector<ReplicaEvent>& events() const { return events_; }
    // Loses the cache and the current step, as in a crash. Returns the requests, the running ones first, ready to be added again.
    std::vector<ReplicaRequest> clear();

    [[nodiscard]] bool empty() const { return running_.empty() && waiting_.empty(); }
    [[nodiscard]] bool isStepping() const { return stepping_; }
    [[nodiscard]] std::size_t running() const { return running_.size(); }
    [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }
    [[nodiscard]] std::uint64_t usedBlocks() const { return settings_.cache.blocks - cache_.freeBlocks(); }
    // The tokens of prompts and outputs that are still to be computed.
    [[nodiscard]] std::uint64_t outstandingTokens() const { return outstanding_; }
    // The tokens of the request's prompt that are in the prefix cache now.
    [[nodiscard]] std::uint32_t cachedTokens(const ReplicaRequest& request) const;

private:
    struct Sequence {
        ReplicaRequest request;
        KvAllocation allocation;
        std::uint32_t computed = 0, scheduled = 0;  // tokens in the cache, and in the current step
        bool decoding = false;

        [[nodiscard]] std::uint32_t tokens() const { return request.prompt + request.generated; }
    };

    [[nodiscard]] KvAllocation allocationOf(const ReplicaRequest& request) const;
    [[nodiscard]] std::uint32_t chunkOf(std::uint32_t tokens) const;
    void scheduleRunning();
    void preemptLast();
    bool admitNext();
    void schedule(Sequence& sequence, std::uint32_t tokens);

    ReplicaSettings settings_;
    KvCache cache_;
    std::vector<Sequence> running_;  // in the order of admission
    std::deque<Sequence> waiting_;
    std::vector<ReplicaEvent> events_;
    std::uint64_t outstanding_ = 0;
    std::size_t newlyAdded_ = 0;  // requests at the end of the queue that came after the latest step began
    bool stepping_ = false;
    StepLoad load_;             // of the current step
    std::uint32_t budget_ = 0;  // tokens that the current step can still take
};

}  // namespace loom
