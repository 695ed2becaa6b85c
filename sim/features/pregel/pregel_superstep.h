// One superstep on all workers: loading, computing, sending, saving, the barrier. Each of these waits for all workers.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/features/pregel/pregel_post.h"
#include "sim/features/pregel/pregel_states.h"

namespace loom {

struct SuperstepOrder {
    std::uint32_t number = 0;
    std::uint32_t tries = 0;  // earlier attempts of this superstep
    PregelLoading loading = {};
    PartitionChoice replayed = {};  // it is computed for these alone, and the others send from their logs; empty: for all
};

// All times are in seconds.
struct SuperstepTimes {
    double loading = 0, working = 0, saving = 0;  // `working` has computing, sending and the barrier
    double barrierWait = 0;                       // the longest computing less the mean
    bool saved = false;
};

class SuperstepListener {
public:
    virtual ~SuperstepListener() = default;
    // Its partitions are in place.
    virtual void beginsComputing() = 0;
    virtual void readFailed() = 0;
    // Its tasks have committed.
    virtual void completed(const SuperstepTimes& times) = 0;
};

// One object serves all supersteps of a run, one at a time. Its arguments must outlive it.
class PregelSuperstep {
public:
    PregelSuperstep(SystemRuntime& runtime, const PregelPlan& plan, const PregelWorkers& pool, PregelStates& states,
                    SuperstepListener& listener);

    void begin(SuperstepOrder order);
    // Begins the tasks whose nodes did not answer before.
    void beginAbsent();
    // The workers whose tasks have not begun.
    [[nodiscard]] const std::vector<std::uint32_t>& absent() const { return absent_; }
    // Stops the superstep. Its attempts stay, so that the errors of others in the same instant are still heard.
    void halt() { halted_ = true; }
    // Stops the attempts of the current superstep, if there is one.
    void abandon();
    [[nodiscard]] Message waitsFor() const;

private:
    enum class Part : std::uint8_t { none, starting, loading, computing, sending, saving, barrier };
    using Next = void (PregelSuperstep::*)();
    struct Member {
        AttemptId attempt;
        std::uint32_t open = 0;  // its open operations in this part
        bool computing = false;
        double computed = 0;  // s
    };

    void openPart(Part part, Next next);
    // Something that the worker does in this part, and its end.
    void expect(std::uint32_t worker, AttemptPhase phase);
    void done(std::uint32_t worker);
    void closePart();
    void enter(std::uint32_t worker, AttemptPhase phase);

    void read();
    void distribute();
    void compute();
    void exchange();
    void save();
    void reachBarrier();
    void meet();
    void commit();

    void sendParcels(std::vector<NodeTraffic> traffic, FlowPurpose purpose, AttemptPhase phase);
    void sendMessages();
    void useLogs();
    void explainComputing();
    void explainMessages(Time wait);
    [[nodiscard]] double lap();
    [[nodiscard]] TaskId taskOf(std::uint32_t worker) const { return plan_.taskOf(order_.number, worker); }
    [[nodiscard]] NodeId nodeOf(std::uint32_t worker) const { return pool_.placement().nodeOf[worker]; }

    SystemRuntime& runtime_;
    const PregelPlan& plan_;
    const PregelWorkers& pool_;
    PregelStates& states_;
    SuperstepListener& listener_;
    PregelPost post_;
    SuperstepOrder order_;
    Part part_ = Part::none;
    bool halted_ = false;
    Next next_ = nullptr;
    std::uint32_t open_ = 0;  // open operations of all members
    std::uint32_t last_ = 0;  // the worker that was done last
    Time lapBegan_, computingBegan_;
    std::vector<Member> members_;  // by worker
    std::vector<std::uint32_t> absent_;
    std::vector<PregelShare> shares_;
    std::vector<PregelParcel> parcels_;
    NodeId lastSender_;
    Time lastArrival_;
    double savedBytes_ = 0;
    SuperstepTimes times_;
};

}  // namespace loom
