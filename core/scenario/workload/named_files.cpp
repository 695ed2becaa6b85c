#include "core/scenario/workload/named_files.h"

#include <array>
#include <fstream>
#include <string_view>
#include <system_error>
#include <utility>

#include "core/base/file.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/extension/core_feature.h"
#include "core/import/importer.h"
#include "core/io/archive/input_file.h"
#include "core/scenario/operations/billing_file.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/job_sources.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/python_files.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

namespace fs = std::filesystem;

// An unreadable platform adds no profiles.
void addProfiles(const std::string& platform, std::vector<NamedFile>& files) {
    const Result<std::string> content = readContent(platform, {.bytes = 64u << 20});
    if (!content) return;
    const std::string folder = folderOf(platform);
    const auto names = firstAnswer(coreFeatures(), &CoreFeature::filesOfPlatform, *content, folder);
    if (!names || !*names) return;
    for (const std::string& name : **names) files.push_back({FileRole::profile, besideFile(folder, name)});
}

// Whether the file is one of those that are read from an input folder.
bool isTakenFrom(FileRole role, const fs::path& path) {
    const std::string name = path.filename().string();
    if (role == FileRole::workload)
        return name.starts_with("events_") || name.starts_with("EVENT_LOG_") || name.starts_with("eventlog");
    return isImageName(path);
}

bool isOriginalOf(const std::string& path, const std::string& kept) {
    if (kept.empty() || fs::path(kept).filename() != fs::path(path).filename()) return false;
    const Result<std::string> copy = readInputFile(kept, ImportLimits{}.bytes);
    std::string line;
    return copy && std::getline(std::ifstream(path, std::ios::binary), line) && line == copy->substr(0, copy->find('\n'));
}

// In the order of FileRole.
constexpr Text kFileRoleTexts[]{Text("the very file that is read"),
                                Text("the workload that is read"),
                                Text("the platform that is read"),
                                Text("a profile of the platform that is read"),
                                Text("the scheduler's script"),
                                Text("one of the images that are read"),
                                Text("a file of the kernel"),
                                Text("the file of prices that is read"),
                                Text("the file of power values that is read"),
                                Text("the log of failures that is read")};
static_assert(std::size(kFileRoleTexts) == static_cast<std::size_t>(FileRole::failures) + 1);

}  // namespace

bool isImageName(const fs::path& path) {
    constexpr std::array<std::string_view, 12> kEndings{".png", ".jpg",  ".jpeg", ".jpe", ".jfif", ".webp",
                                                        ".tif", ".tiff", ".bmp",  ".gif", ".ppm",  ".pgm"};
    return ranges::find(kEndings, lowerCase(path.extension().string())) != kEndings.end();
}

std::vector<NamedFile> namedFiles(const ScenarioFile& file) {
    const fs::path folder(file.baseFolder);
    std::vector<NamedFile> files;
    const auto add = [&](FileRole role, const std::string& name) { files.push_back({role, (folder / name).string()}); };
    forEachWorkloadSource(file, [&](const WorkloadSource& source, const std::string&) {
        for (const std::string& path : workloadPathsOf(source)) add(FileRole::workload, path);
    });
    if (const auto* platform = std::get_if<FileReference>(&file.platform)) {
        add(FileRole::platform, platform->path);
        addProfiles(files.back().path, files);
    }
    forEachScheduler(file, [&](const Spec& scheduler, const SchedulerHost&, const std::string&) {
        if (namesScript(scheduler)) add(FileRole::script, fileOfScript(scheduler.name));
    });
    for (const ProgramSpec& program : file.programs)
        if (namesProgramFile(program)) add(FileRole::script, program.run.name);
    for (const ProgramSpec& program : file.programs)
        if (namesInvariantFile(program)) add(FileRole::script, program.invariants);
    if (const std::string script = systemPathOf(file.system); !script.empty()) add(FileRole::script, script);
    if (!file.real.images.empty()) add(FileRole::images, file.real.images);
    if (!file.real.inputs.empty()) add(FileRole::kernel, file.real.inputs);
    for (const auto& [key, value] : file.real.kernel.arguments)
        if (namesKernelFile(key, value)) add(FileRole::kernel, value);
    if (file.billing.prices.namesFile()) add(FileRole::prices, file.billing.prices.name);
    if (file.billing.power.namesFile()) add(FileRole::power, file.billing.power.name);
    for (const auto& [role, sheet] : {std::pair(FileRole::prices, &file.billing.prices), {FileRole::power, &file.billing.power}})
        for (std::string& path : traceFilesOf(*sheet, file.baseFolder)) files.push_back({role, std::move(path)});
    if (!file.failures.log.empty()) add(FileRole::failures, file.failures.log);
    for (NamedFile& named : files)
        if (std::string holder = fileHolding(named.path); holder != named.path)
            named.kept = std::exchange(named.path, std::move(holder));
    return files;
}

std::vector<NamedFile> filesReadBeside(const Scenario& scenario) {
    std::vector<NamedFile> files;
    if (const ImportReport& record = scenario.report; !record.path.empty() && !isKeptInRun(record.path)) {
        files.push_back({FileRole::workload, record.path});
        for (const std::string& name : record.filesBeside)
            if (!name.ends_with('/')) files.push_back({FileRole::workload, (fs::path(folderOf(record.path)) / name).string()});
    }
    if (scenario.job == nullptr) return files;
    const std::vector<std::string> own = workloadPathsOf(scenario.file.workload);
    for (const auto& [name, hash] : scenario.job->files) {
        const std::string path = (fs::path(scenario.file.baseFolder) / name).string();
        if (ranges::count(own, name) == 0)
            files.push_back({FileRole::workload, fileHolding(path), isKeptInRun(path) ? path : ""});
    }
    return files;
}

std::vector<NamedFile> namedFiles(const Scenario& scenario) {
    std::vector<NamedFile> files = namedFiles(scenario.file);
    for (NamedFile& beside : filesReadBeside(scenario)) files.push_back(std::move(beside));
    return files;
}

std::vector<std::string> filesOutside(const std::string& own, const std::vector<NamedFile>& files) {
    std::vector<std::string> paths;
    std::error_code failed;
    const bool piped = isPipe(own);
    if (!piped && !fs::is_regular_file(own, failed)) return paths;  // a generator names only what the user typed
    for (const NamedFile& file : files) {
        if (file.path == own || !fs::exists(file.path, failed) || liesWithin(file.path, piped ? "." : folderOf(own))) continue;
        const std::string path = fs::weakly_canonical(file.path, failed).string();
        const auto holds = [&](const std::string& listed) { return path == listed || path.starts_with(listed + "/"); };
        if (ranges::none_of(paths, holds)) paths.push_back(path);
    }
    return paths;
}

Message warningOfFilesOutside(const std::string& own, const std::vector<NamedFile>& files) {
    const std::vector<std::string> paths = filesOutside(own, files);
    if (paths.empty()) return {};
    return Message("reads files outside its folder, and a saved run or an export may hold their content: %1",
                   {joinTexts(paths, ", ")});
}

const NamedFile* findReplaced(const std::string& path, const std::vector<NamedFile>& files) {
    std::error_code failed;
    if (!fs::is_regular_file(path, failed)) return nullptr;  // the file does not exist yet
    const fs::path parent = fs::absolute(path, failed).parent_path();
    const auto replaced = ranges::find_if(files, [&](const NamedFile& file) {
        std::error_code unknown;
        if (isOriginalOf(path, file.kept)) return true;
        if (!fs::is_directory(file.path, unknown)) return fs::equivalent(path, file.path, unknown);
        return isTakenFrom(file.role, path) &&
               (file.role == FileRole::images ? liesWithin(path, file.path) : fs::equivalent(parent, file.path, unknown));
    });
    return replaced == files.end() ? nullptr : &*replaced;
}

Status checkReplacesNone(const std::string& path, const std::vector<NamedFile>& files) {
    const NamedFile* replaced = findReplaced(path, files);
    if (replaced == nullptr) return Done{};
    return Error{
        path,
        {},
        Message("is %1 and would be lost; write to another file", {kFileRoleTexts[static_cast<std::size_t>(replaced->role)]})};
}

bool namesProgramFile(const ProgramSpec& spec) { return spec.own == nullptr && spec.source.empty() && namesLuaScript(spec.run); }

}  // namespace loom
