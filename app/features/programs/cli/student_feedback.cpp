#include "app/features/programs/cli/student_feedback.h"

#include <filesystem>

#include "app/cli/common/output.h"
#include "app/common/version.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/features/programs/protocols/maelstrom/external_program.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/files/runfile/run_file.h"
#include "core/io/report/write_data.h"
#include "core/io/report/write_text.h"
#include "core/io/text/shell_text.h"
#include "sim/features/programs/search/bug_search_report.h"
#include "sim/session/session.h"

namespace loom::cli {

namespace {

// A search keeps no drawn values, so its run is simulated again. One that the search stopped might never end.
RunPtr withPictures(const RunPtr& found) {
    if (!found->complete()) return found;
    RunControl control;
    const Result<RunPtr> again = simulate(found->scenario, control);
    return again && fingerprint(*(*again)->trace) == fingerprint(*found->trace) ? *again : found;
}

}  // namespace

Report StudentFeedback::reportOfTest(std::size_t index) const {
    const TestResult& result = grade.tests[index];
    if (result.problem.empty()) return {};
    Report report = result.search.found ? bugSearchReport(result.search) : Report(1);
    if (!result.search.found) report.back().line(result.problem);
    if (result.word == "skipped") return report;
    report.back().paragraph(
        hidesSeed ? Message("This runs the test with other trials and your file as SOLUTION, and saves a failing run:")
                  : Message("This repeats the test with your file as SOLUTION, and saves a failing run:"));
    report.back().command(command + " --test " + shellWord(assignment.tests[index].name) + " --feedback feedback");
    return report;
}

Report StudentFeedback::report() const {
    Report report;
    if (!grade.points) {
        report.emplace_back().line(Message("The solution could not be graded: %1.", {grade.problem}));
        return report;
    }
    ReportTable table({{"", Text("test")}, {"", Text("result")}, {"", Text("points awarded")}, {"", Text("points possible")}});
    for (std::size_t i = 0; i < grade.tests.size(); ++i) {
        const AssignmentTest& test = assignment.tests[i];
        const bool passed = grade.tests[i].problem.empty();
        table.add({test.name, grade.tests[i].word, passed ? test.points : 0, test.points});
        if (!passed) report.emplace_back().line(Message("The test '%1' did not pass.", {test.name}));
        for (const ReportSection& part : reportOfTest(i))
            report.back().blocks.insert(report.back().blocks.end(), part.blocks.begin(), part.blocks.end());
    }
    report.emplace_back().table(std::move(table));
    const auto passes = ranges::count_if(grade.tests, [](const TestResult& each) { return each.problem.empty(); });
    report.back().paragraph(assignment.points > 0
                                ? Message("The solution has %1 of %2 points.",
                                          {formatNumber(grade.points.value_or(0), 12), formatNumber(assignment.points, 12)})
                                : Message("The solution passes %1 of %2 %plural{test, which gives|tests, which give}2 no points.",
                                          {passes, grade.tests.size()}));
    return report;
}

// The format is that of "Autograder Specifications" (gradescope/autograder_samples, docs/specs.md). Without `status`, a failed
// test of no points would count as passed.
std::string StudentFeedback::gradescopeResults() const {
    ReportValue tests = ReportValue::list();
    for (std::size_t i = 0; i < grade.tests.size(); ++i) {
        const AssignmentTest& test = assignment.tests[i];
        const bool passed = grade.tests[i].problem.empty();
        tests.add(ReportValue::object({{"name", test.name},
                                       {"score", passed ? test.points : 0},
                                       {"max_score", test.points},
                                       {"status", passed ? "passed" : "failed"},
                                       {"output", writeText(reportOfTest(i), oneLine)}}));
    }
    return writeJson(
               ReportValue::object({{"score", grade.points.value_or(0)}, {"test_output_format", "text"}, {"tests", tests}})) +
           '\n';
}

Status StudentFeedback::save(const std::string& folder) const {
    std::error_code reportedByWriting;
    std::filesystem::create_directories(folder, reportedByWriting);
    Status saved = writeFileAtomically(folder + "/report.txt", writeText(report(), oneLine));
    if (saved) saved = writeFileAtomically(folder + "/results.json", gradescopeResults());
    for (std::size_t i = 0; i < grade.tests.size() && saved; ++i) {
        const std::string& name = assignment.tests[i].name;
        const std::string stem = folder + '/' + name;
        // They may be left from an earlier version of the solution.
        for (const char* ending : {".json", ".loom"}) std::filesystem::remove(stem + ending, reportedByWriting);
        const std::optional<Counterexample>& shrunk = grade.tests[i].search.shrunk;
        if (!shrunk) continue;
        // The scenario is an assignment whose only trial is this run.
        ScenarioFile file = scenarioOfCounterexample(*shrunk);
        if (ProgramSpec& program = file.programs[assignment.skeleton]; program.run.name == kExternalProgram)
            program = programsWithSources(*assignment.tests[i].scenario)[assignment.skeleton];
        file.of<SearchSettings>().tests = {{name, 1, std::vector<std::string>(), {}, {"search.trials=1"}}};
        saved = saveScenarioFile(file, stem + ".json");
        if (saved) saved = saveRun(*withPictures(shrunk->run), stem + ".loom", programVersion());
    }
    return saved;
}

}  // namespace loom::cli
