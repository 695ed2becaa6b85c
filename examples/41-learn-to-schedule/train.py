#!/usr/bin/env python3
"""Trains a scheduler by evolution strategies, and measures it against fifo and heft on graphs that it has not seen."""
import argparse
import csv
import os
from typing import Iterator, Sequence

import numpy as np
from numpy.typing import NDArray

import clusterloom
from clusterloom.learning import Env, Mask, Observation, VectorEnv

Floats = NDArray[np.float64]

# Every seed draws another graph and other speeds.
SCENARIO = {"workload": "layered[tasks=48,width=8,deps=2,min-work=0.2Gflop,max-work=4Gflop]",
            "platform": "star[nodes=5,heterogeneity=uniform,spread=0.8,bandwidth=1Gbps]"}
WEIGHTS = ("rank", "size", "children", "speed", "rank*speed", "size*speed", "fetch", "wait", "wait*gain", "wait*ready")
WINDOW, NOISE, LEARNING_RATE = 8, 0.3, 0.3
CURVE_SEEDS, TEST_SEEDS = range(1000, 2000), range(1000)  # training draws its seeds from 10,000 on


def choose(weights: Floats, seen: dict[str, Observation], masks: Mask) -> NDArray[np.intp]:
    """For each row the allowed action of the highest score. With weights of 0 that is the first, which is fifo."""
    w = dict(zip(WEIGHTS, weights.T[:, :, None]))
    size = seen["task_compute"] / seen["task_compute"].max(1, keepdims=True).clip(1e-9)
    rank = (seen["task_rank"] - seen["task_rank"].max(1, keepdims=True)) / 4
    speed = seen["node_speed"]
    alone = w["rank"] * rank + w["size"] * size + w["children"] * seen["task_children"] / 4
    with_speed = w["speed"] + w["rank*speed"] * rank + w["size*speed"] * size
    placing = alone[:, :, None] + with_speed[:, :, None] * speed[:, None, :] + w["fetch"][:, :, None] * seen["fetch"] * 4

    # How much sooner the largest task would end on the best busy node than on the best free one.
    finish = seen["node_free_in"] + (seen["task_compute"].max(1) * speed.mean(1))[:, None] / speed.clip(1e-9)
    is_free = seen["node_free_cores"] > 0
    gain = np.tanh((np.where(is_free, finish, 1e9).min(1) - np.where(is_free, 1e9, finish).min(1)) / 2)
    waiting = w["wait"] + w["wait*gain"] * gain[:, None] + w["wait*ready"] * seen["ready"][:, None] / 4
    scores = np.concatenate([placing.reshape(len(masks), -1), waiting], axis=1)
    return np.where(masks, scores, -np.inf).argmax(1)  # type: ignore[no-any-return]


def makespans(envs: VectorEnv, weights: Floats, seeds: Sequence[int]) -> Floats:
    """Plays one episode in each environment, with its row of the weights."""
    observations, _ = envs.reset(seed=seeds)
    returns, ended = np.zeros(envs.num_envs), np.zeros(envs.num_envs, bool)
    while not ended.all():
        observations, rewards, ended, _, _ = envs.step(choose(weights, envs.features(observations), envs.action_masks()))
        returns += rewards
    return -returns


def train(generations: int, pairs: int, graphs: int, seed: int) -> Iterator[Floats]:
    """The weights at first and after each generation, which tries pairs of opposite changes on the same new graphs."""
    random = np.random.default_rng(seed)
    weights = np.zeros(len(WEIGHTS))
    yield weights
    with VectorEnv(SCENARIO, 2 * pairs * graphs, window=WINDOW, record="none", autoreset_mode="Disabled") as envs:
        for generation in range(generations):
            changes = random.standard_normal((pairs, len(WEIGHTS)))
            tried = weights + NOISE * np.concatenate([changes, -changes])
            seeds = random.integers(10_000, 2**32, graphs).tolist() * len(tried)
            costs = np.log(makespans(envs, tried.repeat(graphs, axis=0), seeds)).reshape(2, pairs, graphs).mean(2)
            gains = (costs[1] - costs[0]) / (costs.std() + 1e-9)
            weights = weights + LEARNING_RATE * (1 - generation / generations) * gains @ changes / pairs
            yield weights


def lead(one: Floats, other: Floats) -> str:
    """By how much `one` is shorter than `other` on the same graphs: the mean and its 95 % interval."""
    percent = 100 * (1 - one / other)
    half = 1.96 * percent.std(ddof=1) / np.sqrt(len(percent))
    return (f"{percent.mean():.1f} % (95 % interval {percent.mean() - half:.1f} to {percent.mean() + half:.1f}), "
            f"shorter on {(one < other).sum()} of {len(one)} graphs")


def report(weights: Floats, seeds: Sequence[int]) -> None:
    env = Env(SCENARIO, window=WINDOW)

    def policy(observation: Observation, mask: Mask) -> int:
        return int(choose(weights[None], env.features(observation[None]), mask[None])[0])

    schedulers: list[clusterloom.Scheduler] = ["fifo", env.scheduler(policy), "heft"]
    fifo, learned, heft = (np.array([clusterloom.run(SCENARIO, each, seed=seed).makespan for seed in seeds])
                           for each in schedulers)
    print("\nweights:", ", ".join(f"{name} {weight:.2f}" for name, weight in zip(WEIGHTS, weights)))
    print(f"mean makespan on unseen graphs: fifo {fifo.mean():.2f} s, policy {learned.mean():.2f} s, heft {heft.mean():.2f} s")
    print("the policy is ahead of fifo by", lead(learned, fifo))
    print("heft is ahead of the policy by", lead(heft, learned))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="of the training")
    parser.add_argument("--quick", action="store_true", help="a few small generations and few graphs")
    parser.add_argument("--csv", default=os.devnull, metavar="FILE", help="write the learning curve")
    given = parser.parse_args()
    generations, pairs, graphs, watched, tested = (4, 8, 1, 8, 30) if given.quick else (40, 32, 8, 200, 1000)

    curve_seeds = CURVE_SEEDS[:watched]  # only watched: the last weights are taken, whatever the curve says
    fifo = np.mean([clusterloom.run(SCENARIO, "fifo", seed=seed).makespan for seed in curve_seeds])
    print("generation  episodes  makespan  of fifo's")
    envs = VectorEnv(SCENARIO, watched, window=WINDOW, autoreset_mode="Disabled")
    with envs, open(given.csv, "w", newline="") as file:
        curve = csv.writer(file)
        curve.writerow(["generation", "episodes", "makespan", "fifo"])
        for generation, weights in enumerate(train(generations, pairs, graphs, given.seed)):
            episodes = generation * 2 * pairs * graphs
            mean = makespans(envs, np.tile(weights, (watched, 1)), curve_seeds).mean()
            curve.writerow([generation, episodes, mean, fifo])
            print(f"{generation:10} {episodes:9} {mean:7.2f} s {mean / fifo:8.1%}  {'#' * round(40 * mean / fifo)}", flush=True)
    report(weights, TEST_SEEDS[:tested])


if __name__ == "__main__":
    main()
