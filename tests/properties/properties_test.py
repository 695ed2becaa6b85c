#!/usr/bin/env python3
"""properties_test.py PROGRAM [TEST...]: what must hold for every kind of work.

Keys come from the schema and the registries, and scenarios from the examples and generators, so a new feature needs no entry.
Each property draws a sample. LOOM_PROPERTY_SEED draws another, and LOOM_PROPERTY_ALL=1 takes everything. The window is tried if
it lies beside PROGRAM, and the Python module if it is on PYTHONPATH.
"""
import functools
import importlib.util
import json
import math
import os
import random
import re
import shlex
import subprocess
import sys
import unittest
import warnings

from corpus import FOLDER, PROGRAM, ROOT, examples, inline, kinds
from keys import NUMBER, all_keys, at, effect_of, outcome, replaced, survey

sys.path.append(str(ROOT / "tests/support"))
from sweeps import STEP, quick_sample  # noqa: E402

# A list scheduler may lose time on a faster cluster, because tasks then meet in another order (Graham 1969). Changes by a factor
# of four outweigh that, unless they hardly matter.
FACTOR, ANOMALY = 4, 1.1
LOADS = ("rate", "load", "work", "bytes", "input", "items", "steps", "iterations")
TAKES_ALL = bool(os.environ.get("LOOM_PROPERTY_ALL"))


def sample(items, count, noun):
    if TAKES_ALL:
        return items
    seed = os.environ.get("LOOM_PROPERTY_SEED", 1)
    return quick_sample(sorted(items, key=lambda item: random.Random(f"{seed} {label(item)}").random())[:count], noun)


def label(item):
    return f"{getattr(item, 'owner', '')} {item.name}".strip()


def has_finished_tasks(report):
    return report is not None and report.get("outcome") == "finished" and report["tasks"] > 0


def with_tasks(cases):
    return [case for case in cases if has_finished_tasks(outcome(case))]


@functools.cache
def metric(case, name, *options):
    done = case.command("run", "--metric", name, *options)
    return float(done.stdout) if done.returncode == 0 else None


def time_metric(case):
    """A steady load ends with its input, so it is judged by its latency."""
    return next(name for name in ("system.meanLatency", "meanRequestTime", "makespan") if metric(case, name) is not None)


def computes_on_cores(case):
    """Other work only communicates, or is done by accelerators or by people."""
    metrics = outcome(case)["metrics"]
    return metrics["busySeconds"] > 0 and not metrics.get("deviceAttempts") and metric(case, "system.accuracy") is None


def times(value, factor):
    number, unit = NUMBER.fullmatch(str(value)).groups()
    return f"{float(number) * factor:.12g}{unit}"


class Properties(unittest.TestCase):
    def test_every_key_matters(self):
        self.assertEqual([str(key) for key in sample(all_keys(), 200, "keys") if not effect_of(key)], [])

    def test_faster_nodes_and_links_do_no_harm(self):
        compared = 0
        for case in with_tasks(sample(kinds(), 16, "faster clusters")):
            name = time_metric(case)
            for path, slow in (("cluster.speed", "1Gf"), ("cluster.speed", "100Tf"), ("cluster.bandwidth", "1Gbps")):
                with self.subTest(case.name, path=path, slow=slow):
                    runs = [case.command("run", f"--metric={name}", f"--set={path}={times(slow, each)}") for each in (1, FACTOR)]
                    if any(run.returncode for run in runs):
                        continue
                    compared += 1
                    before, after = (float(run.stdout) for run in runs)
                    self.assertLessEqual(after, before * ANOMALY)
                    if slow == "1Gf" and computes_on_cores(case):
                        self.assertTrue(after != before or "speed" in runs[1].stderr, "the speed is ignored without a word")
        self.assertGreater(compared, 20 / STEP)

    def test_one_faster_node_does_no_harm(self):
        compared = 0
        for case in with_tasks(sample([case for case in kinds() if "platform" not in case.scenario], 16, "faster nodes")):
            with self.subTest(case.name):
                name = time_metric(case)
                before, after = (metric(case, name, f"--platform=star[nodes=4,speeds=1Gf;1Gf;{each}Gf;1Gf]")
                                 for each in (1, FACTOR))
                if before is not None:
                    compared += 1
                    self.assertLessEqual(after, before * ANOMALY)
        self.assertGreater(compared, 8 / STEP)

    def test_more_load_does_no_good(self):
        compared = 0
        loads = [key for key in all_keys() if key.owner.startswith("workloads ") and key.name in LOADS]
        for key in sample(loads, 16, "loads"):
            case, path = survey().places[key.owner][0]
            text = at(case, path)
            if not NUMBER.fullmatch(key.read(text)) or not with_tasks([case]):
                continue
            with self.subTest(label(key)):
                # Denser arrivals end sooner, so the makespan tells nothing.
                is_denser = "meanWait" in outcome(case)["metrics"] and key.name in ("rate", "load")
                name = "meanWait" if is_denser else time_metric(case)
                if (after := metric(replaced(case, path, key.written(text, times(key.read(text), FACTOR))), name)) is not None:
                    compared += 1
                    self.assertGreaterEqual(after * ANOMALY, metric(case, name))
        self.assertGreater(compared, 8 / STEP)

    def check_plan(self, case):
        """Returns the plan, after repeating the run that it recommends."""
        done = case.command("plan", "--runs=1", "--no-assumptions", "--json", seconds=3600)
        if done.stderr.startswith("error: --runs"):  # it is planned from formulas
            done = case.command("plan", "--check", "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        plan = json.loads(done.stdout)
        if plan["met" if "met" in plan else "enough"]:
            # Each planner has a key of its own. The plan of a new one fails here until it has a check.
            checks = {"shortcomings": self.check_cluster_plan, "band": self.check_training_plan,
                      "curve": self.check_serving_plan, "singleAccuracy": self.check_labelling_plan}
            (planner,) = set(checks) & set(plan)
            checks[planner](case, plan)
        return plan

    def check_promises(self, case, options, promises, tolerance=1e-9):
        done = case.command("run", *options, *(f"--metric={name}" for name in promises))
        self.assertEqual(done.returncode, 0, done.stderr)
        values = dict(zip(promises, map(float, done.stdout.split()), strict=True))
        for name, promised in promises.items():
            self.assertAlmostEqual(values[name], promised, delta=tolerance * promised, msg=name)

    def check_goal(self, goal, value):
        (self.assertLessEqual if "<" in goal["relation"] else self.assertGreaterEqual)(value, goal["limit"])

    def check_training_plan(self, case, plan):
        """The formulas give a mean, from which a run differs by its interruptions."""
        options, check = shlex.split(plan["command"])[3:], plan["check"]
        self.check_promises(case, options, {"makespan": check["time"]})
        end = check["time"]
        if "failures" in case.scenario:
            self.assertIn("failures", plan["sentence"].split(". ")[0])
            end = metric(case.having({**case.scenario, "failures": {}}), "makespan", *options)
        self.assertAlmostEqual(end / plan["answer"]["time"], 1, delta=check["tolerance"])
        self.assertLessEqual(plan["answer"]["time"], plan["question"]["deadline"] or math.inf)

    def check_serving_plan(self, case, plan):
        written = case.folder / "chosen.json"
        self.assertEqual(case.command("plan", "--runs=1", f"--write={written}").returncode, 0)
        chosen, answer = case.having(json.loads(written.read_text())), plan["answer"]
        written.unlink()
        latencies = {name: value for name, value in answer.items() if re.search("(Ttft|Tpot|Itl|Latency)$", name)}
        self.assertTrue(latencies)
        self.check_promises(chosen, [], latencies)
        hours = metric(chosen, "makespan") / 3600
        self.check_promises(chosen, [], {"cost": answer["costPerHour"] * hours}, 1e-6)

    def check_labelling_plan(self, case, plan):
        answer = plan["answer"]
        options = shlex.split(answer["command"])[3:]
        self.check_promises(case, options, {"system.accuracy": answer["accuracy"], "makespan": answer["time"],
                                            "system.answersPerItem": answer["answersPerItem"], "cost": answer["cost"]})
        for goal in plan["goals"]:
            self.check_goal(goal, metric(case, goal["measure"], *options))

    def check_cluster_plan(self, case, plan):
        options, first = shlex.split(plan["answer"]["command"])[3:], plan["sentence"].split(". ")[0]
        goals = {goal["measure"]: goal for goal in plan["goals"]}
        for name, goal in goals.items():
            value = metric(case, name, *options)
            self.assertAlmostEqual(value, plan["answer"].get(f"simulated {name}", plan["answer"][name]), delta=1e-9 * abs(value))
            self.check_goal(goal, plan["answer"][name])
        for name, word in (("missedDeadlines", "missed"), ("dropped", "dropped"), ("residencyViolations", "privacy")):
            if name not in goals and metric(case, name, *options):
                self.assertIn(word, first)
        if (cost := metric(case, "cost", *options)) is not None:
            self.assertAlmostEqual(cost, plan["answer"]["cost"], delta=1e-9 * cost)
        elif "price" not in case.scenario.get("plan", {}):
            self.assertIsNone(plan["currency"])

    def test_every_plan_survives_its_own_run(self):
        cases = sample([case for case in examples() if "question" not in case.scenario], 10, "plans")
        cases = [case for case in cases if has_finished_tasks(outcome(case, 600))] if TAKES_ALL else with_tasks(cases)
        for case in cases:
            with self.subTest(case.name):
                self.check_plan(case)
        self.assertGreater(len(cases), 4 / STEP)

    def test_the_other_planners_keep_their_promises(self):
        """A sample of the examples may have none of these."""
        for system, workload in (("megatron", "transformer[model=llama3-8b,tokens=1B]"), ("serving", "llm[rate=60,count=200]"),
                                 ("crowd", "labelling[items=20]")):
            with self.subTest(system):
                plan = self.check_plan(inline(system, {"system": system, "workload": workload}))
                self.assertTrue(plan.get("met") or plan.get("enough"), plan["sentence"])

    def test_plans_agree_with_the_gallery(self):
        gallery = [case for case in examples() if "gallery" in case.name]
        for case in quick_sample(gallery, "questions of the gallery"):
            with self.subTest(case.name):
                question, plan = case.scenario["question"], self.check_plan(case)
                self.assertTrue(plan["met"] and not plan["shortcomings"], plan["sentence"])
                # The answer names the chosen value, or else the end of the run with it.
                named = [float(number) for number, _ in NUMBER.findall(question["answer"])]
                chosen, end = float(NUMBER.match(str(plan["answer"][question["slider"]]))[1]), plan["answer"]["makespan"]
                self.assertTrue({chosen, round(end, 2), round(end / 60)} & set(named), plan["sentence"])
        self.assertGreaterEqual(len(gallery), 10)

    def test_one_number_has_one_value(self):
        cases = with_tasks(sample(kinds() + examples(), 8, "runs with all metrics"))
        for case in cases:
            with self.subTest(case.name):
                case = case.having({"prices": "example:cloud", **case.scenario})
                saved = str(FOLDER / "case.loom")
                run = json.loads(case.command("run", "--json", "--save", saved).stdout)
                replayed = json.loads(subprocess.run([PROGRAM, "replay", saved, "--json"], capture_output=True).stdout)
                self.assertEqual((replayed["makespan"], replayed["metrics"]), (run["makespan"], run["metrics"]))
                numbers = {name: value for name, value in run["metrics"].items() if isinstance(value, (int, float))}
                self.check_commands(case, run["seed"], numbers)
                self.check_python(case, saved, numbers)
                self.check_window(case, run)
        self.assertGreater(len(cases), 4 / STEP)

    def check_commands(self, case, seed, numbers):
        """Asked for one metric, a command keeps as few records as it can."""
        for name in {"cost", *random.Random(case.name).sample(sorted(numbers), 3)}:
            row = json.loads(case.command("sweep", f"--vary=seed={seed}", f"--metric={name}", "--json").stdout)["rows"][0]
            for value in (metric(case, name), row[name]):
                self.assertAlmostEqual(value, numbers[name], delta=1e-9 * abs(value), msg=name)

    def check_python(self, case, saved, numbers):
        if importlib.util.find_spec("clusterloom"):
            import clusterloom
            warnings.simplefilter("ignore")
            for run in (clusterloom.run(case.write()), clusterloom.load(saved)):
                self.assertEqual({name: run.metric(name) for name in numbers}, numbers)

    def check_window(self, case, run):
        if (window := PROGRAM.with_name("clusterloom-gui")).exists():
            variables = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
            if run["scheduler"] == "heft":  # the window takes fifo where no scheduler is named
                case = case.having({"scheduler": "heft", **case.scenario})

            def texts_of(view):
                subprocess.run([window, case.write(), "--lang=en", f"--view={view}", f"--screenshot={FOLDER}/case.svg"],
                               check=True, capture_output=True,
                               env={**variables, "HOME": str(FOLDER), "QT_QPA_PLATFORM": "offscreen"})
                return " ".join(re.findall(r">([^<]+)</text>", (FOLDER / "case.svg").read_text())).replace(",", "")

            self.assertRegex(texts_of("log"), rf"event \d+ of {run['records']}\b")
            shown = texts_of("bill")
            amounts = re.findall(r"(\d+\.?(\d*))\s[A-Z]{3}\b", shown)
            cost = run["metrics"]["cost"]
            self.assertTrue(any(abs(float(text) - cost) <= 0.51 * 10 ** -len(decimals) for text, decimals in amounts), shown)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
