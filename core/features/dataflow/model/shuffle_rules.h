// The invariants of flows and shuffles, for the checkers of the systems that have them.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/systems/system.h"

namespace loom {

// What a plan knows of its shuffles. Either may be empty: its rule is not checked then.
struct ShuffleFacts {
    // The bytes that an attempt of the task must have fetched when it commits; none where that is decided while the run goes on.
    Function<std::optional<double>(TaskId task)> partitionBytes = {};
    // The kinds of task whose outputs it fetches.
    Function<std::vector<KindId>(TaskId task)> sources = {};
};

// - "flow": flows begin and end in pairs, arrive only between nodes that were up all the time, and none outlasts a finished run;
// - "partition": an attempt commits with the bytes of its partition, from flows of FlowPurpose::shuffle that it has had whole;
// - "map output": nothing is fetched from a node on which no task of the sources has committed since its disk was lost.
// A system's RuleFold derives from it and calls read() first. Refers to the plan.
class ShuffleRules : public RuleFold {
public:
    ShuffleRules(const SystemPlan& plan, ShuffleFacts facts);
    void read(std::size_t index, const Record& record) override;

protected:
    // These report a breach at the record that is being read.
    void blame(const char* rule, std::string text) { breaches.push_back({index_, rule, std::move(text)}); }
    void blame(const char* rule, TaskId task, const std::string& text) {
        blame(rule, std::string(plan_.graph->name(task)) + " " + text);
    }

    std::size_t index_ = 0;
    std::array<double, 3> amounts_{};  // the first amounts of the next rule

private:
    struct OpenFlow {
        std::uint32_t task = Record::kNone;
        double bytes = 0;
        Record begin = {};
        std::size_t index = 0;                 // the index of `begin`
        bool bothUp = true, hasSource = true;  // when the flow began
    };
    struct NodeRow {
        bool down = false;
        std::size_t downAt = 0;  // the index of its last nodeDown
        Time downSince = {};
    };

    void beginFlow(std::size_t index, const Record& record);
    void endFlow(std::size_t index, const Record& record);
    void commit(std::size_t index, const Record& record);

    const SystemPlan& plan_;
    ShuffleFacts facts_;
    std::optional<OpenFlow> sized_;
    std::map<std::uint32_t, OpenFlow> flows_;
    std::map<std::pair<std::uint32_t, std::uint32_t>, double> fetched_;  // B by task and node, of running attempts
    std::vector<std::set<KindId>> kinds_;  // by node: what has committed there since its disk was lost
    std::vector<NodeRow> nodes_;
};

}  // namespace loom
