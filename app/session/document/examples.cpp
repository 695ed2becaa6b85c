#include "app/session/document/examples.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>

#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/cluster/default_network.h"
#include "sim/session/session.h"

namespace loom {

namespace {

QStringList scenariosIn(const QString& folder) {
    QStringList found;
    const QDir dir(folder);
    for (const QString& name : dir.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        const QString path = dir.filePath(name + QStringLiteral("/scenario.json"));
        if (QFileInfo::exists(path)) found << QDir::cleanPath(path);
    }
    return found;
}

}  // namespace

QStringList exampleFiles() {
    // Installed; then build/<preset>/bin inside the sources.
    for (const char* relative : {"/../share/clusterloom/examples", "/../../../examples"}) {
        const QStringList found = scenariosIn(QCoreApplication::applicationDirPath() + QLatin1String(relative));
        if (!found.isEmpty()) return found;
    }
    return scenariosIn(QStringLiteral(":/examples"));
}

QStringList galleryFiles() {
    const QStringList examples = exampleFiles();
    return examples.isEmpty() ? examples : scenariosIn(examples.first().section(u'/', 0, -3) + QStringLiteral("/gallery"));
}

bool isExample(const QString& path) {
    const QStringList all = exampleFiles() + galleryFiles();
    const QString real = QFileInfo(path).canonicalFilePath();
    return !real.isEmpty() &&
           ranges::any_of(all, [&](const QString& each) { return QFileInfo(each).canonicalFilePath() == real; });
}

bool cameWithTheProgram(const QString& path) {
    const QString folder = QFileInfo(path).dir().canonicalPath();
    const QStringList examples = exampleFiles();
    QStringList rooms;
    if (!examples.isEmpty()) rooms << QDir(QFileInfo(examples.first()).path() + QStringLiteral("/..")).canonicalPath();
    for (const char* platforms : {"/../share/clusterloom/platforms", "/../../../resources/platforms"})
        rooms << QDir(QCoreApplication::applicationDirPath() + QLatin1String(platforms)).canonicalPath();
    return !folder.isEmpty() && ranges::any_of(rooms, [&](const QString& room) {
        return !room.isEmpty() && (folder == room || folder.startsWith(room + QLatin1Char('/')));
    });
}

QString exampleName(const QString& path) { return QFileInfo(path).dir().dirName(); }

QString exampleOf(const Document& document) {
    if (document.empty() || !document.source().isEmpty()) return {};
    if (!document.path().isEmpty()) return cameWithTheProgram(document.path()) ? exampleName(document.path()) : QString();
    // A compiled-in example has no path.
    for (const QString& path : exampleFiles())
        if (const FilePtr file = path.startsWith(':') ? readCompiledIn(path) : nullptr; file && file->name == document.model().file->name)
            return exampleName(path);
    return {};
}

QString exampleTitle(const QString& path) {
    const FilePtr file = readCompiledIn(path);
    const QString folder = exampleName(path);
    if (!file || file->name.empty()) return folder;
    return folder.section(QLatin1Char('-'), 0, 0) + QLatin1Char(' ') + nameOf(*file);
}

FilePtr readCompiledIn(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return nullptr;
    const std::string text = file.readAll().toStdString();
    Result<ScenarioFile> parsed = parseScenario(text, path.toStdString());
    if (parsed) settleNetwork(*parsed, text);
    return parsed ? std::make_shared<const ScenarioFile>(std::move(*parsed)) : nullptr;
}

Result<RunPtr> simulateExample(const QString& path, const Progress& progress) {
    const FilePtr read = readCompiledIn(path);
    if (!read) return failure("cannot be read").in(path.toStdString());
    ScenarioFile file = *read;
    file.baseFolder = QFileInfo(path).path().toStdString();
    const Result<ScenarioPtr> scenario = resolveScenario(std::move(file));
    if (!scenario) return scenario.error();
    RunControl control;
    control.progress.isPartOf(progress);
    return simulate(*scenario, control);
}

FilePtr plainExample() {
    ScenarioFile file;
    file.name = "Cholesky";
    file.workload = Spec{"cholesky", {}};
    file.platform = Spec{"star", {{"nodes", "8"}}};
    return std::make_shared<const ScenarioFile>(std::move(file));
}

}  // namespace loom
