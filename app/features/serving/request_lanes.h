// The requests of a serving run, packed into lanes so that a picture finds those of any moment quickly.
#pragma once

#include <array>
#include <memory>
#include <vector>

#include "core/features/serving/system/serving_history.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/results/trace/run.h"

namespace loom {

inline constexpr std::size_t kRequestPhases = static_cast<std::size_t>(RequestPhase::preempted) + 1;

// Made on any thread from the records published so far, and immutable afterwards.
struct RequestLanes {
    struct Span {
        Time begin, end;
        std::uint32_t request = 0, server = 0, lane = 0;
        RequestPhase phase = RequestPhase::queued;
    };

    // A replica, or the router. A request keeps its lane while it stays there.
    struct Server {
        std::vector<std::vector<std::uint32_t>> lanes;               // indices of spans, in order
        std::array<std::vector<Time>, kRequestPhases> begins, ends;  // of the spans of each phase, ascending
        // Tokens come in time from each even entry to the next one. At all other times a decoding request stalls.
        std::vector<Time> fluent;
    };

    explicit RequestLanes(RunPtr of);

    RunPtr run;
    const ServingPlan& plan;
    ServingHistory history;
    double stallLimit;            // s; a longer wait for the next token is a stall
    double gapScale = 0;          // s; the longest step that decodes, but at least twice the limit; 0 if none does
    std::vector<Span> spans;      // in the order in which they begin; none is empty
    std::vector<Server> servers;  // by replica, and then the router

private:
    void packSpans();
    void findStalls();
};

inline double secondsPerStep(const StepRun& steps) { return (steps.end - steps.begin) / steps.count; }

}  // namespace loom
