#include "core/features/privacy/residency.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/privacy/privacy.h"
#include "core/features/storage/storage.h"
#include "core/io/fields/function_ref.h"
#include "core/model/cost/places.h"
#include "core/scenario/check_terms.h"

namespace loom {

namespace {

constexpr std::size_t kMaxNamesSuggested = 3000;

class ResidencyDeriver {
public:
    explicit ResidencyDeriver(const Scenario& scenario)
        : file_(scenario.file), graph_(*scenario.graph), platform_(*scenario.platform) {
        out_.unrestricted = std::make_shared<const Scenario>(scenario);
        out_.restrictions.push_back({{}, std::vector<bool>(platform_.nodeCount(), true)});
        out_.ofData.resize(graph_.dataCount());
        out_.ofTask.resize(graph_.taskCount());
        out_.ofListedFile.resize(file_.of<Storage>().files.size());
    }

    Result<Residency> derive() {
        for (std::uint32_t r = 0; r < file_.of<Privacy>().rules.size(); ++r)
            if (const Status added = addRule(r); !added) return added.error();
        if (const Status found = findNodes(file_.of<Privacy>().enclaves.on, "privacy.enclaves.on", out_.hasEnclave); !found)
            return found.error();
        std::vector<bool> anonymises(graph_.taskCount());
        const auto mark = [&](TaskId task) { anonymises[task.index()] = true; };
        if (const Status found = eachTask(file_.of<Privacy>().anonymisers, "privacy.anonymisers", mark); !found)
            return found.error();
        for (const TaskId task : graph_.topologicalOrder()) {
            std::uint32_t& own = out_.ofTask[task.index()];
            for (const DataId data : graph_.inputs(task)) narrow(own, out_.ofData[data.index()]);
            const std::uint32_t inherited = anonymises[task.index()] ? 0 : own;
            for (const DataId data : graph_.outputs(task)) {
                narrow(own, out_.ofData[data.index()]);  // an output comes into being on the task's node
                narrow(out_.ofData[data.index()], inherited);
            }
        }
        return std::move(out_);
    }

private:
    Status addRule(std::uint32_t index) {
        const PrivacyRule& rule = file_.of<Privacy>().rules[index];
        const std::string place = "privacy.rules[" + std::to_string(index) + "].";
        const auto own = static_cast<std::uint32_t>(out_.restrictions.size());
        out_.restrictions.push_back({{index}, {}, rule.enclave});
        if (Status found = findNodes(rule.regions, place + "regions", out_.restrictions.back().nodes); !found) return found;
        for (const std::string& pattern : rule.data)
            if (Status found = restrictFiles(pattern, own, place + "data"); !found) return found;
        bool hasInputs = rule.inputsOf.empty();
        const auto restrictInputs = [&](TaskId task) {
            for (const DataId data : graph_.inputs(task)) {
                if (graph_.producer(data).valid()) continue;
                hasInputs = true;
                narrow(out_.ofData[data.index()], own);
            }
        };
        if (Status found = eachTask(rule.inputsOf, place + "inputsOf", restrictInputs); !found) return found;
        if (!hasInputs) return failureAt(place + "inputsOf", "these tasks read no workflow input; name them under 'tasks'");
        return eachTask(rule.tasks, place + "tasks", [&](TaskId task) { narrow(out_.ofTask[task.index()], own); });
    }

    Status findNodes(const std::vector<std::string>& words, const std::string& place, std::vector<bool>& nodes) const {
        nodes.assign(platform_.nodeCount(), words.empty());
        for (const std::string& word : words)
            for (const NodeId node : named_.of(word)) nodes[node.index()] = true;
        return checkNodeWords(words, named_, place);
    }

    Status restrictFiles(const std::string& pattern, std::uint32_t restriction, const std::string& place) {
        bool found = false;
        std::vector<std::string> names;
        const auto offer = [&](std::string_view name, std::uint32_t& own) {
            if (matchesNamePattern(name, pattern)) {
                found = true;
                narrow(own, restriction);
            } else if (!found && !name.empty() && names.size() < kMaxNamesSuggested) {
                names.emplace_back(name);
            }
        };
        for (std::size_t d = 0; d < graph_.dataCount(); ++d) offer(graph_.dataName(DataId(d)), out_.ofData[d]);
        for (std::size_t f = 0; f < file_.of<Storage>().files.size(); ++f)
            offer(file_.of<Storage>().files[f].name, out_.ofListedFile[f]);
        if (found) return Done{};
        if (names.empty()) return failureAt(place, "the workload has no named files; select its data with 'tasks' or 'inputsOf'");
        return failureAt(place, "no file is called '%1'%2", {pattern, didYouMean(pattern, names)});
    }

    Status eachTask(const std::vector<std::string>& patterns, const std::string& place, FunctionRef<void(TaskId)> visit) const {
        for (const std::string& pattern : patterns) {
            bool found = false;
            for (const TaskId task : TaskSpan::consecutive(0, graph_.taskCount())) {
                if (!matchesTaskPattern(graph_, task, pattern)) continue;
                found = true;
                visit(task);
            }
            if (found) continue;
            std::vector<std::string> names;
            for (std::size_t k = 0; k < std::min(graph_.kindCount(), kMaxNamesSuggested); ++k)
                names.emplace_back(graph_.kindName(KindId(k)));
            for (std::size_t t = 0; t < std::min(graph_.taskCount(), kMaxNamesSuggested); ++t)
                names.emplace_back(graph_.name(TaskId(t)));
            return failureAt(place, "no task or kind of task is called '%1'%2", {pattern, didYouMean(pattern, names)});
        }
        return Done{};
    }

    // Makes `own` the restriction that has the rules of both.
    void narrow(std::uint32_t& own, std::uint32_t other) {
        if (own == 0) own = other;
        if (other == 0 || other == own) return;
        const Restriction &first = out_.restrictions[own], &second = out_.restrictions[other];
        Restriction both{{}, {}, first.enclave || second.enclave};
        std::ranges::set_union(first.rules, second.rules, std::back_inserter(both.rules));
        const auto [known, isNew] = combined_.try_emplace(both.rules, static_cast<std::uint32_t>(out_.restrictions.size()));
        own = known->second;
        if (!isNew) return;
        for (std::size_t n = 0; n < first.nodes.size(); ++n) both.nodes.push_back(first.nodes[n] && second.nodes[n]);
        out_.restrictions.push_back(std::move(both));
    }

    const ScenarioFile& file_;
    const TaskGraph& graph_;
    const Platform& platform_;
    NodesByWord named_{platform_};
    Residency out_;
    std::map<std::vector<std::uint32_t>, std::uint32_t> combined_;  // the restrictions of several rules
};

}  // namespace

bool Residency::excludes(NodeId node) const {
    return ranges::any_of(restrictions, [node](const Restriction& each) { return !each.nodes[node.index()]; });
}

Message Residency::regionsText(const Restriction& restriction) const {
    Messages parts;
    for (const std::uint32_t rule : restriction.rules)
        if (const std::vector<std::string>& regions = unrestricted->file.of<Privacy>().rules[rule].regions; !regions.empty())
            addOnce(parts, joinMessages(verbatim(regions), Text("%1 or %2")));
    return parts.empty() ? Message("any region") : joinMessages(parts, Text("%1, and also %2"));
}

Result<Residency> deriveResidency(const Scenario& scenario) { return ResidencyDeriver(scenario).derive(); }

Message restrictedDataText(const TaskGraph& graph, DataId data) {
    if (!graph.dataName(data).empty()) return Message("file '%1'", {graph.dataName(data)});
    const TaskId producer = graph.producer(data);
    return producer.valid() ? Message("the output of task '%1'", {graph.name(producer)}) : Message("a workflow input");
}

bool matchesNamePattern(std::string_view name, std::string_view pattern) {
    while (!fitsPattern(pattern, name)) {
        const std::size_t slash = name.find('/');
        if (slash == std::string_view::npos) return false;
        name.remove_prefix(slash + 1);
    }
    return true;
}

bool matchesTaskPattern(const TaskGraph& graph, TaskId task, std::string_view pattern) {
    return matchesNamePattern(graph.name(task), pattern) || fitsPattern(pattern, graph.kindName(graph.kind(task)));
}

}  // namespace loom
