// Formats: docs/querying/api.md, docs/instrumenting/exposition_formats.md and docs/configuration/unit_testing_rules.md of
// Prometheus.
#include "core/features/alerts/results/recorded_series.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/file.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/trim.h"
#include "core/features/alerts/scenario/series_catalog.h"
#include "core/io/text/plain_text.h"
#include "core/scenario/json_document.h"

namespace loom {

namespace {

constexpr std::uint64_t kLargestRecording = 256U << 20U;
constexpr std::size_t kMaxRecordedSamples = 10'000'000;
constexpr double kLatestRecordedMs = 4e12;  // 2096; the span of all must fit into Time
constexpr std::int64_t kNsInMs = 1'000'000;

// Collects samples in any order.
class SampleRecording {
public:
    using Line = std::vector<std::pair<std::int64_t, std::optional<double>>>;  // ms, and a value or none for stale

    // Scraped series each have an interval of their own; those of a range query share its step.
    explicit SampleRecording(bool scraped = false) : scraped_(scraped) {}

    Line& line(promql::Labels labels) {
        if (promql::labelValue(labels, promql::kNameLabel).empty()) promql::setLabel(labels, promql::kNameLabel, "recorded");
        const auto [place, added] = lines_.try_emplace(recorded_.store.intern(std::move(labels)));
        return place->second;
    }

    Status add(Line& line, double milliseconds, std::optional<double> value) {
        if (!(milliseconds >= 0 && milliseconds <= kLatestRecordedMs)) return failure("the time is not between 1970 and 2096");
        if (++samples_ > kMaxRecordedSamples) return failure("there are more than 10 million samples");
        line.emplace_back(std::llround(milliseconds), value);
        return Done{};
    }

    // `step`: given, and then time zero is zero. `marksGaps`: if all samples lie on one grid, a missing one ends its series.
    Result<RecordedSeries> finish(std::optional<Time> step, bool marksGaps) {
        if (samples_ == 0) return failure("there are no samples");
        std::vector<std::int64_t> gaps;
        std::int64_t first = step ? 0 : std::llround(kLatestRecordedMs), last = 0;
        for (auto& [labels, line] : lines_) {
            stableSort(line, {}, &Line::value_type::first);
            for (std::size_t i = 0; i < line.size(); ++i) {
                first = std::min(first, line[i].first);
                last = std::max(last, line[i].first);
                if (i > 0 && line[i].first > line[i - 1].first) gaps.push_back(line[i].first - line[i - 1].first);
            }
        }
        std::ranges::sort(gaps);
        const std::int64_t least = gaps.empty() ? 15'000 : gaps[0];
        for (const auto& [labels, line] : lines_)
            marksGaps =
                marksGaps && ranges::all_of(line, [&](const auto& sample) { return (sample.first - first) % least == 0; });
        // Scrapes are some ms early or late.
        const std::int64_t middle = gaps.empty() || marksGaps ? least : gaps[gaps.size() / 2];
        const std::int64_t usual = middle >= 2000 && !marksGaps ? (middle + 500) / 1000 * 1000 : middle;
        recorded_.step = step.value_or(Time::fromNanoseconds(usual * kNsInMs));
        recorded_.end = Time::fromNanoseconds((last - first) * kNsInMs);
        recorded_.store.setOrigin(static_cast<double>(first) / 1e3);
        for (const auto& [labels, line] : lines_)
            if (const Status stored = store(labels, line, first, marksGaps); !stored) return stored.error();
        return std::move(recorded_);
    }

private:
    Status store(promql::LabelsId labels, const Line& line, std::int64_t origin, bool marksGaps) {
        promql::StoredSeries& series = recorded_.store.series(labels);
        Time step = Time::never();
        for (std::size_t i = 1; scraped_ && i < line.size(); ++i)
            if (line[i].first > line[i - 1].first)
                step = std::min(step, Time::fromNanoseconds((line[i].first - line[i - 1].first) * kNsInMs));
        if (step.isNever()) step = recorded_.step;
        const auto markGap = [&](Time before) {
            if (marksGaps && !series.samples.empty() && series.samples.back().time + step < before)
                series.markStale(series.samples.back().time + step);
        };
        for (const auto& [milliseconds, value] : line) {
            const Time time = Time::fromNanoseconds((milliseconds - origin) * kNsInMs);
            markGap(time);
            if (!value) {
                series.markStale(time);
            } else if (series.samples.empty() || series.samples.back().time < time) {
                series.append(time, *value);
            } else if (promql::sampleText(*value) != promql::sampleText(series.samples.back().value)) {
                return failure("%1 has two values at the time %2",
                               {promql::labelsText(recorded_.store.labels(labels)).substr(0, 200),
                                promql::sampleText(static_cast<double>(milliseconds) / 1e3)});
            }
        }
        markGap(Time::never());
        return Done{};
    }

    bool scraped_;
    RecordedSeries recorded_;
    std::map<promql::LabelsId, Line> lines_;
    std::size_t samples_ = 0;
};

std::optional<double> recordedNumber(const Json& value) {
    if (value.is_number()) return value.get<double>();
    return value.is_string() ? promql::parseSample(trim(value.get_ref<const std::string&>())) : std::nullopt;
}

// Tools that pass the API's answer on write the time in ms; no time in seconds is so great.
Status readRecordedPoint(const Json& point, SampleRecording& recording, SampleRecording::Line& line) {
    if (!point.is_array() || point.size() != 2) return failure("a sample is a time and a value, as in [1435781430.781, \"1\"]");
    const std::optional<double> time = recordedNumber(point[0]), value = recordedNumber(point[1]);
    if (!time) return failure("the time is not a number of seconds since 1970");
    if (!value && !point[1].is_null()) return failure("the value is not a number");
    return recording.add(line, *time > 1e11 ? *time : *time * 1e3, value);
}

Status readRecordedResult(const Json& result, const std::string& path, SampleRecording& recording) {
    if (!result.is_object() || (!result.contains("values") && !result.contains("value")))
        return failureAt(path, result.contains("histograms") || result.contains("histogram")
                                   ? "is a native histogram; query its histogram_quantile(), or a classic histogram's buckets"
                                   : "has no 'values'");
    promql::Labels labels;
    if (const auto metric = result.find("metric"); metric != result.end() && !metric->is_null()) {
        if (!metric->is_object()) return failureAt(path + ".metric", "must be an object of labels");
        for (const auto& item : metric->items())
            if (!item.value().is_null() && item.value() != "")
                labels.emplace_back(item.key(), item.value().is_string() ? item.value().get<std::string>() : item.value().dump());
        stableSort(labels);
    }
    SampleRecording::Line& line = recording.line(std::move(labels));
    if (!result.contains("values")) {
        const Status read = readRecordedPoint(result["value"], recording, line);
        return read ? read : failureAt(path + ".value", read.error().cause);
    }
    const Json& values = result["values"];
    if (!values.is_array()) return failureAt(path + ".values", "must be a list");
    for (std::size_t i = 0; i < values.size(); ++i)
        if (const Status read = readRecordedPoint(values[i], recording, line); !read)
            return failureAt(path + ".values[" + std::to_string(i) + "]", read.error().cause);
    return Done{};
}

Result<RecordedSeries> readApiAnswer(std::string_view text) {
    const Result<Json> root = parseJson(text, {.bytes = kLargestRecording, .values = kMaxRecordedSamples});
    if (!root) return root.error();
    if (root->contains("status") && (*root)["status"] == "error")
        return failure(
            "Prometheus answered with an error: %1",
            {root->contains("error") ? Message::verbatim((*root)["error"].dump().substr(0, 300)) : Message("none is named")});
    const Json* results = &*root;
    std::string path;
    for (const char* key : {"data", "result"})
        if (results->contains(key)) {
            results = &(*results)[key];
            path += (path.empty() ? "" : ".") + std::string(key);
        }
    if (!results->is_array())
        return failureAt(path, "this is not Prometheus's response to a range query: that has a list under data.result");
    if (results->empty()) return failureAt(path, "the query found no series");
    SampleRecording recording;
    for (std::size_t i = 0; i < results->size(); ++i)
        if (const Status read = readRecordedResult((*results)[i], path + "[" + std::to_string(i) + "]", recording); !read)
            return read.error();
    return recording.finish(std::nullopt, true);
}

// Leaves what follows the labels in `text`.
Result<promql::Labels> takeSeriesLabels(std::string_view& text) {
    promql::Scanner scan(text);
    const promql::Expression selector = promql::readSelector(scan);
    if (!scan.ok()) return scan.error();
    promql::Labels labels;
    promql::setLabel(labels, promql::kNameLabel, selector.name);
    for (const promql::LabelMatcher& matcher : selector.matchers) {
        if (matcher.negated || matcher.pattern)
            return failure("the label '%1' of a series needs '='", {matcher.label.substr(0, 80)});
        promql::setLabel(labels, matcher.label, matcher.value);
    }
    text.remove_prefix(selector.end);
    return labels;
}

// Empty at the end, and where a comment or an exemplar begins.
std::string_view takeSeriesWord(std::string_view& text) {
    text = trim(text);
    const std::string_view word = text.substr(0, text.starts_with('#') ? 0 : text.find_first_of(" \t"));
    text.remove_prefix(word.size());
    return word;
}

Error noSampleValue(std::string_view word) { return failure("'%1' is not a value", {word.substr(0, 40)}); }

// a, axN and a+bxN are N + 1 values; _xN is N missing ones.
Status expandSeriesWord(std::string_view word, Time interval, SampleRecording& recording, SampleRecording::Line& line,
                        double& position) {
    const std::size_t times = word.rfind('x');
    const std::string_view head = word.substr(0, times);
    const std::optional<double> more = times == std::string_view::npos ? 0 : promql::parseSample(word.substr(times + 1));
    if (!more || *more < 0 || *more != std::floor(*more)) return noSampleValue(word);
    if (head == "_") {
        position += times == std::string_view::npos ? 1 : *more;
        return Done{};
    }
    std::size_t sign = head.find_first_of("+-", 1);
    while (sign != std::string_view::npos && (head[sign - 1] | 0x20) == 'e') sign = head.find_first_of("+-", sign + 1);
    const std::optional<double> start = promql::parseSample(head.substr(0, sign));
    const std::optional<double> by = sign == std::string_view::npos ? 0 : promql::parseSample(head.substr(sign));
    if (word != "stale" && (!start || !by)) return noSampleValue(word);
    if (*more > kMaxRecordedSamples) return failure("there are more than 10 million samples");
    for (std::size_t i = 0; i <= static_cast<std::size_t>(*more); ++i) {
        const std::optional<double> value =
            start ? std::optional(*start + by.value_or(0) * static_cast<double>(i)) : std::nullopt;
        if (Status added = recording.add(line, position++ * interval.seconds() * 1e3, value); !added) return added;
    }
    return Done{};
}

// `interval` none: a value and its timestamp, in units of `unit` ms.
Status readSeriesLine(std::string_view text, std::optional<Time> interval, double unit, SampleRecording& recording) {
    Result<promql::Labels> labels = takeSeriesLabels(text);
    if (!labels) return labels.error();
    SampleRecording::Line& line = recording.line(std::move(*labels));
    if (interval) {
        double position = 0;
        for (std::string_view word = takeSeriesWord(text); !word.empty(); word = takeSeriesWord(text))
            if (Status read = expandSeriesWord(word, *interval, recording, line, position); !read) return read;
        return position > 0 ? Status(Done{}) : failure("the series has no values");
    }
    const std::string_view word = takeSeriesWord(text), stamp = takeSeriesWord(text);
    const std::optional<double> value = promql::parseSample(word), time = stamp.empty() ? 0 : promql::parseSample(stamp);
    if (!value) return noSampleValue(word);
    if (!time || !takeSeriesWord(text).empty())
        return failure("a line is a series, a value and a timestamp; lists of values need a first line such as 'load 1m'");
    return recording.add(line, *time * unit, value);
}

Result<Time> checkedInterval(double seconds) {
    if (seconds < 1e-3 || seconds > 365 * 86400.0) return failure("the interval must be between 1 ms and a year");
    return Time::fromNanoseconds(std::llround(seconds * 1e3) * kNsInMs);
}

Result<RecordedSeries> readSeriesLines(std::string_view text) {
    const double unit = trim(text).ends_with("# EOF") ? 1e3 : 1;
    SampleRecording recording(true);
    std::optional<Time> interval;
    bool first = true;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const std::size_t length = std::min(text.find('\n'), text.size() - 1) + 1;
        const std::string_view line = trim(text.substr(0, length));
        text.remove_prefix(length);
        if (line.empty() || line.starts_with('#')) continue;
        if (std::exchange(first, false) && line.starts_with("load ") && line.back() > '9') {
            const Result<double> seconds = promql::parseDuration(line.substr(5));
            const Result<Time> checked = seconds ? checkedInterval(*seconds) : seconds.error();
            if (!checked) return failureAt(std::to_string(number), checked.error().cause);
            interval = *checked;
        } else if (const Status read = readSeriesLine(line, interval, unit, recording); !read) {
            return failureAt(std::to_string(number), read.error().message());
        }
    }
    return recording.finish(interval, !interval);
}

}  // namespace

Result<RecordedSeries> parseRecordedSeries(std::string_view text) {
    const std::string_view start = trim(text);
    // Also what only JSON has around it, a remark or a fence, so that the error is that of JSON.
    const bool isJson =
        start.find_first_of("[/`") == 0 || (start.starts_with('{') && trim(start.substr(1)).find_first_of("\"}'/") == 0);
    return isJson ? readApiAnswer(text) : readSeriesLines(text);
}

Result<RecordedSeries> loadRecordedSeries(const std::string& path) {
    Result<std::string> text = readWholeFile(path, kLargestRecording);
    if (text) text = plainText(std::move(*text));
    if (!text) return text.error().in(path);
    Result<RecordedSeries> recorded = parseRecordedSeries(*text);
    if (!recorded) return recorded.error().in(path);
    return recorded;
}

Result<RecordedSeries> expandSeries(std::span<const std::string> lines, Time interval) {
    const Result<Time> checked = checkedInterval(secondsOf(interval));
    if (!checked) return checked.error();
    SampleRecording recording;
    for (const std::string& line : lines)
        if (const Status read = readSeriesLine(line, *checked, 1, recording); !read)
            return failureAt(line.substr(0, 60), read.error().message());
    return recording.finish(*checked, false);
}

std::string lackingSeries(const RecordedSeries& recorded, const promql::Expression& expression) {
    std::string text;
    promql::visitSelectors(expression, [&](const promql::Expression& selector, Time, bool mayLack) {
        if (!text.empty() || mayLack || selector.name == kAlertsSeries || !recorded.store.named(selector.name).empty()) return;
        std::vector<std::string> names = recorded.store.names();
        names.resize(std::min<std::size_t>(names.size(), 1000));
        const Message hint = didYouMean(selector.name.substr(0, 200), names);
        text = "the recording has no series '" + selector.name.substr(0, 200) + "'" +
               (!hint.empty() || names.empty() ? hint.english() : "; its first is '" + names[0] + "'");
    });
    return text;
}

}  // namespace loom
