#include "app/views/canvas/task_groups.h"

#include <algorithm>
#include <map>
#include <numeric>

#include <QCoreApplication>

#include "app/common/picture/light_colors.h"
#include "app/common/picture/short_names.h"
#include "app/session/engine/job_ledger.h"
#include "app/text/system_text.h"
#include "app/views/canvas/pixels.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/model/graph/graph_measures.h"
#include "core/model/graph/job_cores.h"
#include "core/results/trace/limiting_path.h"

namespace loom {

namespace {

constexpr QRgb kDark[kGroupColors] = {0x09996b, 0xaa94ff, 0xcec400, 0x7cffff, 0x99517b, 0x9029ff, 0xd7fdbb, 0xf992b2};

// ColorBrewer's YlOrRd after a neutral blue.
constexpr QRgb kWaitColors[] = {0x7fa6c9, 0xffeda0, 0xfed976, 0xfeb24c, 0xfd7d36, 0xe31a1c, 0x99002e};
constexpr double kWaitLimits[] = {0, 60, 600, 3600, 4 * 3600, 86400};  // s

ColorBy chosen = ColorBy::state;

}  // namespace

ColorBy colorBy() { return chosen; }

ColorBy suitedColors(const Scenario& scenario) {
    if (scenario.members.size() > 1) return ColorBy::workload;
    if (isOfJobs(scenario)) return ColorBy::wait;
    constexpr std::size_t kMostFollowedSingly = 60;  // tasks; colours by state also show what failures cost
    const bool isLarge = !scenario.system && scenario.graph->taskCount() > kMostFollowedSingly && scenario.file.failures.empty();
    const bool isImported = isWorkflow(scenario) && std::holds_alternative<FileReference>(scenario.file.workload);
    return (isLarge || isImported) && scenario.graph->kindCount() > 1 ? ColorBy::kind : ColorBy::state;
}

void setColorBy(ColorBy by) {
    if (by == chosen) return;
    chosen = by;
    emit Theme::instance().changed();
}

QColor groupColor(std::uint8_t group) {
    const Theme& theme = Theme::instance();
    return group < kGroupColors ? QColor(theme.isDark() ? kDark[group] : picture::kLightSeries[group]) : theme.colors().ghost;
}

QColor paleColor(const QColor& color) { return mixRgb(Theme::instance().colors().panel.rgb(), color.rgb(), 75); }

std::uint8_t waitGroup(double seconds) {
    return static_cast<std::uint8_t>(ranges::lower_bound(kWaitLimits, seconds) - std::begin(kWaitLimits));
}

QColor waitColor(std::uint8_t group) { return QColor(kWaitColors[std::min<std::size_t>(group, std::size(kWaitLimits))]); }

QColor workloadColor(std::size_t workload) { return groupColor(static_cast<std::uint8_t>(std::min<std::size_t>(workload, kOtherGroup))); }

std::vector<double> workOfKinds(const TaskGraph& graph) {
    std::vector<double> work(graph.kindCount());
    for (std::size_t t = 0; t < graph.taskCount(); ++t)
        work[graph.kind(TaskId(t)).index()] += referenceSeconds(graph, TaskId(t)) * exactJobCores(graph, TaskId(t));
    return work;
}

TaskGroups::TaskGroups(const Scenario& scenario, ColorBy by) : graph_(scenario.graph), platform_(scenario.platform), by_(by) {
    if (by_ == ColorBy::kind) groupKinds();
    if (by_ == ColorBy::node) groupNodes();
    if (by_ == ColorBy::workload) groupWorkloads(scenario);
    if (by_ == ColorBy::user || by_ == ColorBy::queue) groupOwners();
    if (by_ != ColorBy::wait) return;
    legend_.push_back({0, QCoreApplication::translate("TaskGroups", "no wait")});
    for (const char* limit : {"≤ 1 min", "≤ 10 min", "≤ 1 h", "≤ 4 h", "≤ 24 h", "> 24 h"})
        legend_.push_back({static_cast<std::uint8_t>(legend_.size()), QString::fromUtf8(limit)});
}

void TaskGroups::groupOwners() {
    const bool byUser = by_ == ColorBy::user;
    std::vector<std::size_t> jobs(1 + (byUser ? graph_->userCount() : graph_->queueCount()));
    for (std::size_t t = 0; jobs.size() > 1 && t < graph_->taskCount(); ++t)
        ++jobs[byUser ? graph_->user(TaskId(t)) : graph_->queue(TaskId(t))];
    std::vector<std::uint32_t> order(jobs.size() - 1);
    std::iota(order.begin(), order.end(), 1u);
    stableSort(order, [&](std::uint32_t a, std::uint32_t b) { return jobs[a] > jobs[b]; });
    group_.assign(jobs.size(), kOtherGroup);
    for (std::uint8_t i = 0; i < order.size() && i < kGroupColors; ++i) {
        group_[order[i]] = i;
        legend_.push_back({i, toQString(byUser ? graph_->userName(order[i]) : graph_->queueName(order[i]))});
    }
    if (order.empty() || order.size() > kGroupColors || jobs[0] > 0)
        legend_.push_back({kOtherGroup, order.empty() ? QCoreApplication::translate("TaskGroups", "not stated")
                                                      : QCoreApplication::translate("TaskGroups", "others")});
}

void TaskGroups::groupWorkloads(const Scenario& scenario) {
    for (std::uint8_t group = 0; group < scenario.members.size() && group <= kOtherGroup; ++group) {
        firstTasks_.push_back(scenario.members[group].firstTask);
        const auto rest = static_cast<int>(scenario.members.size() - group);
        legend_.push_back({group, group < kOtherGroup ? toQString(scenario.members[group].name)
                                                      : QCoreApplication::translate("TaskGroups", "%n other workload(s)", nullptr, rest)});
    }
}

std::uint8_t TaskGroups::workloadGroup(TaskId task) const {
    if (firstTasks_.empty()) return kNoGroup;
    return static_cast<std::uint8_t>(ranges::upper_bound(firstTasks_, task.value) - firstTasks_.begin() - 1);
}

void TaskGroups::groupKinds() {
    const std::vector<double> work = workOfKinds(*graph_);
    const picture::ShortNames names(*graph_);
    std::vector<std::size_t> order(work.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    stableSort(order, [&](std::size_t a, std::size_t b) { return work[a] > work[b]; });
    // Among those, colours go by the number of tasks, so that they stay when a kind is made faster.
    std::vector<std::size_t> tasks(work.size());
    std::vector<TaskId> examples(work.size());
    for (std::size_t t = 0; t < graph_->taskCount(); ++t)
        if (const std::size_t kind = graph_->kind(TaskId(t)).index(); tasks[kind]++ == 0) examples[kind] = TaskId(t);
    std::sort(order.begin(), order.begin() + std::min<std::ptrdiff_t>(std::ssize(order), kGroupColors),
              [&](std::size_t a, std::size_t b) { return std::pair(tasks[b], a) < std::pair(tasks[a], b); });
    group_.assign(work.size(), kOtherGroup);
    for (std::size_t i = 0; i < order.size() && i < kGroupColors; ++i) {
        group_[order[i]] = static_cast<std::uint8_t>(i);
        const TaskId example = examples[order[i]];
        const QString name =
            taskKindText(names.of(example.valid() ? kindTitleOf(*graph_, example) : graph_->kindName(KindId(order[i]))));
        legend_.push_back({group_[order[i]], name.isEmpty() ? QCoreApplication::translate("TaskGroups", "no kind") : name});
    }
    if (order.size() > kGroupColors) {
        const auto rest = static_cast<int>(order.size() - kGroupColors);
        legend_.push_back({kOtherGroup, QCoreApplication::translate("TaskGroups", "%n other kind(s)", nullptr, rest)});
    }
}

void TaskGroups::groupNodes() {
    std::vector<std::size_t> computing;
    std::map<std::string, std::uint8_t> racks;  // in order of appearance, up to one too many
    for (std::size_t n = 0; n < platform_->nodeCount(); ++n) {
        if (!platform_->computes(NodeId(n))) continue;
        computing.push_back(n);
        if (racks.size() <= kGroupColors)
            racks.emplace(platform_->node(NodeId(n)).group, static_cast<std::uint8_t>(racks.size()));
    }
    group_.assign(platform_->nodeCount(), kNoGroup);
    const auto name = [&](std::size_t place) { return toQString(platform_->node(NodeId(computing[place])).name); };
    const std::size_t count = computing.size(), block = (count + kGroupColors - 1) / kGroupColors;
    if (block > 1 && racks.size() > 1 && racks.size() <= kGroupColors) {
        for (const std::size_t n : computing) group_[n] = racks[platform_->node(NodeId(n)).group];
        for (const auto& [rack, group] : racks) legend_.push_back({group, toQString(rack)});
        stableSort(legend_, [](const Entry& a, const Entry& b) { return a.group < b.group; });
        return;
    }
    for (std::size_t i = 0; i < count; ++i) {
        group_[computing[i]] = static_cast<std::uint8_t>(i / block);
        if (i % block != 0) continue;
        const std::size_t last = std::min(i + block, count) - 1;
        legend_.push_back(
            {static_cast<std::uint8_t>(i / block), last == i ? name(i) : name(i) + QStringLiteral(" – ") + name(last)});
    }
}

const TaskGroups* GroupsOnShow::of(const Scenario& scenario, ColorBy by) {
    if (by == ColorBy::state || by == ColorBy::wait) return nullptr;
    if (!groups_ || !groups_->isOf(scenario, by)) groups_ = std::make_unique<TaskGroups>(scenario, by);
    return groups_.get();
}

StateStyle groupStyle(const ThemeColors& colors, TaskState state, std::uint8_t group) {
    StateStyle style = colors.state[static_cast<std::size_t>(state)];
    if (group == kNoGroup || state == TaskState::failed || state == TaskState::retry) return style;
    const QColor own = groupColor(group);
    style.outline = own;
    const bool ran = state == TaskState::running || state == TaskState::done;
    style.fill = ran ? own : QColor(mixRgb(colors.panel.rgb(), own.rgb(), 110));
    return style;
}

}  // namespace loom
