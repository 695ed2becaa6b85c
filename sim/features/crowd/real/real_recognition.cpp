#include "sim/features/crowd/real/real_recognition.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <span>

#include "core/features/crowd/system/crowd_plan.h"
#include "sim/parallel/threads.h"
#include "sim/real/real_scenario.h"

namespace loom {
namespace {

constexpr std::size_t kPicturesAtOnce = 32;

RecognitionCounts countRecognised(const CrowdPlan& plan, std::span<const ModelGuess> guesses, double seconds) {
    RecognitionCounts counts{.seconds = seconds};
    for (std::uint32_t item = 0; item < plan.items(); ++item) {
        const bool right = guesses[item].label == plan.truthOf(item), sure = guesses[item].confidence >= plan.settings.threshold;
        counts.right += right ? 1 : 0;
        counts.modelLabelled += sure ? 1 : 0;
        counts.rightOfThose += right && sure ? 1 : 0;
    }
    return counts;
}

double modelledRecognitionSeconds(const CrowdPlan& plan) {
    double speed = 0;
    for (const NodeId machine : plan.machines) speed += plan.platform->node(machine).speed * plan.platform->node(machine).cores;
    return speed > 0 ? plan.job->models.front().work * plan.items() / speed : 0;
}

Status recogniseOnThreads(const LabelJob& job, std::uint32_t threads, std::span<ModelGuess> guesses, Progress& progress) {
    const std::size_t pixels = std::size_t{job.pictures.side} * job.pictures.side;
    std::atomic<std::size_t> next = 0;
    return runOnThreads(threads, threads, [&] {
        for (std::size_t first = next.fetch_add(kPicturesAtOnce); first < guesses.size() && !progress.cancelled();
             first = next.fetch_add(kPicturesAtOnce)) {
            const std::size_t end = std::min(first + kPicturesAtOnce, guesses.size());
            for (std::size_t item = first; item < end; ++item)
                guesses[item] = job.models.front().recognise(std::span(job.pictures.ink).subspan(item * pixels, pixels));
            progress.add(end - first);
        }
    });
}

}  // namespace

Status checkRecognisesForReal(const Scenario& scenario) {
    const CrowdPlan* plan = crowdPlanOf(scenario.system.get());
    if (plan == nullptr) return failure("the workload is not a labelling job");
    if (!plan->job->models.empty() && plan->job->models.front().recognise) return Done{};
    const Message what = plan->job->recorded != nullptr
                             ? Message("the answers were recorded from real workers and are replayed")
                             : Message("its people are simulated, and it has no pictures for a model to read");
    return failure("nothing in this job can run for real: %1; in 'digits' a network really reads pictures", {what});
}

Result<RealRecognition> recogniseForReal(const Scenario& scenario, Progress& progress) {
    if (const Status possible = checkRecognisesForReal(scenario); !possible) return possible.error();
    const CrowdPlan& plan = *crowdPlanOf(scenario.system.get());
    const ModelLabels& model = plan.job->models.front();
    const Result<std::uint32_t> threads = realWorkers(scenario.file.real, plan.items(), nullptr);
    if (!threads) return threads.error();

    std::vector<ModelGuess> guesses(plan.items());
    progress.begin(plan.items());
    const auto begin = std::chrono::steady_clock::now();
    if (const Status done = recogniseOnThreads(*plan.job, *threads, guesses, progress); !done) return done.error();
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begin;
    if (progress.cancelled()) return failure("the real run was cancelled");

    RealRecognition result{.model = model.name,
                           .threads = *threads,
                           .guesses = {},
                           .simulated = countRecognised(plan, model.guesses, modelledRecognitionSeconds(plan)),
                           .real = countRecognised(plan, guesses, took.count()),
                           .notes = notesOnWorkers(*threads, nullptr)};
    for (std::uint32_t item = 0; item < plan.items(); ++item)
        if (guesses[item].label != model.guesses[item].label || guesses[item].confidence != model.guesses[item].confidence)
            ++result.differing;
    result.guesses = std::move(guesses);
    return result;
}

}  // namespace loom
