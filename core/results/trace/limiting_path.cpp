#include "core/results/trace/limiting_path.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <tuple>

#include "core/base/stable_sort.h"
#include "core/model/graph/graph_measures.h"
#include "core/results/trace/path_split.h"
#include "core/scenario/workload/greedy_schedule.h"

namespace loom {

LimitingPath limitingPathOf(const Run& run) {
    LimitingPath path{dependencyChain(run), {}, {}};
    for (const ChainStep& step : path.chain) {
        const PathSplit split = pathSplitOf({&step, 1});
        const Time release = Time::fromSeconds(run.scenario->graph->release(step.task));
        const Time unreleased = std::min(std::max(release - (step.begin - step.gap), Time::zero()), split[PathPart::waiting]);
        path.times.push_back({split[PathPart::computing].seconds(), split[PathPart::moving].seconds(),
                              (split[PathPart::waiting] - unreleased).seconds(), unreleased.seconds(), split.lost().seconds()});
        for (const auto part : {&PathTimes::work, &PathTimes::waitingForData, &PathTimes::waitingForCore,
                                &PathTimes::beforeRelease, &PathTimes::failures})
            path.total.*part += path.times.back().*part;
    }
    return path;
}

std::string_view kindTitleOf(const TaskGraph& graph, TaskId task) {
    const std::string_view name = graph.name(task), kind = graph.kindName(graph.kind(task));
    const std::size_t letter = name.find_first_not_of("0123456789", kind.size());
    std::size_t end = letter;
    while (end < name.size() && std::isalpha(static_cast<unsigned char>(name[end])) != 0) ++end;
    if (!name.starts_with(kind) || letter == kind.size() || end == letter) return kind;
    for (TaskId other(0); other.index() < graph.taskCount(); ++other.value)
        if (graph.kind(other) == graph.kind(task) && !graph.name(other).starts_with(name.substr(0, end))) return kind;
    return name.substr(0, end);
}

std::vector<StepTotal> timesBySteps(const TaskGraph& graph, std::span<const std::pair<TaskId, double>> tasks) {
    constexpr double kLeastShareOfTask = 0.1;
    constexpr std::size_t kShortestTellingKind = 9;  // "file" tells less than "file7"
    std::vector<std::size_t> sizeOfKind(graph.kindCount());
    for (std::size_t task = 0; task < graph.taskCount(); ++task) ++sizeOfKind[graph.kind(TaskId(task)).index()];
    double all = 0, longest = 0;
    for (const auto& [task, seconds] : tasks) std::tie(all, longest) = std::pair(all + seconds, std::max(longest, seconds));
    const bool hasKinds = graph.kindCount() != 1 || longest < kLeastShareOfTask * all || graph.find(graph.kindName(KindId(0)));
    std::vector<StepTotal> steps;
    std::vector<std::size_t> placeOfStep(hasKinds ? graph.kindCount() : graph.taskCount(), SIZE_MAX);
    for (const auto& [task, seconds] : tasks) {
        std::size_t& place = placeOfStep[hasKinds ? graph.kind(task).index() : task.index()];
        if (place == SIZE_MAX) {
            // "model.shop.orders" and "ALIGN (sample 1)" say no more than their kinds.
            const std::string_view name = graph.name(task), kind = graph.kindName(graph.kind(task));
            const bool isKind =
                hasKinds && (sizeOfKind[graph.kind(task).index()] > 1 || name.ends_with(kind) ||
                             name.find_first_not_of("0123456789") == std::string_view::npos ||
                             name.starts_with(std::string(kind) + (kind.size() < kShortestTellingKind ? " (" : "")));
            place = steps.size();
            steps.push_back({std::string(isKind ? kind : name)});
            if (const std::string_view title = isKind ? kindTitleOf(graph, task) : kind; title != kind)
                steps.back().name = sizeOfKind[graph.kind(task).index()] > 1 ? std::string(title) + "*" : std::string(name);
        }
        StepTotal& step = steps[place];
        if (step.tasks++ == 0 || seconds > step.longestSeconds)
            std::tie(step.longest, step.longestSeconds) = std::pair(task, seconds);
        step.seconds += seconds;
    }
    stableSort(steps, [](const StepTotal& a, const StepTotal& b) { return a.seconds > b.seconds; });
    return steps;
}

static std::vector<TaskId> longestChainOf(const TaskGraph& graph) {
    return criticalPath(
               graph, [&](TaskId task) { return referenceSeconds(graph, task); }, [](EdgeId) { return 0.0; })
        .tasks;
}

std::vector<StepTotal> stepsOfLongestChain(const TaskGraph& graph) {
    std::vector<std::pair<TaskId, double>> tasks;
    for (const TaskId task : longestChainOf(graph)) tasks.emplace_back(task, referenceSeconds(graph, task));
    return timesBySteps(graph, tasks);
}

Message poolSentence(const Scenario& scenario) {
    if (!hasPools(scenario.report)) return {};
    const std::vector<TaskId> chain = longestChainOf(*scenario.graph);
    for (const RecordedPool& pool : scenario.report.replay->pools)
        for (std::size_t i = 1; i < chain.size(); ++i)
            for (auto held = pool.heldSlots.lower_bound({chain[i].value, 0});
                 held != pool.heldSlots.end() && held->first == chain[i].value; ++held)
                if (pool.heldSlots.contains({chain[i - 1].value, held->second}))
                    return Message("Tasks wait for the %2 %plural{slot|slots}2 of the pool '%1', so a larger pool may help.",
                                   {pool.name, pool.slotCount});
    return {};
}

// CMake's rules are LANGUAGE_TOOL__TARGET_CONFIGURATION, with ".2e" for a dot (cmGlobalNinjaGenerator::EncodeRuleName).
std::string familiarStepName(std::string_view name) {
    constexpr std::size_t kDigitsOfHash = 10;
    const std::size_t hash = name.rfind('.');
    if (name.starts_with("test.") && hash + kDigitsOfHash + 1 == name.size() && name.find_last_not_of("0123456789abcdef") == hash)
        return std::string(name.substr(0, hash));
    // The records of Pegasus's Epigenomics have PROGRAM_PROGRAM_INPUT_IDNUMBER, and the input may end with the number of a chunk.
    const std::size_t id = name.rfind("_ID0");
    if (const std::string program(name.substr(0, name.find('_')));
        id != std::string_view::npos && name.starts_with(program + "_" + program + "_")) {
        const std::size_t chunk = name.find_last_not_of("0123456789", id - 1);
        return name[chunk] == '_' ? program + " " + std::string(name.substr(chunk + 1, id - chunk - 1)) : program;
    }
    const std::string_view rule = name.substr(0, name.find("__"));
    const std::size_t begin = name.find_first_not_of('_', rule.size());
    if (begin == std::string_view::npos || !(rule.ends_with("_COMPILER") || rule.ends_with("_LINKER"))) return std::string(name);
    std::string target(name.substr(begin));
    for (const std::string_view ending : {"Debug", "Release", "RelWithDebInfo", "MinSizeRel", "_", "_unscanned", "_scanned"})
        if (target.size() > ending.size() && target.ends_with(ending)) target.resize(target.size() - ending.size());
    for (std::size_t dot = target.find('.'); dot != std::string::npos && dot + 2 < target.size(); dot = target.find('.', dot + 1))
        if (unsigned code = 0;
            std::from_chars(&target[dot + 1], target.data() + dot + 3, code, 16).ptr == target.data() + dot + 3)
            target.replace(dot, 3, 1, static_cast<char>(code));
    return target + (rule.ends_with("_LINKER") ? " (link)" : " (compile)");
}

std::string shortStepName(std::string_view given) {
    const std::string familiar = familiarStepName(given);
    const std::string_view name = familiar;
    constexpr std::size_t kLongestWholePath = 56, kLongestWhole = 30, kLeastKept = 6;
    const bool isTitle = name.find(' ') < name.find_first_of("/:.");  // or a command
    if (isTitle || name.size() <= (name.find('/') != std::string_view::npos ? kLongestWholePath : kLongestWhole))
        return std::string(name);
    // A path keeps its folder, because files share names.
    const std::string_view head = name.substr(0, std::min(name.find("::"), name.find(" (")));
    const char separator = head.find('/') != std::string_view::npos ? '/' : head.find(':') != std::string_view::npos ? ':' : '.';
    std::size_t cut = head.rfind(separator, std::max(head.size(), kLeastKept + 1) - kLeastKept - 1);
    if (separator == '/' && cut != std::string_view::npos && cut > 0) cut = head.rfind(separator, cut - 1);
    return std::string(name.substr(cut + 1));
}

Message mainSteps(std::span<const StepTotal> steps) {
    if (steps.size() == 1 && steps[0].tasks > 1 && (steps[0].name == "task" || steps[0].name.size() == 1))
        return Message("spread over %1 tasks", {steps[0].tasks});
    double all = 0, named = 0;
    for (const StepTotal& step : steps) all += step.seconds;
    Messages names;
    for (const StepTotal& step : steps.first(std::min<std::size_t>(steps.size(), 2))) {
        if (named > 0.6 * all) break;
        names.push_back(Message::verbatim(shortStepName(step.name)));
        named += step.seconds;
    }
    return Message("%select{led by|mostly}1 %2", {named >= all / 2, joinAsList(names)});
}

}  // namespace loom
