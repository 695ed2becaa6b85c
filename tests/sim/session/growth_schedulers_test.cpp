// Every scheduler, through the engine, on graphs that grow and on tasks with terms.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "core/base/rng.h"
#include "core/features/checker/checker.h"
#include "core/files/runfile/load_scenario.h"
#include "sim/session/session.h"
#include "tests/support/paths.h"

namespace loom::test {
namespace {

using nlohmann::json;

constexpr std::uint64_t kGrowthSeeds = 2;

std::vector<std::string> formsOfAllSchedulers() {
    std::vector<std::string> forms = {"fifo[blocking=true]", "power-of-d[queues=true]", "examples/10-write-your-own/heft.lua"};
    for (const RegistryEntry& entry : schedulerRegistry()) {
        const bool searches = std::ranges::any_of(entry.params, [](const ParamDef& p) { return p.name == "budget"; });
        forms.push_back(entry.name + (searches ? "[budget=20]" : ""));
    }
    return forms;
}

// Tasks t<first> to t<first + 11>, of which each writes a file that later ones may read.
json randomPiece(RandomStream& random, int first, bool terms) {
    json tasks = json::array(), files = json::array();
    std::vector<json> readers(static_cast<std::size_t>(first) + 12, json::array());
    for (int t = first; t < first + 12; ++t) {
        const std::string id = "t" + std::to_string(t);
        json task = {{"id", id}, {"kind", random.below(3) == 0 ? "x" : "y"}, {"work", 1 + random.below(9)}};
        const bool inGang = terms && t % 6 >= 4;
        if (inGang) task["together"] = "gang" + std::to_string(t / 6);
        for (int parent = 0; parent < t / 2 * 2; ++parent) {
            if (random.below(10) != 0) continue;
            readers[static_cast<std::size_t>(parent)].push_back(id);
            if (terms && !inGang && random.below(3) == 0) task["near"] = "f" + std::to_string(parent);
        }
        if (terms && random.below(3) == 0) task["parts"] = 2;
        if (terms && random.below(3) == 0) task["cores"] = 2;
        if (terms && random.below(4) == 0) task["apart"] = "copies";
        if (terms && !inGang && random.below(4) == 0) task["on"] = json::array({"right"});
        tasks.push_back(task);
    }
    for (int t = 0; t < first + 12; ++t) {
        json file = {{"id", "f" + std::to_string(t)}, {"consumers", readers[static_cast<std::size_t>(t)]}};
        if (t >= first) file.update({{"bytes", 1 + random.below(4)}, {"producer", "t" + std::to_string(t)}});
        if (t >= first || !file["consumers"].empty()) files.push_back(file);
    }
    return {{"tasks", tasks}, {"files", files}};
}

// The first addition comes at 6.25 s, while the first piece runs.
json growingScenario(std::uint64_t seed, bool terms) {
    RandomStream random(seed, Purpose::test, 0);
    json scenario = json::parse(R"({"clusterloom": 1, "network": "unshared", "platform": {"nodes": [
        {"id": "a", "speed": 1, "cores": 2, "group": "left"}, {"id": "b", "speed": 2, "cores": 2, "group": "left"},
        {"id": "c", "speed": 1, "cores": 3, "group": "right"}, {"id": "d", "speed": 1, "cores": 2, "group": "right"}],
        "links": {"full": {"bandwidth": 1, "latency": 0}}}})");
    scenario["workload"] = randomPiece(random, 0, terms);
    scenario["additions"].push_back({{"at", 6.25}, {"workload", randomPiece(random, 12, terms)}});
    scenario["additions"].push_back({{"after", "t14"}, {"workload", randomPiece(random, 24, terms)}});
    return scenario;
}

RunPtr checkedRun(const json& text, const std::string& scheduler) {
    Result<ScenarioFile> file = parseScenario(text.dump(), "s");
    if (!file) throw std::runtime_error(file.error().text());
    file->scheduler = *parseSpec(scheduler);
    file->baseFolder = sourcePath();
    const Result<ScenarioPtr> scenario = resolveScenario(*file);
    if (!scenario) throw std::runtime_error(scenario.error().text());
    RunControl control;
    RunPtr run = simulate(*scenario, control).value();
    EXPECT_EQ(run->outcome, Outcome::finished) << run->failure;
    for (const Violation& violation : checkTrace(*run, 1)) ADD_FAILURE() << violation.text;
    return run;
}

std::vector<Record> recordsBefore(const loom::Run& run, Time end) {
    std::vector<Record> records;
    for (std::size_t i = 0; i < run.trace->size() && (*run.trace)[i].time < end; ++i) records.push_back((*run.trace)[i]);
    return records;
}

TEST(EveryScheduler, KnowsNothingOfAPieceBeforeItIsAdded) {
    for (std::uint64_t seed = 1; seed <= kGrowthSeeds; ++seed) {
        json grown = growingScenario(seed, seed % 2 == 0);
        grown["information"] = seed % 2 == 0 ? "mean" : "exact";
        json alone = grown;
        alone.erase("additions");
        for (const std::string& scheduler : formsOfAllSchedulers()) {
            SCOPED_TRACE(scheduler + ", seed " + std::to_string(seed));
            const RunPtr without = checkedRun(alone, scheduler);
            const Time end = std::min(Time::fromSeconds(6.25), without->totals.lastCommit);
            EXPECT_TRUE(recordsBefore(*checkedRun(grown, scheduler), end) == recordsBefore(*without, end));
        }
    }
}

TEST(EveryScheduler, PlansPiecesAsTheyRun) {
    for (std::uint64_t seed = 1; seed <= kGrowthSeeds; ++seed)
        for (const std::string& scheduler : formsOfAllSchedulers()) {
            SCOPED_TRACE(scheduler + ", seed " + std::to_string(seed));
            const RunPtr run = checkedRun(growingScenario(seed, false), scheduler);
            if (run->plan.empty()) continue;
            EXPECT_EQ(run->totals.lastCommit, plannedMakespan(run->plan));
            EXPECT_FALSE(run->search);
        }
}

// Those with queues may try to move a task that has begun; nothing else is refused.
TEST(EveryScheduler, PlacesTasksWithTermsWithoutBeingRefused) {
    for (std::uint64_t seed = 1; seed <= kGrowthSeeds; ++seed)
        for (const std::string& scheduler : formsOfAllSchedulers()) {
            SCOPED_TRACE(scheduler + ", seed " + std::to_string(seed));
            for (const Record& record : recordsBefore(*checkedRun(growingScenario(seed, true), scheduler), Time::never())) {
                if (record.kind != RecordKind::placementRefused) continue;
                EXPECT_TRUE(scheduler == "dask" || scheduler == "ray");
                EXPECT_EQ(static_cast<Reason>(record.b), Reason::notReady);
            }
        }
}

}  // namespace
}  // namespace loom::test
