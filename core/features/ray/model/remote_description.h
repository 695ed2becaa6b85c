// A program of remote calls as it is written: functions, classes of actors, placement groups, and the steps of its driver.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace loom {

// Logical resources: they are booked, not enforced.
struct RemoteResources {
    double cpus = 0;
    double gpus = 0;
    double memory = 0;  // B
};

// One line of the driver or of a function. A name stands for a list of objects, actors or placement groups. A function sees its
// own names, and borrows those of its callers.
struct RemoteStep {
    enum class Kind : std::uint8_t { call, start, put, get, wait, compute, reserve, remove, kill, del, repeat };

    Kind kind = Kind::call;
    std::string subject = {};             // call: a function; start: a class; reserve: a group; put: the new name
    std::vector<std::string> names = {};  // get, wait, remove, kill, del
    std::string as = {};                  // the name of the result; defaults to `subject`
    std::uint32_t count = 1;
    std::uint32_t window = 0;            // call i waits for the result of call i - window; 0: none waits
    std::string actor = {};              // if set, the function is a method, and calls go round-robin to the actors of this name
    std::vector<std::string> args = {};  // names whose objects are all passed to every call
    std::vector<std::string> each = {};  // names whose objects are distributed round-robin over the calls
    std::string group = {};              // calls run round-robin in the placement groups of this name
    std::optional<std::uint32_t> bundle = {};  // unset allows any bundle
    std::optional<std::uint32_t> level = {};   // recursion level; defaults to the caller's minus `less`
    std::uint32_t less = 0;
    double bytes = 0;                    // the object's size, for put
    double time = 0;                     // s, for compute
    bool catches = false;                // get: an error does not end the caller
    std::vector<RemoteStep> calls = {};  // the body of a repeat
};

enum class RemoteStrategy : std::uint8_t {
    hybrid,
    spread,
    eachNode
};  // eachNode: call i is bound to the i-th node after the head

// This many retries or restarts mean "unlimited".
inline constexpr std::uint32_t kMaxRemoteRetries = 1000;

// A remote function, or a class of actors with its constructor. A method takes resources and retries from its actor.
struct RemoteFunction {
    std::string name;
    double time = 0;       // s on a core of 1 Gflop/s, before its steps
    double variation = 0;  // standard deviation over mean of `time`, log-normal
    double bytes = 0;      // size of each result
    std::uint32_t outputs = 1;
    RemoteResources needs = {};
    double uses = 0;  // B of heap while the function runs or the actor lives
    RemoteStrategy strategy = RemoteStrategy::hybrid;
    std::vector<std::string> on = {};              // node affinity: names, labels or groups of nodes
    bool soft = false;                             // the function may run elsewhere while none of its nodes is alive
    std::optional<std::uint32_t> maxRetries = {};  // none: the system's default
    std::uint32_t base = 0;                        // a call of a lower level skips its steps
    std::vector<RemoteStep> calls = {};
    std::string gives = {};  // a local name whose references the function returns

    bool isActor = false;
    std::uint32_t maxRestarts = 0, maxTaskRetries = 0, maxConcurrency = 1;
    bool detached = false;  // the actor outlives its owner and its handle
};

enum class BundleStrategy : std::uint8_t { pack, spread, strictPack, strictSpread };
// The strategies as Ray spells them, in the order of the enumeration.
const std::vector<std::string>& bundleStrategyNames();

struct RemoteGroup {
    std::string name;
    BundleStrategy strategy = BundleStrategy::pack;
    std::vector<RemoteResources> bundles = {};
};

struct RemoteDescription {
    std::vector<RemoteFunction> functions = {};
    std::vector<RemoteFunction> actors = {};
    std::vector<RemoteGroup> groups = {};
    std::vector<RemoteStep> calls = {};
};

}  // namespace loom
