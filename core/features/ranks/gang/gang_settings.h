// The parameters that all systems of ranks share: spares, interruptions and checkpoints.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/spec.h"
#include "core/systems/system.h"

namespace loom {

// When a checkpoint is written, unless the program says so itself.
enum class GangSaveRule : std::uint8_t { none, steps, interval, daly, young };

// Times in s.
struct GangSettings {
    std::optional<std::uint32_t> spares = {};  // spare servers; if unset, all that the ranks leave empty
    double stopRate = 0;                       // 1/s of one server, while the job runs on it
    double repair = 0;                         // how long a server is away after an interruption
    double detection = 0;                      // time from a crash until it is noticed
    double timeout = 0;                        // from when a node hangs until that is noticed
    double restart = 0;
    std::uint32_t maxInterruptions = 0;
    GangSaveRule saveRule = GangSaveRule::none;
    std::uint64_t saveEvery = 0;  // steps between checkpoints
    double saveInterval = 0;      // time of work between two checkpoints
    double saveBytes = 0;
    double saveBlocks = 0;           // how long a checkpoint blocks all ranks
    double saveBehind = 0;           // the further time until the checkpoint is complete
    double load = 0;                 // time to read a checkpoint
    bool keepsServersWhole = false;  // the ranks of a server move together or not at all
    bool outlivesRanks = false;      // the job can continue without some ranks
    GangCrashes crashes = {};        // set when the scenario is resolved
};

// What differs between systems, as text of the parameters.
struct GangDefaults {
    const char* detection = "0s";
    const char* timeout = "10min";
    const char* restart = "10min";
    bool savesByRule = true;  // false if the programs say when to checkpoint
};

// spares, stops, repair, detection, timeout, restart, maxStops, checkpointTime, checkpointBytes, storeRate, checkpointBehind;
// with `savesByRule` also checkpointEvery, checkpointInterval and checkpointRule. For the end of a system's parameters.
std::vector<ParamDef> gangParams(const GangDefaults& defaults);

// What a checkpoint holds, unless the parameters say so.
struct GangState {
    double bytes = 0;
    double saveSeconds = 30;  // the time of a checkpoint if no store rate is given
};

// Errors begin with the name of the system.
Result<GangSettings> gangSettings(const std::string& system, const Params& params, const GangDefaults& defaults,
                                  const GangState& state);

// The seconds of work between checkpoints, if interruptions are `mtbf` s apart. Infinite without checkpoints, or if they go by
// steps.
[[nodiscard]] double gangSaveInterval(const GangSettings& settings, double mtbf);

}  // namespace loom
