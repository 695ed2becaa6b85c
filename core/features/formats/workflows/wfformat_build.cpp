// From what a WfFormat file says to a draft: one key a task, dependencies from three sources, one object a file.
#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>
#include <iterator>

#include "core/base/ranges.h"
#include "core/features/formats/workflows/wfformat_document.h"
#include "core/features/readers/case_tally.h"

namespace loom {
namespace {

// Which tasks a name means as the parents or the children of a task: those of the name that share a file with it, in that
// direction; if none does, all of the name. Keeps references to the document.
class SharedNames {
public:
    enum class Side { parents, children };

    explicit SharedNames(const WfDocument& document);
    // Empty if no other task has the name. The list is valid until the next call.
    const std::vector<std::uint32_t>& meant(std::uint32_t task, std::uint32_t name, Side side);
    // True once the answers have grown beyond what a file can mean: names given again and again multiply each other.
    [[nodiscard]] bool tooMany() const { return steps_ > kMost; }
    [[nodiscard]] const CaseTally& ambiguous() const { return ambiguous_; }

private:
    using Pairs = std::vector<std::pair<std::uint32_t, std::uint32_t>>;  // (text, task), sorted
    static constexpr std::uint64_t kMost = 8'000'000;

    void gatherNeighbours(std::uint32_t task, Side side);

    const WfDocument& document_;
    Pairs named_, writers_, readers_;
    std::vector<std::uint32_t> neighbours_;  // of `of_` on `side_`, sorted
    std::uint32_t of_ = TextTable::kNone;
    Side side_ = Side::parents;
    std::vector<std::uint32_t> all_, meant_;
    std::uint64_t steps_ = 0;
    CaseTally ambiguous_;
};

// Calls `take` with each task that stands beside the text.
template <class Pairs, class Take>
void eachOf(const Pairs& pairs, std::uint32_t text, Take take) {
    for (auto pair = ranges::lower_bound(pairs, std::pair(text, 0u)); pair != pairs.end() && pair->first == text; ++pair)
        take(pair->second);
}

SharedNames::SharedNames(const WfDocument& document) : document_(document) {
    for (std::uint32_t t = 0; t < document.tasks.size(); ++t) {
        named_.emplace_back(document.tasks[t].name, t);
        for (const WfFile& file : document.tasks[t].files) (file.output ? writers_ : readers_).emplace_back(file.key, t);
    }
    for (Pairs* pairs : {&named_, &writers_, &readers_}) std::sort(pairs->begin(), pairs->end());
}

void SharedNames::gatherNeighbours(std::uint32_t task, Side side) {
    if (task == of_ && side == side_) return;
    of_ = task;
    side_ = side;
    neighbours_.clear();
    const bool parents = side == Side::parents;
    for (const WfFile& file : document_.tasks[task].files) {
        if (file.output == parents) continue;
        eachOf(parents ? writers_ : readers_, file.key, [&](std::uint32_t other) { neighbours_.push_back(other); });
        if (neighbours_.size() + steps_ > kMost) break;
    }
    steps_ += neighbours_.size();
    std::sort(neighbours_.begin(), neighbours_.end());
}

const std::vector<std::uint32_t>& SharedNames::meant(std::uint32_t task, std::uint32_t name, Side side) {
    all_.clear();
    meant_.clear();
    eachOf(named_, name, [&](std::uint32_t other) {
        if (other != task) all_.push_back(other);
    });
    steps_ += all_.size();
    if (all_.size() < 2 || tooMany()) return all_;
    ambiguous_.add(document_.texts.text(name));
    gatherNeighbours(task, side);
    std::copy_if(all_.begin(), all_.end(), std::back_inserter(meant_),
                 [&](std::uint32_t other) { return std::binary_search(neighbours_.begin(), neighbours_.end(), other); });
    return meant_.empty() ? all_ : meant_;
}

constexpr std::uint32_t kAbsent = TextTable::kNone;

class Judge {
public:
    Judge(const WfDocument& document, WorkloadDraft& draft) : document_(document), texts_(document.texts), draft_(draft) {}

    void fill() {
        chooseKeys();
        if (!draft_.failed()) matchExecutions();
        if (!draft_.failed()) addTasks();
        if (!draft_.failed()) addDependencies();
        if (!draft_.failed()) collectFiles();
        if (!draft_.failed()) addRecord();
    }

private:
    [[nodiscard]] std::string nameOf(std::size_t task) const { return texts_.text(keys_[task]); }

    void chooseKeys();
    void matchExecutions();
    [[nodiscard]] std::vector<std::string> kindsOfTasks() const;
    void addTasks();
    [[nodiscard]] std::uint32_t resolve(std::uint32_t reference) const;
    void connect(std::uint32_t task, std::uint32_t reference, SharedNames::Side side);
    void addDependencies();
    void collectFiles();
    std::uint32_t fileOf(std::uint32_t key, std::uint32_t name);
    void addRecord();

    const WfDocument& document_;
    const TextTable& texts_;
    WorkloadDraft& draft_;
    std::vector<std::uint32_t> keys_;        // task -> text by which others refer to it
    std::vector<std::uint32_t> byKey_;       // text -> task
    std::vector<std::uint32_t> byId_;        // text -> task, where names are the keys
    std::optional<SharedNames> names_;       // where a reference is neither key nor id
    CaseTally idle_;
    std::vector<std::uint32_t> fileNumber_;  // text -> the draft's file
    std::vector<const WfExecution*> executions_;  // by task; null = none
};

// Split files refer to ids. Flat ones refer to names, unless names repeat (Nextflow 1.4): then ids tell tasks apart.
void Judge::chooseKeys() {
    std::vector<std::uint32_t> seen(texts_.size(), 0);
    bool namesTell = !document_.split;
    for (const WfTask& task : document_.tasks) {
        if (task.name == kAbsent || ++seen[task.name] > 1) namesTell = false;
    }
    const bool anyId = ranges::any_of(document_.tasks, [](const WfTask& t) { return t.id != kAbsent; });
    if (!document_.split && !anyId) namesTell = true;

    byKey_.assign(texts_.size(), kAbsent);
    byId_.assign(texts_.size(), kAbsent);
    for (std::uint32_t t = 0; t < document_.tasks.size(); ++t) {
        const WfTask& task = document_.tasks[t];
        const std::uint32_t key = namesTell ? task.name : task.id;
        const std::string what = namesTell ? "name" : "id";
        if (key == kAbsent || texts_.text(key).empty())
            return draft_.fail("task " + std::to_string(t), Message("task number %1 has no %2", {t, what}));
        if (byKey_[key] != kAbsent)
            return draft_.fail(texts_.text(key), Message("duplicate task %1 '%2'", {what, texts_.text(key)}));
        byKey_[key] = t;
        if (task.id != kAbsent) byId_[task.id] = t;
        keys_.push_back(key);
    }
}

// Runtimes of the split layout stand in a second list, in any order.
void Judge::matchExecutions() {
    executions_.assign(document_.tasks.size(), nullptr);
    for (const WfExecution& execution : document_.executions) {
        const std::string id = texts_.text(execution.id);
        const std::uint32_t task = execution.id == kAbsent ? kAbsent : byKey_[execution.id];
        if (task == kAbsent)
            return draft_.fail(id, Message("the execution names task '%1', which the specification does not have", {id}));
        if (executions_[task] != nullptr) return draft_.fail(id, Message("the execution has task '%1' twice", {id}));
        executions_[task] = &execution;
    }
}

// Where most names would give a kind of their own, because they tell their task's input, the program that they begin with counts.
std::vector<std::string> Judge::kindsOfTasks() const {
    std::vector<std::string> kinds;
    TextTable distinct;
    std::size_t count = 0;
    for (const WfTask& task : document_.tasks) {
        kinds.push_back(task.category != kAbsent ? texts_.text(task.category)
                                                 : kindOfName(texts_.text(task.name == kAbsent ? task.id : task.name)));
        count = std::max<std::size_t>(count, distinct.number(kinds.back()) + 1);
    }
    for (std::size_t t = 0; 2 * count > kinds.size() && t < kinds.size(); ++t) {
        if (executions_[t] == nullptr || executions_[t]->program == kAbsent || document_.tasks[t].category != kAbsent) continue;
        if (const std::string& program = texts_.text(executions_[t]->program); kinds[t].starts_with(program + "_")) kinds[t] = program;
    }
    return kinds;
}

void Judge::addTasks() {
    if (draft_.assume().runtime) draft_.acceptNegativeRuntimes();
    const std::vector<std::string> kinds = kindsOfTasks();
    for (std::size_t t = 0; t < document_.tasks.size() && !draft_.failed(); ++t) {
        const WfTask& task = document_.tasks[t];
        WfMeasures measures = task.measures;
        if (const WfExecution* execution = executions_[t]) {
            if (execution->measures.runtime) measures.runtime = execution->measures.runtime;
            if (execution->measures.cores) measures.cores = execution->measures.cores;
            if (execution->measures.memory) measures.memory = execution->measures.memory;
        }
        draft_.addTask({task.label != kAbsent ? texts_.text(task.label) : nameOf(t), kinds[t], measures.runtime, {}, measures.cores, measures.memory.value_or(0)});
    }
}

std::uint32_t Judge::resolve(std::uint32_t reference) const {
    return byKey_[reference] != kAbsent || document_.split ? byKey_[reference] : byId_[reference];
}

void Judge::connect(std::uint32_t task, std::uint32_t reference, SharedNames::Side side) {
    const bool parent = side == SharedNames::Side::parents;
    const auto join = [&](std::uint32_t other) { parent ? draft_.addEdge(other, task) : draft_.addEdge(task, other); };
    if (const std::uint32_t known = resolve(reference); known != kAbsent) return join(known);
    if (!document_.split && !names_) names_.emplace(document_);
    const std::vector<std::uint32_t> none;
    const std::vector<std::uint32_t>& others = names_ ? names_->meant(task, reference, side) : none;
    // What Nextflow's flat files refer to are processes, and one that had nothing to do has no task.
    if (others.empty() && !document_.split && document_.system == "Nextflow") return idle_.add(texts_.text(reference));
    if (others.empty())
        return draft_.fail(nameOf(task), Message("task '%1' names %select{child|parent}2 '%3', which does not exist",
                                                 {nameOf(task), parent, texts_.text(reference)}));
    if (names_->tooMany())
        return draft_.fail(nameOf(task), Message("tasks that share their names make more dependencies than are accepted"));
    for (const std::uint32_t other : others) join(other);
}

void Judge::addDependencies() {
    for (std::uint32_t t = 0; t < document_.tasks.size(); ++t) {
        for (const std::uint32_t parent : document_.tasks[t].parents)
            if (!draft_.failed()) connect(t, parent, SharedNames::Side::parents);
        for (const std::uint32_t child : document_.tasks[t].children)
            if (!draft_.failed()) connect(t, child, SharedNames::Side::children);
    }
    if (document_.prioritiesDiffer) draft_.ignoreKey("priority");
    draft_.tellDropped(idle_, Text("%1 %plural{dependency names a process of which no task ran and is|dependencies name processes of "
                            "which no task ran and are}1 ignored"));
    if (names_ && names_->ambiguous().count() > 0)
        draft_.tellAssumed(
            names_->ambiguous().line(Text("%1 %plural{dependency names|dependencies name}1 several tasks; those that share a "
                                          "file with the task count, or all if none does")));
}

std::uint32_t Judge::fileOf(std::uint32_t key, std::uint32_t name) {
    if (fileNumber_[key] == kAbsent) fileNumber_[key] = draft_.files().addFile(texts_.text(name));
    return fileNumber_[key];
}

void Judge::collectFiles() {
    fileNumber_.assign(texts_.size(), kAbsent);
    std::vector<const WfFile*> first(document_.files.empty() ? 0 : texts_.size(), nullptr);  // by key
    CaseTally again;
    for (const WfFile& listed : document_.files) {
        if (listed.key == kAbsent) return draft_.fail("workflow.specification.files", Message("a file has no id"));
        if (first[listed.key] != nullptr) {
            if (first[listed.key]->bytes != listed.bytes)
                return draft_.fail(texts_.text(listed.key), Message("duplicate file id '%1'", {texts_.text(listed.key)}));
            again.add(texts_.text(listed.key));
            continue;
        }
        first[listed.key] = &listed;
        const std::uint32_t file = fileOf(listed.key, listed.name != kAbsent ? listed.name : listed.key);
        if (listed.bytes) draft_.files().sizeFile(file, *listed.bytes);
        if (listed.negative) draft_.files().sizeNegative(texts_.text(listed.key));
    }
    if (again.count() > 0)
        draft_.tellRead(
            again.line(Text("%1 %plural{file is listed again with the same size and counts|files are listed again with the same "
                            "sizes and count}1 once")));
    for (std::uint32_t t = 0; t < document_.tasks.size(); ++t) {
        const WfTask& task = document_.tasks[t];
        for (std::uint32_t key : task.inputFiles) draft_.files().reads(t, fileOf(key, key));
        for (std::uint32_t key : task.outputFiles) draft_.files().writes(t, fileOf(key, key));
        for (const WfFile& used : task.files) {
            const std::uint32_t file = fileOf(used.key, used.name);
            if (used.output)
                draft_.files().writes(t, file);
            else
                draft_.files().reads(t, file);
            if (used.bytes) draft_.files().sizeFile(file, *used.bytes);
            if (used.negative) draft_.files().sizeNegative(texts_.text(used.name));
        }
    }
}

void Judge::addRecord() {
    if (document_.makespan) draft_.declareMakespan(*document_.makespan);
    for (const WfMachine& machine : document_.machines) {
        if (machine.name == kAbsent) continue;
        RecordedMachine& recorded = draft_.machine(texts_.text(machine.name));
        recorded.cores = machine.cores;
        recorded.memory = machine.memory;  // the speed is that of an idle clock, which says nothing
    }
    for (std::uint32_t t = 0; t < document_.tasks.size(); ++t) {
        const std::uint32_t named = executions_[t] != nullptr ? executions_[t]->machine : document_.tasks[t].machine;
        if (named == kAbsent) continue;
        draft_.machine(texts_.text(named));
        TaskRecord record;
        record.machine = draft_.machineNumber(texts_.text(named));
        draft_.record(t, record);
    }
}

}  // namespace

void draftOfWfDocument(const WfDocument& document, WorkloadDraft& draft) { Judge(document, draft).fill(); }

}  // namespace loom
