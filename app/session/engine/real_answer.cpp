#include "app/session/engine/real_answer.h"

#include <algorithm>
#include <cmath>

#include "app/session/engine/session_hooks.h"
#include "app/text/job_traits.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/extension/rows.h"
#include "sim/real/real_scenario.h"

namespace loom {

namespace {

constexpr double kLongestUnasked = 60;  // s

Scenario withoutDefaultLimit(Scenario scenario) {
    Spec& kernel = scenario.file.real.kernel;
    const Result<const RegistryEntry*> entry = findEntry(kernelRegistry(), kernel.name, Message("kernel"));
    const bool hasLimit = entry && ranges::any_of((*entry)->params, [](const ParamDef& each) { return each.name == "limit"; });
    if (hasLimit && kernel.find("limit") == nullptr) kernel.set("limit", "0");
    return scenario;
}

// The scenario with so many images that it takes some seconds here. Null if it does already, or if they are the user's own.
ScenarioPtr enlargedToBeWatched(const Scenario& scenario, RunControl& control) {
    constexpr double kSeconds = 4, kMostImages = 1e6;
    if (!isImageJob(scenario.file) || !scenario.file.real.images.empty()) return nullptr;
    const Result<SameJob> job = measureSameJob(scenario, control, {.longest = -1});
    if (!job || !job->simulated || !(expectedSeconds(*job) > 0 && expectedSeconds(*job) < 0.75 * kSeconds)) return nullptr;
    const double images = std::min(kMostImages, static_cast<double>(job->calibration.images) * kSeconds / expectedSeconds(*job));
    const double unit = std::pow(10, std::floor(std::log10(images)));
    ScenarioFile file = scenario.file;
    std::get<Spec>(file.workload).set("images", std::to_string(std::llround(std::ceil(images / unit) * unit)));
    const Result<ScenarioPtr> larger = resolveScenario(std::move(file));
    return larger ? *larger : nullptr;
}

RealAnswerPtr finishedAnswer(RealAnswer answer, Result<SameJob> job) {
    if (job) {
        answer.state = job->real.run ? RealAnswer::State::done : RealAnswer::State::tooLong;
        answer.job = std::move(*job);
        if (answer.job.simulated) answer.simulatedDigest = makeDigest(*answer.job.simulated, WithFormulas::yes);
    } else {
        answer.state = RealAnswer::State::failed;
        answer.error = job.error();
    }
    return std::make_shared<const RealAnswer>(std::move(answer));
}

}  // namespace

RealAnswerPtr measureAnswer(const Scenario& scenario, const RealOrder& order, RunControl& control,
                            const Function<void(const RealAnswerPtr&)>& started) {
    RealAnswer answer;
    answer.feed = std::make_shared<ImageFeed>();
    answer.oneIn = order.oneIn;
    answer.at = QDateTime::currentDateTime();
    const ScenarioPtr larger = order.isWatched ? enlargedToBeWatched(scenario, control) : nullptr;
    answer.isEnlarged = larger != nullptr;
    SameJobOptions options{.oneIn = order.oneIn, .feed = answer.feed};
    if (!order.anyLength) options.longest = kLongestUnasked;
    options.started = [&](const SameJob& job) {
        const auto running = std::make_shared<RealAnswer>(answer);
        running->state = RealAnswer::State::running;
        running->job = job;
        answer.feed->startClock();
        started(running);
    };
    if (runsCommand(scenario.file) && order.isConfirmed) {
        const Result<ScenarioPtr> confirmed = confirmedCommandJob(scenario.file);
        return finishedAnswer(answer, confirmed ? measureSameJob(**confirmed, control, options) : confirmed.error());
    }
    return finishedAnswer(answer, measureSameJob(withoutDefaultLimit(larger ? *larger : scenario), control, options));
}

AnswersOverview overviewOf(const Run& simulated, const RunPtr& savedReal, const Progress& progress) {
    AnswersOverview overview;
    // The general formula knows only plain tasks.
    if (!simulated.scenario->system || jobTraitsOf(*simulated.scenario).hasOwnFormula)
        overview.modelled = modelledAnswers(simulated);
    if (progress.cancelled()) return overview;
    if (const Result<RealScenario> real = realScenario(*simulated.scenario); !real) overview.refusal = real.error();
    overview.againstRecord = firstAnswer(sessionHooks(), &SessionHooks::compareWithRecord, simulated);
    if (savedReal) overview.saved = finishedAnswer({}, sameJobOfSaved(savedReal, progress));
    return overview;
}

}  // namespace loom
