#include "core/results/measures/metric_title.h"

#include "core/base/units.h"
#include "core/io/fields/number_walk.h"
#include "core/results/measures/measures.h"
#include "core/results/measures/own_metric.h"
#include "core/results/measures/task_statistic.h"
#include "core/systems/system_figures.h"

namespace loom {

Message metricTitle(const Scenario& scenario, const std::string& name) {
    if (scenario.system && name.starts_with("system."))
        return systemFigureTitle(*scenario.system->system, name.substr(name.find('.') + 1));
    return metricTitle(name);
}

Message metricTitle(const std::string& name) {
    if (const MeasureDef* measure = findMeasure(name))
        return *measure->title.english != 0 ? Message(measure->title) : titleOfKey(measure->name, "metric");
    if (const std::optional<OwnMetric> own = OwnMetric::named(name)) return Message::verbatim(own->title());
    const std::optional<TaskStatistic> statistic = parseTaskStatistic(name);
    if (!statistic) return Message::verbatim(name);
    return Message("%select{mean|p%2|maximum}1 %select{wait|response time|slowdown|bounded slowdown}3",
                   {statistic->share == 1 ? 2
                    : statistic->share    ? 1
                                          : 0,
                    formatNumber(100 * statistic->share.value_or(0), 6), static_cast<int>(statistic->quantity)});
}

}  // namespace loom
