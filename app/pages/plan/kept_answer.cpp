#include "app/pages/plan/kept_answer.h"
#include <QRegularExpression>
#include <algorithm>
#include <cmath>
#include "app/pages/plan/plan_labels.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// Without digit grouping, and sorted, because languages order them differently.
QStringList numbersStatedIn(const QStringList& phrases) {
    static const QRegularExpression grouping(R"((?<=\d),(?=\d{3}))"), between("[^0-9]+");
    QStringList numbers = phrases.join(u' ').remove(grouping).split(between, Qt::SkipEmptyParts);
    numbers.sort();
    return numbers;
}

QString limitOfKeptGoal(const PlanGoal& goal, const PlanQuestion& question) {
    if (!goal.clock.empty() && goal.wantsLess()) return toQString(goal.clock);
    return goal.measure.isTime() ? PlanLabels::time(goal.limit) : messageText(planValueText(goal.limit, goal.measure, question));
}

// The values that the window stated of a column up to version 1.7, which had shorter sentences than the command line.
QStringList valuesOfShortAnswer(const PlanAnswer& answer, std::size_t column) {
    const PlanQuestion& question = answer.question;
    const PlanOutcome& outcome = answer.outcomes[column];
    const bool isChosen = column == answer.chosen, ofSizes = answer.inputs.axis.path == kClusterNodes;
    QStringList values{messageText(PlanLabels::settingNames(answer)({answer.inputs.axis.path, answer.values[column]}))};
    if (answer.outcomes.size() > 1 && ranges::all_of(answer.outcomes, [](const PlanOutcome& each) { return each.nodes == 0; }) &&
        isChosen) {
        const bool lacksMemory = ofSizes && answer.inputs.memory > 0 && answer.inputs.memory < answer.basis->taskMemory;
        return {lacksMemory ? quantityText(answer.basis->taskMemory, Dimension::memory) : QString()};
    }
    if (outcome.nodes == 0 || outcome.unfinished == outcome.runs) return values;
    const bool noneIsEnough = isChosen && !outcome.enough;
    QStringList limits, reached;
    for (std::size_t i = 0; i < question.goals.size(); ++i) {
        const PlanGoal& goal = question.goals[i];
        if (noneIsEnough && answer.limit && answer.limit->kind == LimitKind::chain && goal.endsBefore(answer.basis->longestChain))
            return {limitOfKeptGoal(goal, question)};
        const QString metric = toQString(goal.measure.name) + u' ';
        limits << metric + limitOfKeptGoal(goal, question);
        reached << metric + messageText(planValueText(outcome.goals[i].median(), goal.measure, question));
    }
    reached.removeDuplicates();
    if (noneIsEnough) {
        if (ofSizes) values << toQString(answer.values.back());
        if (outcome.fixed) return values << reached;
        const double missed = 1 - outcome.share();
        return values << (missed > 0.3 ? messageText(percentPhrase(missed)) : QString::number(std::lround(1 / missed)));
    }
    values << (outcome.fixed && !(isChosen && ofSizes) ? reached : limits) << toQString(moneyDigits(outcome.cost));
    return outcome.fixed ? values : values << messageText(percentPhrase(outcome.share()));
}

}  // namespace

std::optional<std::size_t> columnOfKeptAnswer(const PlanAnswer& answer, const QString& sentence) {
    const QStringList kept = numbersStatedIn({sentence});
    for (std::size_t column = 0; column < answer.outcomes.size(); ++column) {
        QStringList values = valuesOfShortAnswer(answer, column);
        if (column == answer.chosen) values << messageText(contradictionSentence(answer)) << messageTexts(rangeSentences(answer));
        const Report present = answer.describe(column, PlanLabels::settingNames(answer));
        if (kept == numbersStatedIn(values) || kept == numbersStatedIn({messageText(present.front().blocks.front().text)}))
            return column;
    }
    // Another version or other sizes beside the answer change the rest of the sentence, but not these values.
    const PlanOutcome& best = answer.answer();
    const Messages essentials{nodesPhrase(best.nodes), goalsPhrase(answer.question),
                              best.fixed ? Message() : percentPhrase(best.share()), planCostText(best.cost, answer.question)};
    const bool holds = best.enough && sentence.startsWith(QString::number(best.nodes) + u' ') &&
                       std::ranges::includes(kept, numbersStatedIn(messageTexts(essentials)));
    if (holds) return answer.chosen;
    if (!answer.question.spellsOutMetrics) return std::nullopt;
    // Up to version 1.8 a sentence had the names of metrics, whose digits may differ from those of their titles.
    PlanAnswer withNames = answer;
    withNames.question.spellsOutMetrics = false;
    return columnOfKeptAnswer(withNames, sentence);
}

}  // namespace loom
