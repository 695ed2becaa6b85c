#include "app/session/document/file_place.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>

#include "app/session/document/examples.h"
#include "core/base/ranges.h"

namespace loom {

namespace {
constexpr qint64 kMaxMarked = 64 << 20;  // B; no scenario is larger
}  // namespace

QString withEnding(const QString& path, const QStringList& endings) {
    if (QFileInfo(path).fileName().isEmpty()) return {};
    const bool whole = ranges::any_of(endings, [&](const QString& ending) {
        return path.endsWith(QLatin1Char('.') + ending, Qt::CaseInsensitive) &&
               QFileInfo(path).fileName().size() > ending.size() + 1;
    });
    return whole || endings.isEmpty() ? path : path + QLatin1Char('.') + endings.first();
}

QString freePlace(const QString& folder, const QString& stem, const QString& ending) {
    QString name = stem + QLatin1Char('.') + ending;
    const QFileInfo wanted(folder);
    const bool usable =
        !folder.isEmpty() && wanted.isDir() && wanted.isWritable() && !cameWithTheProgram(QDir(folder).filePath(name));
    const QDir dir(usable ? wanted.absoluteFilePath() : QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation));
    for (int number = 2; dir.exists(name) && number < 1000; ++number)
        name = QStringLiteral("%1-%2.%3").arg(stem).arg(number).arg(ending);
    return dir.filePath(name);
}

QByteArray contentMarkOf(const QByteArray& content) { return QCryptographicHash::hash(content, QCryptographicHash::Sha256); }

QByteArray contentMark(const QString& path) {
    const QFileInfo info(path);
    QFile file(path);
    if (!info.isFile() || info.size() > kMaxMarked || !file.open(QIODevice::ReadOnly)) return {};
    return contentMarkOf(file.readAll());
}

QString suggestedName(const QString& title) {
    QString name;
    for (const QChar letter : title.trimmed())
        name += letter.isLetterOrNumber() || QStringLiteral("-_.+ ()").contains(letter) ? letter : QLatin1Char('-');
    while (name.startsWith(QLatin1Char('.'))) name.remove(0, 1);
    return name.isEmpty() ? QStringLiteral("clusterloom") : name.left(100);
}

}  // namespace loom
