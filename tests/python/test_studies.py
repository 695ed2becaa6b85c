"""compare(), sweep() and tournament() against the command line, and with schedulers in Python."""
import _thread
import copy
import gc
import inspect
import itertools
import json
import threading
import traceback
import unittest
import warnings
import weakref
from typing import Any, Callable

import numpy as np
from support import EXAMPLES, command_json, scratch

import clusterloom
from clusterloom import Error, ResultWarning, View
from clusterloom import compare, sweep, tournament

GRAPH = "layered[tasks=24,width=6]"
DRAWN = "star[nodes=3,heterogeneity=uniform]"
CANONICAL = EXAMPLES / "01-canonical-graph/scenario.json"
ENDLESS = {"platform": "star[nodes=5]", "programs": [{"name": "log", "run": "raft"}], "until": "365 d"}


def first_fit(view: View) -> None:
    for task in view.ready:
        for node, _, _ in view.nodes.fitting(task)[:1]:
            view.place(task, node)


class Once:
    """Fails if it is used for a second run."""

    def __init__(self) -> None:
        self.runs: list[int] = []

    def plan(self, view: View) -> None:
        assert not self.runs
        self.runs.append(1)

    def react(self, view: View) -> None:
        first_fit(view)


class AsTheCommandLine(unittest.TestCase):
    def test_schedulers_on_several_scenarios_platforms_and_networks(self) -> None:
        study = compare([GRAPH, "fork-join"], ["fifo,heft", "cpop"], platforms=[DRAWN, "two-tier"], repeat=2, seed=5,
                        networks=["unshared", "max-min"], measures="meanWait", set={"cluster.cores": 2})
        self.assertEqual(study.json, command_json(
            "compare", GRAPH, "fork-join", "--schedulers", "fifo,heft,cpop", "--platforms", f"{DRAWN},two-tier", "--repeat", 2,
            "--seed", 5, "--networks", "unshared,max-min", "--measure", "meanWait", "--set", "cluster.cores=2"))
        np.testing.assert_allclose(study.makespans.mean(axis=1), study["makespan"])
        self.assertEqual(list(study.standings["meanRank"]), sorted(row["meanRank"] for row in study.json["contest"]["standings"]))
        self.assertEqual((list(study.runs["seed"][:3]), study.rows.units["meanWait"]), ([5, 6, 5], "s"))

    def test_a_metric_decides(self):
        jobs, policies = "jobs[tasks=100,capacity=4,load=0.95]", ["fcfs", "sjf"]
        self.assertEqual(compare(jobs, policies).json["contest"]["rankBy"], "meanBoundedSlowdown")
        for metric, winner in ("median(wait)", "sjf"), ("max(wait)", "fcfs"):
            self.assertEqual(compare(jobs, policies, rank_by=metric).standings["scheduler"][0], winner)
            self.assertEqual(tournament(jobs, policies, rank_by=metric, repeat=10).winner, winner)

    def test_systems(self) -> None:
        job = EXAMPLES / "33-one-job-five-systems/scenario.json"
        self.assertEqual(compare(job, "heft", systems=["spark", "dask"]).json,
                         command_json("compare", job, "--systems", "spark,dask", "--schedulers", "heft"))

    def test_sweep_takes_the_question_of_a_federation(self) -> None:
        hospitals = EXAMPLES / "gallery/09-hospitals/scenario.json"
        study = sweep(hospitals)
        self.assertEqual(study.json, command_json("sweep", hospitals))
        self.assertGreater(study["system.finalAccuracy"][0], study["system.aloneAccuracy"][0])

    def test_sweep_with_a_deadline(self) -> None:
        study = sweep(GRAPH, {"platform.nodes": np.array([2, 4]), "platform.bandwidth": "1Gbps..2Gbps*2"}, platform=DRAWN,
                      schedulers=["fifo", "heft"], repeat=3, deadline=10, price=1.5, fail="n1 crashes at 1 s for 2 s")
        self.assertEqual(study.json, command_json(
            "sweep", GRAPH, "--vary", "platform.nodes=2,4", "--vary", "platform.bandwidth=1Gbps..2Gbps*2", "--platform", DRAWN,
            "--schedulers", "fifo,heft", "--repeat", 3, "--deadline", "10s", "--price", 1.5,
            "--fail", "n1 crashes at 1 s for 2 s"))
        self.assertEqual((study["platform.nodes"].dtype, study.rows.units["platform.bandwidth"]), (np.int64, "B/s"))
        self.assertEqual(set(study["platform.bandwidth"]), {125e6, 250e6})

    def test_each_of_the_runs_is_that_of_run(self) -> None:
        runs = sweep(GRAPH, {"seed": [7, 2**64 - 2]}, platform=DRAWN, repeat=2).runs
        self.assertEqual(list(runs["makespan"]),
                         [clusterloom.run(GRAPH, platform=DRAWN, seed=int(seed)).makespan for seed in runs["seed"]])

    def test_a_saved_tournament_verifies_and_opens_again(self) -> None:
        held = tournament([GRAPH, "chain"], ["heft", "round-robin"], platforms=["own", DRAWN], repeat=5, seed=3, name="<b>")
        theirs = command_json("tournament", GRAPH, "chain", "--schedulers", "heft,round-robin", "--platforms", f"own,{DRAWN}",
                              "--repeat", 5, "--seed", 3, "--name", "<b>")
        self.assertEqual(held.json, {**theirs, "version": clusterloom.__version__, "citation": held.citation})
        np.testing.assert_allclose(np.exp(np.log(held.makespans).mean(axis=1)), held["makespan"])
        self.assertNotIn("<b>", held._repr_html_())
        path = scratch(self) / "t.json"
        held.save(path)
        self.assertTrue(command_json("tournament", path, "--verify")["verified"])
        self.assertEqual(tournament(path).json, held.json)
        self.assertRaisesRegex(Error, "whole question", tournament, path, "all")

    def test_a_tournament_does_not_replace_its_input(self) -> None:
        path = scratch(self) / "scenario.json"
        path.write_text(CANONICAL.read_text())
        self.assertRaises(Error, tournament(path, "heft,fifo", repeat=1).save, path)


class OwnSchedulers(unittest.TestCase):
    def test_they_give_the_fingerprints_of_fifo_on_any_number_of_threads(self) -> None:
        entrants: list[clusterloom.Scheduler] = ["fifo", first_fit, Once, Once()]
        one, four = (compare([GRAPH, "fork-join"], entrants, platform=DRAWN, repeat=2, jobs=jobs) for jobs in (1, 4))
        self.assertEqual(one.json, four.json)
        self.assertEqual(list(one["scheduler"][:4]), ["fifo", "own:first_fit", "own:Once", "own:Once-2"])
        self.assertEqual([len(set(row)) for row in one["fingerprint"].reshape(2, 4)], [1, 1])

    def test_as_varied_values_and_for_one_of_several_workloads(self) -> None:
        varied = sweep(GRAPH, {"cluster.nodes": range(2, 4), "scheduler": ["fifo", first_fit]})
        self.assertEqual([len(set(row)) for row in varied["fingerprint"].reshape(2, 2)], [1, 1])
        shared = {"workloads": [{"name": "a", "workload": GRAPH, "scheduler": Once()}, {"name": "b", "workload": "chain"}]}
        study = sweep(shared, {"workloads.b.scheduler": ["fifo", first_fit]}, repeat=2)
        self.assertEqual((len(set(study["fingerprint"])), list(study["failure"])), (1, [None, None]))

    def test_in_a_tournament_which_then_holds_none_of_them(self) -> None:
        own = Once()
        held = tournament(GRAPH, ["fifo", own], platforms="own[nodesFactor=2]", repeat=2)
        self.assertEqual([len(set(row)) for row in held.runs["fingerprint"].reshape(2, 2)], [1, 1])
        kept = weakref.ref(own)
        del own
        gc.collect()
        self.assertIsNone(kept())
        path = scratch(self) / "t.json"
        held.save(path)
        self.assertEqual(command_json("tournament", path)["digest"], held.json["digest"])

    def test_an_exception_ends_the_study_with_its_traceback(self) -> None:
        calls = itertools.count()

        def broken(view: View) -> None:
            raise ZeroDivisionError(next(calls))

        studies: list[Callable[..., object]] = [compare, sweep, tournament]
        for number, study in enumerate(studies):
            try:
                study(GRAPH, schedulers=["heft", broken], repeat=20_000, jobs=3)
                self.fail("nothing was raised")
            except ZeroDivisionError as error:
                self.assertEqual((error.args, traceback.extract_tb(error.__traceback__)[-1].name), ((number,), "broken"))


class LongWork(unittest.TestCase):
    def test_ctrl_c_stops_runs_schedulers_and_the_check_of_values(self) -> None:
        def endless(view: View) -> None:
            while True:
                pass

        works: list[Callable[[], object]] = [
            lambda: sweep(ENDLESS, {"seed": [1, 2]}), lambda: compare(GRAPH, [endless, "fifo"]),
            lambda: sweep(GRAPH, {"seed": "1..100000"}), lambda: tournament(GRAPH, repeat=30_000)]
        for work in works:
            with self.assertRaises(KeyboardInterrupt):
                # The timer starts in here so that an early interrupt is caught too.
                threading.Timer(0.1, _thread.interrupt_main).start()
                work()
        self.assertEqual(len(compare("chain")), 5)

    def test_progress_counts_runs(self) -> None:
        def watch(step: str, done: int, total: int) -> None:
            if done:
                raise TimeoutError(step, total)

        self.assertRaisesRegex(TimeoutError, "simulating.*100000", compare, GRAPH, repeat=20_000, progress=watch)


class InANotebook(unittest.TestCase):
    def test_long_platforms_can_be_told_apart(self) -> None:
        platforms = [f"star[nodes=4,cores=2,heterogeneity=uniform,latency=1ms,bandwidth={rate}]" for rate in ("1Gbps", "10Gbps")]
        shown = repr(compare("chain", "heft", platforms=platforms))
        self.assertIn("bandwidth=1Gbps", shown)
        self.assertIn("bandwidth=10Gbps", shown)

    def test_help_does_not_expand_type_aliases(self) -> None:
        for name, function in inspect.getmembers(clusterloom, inspect.isfunction):
            self.assertNotIn("clusterloom._program", str(inspect.signature(function)), name)

    def test_assume_is_refused_with_its_path(self) -> None:
        with self.assertRaisesRegex(Error, "workload.assume.KEY"):
            compare("chain", "heft", assume="runtime=1s")


class Mistakes(unittest.TestCase):
    def test_failed_rows_say_why_and_warn_once(self) -> None:
        with warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always")
            study = sweep(GRAPH, {"platform.nodes": [1, 2]}, schedulers="fifo,heft", fail="n0 crashes at 0.1 s")
        self.assertEqual([(each.category, each.filename) for each in caught], [(ResultWarning, __file__)])
        self.assertIn("2 of 4 rows", study.warnings[0])
        self.assertEqual([why is not None for why in study["failure"]], [True, True, False, False])
        self.assertEqual(list(np.isnan(study.makespans[:, 0])), [True, True, False, False])
        self.assertIn("failure", repr(copy.deepcopy(study)))

    def test_errors_name_the_argument_and_no_flag(self) -> None:
        cases: list[tuple[str, Callable[..., object], dict[str, Any]]] = [
            ("schedulers", compare, {"schedulers": ["fifo", "hefft"]}), ("systems", compare, {"systems": "sparc"}),
            ("networks", compare, {"networks": "fast"}), ("set", compare, {"set": {"retry.atempts": 2}}),
            ("vary", sweep, {"vary": {"seed": "1..x"}}), ("deadline", sweep, {"deadline": "soon"}),
            ("price", sweep, {"price": 1}),
            ("schedulers", tournament, {"schedulers": "heft"}), ("set", tournament, {"set": {"seed": 1}})]
        for place, study, arguments in cases:
            with self.subTest(arguments), self.assertRaises(Error) as caught:
                study(CANONICAL, **arguments)
            self.assertEqual((caught.exception.file, caught.exception.place), ("", place))
            self.assertNotIn("--", str(caught.exception))

    def test_wrong_arguments(self) -> None:
        wrong: list[dict[str, Any]] = [{"repeat": 0}, {"jobs": -1}, {"repeat": 1.5}, {"schedulers": []}, {"schedulers": [3]},
                                       {"vary": ["seed"]}, {"vary": {"seed": itertools.count()}}, {"measures": [None]}]
        for arguments in wrong:
            with self.subTest(arguments), self.assertRaises((TypeError, ValueError)):
                sweep(GRAPH, **arguments)

    def test_a_wrong_file_is_named(self) -> None:
        path = scratch(self) / "wrong.json"
        path.write_text(json.dumps({"clusterloom": 1, "retry": {"attempts": 0}}))
        with self.assertRaises(Error) as caught:
            compare([GRAPH, path])
        self.assertEqual((caught.exception.file, caught.exception.place), (str(path), "retry.attempts"))
