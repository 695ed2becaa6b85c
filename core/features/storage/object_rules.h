// The invariants of a run with an object store. They use only the records and the layout, not the engine.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/model/record/record.h"

namespace loom {

struct StorageLayout;

// Requests go between nodes that are up, one for each part, and only for files that are written. A read or a write ends no sooner
// than its bytes allow after its request. A cache holds what its node has asked for, within its size, and only that is a hit.
// Refers to the layout, which has an object store and must outlive it.
class ObjectRules {
public:
    explicit ObjectRules(const StorageLayout& layout);
    // Pass every record in order. Returns the violation, or an empty string.
    std::string read(const Record& record);

private:
    struct Cache {
        std::set<std::uint32_t> files;
        double bytes = 0;
    };

    // Each returns the rule that the record's node breaks for its file, or null.
    const char* readRequest(const Record& record);
    const char* readCache(const Record& record);
    const char* readFile(const Record& record);

    const StorageLayout* layout_;
    std::vector<bool> down_, written_;                                  // down_ is indexed by node, written_ by file
    std::map<std::uint32_t, Cache> caches_;                             // by node
    std::map<std::pair<std::uint32_t, std::uint32_t>, Time> earliest_;  // the earliest possible completion, by file and node
};

}  // namespace loom
