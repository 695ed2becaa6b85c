// The metrics of a scenario's question against the value of its slider.
#pragma once

#include <map>
#include <vector>

#include <QStringList>

#include "app/session/document/document.h"
#include "core/results/measures/measures.h"

namespace loom {

struct QuestionCurve {
    struct Metric {
        QString title{};
        MeasureUnit unit{};
        std::string currency{};
        std::map<double, double> points{};  // by the slider's value; all are finite

        // Rounded, with its unit.
        [[nodiscard]] QString text(double value) const;
    };

    // Takes over the points of `other` if that is of the same scenario, apart from the slider.
    void addPointsOf(const QuestionCurve& other);

    FilePtr scenario{};  // with the slider at a fixed value; null if the question's slider names no number
    std::vector<Metric> metrics{};
    std::optional<double> current{};  // the slider's value in the run that was measured
    QStringList readings{};           // each metric in that run, or why it has no value
};

// These may be called from any thread.

// The values that the question lists, ascending.
std::vector<double> questionValues(const ScenarioFile& file);
// The one point of a complete run of `file`. A question without metrics is about the makespan.
QuestionCurve measureQuestion(const ScenarioFile& file, const Run& run);
// Simulates each value of the question. One whose run does not finish gets no point.
QuestionCurve sweepQuestion(const ScenarioFile& file, const Progress& progress);

}  // namespace loom
