#include "core/features/privacy/residency_rules.h"

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/privacy/privacy.h"
#include "core/features/privacy/residency.h"
#include "core/features/storage/object_event.h"
#include "core/features/storage/storage.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/cost/places.h"
#include "core/model/record/storage_records.h"
#include "core/results/trace/checker/added_rules.h"
#include "core/scenario/failures/checkpoint_plan.h"

namespace loom {

namespace {

// An external store, which is on no node, lies in no region.
bool liesInAnyOf(const std::vector<std::string>& words, const Platform& platform, NodeId node) {
    const auto names = [&](const std::string& word) { return answersTo(platform.node(node), word); };
    return words.empty() || (node.valid() && ranges::any_of(words, names));
}

class ResidencyCheckerPart final : public RuleFold, CheckerPart {
public:
    explicit ResidencyCheckerPart(CheckerState& state) : CheckerPart(state) {
        for (const Message& violation : rules_.violationsAtStart()) blame("residency", violation.english());
    }

    void read(std::size_t, const Record& record) override {
        if (const Message violation = rules_.violationIn(record); !violation.empty()) blame("residency", violation.english());
    }

private:
    ResidencyRules rules_{*run_.scenario};
};

}  // namespace

ResidencyRules::ResidencyRules(const Scenario& scenario)
    : scenario_(scenario),
      privacy_(scenario.file.of<Privacy>()),
      graph_(*scenario.graph),
      ofTask_(graph_.taskCount()),
      ofData_(graph_.dataCount()),
      ofListedFile_(scenario.file.of<Storage>().files.size()) {
    for (std::uint32_t rule = 0; rule < privacy_.rules.size(); ++rule) follow(rule);
}

// A depth-first search from what the rule names, which ends at anonymisers.
void ResidencyRules::follow(std::uint32_t rule) {
    const PrivacyRule& stated = privacy_.rules[rule];
    const auto mark = [rule](RuleList& rules) {
        const bool isNew = rules.empty() || rules.back() != rule;
        if (isNew) rules.push_back(rule);
        return isNew;
    };
    const auto isAmong = [this](TaskId task, const std::vector<std::string>& patterns) {
        return ranges::any_of(patterns, [&](const std::string& each) { return matchesTaskPattern(graph_, task, each); });
    };
    const auto isListed = [&](std::string_view name) {
        return ranges::any_of(stated.data, [&](const std::string& each) { return matchesNamePattern(name, each); });
    };
    std::vector<TaskId> open;
    const auto reach = [&](DataId data) {
        if (!mark(ofData_[data.index()])) return;
        for (const TaskId consumer : graph_.consumers(data)) open.push_back(consumer);
    };
    for (std::size_t f = 0; f < ofListedFile_.size(); ++f)
        if (isListed(scenario_.file.of<Storage>().files[f].name)) mark(ofListedFile_[f]);
    for (const DataId data : DataSpan::consecutive(0, graph_.dataCount()))
        if (isListed(graph_.dataName(data))) reach(data);
    for (const TaskId task : TaskSpan::consecutive(0, graph_.taskCount())) {
        if (isAmong(task, stated.tasks)) open.push_back(task);
        if (!isAmong(task, stated.inputsOf)) continue;
        for (const DataId data : graph_.inputs(task))
            if (!graph_.producer(data).valid()) reach(data);
    }
    while (!open.empty()) {
        const TaskId task = open.back();
        open.pop_back();
        if (!mark(ofTask_[task.index()]) || isAmong(task, privacy_.anonymisers)) continue;
        for (const DataId data : graph_.outputs(task)) reach(data);
    }
    for (const DataId data : DataSpan::consecutive(0, graph_.dataCount()))
        if (const RuleList& rules = ofData_[data.index()];
            !rules.empty() && rules.back() == rule && graph_.producer(data).valid())
            mark(ofTask_[graph_.producer(data).index()]);
}

Messages ResidencyRules::violationsAtStart() const {
    Messages found;
    const StorageLayout* store = scenario_.part<StorageLayout>().get();
    for (std::uint32_t f = 0; store != nullptr && f < store->files.size(); ++f) {
        const StoredFile& file = store->files[f];
        if (!file.initial) continue;
        Message wrong = store->objectStore ? judgeFile(f, store->objectStore->serverOf(f)) : Message();
        for (std::uint32_t block = file.firstBlock; block < file.firstBlock + file.blocks; ++block)
            for (const NodeId node : store->copiesAtStart(block))
                if (node.valid() && wrong.empty()) wrong = judgeFile(f, node);
        if (!wrong.empty()) found.push_back(std::move(wrong));
    }
    return found;
}

Message ResidencyRules::violationIn(const Record& record) const {
    switch (record.kind) {
        case RecordKind::computeBegin:
        case RecordKind::partHeld:
            return judgeTask(record.task(), record.node());
        case RecordKind::stateSaved:
            return judgeCheckpoint(record.task(), record.node());
        case RecordKind::dataInitial:
            return judgeData(record.data(), record.node());
        case RecordKind::transferBegin:
            return judgeData(record.data(), record.to());
        default:
            return scenario_.part<StorageLayout>() != nullptr ? judgeStore(record) : Message();
    }
}

Message ResidencyRules::judgeStore(const Record& record) const {
    const StorageLayout& store = *scenario_.part<StorageLayout>();
    if (record.kind == RecordKind::blockFlow && record.subject < store.blockCount() && flowStepOf(record) == FlowStep::begins) {
        const Message received = judgeFile(store.fileOfBlock[record.subject], record.to());
        return received.empty() ? judgeFile(store.fileOfBlock[record.subject], record.from()) : received;
    }
    if (record.kind != RecordKind::objectRequest || record.subject >= store.files.size() || !store.objectStore) return {};
    if (objectEventOf(record) != ObjectEvent::get && objectEventOf(record) != ObjectEvent::put) return {};
    const Message client = judgeFile(record.subject, record.node());
    return client.empty() ? judgeFile(record.subject, store.objectStore->serverOf(record.subject)) : client;
}

std::optional<std::uint32_t> ResidencyRules::brokenRule(const RuleList& rules, NodeId node) const {
    for (const std::uint32_t rule : rules)
        if (!liesInAnyOf(privacy_.rules[rule].regions, *scenario_.platform, node)) return rule;
    return std::nullopt;
}

Message ResidencyRules::judgeTask(TaskId task, NodeId node) const {
    const RuleList& rules = ofTask_[task.index()];
    if (const auto rule = brokenRule(rules, node)) return outside(Message("task '%1'", {graph_.name(task)}), node, *rule);
    for (const std::uint32_t rule : rules)
        if (privacy_.rules[rule].enclave && !(privacy_.enforce && liesInAnyOf(privacy_.enclaves.on, *scenario_.platform, node)))
            return Message("task '%1' runs on node '%2' without an enclave (privacy.rules[%3])",
                           {graph_.name(task), scenario_.platform->node(node).name, rule});
    return {};
}

Message ResidencyRules::judgeCheckpoint(TaskId task, NodeId node) const {
    const CheckpointSpec& save = savePointsOf(scenario_, task);
    const NodeId keeper = save.bytes > 0 ? keeperOfStates(save, *scenario_.platform, node) : node;
    const auto rule = brokenRule(ofTask_[task.index()], keeper);
    return rule ? outside(Message("a checkpoint of task '%1'", {graph_.name(task)}), keeper, *rule) : Message();
}

Message ResidencyRules::judgeData(DataId data, NodeId node) const {
    const auto rule = brokenRule(ofData_[data.index()], node);
    return rule ? outside(restrictedDataText(graph_, data), node, *rule) : Message();
}

Message ResidencyRules::judgeFile(std::uint32_t file, NodeId node) const {
    const StoredFile& stored = scenario_.part<StorageLayout>()->files[file];
    if (stored.data.valid()) return judgeData(stored.data, node);
    const auto rule = brokenRule(ofListedFile_[stored.batch], node);
    return rule ? outside(Message("file '%1'", {scenario_.part<StorageLayout>()->fileName(file)}), node, *rule) : Message();
}

Message ResidencyRules::outside(const Message& what, NodeId node, std::uint32_t rule) const {
    const Message where =
        node.valid() ? Message("node '%1'", {scenario_.platform->node(node).name}) : Message("an external store");
    return Message("%1 reaches %2, outside %3 (privacy.rules[%4])",
                   {what, where, joinTexts(privacy_.rules[rule].regions, ", "), rule});
}

void addResidencyRules(AddedRules& rules) {
    if (!rules.state.run.scenario->file.of<Privacy>().rules.empty())
        rules.first.push_back(std::make_unique<ResidencyCheckerPart>(rules.state));
}

}  // namespace loom
