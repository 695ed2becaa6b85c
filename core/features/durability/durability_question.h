// The input of a durability analysis: a cluster, its data and its failures, and the layouts to compare.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/durability/loss_trials.h"
#include "core/model/laws/reliability.h"

namespace loom {

// The redundancy and placement of blocks.
struct DataLayout {
    Redundancy redundancy = {};
    Spec placement{"rack", {}};
    // "3", "6+3"
    [[nodiscard]] std::string unitsText() const;
    // "3@rack", "6+3@copysets[scatter=16]"
    [[nodiscard]] std::string text() const;
    friend bool operator==(const DataLayout&, const DataLayout&) = default;
};

// Replicas as "3" or "3x", a code as "6+3" or "rs(6,3)"; then "@" and a placement, or else `placement` holds.
Result<DataLayout> parseDataLayout(std::string_view text, const Spec& placement = {"rack", {}});

// Times in s. Failures are those that destroy what a node holds.
struct DurabilityQuestion {
    BlockPlacer::Nodes rackOfNode;
    std::uint32_t racks = 1;
    double blocks = 0;  // blocks of the users' data
    double blockBytes = 0;
    double period = 0;

    double nodeMttf = 0;
    std::optional<double> rackMttf;
    std::optional<double> cutEvery;  // time between power cuts, each of which destroys `cutNodes` nodes
    std::uint32_t cutNodes = 0;
    double burst = 0;  // chance that a failure takes each other node with it

    std::optional<double> repairTime;  // time to re-replicate a node; if unset, it is computed from the fields below
    double detection = 0;
    double streamRate = 0;  // B/s
    std::uint32_t streams = 0;
    laws::Repair repair = laws::Repair::parallel;

    std::optional<double> nodeDown;  // share of the time that a node is down; if unset, it is down only during repairs
    double rackDown = 0;

    std::vector<LossEvent> events;  // events that are each assessed separately
    TrialOptions trials;
    bool simulates = true;

    [[nodiscard]] std::uint32_t nodes() const { return static_cast<std::uint32_t>(rackOfNode.size()); }
};

// The keys of a question: the command's options and the window's fields.
const RegistryEntry& durabilityEntry();
// Checks each key, and that no two keys set the same value.
Status checkDurabilityKeys(const Spec& keys);
// Sets a key, and removes the one that says the same in other terms: `afr` and `mttf`, `blocks` and `data`.
void setDurabilityKey(Spec& keys, std::string_view key, std::string value);
// `rackOfNode`, if it has as many nodes and racks as the keys say, tells which are where; else racks are as equal as can be.
Result<DurabilityQuestion> readDurabilityQuestion(const Spec& keys, const BlockPlacer::Nodes& rackOfNode = {});
// Returns `first`, followed by the common layouts for which the cluster has enough nodes.
std::vector<DataLayout> usualDataLayouts(const DurabilityQuestion& question, const std::optional<DataLayout>& first);

}  // namespace loom
