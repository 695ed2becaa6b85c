#include "core/features/python/packed_run.h"

#include <limits>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/file.h"
#include "core/base/os/fresh_folder.h"
#include "core/files/export/without_names.h"
#include "core/files/runfile/run_file.h"

namespace loom {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Figure, name, value)
// lastCommit is packed separately.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunTotals, attempts, commits, failedAttempts, busySeconds, transfers, bytesMoved, events)

namespace {

Result<std::string> savedFormOf(const Run& run) {
    FreshFolder folder;
    if (const Status made = folder.create(); !made) return made.error();
    const std::string path = folder.path() + "/run.loom";
    if (const Status saved = saveRun(fitToHandOn(run), path, run.savedBy); !saved) return saved.error();
    return readWholeFile(path, std::numeric_limits<std::int64_t>::max());
}

Result<RunPtr> runOfSavedForm(const std::string& saved) {
    FreshFolder folder;
    if (const Status made = folder.create(); !made) return made.error();
    const std::string path = folder.path() + "/run.loom";
    if (const Status written = writeFileAtomically(path, saved); !written) return written.error();
    return loadRun(path);
}

}  // namespace

// MessagePack holds NaN and any bytes as a text, which JSON does not.
Result<std::string> packRun(const Run& run, RunOrigin origin) {
    Result<std::string> saved = origin.savedForm.empty() ? savedFormOf(run) : std::move(origin.savedForm);
    if (!saved) return failure("the run cannot be packed: %1", {saved.error().cause});
    const nlohmann::json parts{{"saved", std::move(*saved)},
                               {"file", origin.file},
                               {"scheduler", origin.scheduler},
                               {"detail", run.detail},
                               {"lastCommit", run.totals.lastCommit.nanoseconds()},
                               {"totals", run.totals},
                               {"figures", run.figures},
                               {"systemFigures", run.systemFigures}};
    std::string bytes;
    nlohmann::json::to_msgpack(parts, bytes);
    return bytes;
}

Result<RunPtr> unpackRun(std::string_view bytes, RunOrigin& origin) {
    const nlohmann::json parts = nlohmann::json::from_msgpack(bytes.begin(), bytes.end(), true, false);
    if (!parts.contains("saved")) return failure("these bytes are not a packed run");
    origin = {parts.at("file"), parts.at("saved"), parts.at("scheduler")};
    const Result<RunPtr> loaded = runOfSavedForm(origin.savedForm);
    if (!loaded) return failure("the run cannot be unpacked: %1", {loaded.error().cause});
    const auto run = std::make_shared<Run>(**loaded);
    parts.at("detail").get_to(run->detail);
    run->totals.lastCommit = Time::fromNanoseconds(parts.at("lastCommit"));
    parts.at("totals").get_to(run->totals);
    parts.at("figures").get_to(run->figures);
    parts.at("systemFigures").get_to(run->systemFigures);
    return RunPtr(run);
}

}  // namespace loom
