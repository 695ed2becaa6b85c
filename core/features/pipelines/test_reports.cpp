// Reports of test runners. JUnit XML has no one specification; this follows Surefire's surefire-test-report.xsd and what pytest,
// CTest, Gradle, Jest, Mocha, PHPUnit, RSpec and go-junit-report write. A .test_durations of pytest-split maps ids to seconds.
#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/features/pipelines/pipeline_formats.h"
#include "core/features/pipelines/test_files.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/xml_tree.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

bool isJunitReport(std::string_view content) { return xmlRoot(content) == "testsuites" || xmlRoot(content) == "testsuite"; }

// Before version 0.5, pytest-split wrote a list of pairs.
bool isTestDurations(std::string_view content) {
    const std::size_t open = content.find_first_not_of("{[ \t\r\n");
    if (open == 0 || open == std::string_view::npos || content[open] != '"' || content.find_first_of("{[") > open) return false;
    return content.substr(open + 1, content.find('"', open + 1) - open).find("::") != std::string_view::npos;
}

// Calls `read` with the content, and with that of each further file of its folder that is of the same format.
Status forEachReport(std::string_view content, bool (*isReport)(std::string_view), WorkloadDraft& draft,
                     FunctionRef<Status(std::string_view)> read) {
    if (Status first = read(content); !first) return first;
    CaseTally others;
    for (const std::string& name : draft.beside->parts()) {
        const Result<std::string> further = draft.beside->read(name, draft.limits());
        if (!further) return further.error();
        if (!isReport(*further)) {
            others.add(std::filesystem::path(name).filename().string());
            continue;
        }
        draft.keepFile(name);
        if (const Status done = read(*further); !done) return done.error().in(draft.beside->pathOf(name));
    }
    draft.tellDropped(
        others, Text("%1 %plural{file of the folder is no report and is|files of the folder are no reports and are}1 ignored"));
    return Done{};
}

class JunitReader {
public:
    explicit JunitReader(WorkloadDraft& draft) : draft_(draft) {}

    Status read(std::string_view content) {
        Status done =
            forEachReport(content, isJunitReport, draft_, [this](std::string_view report) { return readReport(report); });
        if (!done) return done;
        takeElapsedTimes();
        draft_.tellAssumed(
            untimed_, Text("%1 %plural{test has no readable time and counts|tests have no readable time and count}1 as 0 s"));
        return files_.addTasks(run_, draft_);
    }

private:
    // Surefire has written "1,234.5", and runners in other locales write "0,5".
    // None if the time is missing or unreadable. ScalaTest gives an ignored test -0.001.
    static std::optional<double> secondsOf(const XmlElement& element) {
        std::string text(trim(element.text("time")));
        if (text.find('.') != std::string::npos) std::erase(text, ',');
        std::ranges::replace(text, ',', '.');
        const std::optional<double> seconds = finiteNumber(text);
        return seconds >= 0.0 ? seconds : std::nullopt;
    }

    static TestRunner runnerOf(const XmlElement& root, const XmlElement& suite) {
        if (suite.text("name") == "pytest") return TestRunner::pytest;
        if (suite.text("xsi:noNamespaceSchemaLocation").contains("surefire")) return TestRunner::maven;
        if (root.text("name") == "jest tests") return TestRunner::jest;
        if (root.find("id") != nullptr && root.text("id").empty()) return TestRunner::playwright;
        if (suite.text("name") == "Root Suite" && suite.text("file").find(".cy.") != std::string::npos)
            return TestRunner::cypress;
        for (const XmlElement& child : suite.children())
            for (const XmlElement& property : child.name() == "properties" ? child.children() : std::vector<XmlElement>()) {
                if (property.text("name") == "go.version") return TestRunner::go;
                if (property.text("name").starts_with("surefire.")) return TestRunner::maven;
            }
        return TestRunner::unknown;
    }

    // Playwright runs a file once for each project, such as a browser, and writes the project as the suite's hostname.
    static bool namesProjects(const XmlElement& root, const std::vector<XmlElement>& suites) {
        std::map<std::string, std::string> hostOfSuite;
        const bool isOfPlaywright = runnerOf(root, root) == TestRunner::playwright;
        return ranges::any_of(suites, [&](const XmlElement& suite) {
            const std::string host = suite.text("hostname");
            return !host.empty() && hostOfSuite.emplace(isOfPlaywright ? "" : suite.text("name"), host).first->second != host;
        });
    }

    Status readReport(std::string_view content) {
        const Result<XmlTree> tree = XmlTree::parse(content, {draft_.limits().depth, 4 * draft_.limits().tasks});
        if (!tree) return tree.error();
        files_.beginReport();
        const std::vector<XmlElement> below = tree->root().children();
        const auto isSuite = [](const XmlElement& each) { return each.name() == "testsuite"; };
        const bool hasOneSuite = isSuite(tree->root()) || ranges::count_if(below, isSuite) == 1;
        const XmlElement whole = hasOneSuite && !isSuite(tree->root()) ? *ranges::find_if(below, isSuite) : tree->root();
        const auto first = ranges::find_if(below, isSuite);
        if (files_.runner == TestRunner::unknown) files_.runner = runnerOf(tree->root(), first == below.end() ? whole : *first);
        hasProjects_ = namesProjects(tree->root(), below);
        reports_.push_back({secondsOf(whole).value_or(0), readSuite(whole, {}, hasOneSuite)});
        return Done{};
    }

    // The time of the whole report exceeds that of its files by collecting the tests. It is less if they ran in parallel, though
    // CTest rounds it down to seconds. Only pytest is known to state it exactly.
    void takeElapsedTimes() {
        for (const auto& [elapsed, sum] : reports_) run_.fixedTime = std::max(run_.fixedTime, elapsed - sum);
        const auto [elapsed, sum] = reports_.front();
        if (reports_.size() > 1 || elapsed == 0) return;
        const bool isParallel = sum > 1.1 * elapsed + (files_.runner == TestRunner::pytest ? 0 : 1);
        const bool isRough = isParallel && elapsed < 10 && elapsed == std::floor(elapsed);
        if (!isRough) draft_.declareMakespan(elapsed);
        run_.workers =
            isParallel ? static_cast<std::uint32_t>(std::min(std::ceil(sum / (elapsed + (isRough ? 0.5 : 0))), 1e4)) : 1;
        run_.assumesWorkers = isParallel;
        if (isParallel) files_.limitFilesTo(elapsed);
    }

    // Returns the time of its files. Some runners put all tests into one suite, and then name the class of each.
    double readSuite(const XmlElement& suite, const std::string& outerFile, bool isOnly) {
        const std::string name = suite.text("name");
        std::string stated = suite.text("file", outerFile);
        const std::vector<XmlElement> children = suite.children();
        const auto isOfOtherClass = [&](const XmlElement& test) {
            return test.name() == "testcase" && !test.text("classname", name).starts_with(name);
        };
        const auto isOfSuite = [&](const XmlElement& test) { return test.text("classname") == name; };
        const bool namesClasses = name.empty() || name == "pytest" ||
                                  (isOnly && ranges::any_of(children, isOfOtherClass) && ranges::none_of(children, isOfSuite));
        std::string fileOfSuite = stated.empty() && !namesClasses ? name : stated;
        if (hasProjects_ && !suite.text("hostname").empty())
            fileOfSuite = "[" + suite.text("hostname") + "]" + std::string(kTitleMark) + fileOfSuite;
        if (name == "pytest") run_.workersOption = "pytest -n";
        double sum = 0;
        std::set<std::string> files;
        bool hasSuites = false;
        for (const XmlElement& child : children) {
            const bool isTest = child.name() == "testcase";
            if (!isTest && !child.name().starts_with("testsuite")) continue;
            // Cypress names the file of a report only on its first suite, which is empty.
            if (!isTest && child.text("name") == "Root Suite") stated = child.text("file", stated);
            sum += isTest ? readTest(child, fileOfSuite, name == "pytest", files) : readSuite(child, stated, false);
            hasSuites = hasSuites || !isTest;
        }
        const double own = secondsOf(suite).value_or(0);
        if (hasSuites || files.size() != 1 || namesClasses || own == 0) return sum;
        files_.addOverhead(*files.begin(), own - sum);
        return own;
    }

    double readTest(const XmlElement& test, const std::string& fileOfSuite, bool isOfPytest, std::set<std::string>& files) {
        std::string name = test.text("name"), owner = test.text("classname");
        // A module that pytest skips or cannot import is a test without a class.
        const bool isModule = isOfPytest && owner.empty();
        if (isModule) owner = name;
        // pytest writes tests/test_api.py::TestGet::test_ok as the class tests.test_api.TestGet.
        std::string module = test.text("file");
        module.resize(module.ends_with(".py") ? module.size() - 3 : 0);
        std::ranges::replace(module, '/', '.');
        const bool isModuleStated = !module.empty() && (owner + '.').starts_with(module + '.');
        const auto endsInClass = [&](std::size_t dot) {
            return isModuleStated ? owner != module
                                  : std::isupper(static_cast<unsigned char>(owner[dot + 1])) != 0 && !owner.ends_with("_test");
        };
        for (std::size_t dot = 0; isOfPytest && !isModule && (dot = owner.rfind('.')) != std::string::npos && endsInClass(dot);
             owner.resize(dot))
            name.insert(0, owner.substr(dot + 1) + "::");
        if (isOfPytest && !owner.empty()) {
            std::ranges::replace(owner, '.', '/');
            owner += ".py";
        }
        // Under pytest, "file" is where the function is defined, which may be a base class elsewhere.
        std::string file = isOfPytest && !isModuleStated ? owner : test.text("file", fileOfSuite.empty() ? owner : fileOfSuite);
        if (file.empty()) file = name;
        const std::optional<double> seconds = secondsOf(test);
        const auto isSkip = [](const XmlElement& each) { return each.name() == "skipped"; };
        if (!seconds && ranges::none_of(test.children(), isSkip)) untimed_.add(name);
        files_.addTest(file, name, seconds.value_or(0));
        files.insert(std::move(file));
        return seconds.value_or(0);
    }

    struct ReportTimes {
        double elapsed = 0, sum = 0;  // s; the first is 0 if it is not stated
    };

    WorkloadDraft& draft_;
    std::vector<ReportTimes> reports_;
    TestFiles files_;
    ToolRun run_;
    CaseTally untimed_;
    bool hasProjects_ = false;  // of the present report
};

Status importJunitReport(std::string_view content, WorkloadDraft& draft) { return JunitReader(draft).read(content); }

Status importTestDurations(std::string_view content, WorkloadDraft& draft) {
    TestFiles files;
    files.runner = TestRunner::pytest;
    const Status done = forEachReport(content, isTestDurations, draft, [&](std::string_view report) -> Status {
        const Result<DocumentTree> tree = DocumentTree::read(report, draft.limits());
        if (!tree) return tree.error();
        files.beginReport();
        for (const TreeValue& test : tree->firstDocument().items()) {
            const std::vector<TreeValue> pair = test.items();
            const std::string id(pair.size() == 2 ? pair[0].text() : test.key());
            const double seconds = (pair.size() == 2 ? pair[1] : test).number().value_or(-1);
            if (seconds < 0) return failureAt(id, "expected the seconds that the test takes");
            const std::size_t end = std::min(id.find("::"), id.size());
            files.addTest(id.substr(0, end), id.substr(std::min(end + 2, id.size())), seconds);
        }
        return Done{};
    });
    return done ? files.addTasks({}, draft) : done;
}

}  // namespace

const WorkloadImporter kJunitImporter{
    .name = "JUnit XML", .recognises = isJunitReport, .parse = byDraft<importJunitReport>, .recordsRun = true, .syntax = "XML"};
const WorkloadImporter kTestDurationsImporter{.name = "test durations of pytest-split",
                                              .recognises = isTestDurations,
                                              .parse = byDraft<importTestDurations>,
                                              .probeBytes = 1 << 12,
                                              .recordsRun = true,
                                              .syntax = "JSON"};

std::optional<RolledLogParts> testReportsIn(const std::string& folder) {
    namespace fs = std::filesystem;
    constexpr std::size_t kMaxEntries = 200'000;
    std::vector<std::string> xml, durations;
    std::error_code failed;
    std::size_t entries = 0;
    for (fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied, failed), end;
         !failed && entry != end; entry.increment(failed)) {
        if (++entries > kMaxEntries) return {};
        const std::string name = entry->path().filename().string();
        if (name == ".git" || name == "node_modules" || name == "site-packages") entry.disable_recursion_pending();
        if (name.ends_with(".xml") || name.ends_with(".xml.gz"))
            xml.push_back(entry->path().string());
        else if (std::error_code unknown; name.find("durations") != std::string::npos && entry->is_regular_file(unknown))
            durations.push_back(entry->path().string());
    }
    for (const auto& [paths, importer] : {std::pair(&xml, &kJunitImporter), {&durations, &kTestDurationsImporter}}) {
        std::ranges::sort(*paths);
        const auto first =
            ranges::find_if(*paths, [test = importer->recognises](const std::string& path) { return test(readBeginning(path)); });
        if (first == paths->end()) continue;
        std::rotate(paths->begin(), first, first + 1);
        return RolledLogParts{importer, std::move(*paths), {}};
    }
    return {};
}

}  // namespace loom
