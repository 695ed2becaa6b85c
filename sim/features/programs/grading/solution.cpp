#include "sim/features/programs/grading/solution.h"

#include <algorithm>
#include <fstream>

#include "core/base/os/process.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/features/programs/scenario/search_settings.h"
#include "sim/features/programs/external/external_run.h"
#include "sim/features/programs/external/python_class.h"
#include "sim/features/programs/external/timed_process.h"

namespace loom {

namespace {

bool needsSimulation(const SearchSettings& search) {
    const auto needs = [](const auto& each) {
        return !each.aims.empty() || (each.faults && ranges::count(*each.faults, kClockFaultKind) > 0);
    };
    return needs(search) || ranges::any_of(search.tests, needs);
}

// A trial of an external program takes its simulated time in real seconds.
constexpr std::uint32_t kExternalTrials = 3;

// Downloads lose the permission to execute, so the content decides.
bool beginsLikeProgram(const std::string& path) {
    std::string start(4, ' ');
    std::ifstream(path).read(start.data(), 4);
    return start.starts_with("#!") || start == "\177ELF";
}

// A repeated upload or download is called "NAME-1" or "NAME (1)", and may be the newer one.
bool isVersionOf(const std::filesystem::path& name, const std::filesystem::path& original) {
    const std::string stem = name.stem(), start = original.stem();
    return stem.starts_with(start) && stem.find_first_not_of(" -()0123456789", start.size()) == std::string::npos;
}

// The best comes first.
enum class SolutionRank : std::uint8_t {
    namedLua,
    lua,
    namedProgram,
    program,
    importable,
    packed,
    unchanged,
    handout,
    executable,
    none
};

SolutionRank rankOfFile(const std::filesystem::path& name, const std::string& path, const Scenario& assignment,
                        const ProgramScript& skeleton, const GradingOptions& options) {
    using enum SolutionRank;
    const std::string file = name.filename(), ending = lowerCase(name.extension().string());
    if (ending == ".lua" || ending == ".py") {
        Result<std::string> source = readLuaSource({}, path, {});
        if (source && skeleton.source.find('\r') == std::string::npos) std::erase(*source, '\r');
        if (source && *source == skeleton.source) return unchanged;
        if (source && ranges::any_of(options.handouts, [&](const EmbeddedFile& each) { return each.text == *source; }))
            return handout;
    }
    if (ending == ".lua") {
        if (file == skeleton.fileName) return namedLua;
        for (const ProgramInstance& each : assignment.population->programs)
            if (file == each.invariantFile || (each.program->script != nullptr && file == each.program->script->fileName))
                return none;
        return isVersionOf(name, skeleton.fileName) ? namedLua : lua;
    }
    for (const char* wrapped : {".zip", ".tar", ".gz", ".tgz", ".7z", ".rar", ".lua.txt", ".py.txt"})
        if (lowerCase(file).ends_with(wrapped)) return packed;
    const bool starts = beginsLikeProgram(path);
    if (!starts && ending != ".py") return (ending.empty() || ending == ".sh") && isExecutableFile(path) ? executable : none;
    if (isVersionOf(name, "main") || name.stem().string().starts_with(std::filesystem::path(skeleton.fileName).stem().string()))
        return namedProgram;
    return starts ? program : importable;
}

// Of files with the same rank, the one in the outermost folder is taken.
Result<std::string> nameOfSolution(const Submission& submission, const Scenario& assignment, const ProgramScript& skeleton,
                                   const GradingOptions& options) {
    std::map<std::pair<SolutionRank, std::ptrdiff_t>, std::vector<std::string>> ranked;
    for (const auto& [name, path] : submission.files)
        if (const SolutionRank rank = rankOfFile(name, path, assignment, skeleton, options); rank != SolutionRank::none)
            ranked[{rank, ranges::count(name, '/')}].push_back(name);
    if (ranked.empty()) return failure("no program such as '%1' was handed in", {skeleton.fileName});
    std::vector<std::string> best = ranked.begin()->second;
    if (ranked.begin()->first.first == SolutionRank::packed)
        return failure("no program such as '%1' was handed in; '%2' must be %select{unpacked|saved without the ending .txt}3",
                       {skeleton.fileName, best.front(), lowerCase(best.front()).ends_with(".txt")});
    // A file with the skeleton's name in a subfolder may be the solution or an old copy.
    for (const auto& [place, names] : ranked)
        if (place.first == SolutionRank::lua && place.second < ranked.begin()->first.second) best.push_back(names.front());
    if (best.size() > 1) return failure("both '%1' and '%2' could be the solution", {best[0], best[1]});
    return best.front();
}

}  // namespace

Status SubmittedProgram::open(const Submission& submission, const Scenario& assignment, const GradingOptions& options) {
    const ProgramInstance& skeleton = assignment.population->programs[skeleton_];
    const Result<std::string> name = nameOfSolution(submission, assignment, *skeleton.program->script, options);
    if (!name) return name.error();
    name_ = *name;
    path_ = submission.files.at(name_);
    if (lowerCase(name_).ends_with(".lua")) return Done{};
    if (!options.runsExternal) return failure("this is not a Lua file%hint{; only --exec starts other programs}");

    const bool isPython = lowerCase(name_).ends_with(".py"), isExecutable = isExecutableFile(path_);
    const Result<std::string> source = isPython ? readLuaSource({}, path_, {}) : std::string();
    if (!source) return source.error();
    kind_ = importsClusterloom(*source) ? Kind::pythonClass : Kind::external;
    if (kind_ == Kind::external && !skeleton.invariantFile.empty())
        return failure("an external program shows no variables for the assignment's invariants");
    if (kind_ == Kind::external && needsSimulation(assignment.file.of<SearchSettings>()))
        return failure("the assignment's aims and clock faults cannot reach an external program");
    if (submission.root.empty() || (!isPython && !isExecutable))
        if (Status copied = copyFiles(submission); !copied) return copied;
    launcher_ = options.sandbox;
    const std::string& root = copy_.path().empty() ? submission.root : copy_.path();
    for (std::string& word : launcher_)
        for (std::size_t at = 0; (at = word.find("{}", at)) != std::string::npos; at += root.size()) word.replace(at, 2, root);

    // A missing interpreter or a wrong sandbox must not cost the student any points.
    std::vector<std::string> probe = launcher_;
    if (isPython)
        probe.insert(probe.end(), {"python3", "-c", "import sys; open(sys.argv[1]); print()", path_});
    else
        probe.insert(probe.end(), {"ls", path_});
    if (const Result<std::string> line = TimedProcess(probe).readLineInTime(); !line)
        return failure("'%1' cannot run solutions here: %2", {probe.front(), line.error().cause});
    // A carriage return would become part of the interpreter's name.
    if (kind_ == Kind::external && isPython &&
        (!isExecutable || !beginsLikeProgram(path_) || source->find("\r\n") < source->find('\n')))
        launcher_.insert(launcher_.end(), {"python3", "-B"});
    return Done{};
}

// The copies have the names under which they import each other, and the program may be executed.
Status SubmittedProgram::copyFiles(const Submission& submission) {
    if (Status made = copy_.create(); !made) return made;
    for (const auto& [name, path] : submission.files) {
        const std::filesystem::path target = copy_.path() + '/' + name;
        std::error_code failed;
        std::filesystem::create_directories(target.parent_path(), failed);
        if (std::filesystem::copy_file(path, target, failed))
            std::filesystem::permissions(target, std::filesystem::perms::owner_all, failed);
        if (failed) return failure("cannot be copied: %1", {failed.message()}).in(name);
    }
    path_ = copy_.path() + '/' + name_;
    return Done{};
}

Status SubmittedProgram::replaceScript(const Program& skeleton, ProgramSpec& spec) const {
    if (kind_ == Kind::pythonClass) return usePythonClass(path_, launcher_, spec);
    Result<std::string> source = readLuaSource({}, path_, {});
    if (!source) return failure(source.error().cause).in(name_);
    spec.source = std::move(*source);
    // The scenario of a failing run must be readable again.
    const std::string file = std::filesystem::path(name_).filename();
    const Result<Spec> read = parseSpec(file);
    spec.run.name = read && read->name == file && file.find(':') == std::string::npos ? file : skeleton.script->fileName;
    return Done{};
}

Result<ScenarioPtr> SubmittedProgram::prepare(const Scenario& test, BugSearchOptions& search) const {
    ScenarioFile file = test.file;
    file.programs = programsWithSources(test);
    if (kind_ == Kind::external) {
        ExternalOptions external{.command = launcher_, .isGraded = true};
        external.command.push_back(path_);
        search.trials = search.trials.value_or(std::min(kExternalTrials, file.of<SearchSettings>().trials));
        search.execute = [external](const ScenarioPtr& trial, RunControl& control) -> Result<RunPtr> {
            const Result<ExternalRun> made = runExternal(*trial, external, control);
            if (!made) return made.error();
            return made->run;
        };
        return resolveScenario(std::move(file), test);
    }
    if (kind_ == Kind::pythonClass) search.shrinkEffort /= 10;  // its trials take at least ten times as long as those of Lua
    const Program& skeleton = *test.population->programs[skeleton_].program;
    ProgramSpec& spec = file.programs[skeleton_];
    if (const Status replaced = replaceScript(skeleton, spec); !replaced) return replaced.error();
    const Result<std::shared_ptr<const Program>> program = programOf(spec, {});
    if (!program) return program.error();
    for (const ParamDef& parameter : skeleton.entry.params) {
        // The teacher's invariants can read the parameters, so a solution's own defaults must not count.
        if (!spec.invariantSource.empty() && spec.run.find(parameter.name) == nullptr)
            spec.run.set(parameter.name, parameter.defaultValue);
        const auto isSame = [&](const ParamDef& own) {
            return own.name == parameter.name && own.dimension == parameter.dimension;
        };
        if (spec.run.find(parameter.name) != nullptr && !ranges::any_of((*program)->entry.params, isSame))
            return failure("the solution must declare the parameter '%1' as the skeleton does", {parameter.name});
    }
    return resolveScenario(std::move(file));
}

}  // namespace loom
