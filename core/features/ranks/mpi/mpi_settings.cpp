#include "core/features/ranks/mpi/mpi_settings.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "core/base/param_defs.h"
#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/model/laws/tails.h"

namespace loom {

namespace {

constexpr double kMaxMpiRanks = 4'000'000;
constexpr double kMpiNoiseSigma = 1;  // of the log-normal model; assumed

// The defaults of SimGrid's smpi/lat-factor and smpi/bw-factor (src/simgrid/sg_config.cpp).
struct SmpiFactor {
    double fromBytes, latency, bandwidth;
};
constexpr std::array<SmpiFactor, 9> kSmpiFactors{{{65472, 11.6436, 0.940694},
                                                  {15424, 3.48845, 0.697866},
                                                  {9376, 2.59299, 0.58729},
                                                  {5776, 2.18796, 1.08739},
                                                  {3484, 1.88101, 0.77493},
                                                  {1426, 1.61075, 0.608902},
                                                  {732, 1.9503, 0.341987},
                                                  {257, 1.95341, 0.338112},
                                                  {0, 2.01467, 0.812084}}};

struct MpiAlgorithmParam {
    const char* name;
    CollectiveKind kind;
};
constexpr std::array<MpiAlgorithmParam, 10> kMpiAlgorithmParams{{{"barrier", CollectiveKind::barrier},
                                                                 {"broadcast", CollectiveKind::broadcast},
                                                                 {"reduce", CollectiveKind::reduce},
                                                                 {"allReduce", CollectiveKind::allReduce},
                                                                 {"reduceScatter", CollectiveKind::reduceScatter},
                                                                 {"gather", CollectiveKind::gather},
                                                                 {"scatter", CollectiveKind::scatter},
                                                                 {"allGather", CollectiveKind::allGather},
                                                                 {"allToAll", CollectiveKind::allToAll},
                                                                 {"scan", CollectiveKind::scan}}};

ParamDef mpiAlgorithmParam(const MpiAlgorithmParam& param) {
    std::vector<std::string> names{collectiveNamesOf(CollectiveAlgorithm::automatic).name};
    for (const CollectiveAlgorithm algorithm : algorithmsOf(param.kind)) names.emplace_back(collectiveNamesOf(algorithm).name);
    return choiceParam(param.name, names, "the algorithm of this collective, unless the program names one");
}

// MPICH: MPIR_CVAR_CH3_EAGER_MAX_MSG_SIZE. Open MPI: btl_eager_limit in btl_tcp_component.c and btl_sm_component.c. A send of
// NCCL blocks until its receive is made (nccl.h, ncclSend).
void setLibraryEagerLimits(MpiSettings& settings) {
    constexpr double kKiB = 1024;
    if (settings.library == CollectiveLibrary::nccl) return;
    const bool isOpenMpi = settings.library == CollectiveLibrary::openMpi;
    settings.eagerLimit = (isOpenMpi ? 64 : 128) * kKiB;
    settings.localEagerLimit = (isOpenMpi ? 4 : 128) * kKiB;
}

}  // namespace

double MpiNoise::draw(RandomStream& stream) const {
    if (mean == 0) return 0;
    if (model == Model::uniform) return stream.uniform(0, 2 * mean);
    if (model == Model::exponential) return mean * portable(stream.exponential(1));
    return mean * portable(stream.logNormal(-kMpiNoiseSigma * kMpiNoiseSigma / 2, kMpiNoiseSigma));
}

double MpiNoise::greatestOf(std::uint32_t count) const {
    if (mean == 0) return 0;
    if (model == Model::uniform) return 2 * mean * count / (count + 1.0);
    const auto tasks = static_cast<int>(count);
    return mean *
           (model == Model::exponential ? laws::barrierExponential(tasks) : laws::barrierLogNormalRatio(tasks, kMpiNoiseSigma));
}

MessageCost MpiSettings::sized(MessageCost route, double bytes) const {
    if (!hasSizeFactors) return route;
    const SmpiFactor& factor = *ranges::find_if(kSmpiFactors, [&](const SmpiFactor& each) { return bytes >= each.fromBytes; });
    return {route.alpha * factor.latency, route.beta / std::min(factor.bandwidth, 1.0)};  // no flow is faster than its links
}

CollectiveChoice MpiSettings::choose(Collective collective, const CollectiveGroup& group) const {
    if (const auto set = algorithms.find(collective.kind);
        set != algorithms.end() && collective.algorithm == CollectiveAlgorithm::automatic)
        collective.algorithm = set->second;
    return chooseCollective(collective, library, group, costs);
}

CollectiveFormula MpiSettings::formulaOf(const Collective& chosen, const CollectiveGroup& group) const {
    const bool onOneNode = group.dearest().alpha + group.dearest().beta == 0;
    if (onOneNode && copy.alpha + copy.beta > 0) return collectiveFormula(chosen, CollectiveGroup(group.size(), copy), costs);
    return collectiveFormula(chosen, group, costs);
}

RegistryEntry mpiEntry() {
    const auto time = [](const char* name, const char* help) { return quantityParam(name, "0s", Dimension::time, 0, 1e3, help); };
    const auto rate = [](const char* name, const char* help) {
        return quantityParam(name, "", Dimension::bandwidth, 1, 1e18, help);
    };
    RegistryEntry entry{
        "mpi",
        "Ranks that compute, send, receive and meet in collectives",
        "The MPI standard; Alexandrov et al., SPAA 1995 (LogGP); Thakur, Rabenseifner and Gropp, IJHPCA 2005",
        {choiceParam("library", collectiveLibraryNames(),
                     "the library whose table chooses the algorithms of collectives, and whose eager limit holds"),
         integerParam("ranks", "", 1, kMaxMpiRanks, "mpirun -n; unset: as the program says, else one per core"),
         choiceParam("mapBy", {"core", "node"},
                     "mpirun --map-by; core: one node is filled after the other; node: ranks go round the nodes"),
         integerParam("ranksPerNode", "", 1, kMaxMpiRanks, "the most ranks on one node; unset: one per core"),
         quantityParam(
             "eagerLimit", "", Dimension::bytes, 0, 1e18,
             "a larger message waits for its receive; unset: 128 KiB, with Open MPI 64 KiB and on one node 4 KiB, with NCCL 0"),
         time("overhead", "o of LogP: what a message takes of its sender's time, and again of its receiver's"),
         time("gap", "g of LogP: the least time between two sends of a rank"),
         choiceParam("sizeFactors", {"none", "smpi"},
                     "smpi: latency and bandwidth depend on the size of a message, as in SimGrid"),
         time("copyLatency", "latency of a message between ranks of one node"),
         rate("copyRate", "bandwidth between ranks of one node; unset: unlimited"),
         rate("reduceRate", "rate at which a rank reduces, 1/γ; unset: that takes no time"),
         time("start", "start-up time of every collective, such as the launch of NCCL's kernel"),
         numberParam("switchEfficiency", "1", 0.01, 1, "the share of the links' bandwidth that a reduction in switches reaches"),
         numberParam("foldAbove", "", 0, 1e18,
                     "in a collective of more messages, equal rounds are simulated as one; unset: 20000"),
         numberParam("noise", "0", 0, 1e3, "the mean share by which each stretch of computing takes longer, by chance"),
         choiceParam("noiseModel", {"exponential", "uniform", "log-normal"}, "the distribution of that share"),
         booleanParam("reuse", true, "iterations that repeat are simulated once and reused while nothing changes"),
         numberParam("reuseTolerance", "0.005", 0, 1,
                     "in long loops, iterations that differ are reused once their mean time is so certain; 0: never")}};
    for (const MpiAlgorithmParam& param : kMpiAlgorithmParams) entry.params.push_back(mpiAlgorithmParam(param));
    for (ParamDef& param : gangParams(kMpiGangDefaults)) entry.params.push_back(std::move(param));
    return entry;
}

MpiSettings mpiSettings(const Params& params) {
    const auto perByte = [&](const char* name) { return params.has(name) ? 1 / params.number(name) : 0; };
    MpiSettings settings;
    settings.library = *parseCollectiveLibrary(params.text("library"));
    for (const MpiAlgorithmParam& param : kMpiAlgorithmParams)
        settings.algorithms[param.kind] = *parseCollectiveAlgorithm(params.text(param.name));
    settings.ranks = params.optionalCount("ranks");
    settings.ranksPerNode = params.optionalCount("ranksPerNode");
    settings.mapsByNode = params.text("mapBy") == "node";
    setLibraryEagerLimits(settings);
    if (params.has("eagerLimit")) settings.eagerLimit = settings.localEagerLimit = params.number("eagerLimit");
    settings.overhead = params.number("overhead");
    settings.gap = params.number("gap");
    settings.hasSizeFactors = params.text("sizeFactors") == "smpi";
    settings.copy = {params.number("copyLatency"), perByte("copyRate")};
    settings.costs = {perByte("reduceRate"), params.number("start"), 2 * settings.overhead, params.number("switchEfficiency")};
    if (params.has("foldAbove")) settings.foldAbove = params.number("foldAbove");
    settings.noise.mean = params.number("noise");
    if (const std::string& model = params.text("noiseModel"); model != "exponential")
        settings.noise.model = model == "uniform" ? MpiNoise::Model::uniform : MpiNoise::Model::logNormal;
    settings.reuses = params.boolean("reuse");
    settings.reuseTolerance = params.number("reuseTolerance");
    return settings;
}

}  // namespace loom
