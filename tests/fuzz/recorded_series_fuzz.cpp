// Any bytes as recorded series and as a rule file: an error that names a cause, or series whose samples are in order.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <string_view>

#include "core/features/alerts/results/recorded_series.h"
#include "core/features/alerts/results/rule_file.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    loom::Monitoring monitoring;
    if (const auto rules = loom::parseRuleFile(text, monitoring); !rules && rules.error().cause.empty()) std::abort();
    const auto recorded = loom::parseRecordedSeries(text);
    if (!recorded) {
        if (recorded.error().cause.empty()) std::abort();
        return 0;
    }
    for (const loom::promql::StoredSeries* series : recorded->store.named(""))
        if (std::ranges::adjacent_find(series->samples, std::greater_equal(), &loom::promql::Sample::time) !=
            series->samples.end())
            std::abort();
    return 0;
}
