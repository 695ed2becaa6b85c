"""Scenarios as dictionaries give the runs of the command line, and what is wrong with them is an Error."""
import copy
import json
import pickle
import shutil
import unittest
import warnings
from typing import Any

import numpy

import clusterloom
from support import EXAMPLES, command_json, scratch

CRASH = EXAMPLES / "05-node-crash/scenario.json"


def fingerprint(*words: object) -> str:
    return str(command_json("run", *words)["fingerprint"])


class Dictionaries(unittest.TestCase):
    def test_examples_run_as_on_the_command_line(self) -> None:
        for number in ("01", "03", "05", "10", "20", "25", "29", "35"):
            path = next(EXAMPLES.glob(f"{number}-*/scenario.json"))
            with self.subTest(path.parent.name):
                self.assertEqual(clusterloom.run(clusterloom.read(path)).fingerprint, fingerprint(path))

    def test_changes_are_the_options_of_the_command_line(self) -> None:
        run = clusterloom.run("montage[images=6]", "fifo", platform="star[nodes=3]", network="max-min", seed=7,
                              set={"platform.cores": 2}, fail=["n1 crashes at 5 s"])
        self.assertEqual(run.fingerprint, fingerprint("montage[images=6]", "--scheduler=fifo", "--platform=star[nodes=3]",
                                                      "--network=max-min", "--seed=7", "--set=platform.cores=2",
                                                      "--fail=n1 crashes at 5 s"))

    def test_a_setting_leaves_a_platform_that_was_named(self) -> None:
        named = clusterloom.read("stencil")["platform"]
        with self.assertRaisesRegex(clusterloom.Error, "do not fit"):
            clusterloom.run("stencil", platform=named, set={"workload.ranks": 64})
        with self.assertRaisesRegex(clusterloom.Error, "do not fit"):
            clusterloom.run({"workload": "stencil", "platform": named}, set={"workload.ranks": 64})
        self.assertEqual(clusterloom.run("stencil", set={"workload.ranks": 8}).fingerprint,
                         fingerprint("stencil", "--set=workload.ranks=8"))

    def test_a_seed_may_be_a_setting(self) -> None:
        self.assertEqual(clusterloom.run(clusterloom.read("layered"), set={"seed": 5}).fingerprint,
                         fingerprint("layered", "--seed=5"))

    def test_none_removes_a_key(self) -> None:
        whole = command_json("run", CRASH, "--set=failures=null")["fingerprint"]
        self.assertEqual(clusterloom.run(CRASH, failures=None).fingerprint, whole)
        self.assertEqual(list(clusterloom.sweep(CRASH, failures=None)["fingerprint"]), [whole])

    def test_a_table_that_was_changed_is_not_the_runs(self) -> None:
        run = clusterloom.run("chain")
        run.tasks.pop("finish")
        self.assertIn("finish", run.tasks)

    def test_a_job_brings_its_system(self) -> None:
        self.assertEqual(clusterloom.run("labelling[items=20]").fingerprint, fingerprint("labelling[items=20]"))

    def test_one_is_built_from_numpy(self) -> None:
        work = numpy.array([2e9, 3e9], dtype=numpy.float32)
        scenario = {"workload": {"tasks": [{"id": "a", "work": work[0]}, {"id": "b", "work": work[1]}],
                                 "edges": [{"from": "a", "to": "b", "bytes": numpy.int64(0)}]},
                    "platform": "star[nodes=2,speed=1Gf]", "seed": numpy.int32(3)}
        self.assertAlmostEqual(clusterloom.run(scenario).makespan, 5)

    def test_copies_keep_the_folder(self) -> None:
        scenario = clusterloom.read(EXAMPLES / "10-write-your-own/scenario.json")
        for other in (scenario.copy(), scenario | {}, copy.deepcopy(scenario), pickle.loads(pickle.dumps(scenario))):
            other["scheduler"] = "locality.lua"
            self.assertGreater(clusterloom.run(other).makespan, 0)

    def test_a_saved_one_finds_its_files_from_another_folder(self) -> None:
        scenario = clusterloom.read(EXAMPLES / "10-write-your-own/scenario.json") | {"scheduler": "locality.lua", "seed": 9}
        path = scratch(self) / "saved.json"
        scenario.save(path)
        self.assertEqual(json.loads(path.read_text())["seed"], 9)
        self.assertEqual(clusterloom.run(scenario).fingerprint, fingerprint(path))

    def test_a_file_that_changed_is_read_again(self) -> None:
        folder = scratch(self)
        scenario = {"workload": {"file": folder / "tasks.csv"}, "platform": "star[nodes=1]"}
        for seconds in (5, 50):
            (folder / "tasks.csv").write_text(f"id,runtime\na,{seconds}\n")
            with warnings.catch_warnings():
                warnings.simplefilter("ignore", clusterloom.ResultWarning)
                self.assertAlmostEqual(clusterloom.run(scenario).makespan, seconds)

    def test_a_seed_does_not_stay_for_the_next_run(self) -> None:
        prints = [clusterloom.run("layered", seed=seed).fingerprint for seed in (None, 2, None)]
        self.assertEqual(prints, [fingerprint("layered"), fingerprint("layered", "--seed=2"), prints[0]])


class Errors(unittest.TestCase):
    def error(self, scenario: Any, **changes: Any) -> clusterloom.Error:
        with self.assertRaises(clusterloom.Error) as raised:
            clusterloom.run(scenario, **changes)
        return raised.exception

    def test_a_broken_file_is_named_with_its_line(self) -> None:
        path = scratch(self) / "场景 1.json"
        path.write_text('{"clusterloom": 1,\n "seed": }')
        error = self.error(path)
        self.assertEqual((error.file, error.place[:2]), (str(path), "2:"))
        self.assertEqual(str(pickle.loads(pickle.dumps(error))), f"{path}:{error.place}: {error.cause}")

    def test_a_dictionary_names_its_file_until_it_is_changed(self) -> None:
        path = scratch(self) / "wrong.json"
        shutil.copy(CRASH, path)
        path.write_text(path.read_text().replace('"node": "n', '"node": "m'))
        scenario = clusterloom.read(path)
        self.assertEqual(self.error(scenario).file, str(path))
        self.assertEqual(self.error(scenario | {"name": "mine"}).file, "")

    def test_keys_and_values_are_named(self) -> None:
        cases: list[tuple[Any, dict[str, Any], str]] = [
            ("missing.json", {}, "missing.json"),
            ("cholesky", {"scheduler": "hefft"}, "scheduler: .*heft"),
            ("cholesky", {"platfrom": "star"}, "platform"),
            ({"retry": {"attempts": "many"}}, {}, "retry.attempts"),
            ({"until": float("nan")}, {}, "^until"),
            ("cholesky", {"fail": ["n1 explodes now", "n2 crashes at 3 s"]}, "explodes"),
            ("cholesky", {"nodes": 4}, "cluster.nodes"),
            ("cholesky", {"seed": -1}, "^seed"),
            ("cholesky", {"set": {"platform.nodez": 3}}, "nodes"),
            ("cholesky", {"scheduler": "own:gone"}, "runs only there"),
        ]
        for scenario, changes, words in cases:
            with self.subTest(words):
                self.assertRegex(str(self.error(scenario, **changes)), words)

    def test_a_run_that_does_not_finish_warns_at_the_caller(self) -> None:
        with self.assertWarnsRegex(clusterloom.ResultWarning, "did not finish") as warned:
            clusterloom.run("chain", until="1 ms")
        self.assertEqual(warned.filename, __file__)
