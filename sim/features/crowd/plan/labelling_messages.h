// A plan for labelling in words.
#pragma once

#include <string>

#include "core/io/report/report.h"
#include "core/systems/system_messages.h"
#include "sim/features/crowd/plan/labelling_plan.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom {

// Keeps a reference to the plan.
class LabellingMessages {
public:
    explicit LabellingMessages(const LabellingPlan& plan) : plan_(&plan) {}

    // A point's source is its index in LabellingPlan::ways.
    [[nodiscard]] PlanSummary summary() const;
    // The sentence and the remarks.
    [[nodiscard]] ReportSection answer() const;
    // The answer, or that there is none and the best there is.
    [[nodiscard]] Message sentence() const;
    // A sentence each: why the goals are not met, how sure the answer is, and from when the deadline counts.
    [[nodiscard]] Messages remarks() const;
    // Why the goals are not met; empty if they are.
    [[nodiscard]] Message limit() const;
    // What a configuration does, and what comes of it.
    [[nodiscard]] Message sentenceOf(const TriedConfig& way) const;
    // "lead by 2, Dawid–Skene, 5 % gold items".
    [[nodiscard]] Message name(const TriedConfig& way) const;

    // The first `count` of LabellingPlan::ways.
    [[nodiscard]] ReportTable ways(std::size_t count) const;
    [[nodiscard]] ReportTable cases() const;

    [[nodiscard]] std::string money(double amount) const;
    // An end, on the clock where the deadline is.
    [[nodiscard]] Message moment(double seconds) const;
    // Formats a share without rounding up: "94.9 %".
    [[nodiscard]] static std::string percent(double share);

private:
    [[nodiscard]] Message clockAt(double seconds) const;
    [[nodiscard]] Message goals() const;
    [[nodiscard]] Message instructions(const TriedConfig& way) const;
    [[nodiscard]] Message outcome(const TriedConfig& way) const;
    [[nodiscard]] Message sureness() const;
    [[nodiscard]] Message beginning() const;
    [[nodiscard]] ReportCell costCell(const PlanOutcome& runs) const;

    const LabellingPlan* plan_;
};

// Their keys in JSON: "lessAccurate", "tooFew".
[[nodiscard]] const TitledKey& wordsOf(LabellingLever lever);
[[nodiscard]] const char* keyOfLimit(LabellingLimit limit);

}  // namespace loom
