#include "core/features/dataflow/model/stage_cutter.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/units.h"

namespace loom {
namespace {

// Every task walks its stage's chain, so the total steps and the total length of all chains are limited.
constexpr double kMaxChainSteps = 2e8;
constexpr std::size_t kMaxChainEntries = 4'000'000;

// Identifies a stage. In ascending order, parents come first.
struct StageKey {
    std::uint32_t dataset = 0;
    StageOutput output = StageOutput::shuffle;
    std::uint32_t reader = 0;  // the reader of a shuffle that is not shared
    double combine = 1, combineWork = 0;

    friend bool operator<(const StageKey& a, const StageKey& b) {
        return std::tie(a.dataset, a.output, a.reader, a.combine, a.combineWork) <
               std::tie(b.dataset, b.output, b.reader, b.combine, b.combineWork);
    }
};

class StageCutter {
public:
    explicit StageCutter(Dataflow& flow) : flow_(flow) {}

    Status cut(std::uint32_t action) {
        const DataflowAction& asked = flow_.actions[action];
        const StageKey last{asked.dataset, asked.output};
        // Only map output outlasts an action: another action on the same dataset runs its last stage again.
        if (const auto known = numbers_.find(last); known != numbers_.end() && asked.output == StageOutput::shuffle) {
            flow_.lastStages.push_back(known->second);
            return Done{};
        }
        std::map<StageKey, std::vector<std::uint32_t>> chains;
        for (std::vector<StageKey> open{last}; !open.empty();) {
            const StageKey key = open.back();
            open.pop_back();
            if (chains.contains(key)) continue;
            const std::vector<std::uint32_t>& chain = chains[key] = chainOf(key.dataset);
            if (Status fits = count(chain); !fits) return fits;
            forEachInput(chain, [&](const StageKey& parent, std::uint32_t) {
                if (!numbers_.contains(parent)) open.push_back(parent);
            });
        }
        for (auto& [key, chain] : chains) add(key, std::move(chain), action);
        flow_.lastStages.push_back(static_cast<std::uint32_t>(flow_.stages.size() - 1));
        return Done{};
    }

private:
    [[nodiscard]] std::vector<std::uint32_t> chainOf(std::uint32_t last) const {
        std::vector<std::uint32_t> chain;
        for (std::set<std::uint32_t> open{last}; !open.empty();) {
            chain.push_back(*open.rbegin());
            open.erase(chain.back());
            for (const DatasetDependency& parent : flow_.datasets[chain.back()].from)
                if (parent.kind == DependencyKind::narrow) open.insert(parent.dataset);
        }
        std::reverse(chain.begin(), chain.end());
        return chain;
    }

    // Calls visit(key of the stage that makes it, the dataset that reads it).
    template <class Visit>
    void forEachInput(const std::vector<std::uint32_t>& chain, Visit visit) const {
        for (const std::uint32_t reader : chain) {
            for (const DatasetDependency& parent : flow_.datasets[reader].from) {
                if (parent.kind == DependencyKind::broadcast) visit(StageKey{parent.dataset, StageOutput::collect}, reader);
                if (parent.kind != DependencyKind::wide) continue;
                const std::uint32_t own = flow_.datasets[parent.dataset].sharesShuffle ? 0 : reader;
                visit(StageKey{parent.dataset, StageOutput::shuffle, own, parent.combine, parent.combineWork}, reader);
            }
        }
    }

    Status count(const std::vector<std::uint32_t>& chain) {
        const double tasks = flow_.datasets[chain.back()].partitions;
        tasks_ += tasks;
        steps_ += tasks * static_cast<double>(chain.size());
        entries_ += chain.size();
        if (tasks_ > kMaxDataflowTasks)
            return failure("more than %1 tasks; use larger splits or fewer partitions", {formatNumber(kMaxDataflowTasks)});
        if (steps_ > kMaxChainSteps || entries_ > kMaxChainEntries)
            return failure("the chains of narrow dependencies are too long for so many tasks; merge consecutive datasets");
        return Done{};
    }

    void add(const StageKey& key, std::vector<std::uint32_t> chain, std::uint32_t action) {
        const Dataset& last = flow_.datasets[key.dataset];
        DataflowStage stage;
        stage.name = last.name;
        for (std::uint32_t& copies = copies_[key.dataset]; !names_.insert(stage.name).second;)
            stage.name = last.name + " (" + std::to_string(++copies + 1) + ")";
        stage.dataset = key.dataset;
        stage.tasks = last.partitions;
        stage.firstTask = flow_.tasks;
        stage.output = key.output;
        stage.combine = key.combine;
        stage.combineWork = key.combineWork;
        stage.action = action;
        stage.outputBytes = last.totalBytes * key.combine;
        forEachInput(chain, [&](const StageKey& parent, std::uint32_t reader) {
            stage.parents.push_back(numbers_.at(parent));
            (parent.output == StageOutput::shuffle ? stage.shuffles : stage.broadcasts).push_back({stage.parents.back(), reader});
        });
        std::sort(stage.parents.begin(), stage.parents.end());
        stage.parents.erase(std::unique(stage.parents.begin(), stage.parents.end()), stage.parents.end());
        stage.chain = std::move(chain);
        flow_.tasks += stage.tasks;
        numbers_.emplace(key, static_cast<std::uint32_t>(flow_.stages.size()));
        flow_.stages.push_back(std::move(stage));
    }

    Dataflow& flow_;
    std::map<StageKey, std::uint32_t> numbers_;
    std::set<std::string> names_;
    std::map<std::uint32_t, std::uint32_t> copies_;  // how many stages are already named after each dataset
    double tasks_ = 0, steps_ = 0;
    std::size_t entries_ = 0;
};

}  // namespace

Status cutIntoStages(Dataflow& flow) {
    StageCutter cutter(flow);
    for (std::uint32_t action = 0; action < flow.actions.size(); ++action)
        if (Status cut = cutter.cut(action); !cut) return cut;
    return Done{};
}

std::vector<std::uint32_t> Dataflow::stagesOf(std::uint32_t action) const {
    std::vector<std::uint32_t> all;
    for (std::set<std::uint32_t> open{lastStages[action]}; !open.empty();) {
        all.push_back(*open.rbegin());
        open.erase(all.back());
        open.insert(stages[all.back()].parents.begin(), stages[all.back()].parents.end());
    }
    std::reverse(all.begin(), all.end());
    return all;
}

}  // namespace loom
