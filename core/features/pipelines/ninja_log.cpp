// A .ninja_log, as Ninja's src/build_log.cc writes it: a line for each output of each command that succeeded, with start and end
// in ms after Ninja began, the output's time of modification, its path and a hash of the command. Builds append to the log, and
// Ninja sometimes rewrites it in no order with the last line of each output.
#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/trim.h"
#include "core/features/pipelines/ninja_manifest.h"
#include "core/features/pipelines/pipeline_formats.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr std::string_view kVersion6 = "# ninja log v6";  // Ninja 1.12 introduced it, and also the order by chains

struct NinjaEntry {
    double start = 0, end = 0;  // s
    double modified = 0;        // in the log's unit; 0: not known
    std::string_view output, hash;
};

struct NinjaCommand {
    const NinjaEntry* entry = nullptr;
    const NinjaManifest::Build* build = nullptr;  // null without a manifest
    StepGraph::Steps parents = {};                // the first output of each command that it needs
    bool isOfMainBuild = true, isOfLaterBuild = false;
};

// Ninja appends every build to one log, and counts a command's start and end from the beginning of its own build. Only the
// modification time of the output is a date. The output was written while the command ran, which brackets the build's beginning:
// a command that ran from 10 s to 14 s and wrote at 09:00:20 belongs to a build that began between 09:00:06 and 09:00:10.
// The moment that lies in most brackets is the beginning of the main build. This marks that build's commands, and returns
// whether nearly all commands are among them.
bool markMainBuild(std::vector<NinjaCommand>& commands) {
    constexpr double kLeastShareOfOneBuild = 0.9;  // the others may have left an old output as it was
    constexpr double kMaxClockSkew = 1;            // s by which a file server may date an output too late
    const auto beginning = [](const NinjaEntry& entry) -> WeightedInterval {
        // The unit is 1 ns, on Windows 100 ns, and before Ninja 1.9 a second.
        const double unit = entry.modified > 1e17 ? 1e-9 : entry.modified > 1e13 ? 1e-7 : 1, slack = std::max(unit, 0.1);
        return {entry.modified * unit - entry.end - slack, entry.modified * unit - entry.start + slack};
    };
    std::vector<WeightedInterval> beginnings;
    for (const NinjaCommand& command : commands)
        if (command.entry->modified > 0) beginnings.push_back(beginning(*command.entry));
    const IntervalOverlap main = greatestOverlap(beginnings);
    for (NinjaCommand& command : commands)
        if (const WeightedInterval own = beginning(*command.entry); command.entry->modified > 0) {
            command.isOfMainBuild = own.begin <= main.at && main.at < own.end;
            command.isOfLaterBuild = own.begin > main.at + kMaxClockSkew;
        }
    return static_cast<double>(main.weight) >= kLeastShareOfOneBuild * static_cast<double>(beginnings.size());
}

class NinjaLogReader {
public:
    explicit NinjaLogReader(WorkloadDraft& draft) : draft_(draft) {}

    Status read(std::string_view content) {
        if (Status lines = readEntries(content); !lines) return lines;
        std::string buildFile = findBuildFile();
        Result<NinjaManifest> manifest = buildFile.empty() ? NinjaManifest() : readNinjaManifest(buildFile, draft_);
        if (!manifest) return manifest.error();
        // The log's commands of a missing included file must not be lost.
        const auto isUnknown = [&](const NinjaEntry& entry) {
            return manifest->files.find(canonicalNinjaPath(entry.output)) == StepGraph::kNone;
        };
        if (manifest->isPartial && ranges::any_of(entries_, isUnknown)) buildFile.clear();
        if (buildFile.empty()) {
            findCommandsInLog();
        } else {
            manifest_ = std::move(*manifest);
            findCommandsInManifest();
            if (commands_.empty()) return failure("no output in the log is one of '%1'", {draft_.beside->pathOf(buildFile)});
        }
        isOneBuild_ = markMainBuild(commands_);
        if (!buildFile.empty()) {
            findDependencies();
            keepNeededCommands();
        }
        isOneBuild_ = isOneBuild_ && ranges::count(commands_, true, &NinjaCommand::isOfLaterBuild) == 0;
        stableSort(commands_, [](const NinjaCommand& a, const NinjaCommand& b) { return a.entry->start < b.entry->start; });
        for (const NinjaCommand& command : commands_) addTask(command);
        if (!buildFile.empty()) addDependencies();
        replay(buildFile.empty(), withoutLeadingBlanks(content).substr(0, kVersion6.size()) >= kVersion6);
        return Done{};
    }

private:
    // The variable `builddir` puts the log into a folder below the build file. CMake's multi-configuration generator writes a
    // build-CONFIG.ninja for each configuration, whose outputs lie in folders of that name.
    [[nodiscard]] std::string findBuildFile() const {
        std::string best = fileOfDependencies(draft_, "build.ninja");
        if (!draft_.assume().dependencies.empty()) return best;
        for (const char* above : {"../build.ninja", "../../build.ninja"})
            if (best.empty() && draft_.beside->hasFile(above))
                if (const Result<std::string> text = draft_.beside->read(above, draft_.limits());
                    text && !ninjaBuildFolder(*text).empty())
                    best = above;
        std::ptrdiff_t most = 0;
        for (const std::string& name : draft_.beside->filesIn("")) {
            if (!name.starts_with("build-") || !name.ends_with(".ninja")) continue;
            const std::string folder = "/" + name.substr(6, name.size() - 12) + "/";
            const auto count = ranges::count_if(entries_, [&](const NinjaEntry& entry) {
                return ("/" + canonicalNinjaPath(entry.output)).find(folder) != std::string::npos;
            });
            if (count > most) std::tie(best, most) = std::pair(name, count);
        }
        return best;
    }

    Status readEntries(std::string_view content) {
        Lines lines(content);
        std::vector<std::string_view> fields;
        for (std::string_view line; lines.next(line);) {
            if (trim(line).empty() || line.starts_with('#')) continue;
            splitFields(line, '\t', fields);
            fields.resize(std::max<std::size_t>(fields.size(), 5));
            const std::optional<double> start = finiteNumber(fields[0]), end = finiteNumber(fields[1]),
                                        modified = finiteNumber(fields[2]);
            if (start && end && modified && *start >= 0 && *end >= *start && !fields[3].empty() && !fields[4].empty())
                entries_.push_back({*start / 1e3, *end / 1e3, *modified, fields[3], fields[4]});
            else if (lines.unended())
                draft_.tellDropped(Message("the last line is cut off and is ignored"));
            else
                return lines.wrong(line,
                                   Message("expected start, end, time of modification, output and hash, with tabs between them"));
        }
        return entries_.empty() ? Status(failure("the log has no entry; build first")) : Done{};
    }

    // The outputs of one command share their times and their hash.
    void findCommandsInLog() {
        std::set<std::string_view> outputs;
        std::map<std::tuple<double, double, std::string_view>, const NinjaEntry*> firstOfCommand;
        for (auto entry = entries_.rbegin(); entry != entries_.rend(); ++entry)
            if (outputs.insert(entry->output).second) firstOfCommand[{entry->start, entry->end, entry->hash}] = &*entry;
        for (const auto& [key, entry] : firstOfCommand) commands_.push_back({entry});
    }

    void findCommandsInManifest() {
        std::vector<const NinjaEntry*> lastOfFile(manifest_.files.size());
        std::set<std::string_view> knownCommands;
        std::map<std::string_view, std::string_view> unknown;  // an output for each hash
        for (const NinjaEntry& entry : entries_) {
            const std::uint32_t file = manifest_.files.find(canonicalNinjaPath(entry.output));
            if (file == StepGraph::kNone) {
                unknown.emplace(entry.hash, entry.output);
                continue;
            }
            lastOfFile[file] = &entry;
            knownCommands.insert(entry.hash);
        }
        const std::vector<bool> isNeeded = manifest_.neededByDefault();
        CaseTally unbuilt, stale;
        for (const NinjaManifest::Build& build : manifest_.builds) {
            if (build.rule == "phony") continue;
            const NinjaEntry* last = nullptr;
            for (const std::uint32_t output : build.outputs) last = std::max(last, lastOfFile[output], std::less<>());
            if (last != nullptr)
                commands_.push_back({last, &build});
            else if (isNeeded[build.outputs.front()])
                unbuilt.add(manifest_.files.idOf(build.outputs.front()));
        }
        for (const auto& [hash, output] : unknown)
            if (!knownCommands.contains(hash)) stale.add(output);
        draft_.tellDropped(stale, Text("%1 %plural{command of the log is|commands of the log are}1 no longer in the build file"));
        draft_.tellDropped(unbuilt, Text("%1 %plural{command of the default targets is not in the log and takes|commands of the "
                                         "default targets are not in the log and take}1 no time"));
    }

    // A command that began before its parent had ended shows that there were several builds. A later `ninja install` begins at 0
    // again, and the others may still be of one.
    void findDependencies() {
        std::vector<const NinjaEntry*> entryOfFile(manifest_.files.size());
        for (const NinjaCommand& command : commands_) entryOfFile[command.build->outputs.front()] = command.entry;
        const auto isCommand = [&](std::uint32_t file) { return entryOfFile[file] != nullptr; };
        std::uint64_t count = 0;
        for (NinjaCommand& command : commands_) {
            command.parents = manifest_.files.nearestAncestors(command.build->outputs.front(), isCommand);
            if (count += command.parents.size(); count > draft_.limits().edges)
                return draft_.fail("", Message("more than %1 dependencies", {draft_.limits().edges}));
            for (const std::uint32_t file : command.parents)
                isOneBuild_ = isOneBuild_ && (command.isOfLaterBuild || entryOfFile[file]->end <= command.entry->start);
        }
    }

    // One build may have had other targets than the default ones. What other builds have made, such as menuconfig, is left out.
    void keepNeededCommands() {
        const std::vector<bool> isNeeded = manifest_.neededByDefault();
        std::vector<NinjaCommand> kept;
        CaseTally others;
        const auto isDated = [](const NinjaCommand& command) { return command.entry->modified > 0; };
        const bool hasDates = ranges::any_of(commands_, isDated);
        for (const NinjaCommand& command : commands_) {
            const bool isOfThisBuild = isOneBuild_ && command.isOfMainBuild && isDated(command) == hasDates;
            if (isNeeded[command.build->outputs.front()] || isOfThisBuild)
                kept.push_back(command);
            else
                others.add(command.entry->output);
        }
        if (kept.empty()) return;
        commands_ = std::move(kept);
        if (others.count() > 0) findDependencies();  // they lead through the commands that are left out
        draft_.tellDropped(
            others, Text("%1 %plural{command is|commands are}1 left out, as the default targets do not need %plural{it|them}1"));
    }

    void addTask(const NinjaCommand& command) {
        const NinjaManifest::Build* build = command.build;
        const std::string name = names_.take(build != nullptr ? std::string(manifest_.files.idOf(build->outputs.front()))
                                                              : canonicalNinjaPath(command.entry->output));
        const std::string kind = build != nullptr ? build->rule : "*" + std::filesystem::path(name).extension().string();
        // CMake and Meson have one rule for all commands that a project adds, which have nothing in common.
        const bool isUnique = kind == "*" || kind.starts_with("CUSTOM_COMMAND");
        draft_.addTask({.name = name,
                        .kind = isUnique ? name : kind,
                        .runtime = command.entry->end - command.entry->start,
                        .work = {},
                        .cores = {}});
    }

    void addDependencies() {
        taskOfFile_.resize(manifest_.files.size(), StepGraph::kNone);
        for (std::uint32_t task = 0; task < commands_.size(); ++task) taskOfFile_[commands_[task].build->outputs.front()] = task;
        for (std::uint32_t task = 0; task < commands_.size(); ++task)
            for (const std::uint32_t file : commands_[task].parents) draft_.addEdge(taskOfFile_[file], task);
    }

    // Of the ready commands, Ninja takes the first in the build file; with `byChains`, the first of those that begin the longest
    // chain of commands (EdgePriorityLess in its src/graph.h). The recorded starts do not tell this order, as they also show how
    // long commands waited for inputs and pools. But a command that was passed over while it could start goes behind those that
    // passed it, so that the replay follows the record where Ninja knew more, such as the dependencies of a dyndep file.
    [[nodiscard]] std::vector<std::uint32_t> preferredOrder(bool byChains) const {
        using Rank = std::pair<std::int64_t, const NinjaManifest::Build*>;  // the least goes first
        std::vector<Rank> ranks(commands_.size());
        for (std::size_t task = commands_.size(); byChains && task-- > 0;)
            for (const std::uint32_t file : commands_[task].parents)
                ranks[taskOfFile_[file]].first = std::min(ranks[taskOfFile_[file]].first, ranks[task].first - 1);
        // Earlier starts, each of which has a greater rank than all later ones. The pool "" stands for all commands.
        std::map<std::string_view, std::vector<std::pair<double, Rank>>> starts;
        std::map<std::string_view, std::set<double>> endsOfPool;
        std::vector<std::uint32_t> order;
        for (std::uint32_t task = 0, earlier = 0; task < commands_.size(); ++task) {
            const NinjaCommand& command = commands_[task];
            for (; commands_[earlier].entry->start < command.entry->start; ++earlier)
                for (auto* own : {&starts[""], &starts[commands_[earlier].build->pool]}) {
                    while (!own->empty() && own->back().second <= ranks[earlier]) own->pop_back();
                    own->emplace_back(commands_[earlier].entry->start, ranks[earlier]);
                }
            ranks[task].second = command.build;
            double ready = 0;
            const auto goBehind = [&](const std::vector<std::pair<double, Rank>>& others) {
                const auto first = std::ranges::lower_bound(others, ready, {}, &std::pair<double, Rank>::first);
                if (first != others.end()) ranks[task] = std::max(ranks[task], first->second);
            };
            for (const std::uint32_t file : command.parents) ready = std::max(ready, commands_[taskOfFile_[file]].entry->end);
            if (const std::string_view pool = command.build->pool; !pool.empty()) {
                goBehind(starts[pool]);
                std::set<double>& ends = endsOfPool[pool];
                if (const auto later = ends.upper_bound(command.entry->start); later != ends.begin())
                    ready = std::max(ready, *std::prev(later));
                ends.insert(command.entry->end);
            }
            goBehind(starts[""]);
            order.push_back(task);
        }
        stableSort(order, [&](std::uint32_t a, std::uint32_t b) { return ranks[a] < ranks[b]; });
        return order;
    }

    void replay(bool lacksManifest, bool byChains) {
        ToolRun run{.readsDependencies = true, .workersOption = "ninja -j"};
        if (!lacksManifest && isOneBuild_) run.preference = preferredOrder(byChains);
        for (const auto& [name, depth] : manifest_.poolDepths) {
            TaskPool pool{name, depth};
            for (std::uint32_t task = 0; task < commands_.size() && !lacksManifest; ++task)
                if (commands_[task].build->pool == name) pool.tasks.emplace_back(task, 1);
            if (depth > 0 && pool.tasks.size() > depth) run.pools.push_back(std::move(pool));
        }
        if (lacksManifest) run.missingDependencies = Text("build.ninja beside the log would state them");
        std::vector<WeightedInterval> busy;
        for (std::uint32_t task = 0; task < commands_.size(); ++task) {
            const NinjaEntry& entry = *commands_[task].entry;
            if (isOneBuild_) draft_.record(task, {.start = entry.start, .finish = entry.end});
            if (commands_[task].isOfMainBuild) busy.push_back({entry.start, entry.end});
        }
        if (!isOneBuild_)
            draft_.tellAssumed(
                Message("the log is of several builds, so it has no recorded time; the last time of each command counts, and "
                        "their order may differ from a clean build's"));
        run.workers = static_cast<std::uint32_t>(greatestOverlap(busy).weight);
        run.assumesWorkers = !isOneBuild_;
        draft_.replayAs(std::move(run));
    }

    WorkloadDraft& draft_;
    std::vector<NinjaEntry> entries_;  // in the order of the lines
    NinjaManifest manifest_;
    std::vector<NinjaCommand> commands_;     // in the end by task
    std::vector<std::uint32_t> taskOfFile_;  // by the first output of a command
    UniqueNames names_;
    bool isOneBuild_ = true;
};

Status importNinjaLog(std::string_view content, WorkloadDraft& draft) { return NinjaLogReader(draft).read(content); }

}  // namespace

const WorkloadImporter kNinjaImporter{
    .name = "Ninja log",
    .recognises = [](std::string_view content) { return withoutLeadingBlanks(content).starts_with("# ninja log v"); },
    .parse = byDraft<importNinjaLog>,
    .recordsRun = true};

}  // namespace loom
