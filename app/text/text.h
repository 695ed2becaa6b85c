// Short texts for people: quantities in the language of the window.
#pragma once

#include <string>
#include <string_view>

#include <QString>
#include <QStringList>

#include "core/base/time.h"
#include "core/base/units.h"
#include "core/scenario/scenario.h"

namespace loom {

inline QString toQString(std::string_view text) { return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size())); }

Language windowLanguage();
Locale windowLocale();
// A message in the language of the window.
QString messageText(const Message& message);
QStringList messageTexts(const Messages& messages);
// "FILE:PLACE: cause"
QString errorText(const Error& error);
// The error whose cause is a sentence that is already in the language of the window.
Error failureOf(const QString& sentence);
// What a registry says, such as the help of a parameter, in the language of the window.
QString registryText(std::string_view english);
// The scenario's name in the language of the window, if it has one.
QString nameOf(const ScenarioFile& file);
// "27.4 s", "312 ms"; a dash for never().
QString momentText(Time time);
QString secondsText(double seconds);
// In the unit that `reference` is written in, unless they differ a hundredfold: for the times of one row or column.
QString secondsTextBeside(double seconds, double reference);
// With a fitting prefix, "1.25 GB".
QString quantityText(double value, Dimension dimension);
// "-39.4 %", with its sign; the part of 1 that `value` is above `reference`.
QString changeText(double value, double reference);
// Grouped digits in the window's language.
QString countText(qulonglong count);

}  // namespace loom
