// The tests of a report by the file or suite that holds them, which is what runners distribute.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/readers/workload_draft.h"

namespace loom {

inline constexpr std::string_view kTitleMark = " › ";  // between the project, the file and the titles of a test of Playwright

enum class TestRunner : std::uint8_t { unknown, pytest, jest, playwright, cypress, maven, go };

class TestFiles {
public:
    TestRunner runner = TestRunner::unknown;

    // Later tests come from another report. One that an earlier report has too counts only there.
    void beginReport() { ++report_; }
    void addTest(const std::string& file, const std::string& test, double seconds);
    // The file has taken this much more than its tests, as for its set-up, or less because they overlapped.
    void addOverhead(const std::string& file, double seconds);
    // The whole run took this long, so the runner has spread the tests of files if one is longer.
    void limitFilesTo(double seconds) { longestWhole_ = seconds; }

    // Adds a task for each file, or for each of its tests where Assumptions::split says so, or the runner has spread them.
    Status addTasks(ToolRun run, WorkloadDraft& draft);

private:
    struct Test {
        std::string name;
        double seconds = 0;
    };
    struct File {
        std::string name;
        std::vector<Test> tests = {};
        std::map<std::string, std::size_t> reportOfTest = {};
        double overhead = 0;  // s
        std::size_t reportOfOverhead = 0;
        std::vector<std::string> listedTests = {};  // today's; empty if the list names only the file
    };
    File& fileCalled(const std::string& name);
    static double timeOfTests(const File& file);
    [[nodiscard]] bool wereSpread(std::uint32_t workers) const;
    // Renames the files to those on the disk. The result may be empty, or warns of a file that pytest would not find.
    Message findPytestFiles(WorkloadDraft& draft);
    // Follows Assumptions::tests. No test can be added after it.
    Status keepListedFiles(WorkloadDraft& draft);
    // The file's tests as today's list has them. The tallies count the differences from the report.
    static std::vector<Test> todaysTestsOf(const File& file, CaseTally& added, CaseTally& deleted);
    [[nodiscard]] Message listAdvice(bool splitsUnlistedTests) const;

    TextTable names_;
    std::vector<File> files_;  // by number in `names_`
    std::size_t report_ = 0;
    CaseTally repeated_;
    std::optional<double> longestWhole_;  // s
};

}  // namespace loom
