// What a feature adds to the readers of a trace: the checker, the bill, and the use of cores, links and sites.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/base/function.h"
#include "core/base/id.h"

namespace loom {

class DataCharges;
class Message;
class RecordSink;
class SystemPlan;
class ComputingCores;
class SystemUsage;
struct AddedRules;
struct ChainStep;
struct Metrics;
struct Run;
struct Scenario;
struct UsageMeters;

// What the subjects of blockFlow records index.
struct StoredBlocks {
    std::size_t count = 0;
    Function<double(std::uint32_t block)> bytesOfCopy = {};
};

enum class DataPermission : std::uint8_t { unrestricted, allowed, forbidden };
using DataRestrictions = Function<DataPermission(DataId data, NodeId holder)>;

// What a hook returns may refer to the scenario, plan or charges that it was given.
struct TraceHooks {
    // Whether all that was recorded can have happened. Without an answer, a graph that was only guessed is not used.
    bool (*confirmsTrace)(const Run& run) = nullptr;
    void (*addCheckerRules)(AddedRules& rules) = nullptr;
    // The critical chain of a run whose attempts do not show what waited for what.
    std::optional<std::vector<ChainStep>> (*criticalChain)(const Run& run) = nullptr;
    // Corrects the core time and the bytes that were counted from attempts and transfers. The makespan is known.
    void (*correctWork)(const Run& run, Metrics& metrics) = nullptr;
    // Null where the attempts and their phases tell which cores compute. The plan must outlive it.
    std::unique_ptr<ComputingCores> (*computingCores)(const SystemPlan& plan) = nullptr;
    std::unique_ptr<SystemUsage> (*systemUsage)(const SystemPlan& plan, const UsageMeters& meters) = nullptr;

    // Set for every scenario with a store, also where that has no blocks.
    std::optional<StoredBlocks> (*storedBlocks)(const Scenario& scenario) = nullptr;
    // The meter of a store that is billed in place of the storage node. It gets the objectRequest and fileChanged records.
    std::unique_ptr<RecordSink> (*storeMeter)(const Scenario& scenario, DataCharges& charges) = nullptr;

    // Empty where all data may be anywhere.
    DataRestrictions (*dataRestrictions)(const Scenario& scenario) = nullptr;
    // A sentence that says why the task may run on fewer nodes than it asked for.
    Message (*whyConfined)(const Scenario& scenario, TaskId task) = nullptr;
    // Whether the sites of the scenario, if it has several, are shown unasked.
    bool (*isAboutSites)(const Scenario& scenario) = nullptr;
};

}  // namespace loom
