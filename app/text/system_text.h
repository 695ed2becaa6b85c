// What systems say, in the window's language.
#pragma once

#include <cstddef>

#include <QString>

#include "core/results/trace/run.h"
#include "core/scenario/aliases.h"
#include "core/systems/system_messages.h"

namespace loom {

// The name of a kind of task. A saved run holds it in English, as "superstep 3".
QString stageText(std::string_view name);
// The name of a kind of task. Saved runs and exports keep a released name where the window shows the standard term.
QString taskKindText(std::string_view name);
QString phaseText(AttemptPhase phase);
QString purposeText(FlowPurpose purpose);
// What the system of the scenario calls a kind of task: "stage", "superstep".
QString stageWord(const Scenario& scenario);
// The sentence of the ruleApplied record at `index`.
QString ruleText(const Run& run, std::size_t index);
// The short label that the same record gives to a bar; may be empty.
QString ruleLabelText(const Run& run, std::size_t index);
// The display names of a rank, and of its stage or role.
QString rankText(const Scenario& scenario, TaskId rank);
QString kindOfRankText(const Scenario& scenario, TaskId rank);
// Names all nodes of a replica, because the failure of any of them stops it: "n0, n1".
QString replicaText(const Platform& platform, std::span<const NodeId> nodes, const picture::Aliases& aliases = {});
// An amount with its unit: whole numbers in full, others with four digits, and a dash for NaN.
QString systemAmountText(double amount, Dimension dimension);

}  // namespace loom
