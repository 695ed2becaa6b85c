// Any bytes as a rule: an error that names place and cause, or a rule that reads back from its sentence and can be evaluated.
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string_view>
#include <utility>

#include "core/features/alerts/results/alert_analysis.h"
#include "core/features/alerts/scenario/alert_sentence.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto rule = loom::parseAlertSentence(std::string_view(reinterpret_cast<const char*>(data), size));
    if (!rule) {
        if (rule.error().place.empty() || rule.error().cause.empty()) std::abort();
        return 0;
    }
    const auto back = loom::parseAlertSentence(loom::alertSentence(*rule));
    if (!back || back->name != rule->name || back->when != rule->when || back->actions != rule->actions) std::abort();
    loom::Monitoring monitoring;
    monitoring.scrape = 60;
    monitoring.rules = {*rule};
    auto plan = loom::planAlerts(monitoring, nullptr);
    if (!plan) return 0;
    auto recorded = loom::parseRecordedSeries(
        "load 1m\nup{node=\"a\"} 1 0 0 stale 1\nup{node=\"b\"} NaN Inf -1 0 0\nh{le=\"1\"} 0+1x4\nh{le=\"+Inf\"} 0 5 2 2 9\n");
    loom::analyseAlerts(*recorded, std::make_shared<const loom::AlertPlan>(std::move(*plan)));
    return 0;
}
