#include "core/include/clusterloom/search.h"

#include "core/api/access.h"
#include "core/io/report/write_data.h"
#include "core/io/report/write_text.h"
#include "sim/api/watched_threads.h"
#include "sim/features/programs/search/bug_search_report.h"

namespace clusterloom {

Result<SearchResult> search(const Scenario& scenario, const SearchOptions& options) {
    return watchThreads(options.watcher, [&](WatchedWork& watched) -> Result<SearchResult> {
        const Result<loom::ScenarioPtr> resolved = ScenarioAccess::resolved(scenario);
        if (!resolved) return resolved.error();
        loom::BugSearchOptions wanted{.faults = options.faults, .threads = options.threads, .shrinks = options.shrink};
        if (options.trials > 0) wanted.trials = options.trials;
        watched.step = "searching";
        const loom::Result<loom::BugSearchResult> made = loom::searchForBug(*resolved, wanted, watched.progress);
        if (!made) return errorOf(made.error());
        const loom::Report report = loom::bugSearchReport(*made);
        SearchResult result{.passed = made->passed(),
                            .text = loom::writeText(report, [](const std::string& text) { return text; }),
                            .json = loom::writeJson(loom::dataOf(report))};
        if (const auto& shrunk = made->shrunk) result.scenario = ScenarioAccess::made(loom::scenarioOfCounterexample(*shrunk));
        return result;
    });
}

}  // namespace clusterloom
