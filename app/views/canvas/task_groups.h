// Colours for what tasks are, or where they run, in place of their state.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <QString>

#include "app/style/theme.h"
#include "core/scenario/scenario.h"

namespace loom {

// What tasks are coloured by, in every view.
enum class ColorBy : std::uint8_t { state, kind, node, workload, user, queue, wait };
[[nodiscard]] ColorBy colorBy();
// With which a run opens: workloads as such, jobs by their wait, and the tasks of a user's workflow by kind.
[[nodiscard]] ColorBy suitedColors(const Scenario& scenario);
// GUI thread; the views repaint as for another theme.
void setColorBy(ColorBy by);

inline constexpr std::uint8_t kGroupColors = 8;             // kinds or nodes with a colour of their own
inline constexpr std::uint8_t kOtherGroup = kGroupColors;  // all the others share one
inline constexpr std::uint8_t kNoGroup = 255;
// Of the present theme; told apart by every kind of colour vision, and from what failed.
[[nodiscard]] QColor groupColor(std::uint8_t group);
// For a task beside the critical path.
[[nodiscard]] QColor paleColor(const QColor& color);

// How long a job waited, as a group: 0 for not at all, then by rising limits. Its colours run from cool to hot.
[[nodiscard]] std::uint8_t waitGroup(double seconds);
[[nodiscard]] QColor waitColor(std::uint8_t group);

// Of a workload, by its place in the scenario.
[[nodiscard]] QColor workloadColor(std::size_t workload);

// By kind: the reference seconds of its tasks, times their cores.
[[nodiscard]] std::vector<double> workOfKinds(const TaskGraph& graph);

// Which tasks of a scenario share a group's colour. What has none of its own shares the last, kOtherGroup.
class TaskGroups {
public:
    // The kinds of task with the most work; or the nodes: each, or rack by rack, or in blocks, so that the colours suffice;
    // or the first workloads; or the users or queues with the most jobs. Of waits it has only the legend.
    TaskGroups(const Scenario& scenario, ColorBy by);

    [[nodiscard]] bool isOf(const Scenario& scenario, ColorBy by) const {
        return by == by_ && scenario.graph == graph_ && scenario.platform == platform_;
    }
    // kNoGroup: its state says more. `node` is where the task is placed, if it is.
    [[nodiscard]] std::uint8_t of(TaskId task, NodeId node) const {
        if (by_ == ColorBy::kind) return group_[graph_->kind(task).index()];
        if (by_ == ColorBy::user) return group_[graph_->user(task)];
        if (by_ == ColorBy::queue) return group_[graph_->queue(task)];
        if (by_ == ColorBy::workload) return workloadGroup(task);
        return by_ == ColorBy::node && node.index() < group_.size() ? group_[node.index()] : kNoGroup;
    }
    struct Entry {
        std::uint8_t group = 0;
        QString name;
    };
    [[nodiscard]] const std::vector<Entry>& legend() const { return legend_; }

private:
    void groupKinds();
    void groupOwners();
    void groupNodes();
    void groupWorkloads(const Scenario& scenario);
    [[nodiscard]] std::uint8_t workloadGroup(TaskId task) const;
    std::shared_ptr<const TaskGraph> graph_;
    std::shared_ptr<const Platform> platform_;
    ColorBy by_;
    std::vector<std::uint8_t> group_;  // by kind, node, user or queue
    std::vector<std::uint32_t> firstTasks_;  // by group of workloads
    std::vector<Entry> legend_;
};

// What a view needs, made when first asked for.
class GroupsOnShow {
public:
    // Null when tasks have the colours of their states.
    const TaskGroups* of(const Scenario& scenario, ColorBy by);

private:
    std::unique_ptr<TaskGroups> groups_;
};

// How a task of a group looks: what has not run yet is pale or empty; trouble looks as it always does.
StateStyle groupStyle(const ThemeColors& colors, TaskState state, std::uint8_t group);

}  // namespace loom
