// What the chart of the alerts shows: series, a threshold, and when alerts were pending and firing.
#pragma once

#include <QString>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/features/alerts/results/alert_analysis.h"
#include "core/features/alerts/results/series_courses.h"

namespace loom {

struct AlertPlot {
    struct Band {
        enum class Kind : std::uint8_t { pending, firing, incident };
        Kind kind;
        Time begin, end;
    };

    std::vector<SampledSeries> simulated, recorded;
    std::size_t leftOut = 0;  // number of series that are not plotted
    Time step, recordedStep;  // how long a sample stays valid
    std::optional<double> threshold, clear;
    std::vector<Band> bands;  // those of one kind do not overlap
    QString problem;          // why the plot is incomplete
};

struct AlertPlotRequest {
    RunPtr run;
    std::shared_ptr<const AlertAnalysis> analysis;
    std::optional<std::size_t> rule;       // the rule whose alerts are shaded
    std::optional<promql::Labels> labels;  // limits the plot to one alert of the rule
    std::string query;                     // a comparison with a number is drawn as series and threshold
    std::string recordedFile;              // path of a recording to compare with; may be empty
};

// Plays the run's records once. Any thread.
AlertPlot makeAlertPlot(const AlertPlotRequest& request, const Progress* progress);

}  // namespace loom
