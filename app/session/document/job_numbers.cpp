#include "app/session/document/job_numbers.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "core/scenario/job_values.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

// A quantity may be written without its unit, so its key tells what it is. Any other number has no unit.
NumberRange jobRangeOf(const std::string& key) {
    const auto endsWith = [name = toQString(key)](std::initializer_list<const char*> words) {
        return std::ranges::any_of(words,
                                   [&](const char* word) { return name.endsWith(QLatin1String(word), Qt::CaseInsensitive); });
    };
    if (endsWith({"work", "workPerByte"})) return {Dimension::work};
    if (endsWith({"bytes", "split", "size", "memory"})) return {Dimension::bytes};
    if (endsWith({"submit", "pause", "duration", "time", "seconds"})) return kAnyTime;
    return endsWith({"partitions", "replicas", "cores", "count", "minShare"}) ? kCountRange : NumberRange();
}

// Sets a value only where `Job` is not const.
template <class Job>
void walkJobValues(const NumberWalk& at, Job& job) {
    for (JobValue& value : jobValues(job, kMostListedElements)) {
        NumberWalk place = at.in(value.path);
        for (const std::string& owner : value.owners) place = place.in({}, toQString(owner));
        const NumberRange range = jobRangeOf(value.key);
        std::string text = value.text;
        if (const Result<double> read = parseQuantity(text, range.dimension)) {
            std::conditional_t<std::is_const_v<Job>, const double, double> number = *read;
            if (place.number({}, parameterTitle(value.key), range, number))
                text = range.whole ? formatNumber(number) : exactNumber(number);
        } else if (const Result<Spec> written = parseSpec(text); written && value.key == "algorithm") {
            std::conditional_t<std::is_const_v<Job>, const Spec&, Spec> spec = *written;
            place.parameters(spec, workloadRegistry());
            if (spec != *written) text = spec.text();
        }
        if constexpr (!std::is_const_v<Job>) {
            if (std::exchange(value.text, text) == text) continue;
            if (Result<DescribedJob> changed = withJobValue(job, value)) job = std::move(*changed);
        }
    }
}

}  // namespace

void walkJobNumbers(const NumberWalk& at, const DescribedJob& job) { walkJobValues(at, job); }

void walkJobNumbers(const NumberWalk& at, DescribedJob& job) { walkJobValues(at, job); }

}  // namespace loom
