#include <gtest/gtest.h>

#include <cmath>
#include <cstdlib>

#include "core/io/report/write_html.h"
#include "core/scenario/own_system.h"
#include "sim/features/serving/plan/serving_goal.h"
#include "sim/features/serving/plan/sizing_messages.h"
#include "sim/session/measured_run.h"

namespace loom::test {
namespace {

ScenarioFile fileToSize(const std::string& workload, const std::string& system = "serving") {
    ScenarioFile file;
    file.workload = *parseSpec(workload);
    followWorkload(file, {});
    file.system = *parseSpec(system);
    return file;
}

Result<Sizing> sizedFor(const ScenarioFile& file, const PlanKeys& keys, unsigned threads = 1) {
    Progress progress;
    RunCache cache(threads);
    const Result<SizingQuestion> question = sizingQuestionOf(keys, file, progress);
    return question ? sizeServing(*question, cache, progress) : question.error();
}

// By one ordinary run.
bool fleetMeets(ScenarioFile file, const std::string& gpu, int tensor, int replicas, const std::vector<PlanGoal>& goals) {
    file.platform = Spec{"gpu-cluster", {{"gpu", gpu}, {"gpus", std::to_string(tensor)}, {"servers", std::to_string(replicas)}}};
    file.system->set("tensorParallelSize", std::to_string(tensor));
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    if (!scenario) return false;
    RunControl control;
    const Result<MeasuredRun> run = simulateMeasured(*scenario, control, RecordDetail::none, Baseline::skipped);
    return run->measures.value(kFailedRequestsMeasure)->value == 0 && std::ranges::all_of(goals, [&](const PlanGoal& goal) {
               return goal.isMetBy(run->measures.value(goal.measure.name)->value);
           });
}

TEST(Sizing, NoFleetOfAnExhaustiveSearchIsCheaper) {
    const char* asked = std::getenv("LOOM_SIZING_CASES");
    const char* goals[]{"ttft < 500 ms; tpot < 50 ms", "mean(latency) < 600 ms", "p95(ttft) < 250 ms", "sloAttainment >= 95 %",
                        "max(latency) < 2 s; p50(tpot) < 20 ms"};
    for (int i = 0; i < (asked != nullptr ? std::atoi(asked) : 5); ++i) {
        ScenarioFile file =
            fileToSize(std::string("llm[count=120,output=16,prompt=800,model=") + (i % 3 == 1 ? "llama3-70b" : "llama3-8b") +
                       ",rate=" + std::to_string((i % 3 == 1 ? 6 : 40) * (1 + i % 4)) + (i % 7 == 2 ? ",prefix=512]" : "]"));
        file.seed = i + 1;
        const Result<Sizing> sizing =
            sizedFor(file, {{"goals", goals[i % 5]}, {"nights", "1"}, {"gpuPrices", "h100=3.7, a100=1.3, l40s=1.1"}});
        ASSERT_TRUE(sizing && sizing->meetsGoals()) << i;
        const SizingOption& answer = sizing->answer();
        file.workload = sizing->question.plan.subject->file->workload;
        EXPECT_TRUE(fleetMeets(file, answer.offer.gpu, answer.tensor, answer.replicas, sizing->question.plan.goals)) << i;
        for (const GpuOffer& offer : sizing->question.market.offers)
            for (const int tensor : {1, 2, 4, 8})
                for (int replicas = 1; replicas * tensor * offer.price < answer.hourlyCost() - 1e-6; ++replicas)
                    EXPECT_FALSE(fleetMeets(file, offer.gpu, tensor, replicas, sizing->question.plan.goals))
                        << "case " << i << ": " << replicas << " of " << tensor << " " << offer.gpu << " against "
                        << sizingSentence(*sizing);
    }
}

// A replica answers 10 requests a second, and 12 or 8.3 within the error.
TEST(Sizing, AFleetMustKeepUpWithALastingLoad) {
    const Result<Sizing> sizing = sizedFor(fileToSize("inference[time=100ms,batchTime=0,rate=35]"),
                                           {{"goals", "latency < 1 h"}, {"vary", "gpu=l4"}, {"nights", "1"}});
    ASSERT_TRUE(sizing && sizing->meetsGoals());
    EXPECT_EQ(sizing->answer().replicas, 4U);
    EXPECT_EQ(sizing->fewestReplicas, 3U);
    EXPECT_EQ(sizing->mostReplicas, 5U);
    EXPECT_NEAR(sizing->utilisation(), 35.0 / 40, 1e-3);
    EXPECT_TRUE(sizing->isNearSaturation());
    EXPECT_NE(writeHtml(sizingReport(*sizing)[2], Language::english).find("your load"), std::string::npos);
}

// Each request takes 1 s and 10 fit into a batch, so 3 replicas would absorb these few as a burst.
TEST(Sizing, FewRequestsStandForALastingLoad) {
    const std::string system = "serving[stepTime=250ms,maxNumSeqs=10]", lengths = ",output=4,prompt=1,lengths=fixed]";
    const PlanKeys keys{{"goals", "latency < 2 s"}, {"nights", "1"}};
    for (const std::string load : {"rate=50", "concurrency=100"}) {
        const Result<Sizing> few = sizedFor(fileToSize("llm[count=30," + load + lengths, system), keys);
        ASSERT_TRUE(few && few->meetsGoals());
        EXPECT_GE(few->answer().replicas, 6U);
        EXPECT_EQ(few->answer().replicas, sizedFor(fileToSize("llm[" + load + lengths, system), keys)->answer().replicas);
    }
    EXPECT_EQ(sizedFor(fileToSize("llm[count=30,rate=50" + lengths, system), {{"deadline", "10 s"}})->answer().replicas, 1U);
    const PlanKeys both{{"deadline", "10 s"}, {"goals", "latency < 9 s"}};
    EXPECT_EQ(sizedFor(fileToSize("llm[count=30,rate=55" + lengths, system), both)->answer().replicas, 6U);
}

// M/D/1 has a mean latency of 1.5 S at half its capacity, and each of n users of one server waits n S.
TEST(Sizing, GivenGpusTakeTheLoadOfTheirQueue) {
    const auto highest = [](const std::string& load, const char* system, const char* gpus, const char* goal) {
        return *sizedFor(fileToSize("inference[time=10ms,batchTime=0" + load + "]", system),
                         {{"goals", goal}, {"gpus", gpus}, {"nights", "1"}});
    };
    const Sizing one = highest("", "serving[maxNumSeqs=1]", "1", "mean(latency) < 15 ms");
    EXPECT_NEAR(one.answer().load, 50, 3);
    EXPECT_LT(one.lowestLoad, one.answer().load);
    EXPECT_NEAR(highest("", "serving", "2", "latency < 1 h").answer().load, 196, 4);
    EXPECT_EQ(highest(",concurrency=1", "serving", "1", "mean(latency) < 75 ms").answer().load, 7);
}

// By Pollaczek and Khinchine, M/D/1 has the latency S (2 - u) / (2 - 2u), so its power peaks at the utilisation 2 - sqrt(2).
TEST(Sizing, TheCurveOfOneServerIsThatOfItsQueue) {
    Progress progress;
    const Result<LoadCurve> curve =
        loadCurveOf(fileToSize("inference[time=10ms,batchTime=0,rate=20,count=10000]", "serving[maxNumSeqs=1]"), progress);
    ASSERT_TRUE(curve && curve->knee && curve->own);
    EXPECT_NEAR(curve->capacity, 100, 0.1);
    EXPECT_EQ(curve->points[*curve->own].rate, 20);
    EXPECT_NEAR(curve->points[*curve->knee].rate, 100 * (2 - std::sqrt(2)), 5);
    for (std::size_t i = 0; i <= *curve->knee; ++i) {
        const double used = curve->points[i].rate / 100;
        EXPECT_NEAR(curve->points[i].meanLatency / (0.01 * (2 - used) / (2 - 2 * used)), 1, 0.05) << used;
    }
}

// A batch of 32 takes 10 ms, but 8 requests never fill one.
TEST(Sizing, FewRequestsDoNotLowerTheCapacity) {
    Progress progress;
    EXPECT_NEAR(loadCurveOf(fileToSize("inference[time=0,batchTime=10ms,count=8]"), progress)->capacity, 3200, 1);
}

// Forty prompts at once take 2 s. Later each user decodes for about 4 s, and few prompts meet.
TEST(Sizing, TheStartOfAllUsersAtOnceDoesNotSizeTheFleet) {
    ScenarioFile file =
        fileToSize("llm[concurrency=40,count=300,prompt=500,output=40]", "serving[stepTime=50ms,prefillTokenTime=0.1ms]");
    const PlanKeys keys{{"goals", "ttft < 1 s"}, {"nights", "1"}};
    EXPECT_EQ(sizedFor(file, keys)->answer().replicas, 1U);
    file.system->set("warmUp", "0");
    EXPECT_EQ(sizedFor(file, keys)->answer().replicas, 3U);
}

TEST(Sizing, SaysWhyNothingIsEnough) {
    const Result<Sizing> sizing =
        sizedFor(fileToSize("llm[model=llama3-70b,count=50]"), {{"goals", "tpot < 1 ms"}, {"vary", "gpu=h100"}});
    ASSERT_TRUE(sizing) << sizing.error().message();
    EXPECT_EQ(sizing->answer().verdict, SizingVerdict::tooSlow);
    EXPECT_EQ(sizing->answer().tensor, 8U);
    EXPECT_EQ(sizing->options.back().verdict, SizingVerdict::cannotRun);
}

TEST(Sizing, AnswersOfOneTokenNeedNoTimePerToken) {
    const Result<Sizing> sizing = sizedFor(fileToSize("llm[count=20,output=1,lengths=fixed]"), {{"vary", "gpu=h100"}});
    EXPECT_TRUE(sizing && sizing->meetsGoals());
}

// One replica that prefills a prompt in 100 ms limits the fleet, however many decode.
TEST(Sizing, ThePrefillReplicasBoundTheCapacity) {
    ScenarioFile file = fileToSize("llm[count=200,prompt=100,output=2,lengths=fixed]",
                                   "serving[prefillReplicas=1,replicas=4,stepTime=1us,prefillTokenTime=1ms]");
    fitPlatform(file);
    Progress progress;
    const Result<LoadCurve> curve = loadCurveOf(file, progress);
    ASSERT_TRUE(curve) << curve.error().message();
    EXPECT_NEAR(curve->capacity, 10, 0.2);
}

TEST(Sizing, TheAnswerDoesNotDependOnTheThreads) {
    const ScenarioFile file = fileToSize("llm[count=100,output=8,rate=1]");
    const Result<Sizing> one = sizedFor(file, {}), three = sizedFor(file, {}, 3);
    ASSERT_TRUE(one && three);
    EXPECT_FALSE(one->isNearSaturation());
    EXPECT_EQ(sizingOptionsTable(*one).texts(99, {}), sizingOptionsTable(*three).texts(99, {}));
}

TEST(Sizing, GoalsHaveSeveralSpellings) {
    for (const char* text : {"TTFT < 1 s", "p99(ttft) < 1000ms", "P99 TTFT below 1 s", "system.p99Ttft<1s"})
        EXPECT_EQ(*parseServingGoal(text, true), (PlanGoal{{"system.p99Ttft", MeasureUnit::seconds}, GoalRelation::below, 1}));
    for (const char* text : {"ttft > 1 s", "ttft < 1", "p42(ttft) < 1 s", "cost < 5 USD", "goodput < 3"})
        EXPECT_FALSE(parseServingGoal(text, true)) << text;
    EXPECT_FALSE(parseServingGoal("ttft < 1 s", false));
}

TEST(Sizing, AnInterruptedSearchGivesTheAnswerSoFar) {
    Progress progress;
    RunCache cache(1);
    const Result<SizingQuestion> question = sizingQuestionOf({}, fileToSize("llm[rate=2,count=50]"), progress);
    ASSERT_TRUE(question.ok());
    // The runs of the load curve come last, and are the only batch of more than eight.
    progress.whenPolled([&] {
        if (progress.total() > 8) progress.cancel();
    });
    const Result<Sizing> sizing = sizeServing(*question, cache, progress);
    ASSERT_TRUE(sizing.ok());
    EXPECT_TRUE(sizing->interrupted);
    EXPECT_TRUE(sizingSentence(*sizing).english().ends_with("This answer is preliminary."));
    EXPECT_EQ(sizingReport(*sizing).size(), 2U);
    EXPECT_FALSE(sizeServing(*question, cache, progress).ok());
}

}  // namespace
}  // namespace loom::test
