// An analysed label set, with display names for its workers, items, classes and methods.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "core/features/crowd/model/label_forecast.h"
#include "core/io/report/report.h"

namespace loom {

struct StudiedLabels {
    StudiedLabels(LabelSet inSet, LabelStudy inStudy);

    LabelSet set;
    LabelStudy study;
    VoteGroups votes;  // by item
};
using StudiedLabelsPtr = std::shared_ptr<const StudiedLabels>;

// Cheap to copy, so that each table can own it.
struct LabelResults {
    StudiedLabelsPtr labels = {};
    std::shared_ptr<const LabelForecast> forecast = {};  // null until it is known
    LabelStudySettings settings = {};
    ReportMedium medium = ReportMedium::terminal;
    double priceScale = 1;  // multiplies the prices of study and forecast, so that another pay needs no new study
    std::string currency = {};

    [[nodiscard]] const LabelSet& set() const { return labels->set; }
    [[nodiscard]] const LabelStudy& study() const { return labels->study; }
    [[nodiscard]] bool inWindow() const { return medium == ReportMedium::window; }

    // On a terminal, shortens a long name by dropping its middle, because addresses differ at their end.
    [[nodiscard]] std::string shortened(const std::string& name) const;
    // The worker's name, with a mark if the worker is a model.
    [[nodiscard]] Message workerName(std::uint32_t worker) const;
    // Empty for a worker without a flag.
    [[nodiscard]] Message flagOf(std::uint32_t worker) const;
    [[nodiscard]] Message flaggedWorkerName(std::uint32_t worker) const;
    [[nodiscard]] Message methodName(Aggregation method) const;
    // What answers are judged by: "the truth".
    [[nodiscard]] Message reference() const;
    // Formats a price of the study or the forecast.
    [[nodiscard]] std::string money(double price) const;
};

// Both give kNoFigure for a number that is not finite.
std::string labelDecimals(double value, int decimals);
Message labelPercent(double share, int decimals = 1);

}  // namespace loom
