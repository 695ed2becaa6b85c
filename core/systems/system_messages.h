// The texts for what systems record.
#pragma once

#include <array>
#include <initializer_list>
#include <vector>

#include "core/base/message.h"
#include "core/base/units.h"
#include "core/model/record/figure.h"
#include "core/model/record/record_kinds.h"
#include "core/systems/system_records.h"

namespace loom {

// The key in JSON of a table, a column or a row, and what people call it.
struct TitledKey {
    const char* name = "";
    Text title = {};
    const char* released = "";  // as ReleasedColumn::heading
};

inline constexpr Dimension kAsNumber = Dimension::number, kAsTime = Dimension::time, kAsBytes = Dimension::bytes;

// The dimensions of a rule's amounts. They are stored in place, so that tables of rules are constants.
class RuleAmounts {
public:
    constexpr RuleAmounts(std::initializer_list<Dimension> all = {}) {
        for (const Dimension each : all) all_.at(size_++) = each;
    }
    [[nodiscard]] std::size_t size() const { return size_; }
    Dimension operator[](std::size_t which) const { return all_[which]; }

private:
    std::array<Dimension, 7> all_{};
    std::size_t size_ = 0;
};

// One reason for which a system decides something. In the sentence %task, %node and %other stand for what the ruleApplied
// names, and %1, %2 ... for the amounts before it.
struct RuleText {
    Text sentence;
    RuleAmounts amounts = {};
    Noun other = Noun::number;  // number, task, data or node
    MeasureDef counted = {};    // the metric that counts the rule, if named; rules may share one
    Text label = {};            // a few letters for the bar that begins with it, with amounts as in the sentence
    // By amount, what a number stands for, such as the algorithm of a collective. Null: the amount is shown as a number.
    std::array<Text (*)(std::size_t number), 5> meanings = {};
};

// What a gauge tells an autoscaler of replicas. A gauge by node is set for the first node of each replica.
enum class ScalingSignal : std::uint8_t { none, waiting, running, utilisation };

// A quantity that changes while the run goes on.
struct GaugeText {
    TitledKey words;
    Dimension dimension = Dimension::number;
    bool byNode = false;     // false if it describes the whole system
    MeasureDef peak = {};    // the metric for its maximum on any node, if named
    bool keepsNode = false;  // B by node that are still needed: an autoscaler does not take such a node for idle
    ScalingSignal signal = ScalingSignal::none;
};

// Indexed by what the system records; append only.
struct SystemTexts {
    Text stage;  // what it calls a kind of task: "stage", "superstep"
    std::vector<RuleText> rules = {};
    std::vector<GaugeText> gauges = {};
    std::vector<MeasureDef> figures = {};  // the metrics of SystemPlan::figures() and ::laws()
};

// The text is empty for a value outside the enumeration.
[[nodiscard]] const TitledKey& attemptPhaseText(AttemptPhase phase);
[[nodiscard]] const TitledKey& flowPurposeText(FlowPurpose purpose);

}  // namespace loom
