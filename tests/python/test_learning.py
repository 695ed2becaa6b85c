"""clusterloom.learning against the built-in fifo, closed forms, and Gymnasium where it is installed."""
import importlib.util
import re
import signal
import subprocess
import sys
import threading
import unittest
import warnings
from typing import Any, Callable

import numpy as np

import clusterloom
from clusterloom.learning import Env, Mask, Observation, VectorEnv
from support import EXAMPLES, command_json, scratch

RANDOM = {"workload": "layered[tasks=20,width=5,deps=2]", "platform": "star[nodes=3,heterogeneity=uniform]"}
# a takes 2 s on n0 and 1 s on n1, b twice that, and c reads 100 MB of a, which take 1 s between the nodes.
SMALL = {"workload": {"tasks": [{"id": "a", "work": 2e9}, {"id": "b", "work": 4e9, "priority": 3}, {"id": "c", "work": 2e9}],
                      "edges": [{"from": "a", "to": "c", "bytes": 1e8}]},
         "platform": "full[nodes=2,speeds=1Gf;2Gf,bandwidth=100MBps,latency=0]"}
HARD: list[dict[str, Any]] = [
    {"fail": "n1 crashes at 2 s"},
    {"failures": {"taskErrors": [{"chance": 0.1}]}, "retry": {"attempts": 20}},
    {"viewDelay": "0.3 s", "fail": "n0 crashes at 2 s"},
    {"information": "blind"},
    {"workload": "jobs[tasks=25,load=3,capacity=8]", "platform": "star[nodes=2,cores=8]"},
    {"workload": "layered[tasks=12,width=4,parts=2]"},
    {"platform": "star[nodes=3,cores=2,memory=4GB]", "workload": {"tasks": [
        {"id": f"t{i}", "work": 1e9 * (1 + i % 4), "cores": 1 + i % 2, "memory": 1e9 * (i % 4),
         **({"together": f"g{i // 6}"} if i % 3 == 0 else {})} for i in range(18)]}},
    {"workload": None, "workloads": [{"name": "own", "workload": "layered[tasks=12,width=4]"},
                                     {"name": "other", "workload": "layered[tasks=12,width=4]", "scheduler": "fifo"}]},
]


def first(observation: Observation, mask: Mask) -> int:
    return int(mask.argmax())


def last(observation: Observation, mask: Mask) -> int:
    """Waits whenever it may."""
    return int(np.flatnonzero(mask)[-1])


def mixed(observation: Observation, mask: Mask) -> int:
    allowed = np.flatnonzero(mask)
    return int(allowed[int(observation.view(np.uint32).sum()) % len(allowed)])


def play(env: Env, policy: Callable[[Observation, Mask], int], seed: int = 1) -> tuple[clusterloom.Run, float, dict[str, Any]]:
    observation, info = env.reset(seed=seed)
    total = 0.0
    while env.run is None:
        assert observation in env.observation_space
        observation, reward, _, _, info = env.step(policy(observation, env.action_masks()))
        total += reward
    return env.run, total, info


class Episodes(unittest.TestCase):
    def test_the_first_allowed_action_is_fifo_of_the_command_line(self) -> None:
        for name in ("05-node-crash", "09-shared-cores", "15-wide-jobs", "16-backup-copies", "17-growing-graph", "21-the-bill"):
            with self.subTest(name):
                path = EXAMPLES / name / "scenario.json"
                run, total, _ = play(Env(path), first, seed=3)
                self.assertEqual(run.fingerprint, command_json("run", path, "--scheduler", "fifo", "--seed", 3)["fingerprint"])
                self.assertAlmostEqual(total, -run.makespan)

    def test_allowed_actions_finish_hard_scenarios_as_a_scheduler_does(self) -> None:
        for changes in HARD:
            with self.subTest(changes):
                env = Env(RANDOM, window=3, **changes)
                self.assertEqual(play(env, first)[0].fingerprint, clusterloom.run(RANDOM, "fifo", **changes).fingerprint)
                for policy in (last, mixed):
                    run, total, info = play(env, policy)
                    self.assertEqual(info["failure"], "")
                    self.assertAlmostEqual(total, -run.makespan)
                scheduled = clusterloom.run({**RANDOM, "scheduler": env.scheduler(mixed)}, **changes)
                self.assertEqual(scheduled.fingerprint, run.fingerprint)

    def test_features_are_what_they_are_called(self) -> None:
        env = Env(SMALL, window=2)
        start, info = env.reset()
        self.assertEqual((env.slots.tolist(), info["action_mask"].tolist()), ([0, 1], [1, 1, 1, 1, 0]))
        seen = env.features(env.step(1)[0])  # a on n1
        self.assertEqual([seen[name].tolist() for name in ("node_free_cores", "node_free_in", "task_priority", "can_wait")],
                         [[1, 0], [0, 1], [3, 0], 1])
        observation, reward, _, _, info = env.step(env.wait)
        self.assertEqual((reward, info["time"], env.slots.tolist()), (-1, 1, [1, 2]))
        self.assertEqual({name: value.tolist() for name, value in env.features(observation).items()}, {
            "time": 1, "ready": 2, "unplaced": 2, "can_wait": 0, "task_present": [1, 1], "task_rank": [3, 1.5],
            "task_compute": [3, 1.5], "task_cores": [1, 1], "task_memory": [0, 0], "task_children": [0, 0],
            "task_priority": [3, 0], "task_waited": [1, 0], "node_speed": [0.5, 1], "node_cores": [1, 1], "node_up": [1, 1],
            "node_free_cores": [1, 1], "node_free_memory": [1, 1], "node_free_in": [0, 0], "fits": [[1, 1], [1, 1]],
            "fetch": [[0, 0], [1, 0]], "compute": [[4, 2], [2, 1]], "finish": [[4, 2], [3, 1]]})
        self.assertEqual(env.features(start)["task_rank"].tolist(), [4, 3])
        self.assertIn("2  task 2 on node 0, done in 3 s", env.render())

    def test_what_is_kept_is_not_overwritten(self) -> None:
        env = Env(RANDOM)
        env.reset(seed=1)
        kept, copies = [], []
        for step in range(18):
            observation, _, _, _, info = env.step(env.action_masks().argmax())
            self.assertIn(observation, env.observation_space)
            if step % 3:
                kept += [observation[:9], info["action_mask"], env.action_masks()]
                copies += [each.copy() for each in kept[-3:]]
            else:
                observation.resize((2, 2), refcheck=False)
        np.testing.assert_equal(kept, copies)

    def test_waiting_is_summed_over_tasks(self) -> None:
        env = Env("layered[tasks=4,deps=0,min-work=1Gflop,max-work=1Gflop]", platform="star[nodes=1]", reward="waiting")
        self.assertEqual(play(env, first)[1], -(0 + 1 + 2 + 3))

    def test_a_run_that_does_not_finish_is_penalised(self) -> None:
        _, total, info = play(Env(RANDOM, fail=[f"n{node} crashes at 1 s" for node in range(3)]), first)
        self.assertLess(total, -1e9 + 1)
        self.assertNotEqual(info["failure"], "")
        env = Env("chain", until="0.5 s", failure_penalty=7)
        env.reset()
        self.assertEqual(env.step(0)[1:4], (-7, False, True))

    def test_seeds(self) -> None:
        def starts(env: Env, **seed: Any) -> list[bytes]:
            return [env.reset(**seed)[0].tobytes(), env.reset()[0].tobytes(), env.reset()[0].tobytes()]

        expected = starts(Env(RANDOM), seed=5)
        self.assertEqual(len(set(expected)), 3)
        self.assertEqual(starts(Env(RANDOM, seed=5)), expected)
        self.assertEqual(starts(Env(lambda seed: RANDOM), seed=5), expected)
        self.assertEqual(starts(Env(lambda seed: clusterloom.read(RANDOM)), seed=5), expected)

    def test_lists_are_padded_to_the_most_nodes(self) -> None:
        env = Env([SMALL, RANDOM])
        self.assertEqual([env.features(env.reset(seed=seed)[0])["node_up"].tolist() for seed in (0, 1)], [[1, 1, 0], [1, 1, 1]])
        with self.assertRaisesRegex(clusterloom.Error, "nodes=4"):
            env.reset(options={"scenario": "chain"})
        with self.assertRaisesRegex(clusterloom.Error, "nodes=4"):
            clusterloom.run("chain", env.scheduler(first))

    def test_wrong_actions_change_nothing(self) -> None:
        env = Env(SMALL)
        self.assertRaisesRegex(RuntimeError, "reset", env.step, 0)
        env.reset()
        for action, cause in ((env.wait, "nothing is under way"), (4, "slot 2 is empty"), (-1, "0 to 8"), (2**70, "0 to 8")):
            self.assertRaisesRegex(ValueError, cause, env.step, action)
        self.assertRaises(TypeError, env.step, 0.5)
        self.assertEqual(sum(env.step(action)[1] for action in (0, 1, 0)), -4)
        self.assertRaisesRegex(RuntimeError, "reset", env.step, 0)
        self.assertEqual(play(Env(SMALL, forbidden="first"), lambda observation, mask: 7)[1], -4)

    def test_what_has_no_decision_is_refused(self) -> None:
        self.assertRaisesRegex(clusterloom.Error, "system", Env, EXAMPLES / "28-mapreduce/scenario.json")
        self.assertRaisesRegex(clusterloom.Error, "nothing to decide", Env, EXAMPLES / "14-gossip/scenario.json")
        self.assertRaisesRegex(ValueError, "window", Env, SMALL, window=0)

    def test_an_episode_moves_between_threads(self) -> None:
        env = Env(RANDOM)
        env.reset(seed=1)
        while env.run is None:
            thread = threading.Thread(target=env.step, args=(env.action_masks().argmax(),))
            thread.start()
            thread.join()
        self.assertEqual(env.run.fingerprint, clusterloom.run(RANDOM, "fifo").fingerprint)

    def test_a_signal_ends_a_long_step(self) -> None:
        def interrupt(*_: object) -> None:
            self.assertRaisesRegex(RuntimeError, "middle of a step", env.action_masks)
            raise KeyboardInterrupt

        env = Env("chain[tasks=1,work=1e18]", failures={"random": [{"nodes": "n3", "mttf": "1 s", "mttr": "1 s"}]}, record="none")
        env.reset()
        self.addCleanup(signal.signal, signal.SIGVTALRM, signal.signal(signal.SIGVTALRM, interrupt))
        signal.setitimer(signal.ITIMER_VIRTUAL, 0.1)  # The timer counts processor time, so it cannot expire before the step.
        self.assertRaises(KeyboardInterrupt, env.step, 0)
        self.assertRaisesRegex(RuntimeError, "reset", env.step, 0)
        self.assertEqual(env.reset()[1]["time"], 0)


class Vectors(unittest.TestCase):
    def test_rows_are_environments_of_their_own(self) -> None:
        envs, singles = VectorEnv(RANDOM, 2), [Env(RANDOM), Env(RANDOM)]
        observations, _ = envs.reset(seed=7)
        np.testing.assert_equal(list(observations), [env.reset(seed=7 + row)[0] for row, env in enumerate(singles)])
        for _ in range(70):
            actions = [mixed(*row) for row in zip(observations, envs.action_masks())]
            if singles[1].run is None:
                self.assertRaisesRegex(ValueError, "environment 1", envs.step, [actions[0], -1])
            observations, rewards, terminated, _, _ = envs.step(actions)
            expected = [(env.reset()[0], 0.0, False) if env.run else env.step(action)[:3]
                        for env, action in zip(singles, actions)]
            np.testing.assert_equal(list(zip(observations, rewards, terminated)), expected)
        self.assertNotIn(None, envs.runs)

    def test_other_modes_of_autoreset(self) -> None:
        envs = VectorEnv("chain[tasks=1]", 2, autoreset_mode="SameStep")
        start, _ = envs.reset()
        observations, rewards, terminated, _, info = envs.step([0, 1])
        np.testing.assert_array_equal(observations, start)
        self.assertEqual((rewards.tolist(), terminated.all(), info["final_info"]["makespan"].tolist()), ([-1, -1], True, [1, 1]))
        envs = VectorEnv("chain[tasks=1]", 2, autoreset_mode="Disabled")
        envs.reset()
        envs.step([0, 0])
        envs.reset(options={"reset_mask": np.array([False, True])})
        self.assertEqual(envs.step([0, 0])[1].tolist(), [0, -1])

    def test_spaces(self) -> None:
        envs = VectorEnv(RANDOM, 2)
        observations, info = envs.reset()
        self.assertIn(observations, envs.observation_space)
        self.assertNotIn(observations, envs.single_observation_space)
        self.assertNotIn(envs.wait + 1, envs.single_action_space)
        for _ in range(30):
            actions = envs.action_space.sample(tuple(info["action_mask"]))
            self.assertIn(actions, envs.action_space)
            info = envs.step(actions)[4]


@unittest.skipUnless(importlib.util.find_spec("gymnasium"), "Gymnasium is not installed")
class WithGymnasium(unittest.TestCase):
    def test_its_checker_has_nothing_to_say(self) -> None:
        gymnasium: Any = importlib.import_module("gymnasium")
        env = gymnasium.make("Clusterloom-v0", scenario=RANDOM, forbidden="first")
        with warnings.catch_warnings():
            warnings.simplefilter("error")
            importlib.import_module("gymnasium.utils.env_checker").check_env(env.unwrapped)

    def test_its_vectors_and_wrappers_give_the_same(self) -> None:
        gymnasium: Any = importlib.import_module("gymnasium")
        histories = []
        for mode in ("vector_entry_point", "sync", "async"):
            envs = gymnasium.make_vec("Clusterloom-v0", 2, mode, scenario=RANDOM, forbidden="first")
            envs = gymnasium.wrappers.vector.NormalizeObservation(gymnasium.wrappers.vector.RecordEpisodeStatistics(envs))
            envs.reset(seed=1)
            envs.action_space.seed(1)
            steps = [envs.step(envs.action_space.sample()) for _ in range(50)]
            histories.append([(step[0].tolist(), step[1].tolist(), sorted(step[4])) for step in steps])
            envs.close()
        self.assertEqual(histories[1:], histories[:1] * 2)


class Example(unittest.TestCase):
    def test_the_policy_starts_as_fifo_and_beats_it_on_unseen_graphs(self) -> None:
        curve = scratch(self) / "curve.csv"
        printed = subprocess.check_output([sys.executable, EXAMPLES / "41-learn-to-schedule/train.py", "--quick", "--csv", curve],
                                          text=True)
        start = np.genfromtxt(curve, delimiter=",", names=True)[0]
        self.assertAlmostEqual(start["makespan"], start["fifo"])
        self.assertGreater(float(re.findall(r"ahead of fifo .* interval (\S+)", printed)[0]), 0)
        self.assertIn("heft is ahead of the policy by", printed)
