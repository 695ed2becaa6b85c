// Clients and invariants over whole runs of small Lua programs.
#include <gtest/gtest.h>

#include "core/features/programs/protocols/checkers/history_file.h"
#include "core/features/programs/protocols/clients/client_plan.h"
#include "core/features/programs/results/program_checks.h"
#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {
namespace {

// Correct as long as all clients ask one node.
constexpr const char* kUnreplicatedStore = R"(
    function on.read(m) reply(m, {value = disk.read("k" .. m.key)}) end
    function on.write(m) disk.write("k" .. m.key, m.value); reply(m, {}) end
    function on.cas(m)
      if disk.read("k" .. m.key) ~= m.from then return reply(m, {type = "error", code = 22}) end
      disk.write("k" .. m.key, m.to); reply(m, {})
    end)";
// Tells each peer once.
constexpr const char* kBestEffortCounter = R"(
    local sum = 0
    function on.add(m) sum = sum + m.delta; broadcast({type = "told", delta = m.delta}); reply(m, {}) end
    function on.told(m) sum = sum + m.delta end
    function on.read(m) reply(m, {value = sum}) end)";

ScenarioFile clientScenario(const std::string& source, const std::string& clients, const std::string& failures = "") {
    ScenarioFile file = *parseScenario(R"({"clusterloom": 1, "platform": "star[nodes=5,latency=5ms]", "programs": [
        {"name": "server", "run": "server.lua"}, {"name": "clients", "run": "clients[workload=)" +
                                           clients + R"(]"}], "failures": {)" + failures + "}}",
                                       "");
    file.programs[0].source = source;
    return file;
}
RunPtr clientRun(const ScenarioFile& file) { return played(*resolveScenario(file)); }
std::string worstCheck(const ScenarioFile& file) {
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    if (!scenario) return scenario.error().text();
    const RunPtr run = played(*scenario);
    EXPECT_TRUE(run->complete()) << run->failure;
    const ProgramCheck check = checkPrograms(*run).at(0);
    return check.validity == Validity::invalid ? check.rule : validityName(check.validity);
}

TEST(Clients, DoNotPassAProgramThatAnswersNothing) {
    const std::string silent = "setmetatable(on, {__index = function() return function() end end})";
    for (const std::string& name : clientWorkloadNames()) {
        EXPECT_EQ(worstCheck(clientScenario(silent, name)), "progress") << name;
        EXPECT_EQ(worstCheck(clientScenario(silent, name, R"("crashes": [{"node": "n1", "at": 1}])")), "undecided") << name;
    }
    EXPECT_EQ(worstCheck(clientScenario("function on.generate(m) reply(m, {ident = 1}) end", "unique-ids")), "reply format");
    EXPECT_EQ(worstCheck(clientScenario(silent + " function on.read(m) reply(m, {value = 0}) end", "g-counter")), "undecided");
}

TEST(Clients, DoNotBlameACorrectStoreForFaults) {
    ScenarioFile file = clientScenario(kUnreplicatedStore, "lin-kv,target=first,count=200,rate=100,timeout=100ms",
                                       R"("random": [{"mttf": 1, "mttr": 0.05}], "messages": [{"loss": 0.15, "jitter": 0.06}])");
    for (file.seed = 1; file.seed <= 20; ++file.seed) EXPECT_EQ(worstCheck(file), "valid") << file.seed;
}

TEST(Clients, TellDefiniteFromIndefiniteErrors) {
    for (const auto& [code, expected] : {std::pair{0, "valid"}, {13, "valid"}, {1000, "valid"}, {11, "linearizability"}}) {
        const std::string source = std::string(kUnreplicatedStore) + R"(
            function on.write(m) disk.write("k" .. m.key, m.value); reply(m, m.value % 2 == 0 and {} or {type = "error", code = )" +
                                   std::to_string(code) + "}) end";
        EXPECT_EQ(worstCheck(clientScenario(source, "lin-kv,target=first")), expected) << code;
    }
}

TEST(Clients, ReadFinallyAfterTheFaultsHaveHealed) {
    const RunPtr calm = clientRun(clientScenario(kBestEffortCounter, "pn-counter,reads=0"));
    EXPECT_EQ(figureOf(*calm, "valid", 1), 1);
    EXPECT_EQ(figureOf(*calm, "operations", 1), 50);
    EXPECT_EQ(figureOf(*calm, "messages per operation", 1), 4);
    const ProgramCheck lost =
        checkPrograms(*clientRun(clientScenario(kBestEffortCounter, "g-counter", R"("messages": [{"loss": 1, "duration": 60}])")))
            .at(0);
    EXPECT_EQ(lost.validity, Validity::invalid);
    EXPECT_NEAR(lost.at.seconds(), 70, 0.001);
    EXPECT_EQ(worstCheck(clientScenario(kBestEffortCounter, "g-counter", R"("messages": [{"loss": 1}])")), "undecided");
}

TEST(Clients, CountTheOperationsOfACrashedNodeAsUnavailable) {
    const ScenarioFile file = clientScenario("function on.echo(m) reply(m, {echo = m.echo}) end", "echo,availability=0.9",
                                             R"("crashes": [{"node": "n1", "at": 0.1}])");
    EXPECT_EQ(figureOf(*clientRun(file), "availability", 1), 0.8);
    EXPECT_EQ(worstCheck(file), "availability");
}

TEST(Clients, RepeatARunFromItsListedOperations) {
    const auto exported = [](const RunPtr& run) {
        return writeHistory(historyOfClients(*run, run->scenario->population->programs[1]));
    };
    const RunPtr drawn = clientRun(clientScenario(kUnreplicatedStore, "lin-kv,target=random"));
    ScenarioFile listed = clientScenario(kUnreplicatedStore, "lin-kv,count=0");
    listed.programs[1].inputs = operationsAsInputs(*drawn, drawn->scenario->population->programs[1]);
    EXPECT_EQ(exported(clientRun(listed)), exported(drawn));
    EXPECT_EQ(worstCheck(listed), "linearizability");
    const HistoryFile file = *parseHistory(exported(drawn));
    EXPECT_EQ(checkHistory(*file.workload, file.history).text, checkPrograms(*drawn).at(0).text);
    listed.programs[1].inputs[0].word = "cas 0 1 @n2";
    EXPECT_EQ(worstCheck(listed), "programs[1].inputs[0].word: 'cas 0 1 @n2' lacks a value for 'to'");
}

TEST(Clients, SuggestMaelstromsTopologies) {
    const auto topology = [](const std::string& shape) {
        const ScenarioPtr scenario = *resolveScenario(clientScenario(kBestEffortCounter, "broadcast,topology=" + shape));
        std::string json = ClientPlan(*scenario->population, scenario->population->programs[1]).topology();
        std::erase_if(json, [](char c) { return c == '"' || c == 'n'; });
        return json;
    };
    EXPECT_EQ(topology("grid"), "{0:[1,3],1:[0,2,4],2:[1],3:[0,4],4:[1,3]}");
    EXPECT_EQ(topology("line"), "{0:[1],1:[0,2],2:[1,3],3:[2,4],4:[3]}");
    EXPECT_EQ(topology("tree3"), "{0:[1,2,3],1:[0,4],2:[0],3:[0],4:[1]}");
}

TEST(Invariants, SeeTheShownVariablesAfterEachHandler) {
    const auto checked = [](const std::string& body) {
        ScenarioFile file = clientScenario(R"(
            secret = 0
            function start() show("a", 0); show("b", 0) end
            function on.echo(m) secret = secret + 1; show("a", secret); reply(m, {echo = m.echo}); show("b", secret) end)",
                                           "echo");
        file.programs[0].invariantSource = "return {mine = function(state, final)\n" + body + " end}";
        return worstCheck(file);
    };
    EXPECT_EQ(checked("return state.n4.a - state[5].b == 0 and secret == nil and state.n4.up and #nodes == 5"), "valid");
    EXPECT_EQ(checked("return state.n1.a ~= 3"), "mine");
    EXPECT_EQ(checked("return not final or state.n1.a == 10"), "valid");
    EXPECT_EQ(checked("return not final"), "mine");
    EXPECT_EQ(checked("return state.n1.c > 0"), "undecided");
    EXPECT_NE(checked("return +").find("invariants.lua:2:"), std::string::npos);
}

}  // namespace
}  // namespace loom::test
