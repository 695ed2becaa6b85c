// The labels of the planner's inputs, and those inputs as a list of assumptions and as a command line.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/features/planning/plan_answer.h"

namespace loom {

struct DocumentState;

class PlanLabels {
    Q_DECLARE_TR_FUNCTIONS(PlanLabels)

public:
    static QString axisName(const std::string& path, const PlanBasis& basis);
    // A value of the axis as its field shows it.
    static QString tick(const PlanAxis& axis, const std::string& value);
    // Names such as "13 nodes" and "links of 1 Gbps". The answer must outlive the result.
    static SettingNames settingNames(const PlanAnswer& answer);
    // Goals with the titles of their metrics, wherever readGoals() can turn those back into the names.
    static QString goalsText(const std::string& written, const PlanBasis& basis);
    static std::vector<std::string> readGoals(const QString& typed, const PlanBasis& basis);
    static QString time(double seconds);
    static QString rate(double mttf);
    // "6:00"; empty where the deadline is shown as a duration.
    static QString deadlineOnClock(const PlanInputs& inputs);
    // "22:00", with its day if one was stated; empty without a clock.
    static QString start(const PlanInputs& inputs);
    // How a recorded log and its simulation differ; empty for other work.
    static QString past(const PlanBasis& basis);
    static QString job(const PlanBasis& basis);

    // The answer's caveats, and the importer's first warnings.
    static QStringList caveats(const PlanAnswer& answer);
    static QStringList assumptions(const PlanAnswer& answer);
    // The equivalent command line. It has a placeholder for the file if the scenario is not saved.
    static QString command(const PlanAnswer& answer, const DocumentState& document);

private:
    static QString workflow(const PlanBasis& basis);
    static QString nodeSize(const PlanAnswer& answer);
    static QStringList addedNodes(const PlanBasis& basis);
    static QString price(const PlanAnswer& answer);
};

}  // namespace loom
