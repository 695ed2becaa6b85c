#include "app/words/figures.h"

#include <QCoreApplication>

#include "app/words/text.h"
#include "core/base/phrasebook.h"

namespace loom {

QString translateWithFigures(const char* context, const QString& english) {
    std::vector<std::string> figures;
    const QString pattern = toQString(takeOutFigures(english.toStdString(), figures));
    const QString text = QCoreApplication::translate(context, pattern.toUtf8().constData());
    return text == pattern ? english : toQString(putInFigures(text.toStdString(), figures));
}

}  // namespace loom
