// Time series with labels, as Prometheus keeps them: samples in the order of time, and marks where a series went stale.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.h"

namespace loom::promql {

inline constexpr std::string_view kNameLabel = "__name__";
inline constexpr Time kLookback = Time::fromNanoseconds(300'000'000'000);  // Prometheus's --query.lookback-delta

using Label = std::pair<std::string, std::string>;
using Labels = std::vector<Label>;  // sorted by name; an empty value is no label
using LabelsId = std::uint32_t;     // identifies a label set within one store; 0 is the empty set

// Returns an empty text if the label is absent.
std::string_view labelValue(const Labels& labels, std::string_view name);
// An empty value removes the label.
void setLabel(Labels& labels, std::string_view name, std::string_view value);
// The value in double quotes, with \\, \" and \n, as the exposition formats and PromQL have it.
std::string quotedLabel(std::string_view value);
// Formats labels as up{node="n1"}, or {} if there are none.
std::string labelsText(const Labels& labels);
// The shortest text that reads back; +Inf, -Inf, NaN.
std::string sampleText(double value);
std::optional<double> parseSample(std::string_view text);

struct Sample {
    Time time;
    double value = 0;
};

struct StoredSeries {
    LabelsId labels = 0;
    std::vector<Sample> samples = {};
    std::vector<Sample> resets = {};  // for each decrease, its time and the value before it
    std::vector<Time> stale = {};
    Time keep = Time::never();  // older samples may be dropped, except the newest of them

    // The sample must be later than all earlier ones.
    void append(Time time, double value);
    void markStale(Time time);
    [[nodiscard]] bool isLive() const { return !samples.empty() && (stale.empty() || stale.back() < samples.back().time); }
    // The samples in (from, to].
    [[nodiscard]] std::span<const Sample> between(Time from, Time to) const;
    // The newest sample at or before `time`; null if that is stale, or `lookback` old.
    [[nodiscard]] const Sample* at(Time time, Time lookback) const;
};

class SeriesStore {
public:
    // Pass never() as `lookback` if every series ends with a stale marker.
    explicit SeriesStore(Time lookback = kLookback) : lookback_(lookback) { intern({}); }
    SeriesStore(const SeriesStore&) = delete;
    SeriesStore& operator=(const SeriesStore&) = delete;
    SeriesStore(SeriesStore&&) = default;
    SeriesStore& operator=(SeriesStore&&) = default;
    ~SeriesStore() = default;

    LabelsId intern(Labels labels);
    [[nodiscard]] const Labels& labels(LabelsId id) const { return *sets_[id].labels; }
    [[nodiscard]] std::size_t labelSets() const { return sets_.size(); }
    LabelsId withoutName(LabelsId id);

    // Finds or adds a series. References stay valid.
    StoredSeries& series(LabelsId id);
    // The series of this name in insertion order, or all series if the name is empty.
    [[nodiscard]] std::span<const StoredSeries* const> named(std::string_view name) const;
    [[nodiscard]] std::vector<std::string> names() const;
    [[nodiscard]] Time lookback() const { return lookback_; }
    // The Unix time of time zero, for recorded series.
    [[nodiscard]] double origin() const { return origin_; }
    void setOrigin(double seconds) { origin_ = seconds; }

private:
    struct Set {
        const Labels* labels;
        StoredSeries* series = nullptr;
        std::optional<LabelsId> nameless = {};
    };

    Time lookback_;
    double origin_ = 0;
    std::map<Labels, LabelsId> ids_;
    std::vector<Set> sets_;
    std::deque<StoredSeries> series_;
    std::map<std::string, std::vector<const StoredSeries*>, std::less<>> byName_;
};

}  // namespace loom::promql
