#include <filesystem>
#include <system_error>
#include <utility>

#include "core/base/file.h"
#include "core/scenario/scenario.h"
#include "core/scenario/workload_sources.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace fs = std::filesystem;

namespace {

// The same file seen from another folder; unchanged if it is absolute or cannot be expressed. Both folders are free of links, as
// ".." leads out of what a link leads to; a link that is itself named stays.
std::string moved(const std::string& path, const fs::path& from, const fs::path& to) {
    if (path.empty() || fs::path(path).is_absolute()) return path;
    const fs::path whole = from / path;
    std::error_code failed;
    const fs::path folder = fs::weakly_canonical(whole.parent_path(), failed);
    if (failed) return path;
    const fs::path absolute = (folder / whole.filename()).lexically_normal();
    const fs::path relative = absolute.lexically_relative(to);
    return relative.empty() ? absolute.generic_string() : relative.generic_string();
}

template <class Source>
void moveReference(Source& source, const fs::path& from, const fs::path& to) {
    if (auto* reference = std::get_if<FileReference>(&source)) reference->path = moved(reference->path, from, to);
}

}  // namespace

ScenarioWords wordsIn(const ScenarioFile& file, const std::string& language) {
    ScenarioWords words{file.name, file.description};
    for (const std::string& code : {language.substr(0, language.find('_')), language}) {
        const auto found = file.translations.find(code);
        if (found == file.translations.end()) continue;
        if (!found->second.name.empty()) words.name = found->second.name;
        if (!found->second.description.empty()) words.description = found->second.description;
    }
    return words;
}

ScenarioFile seenFrom(ScenarioFile file, const std::string& folder) {
    std::error_code failed;
    const fs::path from = fs::weakly_canonical(fs::absolute(file.baseFolder.empty() ? "." : file.baseFolder, failed), failed);
    const fs::path to = fs::weakly_canonical(fs::absolute(folder.empty() ? "." : folder, failed), failed);
    if (failed || from / "" == to / "") return file;
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string&) { moveReference(source, from, to); });
    moveReference(file.platform, from, to);
    forEachScheduler(file, [&](Spec& scheduler, const SchedulerHost&, const std::string&) {
        if (namesScript(scheduler)) scheduler.name = moved(scheduler.name, from, to);
    });
    file.real.images = moved(file.real.images, from, to);
    file.baseFolder = folder;
    return file;
}

Status saveScenarioFile(const ScenarioFile& file, const std::string& path) {
    return writeFileAtomically(path, formatScenario(seenFrom(file, fs::path(path).parent_path().string())));
}

}  // namespace loom
