#include "app/session/studio/recent_files.h"

#include <QFileInfo>
#include <QSettings>

#include "app/session/studio/studio.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr auto kRecentPathsKey = "recentFiles";
constexpr auto kRecentDetailsKey = "recentFileDetails";

RecentFile describeOpened(Studio& studio, const QString& path) {
    RecentFile file{.path = path, .kind = RecentFile::Kind::scenario};
    if (studio.workloadPath() == QFileInfo(path).absoluteFilePath()) file.kind = RecentFile::Kind::workload;
    if (studio.cameOfARun()) file.kind = RecentFile::Kind::run;
    if (const ScenarioPtr scenario = studio.scenario()) {
        file.tasks = scenario->graph->taskCount();
        file.nodes = scenario->platform->nodeCount();
    }
    return file;
}

}  // namespace

RecentFiles::RecentFiles(Studio* studio) {
    connect(studio, &Studio::opened, this, [this, studio](const QString& path) { put(describeOpened(*studio, path)); });
    connect(studio, &Studio::platformOpened, this, [this, studio](const QString& path) {
        const ScenarioPtr scenario = studio->scenario();
        put({.path = path, .kind = RecentFile::Kind::platform, .nodes = scenario ? scenario->platform->nodeCount() : 0});
    });
}

QStringList RecentFiles::paths() const {
    QStringList paths;
    for (const RecentFile& file : files_) paths << file.path;
    return paths;
}

void RecentFiles::add(const QString& path, RecentFile::Kind kind) { put({.path = path, .kind = kind}); }

void RecentFiles::put(RecentFile file) {
    if (file.path.isEmpty()) return;
    load();
    file.path = QFileInfo(file.path).absoluteFilePath();
    if (const auto known = ranges::find(files_, file.path, &RecentFile::path); known != files_.end()) {
        if (file.kind == RecentFile::Kind::unknown) file.kind = known->kind;
        files_.erase(known);
    }
    file.opened = QDateTime::currentDateTime();
    files_.insert(files_.begin(), std::move(file));
    if (files_.size() > kMaxFiles) files_.resize(kMaxFiles);
    store();
}

void RecentFiles::remove(const QString& path) {
    const QString absolute = QFileInfo(path).absoluteFilePath();
    load();
    ranges::erase_if(files_, [&](const RecentFile& file) { return file.path == absolute; });
    store();
}

void RecentFiles::clear() {
    files_.clear();
    store();
}

void RecentFiles::persist() {
    persistent_ = true;
    load();
    emit changed();
}

// Also called before every change, since another window may have written the list.
void RecentFiles::load() {
    if (!persistent_) return;
    const QSettings settings;
    const QVariantMap details = settings.value(kRecentDetailsKey).toMap();
    files_.clear();
    for (const QString& path : settings.value(kRecentPathsKey).toStringList().mid(0, kMaxFiles)) {
        const QVariantList values = details.value(path).toList();
        files_.push_back({path, values.value(0).toDateTime(), static_cast<RecentFile::Kind>(values.value(1).toUInt()),
                          values.value(2).toULongLong(), values.value(3).toULongLong()});
    }
}

void RecentFiles::store() {
    if (persistent_) {
        QVariantMap details;
        for (const RecentFile& file : files_)
            details[file.path] = QVariantList{file.opened, static_cast<uint>(file.kind), file.tasks, file.nodes};
        QSettings settings;
        settings.setValue(kRecentPathsKey, paths());
        settings.setValue(kRecentDetailsKey, details);
    }
    emit changed();
}

}  // namespace loom
