#include "app/models/reason_text.h"

#include "app/words/place_text.h"

namespace loom {

QStringList reasonSentences(const TaskReasons& reasons, const Scenario& scenario, Time now) {
    QStringList said;
    for (const TaskStep& step : reasons.steps) {
        if (step.at > now) {
            if (step.event != TaskEvent::added && step.event != TaskEvent::notAdded) break;
            TaskStep awaited = step;
            awaited.event = TaskEvent::notAdded;
            return {inWords(sentenceOf(awaited, scenario))};
        }
        if (const Sentence sentence = sentenceOf(step, scenario); !sentence.text.empty()) said << inWords(sentence);
    }
    return said;
}

}  // namespace loom
