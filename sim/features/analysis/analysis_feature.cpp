#include "sim/extension/sim_feature.h"
#include "sim/features/analysis/analysis_report.h"

namespace loom {

namespace {

Messages answerOfRecordedRun(const Run& run) {
    if (!run.scenario->report.isOfOneRun() || run.world != WorldKind::simulated || run.scenario->file.anonymise) return {};
    const Result<RunAnalysis> analysis = analyzeScenario(run.scenario, {}, {.warn = [](const Message&) {}}, Progress());
    if (!analysis) return {};
    return {analysisHeadline(*analysis), secondSentenceOf(*analysis), enoughWorkersSentence(*analysis)};
}

}  // namespace

SimFeature analysisSimFeature() {
    SimFeature feature;
    feature.answerOfRun = answerOfRecordedRun;
    return feature;
}

}  // namespace loom
