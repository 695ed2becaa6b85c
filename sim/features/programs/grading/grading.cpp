#include "sim/features/programs/grading/grading.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/script/lua_invariants.h"
#include "sim/features/programs/external/timed_process.h"
#include "sim/features/programs/grading/solution.h"
#include "sim/features/programs/search/bug_search_report.h"
#include "sim/loop/clocks.h"
#include "sim/session/overrides.h"

namespace loom {

namespace {

std::vector<AssignmentTest> testsOfAssignment(const Scenario& assignment) {
    std::vector<AssignmentTest> tests = assignment.file.of<SearchSettings>().tests;
    if (!tests.empty()) return tests;
    const std::vector<std::string> kinds = faultsOfSearch(assignment);
    tests.push_back({"none", 1, std::vector<std::string>()});
    // Every test includes trials without faults.
    for (const std::string& kind : kinds) tests.push_back({kind, 1, std::vector{kind}, {"none"}});
    if (kinds.size() > 1) tests.push_back({"all", 1, kinds, {"none"}});
    return tests;
}

// The index of the skeleton among the programs. An Error if a solution could remove the assignment's checks.
Result<std::size_t> findSkeleton(const Scenario& assignment, bool trustsSolutions) {
    std::optional<std::size_t> skeleton;
    bool hasChecks = false;
    for (std::size_t i = 0; i < assignment.file.programs.size(); ++i) {
        const ProgramInstance& program = assignment.population->programs[i];
        if (!skeleton && program.program->script != nullptr) skeleton = i;
        hasChecks |= !program.invariantFile.empty() || (skeleton != i && program.program->rules != nullptr);
    }
    if (!skeleton) return failureAt("programs", "an assignment needs a Lua program as its skeleton");
    const ProgramInstance& program = assignment.population->programs[*skeleton];
    if (!trustsSolutions && program.invariantFile.empty() && declaresInvariants(*assignment.population, program))
        return failureAt("programs",
                         "a solution could remove the invariants that the skeleton declares; move them into a file, and name it "
                         "under the program's key 'invariants'");
    if (!hasChecks) return failureAt("programs", "an assignment needs clients or invariants that check its solutions");
    return *skeleton;
}

// A name becomes that of a column and of a file, beside those that every assignment has.
Status checkNamesOfTest(const AssignmentTest& test, const std::vector<std::string>& earlier) {
    const std::vector<std::string> taken{"solution", "passed", "tests", "points", "problem", "results"};
    if (ranges::count(taken, test.name) + ranges::count(earlier, test.name) > 0 || test.name.find('/') != std::string::npos)
        return failure("the name '%1' is taken or has a slash", {test.name});
    for (const std::string& needed : test.needs)
        if (ranges::count(earlier, needed) == 0) return failure("no earlier test is called '%1'", {needed});
    return Done{};
}

Result<ScenarioPtr> scenarioOfTest(const GradedAssignment& assignment, const AssignmentTest& test, bool trustsSolutions) {
    ScenarioFile file = assignment.scenario->file;
    file.of<SearchSettings>().tests.clear();
    file.of<SearchSettings>().faults = test.faults.value_or(faultsOfSearch(*assignment.scenario));
    if (!test.aims.empty() || (test.faults && test.faults->empty())) file.of<SearchSettings>().aims = test.aims;
    Overrides changes;
    changes.settings = test.settings;
    if (const Status set = applySettings(changes, file, {}); !set) return set.error();
    Result<ScenarioPtr> scenario = resolveScenario(std::move(file));
    const Result<std::size_t> skeleton = scenario ? findSkeleton(**scenario, trustsSolutions) : scenario.error();
    if (!skeleton) return skeleton.error();
    if (*skeleton != assignment.skeleton) return failure("a test must leave the skeleton in its place");
    if (const Status aimed = checkAims(**scenario, true); !aimed) return aimed.error();
    return scenario;
}

TestResult runTestOf(const SubmittedProgram& solution, const Scenario& test, BugSearchOptions search, const Progress& progress) {
    const Result<ScenarioPtr> scenario = solution.prepare(test, search);
    Progress part;
    part.isPartOf(progress);
    const Result<BugSearchResult> result = scenario ? searchForBug(*scenario, search, part) : scenario.error();
    if (!result) return {kErrorRule, result.error().file.empty() ? result.error().cause : result.error().message()};
    if (const std::optional<Counterexample>& found = result->found)
        return {found->run->complete() ? "fail" : found->rule, bugSearchSummary(*result), *result};
    if (result->cancelled) return {"timeout", Message("A test took longer than %1.", {seconds(search.timeLimit)})};
    if (!result->passed()) return {"undecided", bugSearchSummary(*result)};
    return {"pass", {}, {.missedAims = result->missedAims}};
}

// 0.1 and 0.2 points are 0.3 in a gradebook.
double sumOfPoints(double first, double second) { return std::round((first + second) * 1e6) / 1e6; }

}  // namespace

Result<GradedAssignment> prepareAssignment(const ScenarioPtr& scenario, const GradingOptions& options) {
    const Result<std::size_t> skeleton = findSkeleton(*scenario, options.trustsSolutions);
    if (!skeleton) return skeleton.error();
    GradedAssignment assignment{scenario, *skeleton};
    std::vector<std::string> names;
    for (const AssignmentTest& test : testsOfAssignment(*scenario)) {
        const Status named = checkNamesOfTest(test, names);
        const Result<ScenarioPtr> changed = named ? scenarioOfTest(assignment, test, options.trustsSolutions) : named.error();
        if (!changed) return failureAt("search.tests[" + std::to_string(names.size()) + "]", changed.error().message());
        names.push_back(test.name);
        if (!options.tests.empty() && ranges::count(options.tests, test.name) == 0) continue;
        assignment.tests.push_back({test, *changed});
        assignment.points = sumOfPoints(assignment.points, test.points);
    }
    for (const std::string& wanted : options.tests)
        if (ranges::count(names, wanted) == 0)
            return failure("no test is called '%1'; the tests are %2", {wanted, joinAsList(verbatim(names))});
    return assignment;
}

SolutionGrade gradeSubmission(const GradedAssignment& assignment, const Submission& submission, const GradingOptions& options,
                              const Progress& progress) {
    SubmittedProgram solution(assignment.skeleton);
    const Status opened = solution.open(submission, *assignment.scenario, options);
    const double deadline = steadySeconds() + options.totalTimeLimit;
    const auto run = [&](const GradedAssignment::Test& test, double shrinkEffort) -> TestResult {
        BugSearchOptions search = options.search;
        search.shrinks = shrinkEffort > 0;
        search.shrinkEffort = shrinkEffort;
        if (options.totalTimeLimit == 0) return runTestOf(solution, *test.scenario, search, progress);
        const double left = deadline - steadySeconds();
        search.timeLimit = search.timeLimit > 0 ? std::min(search.timeLimit, left) : left;
        TestResult result = left > 0 ? runTestOf(solution, *test.scenario, search, progress) : TestResult{"timeout"};
        if (result.word == "timeout" && steadySeconds() >= deadline)
            result.problem = Message("The tests together took longer than %1.", {seconds(options.totalTimeLimit)});
        return result;
    };
    SolutionGrade grade;
    std::set<std::string> failed;
    double points = 0;
    for (const GradedAssignment::Test& test : assignment.tests) {
        const auto missing = ranges::find_if(test.needs, [&](const std::string& name) { return failed.contains(name); });
        if (missing != test.needs.end())
            grade.tests.push_back({"skipped", Message("The test '%1' must pass first.", {*missing})});
        else if (!opened)
            grade.tests.push_back({kErrorRule, opened.error().message()});
        else
            grade.tests.push_back(run(test, 0));
        const Message& problem = grade.tests.back().problem;
        if (problem.empty())
            points = sumOfPoints(points, test.points);
        else
            failed.insert(test.name);
    }
    // Shrinking comes last, so that it takes no time from a test. Each of its steps would wait for a process that hangs.
    // One bug often fails several tests, so they share the effort of one search.
    const auto failures = ranges::count_if(grade.tests, [](const TestResult& each) { return each.search.found.has_value(); });
    for (std::size_t i = 0; i < grade.tests.size(); ++i) {
        const std::optional<Counterexample> found = grade.tests[i].search.found;
        if (options.search.shrinks && solution.isSimulated() && found && !found->run->failure.contains(kProcessHangs))
            if (TestResult again = run(assignment.tests[i], 1.0 / static_cast<double>(failures)); again.search.found)
                grade.tests[i] = std::move(again);
        if (grade.problem.empty()) grade.problem = grade.tests[i].problem;
    }
    if (opened) grade.points = points;
    return grade;
}

}  // namespace loom
