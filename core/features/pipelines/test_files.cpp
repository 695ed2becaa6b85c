#include "core/features/pipelines/test_files.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"

namespace loom {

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

Status TestFiles::addTasks(ToolRun run, WorkloadDraft& draft) const {
    if (files_.empty()) return failure("the report has no test");
    const std::vector<std::string>& patterns = draft.assume().split;
    UniqueNames names;
    const auto add = [&](const std::string& name, const File& file, double seconds) {
        draft.addTask({.name = names.take(name), .kind = file.name, .runtime = seconds, .work = {}, .cores = {}});
    };
    std::size_t tests = 0;
    bool sharesOverhead = false;
    CaseTally spread;
    for (const File& file : files_) {
        double sum = 0;
        for (const Test& test : file.tests) sum += test.seconds;
        tests += file.tests.size();
        const bool isSplit =
            ranges::any_of(patterns, [&](const std::string& pattern) { return fitsPattern(pattern, file.name); });
        if (!isSplit || file.tests.size() < 2) {
            add(file.name, file, std::max(0.0, sum + file.overhead));
            if (file.tests.size() > 1 && longestWhole_ && sum + file.overhead > *longestWhole_ + 1) spread.add(file.name);
            continue;
        }
        sharesOverhead = sharesOverhead || file.overhead > 0.01 * sum;
        for (const Test& test : file.tests)
            add(file.name + "::" + test.name, file,
                std::max(0.0, test.seconds + file.overhead * (file.overhead < 0 && sum > 0
                                                                  ? test.seconds / sum
                                                                  : 1.0 / static_cast<double>(file.tests.size()))));
    }
    for (const std::string& pattern : patterns)
        if (ranges::none_of(files_, [&](const File& file) { return fitsPattern(pattern, file.name); }))
            return failure("no test file or suite fits '%1', in which * stands for any text; the first is '%2'",
                           {pattern, files_.front().name});
    draft.fact("tests", static_cast<double>(tests));
    if (sharesOverhead)
        draft.tellAssumed(Message("the tests of a split file share its set-up time, although each worker may need all of it"));
    draft.tellAssumed(spread, Text("%1 %plural{file is|files are}1 kept whole, although the runner spread %plural{its|their}1 "
                                   "tests over workers%hint{, as --assume 'split=*' does}"));
    draft.tellDropped(repeated_,
                      Text("%1 %plural{test is in several reports and counts|tests are in several reports and count}1 once"));
    run.hasTests = true;
    draft.replayAs(std::move(run));
    return Done{};
}

}  // namespace loom
