#include "app/cli/common/kept_files.h"

#include <cassert>
#include <filesystem>
#include <set>
#include <system_error>

#include "app/cli/cli_feature.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/common/version.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/files/export/without_names.h"
#include "core/files/runfile/run_file.h"

namespace loom::cli {

bool KeptFiles::any() const {
    return ranges::any_of(paths, [](const std::string& path) { return !path.empty(); });
}

const std::vector<KeptFormat>& keptFormats() {
    static constexpr KeptFormat kSavedRun{
        .option = "--save",
        .help = "save the run (.loom); see 'clusterloom replay' and 'clusterloom convert'",
        .write = [](const Run& run, const std::string& path, const KeptFiles&) { return saveRun(fitToHandOn(run), path, programVersion()); },
        .needsRegularFile = true};
    static const std::vector<KeptFormat> all =
        collectItems(cliFeatures(), &CliFeature::addKeptFormats, {kSavedRun}, [](const KeptFormat& format) { return format.option; });
    return all;
}

Status checkKept(const KeptFiles& files, bool json) {
    std::set<std::string> names;
    for (std::size_t i = 0; i < files.paths.size(); ++i) {
        const std::string& file = files.paths[i];
        if (const Status alone = checkOutput(file, json); !alone) return alone;
        std::error_code unknown;
        const bool isStream = std::filesystem::is_other(file, unknown) || isStandardOutput(file);
        if (file.empty() || (isStream && !keptFormats()[i].needsRegularFile)) continue;
        if (const Result<ReplacementFile> beside = ReplacementFile::beside(file); !beside) return beside.error();
        if (!names.insert(std::filesystem::weakly_canonical(file, unknown).string()).second)
            return Error{file, {}, Message("is named for two outputs, and only the last would be left")};
    }
    return Done{};
}

Status checkKept(const KeptFiles& files, const std::string& input, const Scenario& scenario) {
    if (!files.any()) return Done{};  // to know what is read, a platform's file is opened once more
    const std::vector<NamedFile> read = filesRead(input, scenario);
    for (const std::string& file : files.paths)
        if (const Status free = checkReplacesNone(file, read); !free) return free;
    return Done{};
}

Status keep(const Run& run, const KeptFiles& files) {
    assert(files.paths.empty() || files.paths.size() == keptFormats().size());
    for (std::size_t i = 0; i < files.paths.size(); ++i)
        if (!files.paths[i].empty())
            if (Status written = keptFormats()[i].write(run, files.paths[i], files); !written) return written;
    return Done{};
}

}  // namespace loom::cli
