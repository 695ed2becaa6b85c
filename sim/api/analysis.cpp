#include "core/include/clusterloom/analysis.h"

#include "core/io/report/write_data.h"
#include "core/io/report/write_text.h"
#include "sim/api/study_call.h"
#include "sim/api/watched_threads.h"
#include "sim/features/analysis/analysis_report.h"

namespace clusterloom {

Result<Analysis> analyze(const Scenario& scenario, const AnalysisOptions& options) {
    return watchThreads(options.watcher, [&](WatchedWork& watched) -> Result<Analysis> {
        const StudyCall call({&scenario, 1});
        loom::AnalysisRequest request{.price = options.price, .threads = options.threads, .also = options.also};
        request.overrides.settings = options.settings;
        const loom::Result<loom::RunAnalysis> found =
            loom::analyzeInput(call.inputs().front(), request, call.caller(), watched.progress);
        if (!found) return call.refusal(found.error());
        const loom::Report report = loom::analysisReport(*found);
        return Analysis{loom::analysisHeadline(*found).english(),
                        loom::writeText(report, [](const std::string& text) { return text; }),
                        loom::writeJson(loom::dataOf(report)), call.warnings()};
    });
}

}  // namespace clusterloom
