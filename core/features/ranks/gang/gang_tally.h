// The totals of a gang's run, read from its records.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <unordered_map>
#include <vector>

#include "core/features/ranks/gang/gang_messages.h"
#include "core/features/ranks/gang/gang_plan.h"
#include "core/systems/system_figures.h"

namespace loom {

using PhaseSeconds = std::array<double, kAttemptPhases>;

// The time taken, in s.
struct GangLedger {
    double useful = 0;      // work that was kept
    double repeated = 0;    // work that an interruption has undone
    double saving = 0;      // ranks stood still for a checkpoint
    double restarting = 0;  // detection, restart and reading the checkpoint
    double waiting = 0;     // waiting for a server

    [[nodiscard]] double taken() const { return useful + repeated + saving + restarting + waiting; }
};

struct GangStop {
    Time at;
    GangRule cause = GangRule::nodeStops;
    NodeId node;
    double reached = 0, saved = 0;  // the position then, and that of the last complete checkpoint
    GangLedger cost = {};           // repeated, restarting and waiting
};

// A step that was simulated.
struct GangSample {
    double seconds = 0;
    std::vector<PhaseSeconds> phases = {};  // by rank; zero for those that are not shown
};

struct GangTotals {
    GangLedger ledger;
    std::vector<GangStop> stops;
    double progress = 0;  // the last position
    double simulatedSteps = 0, repeatedSteps = 0;
    double stepSeconds = 0;  // the total time of those steps
    double saves = 0;
    GangSample first;  // has no phases if no step was simulated
};

// A system's own tally derives from it and calls read(). The plan must outlive it.
class GangTally : public RecordSink {
public:
    explicit GangTally(const GangPlan& plan);
    void read(std::size_t index, const Record& record) override;
    // Spreads the time of repeated steps over the phases of the step they repeat, and counts their bytes.
    void amend(SystemTotals& totals) const;
    // The totals up to the last record.
    [[nodiscard]] GangTotals totals() const;

private:
    struct RankRow {
        std::uint32_t phase = Record::kNone;
        Time since = {};
        PhaseSeconds seconds{};
    };
    struct OpenFlow {
        std::uint32_t rank = Record::kNone;
        std::size_t purpose = 0;
        double bytes = 0;
        bool remote = false;
    };
    // The bytes of the tasks of one kind, by purpose.
    struct Bytes {
        std::array<double, kFlowPurposes> all{}, remote{};
        void add(const Bytes& other, double times);
    };
    // The time and bytes of repeated steps, which have no records.
    struct Credit {
        std::vector<PhaseSeconds> shares;  // by rank: how its repeated time is spread
        std::vector<Bytes> bytes;          // by kind
    };

    void enter(std::uint32_t rank, std::uint32_t phase);
    void readFlow(const Record& record);
    void readRule(const Record& record);
    void readStop(const Record& record);
    void beginSample();
    void endSample();
    void creditRepeats(Credit& credit) const;
    void bookInto(GangTotals& totals) const;
    void turnTo(double GangLedger::*part);
    [[nodiscard]] PhaseSeconds secondsOf(std::uint32_t rank) const;

    const GangPlan& plan_;
    GangTotals totals_;
    Time now_, since_;
    double GangLedger::*part_ = &GangLedger::waiting;  // the entry to which time is being added
    std::map<double, double> usefulAt_;                // useful time at each incomplete checkpoint, by position
    double usefulKept_ = 0;                            // useful time at the last complete checkpoint
    std::uint32_t lastPhase_ = Record::kNone;          // the phase that a rank entered last
    double unmarkedSaving_ = 0;                        // s of checkpoints inside the phase `repeating`, since the last sample
    std::array<double, 4> amounts_{};
    std::vector<RankRow> ranks_;
    std::vector<std::uint32_t> shown_, standsFor_;
    std::unordered_map<std::uint32_t, OpenFlow> flows_;
    OpenFlow sized_;
    std::vector<PhaseSeconds> atBegin_;  // phase times when the simulated step began
    std::vector<Bytes> sinceBegin_, sampleBytes_;
    GangSample sample_;                         // the last simulated step
    double repeats_ = 0, repeatedSeconds_ = 0;  // repetitions of sample_
    Credit credit_;
};

// `totals` must come from a GangPlan.
[[nodiscard]] GangTotals gangTotals(const SystemTotals& totals);

}  // namespace loom
