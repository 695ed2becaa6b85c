// A small cluster for tests of thousands of runs: processes with disks, a network that delays, loses and repeats messages,
// crashes, partitions. Programs are those of the registry; what they record goes to whoever listens.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <queue>
#include <string>
#include <vector>

#include "core/model/process/program.h"

namespace loom::raft::test {

class Stage {
public:
    explicit Stage(std::uint64_t seed);

    // `raft[sync=2ms]`; a wrong one is a programming error. All before begin().
    void add(const std::string& name, const std::string& spec, std::uint32_t count);
    [[nodiscard]] const Population& population() const { return population_; }

    // Time a message takes; none: it is lost. May draw.
    std::function<Time(ProcessId from, ProcessId to, RandomStream& rng)> way = [](ProcessId, ProcessId, RandomStream&) {
        return Time::fromSeconds(0.001);
    };
    double repeated = 0;  // chance of a message to arrive twice
    // Every fact recorded by a process: Kind enter, set or setItem.
    std::function<void(ProcessId, const Request&)> recorded;
    std::function<void(ProcessId from, ProcessId to, std::uint16_t kind, Words, bool arrived)> carried;

    void crash(ProcessId process, Time at, Time duration);
    void input(ProcessId process, Time at, std::vector<std::uint64_t> words);
    // Starts all that are not down.
    void begin();
    void keepDown(ProcessId process) { actors_[process.index()].up = false; }

    // Until `stop` says so after an event, or nothing is left before `end`. False: `end` came first.
    bool run(Time end, const std::function<bool()>& stop);
    [[nodiscard]] Time now() const { return now_; }
    [[nodiscard]] std::uint64_t messages() const { return messages_; }
    // All processes that are up have nothing left to do.
    [[nodiscard]] bool finished() const;

private:
    struct Actor {
        std::unique_ptr<Process> process;
        bool up = true;
        std::uint32_t life = 0;
        StableStorage disk;
        RandomStream rng;
        Time lastSave;
        std::vector<WaitId> cancelled;
    };
    struct Event {
        enum class Kind : std::uint8_t { wait, save, message, input, down, up };
        Time at;
        std::uint64_t order = 0;
        Kind kind = Kind::wait;
        bool replaces = false;
        std::uint16_t what = 0;
        ProcessId to, from;
        std::uint32_t life = 0;
        std::uint64_t value = 0;  // WaitId; down: how long
        std::uint32_t words = 0;  // in store_
        bool operator<(const Event& other) const { return at != other.at ? at > other.at : order > other.order; }
    };

    template <class Call>
    void call(ProcessId process, Call call);
    void start(ProcessId process);
    void push(Event event, Words words = {});
    void happen(const Event& event, Words words);

    std::uint64_t seed_;
    std::vector<std::unique_ptr<Program>> programs_;
    Population population_;
    std::vector<Actor> actors_;
    RandomStream network_;
    std::priority_queue<Event> events_;
    std::vector<std::vector<std::uint64_t>> store_;
    std::vector<std::uint32_t> freeStore_;
    std::vector<std::uint64_t> words_;
    Requests requests_;
    WaitId lastWait_ = 0;
    std::uint64_t order_ = 0, messages_ = 0;
    Time now_;
};

}  // namespace loom::raft::test
