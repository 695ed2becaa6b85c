// A run of requests from devices is described by its response times and energy, because its makespan only follows the arrivals.
#include "app/features/edge/request_reason.h"
#include "app/features/lessons/lesson_hooks.h"
#include "app/frame/feature.h"
#include "app/session/engine/digest.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/features/edge/edge_measures.h"
#include "core/features/edge/edge_summary.h"
#include "core/model/platform/edge_device_spec.h"
#include "core/results/measures/measures.h"

namespace loom {

namespace {

class RequestDigest final : public FeatureDigest {
public:
    explicit RequestDigest(const RunMeasures& measures)
        : outcome_(Text("%1 of %2 requests are answered."),
                   {measuredEdge(measures)->requestTimes.size(), measuredEdge(measures)->requests}) {
        const auto sentence = [&](const char* metric, const Text& pattern) {
            const Result<MeasureValue> value = measures.value(metric);
            return value ? Message(pattern, {formatMeasure(*value, *measures.run().scenario)}) : Message();
        };
        time_ = sentence("meanRequestTime", Text("A request takes %1 on average."));
        details_ = {sentence("missedDeadlines", Text("%1 miss their deadline.")),
                    sentence("energyPerRequest", Text("The devices use %1 per request.")),
                    sentence("batteryLife", Text("The first battery lasts %1."))};
    }

    [[nodiscard]] QString outcome(const Scenario&, const Digest&) const override { return messageText(outcome_); }
    [[nodiscard]] Headline costs(const Scenario&, const Digest&) const override {
        QStringList details;
        for (const Message& each : details_) details << messageText(each);
        return {messageText(time_), joinedSentences(details)};
    }
    [[nodiscard]] QString whyStuck(const Run&) const override { return {}; }
    [[nodiscard]] bool isJudgedByMakespan() const override { return false; }

private:
    Message outcome_, time_;
    Messages details_;
};

// The other members of a run may only be read once its trace has ended.
std::shared_ptr<const FeatureDigest> requestDigestOf(const Run& run) {
    const std::size_t records = run.trace->size();
    if (records == 0 || (*run.trace)[records - 1].kind != RecordKind::runEnd) return nullptr;
    if (run.world == WorldKind::real || run.scenario->system != nullptr || !isEdgeScenario(*run.scenario)) return nullptr;
    const RunMeasures measures(run);
    return measuredEdge(measures) != nullptr && measuredEdge(measures)->requests > 0
               ? std::make_shared<const RequestDigest>(measures)
               : nullptr;
}

QString requestTimeInLesson(const Run& run, bool) {
    const std::shared_ptr<const FeatureDigest> digest = requestDigestOf(run);
    return digest ? digest->costs(*run.scenario, Digest()).text : QString();
}

}  // namespace

Feature edgeFeature() {
    Feature feature;
    feature.makeDigest = requestDigestOf;
    feature.of<LessonHooks>().remark = requestTimeInLesson;
    feature.explainChange = explainChangedRequests;
    feature.addDifferences = [](const ScenarioFile& file, const ScenarioFile& other, QStringList& phrases) {
        if (file.of<EdgeDeviceSpecs>() != other.of<EdgeDeviceSpecs>())
            phrases << QCoreApplication::translate("RunWords", "changed edge devices");
    };
    return feature;
}

}  // namespace loom
