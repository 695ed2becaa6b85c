"""The labs primary-backup and sharded-store against right, lazy and cheating solutions, and against the usual bugs.

LOOM_LABS_IN_FULL=1 gives them as many trials as students get, and LOOM_LABS_SEED=N other trials.
"""
import json
import os
import re
import sys
import unittest

from course import HERE, Course, changed

sys.path.append(str(HERE.parent / "support"))
from sweeps import quick_sample  # noqa: E402

IN_FULL = "LOOM_LABS_IN_FULL" in os.environ
SEED = os.environ.get("LOOM_LABS_SEED", "1")
# One server executes everything, once, and keeps it on its disk.
UNREPLICATED = """
function on.submit(msg)
  if me ~= "%s" then return rpc("%s", msg, function(answer) reply(msg, answer) end) end
  local id, step = msg.command.client .. "/" .. msg.command.number, msg.command.steps[1]
  if not disk.read(id) then
    local list = disk.read(step[2], {})
    if step[1] == "r" then step[3] = list else table.insert(list, step[3]) end
    disk.write(step[2], list)
    disk.write(id, {txn = {step}})
  end
  reply(msg, disk.read(id))
end"""
STEP_BY_STEP = """
local submitStep = on.submit
function on.submit(msg)
  local command, txn = msg.command, {}
  if #command.steps == 1 then return submitStep(msg) end
  local function continue(answer)
    txn[#txn + 1] = answer and answer.txn[1]
    local step = command.steps[#txn + 1]
    if not step then return reply(msg, {txn = txn}) end
    rpc(newest.owners[shardOf(step)] or me,
        {type = "submit", command = {client = command.client .. #txn, number = command.number, steps = {step}}}, continue)
  end
  continue()
end"""
ANY_ACKNOWLEDGEMENT = "for old, each in pairs(leaving) do if each.number == move.number then leaving[old] = nil end end"
ASSERTS_GROWING_NUMBERS = """
local passOn, newest = on.txn, {}
function on.txn(request)
  assert(request.msg_id >= (newest[request.src] or 0))
  newest[request.src] = request.msg_id
  passOn(request)
end"""
READS_AT_ONCE = """if #command.steps == 1 and command.steps[1][1] == "r" and not command.client:find("shard") then
  return reply(msg, {txn = {execute(shard, command.steps[1])}})
end"""


def load_tests(loader, suites, pattern):
    return unittest.TestSuite(quick_sample([test for suite in suites for test in suite], "tests of the labs on stores"))


class Lab:
    def setUp(self):
        super().setUp()
        self.call(f"assignment {self.lab}")
        self.skeleton = self.read(self.lab + ".lua")
        self.right = self.skeleton + (HERE / (self.lab + ".lua")).read_text()

    def bug(self, *edits):
        source = self.right
        for old, new in zip(edits[::2], edits[1::2]):
            source = changed(source, old, new)
        return source

    def check_each_fails(self, cases):
        """Each case is a source, the test that it must fail, and words of its problem."""
        for name, (source, test, words) in cases.items():
            with self.subTest(name):
                self.write("", {name + ".lua": source})
                row = self.grade(f"{self.lab}.json {name}.lua --test {test} --seed {SEED}")[name]
                self.assertEqual(row[test], "fail", row["problem"])
                self.assertIn(words, row["problem"])

    def test_two_right_solutions_and_the_skeletons(self):
        skeleton = self.read(self.lab + ".py")
        self.write("class", {"lua.lua": self.right, "skeleton.lua": self.skeleton, "unchanged.py": skeleton,
                             "python/main.py": (HERE / (self.lab + ".py")).read_text(), "python/skeleton.py": skeleton})
        self.call(f"assignment {self.lab} class/python")  # what was handed out is no solution
        rows = self.expect(f"{self.lab} class --exec --seed {SEED}" + ("" if IN_FULL else " --trials 2"),
                           {"lua": 10, "python": 10, "skeleton": 0, "unchanged": 0})
        self.assertEqual([rows[name]["passed"] for name in ("skeleton", "unchanged")], [1, 1])

    def test_a_shrunk_run_keeps_its_nodes_and_draws_its_pictures(self):
        self.write("", {"right.lua": self.right, "class/one.lua": self.skeleton + UNREPLICATED % (self.second, self.second)})
        self.call(f"grade {self.lab} class --test {self.first_test} --trials 1 --feedback back")
        self.expect(f"back/one.lua/{self.first_test}.json right.lua", {"right": 1})
        self.write("", {"class/one.lua": self.skeleton + f'every(1, function() draw("{self.picture}", 1.5) end)'})
        self.call(f"grade {self.lab} class --test {self.first_test} --trials 1 --feedback back")
        self.assertTrue(json.loads(self.call(f"run back/one.lua/{self.first_test}.loom --json", 1).stdout)["pictureWarnings"])
        self.write("", {self.lab + ".lua": self.right})
        done = self.call(f"run {self.lab}.json")
        self.assertNotIn("warning", (done.stdout + done.stderr).lower())


class PrimaryBackup(Lab, Course):
    lab, second, first_test, picture = "primary-backup", "s2", "failover", "lists"

    def test_lazy_and_cheating_solutions(self):
        self.check_each_fails({
            "mute": (self.skeleton + "function on.submit() end", "no-faults", "progress"),
            "echo": (self.skeleton + "function on.submit(m) reply(m, {txn = m.command.steps}) end", "no-faults", "serializ"),
            "never_acknowledges": (self.bug("acknowledged, isBusy = view.number, false", "isBusy = false"), "failover", "rule"),
            **{server: (self.skeleton + UNREPLICATED % (server, server), "failover", "rule") for server in ("s1", "s2", "s3")}})

    def test_a_report_follows_a_doubled_element_and_keeps_short_members(self):
        self.write("", {"wrong.lua": self.bug("store, hasStore = msg.store", "store.lists, hasStore = msg.store.lists")})
        report = self.call("grade primary-backup.json wrong.lua --test duplicates --seed 1").stdout
        doubled = re.search(r"but (\d+) was appended only once", report)[1]
        self.assertRegex(report, rf'"type":"txn","txn":\[\["append",\d+,{doubled}\]')
        self.assertRegex(report, r'"store":.*\.\.\.,"view":\d+}')

    def test_the_clients_of_a_shrunk_run_still_wait_for_their_replies(self):
        self.write("", {"wrong.lua": self.bug("store, hasStore = msg.store", "store.lists, hasStore = msg.store.lists"),
                        "right.lua": self.right + ASSERTS_GROWING_NUMBERS})
        with_losses = 0
        for seed in (1, 2, 3, 4, 11):
            report = self.call(f"grade primary-backup wrong.lua --test duplicates --seed {seed} --feedback back").stdout
            if "are lost" in report:  # a change of view can double a request too
                with_losses += 1
                self.assertRegex(report, r'lost +s\d +c\d +{"type":"txn_ok"')
                self.assertRegex(report, r'(?s)({"type":"txn","txn":\[\["append",[^\n]*}).*\1')
            self.assertNotIn("start_ok", report)
            self.assertIn("inputsWait=true", self.read("back/wrong.lua/duplicates.json"))
            self.expect("back/wrong.lua/duplicates.json right.lua", {"right": 1})
        self.assertGreater(with_losses, 0)

    def test_bugs(self):
        forward = "  isBusy, sequence = true"
        reads = 'if msg.command.steps[1][1] == "r" then return answer(msg) end'
        self.check_each_fails({
            "answers_first": (self.bug(forward, "  answer(msg)\n" + forward), "deposed-primary", "serializ"),
            "local_reads": (self.bug("  if #queue < 6", reads + "  if #queue < 6"), "deposed-primary", "serializ"),
            "no_transfer": (self.bug("store, hasStore = msg.store, true", "hasStore = true"), "failover", "serializ"),
            "no_replies": (self.right + "execute = executeAgain", "duplicates", "once"),
            "replies_stay_behind": (self.bug("store, hasStore = msg.store", "store.lists, hasStore = msg.store.lists"),
                                    "duplicates", "once"),
            "backup_forgets_replies": (self.bug("    execute(msg.command)\n", "    executeAgain(msg.command)\n"),
                                       "duplicates", "once"),
            "any_view": (self.bug("msg.view ~= view.number or not hasStore", "false"), "unreliable", "serializ"),
            "transfers_twice": (self.bug("if not hasStore then store", "if true then store"), "unreliable", "serializ"),
            "acknowledges_early": (self.bug("function enterView()", "function enterView() acknowledged = view.number"),
                                   "unreachable-backup", "serializ")})


class ShardedStore(Lab, Course):
    lab, second, first_test, picture = "sharded-store", "g2", "all-to-g1", "shards"

    def test_lazy_and_cheating_solutions(self):
        self.check_each_fails({
            "mute": (self.skeleton + "function on.submit() end", "no-moves", "progress"),
            "one_shard": (self.bug("step[2] % SHARDS + 1", "1"), "one-group-cut-off", "majority"),
            "never_moves": (self.bug("if answer.newest", "if config.number > 0 then return end if answer.newest"),
                            "all-to-g1", "availability"),
            **{group: (self.skeleton + UNREPLICATED % (group, group), test, "availability")
               for group, test in (("g1", "all-to-g3"), ("g2", "all-to-g1"), ("g3", "all-to-g1"))}})

    def test_a_report_has_the_call_that_a_crash_made_its_sender_forget(self):
        self.write("", {"wrong.lua": self.bug("  save()\n  callNext", "  callNext")})
        report = self.call("grade sharded-store wrong.lua --test unreliable-transactions --seed 1").stdout
        first_crash = report.index(" crash ")
        self.assertRegex(report[first_crash:report.index('"append",3,114', first_crash)], r'"client":"shard \d","number":1,')

    def test_a_report_has_the_late_acknowledgement_that_ended_a_retry(self):
        self.write("", {"wrong.lua": self.bug("leaving[id] = nil", ANY_ACKNOWLEDGEMENT)})
        report = self.call("grade sharded-store.json wrong.lua --test late-messages --seed 1").stdout
        self.assertIn("from server to server.g1,", report)
        self.assertRegex(report, r'received +g1 +g2 +{"type":"install_ok"')
        self.assertRegex(report, r'"install_ok",[^\n]* answers {"type":"install"')
        self.assertRegex(report, r"Besides its operations, this run has \d+ probes")
        self.assertIn("passes 0 of 1 test, which gives no points", report)

    def test_a_late_transfer_fails_under_every_seed(self):
        installed = "msg.config == config.number and not shards[msg.number]"
        self.write("class", {"old.lua": self.bug(installed, "config.owners[msg.number] == me and not shards[msg.number]"),
                             "twice.lua": self.bug(installed, "msg.config == config.number")})
        for seed in range(1, 9):
            rows = self.grade(f"sharded-store.json class --test late-messages --seed {seed}")
            self.assertEqual([row["late-messages"] for row in rows.values()], ["fail", "fail"], seed)

    def test_bugs(self):
        def serves(shard):
            lookup = "  local shard = shards[number]\n"
            return self.bug(lookup, f"{lookup} local other = {shard} if other and not shard then "
                                    "return reply(msg, {txn = {execute(other, command.steps[1])}}) end")

        installed = "msg.config == config.number and not shards[msg.number]"
        self.check_each_fails({
            "serves_before_arrival": (serves("config.owners[number] == me and {lists = {}}"), "late-configurations", "serializ"),
            "serves_after_leaving": (serves("(leaving[config.number .. '/' .. number] or {}).shard"), "unreliable", "serializ"),
            "replies_stay_behind": (self.bug("] = msg.shard", "], msg.shard.last = msg.shard, {}"), "duplicates", "once"),
            "installs_twice": (self.bug(installed, "msg.config == config.number"), "unreliable", "serializ"),
            "installs_old_shards": (self.bug(installed, "not shards[msg.number]"), "unreliable", "serializ"),
            "any_acknowledgement": (self.bug("leaving[id] = nil", ANY_ACKNOWLEDGEMENT), "late-messages", "progress"),
            "any_transfer": (self.bug(installed, "config.owners[msg.number] == me and not shards[msg.number]"),
                             "late-messages", "serializ"),
            "pushes_once": (self.bug("    push()\n    for", "    for"), "unreliable", "progress"),
            "forgets_leaving": (self.bug("state.shards, state.leaving", "state.shards, {}"), "unreliable", "progress"),
            "saves_no_writes": (self.bug("  save()\n  return {txn", "  return {txn"), "crashes", "serializ"),
            "step_by_step": (self.right + STEP_BY_STEP, "transactions", "serializ"),
            "reads_ignore_locks": (self.bug("  if last and last.number > c", READS_AT_ONCE + "  if last and last.number > c"),
                                   "slow-commits", "serializ"),
            "saves_no_lock": (self.bug("  save()\n  callNext", "  callNext"), "unreliable-transactions", "serializ")})
