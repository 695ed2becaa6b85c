// What is simulated: a workload on a platform under a scheduler, from a file, from texts, or described here.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ids.h"
#include "program.h"
#include "result.h"
#include "scheduler.h"

namespace clusterloom {

class Run;
using MetricOfRun = std::function<double(const Run&)>;

// A task with checkpoints goes on from its last one after a failure.
struct SavePoints {
    double every = 0;     // s of computing between two; 0: none
    double cost = 0;      // s for which the task pauses
    double bytes = 0;     // B of its state
    std::string to = {};  // the node that keeps it; empty: the node without cores, else the task's own
};

// One task. It takes work / speed of its node, or what `runtimes` says, on each of its cores.
struct Task {
    std::string name = {};                        // unique; empty: "t" and its number
    double work = 0;                              // flop
    std::map<std::string, double> runtimes = {};  // s by name of node, for every node that computes; instead of `work`
    std::uint32_t cores = 1;                      // of one node, all at once
    double memory = 0;                            // B while it runs
    double release = 0;                           // s from the start of the run; it may not start before
    double priority = 0;                          // yours, for schedulers that ask; greater goes first
    std::string kind = {};                        // tasks of one kind share a colour and a mean; empty: its name's first letters
    std::string accelerator = {};                 // kind of device it needs; empty: none
    std::uint32_t parts = 1;           // so many times its cores, memory and device, on one node or several, all at once
    std::vector<std::string> on = {};  // names, labels or groups of nodes, any of which will do; empty: anywhere
    std::string apart = {};            // no two tasks that name the same word run on one node at a time
    std::string together = {};         // tasks that name the same word begin in one instant
    bool wholeNodes = false;           // every part has a node to itself
    std::string near = {};             // a file: it runs on the node that made it, or in that node's group
    SavePoints save = {};
};

// `to` starts after `from` has ended and its data have arrived.
struct Edge {
    TaskId from;
    TaskId to;
    double bytes = 0;  // B; 0: nothing moves
};

// A data object that several tasks read: each node fetches it once.
struct File {
    std::string name = {};  // unique among files
    double bytes = 0;       // B
    TaskId producer = {};   // none: it is there from the start
    std::vector<TaskId> readers = {};
};

// A task graph. Tasks are numbered as they stand in the list.
struct Workload {
    std::vector<Task> tasks = {};
    std::vector<Edge> edges = {};
    std::vector<File> files = {};

    TaskId add(Task task) {
        tasks.push_back(std::move(task));
        return TaskId{static_cast<std::uint32_t>(tasks.size() - 1)};
    }
    // `bytes` as of an Edge.
    void connect(TaskId from, TaskId to, double bytes = 0) { edges.push_back({from, to, bytes}); }
};

struct Accelerator {
    std::string kind = "gpu";
    std::uint32_t count = 1;
    double speed = 1e12;  // flop/s of one
};

struct Node {
    std::string name = {};    // unique; empty: "n" and its number
    double speed = 1e9;       // flop/s of one core
    std::uint32_t cores = 1;  // 0: it keeps the files that are there from the start; one node at most
    double memory = 0;        // B; 0: without limit
    std::string group = {};   // rack or zone
    std::vector<Accelerator> accelerators = {};
    std::vector<std::string> labels = {};  // words by which tasks may ask for it
    std::string person = {};               // somebody who labels items: `normal`, `expert[pay=2]`; empty: a machine
};

// Nodes of your own and what connects them: a private way between every two, or for each node one link to a switch in the middle.
struct Platform {
    enum class Shape { everyPair, star };
    // Of a way from one node to another, where it differs from the others; for everyPair.
    struct Way {
        NodeId from;
        NodeId to;
        double bandwidth = 0;  // B/s; 0: there is no way
        double latency = 0;    // s
    };

    std::vector<Node> nodes = {};
    Shape shape = Shape::everyPair;
    double bandwidth = 125e6;  // B/s of every way or link
    double latency = 0;        // s of every way or link; through a switch it is two links'
    std::vector<Way> ways = {};

    NodeId add(Node node) {
        nodes.push_back(std::move(node));
        return NodeId{static_cast<std::uint32_t>(nodes.size() - 1)};
    }
};

// A value: copies are independent. What the functions below are given is looked at when the scenario is used; check() and
// simulate() then give the first thing wrong. A const scenario may be used by several threads at once.
//
//     Scenario scenario;
//     scenario.setPlatform("star[nodes=8,bandwidth=1Gbps]").setWorkload("montage[images=12]").setScheduler("min-min");
class Scenario {
public:
    // A chain of tasks on star[nodes=4] under heft, without contention on the network, seed 1.
    Scenario();
    ~Scenario();
    Scenario(const Scenario& other);
    Scenario(Scenario&& other) noexcept;
    Scenario& operator=(const Scenario& other);
    Scenario& operator=(Scenario&& other) noexcept;

    // A scenario file, a saved run, or a workload in any format that `clusterloom run` opens. Files that it names are found from
    // its folder, and read when it is first used.
    [[nodiscard]] static Result<Scenario> read(const std::string& path);
    // The text of a scenario file; files that it names are found from `folder`.
    [[nodiscard]] static Result<Scenario> parse(std::string_view json, const std::string& folder = {});
    // A protocol with its default nodes and clients: `paxos[nodes=7]`, `my.lua[retry=1s]`. `source`, if given, is its Lua text.
    [[nodiscard]] static Result<Scenario> protocol(std::string_view text, const std::string& source = {});
    // Whether `clusterloom run` takes this text for a protocol.
    [[nodiscard]] static bool namesProtocol(std::string_view text);

    // A text form, `cholesky[tiles=8]`, or the path of a file. `clusterloom workloads` and `clusterloom platforms` list the
    // forms. A workload takes the place of "workloads"; those and "additions" are given with set().
    Scenario& setWorkload(std::string_view text);
    Scenario& setPlatform(std::string_view text);
    Scenario& setWorkload(const Workload& workload);
    Scenario& setPlatform(const Platform& platform);
    // `heft`, `heft[insertion=false]`, or the path of a script in Lua. `clusterloom schedulers` lists them. For all workloads.
    Scenario& setScheduler(std::string_view text);
    // From now on `own:NAME` names your scheduler, wherever a scheduler is named: here, for one of several workloads, in a study.
    // NAME has no brackets, commas or equals signs. Files that are written hold the name alone.
    Scenario& addScheduler(std::string_view name, SchedulerMaker make);
    // From now on `own:NAME` names your metric in a study; `own:NAME[better=more]` also says which way it ranks. `measure` is
    // called for each finished run, on any thread.
    Scenario& addMetric(std::string_view name, MetricOfRun measure);
    // Gives the code to those of the scenario's "programs" that run `own:NAME`. Their "source" may hold a program{} declaration.
    Scenario& addProgram(std::string_view name, const ProgramMaker& make);
    // In place of a scheduler: `spark`, `crowd[answers=5]`. `clusterloom systems` lists them.
    Scenario& setSystem(std::string_view text);
    // `unshared` (every transfer is alone), `max-min` and others that `clusterloom networks` lists.
    Scenario& setNetwork(std::string_view text);
    // The same scenario and seed give the same run, everywhere.
    Scenario& setSeed(std::uint64_t seed);
    // Any key of a scenario file with its value as JSON: set("failures", R"({"crashes": [{"node": "n1", "at": "5 s"}]})").
    Scenario& set(std::string_view key, std::string_view json);
    // Values inside keys, as `clusterloom run --set`: setPaths({{"cluster.nodes", "12"}, {"fail", "n1 crashes at 20 s"}}).
    Scenario& setPaths(const std::vector<std::pair<std::string, std::string>>& values);

    // The text of the scenario file that says the same. Scenarios with something wrong are written without it.
    [[nodiscard]] std::string json() const;
    // Writes that file, whole or not at all. Files that it names are named from the folder of `path`.
    [[nodiscard]] std::optional<Error> write(const std::string& path) const;
    // From where the files that it names are found, and their paths.
    [[nodiscard]] std::string folder() const;
    [[nodiscard]] std::vector<std::string> files() const;
    // What is wrong with it, if anything is. Reads the files that it names, but for scripts: these are opened when a run begins.
    [[nodiscard]] std::optional<Error> check() const;

private:
    friend struct ScenarioAccess;  // the library's own way in
    struct State;
    std::unique_ptr<State> state_;
};

}  // namespace clusterloom
