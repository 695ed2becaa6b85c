"""The assignments against right, lazy and cheating solutions. tests/cli/glomers_cli_test.cpp has those of Gossip Glomers.

LOOM_LABS_IN_FULL=1 gives the Raft labs as many trials as students get.
"""
import os
import re
import sys
import unittest

from course import DURABLE, HERE, VOLATILE, Course, changed

sys.path.append(str(HERE.parent / "support"))
from sweeps import quick_sample  # noqa: E402

IN_FULL = "LOOM_LABS_IN_FULL" in os.environ
GIVES_UP = "\nfunction recover() for type in pairs(on) do on[type] = function() end end end"
UNREPLICATED = """
function start()
  leader, machine = nodes[1], disk.read("machine", machine)
  become(me == leader and "leader" or "follower", 1)
end
function on.submit(msg)
  local result = execute(msg.command)
  disk.write("machine", machine)
  send(msg.src, {type = "done", command = msg.command, result = result})
end
function on.done(msg) reply({src = msg.command.client, msg_id = msg.command.number, type = msg.command.type}, msg.result) end"""
BY_THE_CLOCK = """
function start()
  every(0.1, function() become(now() // 2 % #nodes + 1 == index and "leader" or "follower", now() // 2) end)
end"""


def load_tests(loader, suites, pattern):
    return unittest.TestSuite(quick_sample([test for suite in suites for test in suite], "tests of assignments"))


class RaftLabs(Course):
    def setUp(self):
        super().setUp()
        self.call("assignment raft-1")
        self.skeleton = self.read("raft-lab.lua")
        self.keyed = changed(self.skeleton, '"register"', '"k" .. command.key')
        self.right = self.keyed + (HERE / "raft.lua").read_text()

    def check(self, lab, **others):
        """Each of the others is a source, its points, and words of its problem."""
        cases = {"right": (self.right, 10, ""), "skeleton": (self.skeleton, 0, "election safety"),
                 "unreplicated": (self.keyed + UNREPLICATED, 0, "majority"),
                 "mute": (self.keyed + "function become() show('term', 1) end hash = function() return 0 end", 0, "rule"),
                 **others}
        self.write("class", {name + ".lua": case[0] for name, case in cases.items()})
        rows = self.expect(f"raft-{lab} class" + ("" if IN_FULL else " --trials 3"),
                           {name: case[1] for name, case in cases.items()})
        for name, case in cases.items():
            self.assertIn(case[2], rows[name]["problem"], name)

    def test_election(self):
        alone = changed(changed(self.right, "2 * count <= #nodes", "false"), "term + 1, me", "term // 10 * 10 + 10 + index, me")
        self.check(1, clock=(self.skeleton + BY_THE_CLOCK, 0, "keeps one leader"), alone=(alone, 0, "without a majority"))

    def test_votes_of_earlier_terms(self):
        stale = changed(self.right, 'isCurrent(msg) and state == "candidate"',
                        '(isCurrent(msg) or true) and state == "candidate"')
        self.write("", {"stale.lua": stale})
        self.assertIn("election safety", self.call("grade raft-1 stale.lua --test late-messages").stdout)

    def test_a_shrunk_run_passes_once_its_bug_is_mended(self):
        never_alone = changed(self.right, "  countVote(me)", "  votes[me] = true")
        self.write("", {"mended.lua": never_alone, "class/deaf.lua": never_alone + "function on.vote_ok() end"})
        self.call("grade raft-1 class --trials 1 --feedback back")
        self.assertIn("1 of 1 point", self.call("grade back/deaf.lua/no-faults.json mended.lua").stdout)

    def test_replication(self):
        self.check(2, hasty=(changed(self.right, "2 * count > #nodes", "true"), 0, ""))

    def test_persistence(self):
        self.check(3, no_log=(changed(self.right, 'disk.read("log", {})', "{}"), 0, "rule"),
                   no_term=(changed(self.right, 'disk.read("term", 0)', "0"), 0, "terms only grow"),
                   gives_up=(self.right + GIVES_UP, 0, "progress"))

    def test_snapshots(self):
        keeps_all = changed(self.right, "params.snapshot", "1e9")
        self.check(4, keeps_all=(keeps_all, 0, "disk is full"),
                   own_disk=(changed(keeps_all, 'unit = "B", ', ""), 0, "as the skeleton does"),
                   ignores_errors=(changed(keeps_all, "disk.write(", "pcall(disk.write, "), 0, "rule"),
                   sends_none=(changed(self.right, "msg.machine, prev = machine, machine.index", "prev = base"), 3, "progress"))

    def test_store(self):
        self.check(5, register=(changed(self.right, '"k" .. command.key', '"k"'), 0, "lineariz"),
                   twice=(self.right + "execute = executeAgain", 2, "lineariz"))

    def test_python(self):
        skeleton = self.read("raft-lab.py")
        self.write("class", {"skeleton.py": skeleton, "right/main.py": (HERE / "raft.py").read_text(),
                             "right/skeleton.py": changed(skeleton, '"register"', 'str(command["key"])')})
        for lab in range(1, 6) if IN_FULL else (1, 5):
            self.call(f"assignment raft-{lab} class/right")  # what was handed out is no solution
            trials = "" if IN_FULL else "--trials 1"
            rows = self.expect(f"raft-{lab} class --exec {trials}", {"right": 10, "skeleton": 0})
            self.assertIn("election safety", rows["skeleton"]["problem"])

    def test_the_next_lab_keeps_the_solution(self):
        self.write("", {"raft-lab.lua": self.right})
        command = self.call("assignment raft-2").stdout.split("clusterloom ")[1].splitlines()[0]
        self.assertIn("10 of 10 points", self.call(command + " --trials 1").stdout)


class SmallAssignments(Course):
    def test_a_handout_has_the_commands_of_its_lab(self):
        self.call("course distributed-systems site --no-real")
        for lab in ("raft-3", "glomers-1"):
            handout = next((self.folder / "site" / "handouts").glob(f"*{lab}.html")).read_text()
            self.assertEqual(re.findall(r"clusterloom assignment ([\w-]+)", handout), [lab])
            self.assertNotIn("clusterloom test -w", handout)

    def test_unique_ids(self):
        self.write("class", {"right.lua": DURABLE, "volatile.lua": VOLATILE, "gives-up.lua": VOLATILE + GIVES_UP,
                             "service.lua": """program {services = {"lin-tso"}} function on.generate(m)
                                 rpc("lin-tso", {type = "ts"}, function(r) reply(m, {id = r.ts}) end) end"""})
        self.expect("unique-ids class --trials 20", {"right": 4, "volatile": 2, "gives-up": 2, "service": 0})

    def test_broadcast(self):
        once = """seen = disk.read("seen", {})
            function all() local list = {} for m in pairs(seen) do table.insert(list, m) end table.sort(list) return list end
            function on.learn(m) for _, each in ipairs(m.list) do seen[each] = true end disk.write("seen", seen) end
            function tell() broadcast {type = "learn", list = all()} end
            function on.broadcast(m) on.learn {list = {m.message}} tell() reply(m) end
            function on.read(m) reply(m, {messages = all()}) end """
        self.write("class", {"right.lua": once + "every(1, tell)", "once.lua": once,
                             "guesses.lua": once + "for i = 0, 20 do seen[i] = true end"})
        self.expect("broadcast class --trials 50", {"right": 5, "once": 1, "guesses": 0})

    def test_key_value(self):
        self.call("assignment key-value")
        right = self.read("key-value.lua") + """
            store = disk.read("store", {})
            function on.apply(m)
              if disk.read(m.id) then return end
              disk.write(m.id, true) reply(m, apply(m.request)) disk.write("store", store)
            end
            function on.read(m) rpc(nodes[1], {type = "apply", id = m.src .. "-" .. m.msg_id, request = m},
                                    function(r) reply(m, r) end) end
            on.write, on.cas = on.read, on.read"""
        self.write("class", {"right.lua": right, "gives-up.lua": right + GIVES_UP,
                             "refuses.lua": changed(right, "apply(m.request)", '{type = "error", code = 11}')})
        self.expect("key-value class --trials 20", {"right": 6, "gives-up": 4, "refuses": 0})
