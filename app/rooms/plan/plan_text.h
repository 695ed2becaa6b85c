// A plan's answer in words.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/session/study/plan_answer.h"
#include "app/words/headline.h"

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
    static QString money(double amount, const PlanInputs& inputs);
    static QString job(const PlanBasis& basis);

    static Headline headline(const PlanAnswer& answer, std::size_t selected);
    // The answer has a headline with the figures of `sentence`, which may be in another language.
    static bool stillHolds(const QString& sentence, const PlanAnswer& answer);
    // Of any point that is called `name`.
    static Headline outcome(const PlanAnswer& answer, const QString& name, const PlanOutcome& outcome);
    // The faster links with which the chosen column would be enough; null if it is, or would not be.
    static const PlanAlternative* savingLinks(const PlanAnswer& answer);
    // How many nights were simulated, and how sure that makes the answer.
    static Headline evidence(const PlanAnswer& answer);
    // What makes the answer less true than it looks, the gravest first.
    static QStringList caveats(const PlanAnswer& answer);
    // Tasks that wait for each other take longer than the deadline.
    static bool chainIsTooLong(const PlanAnswer& answer);
    static QStringList assumptions(const PlanAnswer& answer);
    // With a placeholder for the file unless the answer is of the scenario as saved.
    static QString command(const PlanAnswer& answer, const DocumentState& document);

private:
    static QString sentences(QStringList parts);
    static Headline nothingEnough(const PlanAnswer& answer);
    static QString nodeSize(const PlanAnswer& answer);
    static QString workflow(const PlanBasis& basis);
    static QStringList addedNodes(const ScenarioFile& file);
    static QString planningOnce(const PlanAnswer& answer);
    static QString neighbours(const PlanAnswer& answer);
};

}  // namespace loom
