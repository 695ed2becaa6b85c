// The headline and the figures of the page of label sets.
#pragma once

#include <optional>
#include <vector>

#include <QCoreApplication>

#include "app/features/crowd/labels/forecast_chart.h"
#include "app/features/crowd/labels/label_set_study.h"
#include "app/features/studies/heat_map.h"
#include "app/text/headline.h"

namespace loom {

// All functions except headline() need a finished analysis.
class LabelFigures {
    Q_DECLARE_TR_FUNCTIONS(LabelFigures)

public:
    static Headline headline(const LabelSetStudy& study);
    // The agreement, and what the figures leave out.
    static QString notice(const LabelResults& results);
    static ForecastFigure forecast(const LabelResults& results);
    // The rows of the heat map: the first workers in the order of LabelSetStudy::kSort.
    static std::vector<std::uint32_t> sortedWorkers(const StudiedLabels& labels, const QString& order);
    static HeatFigure skills(const LabelResults& results, const std::vector<std::uint32_t>& workers);
    // The confusion matrix of one worker, or of all if none is given.
    static HeatFigure confusion(const LabelResults& results, std::optional<std::uint32_t> worker);

private:
    static QString judgedBy(const LabelResults& results);
};

}  // namespace loom
