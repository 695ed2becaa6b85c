// Stored data: which store keeps them, which files it has, and what of a workflow lives there. Pure data.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/spec.h"
#include "core/base/time.h"

namespace loom {

// Files of one size that no task reads. Several are called NAME/0, NAME/1 ...
struct StoredFileSpec {
    std::string name = {};
    double bytes = 0;  // size of each file
    std::uint32_t count = 1;
    std::optional<Time> at = {};  // when they are written; none: they are there from the start
    std::string from = {};        // the node that writes them, or wrote them before the run; empty: any
    std::string on = {};          // the data nodes that have them at the start, as Storage::on; empty: all
    friend bool operator==(const StoredFileSpec&, const StoredFileSpec&) = default;
};

// A node reads the files of one name, without a task.
struct StoredReadSpec {
    std::string file = {};
    std::string by = {};
    Time at = Time::zero();
    friend bool operator==(const StoredReadSpec&, const StoredReadSpec&) = default;
};

// Which outputs of tasks are written to the store. Final ones are those that no task reads.
enum class StoredOutputs : std::uint8_t { none, final, all };

struct Storage {
    std::optional<Spec> use = {};               // storageRegistry(); none: the scenario has no store
    std::string on = {};                        // the nodes that keep data: names, labels, groups, FIRST..LAST; empty: all
    std::vector<std::string> nameServers = {};  // nodes: the active one, then its standbys; empty: beside the cluster
    std::vector<StoredFileSpec> files = {};
    std::vector<StoredReadSpec> reads = {};
    bool inputs = true;  // the workflow's inputs are in the store from the start
    StoredOutputs outputs = StoredOutputs::none;
    bool through = false;  // whether tasks read stored outputs from the store instead of from their producer
    friend bool operator==(const Storage&, const Storage&) = default;
};

}  // namespace loom
