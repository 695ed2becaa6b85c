#include "core/features/alerts/promql/series_store.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"

namespace loom::promql {

namespace {

// The first of the samples that is later than `time`.
const Sample* firstSampleAfter(const std::vector<Sample>& samples, Time time) {
    const Sample* end = samples.data() + samples.size();
    if (samples.empty() || samples.back().time <= time) return end;
    return std::partition_point(samples.data(), end, [time](const Sample& sample) { return sample.time <= time; });
}

}  // namespace

std::string_view labelValue(const Labels& labels, std::string_view name) {
    for (const Label& label : labels)
        if (label.first == name) return label.second;
    return {};
}

void setLabel(Labels& labels, std::string_view name, std::string_view value) {
    Label label{std::string(name), std::string(value)};  // both may point into `labels`
    ranges::erase_if(labels, [&](const Label& each) { return each.first == label.first; });
    if (label.second.empty()) return;
    const auto place = ranges::lower_bound(labels, label);
    labels.insert(place, std::move(label));
}

std::string quotedLabel(std::string_view value) {
    std::string text = "\"";
    for (const char c : value) {
        if (c == '\\' || c == '"' || c == '\n') text += '\\';
        text += c == '\n' ? 'n' : c;
    }
    return text + '"';
}

std::string labelsText(const Labels& labels) {
    const std::string name(labelValue(labels, kNameLabel));
    std::string list;
    for (const auto& [key, value] : labels)
        if (key != kNameLabel) list.append(list.empty() ? "" : ",").append(key).append("=").append(quotedLabel(value));
    return list.empty() && !name.empty() ? name : name + "{" + list + "}";
}

std::string sampleText(double value) {
    if (std::isnan(value)) return "NaN";
    if (std::isinf(value)) return value > 0 ? "+Inf" : "-Inf";
    return value == std::floor(value) && std::abs(value) < 1e15 ? std::to_string(static_cast<std::int64_t>(value))
                                                                : exactNumber(value);
}

std::optional<double> parseSample(std::string_view text) {
    if (text.starts_with('+')) text.remove_prefix(1);
    return parseExactly<double>(text);
}

void StoredSeries::append(Time time, double value) {
    if (!samples.empty() && value < samples.back().value) resets.push_back({time, samples.back().value});
    samples.push_back({time, value});
    const std::size_t half = samples.size() / 2;
    if (half < 4 || keep.isNever() || samples[half].time + keep > time) return;
    const Time oldest = samples[half].time;
    samples.erase(samples.begin(), samples.begin() + static_cast<std::ptrdiff_t>(half));
    ranges::erase_if(resets, [oldest](const Sample& reset) { return reset.time <= oldest; });
    ranges::erase_if(stale, [oldest](Time mark) { return mark < oldest; });
}

void StoredSeries::markStale(Time time) {
    if (isLive()) stale.push_back(time);
}

std::span<const Sample> StoredSeries::between(Time from, Time to) const {
    return {firstSampleAfter(samples, std::min(from, to)), firstSampleAfter(samples, to)};
}

const Sample* StoredSeries::at(Time time, Time lookback) const {
    const Sample* after = firstSampleAfter(samples, time);
    if (after == samples.data()) return nullptr;
    const Sample* sample = after - 1;
    if (time - sample->time >= lookback) return nullptr;
    if (stale.empty()) return sample;
    const auto mark = ranges::upper_bound(stale, sample->time);
    return mark != stale.end() && *mark <= time ? nullptr : sample;
}

LabelsId SeriesStore::intern(Labels labels) {
    const auto [entry, added] = ids_.try_emplace(std::move(labels), static_cast<LabelsId>(sets_.size()));
    if (added) sets_.push_back({&entry->first});
    return entry->second;
}

LabelsId SeriesStore::withoutName(LabelsId id) {
    if (const std::optional<LabelsId> known = sets_[id].nameless) return *known;
    Labels rest = labels(id);
    setLabel(rest, kNameLabel, "");
    const LabelsId nameless = intern(std::move(rest));
    sets_[id].nameless = nameless;
    return nameless;
}

StoredSeries& SeriesStore::series(LabelsId id) {
    Set& set = sets_[id];
    if (set.series != nullptr) return *set.series;
    set.series = &series_.emplace_back(StoredSeries{id});
    byName_[""].push_back(set.series);
    if (const std::string_view name = labelValue(*set.labels, kNameLabel); !name.empty())
        byName_[std::string(name)].push_back(set.series);
    return *set.series;
}

std::span<const StoredSeries* const> SeriesStore::named(std::string_view name) const {
    const auto found = byName_.find(name);
    if (found == byName_.end()) return {};
    return found->second;
}

std::vector<std::string> SeriesStore::names() const {
    std::vector<std::string> all;
    for (const auto& [name, list] : byName_)
        if (!name.empty()) all.push_back(name);
    return all;
}

}  // namespace loom::promql
