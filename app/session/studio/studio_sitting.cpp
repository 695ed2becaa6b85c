// All that is open as one value, and what must outlive everything that is saved.
#include <algorithm>

#include <QFileInfo>

#include "app/session/document/examples.h"
#include "app/session/studio/file_holder.h"
#include "app/session/studio/studio.h"
#include "core/scenario/job_sources.h"
#include "core/scenario/named_files.h"
#include "core/scenario/workload_sources.h"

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
        if (std::string path = workloadPathOf(source); !path.empty()) names.push_back(std::move(path));
    });
    forEachScheduler(file,
                     [&](const Spec& scheduler, const SchedulerHost&, const std::string&) { names.push_back(scheduler.name); });
    return names;
}

// Reading a platform for its profiles takes a while: it is done once for all that name the same files.
bool nameTheSame(const ScenarioFile& a, const ScenarioFile& b) {
    return a.baseFolder == b.baseFolder && nameTheSame(a.platform, b.platform) &&
           tasksAndSchedulers(a) == tasksAndSchedulers(b) && a.real == b.real;
}

}  // namespace

bool Sitting::unsaved() const {
    return document.model != document.saved || document.typed || document.sliders != suggestedSliders() || script.modified ||
           !bookmarks.empty() || std::any_of(runs.begin(), runs.end(), [](const RunEntry& entry) { return entry.kept(); });
}

QString Studio::whyKept(const QString& path, const QString& own) const {
    const QFileInfo file(path);
    if (!file.isFile()) return {};
    if (cameWithTheProgram(path)) return tr("%1 came with the program and stays as it is.").arg(path);
    if (!own.isEmpty() && file == QFileInfo(own)) return {};
    std::vector<NamedFile> files;
    if (!document_.source().isEmpty()) files.push_back({FileRole::input, document_.source().toStdString()});
    std::vector<FilePtr> seen;
    const auto add = [&](const FilePtr& scenario) {
        if (!scenario ||
            std::any_of(seen.begin(), seen.end(), [&](const FilePtr& each) { return nameTheSame(*each, *scenario); }))
            return;
        seen.push_back(scenario);
        for (NamedFile& named : namedFiles(*scenario)) files.push_back(std::move(named));
    };
    add(document_.model().file);
    add(document_.state().saved.file);
    for (const RunEntry& run : runs_.entries()) add(run.model.file);
    if (const ScenarioPtr resolved = scenario())  // its job may have read more files
        for (NamedFile& named : namedFiles(*resolved)) files.push_back(std::move(named));
    const NamedFile* replaced = findReplaced(path.toStdString(), files);
    if (replaced == nullptr) {
        QStringList held{document_.path(), script_.path()};
        for (const auto& [name, part] : parts_)
            if (const auto* holder = dynamic_cast<const FileHolder*>(part.get())) held << holder->heldFile();
        for (const QString& open : held)
            if (!open.isEmpty() && file == QFileInfo(open)) return tr("%1 is open in this window, and would be lost.").arg(path);
        return {};
    }
    switch (replaced->role) {
        case FileRole::input:
            return tr("%1 is what the scenario was made of, and would be lost.").arg(path);
        case FileRole::workload:
            return tr("%1 is the workload of this scenario or of one of its runs, and would be lost.").arg(path);
        case FileRole::platform:
            return tr("%1 is the platform of this scenario or of one of its runs, and would be lost.").arg(path);
        case FileRole::profile:
            return tr("%1 is a profile of the platform, and would be lost.").arg(path);
        case FileRole::script:
            return tr("%1 is the scheduler of this scenario or of one of its runs, and would be lost.").arg(path);
        case FileRole::images:
            return tr("%1 is one of the images that real runs read, and would be lost.").arg(path);
        case FileRole::kernel:
            return tr("%1 belongs to the kernel of real runs, and would be lost.").arg(path);
        case FileRole::failures:
            return tr("%1 is the log of failures of this scenario or of one of its runs, and would be lost.").arg(path);
        case FileRole::prices:
        case FileRole::power:
            return tr("%1 holds the prices or the power of this scenario or of one of its runs, and would be lost.").arg(path);
    }
    return {};
}

Sitting Studio::sitting() const {
    DocumentState state = document_.state();
    // A sitting has no history that could lead back from a variant.
    if (original() != document_.effective()) state.model = {original(), {}};
    return {state, runs_.entries(), script_.state(), view_.cursor(), cameOfARun_, view_.bookmarks()};
}

void Studio::restore(const Sitting& sitting) {
    forgetDocument();
    fresh_ = false;
    cameOfARun_ = sitting.cameOfARun;
    script_.restore(sitting.script);
    runs_.restore(sitting.runs);
    view_.setBookmarks(sitting.bookmarks);
    resumeAt_ = sitting.cursor;
    document_.restore(sitting.document);
    emit answersChanged();
    emit digestChanged();
}

// Once the run on show is there.
void Studio::makeAgain() {
    std::vector<FilePtr> files;
    remaking_.clear();
    for (const RunEntry& entry : runs_.entries()) {
        if (entry.run) continue;
        files.push_back(Document::effectiveOf(entry.model));
        remaking_.push_back(entry.serial);
    }
    if (!files.empty()) remakeRequest_ = engine_.repeat(std::move(files));
}

}  // namespace loom
