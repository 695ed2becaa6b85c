// What real ranks do: a program of MPI, or training.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/features/ranks/real/logged_rank.h"
#include "sim/features/ranks/real/rank_findings.h"
#include "sim/features/ranks/real/trace_script.h"
#include "sim/loop/clocks.h"

namespace loom {

// The work of one rank. All ranks make the same calls.
class RankPart {
public:
    virtual ~RankPart() = default;
    // Called before every run, off the clock.
    virtual void reset() {}
    virtual void run() = 0;
    // Only if RankWork::hasLibraryForm(), and under MPI.
    virtual void runByLibrary() {}
    // The result of the last run, for RankWork::judge().
    [[nodiscard]] virtual std::string outcome() const = 0;
};

// Immutable, for all ranks of a process. Refers to the plan that it was made of.
class RankWork {
public:
    virtual ~RankWork() = default;

    // The size of the messages that carry most of its bytes.
    [[nodiscard]] virtual double usualBytes() const = 0;
    // Roughly how many events the ranks log together in a run.
    [[nodiscard]] virtual double events() const = 0;
    // Whether all its collectives could be calls of MPI_Allreduce.
    [[nodiscard]] virtual bool hasLibraryForm() const { return false; }
    // Times its computing on the calling thread.
    virtual void calibrate(MachineCosts&) const {}

    // All ranks call it together; it may send messages. The rank must outlive it.
    [[nodiscard]] virtual std::unique_ptr<RankPart> part(LoggedRank& rank) const = 0;
    // The script refers only to the plan.
    [[nodiscard]] virtual TraceScript script(const std::vector<RankLog>& logs) const = 0;
    // `outcomes` are by rank. Sets what was verified, learnt or wrong.
    virtual void judge(const std::vector<std::string>& outcomes, const Run& real, const Run& simulated,
                       RankFindings& findings) const = 0;
};

class MpiPlan;

// Refuses what real ranks cannot do. `memory` is the B that each rank may take.
Result<std::unique_ptr<RankWork>> programWork(const MpiPlan& plan, double memory);

// Keeps the calling thread busy for so much processor time, and calls `meanwhile` all along until it returns false.
template <class Meanwhile>
void burnFor(double seconds, Meanwhile meanwhile) {
    for (const double end = threadSeconds() + seconds; meanwhile() && threadSeconds() < end;) {
    }
}

}  // namespace loom
