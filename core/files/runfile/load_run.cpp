#include <charconv>
#include <cmath>
#include <memory>
#include <optional>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/io/archive/run_file_open.h"
#include "core/base/file.h"
#include "core/io/archive/run_schema.h"
#include "core/scenario/cluster/default_network.h"
#include "core/systems/system_figures.h"
#include "core/files/runfile/restore_run.h"
#include "core/files/runfile/run_file.h"
#include "core/files/runfile/run_file_messages.h"
#include "core/files/runfile/run_file_parts.h"
#include "core/files/runfile/run_file_records.h"
#include "core/files/runfile/run_file_rows.h"
#include "core/files/runfile/run_input_files.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/former_gpu_memory.h"
#include "core/results/trace/words.h"

namespace loom {

namespace {

constexpr std::size_t kMostMeta = 64;
constexpr std::size_t kMostWarnings = 100'000;

std::optional<std::string> metaOf(const RunParts& parts, std::string_view wanted) {
    for (const auto& [key, value] : parts.meta)
        if (key == wanted) return value;
    return std::nullopt;
}

// Evaluations ascend and makespans fall, as in the search; each row's bound is the one of the whole search.
Status readIncumbents(SqliteFile& file, RunParts& parts) {
    const std::string bound = metaOf(parts, "searchBound").value_or("");
    return eachRow(file, "incumbents", "SELECT evaluations, makespan, bound FROM incumbents ORDER BY id", Record::kNone,
                   [&](const SqliteStatement& row) {
                       const auto spent = row.integerAt(0), makespan = row.integerAt(1), least = row.integerAt(2);
                       if (!spent || !makespan || !least || *spent < 0 || *makespan < 0 || std::to_string(*least) != bound)
                           return false;
                       const SearchReport::Incumbent found{static_cast<std::uint64_t>(*spent), Time::fromNanoseconds(*makespan)};
                       if (!parts.incumbents.empty()) {
                           const SearchReport::Incumbent& last = parts.incumbents.back();
                           if (found.evaluations < last.evaluations || found.makespan >= last.makespan) return false;
                       }
                       parts.incumbents.push_back(found);
                       return true;
                   });
}

Result<RunParts> readParts(SqliteFile& file, std::uint32_t version) {
    RunParts parts;
    std::string stored;
    Status status = eachRow(file, "meta", "SELECT key, value FROM meta ORDER BY key", kMostMeta, [&](const SqliteStatement& row) {
        const auto key = row.textAt(0), value = row.textAt(1);
        if (!key || !value) return false;
        if (*key == "checksum")
            stored = *value;
        else
            parts.meta.emplace_back(*key, *value);
        return true;
    });
    if (status)
        status = eachRow(file, "scenario", "SELECT json FROM scenario", 1, [&](const SqliteStatement& row) {
            parts.scenario = row.textAt(0).value_or("");
            return !parts.scenario.empty();
        });
    if (status)
        status =
            eachRow(file, "warnings", "SELECT text FROM warnings ORDER BY id", kMostWarnings, [&](const SqliteStatement& row) {
                parts.warnings.push_back(Message::stored(row.textAt(0).value_or("")));
                return row.textAt(0).has_value();
            });
    if (status)
        status = eachRow(
            file, "plan", "SELECT task, node, start, finish FROM plan ORDER BY id", Record::kNone,
            [&](const SqliteStatement& row) {
                const auto task = row.integerAt(0), node = row.integerAt(1), start = row.integerAt(2), finish = row.integerAt(3);
                if (!isId(task) || !isId(node) || !start || !finish || *start < 0 || *finish < 0) return false;
                parts.plan.push_back({TaskId(static_cast<std::uint32_t>(*task)), NodeId(static_cast<std::uint32_t>(*node)),
                                      Time::fromNanoseconds(*start), Time::fromNanoseconds(*finish)});
                return true;
            });
    if (status && version >= 3) status = readIncumbents(file, parts);
    if (!status) return status.error();
    if (checksum(parts) != stored) return failure("has been changed: its checksum does not match");
    return parts;
}

template <class Number>
Result<Number> numberOf(const RunParts& parts, const char* key) {
    const std::string text = metaOf(parts, key).value_or("");
    Number value{};
    const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), value);
    const bool sound = problem == std::errc() && end == text.data() + text.size() && std::isfinite(static_cast<double>(value)) &&
                       !(value < Number{});
    if (!sound) return failureAt(std::string("meta ") + key, "is not a number");
    return value;
}

Result<ScenarioFile> scenarioFileOf(const RunParts& parts, const std::string& path) {
    Result<ScenarioFile> file = parseScenario(parts.scenario, "");
    if (!file) return file;
    if (const Status found = findInputFiles(*file, path); !found) return found.error();
    file->baseFolder = folderOf(path);
    useNetwork(*file, file->network);
    return file;
}

// What this version makes of the scenario, if that is what the run had; else null.
std::shared_ptr<Scenario> unchanged(const ScenarioPtr& present, const RunParts& parts) {
    if (present == nullptr || workloadHash(*present->graph) != metaOf(parts, "workloadHash")) return nullptr;
    auto scenario = std::make_shared<Scenario>(*present);
    if (platformHash(*scenario->platform) == metaOf(parts, "platformHash")) return scenario;
    // A run from before nodes were left out may have used them all, and is shown as it was.
    Result<Platform> whole = resolvePlatform(scenario->file.platform, scenario->file.baseFolder, scenario->file.seed);
    if (!whole || platformHash(*whole) != metaOf(parts, "platformHash")) return nullptr;
    if (!whole->shareCores(multiprogrammingDegree(scenario->file.compute))) return nullptr;
    scenario->platform = std::make_shared<const Platform>(std::move(*whole));
    return scenario;
}

// Scenario and records. The input files of a run may be read differently than when it was saved; it opens nevertheless.
Result<RestoredRun> readScenarioAndRecords(OpenedRun& opened, const RunParts& parts, const std::string& path) {
    Result<ScenarioFile> file = scenarioFileOf(parts, path);
    if (!file) return file.error();
    if (const std::optional<std::string> revision = metaOf(parts, kGpuMemoryKey); revision == "2")
        file->modelRevision = ModelRevision::reportedMemory;
    else if (!revision && dependsOnGpuMemory(*file))
        file->modelRevision = ModelRevision::dataSheetMemory;
    else if (!metaOf(parts, kModelRevisionKey))
        file->modelRevision = ModelRevision::version18;
    else if (metaOf(parts, kModelRevisionKey) == "4")
        file->modelRevision = ModelRevision::wholeCores;
    else if (metaOf(parts, kModelRevisionKey) == "5")
        file->modelRevision = ModelRevision::version19;
    else if (metaOf(parts, kModelRevisionKey) == "6")
        file->modelRevision = ModelRevision::version110;
    const Result<std::uint64_t> count = numberOf<std::uint64_t>(parts, "records");
    if (!count) return count.error();
    if (*count == 0) return failureAt("meta records", "a saved run has records");
    const Result<ScenarioPtr> present = resolveScenario(*file);
    if (!present && !linksAllFeatures()) return present.error();  // the complete program may read its input files
    RestoredRun run{unchanged(present ? *present : nullptr, parts), nullptr};
    Messages restored;
    if (run.scenario != nullptr) {
        Result<std::shared_ptr<Trace>> trace = readRecords(opened.file, opened.version, boundsOf(*run.scenario), *count);
        if (!trace) return trace.error();
        run.trace = std::move(*trace);
    } else {
        Result<RestoredRun> former =
            restoreRun(opened, {path, std::move(*file), present ? *present : nullptr, metaOf(parts, "workloadHash").value_or(""),
                                metaOf(parts, "platformHash").value_or(""), *count,
                                metaOf(parts, "world") == "real" ? WorldKind::real : WorldKind::simulated});
        if (!former)
            return failure("cannot be restored, and this version makes something else of its scenario: %1",
                           {former.error().message()});
        run = std::move(*former);
        restored = std::move(run.scenario->warnings);
        classifyWork(*run.scenario);
    }
    run.scenario->warnings = parts.warnings;
    for (Message& warning : restored)  // a restored run that was saved again has it already
        if (ranges::find(parts.warnings, warning) == parts.warnings.end())
            run.scenario->warnings.push_back(std::move(warning));
    if (!metaOf(parts, "recordedMakespan")) return run;
    const Result<double> makespan = numberOf<double>(parts, "recordedMakespan");
    if (!makespan) return makespan.error();
    run.scenario->recordedMakespan = *makespan;
    return run;
}

Status checkPlan(const std::vector<Placement>& plan, const Scenario& scenario) {
    std::size_t most = scenario.graph->taskCount();
    for (std::size_t t = 0; t < scenario.graph->taskCount() && !scenario.graph->distinctTerms().empty(); ++t)
        most += scenario.graph->terms(TaskId(t)).parts - 1;  // one row for each part
    if (plan.size() > most) return failure("its plan has more rows than there are tasks");
    for (const Placement& p : plan)
        if (p.task.index() >= scenario.graph->taskCount() || p.node.index() >= scenario.platform->nodeCount())
            return failure("its plan names a task or node that does not exist");
    return Done{};
}

Status readMeta(const RunParts& parts, Run& run) {
    const std::string world = metaOf(parts, "world").value_or("");
    if (world != "simulated" && world != "real") return failureAt("meta world", "is neither simulated nor real");
    run.world = world == "real" ? WorldKind::real : WorldKind::simulated;
    run.outcome = static_cast<Outcome>((*run.trace)[run.trace->size() - 1].subject);  // checked with the records
    if (metaOf(parts, "outcome") != outcomeWord(run.outcome))
        return failureAt("meta outcome", "is not what the last record says");
    run.failure = Message::stored(metaOf(parts, "failure").value_or(""));
    run.savedBy = metaOf(parts, "version").value_or("");
    const Result<double> wall = numberOf<double>(parts, "wallSeconds");
    if (!wall) return wall.error();
    run.wallSeconds = *wall;
    for (const auto& [key, member] : {std::pair("baselineMakespan", &run.baselineMakespan), {"baselineCost", &run.baselineCost}}) {
        if (!metaOf(parts, key)) continue;
        const Result<double> value = numberOf<double>(parts, key);
        if (!value) return value.error();
        *member = *value;
    }
    if (run.world != WorldKind::real || !metaOf(parts, "aloneSeconds")) return Done{};
    const Result<double> alone = numberOf<double>(parts, "aloneSeconds");
    if (!alone) return alone.error();
    run.cpuSeconds = *alone;
    return Done{};
}

// How the plan was found, where the scheduler searched. A format without incumbents has none of it.
Status readSearch(RunParts& parts, Run& run) {
    if (!metaOf(parts, "searchEvaluations")) return Done{};
    const Result<std::uint64_t> evaluations = numberOf<std::uint64_t>(parts, "searchEvaluations");
    if (!evaluations) return evaluations.error();
    const Result<std::int64_t> bound = numberOf<std::int64_t>(parts, "searchBound");
    if (!bound) return bound.error();
    run.search = SearchReport{std::move(parts.incumbents), *evaluations, Time::fromNanoseconds(*bound)};
    return Done{};
}

Result<RunPtr> readRun(const std::string& path) {
    Result<OpenedRun> opened = openRunFile(path, Seal::checked);
    if (!opened) return opened.error();
    Result<RunParts> parts = readParts(opened->file, opened->version);
    if (!parts) return parts.error();
    auto run = std::make_shared<Run>();
    Result<RestoredRun> read = readScenarioAndRecords(*opened, *parts, path);
    if (!read) return read.error();
    run->scenario = std::move(read->scenario);
    run->trace = std::move(read->trace);
    if (const Status status = checkPlan(parts->plan, *run->scenario); !status) return status.error();
    if (fingerprint(*run->trace) != metaOf(*parts, "fingerprint"))
        return failure("has been changed: the records' fingerprint differs");
    if (const Status status = readMeta(*parts, *run); !status) return status.error();
    if (run->scenario->population != nullptr) {
        Result<std::shared_ptr<MessageLog>> messages = readMessages(opened->file, opened->version);
        if (!messages) return messages.error();
        run->messages = std::move(*messages);
    }
    callEach(coreFeatures(), &CoreFeature::completeLoadedRun, *run);
    if (const SystemPlan* system = run->scenario->system.get())
        run->systemFigures = systemFigures(*system, systemTotals(*system, *run->trace));
    if (const Status status = readSearch(*parts, *run); !status) return status.error();
    run->plan = std::move(parts->plan);
    run->totals.lastCommit = lastCommitIn(*run->trace);  // files hold no totals
    return RunPtr(std::move(run));
}

}  // namespace

Result<ScenarioFile> loadRunScenario(const std::string& path) {
    Result<OpenedRun> opened = openRunFile(path, Seal::checked);
    if (!opened) return opened.error().in(path);
    const Result<RunParts> parts = readParts(opened->file, opened->version);
    if (!parts) return parts.error().in(path);
    Result<ScenarioFile> file = scenarioFileOf(*parts, path);
    if (!file) return file.error().in(path);
    return file;
}

Result<RunPtr> loadRun(const std::string& path) {
    Result<RunPtr> run = readRun(path);
    if (!run) return run.error().in(path);
    return run;
}

}  // namespace loom
