#include "sim/features/programs/search/grading.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "core/base/typed_text.h"
#include "core/features/programs/protocols/script/lua_invariants.h"
#include "core/features/programs/protocols/script/program_script.h"
#include "core/schedule/own_schedulers.h"
#include "sim/features/programs/external/external_run.h"
#include "sim/features/programs/search/bug_search_report.h"

namespace loom {

namespace {

// A trial of an external program takes its simulated time in real seconds.
constexpr std::uint32_t kExternalTrials = 3;

struct GradedTest {
    std::string name;
    std::vector<std::string> faults;
};

std::vector<GradedTest> testsOfAssignment(const Scenario& assignment) {
    const std::vector<std::string> kinds = faultsOfSearch(assignment);
    std::vector<GradedTest> tests{{"none", {}}};
    for (const std::string& kind : kinds) tests.push_back({kind, {kind}});
    if (kinds.size() > 1) tests.push_back({"all", kinds});
    return tests;
}

// Hidden files, and what editors, archivers and file managers leave behind.
bool isIncidentalFile(const std::string& name) {
    return name.starts_with('.') || name.ends_with('~') || name == "__MACOSX" || name == "__pycache__" || name == "Thumbs.db" ||
           name == "desktop.ini";
}

// The paths by their last part, without incidental files.
Result<std::map<std::string, std::string>> visibleEntries(const std::string& folder) {
    std::map<std::string, std::string> entries;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(folder, failed), end; !failed && entry != end; entry.increment(failed))
        if (const std::string name = entry->path().filename().string(); !isIncidentalFile(name))
            entries[name] = std::filesystem::absolute(entry->path()).string();
    if (failed) return failure("cannot be read as a folder: %1", {failed.message()}).in(folder);
    return entries;
}

// In a folder it is the file with the skeleton's name, else the only Lua file, else in the only subfolder, else the only file.
Result<std::string> fileOfSolution(const std::string& path, const std::string& skeleton) {
    std::error_code ignored;
    if (!std::filesystem::is_directory(path, ignored)) return path;
    const Result<std::map<std::string, std::string>> entries = visibleEntries(path);
    if (!entries) return entries.error();
    if (entries->contains(skeleton)) return entries->at(skeleton);
    std::vector<std::string> scripts, folders;
    for (const auto& [name, entry] : *entries) {
        if (lowerCase(name).ends_with(".lua")) scripts.push_back(entry);
        if (std::filesystem::is_directory(std::filesystem::symlink_status(entry, ignored))) folders.push_back(entry);
    }
    if (scripts.size() == 1) return scripts.front();
    if (scripts.empty() && folders.size() == 1) return fileOfSolution(folders.front(), skeleton);
    if (entries->size() == 1) return entries->begin()->second;
    return failure("the folder holds neither '%1' nor exactly one Lua file", {skeleton});
}

class SolutionGrader {
public:
    SolutionGrader(const Scenario& assignment, std::size_t skeleton, const GradingOptions& options, const Progress& progress)
        : tests(testsOfAssignment(assignment)),
          assignment_(assignment),
          skeleton_(skeleton),
          options_(options),
          progress_(progress) {}

    [[nodiscard]] ReportRow grade(const std::string& name, const std::string& path) const {
        BugSearchOptions search = options_.search;
        search.shrinks = false;
        const Result<ScenarioPtr> scenario = prepare(path, search);
        ReportRow row{name, 0, tests.size()};
        Message problem;
        int passed = 0;
        for (const GradedTest& test : tests) {
            // Every test includes trials without faults.
            if (passed == 0 && !test.faults.empty()) {
                row.emplace_back("skipped");
                continue;
            }
            search.faults = test.faults;
            Progress part;
            part.isPartOf(progress_);
            const auto [word, why] = verdictOf(scenario ? searchForBug(*scenario, search, part) : scenario.error());
            row.emplace_back(word);
            if (why.empty()) ++passed;
            if (problem.empty()) problem = why;
        }
        row[1] = passed;
        row.emplace_back(problem);
        return row;
    }

    const std::vector<GradedTest> tests;

private:
    // The message is empty for a pass.
    [[nodiscard]] std::pair<std::string, Message> verdictOf(const Result<BugSearchResult>& result) const {
        if (!result) return {kErrorRule, result.error().cause};
        if (const std::optional<Counterexample>& found = result->found)
            return {found->run->complete() ? "fail" : found->rule, bugSearchSummary(*result)};
        if (result->cancelled) return {"timeout", Message("A test took longer than %1.", {seconds(options_.search.timeLimit)})};
        if (!result->passed()) return {"undecided", bugSearchSummary(*result)};
        return {"pass", {}};
    }

    // Returns the assignment with the solution in it. For an external program it changes `search` instead.
    Result<ScenarioPtr> prepare(const std::string& path, BugSearchOptions& search) const {
        const Program& skeleton = *assignment_.population->programs[skeleton_].program;
        const Result<std::string> solution = fileOfSolution(path, skeleton.script->fileName);
        if (!solution) return solution.error();
        ScenarioFile file = assignment_.file;
        ProgramSpec& program = file.programs[skeleton_];
        program.run.name = *solution;
        program.source.clear();
        // The teacher's invariants can read the parameters, so a solution's own defaults must not count.
        for (const ParamDef& parameter : skeleton.entry.params)
            if (!program.invariants.empty() && program.run.find(parameter.name) == nullptr)
                program.run.set(parameter.name, parameter.defaultValue);
        if (namesScript(program.run)) return resolveScenario(std::move(file));

        if (!options_.runsExternal) return failure("this is not a Lua file%hint{; only --exec starts other programs}");
        if (!program.invariants.empty()) return failure("an external program shows no variables for the assignment's invariants");
        search.trials = search.trials.value_or(kExternalTrials);
        search.execute = [command = *solution](const ScenarioPtr& trial, RunControl& control) -> Result<RunPtr> {
            const Result<ExternalRun> made = runExternal(*trial, {{command}}, control);
            if (!made) return made.error();
            return made->run;
        };
        return resolveScenario(assignment_.file, assignment_);
    }

    const Scenario& assignment_;
    std::size_t skeleton_;
    const GradingOptions& options_;
    const Progress& progress_;
};

// The index of the skeleton among the programs. An Error if a solution could remove the assignment's checks.
Result<std::size_t> findSkeleton(const Scenario& assignment) {
    std::optional<std::size_t> skeleton;
    bool hasChecks = false;
    for (std::size_t i = 0; i < assignment.file.programs.size(); ++i) {
        const ProgramInstance& program = assignment.population->programs[i];
        if (!skeleton && program.program->script != nullptr) skeleton = i;
        hasChecks |= !program.invariantFile.empty() || (skeleton != i && program.program->rules != nullptr);
    }
    if (!skeleton) return failureAt("programs", "an assignment needs a Lua program as its skeleton");
    const ProgramInstance& program = assignment.population->programs[*skeleton];
    if (program.invariantFile.empty() && declaresInvariants(*assignment.population, program))
        return failureAt("programs",
                         "a solution could remove the invariants that the skeleton declares; move them into a file, and name it "
                         "under the program's key 'invariants'");
    if (!hasChecks) return failureAt("programs", "an assignment needs clients or invariants that check its solutions");
    return *skeleton;
}

}  // namespace

Result<ReportTable> gradeSolutions(const Scenario& assignment, const std::string& folder, const GradingOptions& options,
                                   Progress& progress) {
    const Result<std::size_t> skeleton = findSkeleton(assignment);
    if (!skeleton) return skeleton.error();
    const Result<std::map<std::string, std::string>> solutions = visibleEntries(folder);
    if (!solutions) return solutions.error();
    if (solutions->empty()) return failure("the folder holds no solutions").in(folder);

    const SolutionGrader grader(assignment, *skeleton, options, progress);
    ReportTable table({{"solution", Text("solution")}, {"passed", Text("tests passed")}, {"tests"}});
    for (const GradedTest& test : grader.tests) table.columns.push_back({test.name, Message::verbatim(test.name)});
    table.columns.push_back({"problem"});
    progress.begin(solutions->size());
    for (const auto& [name, path] : *solutions) {
        ReportRow row = grader.grade(name, path);
        if (progress.cancelled()) break;
        table.add(std::move(row));
        progress.add(1);
    }
    return table;
}

}  // namespace loom
