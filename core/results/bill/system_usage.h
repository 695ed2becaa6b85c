// What a system uses, where its attempts and flows alone do not tell the bill.
#pragma once

#include <cstdint>

#include "core/base/function.h"
#include "core/systems/system.h"
#include "core/systems/system_flows.h"

namespace loom {

struct UsageMeters {
    Function<void(NodeId node, std::int64_t cores)> load;  // changes the number of cores that draw power
    TrafficListener carry;
};

// Gets held cores and delivered flows in place of the meters, and passes on what they stand for.
class SystemUsage {
public:
    virtual ~SystemUsage() = default;
    // Changes the number of the node's cores that attempts hold.
    virtual void hold(NodeId node, std::int64_t cores) = 0;
    virtual void deliver(const SystemFlow& flow) = 0;
    // Takes every valid record, after the calls above that it causes.
    virtual void fold(const Record& record) = 0;
};

}  // namespace loom
