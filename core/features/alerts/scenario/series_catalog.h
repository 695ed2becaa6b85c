// The series that a run has for its monitor: names, labels and meanings. core/features/alerts/results reads them from the
// records.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace loom {

// The probe that computes a series.
enum class SeriesSource : std::uint8_t { health, nodes, links, tasks, programs, storage };
inline constexpr std::size_t kSeriesSources = 6;

enum class SeriesKind : std::uint8_t {
    gauge,
    state,      // a gauge that says whether something is broken: however short, that counts as an incident
    clock,      // a gauge that changes between records
    counter,    // one that ends in _seconds_total changes between records
    histogram,  // NAME_bucket, NAME_sum and NAME_count
    truth,      // known to the simulation, not to a monitor
};

struct SeriesFamily {
    std::string_view name;
    SeriesSource source;
    SeriesKind kind;
    std::string_view labels;  // label names, separated by blanks
    std::string_view help;

    [[nodiscard]] bool hasLabel(std::string_view label) const;
    [[nodiscard]] bool changesBetweenRecords() const {
        return kind == SeriesKind::clock || kind == SeriesKind::truth || name.ends_with("_seconds_total");
    }
    // The family's name, or the three series names of a histogram.
    [[nodiscard]] std::vector<std::string> seriesNames() const;
};

std::span<const SeriesFamily> seriesFamilies();
// Null for a name that no run has.
const SeriesFamily* familyOfSeries(std::string_view name);
// "utilisation" for "utilization", "util" and the like; any other name as it is.
std::string catalogSpelling(std::string name);

inline constexpr std::string_view kAlertsSeries = "ALERTS";

}  // namespace loom
