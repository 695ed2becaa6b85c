// The services as Lua programs meet them. The expected replies are those of Maelstrom's doc/services.md.
#include <gtest/gtest.h>

#include "core/features/programs/results/program_checks.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {

namespace {

RunPtr runBesideServices(const std::string& declared, const std::string& code, const std::string& failures = "{}") {
    const std::string source =
        "program {nodes = 3, services = {'lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'}, " + declared + "}\n" + code;
    ScenarioFile file = protocolScenario({"user", {"user.lua", {}}, {}, {}, 0, source}).value();
    file.failures =
        parseScenario(R"({"clusterloom": 1, "workload": "chain", "failures": )" + failures + "}", "").value().failures;
    RunPtr run = played(resolveScenario(std::move(file)).value());
    EXPECT_EQ(run->failure, "");
    return run;
}

}  // namespace

TEST(Services, AnswerAsDocumentedThroughCrashesAndPartitions) {
    const RunPtr run = runBesideServices(
        "metrics = {{name = 'right'}}", R"(
        local steps = {
          {'lin-kv', {type = 'read', key = 1}, 'code', 20},
          {'lin-kv', {type = 'cas', key = 1, from = 1, to = 2}, 'code', 20},
          {'lin-kv', {type = 'cas', key = 1, from = 1, to = {a = {2}}, create_if_not_exists = true}, 'type', 'cas_ok'},
          {'lin-kv', {type = 'cas', key = 1, from = 1, to = 3, create_if_not_exists = true}, 'code', 22},
          {'lin-kv', {type = 'cas', key = 1, from = {a = {2}}, to = 'x'}, 'type', 'cas_ok'},
          {'lin-kv', {type = 'read', key = 1}, 'value', 'x'},
          {'lin-kv', {type = 'read', key = '1'}, 'code', 20},
          {'lin-kv', {type = 'ts'}, 'code', 10},
          {'lin-tso', {type = 'ts'}, 'ts', 0},
          {'lin-tso', {type = 'ts'}, 'ts', 1}}
        function start()
          for i, s in ipairs(me == 'n1' and steps or {}) do
            after(i / 10, function() rpc(s[1], s[2], function(a) assert(a[s[3]] == s[4], i); measure('right') end) end)
          end
        end)",
        R"({"crashes": [{"node": "n0", "at": 0.45}], "partitions": [{"at": 0, "groups": [["n1"], ["n0", "n2"]]}]})");
    EXPECT_EQ(figureOf(*run, "right"), 10);
    EXPECT_EQ(violationsOf(*run), "");
}

TEST(Services, OnlyLinKvIsLinearizable) {
    for (const std::string service : {"lin-kv", "seq-kv", "lww-kv"}) {
        const RunPtr run = runBesideServices(
            "workload = 'lin-kv[count=200]'",
            "function on.read(m) rpc('" + service + "', m, function(a) reply(m, a) end) end on.write, on.cas = on.read, on.read");
        EXPECT_EQ(checkPrograms(*run).at(0).rule, service == "lin-kv" ? "" : "linearizability") << service;
    }
}

TEST(Services, SeqKvNeverGoesBackAndLwwKvConverges) {
    for (const std::string service : {"seq-kv", "lww-kv"}) {
        const RunPtr run = runBesideServices("duration = 3, metrics = {{name = 'back'}, {name = 'final', of = 'min'}}",
                                             "local kv = '" + service + R"('
            local written, seen = 0, 0
            function start()
              every(0.02, function()
                if me == 'n0' and written < 50 then
                  written = written + 1
                  rpc(kv, {type = 'write', key = 'x', value = written}, function() end)
                end
                rpc(kv, {type = 'read', key = 'x'}, function(a)
                  measure('back', (a.value or 0) < math.max(seen, written) and 1 or 0)
                  seen = a.value or 0
                  if now() > 2 then measure('final', seen) end
                end)
              end)
            end)");
        EXPECT_EQ(figureOf(*run, "back") > 0, service == "lww-kv");
        EXPECT_EQ(figureOf(*run, "final"), 50);
    }
}

}  // namespace loom::test
