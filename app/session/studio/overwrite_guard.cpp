#include "app/session/studio/overwrite_guard.h"

#include <string>
#include <utility>

#include <QFileInfo>

#include "app/session/document/examples.h"
#include "core/base/ranges.h"
#include "core/scenario/workload/job_sources.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

bool nameTheSame(const PlatformSource& a, const PlatformSource& b) {
    const auto *first = std::get_if<FileReference>(&a), *second = std::get_if<FileReference>(&b);
    return first == nullptr || second == nullptr ? first == second : first->path == second->path;
}

// The files of all workloads and additions, and all schedulers, which may be scripts.
std::vector<std::string> tasksAndSchedulers(const ScenarioFile& file) {
    std::vector<std::string> names;
    forEachWorkloadSource(file, [&](const WorkloadSource& source, const std::string&) {
        for (std::string& path : workloadPathsOf(source)) names.push_back(std::move(path));
    });
    forEachScheduler(file,
                     [&](const Spec& scheduler, const SchedulerHost&, const std::string&) { names.push_back(scheduler.name); });
    return names;
}

// Reading a platform's profiles is slow, so scenarios that name the same files are checked only once.
bool nameTheSame(const ScenarioFile& a, const ScenarioFile& b) {
    return a.baseFolder == b.baseFolder && nameTheSame(a.platform, b.platform) &&
           tasksAndSchedulers(a) == tasksAndSchedulers(b) && a.real == b.real;
}

}  // namespace

OverwriteGuard::OverwriteGuard(const Document& document, const RunList& runs, ScenarioPtr resolved, QStringList open)
    : document_(document), runs_(runs), resolved_(std::move(resolved)), open_(std::move(open)) {}

QString OverwriteGuard::whyKept(const QString& path, const QString& own) const {
    const QFileInfo file(path);
    if (!file.isFile()) return {};
    if (cameWithTheProgram(path)) return tr("%1 came with the program and cannot be overwritten.").arg(path);
    if (!own.isEmpty() && file == QFileInfo(own)) return {};
    const std::vector<NamedFile> files = inputs();
    if (const NamedFile* replaced = findReplaced(path.toStdString(), files)) return whyNeeded(replaced->role).arg(path);
    for (const QString& open : open_)
        if (!open.isEmpty() && file == QFileInfo(open)) return tr("%1 is open in this window, and would be lost.").arg(path);
    return {};
}

std::vector<NamedFile> OverwriteGuard::inputs() const {
    std::vector<NamedFile> files;
    if (!document_.source().isEmpty()) files.push_back({FileRole::input, document_.source().toStdString()});
    std::vector<FilePtr> seen;
    const auto add = [&](const FilePtr& scenario) {
        if (!scenario || ranges::any_of(seen, [&](const FilePtr& each) { return nameTheSame(*each, *scenario); })) return;
        seen.push_back(scenario);
        for (NamedFile& named : namedFiles(*scenario)) files.push_back(std::move(named));
    };
    add(document_.model().file);
    add(document_.state().saved.file);
    for (const RunEntry& run : runs_.entries()) add(run.model.file);
    if (resolved_)  // the resolved job may name more files
        for (NamedFile& named : namedFiles(*resolved_)) files.push_back(std::move(named));
    return files;
}

// The returned sentence has %1 for the path.
QString OverwriteGuard::whyNeeded(FileRole role) {
    switch (role) {
        case FileRole::input:
            return tr("%1 is the source of this scenario, and would be lost.");
        case FileRole::workload:
            return tr("%1 is the workload of this scenario or of one of its runs, and would be lost.");
        case FileRole::platform:
            return tr("%1 is the platform of this scenario or of one of its runs, and would be lost.");
        case FileRole::profile:
            return tr("%1 is a profile of the platform, and would be lost.");
        case FileRole::script:
            return tr("%1 is the scheduler of this scenario or of one of its runs, and would be lost.");
        case FileRole::images:
            return tr("%1 is one of the images that real runs read, and would be lost.");
        case FileRole::kernel:
            return tr("%1 belongs to the kernel of real runs, and would be lost.");
        case FileRole::failures:
            return tr("%1 is the failure log of this scenario or of one of its runs, and would be lost.");
        case FileRole::prices:
        case FileRole::power:
            return tr("%1 holds the prices or the power of this scenario or of one of its runs, and would be lost.");
    }
    return {};
}

}  // namespace loom
