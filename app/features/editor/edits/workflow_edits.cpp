#include "app/features/editor/edits/workflow_edits.h"

#include <algorithm>
#include <unordered_map>
#include <utility>

#include <QCoreApplication>
#include <QStringList>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/features/editor/name_references.h"
#include "core/scenario/inline_form.h"

namespace loom {

namespace {

constexpr double kFirstTaskWork = 1e9;  // flop
constexpr qsizetype kNamedInCycle = 6;

}  // namespace

std::vector<AdditionSpec>& additionsOf(ScenarioFile& file, std::size_t workload) {
    return file.workloads.empty() ? file.additions : file.workloads[workload].additions;
}

void replaceWorkload(ScenarioFile& file, std::size_t workload, const WorkloadSource& source) {
    const Spec *before = std::get_if<Spec>(&workloadSourceOf(file, workload)), *after = std::get_if<Spec>(&source);
    if (before == nullptr || after == nullptr || before->name != after->name) additionsOf(file, workload).clear();
    workloadSourceOf(file, workload) = source;
}

std::vector<InlineWorkload*> workflowPieces(ScenarioFile& file, std::size_t workload) {
    std::vector<InlineWorkload*> pieces{&std::get<InlineWorkload>(workloadSourceOf(file, workload))};
    for (AdditionSpec& addition : additionsOf(file, workload)) pieces.push_back(&std::get<InlineWorkload>(addition.workload));
    return pieces;
}

void drawWorkflow(ScenarioFile& file, const Scenario& scenario, std::size_t workload) {
    const auto isInline = [](const WorkloadSource& source) { return std::holds_alternative<InlineWorkload>(source); };
    if (isInline(workloadSourceOf(file, workload)) &&
        ranges::all_of(additionsOf(file, workload), isInline, &AdditionSpec::workload))
        return;
    ScenarioFile all = file;
    inlineWorkloads(scenario, all);
    if (const auto* drawn = std::get_if<InlineWorkload>(&workloadSourceOf(file, workload)))
        workflowPieces(all, workload).front()->positions = drawn->positions;
    if (file.taskChanges != all.taskChanges) {  // they have gone into the tasks of all workloads
        file = std::move(all);
        return;
    }
    workloadSourceOf(file, workload) = std::move(workloadSourceOf(all, workload));
    additionsOf(file, workload) = std::move(additionsOf(all, workload));
}

ScenarioFile withoutTaskPositions(ScenarioFile file, std::size_t workload) {
    const auto clear = [](WorkloadSource& source) {
        if (auto* piece = std::get_if<InlineWorkload>(&source)) piece->positions.clear();
    };
    clear(workloadSourceOf(file, workload));
    for (AdditionSpec& addition : additionsOf(file, workload)) clear(addition.workload);
    return file;
}

std::string edgeName(std::string_view from, std::string_view to) { return std::string(from) + '\0' + std::string(to); }

WorkflowEdits::WorkflowEdits(ScenarioFile& file, std::size_t workload)
    : file_(file), workload_(workload), additions_(additionsOf(file, workload)), pieces_(workflowPieces(file, workload)) {}

void WorkflowEdits::forEachEdge(const EdgeVisit& visit) {
    std::unordered_map<std::string_view, InlineFile*> declared;  // an addition lists an earlier file again, with its new readers
    for (InlineWorkload* piece : pieces_) {
        for (InlineEdge& edge : piece->edges) visit(edge.from, edge.to, edge.bytes);
        for (InlineFile& data : piece->files) {
            InlineFile& first = *declared.emplace(data.id, &data).first->second;
            if (first.producer.empty()) continue;
            for (const std::string& consumer : data.consumers) visit(first.producer, consumer, first.bytes);
        }
    }
}

NameSet WorkflowEdits::taskNames() const {
    NameSet names;
    for (const InlineWorkload* piece : pieces_)
        for (const InlineTask& task : piece->tasks) names.insert(task.id);
    return names;
}

NameSet WorkflowEdits::fileNames() const {
    NameSet names;
    for (const InlineWorkload* piece : pieces_)
        for (const InlineFile& data : piece->files) names.insert(data.id);
    return names;
}

InlineWorkload& WorkflowEdits::pieceOf(const std::string& task) const {
    for (InlineWorkload* piece : pieces_)
        if (ranges::find(piece->tasks, task, &InlineTask::id) != piece->tasks.end()) return *piece;
    return *pieces_.front();
}

EditResult WorkflowEdits::addTask(const std::string& predecessor) {
    InlineWorkload& piece = pieceOf(predecessor);
    InlineTask task;
    task.id = FreshNames(taskNames()).like("task1");
    task.work = kFirstTaskWork;
    if (!piece.tasks.empty()) {
        const auto model = std::ranges::find(piece.tasks.begin(), piece.tasks.end() - 1, predecessor, &InlineTask::id);
        task.work = model->work;
        task.runtimes = model->runtimes;
    }
    piece.tasks.push_back(task);
    if (!predecessor.empty()) piece.edges.push_back({predecessor, task.id, 0});
    return NamedParts{{task.id}};
}

EditResult WorkflowEdits::addEdge(const std::string& from, const std::string& to) {
    std::unordered_map<std::string, NameList> predecessors;
    forEachEdge([&](const std::string& before, const std::string& after, double&) { predecessors[after].push_back(before); });
    if (ranges::count(predecessors[to], from) > 0)
        return refusedEdit(QCoreApplication::translate("Edits", "%1 and %2 are connected already.")
                               .arg(QString::fromStdString(from), QString::fromStdString(to)));
    Renaming next{{from, to}};  // maps each ancestor of `from` to the next task on a shortest path to `from`
    NameList ancestors{from};
    for (std::size_t i = 0; i < ancestors.size(); ++i)
        for (const std::string& before : predecessors[ancestors[i]])
            if (next.emplace(before, ancestors[i]).second) ancestors.push_back(before);
    if (next.contains(to)) {
        QStringList cycle{QString::fromStdString(from)};
        for (std::string task = to; task != from; task = next[task]) cycle << QString::fromStdString(task);
        if (cycle.size() > kNamedInCycle) cycle = cycle.first(kNamedInCycle) << QStringLiteral("…");
        cycle << QString::fromStdString(from);
        return refusedEdit(
            QCoreApplication::translate("Edits", "That would make a cycle: %1.").arg(cycle.join(QStringLiteral(" → "))));
    }
    if (ranges::find(pieces_, &pieceOf(from)) > ranges::find(pieces_, &pieceOf(to)))
        return refusedEdit(QCoreApplication::translate("Edits", "%1 joins the run later than %2, so %2 cannot wait for it.")
                               .arg(QString::fromStdString(from), QString::fromStdString(to)));
    pieceOf(to).edges.push_back({from, to, 0});
    return NamedParts{{}, {edgeName(from, to)}};
}

void WorkflowEdits::renameTasks(const Renaming& renaming) {
    NameSet lostFiles;
    for (InlineWorkload* piece : pieces_) {
        keepIf(piece->tasks, [&](InlineTask& task) { return followRenaming(task.id, renaming); });
        keepIf(piece->positions, [&](InlinePosition& position) { return followRenaming(position.id, renaming); });
        keepIf(piece->edges,
               [&](InlineEdge& edge) { return followRenaming(edge.from, renaming) && followRenaming(edge.to, renaming); });
        keepIf(piece->files, [&](InlineFile& data) {
            followRenaming(data.consumers, renaming);
            if (!followRenaming(data.producer, renaming)) lostFiles.insert(data.id);
            return !lostFiles.contains(data.id);
        });
        for (InlineTask& task : piece->tasks)
            if (lostFiles.contains(task.terms.near)) task.terms.near.clear();
    }
    for (AdditionSpec& addition : additions_) followRenaming(addition.after, renaming);
    renameTaskReferences(file_, workload_, renaming);
}

EditResult WorkflowEdits::rename(const std::string& task, const std::string& newName) {
    if (task == newName) return NamedParts{};
    if (const Status usable = checkNewName(newName, taskNames()); !usable) return usable.error();
    changeTasks({task}, [](InlineTask& own) {
        if (own.kind == own.id) own.kind.clear();  // it only repeats the name
    });
    renameTasks({{task, newName}});
    return NamedParts{};
}

EditResult WorkflowEdits::copy(const NameList& tasks) {
    FreshNames names(taskNames());
    Renaming copies, fileCopies;
    NamedParts made;
    for (const std::string& task : tasks) made.vertices.push_back(copies[task] = names.like(task));
    FreshNames freeFiles(fileNames());
    for (InlineWorkload* piece : pieces_) {
        InlineWorkload before = *piece;
        for (std::size_t f = 0; f < before.files.size(); ++f) {
            InlineFile& data = before.files[f];
            if (copies.contains(data.producer)) fileCopies[data.id] = freeFiles.like(data.id);
            if (fileCopies.contains(data.id)) {
                followRenaming(data.id, fileCopies);
                followRenaming(data.producer, copies);
                followRenaming(data.consumers, copies);
                piece->files.push_back(std::move(data));
                continue;
            }
            for (const std::string& consumer : data.consumers)
                if (copies.contains(consumer)) piece->files[f].consumers.push_back(copies[consumer]);
        }
        for (InlineTask& task : before.tasks) {
            if (!copies.contains(task.id)) continue;
            followRenaming(task.id, copies);
            followRenaming(task.terms.near, fileCopies);
            piece->tasks.push_back(std::move(task));
        }
        for (InlineEdge& edge : before.edges) {
            if (!copies.contains(edge.from) && !copies.contains(edge.to)) continue;
            followRenaming(edge.from, copies);
            followRenaming(edge.to, copies);
            piece->edges.push_back(std::move(edge));
        }
    }
    return made;
}

EditResult WorkflowEdits::insert(ScenarioFile source, std::size_t workload, const NameList& tasks, QPointF offset) {
    WorkflowEdits from(source, workload);
    FreshNames freeTasks(taskNames()), freeFiles(fileNames());
    Renaming names, files;
    NamedParts made;
    for (const std::string& task : from.taskNames()) names[task] = {};  // an empty name deletes the task
    for (const std::string& task : tasks) made.vertices.push_back(names[task] = freeTasks.like(task));
    from.renameTasks(names);
    InlineWorkload& into = *pieces_.front();
    for (InlineWorkload* piece : from.pieces_) {
        for (InlineFile& data : piece->files) {
            if (data.producer.empty() && data.consumers.empty()) continue;
            if (files.contains(data.id)) {  // an addition lists an earlier file again, with its new readers
                NameList& readers = ranges::find(into.files, files[data.id], &InlineFile::id)->consumers;
                readers.insert(readers.end(), data.consumers.begin(), data.consumers.end());
                continue;
            }
            into.files.emplace_back(data).id = files[data.id] = freeFiles.like(data.id);
        }
        for (InlineTask& task : piece->tasks) followRenaming(into.tasks.emplace_back(task).terms.near, files);
        into.edges.insert(into.edges.end(), piece->edges.begin(), piece->edges.end());
        for (const InlinePosition& at : piece->positions) into.positions.push_back({at.id, at.x + offset.x(), at.y + offset.y()});
    }
    return made;
}

EditResult WorkflowEdits::remove(const NamedParts& parts) {
    const NameSet edges = nameSet(parts.connections);
    Renaming producers;
    for (InlineWorkload* piece : pieces_) {
        ranges::erase_if(piece->edges, [&](const InlineEdge& edge) { return edges.contains(edgeName(edge.from, edge.to)); });
        for (InlineFile& data : piece->files) {
            const std::string& producer = producers.emplace(data.id, data.producer).first->second;
            ranges::erase_if(data.consumers,
                             [&](const std::string& consumer) { return edges.contains(edgeName(producer, consumer)); });
        }
        for (InlineTask& task : piece->tasks)
            if (producers.contains(task.terms.near) && edges.contains(edgeName(producers[task.terms.near], task.id)))
                task.terms.near.clear();
    }
    renameTasks(deletionOf(parts.vertices));
    ranges::erase_if(additions_, [](const AdditionSpec& addition) { return hasNoTasks(addition.workload); });
    pieces_ = workflowPieces(file_, workload_);
    if (!pieces_.front()->tasks.empty()) return NamedParts{};
    if (!file_.workloads.empty() || !additions_.empty())
        return refusedEdit(QCoreApplication::translate("Edits", "A workflow needs at least one task."));
    pieces_.front()->files.clear();
    return NamedParts{};
}

void WorkflowEdits::place(const InlinePosition& position) {
    std::vector<InlinePosition>& all = pieceOf(position.id).positions;
    const auto old = ranges::find(all, position.id, &InlinePosition::id);
    (old != all.end() ? *old : all.emplace_back()) = position;
}

void WorkflowEdits::changeTasks(const NameList& tasks, const Function<void(InlineTask&)>& change) {
    const NameSet wanted = nameSet(tasks);
    for (InlineWorkload* piece : pieces_)
        for (InlineTask& task : piece->tasks)
            if (wanted.contains(task.id)) change(task);
}

void WorkflowEdits::setBytes(const NameList& edges, double bytes) {
    std::unordered_map<std::string, std::vector<double*>> sizes;
    for (const std::string& edge : edges) sizes[edge] = {};
    forEachEdge([&](const std::string& from, const std::string& to, double& size) {
        if (const auto found = sizes.find(edgeName(from, to)); found != sizes.end()) found->second.push_back(&size);
    });
    for (const std::string& edge : edges) {
        double total = 0;
        for (const double* size : sizes[edge]) total += *size;
        for (double* size : sizes[edge])
            *size = bytes * (total > 0 ? *size / total : 1 / static_cast<double>(sizes[edge].size()));
    }
}

}  // namespace loom
