// A run as bytes: its saved form, and the totals that could be recomputed only from a full recording.
#include <limits>

#include <nlohmann/json.hpp>

#include "core/api/access.h"
#include "core/api/guarded.h"
#include "core/base/file.h"
#include "core/base/os/fresh_folder.h"
#include "core/files/export/without_names.h"
#include "core/files/runfile/run_file.h"
#include "core/include/clusterloom/export.h"

namespace loom {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Figure, name, value)
// lastCommit is packed separately.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunTotals, attempts, commits, failedAttempts, busySeconds, transfers, bytesMoved, events)

}  // namespace loom

namespace clusterloom {

namespace {

loom::Result<std::string> savedFormOf(const Run& run) {
    if (const std::string& saved = RunAccess::origin(run).savedForm; !saved.empty()) return saved;
    loom::FreshFolder folder;
    if (const loom::Status made = folder.create(); !made) return made.error();
    const std::string path = folder.path() + "/run.loom";
    const loom::Run& inner = *RunAccess::inside(run);
    if (const loom::Status saved = loom::saveRun(loom::fitToHandOn(inner), path, inner.savedBy); !saved) return saved.error();
    return loom::readWholeFile(path, std::numeric_limits<std::int64_t>::max());
}

loom::Result<loom::RunPtr> runOfSavedForm(const std::string& saved) {
    loom::FreshFolder folder;
    if (const loom::Status made = folder.create(); !made) return made.error();
    const std::string path = folder.path() + "/run.loom";
    if (const loom::Status written = loom::writeFileAtomically(path, saved); !written) return written.error();
    return loom::loadRun(path);
}

}  // namespace

// MessagePack holds NaN and any bytes as a text, which JSON does not.
Result<std::string> pack(const Run& run) {
    return guarded({}, [&]() -> Result<std::string> {
        loom::Result<std::string> saved = savedFormOf(run);
        if (!saved) return Error{{}, {}, "the run cannot be packed: " + saved.error().cause.english()};
        const loom::Run& inner = *RunAccess::inside(run);
        const nlohmann::json parts{{"saved", std::move(*saved)},
                                   {"file", RunAccess::origin(run).file},
                                   {"scheduler", run.scheduler()},
                                   {"detail", inner.detail},
                                   {"lastCommit", inner.totals.lastCommit.nanoseconds()},
                                   {"totals", inner.totals},
                                   {"figures", inner.figures},
                                   {"systemFigures", inner.systemFigures}};
        std::string bytes;
        nlohmann::json::to_msgpack(parts, bytes);
        return bytes;
    });
}

Result<Run> unpack(std::string_view bytes) {
    return guarded({}, [&]() -> Result<Run> {
        const nlohmann::json parts = nlohmann::json::from_msgpack(bytes.begin(), bytes.end(), true, false);
        if (!parts.contains("saved")) return Error{{}, {}, "these bytes are not a packed run"};
        RunOrigin origin{parts.at("file"), parts.at("saved"), parts.at("scheduler")};
        const loom::Result<loom::RunPtr> loaded = runOfSavedForm(origin.savedForm);
        if (!loaded) return Error{{}, {}, "the run cannot be unpacked: " + loaded.error().cause.english()};
        auto run = std::make_shared<loom::Run>(**loaded);
        parts.at("detail").get_to(run->detail);
        run->totals.lastCommit = loom::Time::fromNanoseconds(parts.at("lastCommit"));
        parts.at("totals").get_to(run->totals);
        parts.at("figures").get_to(run->figures);
        parts.at("systemFigures").get_to(run->systemFigures);
        return RunAccess::made(std::move(run), std::move(origin));
    });
}

}  // namespace clusterloom
