// Node programs in Lua, over whole runs. Nodes are 10 ms apart.
#include "core/features/programs/protocols/script/lua_program.h"

#include <gtest/gtest.h>

#include <fstream>

#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/files/runfile/load_scenario.h"
#include "core/files/runfile/run_file.h"
#include "core/io/text/text_escape.h"
#include "core/model/process/json_body.h"
#include "core/scenario/variation.h"
#include "tests/sim/features/programs/host/program_run.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

ScenarioPtr luaNodes(const std::string& source, const std::string& keys = "", const std::string& programKeys = "") {
    return scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=3,latency=5ms]", "until": 10,)" + keys +
                      R"("programs": [{"name": "p", "run": "my.lua", )" + programKeys + R"("source": [)" + jsonText(source) +
                      "]}]}");
}

// What the first process showed, as "ms:value" with spaces between.
std::string shownByFirstNode(const Run& run) {
    std::string all = run.failure.english();
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if (const Record& record = (*run.trace)[i]; record.kind == RecordKind::valueSet && record.subject == 0)
            all += (all.empty() ? "" : " ") + std::to_string(record.time.nanoseconds() / 1'000'000) + ":" +
                   valueText(*run.scenario->population->programs[0].program, run.messages.get(), valueOf(record));
    return all + violationsOf(run);
}

std::string luaNodeOutput(const std::string& source, const std::string& keys = "", const std::string& programKeys = "") {
    try {
        return shownByFirstNode(*played(luaNodes(source, keys, programKeys)));
    } catch (const std::invalid_argument& refusal) {
        return refusal.what();
    }
}

TEST(LuaProgram, ValuesSurviveAMessage) {
    EXPECT_EQ(luaNodeOutput(R"(
        send(me, {type = "a", v = {[7] = 1, ["7"] = 2, [-1] = 3, ["-1"] = 4, ['"'] = 5}, w = {2.0, math.mininteger, 0.1, "节\0", {}}})
        function on.a(m) print(m.v[7], m.v["7"], m.v[-1], m.v["-1"], m.v['"'], m.w, m.src) end)"),
              R"(0:[1,2,3,4,5,[2.0,-9223372036854775808,0.1,"节\u0000",[]],"n0"])");
}

TEST(LuaProgram, TimersRepeatUntilCancelled) {
    EXPECT_EQ(luaNodeOutput(R"(
        t = every(1, function() print(now()) if now() == 3 then cancel(t) end end)
        cancel(after(0.5, error)) cancel(nil)
        after(5, function() work(2) print("worked") end)
        after(6, function() print("waited") end))"),
              R"(1000:1.0 2000:2.0 3000:3.0 7000:"worked" 7000:"waited")");
}

TEST(LuaProgram, ACallbackRunsOnceDespiteDuplicatesAndLateReplies) {
    EXPECT_EQ(luaNodeOutput(R"(
        local calls = 0
        local function note(answer) calls = calls + 1 print(calls, answer and answer.type) end
        rpc("n1", {type = "ask"}, note, 1)
        rpc("n2", {type = "ask"}, note, 0.015)
        on.ask = reply)",
                            R"("failures": {"messages": [{"duplicate": 1}]},)"),
              R"(15:1 20:[2,"ask_ok"])");
}

TEST(LuaProgram, ACrashKeepsOnlyTheDiskAndOldRepliesMatchNoNewCall) {
    EXPECT_EQ(luaNodeOutput(R"(
        function start()
          rpc("n1", {type = "ask", at = now()}, function(answer) print(answer.at) end)
          if now() > 0 then return end
          volatile = 1
          for i = 1, 100 do disk.write(i % 3, i) end
          disk.write(2, nil)
          after(5, function() print("old timer") end)
        end
        function recover() print(volatile or "lost", disk.read(0), disk.read(1), disk.read(2, "none")) end
        function on.ask(m) after(3, function() reply(m, {at = m.at}) end) end)",
                            R"("failures": {"crashes": [{"node": "n0", "at": 1, "repair": 1}]},)"),
              R"(2000:["lost",99,100,"none"] 5020:2.0)");
}

TEST(LuaProgram, TakesInputsBesideATaskGraph) {
    EXPECT_EQ(
        luaNodeOutput(
            "function on.go(m) reply(m) print(m) end", R"("workload": "chain[tasks=2]",)",
            R"("inputs": [{"at": 1, "to": "p.n0", "word": "go"}, {"at": 2, "to": "p.n0", "word": "{\"x\": 1, \"type\": \"go\"}"}],)"),
        R"(1000:{"type":"go"} 2000:{"type":"go","x":1})");
}

TEST(LuaProgram, TheSeedDecidesTheDraws) {
    const std::string source = "print(math.random(), exponential(1))";
    EXPECT_EQ(luaNodeOutput(source), luaNodeOutput(source));
    EXPECT_NE(luaNodeOutput(source), luaNodeOutput(source, R"("seed": 2,)"));
}

TEST(LuaProgram, ParametersMayBeNegative) {
    EXPECT_EQ(
        luaNodeOutput(R"(program {params = {{name = "a", default = -3}, {name = "b", default = "-50ms", unit = "s", min = -1}}}
        print(params.a, params.b))"),
        "0:[-3,-0.05]");
}

TEST(LuaProgram, MistakesNameTheirLine) {
    const std::pair<const char*, const char*> cases[] = {
        {"x = = 1", "unexpected symbol"},
        {"after(2, function() error('boom') end)", "boom (on n0 at 2 s)"},
        {"send('n9', {type = 'a'})", "no process has the address 'n9'"},
        {"send('lin-kv', {type = 'a'})", "the service 'lin-kv' is not running"},
        {"reply({type = 'a_ok'})", "bad argument #1 to 'reply'"},
        {"program {params = {{name = 'a', default = -3, min = -2}}}", "my: parameter 'a' must be in -2.."},
        {"send(me, {})", "a message needs a 'type'"},
        {"send(me, {type = 'a', f = print})", "a function, an infinite number"},
        {"t = {} t.t = t show('t', t)", "a table contains itself"},
        {"disk.write('k', {[true] = 1})", "the keys of a table"},
        {"after(-1, print)", "a duration must be"},
        {"every(0, print)", "a repeating timer"},
        {"while me do after(0, print) end", "200000 timers"},
        {"while me do now() end", "the script did not end"},
        {"measure('x')", "the program declares no metric 'x'"},
        {"x = me program {}", "program{} must come first"},
        {"program {node = 3}", "program.node"},
        {"program {params = {{name = 'a', default = 1}, {name = 'a', default = 1}}}", "'a' is declared twice"},
        {"program {metrics = {{name = 'a', formula = 'f', expect = function() error('boom') end}}}", "boom"}};
    for (const auto& [line, cause] : cases) {
        const std::string said = luaNodeOutput(std::string("\n") + line);
        EXPECT_NE(said.find(std::string("my.lua:2: ") + cause), std::string::npos) << said;
    }
    EXPECT_TRUE(luaNodeOutput("send(me, {type = 'a'})").starts_with("my: there is no handler for messages of type 'a'"));
    EXPECT_TRUE(luaNodeOutput("for i = 1, 501 do role(i) end").starts_with("the process 'p.n0' exceeds the limit of 500 names"));
}

constexpr const char* kMeasuringLuaNode = R"(program {nodes = 4, params = {{name = "scale", default = 1}}, metrics = {
      {name = "rounds"}, {name = "mean", of = "mean"}, {name = "least", of = "min"}, {name = "never", of = "max"},
      {name = "pings_a_round", of = "messages", types = {"ping"}, per = "rounds"}}}
    role("pinger") print(peers) broadcast({type = "ping"}) on.ping = reply
    measure("rounds") measure("mean", index * params.scale) measure("least", -index / 2))";

TEST(LuaProgram, MetricsNeedNoRecords) {
    const RunPtr run = played(luaNodes(kMeasuringLuaNode), RecordDetail::none);
    EXPECT_EQ(figureOf(*run, "messages"), 2 * 3 * 2);
    EXPECT_EQ(figureOf(*run, "pings a round"), 2);
    EXPECT_EQ(figureOf(*run, "mean"), 2);
    EXPECT_EQ(figureOf(*run, "least"), -1.5);
    EXPECT_FALSE(figureValue(run->figures[0], "never"));
}

TEST(LuaProgram, ASavedRunNeedsNoFile) {
    const ScratchFolder folder;
    const std::string lua = (folder.path() / "my.v2.lua").string(), saved = (folder.path() / "run.loom").string();
    std::ofstream(lua) << kMeasuringLuaNode;
    EXPECT_EQ(loadScenarioFile(lua)->programs.at(0).name, "my-v2");
    const RunPtr run = played(*resolveScenario(*protocolScenario(lua + "[scale=10]")));
    std::filesystem::remove(lua);
    ASSERT_TRUE(saveRun(*run, saved).ok());
    const RunPtr back = *loadRun(saved);
    EXPECT_EQ(shownByFirstNode(*back), shownByFirstNode(*run));
    EXPECT_EQ(figureOf(*back, "mean"), 25);
    const ProgramLabels& labels = labelsOf(*back->scenario->population->programs[0].program, back->messages.get());
    EXPECT_EQ(labels.states.at(0).name, "pinger");
    EXPECT_EQ(labels.messages.at(1).name, "ping_ok");
    EXPECT_EQ(fingerprint(*played(back->scenario)->trace), fingerprint(*run->trace));
}

TEST(LuaProgram, NamingAnotherFileDropsTheSource) {
    const ScenarioPtr base = luaNodes(kMeasuringLuaNode);
    const ScenarioVariation variation(base->file);
    EXPECT_EQ(variation.with(std::vector<Setting>{{"programs.p.run", "other.lua"}})->programs[0].source, "");
    EXPECT_EQ(variation.with(std::vector<Setting>{{"programs.p.run.scale", "2"}})->programs[0].source,
              base->file.programs[0].source);
}

TEST(LuaProgram, IsToldFromOtherScripts) {
    EXPECT_TRUE(looksLikeNodeProgram("-- mine\nfunction on.echo(msg"));
    EXPECT_FALSE(looksLikeNodeProgram("function start() end\nfunction plan() end"));
    EXPECT_FALSE(looksLikeNodeProgram("function start() mpi.barrier() end"));
}

TEST(ProtocolByName, GetsNodesAndAnEnd) {
    EXPECT_FALSE(namesProtocol("chain"));
    const RunPtr raft = played(*resolveScenario(*protocolScenario("raft[nodes=3,duration=4s]")));
    EXPECT_EQ(raft->scenario->population->processes.size(), 3U);
    EXPECT_EQ(raft->trace->end(), Time::fromSeconds(4));
    EXPECT_EQ(played(*resolveScenario(*protocolScenario("gossip")))->outcome, Outcome::finished);
    EXPECT_NE(protocolScenario("raft[node=3]").error().text().find("did you mean 'nodes'"), std::string::npos);
}

}  // namespace
}  // namespace loom::test
