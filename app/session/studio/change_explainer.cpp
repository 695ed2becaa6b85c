#include "app/session/studio/change_explainer.h"

#include <QTimer>

#include "app/session/studio/studio.h"
#include "app/text/job_traits.h"
#include "app/text/run_messages.h"

namespace loom {

ChangeReason ChangeExplainer::reason() {
    constexpr std::size_t kRecordsAtOnce = 10'000;  // so few take less than a frame, and the headline need not change twice
    constexpr int kRest = 150;                      // ms
    const RunPtr run = studio_->view().run(), baseline = studio_->view().ghost();
    const auto isExplained = [](const RunPtr& each, const DigestPtr& digest) {
        return each && digest && !digest->jobs && !digest->feature && jobTraitsOf(*each->scenario).isJudgedByTasks;
    };
    const RunEntry* entry = studio_->runs().byRun(run);
    if (entry == nullptr || run == baseline || !isExplained(run, entry->digest) ||
        !isExplained(baseline, studio_->display().baselineDigest()))
        return {};
    if (run == run_.lock() && baseline == baseline_.lock()) return reason_;
    const bool isSmall = run->trace->size() + baseline->trace->size() <= kRecordsAtOnce;
    run_ = run;
    baseline_ = baseline;
    const auto compare = [run, baseline] {
        return changeReasonOf(*run, *baseline,
                              [](double seconds, double other) { return briefSeconds(seconds, other).toStdString(); });
    };
    job_.cancel();
    if (isSmall) return reason_ = compare();
    reason_ = {};
    QTimer::singleShot(kRest, this, [this, run, baseline, compare] {
        if (run != run_.lock() || baseline != baseline_.lock()) return;
        job_.compute([this, compare](RunControl&, const BackgroundJob::Post&) {
            return [this, made = compare()] {
                reason_ = made;
                emit found();
            };
        });
    });
    return reason_;
}

}  // namespace loom
