#include "app/cli/common/kept_files.h"

#include <filesystem>
#include <set>
#include <system_error>

#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/common/version.h"
#include "core/base/file.h"
#include "core/features/formats/export/chrome_trace.h"
#include "core/features/formats/export/player/player.h"
#include "core/features/formats/export/report.h"
#include "core/files/export/without_names.h"
#include "core/files/runfile/run_file.h"
#include "sim/analysis/explain/background.h"

namespace loom::cli {

Status checkKept(const KeptFiles& files, bool json) {
    std::set<std::string> names;
    for (const std::string* file : {&files.traceFile, &files.saveFile, &files.reportFile, &files.playerFile}) {
        if (const Status alone = checkOutput(*file, json); !alone) return alone;
        std::error_code unknown;
        const bool isStream = std::filesystem::is_other(*file, unknown) || isStandardOutput(*file);
        if (file->empty() || (isStream && file != &files.saveFile)) continue;
        if (const Result<ReplacementFile> beside = ReplacementFile::beside(*file); !beside) return beside.error();
        if (!names.insert(std::filesystem::weakly_canonical(*file, unknown).string()).second)
            return Error{*file, {}, Message("is named for two outputs, and only the last would be left")};
    }
    return Done{};
}

Status checkKept(const KeptFiles& files, const std::string& input, const Scenario& scenario) {
    if (!files.any()) return Done{};  // to know what is read, a platform's file is opened once more
    const std::vector<NamedFile> read = filesRead(input, scenario);
    for (const std::string* file : {&files.traceFile, &files.saveFile, &files.reportFile, &files.playerFile})
        if (const Status free = checkReplacesNone(*file, read); !free) return free;
    return Done{};
}

Status keep(const Run& run, const KeptFiles& files) {
    if (!files.traceFile.empty())
        if (Status written = writeChromeTrace(run, files.traceFile); !written) return written;
    if (!files.saveFile.empty())
        if (Status saved = saveRun(fitToHandOn(run), files.saveFile, programVersion()); !saved) return saved;
    const Result<Language> language = parseReportLanguage(files.language);
    if (!language) return language.error();
    const ReportOptions options = fitToHandOn({*language, programVersion(), files.command}, run);
    if (!files.reportFile.empty())
        if (Status written = writeFileAtomically(files.reportFile, writeReport(fitToHandOn(run), options)); !written) return written;
    if (files.playerFile.empty()) return Done{};
    const Progress progress;
    return writeFileAtomically(files.playerFile, writePlayer(fitToHandOn(run), backgroundOf(run, progress), options, progress));
}

}  // namespace loom::cli
