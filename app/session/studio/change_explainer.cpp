#include "app/session/studio/change_explainer.h"

#include "app/session/engine/change_factors.h"
#include "app/session/studio/studio.h"
#include "app/text/job_traits.h"
#include "core/systems/system.h"

namespace loom {

namespace {

const char* explainedMetric(const Run& run, const Digest& digest) {
    const auto& system = run.scenario->system;
    const bool isByMakespan = (!digest.feature || digest.feature->isJudgedByMakespan()) &&
                              jobTraitsOf(*run.scenario).isJudgedByTasks && !(system && system->system->runsContinuously);
    return digest.jobs ? "meanWait" : isByMakespan ? "makespan" : nullptr;
}

ChangeReason reasonBetweenRuns(const Run& run, const Run& baseline, const char* metric) {
    for (const Run* each : {&run, &baseline})
        if (each->world != WorldKind::simulated || !each->complete() || each->detail != RecordDetail::full) return {};
    if (Message own = featureReasonOf(run, baseline); !own.empty() || metric == nullptr) return {std::move(own)};
    return changeReasonOf(run, baseline, metric);
}

}  // namespace

ChangeExplainer::ChangeExplainer(Studio* studio) : studio_(studio) {
    constexpr int kRest = 150;  // ms
    rest_.setSingleShot(true);
    rest_.setInterval(kRest);
    connect(&rest_, &QTimer::timeout, this, &ChangeExplainer::compareInBackground);
}

ChangeReason ChangeExplainer::reason() {
    constexpr std::size_t kRecordsAtOnce = 10'000;  // so few take less than a frame, and the headline need not change twice
    const RunPtr run = studio_->view().run(), baseline = studio_->view().ghost();
    const RunEntry* entry = studio_->runs().byRun(run);
    const DigestPtr baselineDigest = studio_->display().baselineDigest();
    if (entry == nullptr || !entry->digest || !run || !baseline || !baselineDigest || run == baseline) return {};
    if (run == run_.lock() && baseline == baseline_.lock()) return reason_;
    run_ = run;
    baseline_ = baseline;
    metric_ = explainedMetric(*baseline, *baselineDigest) != nullptr ? explainedMetric(*run, *entry->digest) : nullptr;
    job_.cancel();
    rest_.stop();
    if (run->trace->size() + baseline->trace->size() <= kRecordsAtOnce)
        return reason_ = reasonBetweenRuns(*run, *baseline, metric_);
    rest_.start();
    return reason_ = {};
}

void ChangeExplainer::compareInBackground() {
    const RunPtr run = run_.lock(), baseline = baseline_.lock();
    if (!run || !baseline) return;
    if (studio_->engine().busy()) return rest_.start();
    job_.compute([this, run, baseline, metric = metric_](RunControl&, const BackgroundJob::Post&) {
        return [this, made = reasonBetweenRuns(*run, *baseline, metric)] {
            reason_ = made;
            emit found();
        };
    });
}

}  // namespace loom
