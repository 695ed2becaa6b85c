#include "core/scenario/replace_key.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/json_paths.h"

#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

namespace loom {

Status replaceKey(ScenarioFile& file, std::string_view key, std::string_view json) {
    Result<Json> value = parseJson(json);
    if (!value) return failureAt(std::string(key), value.error().message());
    // A workload of a million tasks is not written and read again for the sake of another key.
    WorkloadSource workload = std::exchange(file.workload, InlineWorkload{});
    std::vector<WorkloadSpec> workloads = std::exchange(file.workloads, {});
    std::vector<AdditionSpec> additions = std::exchange(file.additions, {});
    PlatformSource platform = std::exchange(file.platform, ScenarioFile{}.platform);
    Result<Json> whole = parseJson(formatScenario(file));
    if (whole) whole->erase("workload");
    if (whole) (*whole)[canonicalPath(std::string(key))] = std::move(*value);
    Result<ScenarioFile> changed = whole ? parseScenario(whole->dump(-1, ' ', false, Json::error_handler_t::replace), {})
                                         : Result<ScenarioFile>(whole.error());
    if (changed) changed->baseFolder = std::exchange(file.baseFolder, {});
    if (changed) keepOwnCode(file, *changed);
    if (changed) keepNetworkChoice(file, *changed);
    if (changed) file = std::move(*changed);
    if (changed && key == "network") useNetwork(file, file.network);
    if (changed && key == "platform") followPlatform(file, platform);
    if (!changed || (key != "workload" && key != "workloads")) {  // "workload" and "workloads" replace each other
        file.workload = std::move(workload);
        file.workloads = std::move(workloads);
    }
    if (!changed || key != "additions") file.additions = std::move(additions);
    if (!changed || key != "platform") file.platform = std::move(platform);
    return changed ? Status(Done{}) : Status(changed.error());
}

}  // namespace loom
