#include "core/files/runfile/run_input_files.h"

#include <filesystem>
#include <map>
#include <set>
#include <system_error>
#include <utility>
#include <variant>

#include "core/base/function.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/import/files_beside.h"
#include "core/import/log_importer.h"
#include "core/io/archive/input_file.h"
#include "core/io/archive/packed.h"
#include "core/base/file.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/workload/job_sources.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/python_files.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kPart = 16u << 20;  // B of a file a row
constexpr const char* kWorkload = "workload/";
constexpr const char* kPlatform = "platform/";
constexpr const char* kScheduler = "scheduler/";
constexpr const char* kSystemFiles = "system/";
constexpr const char* kBuiltWorkload = "built/workload.json";

std::string lastName(const std::string& path) {
    const fs::path whole(path);
    return (whole.has_filename() ? whole : whole.parent_path()).filename().string();
}

// A rolled log is a folder; what is kept of it is one file.
Result<std::string> readWhatIsNamed(const std::string& path) {
    std::error_code failed;
    return fs::is_directory(path, failed) ? readContent(path) : readInputFile(path, ImportLimits{}.bytes);
}

// Every file once, under a name that no other has.
class InputCollector {
public:
    InputCollector(const std::string& baseFolder, std::vector<KeptFile>& inputs) : folder_(baseFolder), inputs_(inputs) {}

    // Reads the file; `path` becomes the name under which it is kept. `beside`: files that go with it, from its folder. The
    // same file is kept again for another `use`.
    Status take(std::string& path, const char* role, const std::vector<std::string>& beside = {}, const std::string& use = {}) {
        while (path.size() > 1 && path.ends_with('/')) path.pop_back();
        std::string& name = nameOf_[role + path + use];
        if (name.empty()) {
            Result<std::string> content = readWhatIsNamed((folder_ / path).string());
            if (!content) return content.error();
            name = role + lastName(path);
            for (std::size_t n = inputs_.size() + 1; !names_.insert(name).second; ++n)
                name = role + std::to_string(n) + "-" + lastName(path);
            inputs_.push_back({name, std::move(*content)});
        }
        for (const std::string& other : beside) {
            const std::string kept = name.substr(0, name.size() - lastName(path).size()) + fs::path(other).relative_path().string();
            const auto read = [&] { return readWhatIsNamed((folder_ / path).replace_filename(other).string()); };
            if (Status taken = keepOnce(kept, read); !taken) return taken;
        }
        path = name;
        return Done{};
    }

    // The same for a record whose importer has read the files of `report`. Of a folder, the first file takes its place.
    Status takeRecord(std::string& path, const ImportReport& report) {
        const Result<FilesBeside> files = FilesBeside::of(report.path);
        if (!files) return files.error();
        path = fs::absolute(report.path).string();
        if (Status taken = take(path, kWorkload, {}, joinTexts(report.filesBeside, "\n")); !taken) return taken;
        for (const std::string& name : report.filesBeside) {
            // A final slash marks a file of which only the name matters.
            const auto read = [&] { return name.ends_with('/') ? Result<std::string>(std::string()) : files->read(name, {}); };
            if (Status taken = keepOnce(FilesBeside::keptName(path, name), read); !taken) return taken;
        }
        return Done{};
    }

private:
    Status keepOnce(const std::string& name, const Function<Result<std::string>()>& read) {
        if (!names_.insert(name).second) return Done{};
        Result<std::string> content = read();
        if (!content) return content.error();
        inputs_.push_back({name, std::move(*content)});
        return Done{};
    }

    fs::path folder_;
    std::vector<KeptFile>& inputs_;
    std::map<std::string, std::string> nameOf_;  // by role, path and use
    std::set<std::string> names_;
};

// A graph may have its vertices, coordinates or settings in files beside it, and a trace has those of its ranks. A job reads
// them after the file that they belong to, and before the next that it names.
std::vector<std::string> namesReadBeside(const std::string& named, const WorkloadSource& source, const ScenarioFile& file,
                                         const SystemJob* job) {
    if (!isJobSource(source, false)) return {};
    const Result<SystemJob> made = job != nullptr ? *job : buildJobOf(source, file.baseFolder, file.seed, {});
    std::vector<std::string> names;
    if (!made || made->files.empty()) return names;
    const std::vector<std::string> all = workloadPathsOf(source);
    const auto folderPart = [](const std::string& path) { return path.substr(0, path.find_last_of('/') + 1); };
    std::string folder = folderPart(made->files.front().first);
    bool belongs = all.size() == 1;
    for (const auto& [path, hash] : made->files) {
        // The job may have been built from another folder, so only the last names can be compared.
        if (all.size() > 1 && ranges::count(all, lastName(path), lastName) > 0) {
            belongs = lastName(path) == lastName(named);
            folder = folderPart(path);
        }
        if (belongs) names.push_back(path.starts_with(folder) ? path.substr(folder.size()) : path);
    }
    return names;
}

// Empty unless the source is a file that may have others beside it. A scenario keeps the report of its only source.
ImportReport reportOfRecord(const WorkloadSource& source, const ScenarioFile& file, const Scenario& scenario) {
    const auto* reference = std::get_if<FileReference>(&source);
    if (reference == nullptr) return {};
    if (hasOneSource(file)) return scenario.report;
    const std::string path = (fs::path(file.baseFolder) / reference->path).string();
    if (const WorkloadImporter* importer = importerOfFile(path); importer == nullptr || !importer->recordsRun) return {};
    const Result<ImportedWorkload> read = importWorkload(path, reference->assume);
    return read ? read->report : ImportReport();
}

// A generator may take what looks like a path for the name of something built in, and then reads no such file.
bool isOnlyAName(const std::string& path, const ScenarioFile& file, const SystemJob* job) {
    return job != nullptr && file.workloads.empty() && std::holds_alternative<Spec>(file.workload) &&
           ranges::none_of(job->files, [&](const auto& read) { return lastName(read.first) == lastName(path); });
}

// A platform file's profiles are files of their own.
Status takeProfiles(const std::string& platform, std::vector<KeptFile>& inputs) {
    const Result<std::string> content = unpackContent(inputs.back().content, {});
    if (!content) return content.error().in(platform);
    const std::string folder = folderOf(platform);
    const auto names = firstAnswer(coreFeatures(), &CoreFeature::filesOfPlatform, *content, folder);
    if (!names) return Done{};
    if (!*names) return names->error().in(platform);
    for (const std::string& name : **names) {
        Result<std::string> profile = readInputFile(besideFile(folder, name), ImportLimits{}.bytes);
        if (!profile) return profile.error();
        inputs.push_back({kPlatform + name, std::move(*profile)});
    }
    return Done{};
}

// "workload/x.json": one name behind the role, that leads nowhere else.
bool isKeptName(const std::string& name, const std::string& role) {
    if (!name.starts_with(role)) return false;
    const std::string rest = name.substr(role.size());
    return !rest.empty() && rest.find('/') == std::string::npos && rest != "." && rest != "..";
}

}  // namespace

Result<std::vector<KeptFile>> takeInputFiles(ScenarioFile& file, const Scenario& scenario) {
    const SystemJob* job = scenario.job.get();
    std::vector<KeptFile> inputs;
    InputCollector collector(file.baseFolder, inputs);
    Status status = Done{};
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string&) {
        if (workloadPathOf(source).empty()) return;
        const WorkloadSource written = source;
        const ImportReport record = reportOfRecord(source, file, scenario);
        visitWorkloadPath(source, [&](std::string& path) {
            if (!status) return;
            const Status taken = !record.path.empty() ? collector.takeRecord(path, record)
                                                      : collector.take(path, kWorkload, namesReadBeside(path, written, file, job));
            if (!taken && isOnlyAName(path, file, job)) path = kWorkload + lastName(path);
            else status = taken;
        });
    });
    if (auto* platform = std::get_if<FileReference>(&file.platform); platform != nullptr && status) {
        const std::string path = (fs::path(file.baseFolder) / platform->path).string();
        status = collector.take(platform->path, kPlatform);
        if (status) status = takeProfiles(path, inputs);
    }
    forEachScheduler(file, [&](Spec& scheduler, const SchedulerHost&, const std::string&) {
        if (!status || !namesScript(scheduler)) return;
        std::string path = fileOfScript(scheduler.name);
        const std::string function = scheduler.name.substr(path.size());
        status = collector.take(path, kScheduler);
        scheduler.name = path + function;
    });
    visitSystemPath(file.system, [&](std::string& path) {
        if (status) status = collector.take(path, kSystemFiles);
    });
    if (!status) return status.error();
    return inputs;
}

KeptFile keepWorkload(const Scenario& scenario) {
    ScenarioFile file;
    file.workload = InlineWorkload{};
    file.additions = scenario.file.additions;
    file.workloads = scenario.file.workloads;
    if (scenario.system != nullptr) file.workload = inlineJob(scenario);
    else inlineWorkloads(scenario, file);
    return {kBuiltWorkload, formatScenario(file)};
}

std::optional<ScenarioFile> keptWorkload(const std::string& path) {
    const Result<std::string> text = readInputFile(path + "/" + kBuiltWorkload, ImportLimits{}.bytes);
    if (!text) return std::nullopt;
    Result<ScenarioFile> file = parseScenario(*text, "");
    if (!file) return std::nullopt;
    return std::move(*file);
}

Status writeInputFiles(SqliteFile& file, const std::vector<KeptFile>& inputs) {
    Result<SqliteStatement> row = file.prepare("INSERT INTO files(name, size, data) VALUES(?, ?, ?)");
    if (!row) return row.error();
    for (const KeptFile& input : inputs) {
        const std::string_view content = input.content;
        for (std::size_t at = 0; at == 0 || at < content.size(); at += kPart) {
            const std::string_view part = content.substr(at, kPart);
            const std::string packed = pack(part);
            row->text(input.name).integer(static_cast<std::int64_t>(part.size())).blob(packed);
            if (Status status = row->insert(); !status) return status;
        }
    }
    return Done{};
}

Status findInputFiles(ScenarioFile& file, const std::string& path) {
    bool found = true;
    const auto find = [&](std::string& name, const char* role) {
        found = found && isKeptName(name, role);
        name = lastName(path) + "/" + name;
    };
    // Formats before kept no scripts: those stay where they were.
    forEachScheduler(file, [&](Spec& scheduler, const SchedulerHost&, const std::string&) {
        if (namesScript(scheduler) && isKeptName(scheduler.name, kScheduler))
            scheduler.name = lastName(path) + "/" + scheduler.name;
    });
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string&) {
        visitWorkloadPath(source, [&](std::string& name) { find(name, kWorkload); });
    });
    if (auto* platform = std::get_if<FileReference>(&file.platform)) find(platform->path, kPlatform);
    visitSystemPath(file.system, [&](std::string& name) { find(name, kSystemFiles); });
    if (!found) return failure("its scenario needs another file");
    return Done{};
}

}  // namespace loom
