#include "core/extension/core_feature.h"
#include "core/features/ranks/model/otf2_archive.h"
#include "core/features/ranks/mpi/mpi_plan.h"
#include "core/features/ranks/results/gang_usage.h"
#include "core/features/ranks/results/rank_answer_model.h"
#include "core/features/ranks/results/rank_chain.h"
#include "core/features/ranks/results/rank_work.h"
#include "core/features/ranks/results/report_ranks.h"
#include "core/features/ranks/workload/rank_fields.h"
#include "core/io/archive/run_schema.h"
#include "core/results/trace/computing_cores.h"
#include "core/systems/system.h"

namespace loom {

namespace {

std::optional<std::vector<ChainStep>> criticalChainOfRanks(const Run& run) {
    if (!isOfRanks(*run.scenario)) return std::nullopt;
    return rankChain(run);
}

void correctWorkOfRanks(const Run& run, Metrics& metrics) {
    if (run.scenario->system != nullptr && run.scenario->system->holdsIdleCores && !computingCoresOf(*run.scenario))
        countWorkOfRanks(run, metrics);
}

}  // namespace

CoreFeature ranksCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {mpiSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) { list.add(kAtEnd, savedSince(kWithPeople, rankGenerators())); };
    feature.addJobKinds = [](Listing<JobKind>& list) {
        list.add(kAtEnd, {{"program", "rankJob", describeRankJob, "program", true, rankJobOfFile},
                          {"ranks", "rankJob", describeRankJob, "program", true}});
    };
    feature.decodeBinary = [](std::string& content, std::uint64_t) {
        return isPartOfOtf2(content) ? std::optional<Status>(Done{}) : std::nullopt;
    };
    feature.ownTimeline = ranksSvg;
    feature.criticalChain = criticalChainOfRanks;
    feature.correctWork = correctWorkOfRanks;
    feature.systemUsage = makeGangUsage;
    feature.answerModel = rankAnswerModel;
    return feature;
}

}  // namespace loom
