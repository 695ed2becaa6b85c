// Spark's dynamic allocation, with a node for an executor. After
// core/src/main/scala/org/apache/spark/ExecutorAllocationManager.scala.
#pragma once

#include <cstdint>

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/fleet_view.h"

namespace loom {

// The number of executors that Spark asks its cluster manager for.
class ExecutorTarget {
public:
    ExecutorTarget(std::uint32_t least, std::uint32_t most, std::uint32_t initial);
    [[nodiscard]] std::uint32_t target() const { return target_; }
    [[nodiscard]] std::uint32_t nextRequest() const { return step_; }

    // One round of a backlog (addExecutors): returns how many more are asked for.
    std::uint32_t add(std::uint32_t needed, std::uint32_t alive);
    // Lowers the target when fewer executors are needed than were requested.
    void lower(std::uint32_t needed);
    void queueEmptied() { step_ = 1; }
    // Whether an idle executor may be removed while `alive` executors exist.
    [[nodiscard]] bool mayRemove(std::uint32_t alive) const { return alive > least_ && alive > target_; }

private:
    std::uint32_t least_, most_, target_;
    std::uint32_t step_ = 1;
};

class SparkAllocation final : public Autoscaler {
public:
    struct Settings {
        std::uint32_t least = 0, most = 0;
        double ratio = 1;
        Time backlog, sustained, idle, period;
    };
    explicit SparkAllocation(const Settings& settings) : settings_(settings), target_(settings.least, settings.most, 0) {}
    ScaleOrder decide(const FleetView& view) override;

private:
    void updateTarget(const FleetView& view, std::uint32_t needed, std::uint32_t alive);

    Settings settings_;
    ExecutorTarget target_;
    bool looked_ = false;
    bool initialising_ = true;  // the target does not fall before the first task or the first idle timeout
    Time backlogSince_ = Time::never();
    Time addAt_ = Time::never();
};

}  // namespace loom
