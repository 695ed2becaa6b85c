// The names and figures of a plan in words, and what it assumes.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/session/study/plan_answer.h"

namespace loom {

struct DocumentState;

class PlanText {
    Q_DECLARE_TR_FUNCTIONS(PlanText)

public:
    static QString axisName(const std::string& path, const ScenarioFile& file);
    // "13", and "13 nodes".
    static QString tick(const PlanAxis& axis, const std::string& value);
    static QString value(const PlanAnswer& answer, const PlanAxis& axis, const std::string& text);
    static QString column(const PlanAnswer& answer, std::size_t index);
    static QString nodes(double count);
    static QString time(double seconds);
    static QString rate(double mttf);
    // Never rounded up, so that it reaches the share asked for only where it is enough.
    static QString share(double part);
    static QString money(double amount, const std::string& currency);
    // "6:00"; empty where the deadline is shown as a duration.
    static QString deadlineOnClock(const PlanInputs& inputs);
    // "22:00", with its day if one was stated; empty without a clock.
    static QString start(const PlanInputs& inputs);
    // With its unit, or as a time of day where its goal is one.
    static QString measured(double value, const PlanMeasure& measure, const PlanQuestion& question);
    static RunWord runWord(const PlanBasis& basis, const PlanInputs& inputs);
    // "nights", and "night".
    static QString runs(const PlanAnswer& answer);
    static QString oneRun(const PlanAnswer& answer);
    static QString assumption(AssumptionKind kind);
    // "twice", "+20 %".
    static QString factor(double times);
    // How a recorded log and its simulation differ; empty for other work.
    static QString past(const PlanBasis& basis);
    static QString job(const PlanBasis& basis);
    static QString nodeSize(const PlanAnswer& answer);

    // What makes the answer less true than it looks, the gravest first.
    static QStringList caveats(const PlanAnswer& answer);
    static QStringList evidence(const PlanAnswer& answer);
    static QStringList assumptions(const PlanAnswer& answer);
    // With a placeholder for the file unless the answer is of the scenario as saved.
    static QString command(const PlanAnswer& answer, const DocumentState& document);

private:
    static QString workflow(const PlanBasis& basis);
    static QStringList addedNodes(const ScenarioFile& file);
    static QString planningOnce(const PlanAnswer& answer);
};

}  // namespace loom
