"""Schedulers and metrics in files of Python, constraints, labels and bars: on the command line and in the module."""
import json
import math
import random
import re
import shlex
import subprocess
import unittest
import warnings
from xml.etree import ElementTree

import clusterloom
from support import EXAMPLES, PROGRAM, command_json, scratch

LOCALITY = EXAMPLES / "10-write-your-own/locality.py"
GRAPHS = ["cholesky[tiles=4]", "montage[images=6]", "layered[tasks=30,width=6]"]
# One task of an hour on the slow node costs 1 EUR, and half an hour on the fast one 5 EUR.
RENTED = {"clusterloom": 1, "workload": {"tasks": [{"id": "a", "work": 3600e9}]},
          "platform": {"nodes": [{"id": "slow"}, {"id": "fast", "speed": 2e9}], "links": {"star": {"bandwidth": 1e9}}},
          "prices": {"currency": "EUR", "rented": True, "nodes": [{"on": "slow", "perHour": 1}, {"on": "fast", "perHour": 10}]}}
PICKY = """scheduler{rejects = true}
function react(ready)
  for _, job in ipairs(ready) do
    if job == 1 then tasks.reject(job) else for node in nodes.fitting(job) do place(job, node) break end end
  end
end"""


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = scratch(self)

    def write(self, name, text):
        (self.folder / name).write_text(text if isinstance(text, str) else json.dumps(text))
        return name

    def command(self, *words):
        return subprocess.run([PROGRAM, *map(str, words)], cwd=self.folder, capture_output=True, text=True)

    def answer(self, *words):
        done = self.command(*words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def data(self, *words):
        return json.loads(self.answer(*words, "--json"))


class Schedulers(InFolder):
    def test_the_command_gives_the_run_of_the_module_and_of_the_same_script_in_lua(self):
        words = ("run", "montage[images=8]", "--fail", "n1 crashes at 5 s for 3 s", "--scheduler")
        fingerprint = command_json(*words, LOCALITY)["fingerprint"]
        self.assertEqual(fingerprint, clusterloom.run(words[1], LOCALITY, fail=words[3]).fingerprint)
        self.assertEqual(fingerprint, command_json(*words, LOCALITY.with_suffix(".lua"))["fingerprint"])

    def test_a_comparison_has_the_same_ranks_reason_and_tables_everywhere(self):
        printed = command_json("compare", GRAPHS[1], "--schedulers", f"heft,{LOCALITY}")
        study = clusterloom.compare(GRAPHS[1], f"heft,{LOCALITY}")
        self.assertEqual(printed["reason"]["parts"], study.json["reason"]["parts"])
        self.answer("compare", *GRAPHS, "--schedulers", f"heft,{LOCALITY}", "--labels", "HEFT,Ours", "--repeat", 3,
                    "--latex", "t.tex", "--figure", "f.svg")
        study = clusterloom.compare(GRAPHS, ["heft", LOCALITY], labels=["HEFT", "Ours"], repeat=3)
        self.assertEqual((self.folder / "t.tex").read_text(), study.latex)
        study.save_figure(self.folder / "same.svg")
        self.assertEqual((self.folder / "f.svg").read_text(), (self.folder / "same.svg").read_text())

    def test_a_file_runs_anew_with_seeded_random_numbers_in_the_module_too(self):
        path = self.folder / self.write("dice.py", """import random
turn = random.randrange(4)
def dice(view):
    global turn
    for task in view.ready:
        if nodes := view.nodes.fitting(task):
            turn += random.randrange(2)
            view.place(task, nodes[turn % len(nodes)][0])
""")
        platform = "star[nodes=4,speeds=1Gf;2Gf;3Gf;0.5Gf]"
        printed = self.data("compare", GRAPHS[0], "--platform", platform, "--schedulers", path, "--repeat", 4)["rows"][0]
        own = clusterloom.compare(GRAPHS[0], [path], platforms=platform, repeat=4, jobs=2).json["rows"][0]
        self.assertGreater(printed["ci95"], 0)
        self.assertEqual((printed["makespan"], printed["ci95"]), (own["makespan"], own["ci95"]))
        draws = set()
        for _ in range(3):
            clusterloom.run(GRAPHS[0], path, seed=1)
            draws.add(random.random())
        self.assertEqual(len(draws), 3, "the caller's random numbers must not start from the scenario's seed")

    def test_kept_results_are_not_used_after_a_metric_a_module_or_a_trace_has_changed(self):
        power = {"nodes": [{"idle": 0, "peak": 1000}], "carbon": "grid.csv"}
        self.write("s.json", {**RENTED, "begins": "2026-03-01 00:00", "power": power})
        files = {"own.py": "from helper import K\ndef own(run): return K + {}", "helper.py": "K = {}",
                 "grid.csv": "time,carbon\n2026-03-01 00:00,{}\n2026-03-01 12:00,5\n"}
        for name, text in files.items():
            self.write(name, text.format(1))
        words = ("sweep", "s.json", "--vary", "seed=1,2", "--metric", "own.py", "--metric", "carbon", "--csv")
        tournament = ("tournament", "s.json", "--schedulers", "heft,fifo", "--repeat", 2, "--rank-by", "own.py[better=less]")
        for name, text in files.items():
            before = self.answer(*words, "--results", "kept")
            self.answer(*tournament, "--out", name + ".json")
            self.write(name, text.format(200))
            self.assertNotEqual(self.answer(*words, "--results", "kept"), before, name)
            self.assertIn(name + ": has changed", self.command(*tournament, "--out", name + ".json").stderr)

    def test_a_result_that_breaks_the_budget_is_not_the_best_of_the_table(self):
        self.write("s.json", {**RENTED, "plan": {"budget": "2 EUR"}})
        self.assertRegex(self.answer("compare", "s.json", "--schedulers", "heft,fifo"), r"heft .* does not count.*\nfifo .*\+0 %")

    def test_a_static_class_with_parameters_is_chosen_by_its_name(self):
        self.write("two.py", """import clusterloom
@clusterloom.declare(params=[{"name": "node", "default": 0}])
class Pinned:
    def plan(self, view):
        for task in view.tasks.topological():
            view.schedule.place(task, view.params["node"])
""")
        self.write("s.json", RENTED)
        rows = self.data("sweep", "s.json", "--scheduler", "two.py:Pinned", "--vary", "scheduler.node=0,1")
        self.assertEqual([row["makespan"] for row in rows["rows"]], [3600, 1800])
        self.assertIn("fast", self.answer("schedule", "s.json", "--scheduler", "two.py:Pinned[node=1]"))
        self.assertIn("choose one as in two.py:Pinned", self.command("run", "s.json", "--scheduler", "two.py").stderr)

    def test_a_file_that_only_an_input_names_does_not_run(self):
        self.write("marks.py", "open('has-run', 'w').close()\n" + LOCALITY.read_text().replace("def locality", "def marks"))
        self.write("s.json", {"clusterloom": 1, "workload": GRAPHS[0], "scheduler": "marks.py"})
        self.write("c.json", {"clusterloom": 1, "workload": GRAPHS[0], "comparison": {"schedulers": ["heft", "marks.py"]}})
        self.write("m.json", {"clusterloom": 1, "workload": GRAPHS[0], "comparison": {"rankBy": "marks.py"}})
        self.answer("run", "s.json", "--allow", "marks.py", "--save", "r.loom")
        self.answer("tournament", GRAPHS[0], "--schedulers", "heft,marks.py", "--repeat", 2, "--out", "t.json")
        (self.folder / "has-run").unlink()
        for words in (("run", "s.json"), ("analyze", "s.json"), ("compare", "c.json"), ("compare", "m.json"), ("run", "r.loom"),
                      ("tournament", "t.json", "--verify")):
            done = self.command(*words)
            self.assertIn("--allow", done.stdout + done.stderr, words)
        self.answer("replay", "r.loom")
        with self.assertRaises(clusterloom.Error):
            clusterloom.run(self.folder / "s.json")
        self.assertFalse((self.folder / "has-run").exists())
        self.assertNotIn("as recorded", self.command("tournament", "t.json", "--verify").stdout)
        self.answer("tournament", "t.json", "--verify", "--allow", "marks.py")

    def test_mistakes_are_named_with_their_lines_and_prints_are_no_answers(self):
        self.write("wrong.py", "def wrong(view):\n    print('seen')\n    view.place(0, missing)\n")
        self.write("broken.py", "\ndef broken(view)\n")
        done = self.command("run", GRAPHS[0], "--scheduler", "wrong.py")
        self.assertRegex(done.stderr, r"(?s)seen.*wrong.py:3: NameError")
        self.assertRegex(self.command("run", GRAPHS[0], "--scheduler", "broken.py").stderr, "broken.py:2: SyntaxError")

    def test_a_file_imports_its_own_neighbours_and_a_constant_is_no_scheduler(self):
        self.write("s.json", RENTED)
        for node in (0, 1):
            (self.folder / f"v{node}").mkdir()
            self.write(f"v{node}/choice.py", f"NODE = {node}\n")
            self.write(f"v{node}/node.py", "from choice import NODE\ndef plan(view):\n    view.schedule.place(0, NODE)\n")
        rows = self.data("sweep", "s.json", "--schedulers", "v0/node.py,v1/node.py", "--jobs", 1)["rows"]
        self.assertEqual([row["makespan"] for row in rows], [3600, 1800])

    def test_the_values_of_using_in_a_file_are_refused(self):
        self.write("half.py", "import clusterloom\nhalf = clusterloom.using(lambda run: run.makespan / 2, better='more')\n")
        with self.assertRaisesRegex(clusterloom.Error, "values of using"):
            clusterloom.compare(RENTED, "heft,fifo", rank_by=str(self.folder / "half.py"))
        self.assertIn("values of using", self.command("run", GRAPHS[0], "--metric", "half.py").stderr)

    def test_the_random_module_follows_the_seed(self):
        self.write("dice.py", """import random
def dice(view):
    for task in view.ready:
        if options := view.nodes.fitting(task):
            view.place(task, random.choice(options)[0])
""")
        first, again, other = (self.data("run", GRAPHS[0], "--scheduler", "dice.py", "--seed", seed)["fingerprint"]
                               for seed in (1, 1, 2))
        self.assertEqual(first, again)
        self.assertNotEqual(first, other)


class Metrics(InFolder):
    def test_a_function_ranks_in_its_direction(self):
        self.write("half.py", "def half(run):\n    return run.makespan / 2\n")
        self.write("s.json", RENTED)
        for better, winner in (("less", "heft"), ("more", "fifo")):
            printed = self.data("compare", "s.json", "--schedulers", "heft,fifo", "--rank-by", f"half.py[better={better}]")
            half = clusterloom.using(lambda run: run.makespan / 2, better=better)
            study = clusterloom.compare(RENTED, "heft,fifo", rank_by=half)
            for result in (printed, study.json):
                self.assertEqual(result["contest"]["cases"][0]["values"], [900, 1800])
                self.assertTrue(result["sentence"].startswith(winner), result["sentence"])
        self.assertEqual(float(self.answer("run", "s.json", "--metric", "half.py")), 900)

    def test_an_exception_of_a_metric_reaches_the_caller(self):
        with self.assertRaises(ZeroDivisionError), warnings.catch_warnings(action="ignore"):
            clusterloom.sweep(GRAPHS[0], {"seed": [1, 2]}, metrics=[lambda run: 1 / 0])


class Papers(InFolder):
    def test_bars_are_geometric_means_of_ratios_to_the_baseline(self):
        study = clusterloom.compare(GRAPHS, "heft,fifo", repeat=4, baseline="fifo")
        times = study.makespans
        ratios = [math.prod(times[2 * graph] / times[2 * graph + 1]) ** (1 / 4) for graph in range(3)]
        ratios.append(math.prod(ratios) ** (1 / 3))
        for point, ratio in zip([*study.tests["points"], study.tests["all"]], ratios, strict=True):
            self.assertAlmostEqual(point["schedulers"][0]["mean"], ratio)
            self.assertEqual(point["schedulers"][1]["mean"], 1)

    def test_schedulers_keep_their_colours_and_labels_stay_text(self):
        series = [clusterloom.compare(GRAPHS[0], each).tests["figure"]["series"]
                  for each in (["heft", "cpop", LOCALITY], [LOCALITY, "fifo", "cpop", "heft"])]
        self.assertEqual(series[0], [series[1][3], series[1][2], series[1][0]])
        self.assertEqual(len(set(series[1])), 4)
        study = clusterloom.compare(GRAPHS[0], "heft,fifo", labels=["<b>&", "50 %"])
        study.save_figure(self.folder / "f.svg")
        self.assertIn("<b>&", [each.text for each in ElementTree.parse(self.folder / "f.svg").iter()])
        self.assertIn("50 \\%", study.latex)

    def test_a_result_that_breaks_a_constraint_is_never_the_best(self):
        for key, value, metric, winner in (("deadline", "45 min", "cost", "heft"), ("budget", "2 EUR", "makespan", "fifo")):
            scenario = {**RENTED, "plan": {key: value}}
            study = clusterloom.compare(scenario, "heft,fifo", rank_by=metric)
            self.assertTrue(study.json["sentence"].startswith(f"{winner} is best"), study.json["sentence"])
            self.assertEqual(study.standings["scheduler"][0], winner)
            self.assertRegex(study.latex, r"textbf\{[^}]*\(1/1\)\}")
            self.assertNotRegex(study.latex, r"textbf\{[^}]*\(0/1\)\}")
            held = clusterloom.tournament(scenario, "heft,fifo", rank_by=metric, repeat=5)
            held.save(self.folder / "t.json")
            self.assertEqual((held.winner, clusterloom.tournament(self.folder / "t.json").winner), (winner, winner))
        none = clusterloom.compare({**RENTED, "plan": {"deadline": "1 min"}}, "heft,fifo", rank_by="cost")
        self.assertNotIn("textbf", none.latex)
        self.assertIn("none is best", none.json["sentence"])

    def test_a_broken_constraint_is_no_gain(self):
        study = clusterloom.compare({**RENTED, "plan": {"deadline": "45 min"}}, "heft,fifo", rank_by="cost")
        self.assertEqual(list(study.standings["ratioToBest"]), [1, 1])

    def test_the_interval_of_a_geometric_mean_is_that_of_the_logarithms(self):
        study = clusterloom.compare(GRAPHS[:2], "heft,round-robin")
        a, b = (point["schedulers"][1]["mean"] for point in study.tests["points"])
        factor = max(a / b, b / a) ** (12.706 / 2)
        low, high = map(float, re.search(r"geometric mean.*\[(.*), (.*)\]", study.latex).groups())
        self.assertAlmostEqual(low, (a * b) ** 0.5 / factor, 3)
        self.assertAlmostEqual(high, (a * b) ** 0.5 * factor, 3)

    def test_table_and_figure_tell_of_rejected_jobs(self):
        self.write("picky.lua", PICKY)
        self.answer("compare", "jobs[tasks=20]", "--schedulers", "fcfs,picky.lua", "--labels", "FCFS,Ours",
                    "--latex", "t.tex", "--figure", "f.svg")
        self.assertIn("number 1 under Ours, and 0 under FCFS", (self.folder / "t.tex").read_text())
        self.assertIn("do not complete the same tasks", (self.folder / "f.svg").read_text())

    def test_the_speedup_after_a_rejection_is_that_of_the_admitted_jobs(self):
        self.write("picky.lua", PICKY)
        jobs = [{"id": name, "work": 100e9, "cores": cores, "release": 1} for name, cores in (("wide", 4), ("a", 1), ("b", 1))]
        self.write("s.json", {"clusterloom": 1, "platform": "star[nodes=1,cores=4]", "workload": {"tasks": jobs}})
        words = ("run", "s.json", "--scheduler", "picky.lua")
        self.assertAlmostEqual(self.data(*words)["metrics"]["speedup"], 200 / 101)
        self.assertNotIn("lower bound)", self.answer(*words, "--verbose"))

    def test_a_queue_keeps_the_deadline_of_its_scenario(self):
        words = ("compare", "jobs[tasks=20]", "--schedulers", "fcfs,sjf")
        self.assertIn("none is best", self.answer(*words, "--set", "plan.deadline=1 s"))

    def test_the_printed_command_repeats_a_tournament_of_python(self):
        printed = self.answer("tournament", GRAPHS[0], "--schedulers", f"heft,{LOCALITY}", "--repeat", 1, "--out", "t.json")
        self.answer(*shlex.split(re.search("repeat: clusterloom (.*)", printed).group(1)))

    def test_a_queue_gets_no_table_of_makespans(self):
        self.assertNotIn("makespan", self.answer("compare", "jobs[tasks=100]", "--schedulers", "fcfs,easy-count"))

    def test_listed_scripts_get_their_warnings(self):
        self.write("extra.lua", "function plan() for _, t in ipairs(tasks.topological()) do schedule.place(t, 1, 100) end end")
        for command in ("compare", "sweep", "tournament"):
            done = self.command(command, GRAPHS[0], "--schedulers", "heft,extra.lua", "--repeat", 1)
            self.assertIn("extra.lua, line 1", done.stderr)


if __name__ == "__main__":
    unittest.main()
