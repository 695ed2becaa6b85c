#include "app/session/studio/change_phrases.h"

#include <QCoreApplication>

#include "app/session/document/scenario_numbers.h"
#include "app/state/difference_phrases.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"

namespace loom {

namespace {

struct ChangeWords {
    Q_DECLARE_TR_FUNCTIONS(RunHeadline)
};

// Empty unless the files differ in one number and in nothing else.
QString changedNumberPhrase(const ScenarioFile& file, const ScenarioFile& earlier) {
    if (file.failures != earlier.failures || file.seed != earlier.seed) return {};
    const std::vector<ScenarioNumber> now = scenarioNumbers(file), before = scenarioNumbers(earlier);
    for (std::size_t i = 0; i < std::min(now.size(), before.size()) && now[i].path == before[i].path; ++i) {
        const std::optional<double> value = now[i].value, old = before[i].value;
        if (!value || value == old) continue;
        ScenarioFile one = file, other = earlier;
        if (!setNumber(one, now[i].path, value) || !setNumber(other, now[i].path, value) || one != other) return {};
        if (!old) return ChangeWords::tr("“%1” at %2").arg(now[i].nameInSentence, fieldText(*value, now[i].range));
        return ChangeWords::tr("“%1” at %2 instead of %3")
            .arg(now[i].nameInSentence, fieldText(*value, now[i].range), fieldText(*old, now[i].range));
    }
    return {};
}

}  // namespace

// A factor of the panel "What if" is named as such; in the scenarios it shows only as a changed cluster or workload.
QStringList changePhrases(const RunEntry& entry, const Run& baseline, const RunEntry* listedBaseline) {
    const Scenario &scenario = *entry.run->scenario, &earlier = *baseline.scenario;
    QStringList phrases;
    if (listedBaseline != nullptr && listedBaseline->model.file == entry.model.file) {
        const WhatIf &now = entry.model.whatIf, &before = listedBaseline->model.whatIf;
        const auto add = [&](const QString& form, double factor) {
            if (factor != 1 && now.nodes == before.nodes) phrases << form.arg(toQString(formatNumber(factor, 3)));
        };
        add(ChangeWords::tr("%1 times the bandwidth"), now.bandwidthFactor / before.bandwidthFactor);
        add(ChangeWords::tr("%1 times the task cost"), now.costFactor / before.costFactor);
    } else if (scenario.platform->nodeCount() == earlier.platform->nodeCount()) {
        if (const QString number = changedNumberPhrase(scenario.file, earlier.file); !number.isEmpty()) phrases << number;
    }
    return phrases.isEmpty() ? differencePhrases(scenario, earlier) : phrases;
}

}  // namespace loom
