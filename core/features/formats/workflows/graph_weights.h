// The weights of tasks and edges in DOT and GraphML. Scheduling benchmarks give both as times in the same, unnamed unit.
#pragma once

#include <cmath>
#include <optional>
#include <string_view>

#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"

namespace loom {

inline bool isWeightKey(std::string_view key) { return key == "Weight" || key == "weight"; }

// The keys with which these benchmarks state a finished schedule.
inline bool isScheduleKey(std::string_view key) {
    return key == "Processor" || key == "Start" || key == "Start time" || key == "Finish time" || key == "TargetSystem" ||
           key == "Total schedule length";
}

// A text that is not a number gives a negative weight, which GraphWeights reports and ignores.
inline double parseWeight(std::string_view text) { return finiteNumber(text).value_or(-1); }

// Tasks are passed before edges. An absent weight is NaN.
class GraphWeights {
public:
    explicit GraphWeights(WorkloadDraft& draft) : draft_(draft) {}

    void applyTo(DraftTask& task, double weight) {
        if (std::isnan(weight)) return;
        if (weight < 0 || task.work || task.runtime) return unused_.add(task.name);
        task.runtime = weight;
        hasWeightedTasks_ = true;
    }

    // Returns nothing if the weight is not used. Where only edges have weights, they are usually hints for the layout.
    std::optional<double> bytesOfEdge(std::uint32_t from, std::uint32_t to, double weight, bool hasSize) {
        constexpr double kDefaultBandwidth = 1.25e9;  // B/s
        if (std::isnan(weight)) return std::nullopt;
        if (weight >= 0 && !hasSize && hasWeightedTasks_) return weight * kDefaultBandwidth;
        unused_.add(draft_.nameOf(from) + " -> " + draft_.nameOf(to));
        return std::nullopt;
    }

    void tell() const {
        if (hasWeightedTasks_)
            draft_.tellAssumed(
                Message("weights have no unit and are read as seconds: a task's at 1 Gflop/s, and an edge's at 10 Gbps"));
        if (unused_.count() > 0)
            draft_.tellDropped(unused_.line(Text("%1 %plural{weight is|weights are}1 ignored"),
                                            Message("; a weight counts if it is a number of at least 0 and no other cost is "
                                                    "stated, and on an edge only if tasks have weights too")));
    }

private:
    WorkloadDraft& draft_;
    bool hasWeightedTasks_ = false;
    CaseTally unused_;
};

}  // namespace loom
