#include "core/features/ranks/gang/gang_settings.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/param_defs.h"
#include "core/model/laws/checkpoint.h"

namespace loom {

namespace {

constexpr double kThousandServerDays = 1000 * 86400.0;  // s
constexpr double kSnapshotSeconds = 5;                  // time to copy the state to the host's memory; assumed

ParamDef gangTimeParam(const char* name, const char* usual, double least, const char* help) {
    return quantityParam(name, usual, Dimension::time, least, 1e9, help);
}

Status settleGangSaveRule(const std::string& system, const Params& params, GangSettings& settings) {
    const bool bySteps = params.has("checkpointEvery"), byTime = params.has("checkpointInterval");
    if (bySteps && byTime) return failure("%1: give checkpointEvery or checkpointInterval, not both", {system});
    const std::string& rule = params.text("checkpointRule");
    settings.saveRule = rule == "daly" ? GangSaveRule::daly : rule == "young" ? GangSaveRule::young : GangSaveRule::none;
    if (bySteps) {
        settings.saveEvery = static_cast<std::uint64_t>(params.integer("checkpointEvery"));
        settings.saveRule = settings.saveEvery > 0 ? GangSaveRule::steps : GangSaveRule::none;
    }
    if (byTime) {
        settings.saveInterval = params.number("checkpointInterval");
        settings.saveRule = GangSaveRule::interval;
    }
    return Done{};
}

void settleGangSaveTimes(const Params& params, const GangState& state, GangSettings& settings) {
    settings.saveBytes = params.numberOr("checkpointBytes", state.bytes);
    const bool byRate = params.has("storeRate"), behind = params.boolean("checkpointBehind");
    const double writing = byRate ? settings.saveBytes / params.number("storeRate") : state.saveSeconds;
    const double usual = behind ? std::min(kSnapshotSeconds, writing) : writing;
    settings.saveBlocks = params.numberOr("checkpointTime", usual);
    settings.saveBehind = behind ? writing : 0;
    settings.load = byRate ? writing : 0;
}

}  // namespace

std::vector<ParamDef> gangParams(const GangDefaults& defaults) {
    std::vector<ParamDef> params{
        integerParam("spares", "", 0, 1e6, "servers held back for those that fail; unset: all that the ranks leave empty"),
        numberParam("stops", "0", 0, 1e12, "servers that fail under the running job, in 1000 server-days; Llama 3 had 3.8")
            .injectsFault(),
        gangTimeParam("repair", "24h", 0, "repair time of a server after such an interruption"),
        gangTimeParam("detection", defaults.detection, 0, "time from the crash of a node until it is detected"),
        gangTimeParam("timeout", defaults.timeout, 1e-3, "time after which a node that hangs is declared dead"),
        gangTimeParam("restart", defaults.restart, 0, "time to find the fault and restart all ranks"),
        integerParam("maxStops", "10000", 0, 50'000, "the number of interruptions that the job survives"),
        gangTimeParam("checkpointTime", "", 0,
                      "time for which a checkpoint blocks all ranks; unset: its bytes over storeRate, or without that a time "
                      "that suits the system"),
        quantityParam("checkpointBytes", "", Dimension::bytes, 0, 1e18, "size of a checkpoint; unset: the state of the job"),
        quantityParam("storeRate", "", Dimension::bandwidth, 1, 1e18,
                      "rate at which checkpoints are written and read, by all ranks together"),
        booleanParam("checkpointBehind", false,
                     "a checkpoint blocks for 5 s or checkpointTime, and is written while the ranks go on")};
    if (!defaults.savesByRule) return params;
    params.push_back(integerParam("checkpointEvery", "", 0, 1e15, "steps between checkpoints, 0 for none"));
    params.push_back(gangTimeParam("checkpointInterval", "", 1e-3, "working time between checkpoints"));
    params.push_back(choiceParam(
        "checkpointRule", {"daly", "young", "none"},
        "without checkpointEvery or checkpointInterval: the formula that derives the interval from the failure rate"));
    return params;
}

Result<GangSettings> gangSettings(const std::string& system, const Params& params, const GangDefaults& defaults,
                                  const GangState& state) {
    GangSettings settings;
    if (params.has("spares")) settings.spares = params.count("spares");
    settings.stopRate = params.number("stops") / kThousandServerDays;
    settings.repair = params.number("repair");
    settings.detection = params.number("detection");
    settings.timeout = params.number("timeout");
    settings.restart = params.number("restart");
    settings.maxInterruptions = params.count("maxStops");
    settleGangSaveTimes(params, state, settings);
    if (!defaults.savesByRule) return settings;
    if (const Status settled = settleGangSaveRule(system, params, settings); !settled) return settled.error();
    return settings;
}

double gangSaveInterval(const GangSettings& settings, double mtbf) {
    if (settings.saveRule == GangSaveRule::interval) return settings.saveInterval;
    const bool byDaly = settings.saveRule == GangSaveRule::daly;
    if (std::isinf(mtbf) || (!byDaly && settings.saveRule != GangSaveRule::young)) return std::numeric_limits<double>::infinity();
    const double best = byDaly ? laws::dalyInterval(settings.saveBlocks, mtbf) : laws::youngInterval(settings.saveBlocks, mtbf);
    return std::max(best, settings.saveBehind);
}

}  // namespace loom
