#include "core/scenario/own_system.h"

#include <filesystem>
#include <string_view>

#include "core/base/typed_text.h"
#include "core/import/log_importer.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/job_sources.h"
#include "core/systems/system.h"
#include "core/workloads/job_description.h"
#include "core/workloads/registry.h"

namespace loom {
namespace {

std::string_view familyOfSystem(std::string_view name) {
    const System* system = findSystem(name);
    return system != nullptr ? system->family : std::string_view();
}

void followSystem(ScenarioFile& file, const ScenarioFile& before) {
    const char* own = ownSystemOf(file.workload);
    const char* former = ownSystemOf(before.workload);
    if (file.workload == before.workload || file.system != before.system) return;
    if (own == nullptr && former != nullptr) file.system.reset();
    if (own != nullptr && (former == nullptr || !file.system || std::string_view(own) != former)) useSystem(file, {own, {}});
}

}  // namespace

JobDefaults jobDefaultsOf(const WorkloadSource& workload) {
    if (const auto* spec = std::get_if<Spec>(&workload)) return defaultsOfGenerator(*spec);
    const JobDescription* job = describedJobOf(workload);
    return job != nullptr ? job->defaults() : JobDefaults();
}

const char* ownSystemOf(const WorkloadSource& workload) { return jobDefaultsOf(workload).system; }

const char* ownPlatformOf(const WorkloadSource& workload) { return jobDefaultsOf(workload).platform; }

bool jobMayNameNodes(const ScenarioFile& file) {
    const JobDescription* job = describedJobOf(file.workload);
    const auto* platform = std::get_if<Spec>(&file.platform);
    return job != nullptr && platform != nullptr && job->mayNameNodesOf(*platform);
}

std::string_view ownFamilyOf(const WorkloadSource& workload) {
    const char* own = ownSystemOf(workload);
    return own != nullptr ? familyOfSystem(own) : std::string_view();
}

const char* leadingSystemOf(const ScenarioFile& file) {
    const char* own = ownSystemOf(file.workload);
    const System* usual = own != nullptr ? findSystem(own) : nullptr;
    const System* named = usual != nullptr && file.system ? findSystem(file.system->name) : nullptr;
    return named != nullptr && named->family != usual->family && named->accepts == usual->accepts ? named->entry.name.c_str()
                                                                                                  : own;
}

std::vector<std::string> systemsLike(const std::string& own) {
    const std::string_view family = familyOfSystem(own);
    std::vector<std::string> names;
    for (const System& system : systemRegistry())
        if (system.family == family) names.push_back(system.entry.name);
    return names;
}

bool recogniseJobFile(ScenarioFile& file) {
    const auto* reference = std::get_if<FileReference>(&file.workload);
    if (reference == nullptr) return false;
    const std::string path = (std::filesystem::path(file.baseFolder) / reference->path).string();
    for (const JobKind& kind : jobKinds())
        if (JobPointer job = kind.ofFile != nullptr ? kind.ofFile(reference->path, path) : nullptr) {
            file.workload = DescribedJob{std::move(job)};
            return true;
        }
    const std::optional<Spec> generator = generatorOfFile(readBeginning(path), reference->path);
    if (generator) file.workload = *generator;
    return generator.has_value();
}

std::optional<Spec> fittingPlatform(const ScenarioFile& file) {
    if (!file.system) return std::nullopt;
    const JobDefaults defaults = jobDefaultsOf(file.workload);
    if (defaults.platform != nullptr) return Spec{defaults.platform, {}};
    if (defaults.fittingPlatform == nullptr) return std::nullopt;
    const Result<SystemJob> job = buildJobOf(file.workload, file.baseFolder, file.seed, {});
    return job ? defaults.fittingPlatform(*job, *file.system) : std::nullopt;
}

void fitPlatform(ScenarioFile& file) {
    if (std::optional<Spec> platform = fittingPlatform(file)) file.platform = std::move(*platform);
}

void useUsualPlatform(ScenarioFile& file) {
    const auto* generator = std::get_if<Spec>(&file.workload);
    std::optional<Spec> usual = generator != nullptr ? usualPlatformOfGenerator(*generator) : std::nullopt;
    if (usual && file.platform == ScenarioFile{}.platform) file.platform = std::move(*usual);
}

void followWorkload(ScenarioFile& file, const ScenarioFile& before) {
    if (file.workload != before.workload) recogniseJobFile(file);
    if (ownSystemOf(file.workload) == nullptr && ownSystemOf(before.workload) == nullptr) {
        if (file.platform != ScenarioFile{}.platform) return;
        useUsualPlatform(file);
        return followPlatform(file, ScenarioFile{}.platform);
    }
    followSystem(file, before);
    const auto* platform = std::get_if<Spec>(&before.platform);
    if (platform == nullptr || file.platform != before.platform) return;
    const Spec usual = std::get<Spec>(ScenarioFile{}.platform);
    const char *own = ownPlatformOf(file.workload), *former = ownPlatformOf(before.workload);
    const bool lacksOwn = own != nullptr && (former == nullptr || !sameWord(former, own)) && !sameWord(platform->name, own);
    const bool isLeftOver = own == nullptr && former != nullptr && sameWord(platform->name, former);
    if (lacksOwn || isLeftOver)
        file.platform = fittingPlatform(file).value_or(usual);
    else if (*platform == fittingPlatform(before).value_or(usual))
        fitPlatform(file);
}

}  // namespace loom
