// The files of the project, and the reference files where there are any.
#pragma once

#include <QDir>
#include <QDirIterator>
#include <QStringList>

#include "tests/support/paths.h"

namespace loom::test {

inline QString sourceFile(const char* relative) { return QString::fromStdString(sourcePath(relative)); }

// The folder of reference data: of $LOOM_SHARED, else of ../shared seen from the project's root.
inline QString referenceFolder() {
    return QDir::cleanPath(qEnvironmentVariable("LOOM_SHARED", sourceFile("../shared")) + QStringLiteral("/data"));
}

inline QStringList filesBelow(const QString& folder) {
    QStringList files;
    for (QDirIterator each(folder, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) files << each.next();
    files.sort();
    return files;
}

}  // namespace loom::test
