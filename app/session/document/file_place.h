// How files are named wherever the desktop saves something, and whether one is still what was read or written last.
#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace loom {

// The path with the first of `endings` ("json") unless it has one of them already, in capitals or not. Empty when it names no
// file.
QString withEnding(const QString& path, const QStringList& endings);

// STEM.ENDING in `folder`, with a number where such a file is there already. A folder of the program's own, or one that cannot be
// written into, gives way to the person's documents.
QString freePlace(const QString& folder, const QString& stem, const QString& ending);

// What tells a file's content from any other; empty where there is no file to read. Only of files as large as documents are.
QByteArray contentMark(const QString& path);
QByteArray contentMarkOf(const QByteArray& content);

}  // namespace loom
