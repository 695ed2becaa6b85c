#include "app/words/place_text.h"

#include <QCoreApplication>

#include "app/words/text.h"
#include "core/trace/place_words.h"

namespace loom {

QString inWords(Sentence sentence) {
    sentence.text = QCoreApplication::translate("registry", sentence.text.c_str()).toStdString();
    return toQString(sentence.filled());
}

QStringList placeTexts(const Scenario& scenario, TaskId task) {
    QStringList said;
    for (const Sentence& sentence : placeSentences(scenario, task)) said << inWords(sentence);
    return said;
}

}  // namespace loom
