// Names for saved files, and detection of changes to a file since it was last read or written.
#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace loom {

// The path with the first of `endings` ("json") unless it has one of them already, in capitals or not. Empty when it names no
// file.
QString withEnding(const QString& path, const QStringList& endings);

// STEM.ENDING in `folder`, numbered if that file exists. The user's documents folder replaces a folder that is read-only or
// belongs to the program.
QString freePlace(const QString& folder, const QString& stem, const QString& ending);

// A hash of the file's content; empty if the file is unreadable or larger than any scenario.
QByteArray contentMark(const QString& path);
QByteArray contentMarkOf(const QByteArray& content);

// Of a file without extension, safe in every file system.
QString suggestedName(const QString& title);

}  // namespace loom
