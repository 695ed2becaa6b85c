#include "core/features/editor/name_references.h"

#include <cassert>
#include <sstream>

#include "core/base/ranges.h"
#include "core/io/fields/field_renamer.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/scenario_fields.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

Status changeScenarioNames(ScenarioFile& file, const NameChange& change) {
    return renameInFields([&](Fields& f) { describeScenarioFile(f, file); }, change);
}

// A process is called PROGRAM.NODE, and the name of a program hides that of a node.
Renaming renamingOfProcesses(const ScenarioFile& file, const Renaming& nodes) {
    Renaming processes = nodes;
    const auto add = [&](const std::string& program) {
        processes.erase(program);
        for (const auto& [before, after] : nodes)
            processes[program + "." + before] = after.empty() ? after : program + "." + after;
    };
    if (file.detection.use) add(kDetectorName);
    for (const ProgramSpec& program : file.programs) add(program.name);
    return processes;
}

bool keepsSomeProcess(const ScenarioFile& file, const Renaming& nodes) {
    bool keeps = file.detection.use.has_value() || !file.programs.empty();
    forEachScheduler(file, [&](const Spec&, const SchedulerHost& host, const std::string&) {
        std::string node = host.on;
        keeps = keeps || (!node.empty() && followRenaming(node, nodes));
    });
    return keeps;
}

bool mayHaveTask(const WorkloadSpec& workload, const std::string& task) {
    const auto* listed = std::get_if<InlineWorkload>(&workload.workload);
    return listed == nullptr || ranges::count(listed->tasks, task, &InlineTask::id) > 0;
}

}  // namespace

Status renameNodeReferences(ScenarioFile& file, const Renaming& places) {
    if (places.empty()) return Done{};
    const Renaming processes = renamingOfProcesses(file, places);
    const bool losesAllProcesses = keepsSomeProcess(file, {}) && !keepsSomeProcess(file, places);
    const auto follow = [&](Referent kind, std::string& value) {
        if (kind == Referent::selection) return followSelection(value, places);
        if (kind == Referent::process) return !losesAllProcesses && followRenaming(value, processes);
        return (kind != Referent::place && kind != Referent::linkOrPlace) || followRenaming(value, places);
    };
    return changeScenarioNames(file, {follow});
}

void renameLinkReferences(ScenarioFile& file, const Renaming& links) {
    if (links.empty()) return;
    const auto follow = [&](Referent kind, std::string& value) {
        return (kind != Referent::link && kind != Referent::linkOrPlace) || followRenaming(value, links);
    };
    [[maybe_unused]] const Status changed = changeScenarioNames(file, {follow});
    assert(changed.ok());
}

// With several workloads, "t1" selects that task in each of them and "night/t1" only in one.
void renameTaskReferences(ScenarioFile& file, std::size_t workload, const Renaming& tasks) {
    const std::string own = file.workloads.empty() ? std::string() : file.workloads[workload].name + "/";
    Renaming full;
    for (const auto& [before, after] : tasks) full[own + before] = after.empty() ? after : own + after;
    const auto follow = [&](Referent kind, std::string& selection) {
        if (kind != Referent::taskSelection) return kind != Referent::taskPattern || followRenaming(selection, full);
        if (own.empty() && tasks.contains(selection)) return followRenaming(selection, tasks);  // a name may hold blanks
        std::istringstream words(selection);
        std::string kept;
        const auto keep = [&](const std::string& word) { kept += (kept.empty() ? "" : " ") + word; };
        for (std::string word; words >> word;) {
            const auto found = tasks.find(word.starts_with(own) ? word.substr(own.size()) : word);
            const auto inAnother = [&](const WorkloadSpec& other) {
                return &other != &file.workloads[workload] && mayHaveTask(other, word);
            };
            if (found == tasks.end() || (!word.starts_with(own) && ranges::any_of(file.workloads, inAnother))) keep(word);
            if (found != tasks.end() && !found->second.empty()) keep(own + found->second);
        }
        selection = kept;
        return !kept.empty();
    };
    [[maybe_unused]] const Status changed = changeScenarioNames(file, {follow, full});
    assert(changed.ok());
}

}  // namespace loom
