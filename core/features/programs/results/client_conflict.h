// The operations of clients that a broken rule is about, and the messages that belong to them.
#pragma once

#include <map>
#include <set>

#include "core/results/trace/run.h"

namespace loom {

// Messages are given by their numbers.
struct ClientConflict {
    std::set<std::uint32_t> messages;  // the requests and replies of the operations
    // Their further requests and replies, such as a lost reply, and what a server sends with their values when a retry arrives.
    // The value is true for the messages of an update.
    std::map<std::uint32_t, bool> retries;
    std::map<std::string, std::size_t> values;  // of the operations, with the record from which on they can travel
};

// Takes the operation that begins or ends at the record, the one that it contradicts, and the updates whose values these have
// read.
ClientConflict clientConflictAt(const Run& run, const ProgramInstance& clients, std::size_t record);

// Whether the value is in the JSON text as a whole member or element.
bool carriesValue(std::string_view body, std::string_view value);

}  // namespace loom
