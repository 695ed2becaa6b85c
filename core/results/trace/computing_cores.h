// The cores that compute, under a system whose attempts hold whole nodes and use them only in part.
#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "core/model/record/record.h"

namespace loom {

struct Scenario;

struct CoreChange {
    NodeId node;
    std::int64_t by = 0;
};

// It is shown every record in order, and skips those that do not fit.
class ComputingCores {
public:
    virtual ~ComputingCores() = default;
    // On which nodes other cores compute after this record, and by how many more. Valid until the next call.
    virtual std::span<const CoreChange> fold(const Record& record) = 0;
};

// Null where the attempts and their phases tell which cores compute. The scenario must outlive it.
std::unique_ptr<ComputingCores> computingCoresOf(const Scenario& scenario);

}  // namespace loom
