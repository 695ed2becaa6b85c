#include "core/features/pipelines/test_files.h"

#include <algorithm>
#include <cassert>
#include <set>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"

namespace loom {

namespace {

// Playwright's "[project] › ", which may be empty, and the file.
std::pair<std::string, std::string> projectAndFile(const std::string& name) {
    const std::size_t mark = name.starts_with('[') ? name.find(kTitleMark) : std::string::npos;
    const std::size_t begin = mark == std::string::npos ? 0 : mark + kTitleMark.size();
    return {name.substr(0, begin), name.substr(begin)};
}

std::string withDots(std::string path) {
    std::ranges::replace(path, '/', '.');
    return path;
}

// The file or folder that pytest's report would call `module`, which has no ".py". Empty if there is none.
std::string pathOfModule(const FilesBeside& beside, const std::string& folder, const std::string& module) {
    if (beside.hasFile(folder + module + ".py")) return folder + module + ".py";
    for (std::size_t dot = module.find('.', 1); dot != std::string::npos; dot = module.find('.', dot + 1))
        if (const std::string inner = folder + module.substr(0, dot) + "/"; beside.hasFolder(inner))
            if (std::string path = pathOfModule(beside, inner, module.substr(dot + 1)); !path.empty()) return path;
    return module.empty() || folder.empty() || folder == "../" || !beside.hasFolder(folder + module) ? "" : folder + module;
}

// Each entry is a file, or an id FILE::TEST.
std::map<std::string, std::vector<std::string>> testsByFile(const std::vector<std::string>& entries) {
    std::map<std::string, std::vector<std::string>> all;
    for (const std::string& entry : entries) {
        const std::size_t mark = entry.find("::");
        std::vector<std::string>& tests = all[entry.substr(0, mark)];
        if (mark != std::string::npos) tests.push_back(entry.substr(mark + 2));
    }
    return all;
}

}  // namespace

TestFiles::File& TestFiles::fileCalled(const std::string& name) {
    const std::uint32_t number = names_.number(name);
    if (number == files_.size()) files_.push_back({.name = name, .reportOfOverhead = report_});
    return files_[number];
}

void TestFiles::addTest(const std::string& file, const std::string& test, double seconds) {
    File& own = fileCalled(file);
    if (own.reportOfTest.emplace(test, report_).first->second == report_)
        own.tests.push_back({test, seconds});
    else
        repeated_.add(file + "::" + test);
}

void TestFiles::addOverhead(const std::string& file, double seconds) {
    if (File& own = fileCalled(file); own.reportOfOverhead == report_) own.overhead += seconds;
}

double TestFiles::timeOfTests(const File& file) {
    double sum = 0;
    for (const Test& test : file.tests) sum += test.seconds;
    return sum;
}

// The report does not state its workers, so only a file that outlasts the run is proof. pytest-xdist spreads tests unless it is
// told not to, so there it suffices that whole files miss the recorded time.
bool TestFiles::wereSpread(std::uint32_t workers) const {
    if (!longestWhole_) return false;
    std::vector<double> ends(workers);
    for (const File& file : files_) {
        const double time = timeOfTests(file) + file.overhead, end = *std::ranges::min_element(ends) += time;
        if (file.tests.size() > 1 && (time > *longestWhole_ + 1 || (runner == TestRunner::pytest && end > 1.1 * *longestWhole_)))
            return true;
    }
    return false;
}

// pytest's report writes a/b/c.py and a.b/c.py alike. The report usually lies in the project's root, or in a folder of that.
Message TestFiles::findPytestFiles(WorkloadDraft& draft) {
    const FilesBeside& beside = *draft.beside;
    constexpr std::string_view kEnding = ".py";
    std::string missing, doubtful;
    bool hasFoundAny = false;
    for (File& file : files_) {
        if (!file.name.ends_with(kEnding)) continue;
        const std::string module = withDots(file.name.substr(0, file.name.size() - kEnding.size()));
        std::string path;
        for (const std::string root : {"", "../"}) {
            path = beside.hasFile(root + file.name) ? file.name : pathOfModule(beside, root, module).erase(0, root.size());
            if (path.empty()) continue;
            draft.keepFile(root + path + "/");  // a saved run needs the name, but not the user's code
            break;
        }
        hasFoundAny = hasFoundAny || !path.empty();
        if (!path.empty()) {
            file.name = path;
            continue;
        }
        missing = file.name;
        for (const char digit : std::string_view("0123456789"))
            if (file.name.contains(std::string{'/', digit})) doubtful = file.name;
    }
    if (hasFoundAny ? missing.empty() : doubtful.empty()) return {};
    return Message(
        "%select{The report does not tell dots from slashes, so '%2' may be wrong|'%2' is not found}1, and pytest refuses a list "
        "with "
        "a missing file%hint{; --assume tests=FILE reads today's files}.",
        {hasFoundAny, hasFoundAny ? missing : doubtful});
}

// A report may name a file from a lower folder than the list does, and a Java class by its package. A listed file without a
// project is run by all projects.
Status TestFiles::keepListedFiles(WorkloadDraft& draft) {
    if (draft.assume().tests.empty()) return Done{};
    const auto keyOf = [&](const std::string& path) { return runner == TestRunner::pytest ? withDots(path) : path; };
    std::map<std::string, std::vector<const File*>> reported;
    std::set<std::string> projects, listedProjects, listedKeys;
    std::vector<double> times;
    for (const File& file : files_) {
        const auto [project, path] = projectAndFile(file.name);
        projects.insert(project);
        reported[keyOf(path.substr(0, path.find('$')))].push_back(&file);
        times.push_back(std::max(0.0, timeOfTests(file) + file.overhead));
    }
    const auto testsOfListed = testsByFile(draft.assume().tests);
    for (const auto& [listed, tests] : testsOfListed) {
        const auto [project, path] = projectAndFile(listed);
        listedProjects.insert(project);
        listedKeys.insert(keyOf(path));
    }
    // The report of a single project does not name it.
    const bool namesProjects = !projects.contains("");
    std::ranges::sort(times);
    std::vector<File> kept;
    std::set<const File*> taken;
    CaseTally added, deleted;
    std::string root;  // Jest lists absolute paths
    for (const auto& [listed, tests] : testsOfListed) {
        auto [project, path] = projectAndFile(listed);
        if (!namesProjects && listedProjects.size() == 1) project.clear();
        const std::size_t before = kept.size();
        for (std::size_t begin = 0; kept.size() == before && begin < path.size();
             begin = std::min(path.find('/', begin), path.size()) + 1) {
            const std::string end = path.substr(begin);
            if (begin > 0 && listedKeys.contains(keyOf(end))) continue;  // that is another file
            auto found = reported.find(keyOf(end));
            if (found != reported.end() && path.starts_with('/')) root = path.substr(0, begin);
            if (found == reported.end()) found = reported.find(withDots(end.substr(0, end.rfind('.'))));
            if (found == reported.end()) continue;
            for (const File* file : found->second) {
                const bool isOfOtherProject = namesProjects && !file->name.starts_with(project);
                if (isOfOtherProject || (!taken.insert(file).second && (namesProjects || project.empty()))) continue;
                File& copy = kept.emplace_back(*file);
                if (runner == TestRunner::pytest) copy.listedTests = tests;
                if (!namesProjects)
                    copy.name = project + (runner == TestRunner::pytest && found->first == keyOf(end) ? end : copy.name);
            }
        }
        if (kept.size() > before) continue;
        added.add(listed);
        for (const std::string& each : project.empty() ? projects : std::set{project})
            kept.push_back({.name = each + path, .overhead = times[times.size() / 2]});
    }
    for (File& file : kept)
        if (file.name.starts_with(root)) file.name.erase(0, root.size());
    if (added.count() == testsOfListed.size())
        return failure("the report has none of the listed tests: it has '%1', and the list has '%2'",
                       {files_.front().name, testsOfListed.begin()->first});
    for (const File& file : files_)
        if (!taken.contains(&file)) deleted.add(file.name);
    draft.tellAssumed(
        added,
        Text("%1 listed %plural{file is not in the report and takes|files are not in the report and take}1 its median time"));
    draft.tellDropped(
        deleted,
        Text("%1 %plural{file of the report is not listed and is|files of the report are not listed and are}1 left out"));
    files_ = std::move(kept);
    return Done{};
}

std::vector<TestFiles::Test> TestFiles::todaysTestsOf(const File& file, CaseTally& added, CaseTally& deleted) {
    assert(!file.tests.empty());
    if (file.listedTests.empty()) return file.tests;
    std::set<std::string_view> unreported(file.listedTests.begin(), file.listedTests.end());
    std::vector<Test> tests;
    std::vector<double> times;
    for (const Test& test : file.tests) {
        times.push_back(test.seconds);
        if (unreported.erase(test.name) > 0)
            tests.push_back(test);
        else
            deleted.add(file.name + "::" + test.name);
    }
    std::ranges::sort(times);
    for (const std::string_view name : unreported) {
        tests.push_back({std::string(name), times[times.size() / 2]});
        added.add(file.name + "::" + tests.back().name);
    }
    return tests;
}

// The commands are from each runner's manual. Those of pytest 9.1, Jest 30 and Playwright 1.66 have been run with such lists.
Message TestFiles::listAdvice(bool splitsUnlistedTests) const {
    constexpr const char* kCommands[]{"",
                                      "pytest @LIST",
                                      R"(tr '\n' '\0' < LIST | xargs -0 jest --runTestsByPath)",
                                      "playwright test --test-list LIST",
                                      "cypress run --spec \"$(paste -sd, LIST)\"",
                                      "mvn test -Dsurefire.includesFile=LIST",
                                      "go test $(cat LIST)"};
    const auto title = ranges::find_if(files_, [&](const File& file) {
        constexpr std::string_view kEndings[]{".js",  ".jsx", ".ts",  ".tsx",    ".mjs",    ".cjs",
                                              ".mts", ".cts", ".vue", ".coffee", ".feature"};
        return ranges::none_of(kEndings, [&](std::string_view ending) { return file.name.ends_with(ending); });
    });
    if (title != files_.end() && (runner == TestRunner::jest || runner == TestRunner::cypress))
        return Message(
            "No runner takes these lists, as the report names no file for '%1'%select{|; set "
            "JEST_JUNIT_ADD_FILE_ATTRIBUTE=true}2.",
            {title->name, runner == TestRunner::jest});
    if (runner == TestRunner::unknown) return Message("The lists name the tests as the report does.");
    if (splitsUnlistedTests && (runner == TestRunner::jest || runner == TestRunner::cypress || runner == TestRunner::go))
        return Message("The lists name single tests, but this runner takes only lists of whole files or packages.");
    return Message(
        "%select{|The lists lack tests that a split file has gained since the report, and name those that it has lost. }2Run "
        "each list with: %1",
        {kCommands[static_cast<std::size_t>(runner)], splitsUnlistedTests});
}

Status TestFiles::addTasks(ToolRun run, WorkloadDraft& draft) {
    if (files_.empty()) return failure("the report has no test");
    const bool spread = wereSpread(run.workers);
    const Message missing = runner == TestRunner::pytest && draft.assume().tests.empty() ? findPytestFiles(draft) : Message();
    if (Status listed = keepListedFiles(draft); !listed) return listed;
    const std::string mark(runner == TestRunner::playwright ? kTitleMark : runner == TestRunner::maven ? "#" : "::");
    const std::vector<std::string>& patterns = draft.assume().split;
    UniqueNames names;
    const auto add = [&](const std::string& name, const File& file, double seconds) {
        draft.addTask({.name = names.take(name), .kind = file.name, .runtime = seconds, .work = {}, .cores = {}});
    };
    std::size_t tests = 0;
    bool sharesOverhead = false, splitsUnlistedTests = false;
    CaseTally added, deleted;
    for (const File& file : files_) {
        const double sum = timeOfTests(file);
        tests += file.tests.size();
        const bool isSplit =
            spread || ranges::any_of(patterns, [&](const std::string& pattern) { return fitsPattern(pattern, file.name); });
        if (!isSplit || file.tests.size() < 2) {
            if (file.tests.size() > 1) run.wholeFiles.insert(file.name);
            add(file.name, file, std::max(0.0, sum + file.overhead));
            continue;
        }
        sharesOverhead = sharesOverhead || file.overhead > 0.01 * sum;
        splitsUnlistedTests = splitsUnlistedTests || file.listedTests.empty();
        for (const Test& test : todaysTestsOf(file, added, deleted))
            add(file.name + mark + test.name, file,
                std::max(0.0, test.seconds + file.overhead * (file.overhead < 0 && sum > 0
                                                                  ? test.seconds / sum
                                                                  : 1.0 / static_cast<double>(file.tests.size()))));
    }
    for (const std::string& pattern : patterns)
        if (ranges::none_of(files_, [&](const File& file) { return fitsPattern(pattern, file.name); }))
            return failure("no test file or suite fits '%1', in which * stands for any text; the first is '%2'",
                           {pattern, files_.front().name});
    draft.fact("tests", static_cast<double>(tests));
    draft.tellAssumed(added, Text("%1 listed %plural{test is not in the report and takes|tests are not in the report and take}1 "
                                  "the median time of the same file"));
    draft.tellDropped(
        deleted,
        Text("%1 %plural{test of the report is not listed and is|tests of the report are not listed and are}1 left out"));
    if (sharesOverhead)
        draft.tellAssumed(Message("the tests of a split file share its set-up time, although each worker may need all of it"));
    if (spread)
        draft.tellRead(
            Message("each test is a task: whole files could not have ended in the time of the run, so the runner spread them"));
    draft.tellDropped(repeated_,
                      Text("%1 %plural{test is in several reports and counts|tests are in several reports and count}1 once"));
    // pytest-xdist spreads single tests unless it is told to keep files whole. No option splits only some files.
    if (!run.wholeFiles.empty() && !run.workersOption.empty())
        run.workersOption = draft.taskCount() > files_.size() ? "" : "pytest --dist loadfile -n";
    run.hasTests = true;
    run.listAdvice = joinSentences({missing, listAdvice(splitsUnlistedTests)});
    draft.replayAs(std::move(run));
    return Done{};
}

}  // namespace loom
