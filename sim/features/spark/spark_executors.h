// Which nodes have an executor, and what keeps it from being given back.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/spark/system/spark_plan.h"
#include "sim/features/spark/spark_task_set.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Its arguments must outlive it.
class SparkExecutors {
public:
    // A node has an executor unless one of these holds.
    enum class Absence : std::uint8_t { lost = 1, exited = 2, outsideLog = 4 };

    SparkExecutors(SystemRuntime& runtime, const SparkPlan& plan);

    // Returns whether this makes an executor come or go.
    bool set(NodeId node, Absence why, bool absent);
    void noteCount();
    // Adds `bytes` of cached data or needed shuffle files to the node, or removes them with a negative sign.
    void keep(NodeId node, double bytes, int sign);

    [[nodiscard]] const SparkSites& sites() const { return sites_; }
    [[nodiscard]] bool has(NodeId node) const { return sites_.alive[node.index()]; }
    [[nodiscard]] bool hasFreeSlot(NodeId node) const {
        return has(node) && runtime_.nodes().freeCores(node) >= plan_.settings.cpusPerTask;
    }
    [[nodiscard]] std::uint32_t slotsOf(NodeId node) const { return plan_.slotsOf(runtime_.platform().node(node)); }
    [[nodiscard]] std::uint32_t count() const { return count_; }
    [[nodiscard]] std::uint64_t slots() const { return slots_; }

private:
    struct Row {
        unsigned absences = 0;
        std::int64_t items = 0;
        double bytes = 0;
    };

    void setAlive(NodeId node, bool alive);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    SparkSites sites_;
    std::vector<Row> rows_;
    std::uint32_t count_ = 0;
    std::uint64_t slots_ = 0;
};

}  // namespace loom
