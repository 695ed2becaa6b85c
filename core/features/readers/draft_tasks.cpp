#include "core/features/readers/draft_tasks.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "core/base/statistics.h"
#include "core/base/units.h"
#include "core/io/text/text_escape.h"

namespace loom {

std::string DraftTasks::nameOf(std::uint32_t task) const {
    const std::string_view name = task < names_.size() ? names_[task] : std::string_view();  // a refused task has none
    return name.empty() ? "t" + std::to_string(task) : std::string(name);
}

std::uint32_t DraftTasks::addTask(const DraftTask& task) {
    const auto id = static_cast<std::uint32_t>(work_.size());
    if (context_.failed()) return id;
    if (work_.size() >= context_.limits().tasks) {
        context_.fail("", Message("more than %1 tasks", {context_.limits().tasks}));
        return id;
    }
    names_.add(task.name);
    if (!isValidUtf8(task.name)) garbled_.add(std::to_string(id + 1));
    const auto refuse = [&](const Message& what, double value) {
        context_.fail(nameOf(id), Message("task '%1': %2 is %3", {nameOf(id), what, exactNumber(value)}));
    };
    kindOf_.push_back(task.kind.empty() ? TextTable::kNone : kinds_.number(task.kind));
    const bool isNegative = acceptsNegative_ && task.runtime.value_or(0) < 0;
    if (isNegative) negative_.add(nameOf(id));
    const double runtime = isNegative ? 0 : task.runtime.value_or(0), work = task.work.value_or(runtime * 1e9);
    if (!std::isfinite(runtime) || runtime < 0) refuse(Message("runtime"), runtime);
    if (!std::isfinite(work) || work < 0) refuse(Message("work"), work);
    work_.push_back(task.work || (task.runtime && !isNegative) ? work : RecordedRun::kUnknown);
    constexpr double kMaxCores = 1e6;
    const double cores = task.cores.value_or(1);
    if (!(cores >= 0 && cores <= kMaxCores)) refuse(Message("core count"), cores);
    const bool counted = task.cores && cores >= 0 && cores <= kMaxCores;
    if (task.exact.cores < std::ceil(task.exact.cores) || task.exact.gpus < std::ceil(task.exact.gpus))
        fractions_.emplace_hint(fractions_.end(), id, task.exact);
    else if (counted && cores != std::ceil(cores))
        fractional_.add(task.name);
    cores_.push_back(counted ? std::max(1u, static_cast<std::uint32_t>(std::ceil(cores))) : 0);
    if (!std::isfinite(task.memory) || task.memory < 0) refuse(Message("memory"), task.memory);
    if (task.memory > 0) {
        memory_.resize(id, 0);
        memory_.push_back(task.memory);
    }
    if (std::isfinite(task.release)) releaseAt(id, task.release);
    if (!task.accelerator.empty()) {
        deviceOf_.resize(id, TextTable::kNone);
        deviceOf_.push_back(devices_.number(task.accelerator));
    }
    addJobColumns(id, task);
    return id;
}

void DraftTasks::addJobColumns(std::uint32_t id, const DraftTask& task) {
    if (task.parts == 1 && task.priority == 0 && task.estimate == 0 && task.deadline == 0 && task.user.empty() &&
        task.queue.empty() && task.account.empty() && task.qos.empty() && task.gpuType.empty())
        return;
    const auto owner = [&](std::string_view name) { return name.empty() ? TextTable::kNone : owners_.number(name); };
    jobs_.resize(id);
    jobs_.push_back({task.priority, task.estimate, task.deadline, task.parts, task.partsPerNode, owner(task.user),
                     owner(task.queue), owner(task.account), owner(task.qos), owner(task.gpuType)});
}

void DraftTasks::releaseAt(std::uint32_t task, double seconds) {
    if (context_.failed()) return;
    if (releases_.size() <= task) releases_.resize(task + 1, RecordedRun::kUnknown);
    releases_[task] = seconds;
}

void DraftTasks::releaseFrom(double beginning, std::vector<double> releases) {
    assert(releases.size() == taskCount());
    beginning_ = beginning;
    releases_ = std::move(releases);
}

void DraftTasks::prioritise(const std::vector<std::uint32_t>& order) {
    if (!order.empty()) jobs_.resize(taskCount());
    for (std::size_t place = 0; place < order.size(); ++place)
        jobs_[order[place]].priority = static_cast<double>(order.size() - place);
}

// An unknown runtime is estimated from the known tasks of its kind, or from all known tasks if the kind has none.
void DraftTasks::fillRuntimes(ImportedWorkload& result) {
    context_.tellAssumed(negative_,
                         Text("%1 %plural{runtime is negative and counts|runtimes are negative and count}1 as unknown"));
    CaseTally unknown;
    for (std::uint32_t t = 0; t < work_.size(); ++t)
        if (std::isnan(work_[t])) unknown.add(nameOf(t));
    result.unknown.runtimes = unknown.count();
    if (unknown.count() == 0 && assume_.runtime)
        context_.tellDropped(
            Message("the assumed runtime is not used: every task states its own").tagged(MessageTag::unusedSetting));
    if (unknown.count() == 0) return;
    const auto rule = assume_.runtime.value_or(Assumptions::RuntimeRule{});
    const bool drawn = rule.of != Assumptions::RuntimeRule::Of::seconds;
    const Message what = drawn ? Message("the %1 of the known ones", {Message::ofRegistry(wordOf(rule))})
                               : Message::verbatim(formatQuantity(rule.seconds, Dimension::time));
    context_.tellAssumed(unknown.line(
        Message("%1 %plural{task has no runtime and counts|tasks have no runtime and count}1 as %2", {unknown.count(), what}),
        assume_.runtime ? Message() : Message("%hint{; see --assume runtime}")));
    if (!drawn) {
        for (double& work : work_)
            if (std::isnan(work)) work = rule.seconds * 1e9;
        return;
    }
    std::vector<std::vector<double>> known(kinds_.size() + 1);
    std::vector<double> all;
    const auto rowOf = [&](std::uint32_t t) { return kindOf_[t] == TextTable::kNone ? kinds_.size() : kindOf_[t]; };
    for (std::uint32_t t = 0; t < work_.size(); ++t) {
        if (std::isnan(work_[t])) continue;
        known[rowOf(t)].push_back(work_[t]);
        all.push_back(work_[t]);
    }
    if (all.empty())
        return context_.fail(
            "", Message("--assume runtime=%1: the file states no runtime at all; give it in seconds", {wordOf(rule)}));
    const auto middle = [&](const std::vector<double>& values) {
        return rule.of == Assumptions::RuntimeRule::Of::mean ? mean(values) : medianOf(values);
    };
    const double ofAll = middle(all);
    std::vector<double> ofKind(known.size(), ofAll);
    for (std::size_t k = 0; k < known.size(); ++k)
        if (!known[k].empty()) ofKind[k] = middle(known[k]);
    for (std::uint32_t t = 0; t < work_.size(); ++t)
        if (std::isnan(work_[t])) work_[t] = ofKind[rowOf(t)];
}

// Missing core counts cause a warning only if other tasks state theirs; some formats have only sequential tasks.
void DraftTasks::fillCores(ImportedWorkload& result) {
    context_.tellAssumed(fractional_,
                         Text("%1 %plural{task asks for a part of a core, which is rounded up to a whole one|tasks ask for "
                              "parts of cores, which are rounded up to whole ones}1"));
    CaseTally unknown;
    for (std::uint32_t t = 0; t < cores_.size(); ++t)
        if (cores_[t] == 0) unknown.add(unknown.count() == 0 ? nameOf(t) : std::string());  // only the first is named
    result.unknown.cores = unknown.count();
    if (unknown.count() == 0 && assume_.cores)
        context_.tellDropped(
            Message("the assumed cores are not used: every task states its own").tagged(MessageTag::unusedSetting));
    if (unknown.count() == 0) return;
    const std::uint32_t cores = assume_.cores.value_or(1);
    for (std::uint32_t& count : cores_) count = count == 0 ? cores : count;
    const Message what("%1 %plural{core|cores}1", {cores});
    if (unknown.count() == cores_.size() && !assume_.cores) {
        context_.tellUsualAssumption(Message("no task states its cores; each takes %1", {what}));
        return;
    }
    context_.tellAssumed(unknown.line(
        Message("%1 %plural{task states no cores and takes|tasks state no cores and take}1 %2", {unknown.count(), what}),
        assume_.cores ? Message() : Message("%hint{; see --assume cores}")));
}

void DraftTasks::addTasks(GraphBuilder& builder, ImportedWorkload& result) {
    builder.reserve(taskCount(), 0);
    memory_.resize(memory_.empty() ? 0 : taskCount(), 0);
    releases_.resize(releases_.empty() ? 0 : taskCount(), RecordedRun::kUnknown);
    // Time 0 is the first submission; see keepZero().
    double first = std::numeric_limits<double>::infinity(), last = -first;
    for (const double release : releases_) {
        first = std::fmin(first, release);
        last = std::fmax(last, release);
    }
    keepsZero_ = keepsZero_ && !clock_ && !beginning_ && std::isfinite(first);
    if (keepsZero_ && (first < 0 || first > last - first)) {
        keepsZero_ = false;
        context_.tellRead(Message("times count from the first submission, at %1", {formatQuantity(first, Dimension::time)}));
    }
    if (keepsZero_) first = 0;
    CaseTally undated;
    const double demand = assume_.demand.total();
    if (demand != 1 && last > first)
        context_.tellAssumed(Message("jobs arrive %1 times as densely as in the file", {formatNumber(demand, 3)}));
    if (demand != 1 && !(last > first))
        context_.tellDropped(Message("the assumed demand is not used: the file has no jobs that arrive over time")
                                 .tagged(MessageTag::unusedSetting));
    if (assume_.demand.months > 0 && assume_.demand.growth == 0)
        context_.tellDropped(Message("the assumed months are not used without a growth").tagged(MessageTag::unusedSetting));
    if (assume_.demand.months == 0 && assume_.demand.growth != 0)
        context_.tellDropped(
            Message("the assumed growth is not used without a period, such as months=12").tagged(MessageTag::unusedSetting));
    const double compression = last > first ? demand : 1;
    first = beginning_.value_or(first);
    if (clock_ && std::isfinite(first)) result.begins = clock_->plus(first);
    for (std::uint32_t t = 0; t < taskCount(); ++t) {
        TaskAttributes attributes;
        attributes.name = names_[t];
        attributes.kind = kinds_.text(kindOf_[t]);
        attributes.work = work_[t];
        attributes.cores = cores_[t];
        attributes.memory = memory_.empty() ? 0 : memory_[t];
        if (t < deviceOf_.size()) attributes.accelerator = devices_.text(deviceOf_[t]);
        if (!releases_.empty() && !std::isnan(releases_[t])) attributes.release = (releases_[t] - first) / compression;
        if (t < jobs_.size()) {
            const JobColumns& job = jobs_[t];
            attributes.priority = job.priority;
            attributes.terms.parts = job.parts;
            attributes.terms.partsPerNode = job.partsPerNode;
            attributes.job = {job.estimate,
                              job.deadline,
                              owners_.text(job.user),
                              owners_.text(job.queue),
                              owners_.text(job.account),
                              owners_.text(job.qos),
                              owners_.text(job.gpuType)};
        }
        if (assume_.deadline && attributes.job.deadline == 0) {
            attributes.job.deadline = *assume_.deadline;
            undated.add(nameOf(t));
        }
        builder.addTask(attributes);
    }
    const std::string due = formatQuantity(assume_.deadline.value_or(0), Dimension::time);
    if (assume_.deadline && undated.count() == 0)
        context_.tellDropped(
            Message("the assumed deadline is not used: every task has its own").tagged(MessageTag::unusedSetting));
    if (undated.count() > 0)
        context_.tellAssumed(undated.line(
            Message("%1 %plural{task has no deadline and is|tasks have no deadline and are}1 due %2 after submission",
                    {undated.count(), due})));
}

void DraftTasks::build(GraphBuilder& builder, ImportedWorkload& result) {
    assert(names_.size() == taskCount() && kindOf_.size() == taskCount() && cores_.size() == taskCount());
    if (!context_.failed()) fillRuntimes(result);
    if (!context_.failed()) fillCores(result);
    if (!context_.failed()) addTasks(builder, result);
}

}  // namespace loom
