"""Schedulers in Python make the runs of their twins in Lua, and their mistakes are exceptions."""
import functools
import pickle
import random
import re
import runpy
import traceback
import unittest
from typing import Any, Callable, Optional

import clusterloom
from clusterloom import SchedulerError, View
from support import EXAMPLES, ROOT, scratch

EXAMPLE = runpy.run_path(str(EXAMPLES / "42-from-python/schedulers.py"))
fifo, heft = EXAMPLE["fifo"], EXAMPLE["heft"]
SMALL: dict[str, Any] = {"workload": "cholesky[tiles=4]", "platform": "star[nodes=3,cores=2,speeds=2Gf;1Gf]"}
GROWING: dict[str, Any] = {**SMALL, "additions": [{"name": "more", "at": "1 s", "workload": "montage[images=4]"}]}
SLOW_NODE = {"workload": {"tasks": [{"id": "a", "work": 1e9}]}, "platform": "star[nodes=4]", "secondAttempts": {"after": 1.5},
             "failures": {"slowdowns": [{"node": "n0", "at": 0, "factor": 20}]}}


@clusterloom.static
def all_on_the_first(view: View) -> None:
    for task in view.tasks.topological():
        view.schedule.place(task, 0)


class Drawing:
    """A policy with state, which keeps its environment."""

    def __init__(self, env: Optional[clusterloom.learning.Env] = None) -> None:
        self.env, self.random = env, random.Random(0)

    def __call__(self, observation: object, mask: Any) -> int:
        return int(self.random.choice(list(mask.nonzero()[0])))


def in_lua(test: unittest.TestCase, scenario: Any, script: str) -> str:
    path = scratch(test) / "twin.lua"
    path.write_text(script)
    return clusterloom.run(scenario, path).fingerprint


class EqualRules(unittest.TestCase):
    def test_the_examples_equal_their_twins_in_lua(self) -> None:
        scenarios: list[clusterloom.ScenarioLike] = [SMALL, GROWING]
        scenarios += [EXAMPLES / name / "scenario.json" for name in ("01-canonical-graph", "05-node-crash", "09-shared-cores")]
        for scenario in scenarios:
            for script, scheduler in EXAMPLE["TWINS"].items():
                with self.subTest(scenario=scenario, script=script):
                    self.assertEqual(clusterloom.run(scenario, scheduler).fingerprint,
                                     clusterloom.run(scenario, EXAMPLE["LUA"] / script).fingerprint)

    def test_they_equal_the_built_in_ones(self) -> None:
        for name, scheduler in (("fifo", fifo), ("heft", heft)):
            self.assertEqual(clusterloom.run(SMALL, scheduler).fingerprint, clusterloom.run(SMALL, name).fingerprint)

    def test_a_long_queue_of_equal_tasks_with_a_crash(self) -> None:
        def asks_beyond(view: View) -> None:
            view.can_place(len(view.tasks) - 1, 0)
            fifo(view)

        workload = "layered[tasks=2600,width=1300,deps=1,min-work=1Gflop,max-work=1Gflop,min-bytes=0,max-bytes=0]"
        scenario = clusterloom.read(workload, fail="n1 crashes at 330 s")
        self.assertEqual(clusterloom.run(scenario, asks_beyond).fingerprint, clusterloom.run(scenario, "fifo").fingerprint)

    def test_draws_are_those_of_lua(self) -> None:
        def drawing(view: View) -> None:
            for task in view.ready:
                options = view.nodes.fitting(task)
                if options:
                    view.place(task, options[view.randint(1, len(options)) - 1 if view.random() < 0.7 else 0][0])

        script = """function react(ready) for _, task in ipairs(ready) do
            local options = {} for node in nodes.fitting(task) do options[#options + 1] = node end
            if #options > 0 then place(task, options[math.random() < 0.7 and math.random(1, #options) or 1]) end end end"""
        prints = [clusterloom.run(SMALL, drawing, seed=seed).fingerprint for seed in (1, 2)]
        self.assertEqual(prints, [in_lua(self, {**SMALL, "seed": seed}, script) for seed in (1, 2)])
        self.assertNotEqual(*prints)

    def test_every_question_has_the_answer_of_lua(self) -> None:
        """Both fold all answers into the number of a node."""
        def fold(view: View) -> None:
            tasks, nodes, estimate, data = view.tasks, view.nodes, view.estimate, view.data
            for t in tasks.topological():
                sums = [len(tasks.name(t)), len(tasks.kind(t)), tasks.work(t) or 0, tasks.cores(t), tasks.memory(t),
                        tasks.release(t), tasks.priority(t), tasks.parts(t), len(tasks.on(t)), len(tasks.children(t)),
                        len(tasks.outputs(t)), tasks.ranks(t)[0], estimate.mean_compute(t)]
                for n in nodes:
                    sums += [nodes.speed(n), nodes.cores(n), nodes.free_cores(n), estimate.compute(t, n), data.missing(t, n),
                             data.fetch(t, n), view.schedule.ready(t, n), *view.schedule.when(t, n)]
                    sums += [data.bytes(d) * data.on(d, n) for d in tasks.inputs(t)]
                for p in tasks.parents(t):
                    finish, node = view.schedule.finish(p) or (0, 0)
                    sums += [finish, estimate.transfer(p, t, node, 0), estimate.mean_transfer(p, t)]
                view.schedule.place(t, sum(int(value * 1e6) % 1009 for value in sums) % len(nodes))

        script = """function plan() for _, t in ipairs(tasks.topological()) do
            local sum = 0
            local function add(...) for _, value in ipairs({...}) do sum = sum + math.floor(value * 1e6) % 1009 end end
            add(#tasks.name(t), #tasks.kind(t), tasks.work(t), tasks.cores(t), tasks.memory(t), tasks.release(t),
                tasks.priority(t), tasks.parts(t), #tasks.on(t), #tasks.children(t), #tasks.outputs(t), tasks.ranks()[t],
                estimate.mean_compute(t))
            for n = 1, #nodes do
              add(nodes.speed(n), nodes.cores(n), nodes.free_cores(n), estimate.compute(t, n), data.missing(t, n),
                  data.fetch(t, n), schedule.ready(t, n), schedule.when(t, n))
              for _, d in ipairs(tasks.inputs(t)) do add(data.on(d, n) and data.bytes(d) or 0) end
            end
            for _, p in ipairs(tasks.parents(t)) do
              local finish, node = schedule.finish(p)
              add(finish, estimate.transfer(p, t, node, 1), estimate.mean_transfer(p, t))
            end
            schedule.place(t, sum % #nodes + 1) end end"""
        self.assertEqual(clusterloom.run(SMALL, clusterloom.static(fold)).fingerprint, in_lua(self, SMALL, script))

    def test_the_view_has_every_name_of_lua(self) -> None:
        sources = "".join((ROOT / "sim/features/schedulers" / name).read_text()
                          for name in ("world_functions.cpp", "placing_functions.cpp"))
        tables = re.findall(r"luaL_Reg (\w+)\[\] = (.*?);", sources, re.S)
        self.assertEqual(len(tables), 5)

        def look(view: View) -> None:
            for table, entries in tables:
                self.assertLessEqual(set(re.findall(r'"(\w+)"', entries)), set(dir(getattr(view, table))))
            fifo(view)

        clusterloom.run("chain[tasks=1]", look)

    def test_second_attempts_go_where_it_says(self) -> None:
        class Last:
            react = staticmethod(fifo)

            def second_attempt(self, view: View, task: int, running: int, options: list[int]) -> Optional[int]:
                return options[-1]

        script = (EXAMPLE["LUA"] / "fifo.lua").read_text() + "function second_attempt(t, n, options) return options[#options] end"
        fingerprint = clusterloom.run(SLOW_NODE, Last).fingerprint
        self.assertEqual(fingerprint, in_lua(self, SLOW_NODE, script))
        self.assertNotEqual(fingerprint, clusterloom.run(SLOW_NODE, fifo).fingerprint)


class Forms(unittest.TestCase):
    def test_an_online_class_prepares_in_plan_and_hears_of_growth(self) -> None:
        class Listener:
            react = staticmethod(fifo)

            def __init__(self) -> None:
                self.heard: list[tuple[int, int]] = []

            def plan(self, view: View) -> None:
                self.heard.append((-1, len(view.tasks)))

            def grew(self, view: View, first: int, count: int) -> None:
                self.heard.append((first, len(view.tasks) - count))

        listener = Listener()
        clusterloom.run(GROWING, listener)
        self.assertEqual(listener.heard, [(-1, 20), (20, 20)])

    def test_every_workload_gets_an_object_of_its_class(self) -> None:
        made = []

        class Counted:
            react = staticmethod(fifo)

            def __init__(self, word: str) -> None:
                made.append(word)

        workloads: list[dict[str, Any]] = [{"name": "a", "workload": "chain"}, {"name": "b", "workload": "layered"},
                                           {"name": "c", "workload": "montage[images=4]", "scheduler": heft}]
        own = clusterloom.run({"workloads": workloads, "scheduler": functools.partial(Counted, "made")})
        self.assertEqual(made, ["made", "made"])
        workloads[2]["scheduler"] = "heft"
        self.assertEqual(own.fingerprint, clusterloom.run({"workloads": workloads, "scheduler": "fifo"}).fingerprint)

    def test_they_can_be_sent_to_other_processes(self) -> None:
        schedulers: list[clusterloom.Scheduler] = [all_on_the_first, clusterloom.learning.Env(SMALL).scheduler(Drawing())]
        for scheduler in schedulers:
            sent = pickle.loads(pickle.dumps(scheduler))
            self.assertEqual(clusterloom.run(SMALL, sent).fingerprint, clusterloom.run(SMALL, scheduler).fingerprint)

    def test_every_run_of_a_study_gets_a_policy_as_it_was(self) -> None:
        env = clusterloom.learning.Env(SMALL)
        makespans = clusterloom.compare(SMALL, [env.scheduler(Drawing(env))], repeat=3).makespans
        self.assertEqual(makespans.tolist(), [[clusterloom.run(SMALL, env.scheduler(Drawing())).makespan] * 3])

    def test_ready_tasks_are_a_sequence(self) -> None:
        def look(view: View) -> None:
            if view.now == 0:
                self.assertEqual((len(view.ready), list(view.ready)), (4, [0, 1, 2, 3]))
                self.assertEqual((view.ready[-1], view.ready[1::2]), (3, [1, 3]))
                self.assertRaises(IndexError, lambda: view.ready[4])
                self.assertRaises(IndexError, lambda: view.ready[-5])
            fifo(view)

        clusterloom.run({"workload": {"tasks": [{"id": name, "work": 1e9} for name in "abcd"]}}, look)

    def test_a_scheduler_may_run_a_scenario_itself(self) -> None:
        def looks_ahead(view: View) -> None:
            clusterloom.run("chain[tasks=2]", fifo)
            fifo(view)

        self.assertEqual(clusterloom.run(SMALL, looks_ahead).fingerprint, clusterloom.run(SMALL, "fifo").fingerprint)


class Mistakes(unittest.TestCase):
    def test_its_own_exception_comes_back_with_its_line(self) -> None:
        def broken(view: View) -> None:
            raise KeyError("mine")

        schedulers: list[clusterloom.Scheduler] = [broken, clusterloom.static(broken)]
        for scheduler in schedulers:
            try:
                clusterloom.run(SMALL, scheduler)
                self.fail("nothing was raised")
            except KeyError as raised:
                self.assertEqual(traceback.extract_tb(raised.__traceback__)[-1].name, "broken")

    def test_a_call_without_sense_raises_at_once(self) -> None:
        calls: dict[str, Callable[[View], object]] = {
            "task 99, but there are only 20": lambda view: view.tasks.name(99),
            "was given no node": lambda view: view.place(0, -1),
            "it is not ready": lambda view: view.place(19, 0),
            "is for static schedulers": lambda view: view.schedule.place(0, 0),
            "3 keys for 20 tasks": lambda view: view.tasks.by([1, 2, 3]),
        }
        for cause, call in calls.items():
            with self.subTest(cause), self.assertRaisesRegex(SchedulerError, cause):
                clusterloom.run(SMALL, call)

    def test_a_caught_mistake_still_ends_the_run(self) -> None:
        def stubborn(view: View) -> None:
            self.assertRaises(SchedulerError, view.place, 19, 0)

        with self.assertRaisesRegex(SchedulerError, "it is not ready"):
            clusterloom.run(SMALL, stubborn)

    def test_tasks_without_a_node_are_named(self) -> None:
        with self.assertRaisesRegex(clusterloom.Error, "left task .* without a node"):
            clusterloom.run(SMALL, clusterloom.static(lambda view: None))
        with self.assertWarnsRegex(clusterloom.ResultWarning, "was never placed"):
            clusterloom.run(SMALL, lambda view: None)

    def test_a_view_that_was_kept_refuses(self) -> None:
        kept: list[View] = []

        def keeps(view: View) -> None:
            kept.append(view)
            fifo(view)

        clusterloom.run(SMALL, keeps)
        for use in (lambda: len(kept[0].tasks), lambda: list(kept[0].ready), lambda: kept[0].place(0, 0)):
            self.assertRaisesRegex(SchedulerError, "only while the scheduler is being asked", use)

    def test_what_is_no_scheduler_is_refused(self) -> None:
        for wrong in (3, dict):
            self.assertRaisesRegex(TypeError, "react", clusterloom.run, SMALL, wrong)
