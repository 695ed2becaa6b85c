// The order in which stages get free slots. After Pool.scala and SchedulingAlgorithm.scala.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "core/base/function.h"
#include "core/features/dataflow/model/dataflow_spec.h"
#include "core/features/spark/system/spark_messages.h"
#include "sim/features/spark/spark_task_set.h"

namespace loom {

// Why a set stands before the one that it was compared with.
struct SparkTurn {
    SparkTaskSet* set = nullptr;
    const SparkTaskSet* rival = nullptr;  // null: none stands behind it
    SparkRule rule = SparkRule::firstByJob;
    std::array<double, 4> amounts = {};
};

// Holds the sets that have pending tasks, and refers to them.
class SparkPools {
public:
    // Without `fair` there is one pool, first in, first out.
    SparkPools(bool fair, const std::vector<DataflowPool>& pools);

    // The pool of that name; one that is not listed gets the defaults.
    std::uint32_t poolOf(const std::string& name);
    // The set has got or lost pending tasks.
    void review(SparkTaskSet& set);
    void taskStarted(const SparkTaskSet& set) { ++pools_[set.name().pool].running; }
    void taskEnded(const SparkTaskSet& set) { --pools_[set.name().pool].running; }
    [[nodiscard]] bool empty() const { return waiting_ == 0; }

    // Visits the sets in the order that holds at the call, until `visit` returns false. `visit` may start tasks, and may not call
    // review().
    void inOrder(const Function<bool(const SparkTurn&)>& visit) const;

private:
    using Key = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>;  // job, stage, attempt
    struct Pool {
        DataflowPool spec;
        std::uint32_t running = 0;
        std::map<Key, SparkTaskSet*> sets = {};
    };

    bool fair_;
    std::vector<Pool> pools_;
    std::size_t waiting_ = 0;
};

}  // namespace loom
