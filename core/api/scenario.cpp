#include "core/include/clusterloom/scenario.h"
#include "core/api/own_program.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "core/api/access.h"
#include "core/api/guarded.h"
#include "core/api/own_scheduler.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/cluster/named_platform.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/json_document.h"
#include "core/scenario/own_system.h"
#include "core/scenario/replace_key.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/setting_text.h"
#include "core/scenario/variation.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/named_files.h"
#include "core/schedule/own_schedulers.h"

namespace clusterloom {

struct Scenario::State {
    State() = default;
    State(const State& other)
        : file(other.file), faults(other.faults), source(other.source), changes(other.changes), namedInText(other.namedInText) {
        const std::lock_guard lock(other.mutex);
        imports = other.imports;
        resolved = other.resolved;
        isCurrent = other.isCurrent;
    }

    loom::ScenarioFile file;
    std::map<std::string, Error, std::less<>> faults;  // by key: the error in the value that it was last given
    std::string source;                                // path of the file that it was read from; empty: none
    std::vector<loom::Setting> changes;                // see ScenarioHistory
    loom::NamedKeys namedInText;                       // the text is that of `source`, or the one given to parse()

    // Records that `path` is set to `value`.
    void change(std::string_view path, std::string_view value) {
        constexpr std::size_t kLongestValue = 1000;
        isCurrent = false;
        faults.erase(std::string(path));
        if (path != loom::kFailPath && path != loom::kLimitsPath)
            std::erase_if(changes, [&](const loom::Setting& each) { return each.path == path; });
        changes.push_back({std::string(path), std::string(value.empty() || value.size() > kLongestValue ? "..." : value)});
    }
    // Whether `key` was set after the file was read.
    [[nodiscard]] bool changed(std::string_view key) const {
        return std::ranges::any_of(changes, [&](const loom::Setting& each) { return loom::topKeyOf(each.path) == key; });
    }
    [[nodiscard]] loom::NamedKeys named() const {
        return {namedInText.platform || changed("platform") || changed("cluster"), namedInText.scheduler || changed("scheduler"),
                namedInText.isScenario};
    }
    // Adds the file's name to the error, unless a later change may have caused it.
    [[nodiscard]] Error placed(const loom::Error& error) const {
        const std::string key = error.place.substr(0, error.place.find_first_of(".[, "));
        const bool isOwn = changed(key) || changed("workload") || changed("workloads") || changed("platform");
        return errorOf(isOwn ? error : error.in(source));
    }

    mutable std::mutex mutex;                            // guards what follows
    mutable std::shared_ptr<loom::ImportCache> imports;  // of reading `source`; once it is resolved, kept for a log of jobs only
    mutable loom::ScenarioPtr resolved;  // the last one built; its graph and platform are taken over where they stay the same
    mutable bool isCurrent = false;      // `resolved` matches `file`
};

namespace {

// Stores the parsed `text` in `into`, the file's member for `key`, or remembers the error.
template <class State, class Value, class Source>
void take(State& state, const char* key, std::string_view text, loom::Result<Value> read, Source& into) {
    state.change(key, text);
    if (read)
        into = std::move(*read);
    else
        state.faults.emplace(key, Error{{}, read.error().place.empty() ? key : read.error().place, read.error().cause.english()});
}

template <class State, class Value>
void takeWorkload(State& state, std::string_view text, loom::Result<Value> read) {
    loom::ScenarioFile before;
    before.workload = std::move(state.file.workload);
    before.system = state.file.system;
    before.baseFolder = state.file.baseFolder;
    take(state, "workload", text, std::move(read), state.file.workload);
    if (state.faults.contains("workload")) {
        state.file.workload = std::move(before.workload);
        return;
    }
    state.file.workloads.clear();
    if (!state.changed("platform")) before.platform = state.file.platform;
    loom::followWorkload(state.file, before);
    state.namedInText.platform = state.namedInText.platform && state.file.platform == before.platform;
}

template <class State, class Value>
void takePlatform(State& state, std::string_view text, loom::Result<Value> read) {
    const loom::PlatformSource before = state.file.platform;
    take(state, "platform", text, std::move(read), state.file.platform);
    loom::followPlatform(state.file, before);
}

}  // namespace

Scenario::Scenario() : state_(std::make_unique<State>()) {}
Scenario::~Scenario() = default;
Scenario::Scenario(const Scenario& other) : state_(std::make_unique<State>(*other.state_)) {}
Scenario::Scenario(Scenario&& other) noexcept = default;
Scenario& Scenario::operator=(const Scenario& other) {
    if (this != &other) state_ = std::make_unique<State>(*other.state_);
    return *this;
}
Scenario& Scenario::operator=(Scenario&& other) noexcept = default;

Result<Scenario> Scenario::read(const std::string& path) {
    return guarded(path, [&]() -> Result<Scenario> {
        Scenario scenario;
        loom::ImportCache& imports = *(scenario.state_->imports = std::make_shared<loom::ImportCache>());
        loom::Result<loom::ScenarioFile> file = loom::loadScenarioFile(path, &imports, &scenario.state_->namedInText);
        if (!file) return errorOf(file.error().in(path));
        if (!file->system && loom::isWorkloadAlone(*file, path)) loom::replayAsJobLog(*file, {}, imports);
        scenario.state_->file = std::move(*file);
        scenario.state_->source = path;
        return scenario;
    });
}

Result<Scenario> Scenario::parse(std::string_view json, const std::string& folder) {
    return guarded({}, [&]() -> Result<Scenario> {
        loom::Result<loom::ScenarioFile> file = loom::parseScenario(json, {});
        if (!file) return errorOf(file.error());
        Scenario scenario;
        scenario.state_->file = std::move(*file);
        scenario.state_->file.baseFolder = folder;
        scenario.state_->namedInText = loom::keysNamedIn(json);
        loom::settleNetwork(scenario.state_->file, json);
        if (std::holds_alternative<loom::FileReference>(scenario.state_->file.workload))
            loom::followWorkloadFile(scenario.state_->file, json);
        return scenario;
    });
}

Result<Scenario> Scenario::protocol(std::string_view text, const std::string& source) {
    const loom::Result<loom::Spec> run = loom::parseSpec(text);
    loom::Result<loom::ScenarioFile> file = run ? loom::protocolScenario({{}, *run, {}, {}, 0, source}) : run.error();
    if (!file) return errorOf(file.error());
    Scenario scenario;
    scenario.state_->file = std::move(*file);
    return scenario;
}

bool Scenario::namesProtocol(std::string_view text) { return loom::namesProtocol(text); }

Scenario& Scenario::setWorkload(std::string_view text) {
    takeWorkload(*state_, text, loom::parseWorkloadSource(text));
    return *this;
}

Scenario& Scenario::setPlatform(std::string_view text) {
    takePlatform(*state_, text, loom::parsePlatformSource(text));
    return *this;
}

Scenario& Scenario::setWorkload(const Workload& workload) {
    takeWorkload(*state_, {}, inlineForm(workload));
    return *this;
}

Scenario& Scenario::setPlatform(const Platform& platform) {
    takePlatform(*state_, {}, inlineForm(platform));
    return *this;
}

Scenario& Scenario::setScheduler(std::string_view text) {
    take(*state_, "scheduler", text, loom::parseSpec(text), state_->file.scheduler);
    if (!state_->faults.contains("scheduler")) loom::useScheduler(state_->file, state_->file.scheduler);
    return *this;
}

Scenario& Scenario::addScheduler(std::string_view name, SchedulerMaker make) {
    const loom::Spec spec{std::string(loom::kOwnSchedulerPrefix) + std::string(name), {}};
    state_->isCurrent = false;
    if (const auto read = loom::parseSpec(spec.name); name.empty() || name.find_first_of(",=") != std::string_view::npos ||
                                                      !read || *read != spec || !loom::namesOwnScheduler(spec)) {
        state_->faults.emplace(spec.name,
                               Error{{}, "scheduler", "'" + std::string(name) + "' cannot be the name of a scheduler"});
        return *this;
    }
    loom::OwnSchedulers own = state_->file.ownSchedulers ? *state_->file.ownSchedulers : loom::OwnSchedulers{};
    own.makers[spec.name] = [make = std::move(make)](const loom::Spec& named) { return schedulerFrom(make, named); };
    state_->file.ownSchedulers = std::make_shared<const loom::OwnSchedulers>(std::move(own));
    return *this;
}

Scenario& Scenario::addMetric(std::string_view name, MetricOfRun measure) {
    state_->isCurrent = false;
    loom::OwnSchedulers own = state_->file.ownSchedulers ? *state_->file.ownSchedulers : loom::OwnSchedulers{};
    own.metrics[std::string(loom::kOwnSchedulerPrefix).append(name)] =
        [measure = std::move(measure)](const loom::Run& run) -> loom::Result<double> {
        try {
            return measure(RunAccess::made(std::make_shared<const loom::Run>(run)));
        } catch (const std::exception& thrown) {
            return loom::failure("the metric threw an exception: %1", {thrown.what()});
        }
    };
    state_->file.ownSchedulers = std::make_shared<const loom::OwnSchedulers>(std::move(own));
    return *this;
}

Scenario& Scenario::addProgram(std::string_view name, const ProgramMaker& make) {
    state_->isCurrent = false;
    for (loom::ProgramSpec& spec : state_->file.programs) {
        if (spec.run.name != std::string(loom::kOwnSchedulerPrefix).append(name)) continue;
        // A wrong declaration is reported when the scenario is used.
        if (const auto declared = loom::programOf(spec, {})) spec.own = programFrom(**declared, make);
    }
    return *this;
}

Scenario& Scenario::setSystem(std::string_view text) {
    loom::Spec system;
    take(*state_, "system", text, loom::parseSpec(text), system);
    if (!state_->faults.contains("system")) loom::useSystem(state_->file, system);
    return *this;
}

Scenario& Scenario::setNetwork(std::string_view text) {
    take(*state_, "network", text, loom::parseSpec(text), state_->file.network);
    loom::useNetwork(state_->file, state_->file.network);
    return *this;
}

Scenario& Scenario::setSeed(std::uint64_t seed) {
    state_->change("seed", std::to_string(seed));
    state_->file.seed = seed;
    return *this;
}

Scenario& Scenario::set(std::string_view key, std::string_view json) {
    state_->change(key, json);
    if (const loom::Status replaced = loom::replaceKey(state_->file, key, json); !replaced)
        state_->faults.emplace(key, errorOf(replaced.error()));
    return *this;
}

Scenario& Scenario::setPaths(const std::vector<std::pair<std::string, std::string>>& values) {
    std::vector<loom::Setting> settings;
    settings.reserve(values.size());
    for (const auto& [path, value] : values) settings.push_back({path, value});
    const auto sets = [&](std::string_view key) {
        return std::ranges::any_of(settings, [&](const loom::Setting& each) { return loom::topKeyOf(each.path) == key; });
    };
    loom::ScenarioFile before = state_->file;
    if (state_->named().platform) loom::pinNamedPlatform(before);
    loom::Result<loom::ScenarioFile> changed = loom::ScenarioVariation(before).with(settings);
    if (!changed) {
        state_->faults.emplace(changed.error().text(), errorOf(changed.error()));
        return *this;
    }
    // A platform that the user named is kept, even if a new job or system has its own default.
    const bool keepsPlatform = state_->changed("platform") || before.platform != state_->file.platform;
    if (keepsPlatform && !sets("platform") && !sets("cluster")) changed->platform = state_->file.platform;
    if (state_->changed("network") && !sets("network")) changed->network = state_->file.network;
    state_->file = std::move(*changed);
    for (const loom::Setting& each : settings) state_->change(each.path, each.value);
    return *this;
}

std::string Scenario::folder() const { return state_->file.baseFolder; }

std::vector<std::string> Scenario::files() const {
    std::vector<std::string> paths;
    const std::lock_guard lock(state_->mutex);
    for (loom::NamedFile& named : state_->isCurrent ? loom::namedFiles(*state_->resolved) : loom::namedFiles(state_->file))
        paths.push_back(std::move(named.path));
    return paths;
}

std::string Scenario::json() const { return loom::formatScenario(state_->file); }

std::optional<Error> Scenario::write(const std::string& path) const {
    if (!state_->faults.empty()) return state_->faults.begin()->second;
    return guarded(path, [&]() -> std::optional<Error> {
        loom::Status written = loom::checkReplacesNone(path, loom::namedFiles(state_->file));
        if (written) written = loom::saveScenarioFile(state_->file, path);
        return written ? std::nullopt : std::optional(errorOf(written.error()));
    });
}

std::optional<Error> Scenario::check() const {
    const Result<loom::ScenarioPtr> resolved = ScenarioAccess::resolved(*this);
    return resolved ? std::nullopt : std::optional(resolved.error());
}

Scenario ScenarioAccess::made(loom::ScenarioFile file) {
    Scenario scenario;
    scenario.state_->file = std::move(file);
    scenario.state_->namedInText.scheduler = true;
    return scenario;
}

Result<ScenarioHistory> ScenarioAccess::history(const Scenario& scenario) {
    const Scenario::State& state = *scenario.state_;
    if (!state.faults.empty()) return state.faults.begin()->second;
    const std::lock_guard lock(state.mutex);
    return ScenarioHistory{state.file, state.source, state.changes, state.named(), state.imports};
}

Result<loom::ScenarioPtr> ScenarioAccess::resolved(const Scenario& scenario) {
    const Scenario::State& state = *scenario.state_;
    if (!state.faults.empty()) return state.faults.begin()->second;
    return guarded({}, [&]() -> Result<loom::ScenarioPtr> {
        const std::lock_guard lock(state.mutex);
        if (state.isCurrent) return state.resolved;
        const std::shared_ptr<loom::ImportCache> imports = std::exchange(state.imports, nullptr);
        loom::Result<loom::ScenarioPtr> built = state.resolved ? loom::resolveScenario(state.file, *state.resolved)
                                                : imports      ? loom::resolveScenario(state.file, nullptr, *imports)
                                                               : loom::resolveScenario(state.file);
        if (!built) return state.placed(built.error());
        if ((*built)->recorded && (*built)->report.cluster) state.imports = imports;  // it keeps the fitted policy
        state.resolved = *built;
        state.isCurrent = true;
        return state.resolved;
    });
}

}  // namespace clusterloom
