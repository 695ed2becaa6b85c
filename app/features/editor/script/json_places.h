// From places in a scenario (paths, lines and columns of errors) to characters of its text, and back.
#pragma once

#include <string>

#include <QRegularExpression>
#include <QString>

#include "core/base/result.h"

namespace loom {

struct TextSpan {
    int begin = 0, end = 0;  // positions in a QString
};

// Matches one token of JSON, also in broken text. Group 1: a string; 2: the colon that makes it a key; 3: a number or word.
const QRegularExpression& jsonToken();

// "failures.crashes[0].node" as "failures.crashes.0.node".
QString dottedPath(QString place);

// The part of `text` that an error refers to, as precisely as the error's place and cause allow.
TextSpan spanOfError(const QString& text, const Error& error);

// The path of the value or key at `position`; inside a registry text, that of the parameter there.
std::string pathAtPosition(const QString& text, int position);

}  // namespace loom
