// What goes wrong, and when: fixed times and random failures of nodes and links. Pure data.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.h"

namespace loom {

// `node` goes down at `at` and comes back at `at + repair`; never() = it stays down.
struct NodeCrash {
    std::string node;
    Time at;
    Time repair = Time::never();
    friend bool operator==(const NodeCrash&, const NodeCrash&) = default;
};

// Every matching node fails after exponential times of mean `meanTimeToFailure` of being up and comes back after
// exponential times of mean `meanTimeToRepair`. Streams are keyed by node, so nodes fail independently.
struct RandomFailures {
    std::string nodes = "*";       // a node's name, or * for every node with cores
    double meanTimeToFailure = 0;  // s
    double meanTimeToRepair = 0;   // s; 0 = stays down
    friend bool operator==(const RandomFailures&, const RandomFailures&) = default;
};

// A node computes `factor` times slower from `at` for `duration`: a straggler.
struct Slowdown {
    std::string node;
    Time at = Time::zero();
    Time duration = Time::never();
    double factor = 1;  // at least 1
    friend bool operator==(const Slowdown&, const Slowdown&) = default;
};

// One direction of a link is cut at `at` and heals at `at + repair`; never() = it stays cut.
struct LinkCut {
    std::string link;
    Time at;
    Time repair = Time::never();
    friend bool operator==(const LinkCut&, const LinkCut&) = default;
};

// As RandomFailures, of links.
struct RandomCuts {
    std::string links = "*";       // a link's name, or * for every link
    double meanTimeToFailure = 0;  // s
    double meanTimeToRepair = 0;   // s; 0 = stays cut
    friend bool operator==(const RandomCuts&, const RandomCuts&) = default;
};

// What happens to messages between processes from `at` for `duration`. Chances are of each message; draws are keyed by sender
// and its count of messages. Rules draw in their order, so a new one belongs at the end.
struct MessageFault {
    std::string from = "*", to = "*";  // a process, a program, or * for everybody
    Time at = Time::zero();
    Time duration = Time::never();
    double loss = 0;             // chance
    double duplicate = 0;        // chance that it arrives twice
    double delay = 0;            // s, added
    double jitter = 0;           // s, added: uniform from 0 to this
    std::uint64_t most = 0;      // so many messages at most; 0 = all
    friend bool operator==(const MessageFault&, const MessageFault&) = default;
};

// From `at` for `duration` nodes of different groups cannot reach each other: messages are lost, transfers stall. Nodes in no
// group stay connected with all. With `oneWay` only what goes from the first group to the others is cut.
struct Partition {
    std::vector<std::vector<std::string>> groups;  // names of nodes
    Time at = Time::zero();
    Time duration = Time::never();
    bool oneWay = false;
    friend bool operator==(const Partition&, const Partition&) = default;
};

// Spot nodes: their provider takes them back, at random or at stated times. During the notice they take no new work. Streams are keyed
// by node; a reclaim that finds its node down changes nothing.
struct SpotReclaims {
    std::string nodes = "*";      // as selectNodes() takes them
    double every = 0;             // s, mean of the exponential times between two notices of one node; 0: never at random
    std::vector<double> at = {};  // s: all of them go then
    double notice = 120;          // s
    Time back = Time::fromNanoseconds(300'000'000'000);  // after which it is up again, or an autoscaler can order it again
    friend bool operator==(const SpotReclaims&, const SpotReclaims&) = default;
};

struct FailurePlan {
    std::vector<NodeCrash> crashes;
    std::vector<RandomFailures> random;
    std::vector<Slowdown> slowdowns;
    std::vector<LinkCut> cuts;
    std::vector<RandomCuts> randomCuts;
    std::vector<MessageFault> messages;
    std::vector<Partition> partitions;
    std::vector<SpotReclaims> spot = {};
    // How long a transfer stands still on a cut link before it fails and is asked for again (model-spec.md 10.5). Where the
    // link never heals the run then fails.
    double stallTimeout = 60;  // s
    [[nodiscard]] bool empty() const {
        return crashes.empty() && random.empty() && slowdowns.empty() && cuts.empty() && randomCuts.empty() &&
               messages.empty() && partitions.empty() && spot.empty();
    }
    friend bool operator==(const FailurePlan&, const FailurePlan&) = default;
};

}  // namespace loom
