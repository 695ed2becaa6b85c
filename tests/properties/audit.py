#!/usr/bin/env python3
"""Asks Clusterloom ordinary questions, and holds each answer against laws that are computed here from the inputs alone.

After a violation the inputs stay in a temporary folder, so that each printed command repeats it. A refusal breaks no
law, but at most one question in fifty may be refused.
  load     a size that meets the goal is loaded to at most 100 %, and so is its storage link
  bound    no time beats work/cores, the longest chain, a replay or Erlang's formula; no cost differs from nodes x time x price
  room     no purchase beyond the size at which nothing would wait
  beaten   no size that is listed, or that `run` gives nearby, is both cheaper and no slower
  budget   twice the size that is "the fastest within a budget" is not both faster and within it
  least    no size that meets the goal is 3 % cheaper (for tests and pods: smaller), and no possible goal is denied
  surplus  no size that meets the goal within 1 % of the lowest cost is smaller by a fifth and by two nodes
  order    more demand or a tighter goal never gets a smaller cluster
  same     other units or shuffled rows get the same answer
  option   an accepted option changes the output or is named in a warning
  agree    run, analyze, compare, plan and the record agree at today's size
  winner   the scheduler that is named first is the best in the metric's real direction

Plans for services follow the other questions, one for every twelve. Their load counts the workers and the pool.
Twice as many purchases come last. Their offers, dates and budgets are held against a replay of all mixes.
"""
import argparse
import itertools
import json
import math
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Iterator, Optional

from audit_purchases import check_purchase
from audit_services import Service, service
from audit_works import KINDS, Args, Json, Product, Work, erlang_p99, sampled_inputs, twisted

Faults = Iterator[tuple[str, str, list[Args]]]  # the law, what is wrong, and the commands that show it
OPTIONS = [
    "--setup 1h",
    "--speedup *=2",
    "--fail '2 nodes crash at 1 s'",
    "--assume growth=3%",
    "--assume demand=1.5",
    "--cores 3",
    "--prices example:cloud",
    "--price '0.7 EUR'",
    "--set cluster.speed=2Gf",
]  # each changes what any of the works takes or costs
GAINS = ["utilisation", "throughput", "speedup"]  # more is better; of the other metrics, less


def differs(one: float, other: Optional[float], share: float = 0.01) -> bool:
    return other is not None and abs(one - other) > share * max(one, other)


def check_option(product: Product, args: Args, answer: Json, rng: Random) -> Faults:
    option = rng.choice([words for words in map(shlex.split, OPTIONS) if words[0] not in args])
    one, two = (re.sub(r'"command": "(\\.|[^"\\])*"', "", json.dumps(each)) for each in (answer, product.ask(args + option)))
    if one == two and re.findall(r"\w+", option[option[0] in ("--assume", "--set")])[0] not in product.warnings:
        yield "option", f"{shlex.join(option)} changes nothing, without a word", [args + option]


def check_rivals(product: Product, work: Work, args: Args, plan: Json, key: str) -> Faults:
    own, limit = plan["answer"], plan["goals"][0]["limit"]
    size, time, cost, cheapest = own["nodes"], own["time"] or 0, own[key], "cost" in plan["minimise"].lower()
    rivals = {
        cell["nodes"]: (cell[key], cell["time"] or 0)
        for cell in plan["cells"]
        if cell["enough"] and cell["share"] >= own["share"]
    }
    if work.metric == "makespan" and not plan["random"]:
        fewest = next(nodes for nodes in itertools.count(1) if nodes >= size or work.floor(nodes) <= limit)
        for nodes in {size - 2, size - 1, size + 1, size + 2, fewest, fewest + 1} - {
            -1,
            0,
            *(cell["nodes"] for cell in plan["cells"]),
        }:
            run = product.ask([*shlex.split(own["command"])[1:], "--set", f"cluster.nodes={nodes}", "--metric", "makespan"])
            rivals |= {nodes: (cost * nodes * took / size / time, took) for took in run.values() if took and took <= limit}
    elif work.exact:
        rivals |= {
            n: (cost * n / size, work.exact(n))
            for n in range(1, size)
            if work.exact(n) <= (0.5 if plan["random"] else 0.98) * limit
        }
    # Of three sizes that are 0.8 % apart, the cheapest beats the dearest. So only a size near the lowest cost makes a surplus.
    lowest = min([cost, *(bill for bill, _ in rivals.values())])
    found = {
        law: nodes
        for nodes, (bill, took) in sorted(rivals.items(), reverse=True)
        for law, applies in {
            "beaten": cheapest and bill < (0.97 if plan["random"] else 0.99) * cost and took <= time,
            "least": bill < 0.97 * cost and took > time if cheapest else nodes < size,
            "surplus": cheapest and nodes <= min(0.8 * size, size - 2) and not differs(bill, lowest),
        }.items()
        if applies
    }
    for law, nodes in found.items():
        yield law, "{} nodes (cost {:.4g}, {:g} s) against {} ({:.4g}, {:g} s)".format(size, cost, time, nodes, *rivals[nodes]), [
            args
        ]
    if work.price and work.metric == "makespan":  # the converse question: what is fastest within a budget?
        budget = ["plan", *work.given, "--goal", f"cost <= {1.1 * cost:.4g} EUR", "--minimise", "end", "--no-assumptions"]
        if (reply := product.ask(budget)).get("met"):
            nodes, promised = 2 * reply["answer"]["nodes"], reply["answer"]["objective"]
            again = [*shlex.split(reply["answer"]["command"])[1:], "--set", f"cluster.nodes={nodes}", "--metric", "makespan"]
            if (
                took := product.ask(again).get("makespan", math.inf)
            ) < 0.9 * promised and nodes * took / 3600 * work.price < 1.09 * cost:
                yield "budget", f"the fastest takes {promised:g} s, but {nodes} nodes fit the budget and take {took:g} s", [
                    budget,
                    again,
                ]


def check_plan(product: Product, work: Work, rng: Random) -> Faults:
    def question(given: Args, limit: float, unit: str = "s") -> Args:
        return [
            "plan",
            *given,
            *(["--goal", f"{work.metric} <= {limit:.17g} {unit}"] if limit else []),
            "--runs",
            "12",
            "--no-assumptions",
        ]

    if not (plan := product.ask(args := question(work.given, work.limit))):
        return
    own, limit, key = plan["answer"], plan["goals"][0]["limit"], "monthlyCost" if "monthlyCost" in plan["answer"] else "cost"
    size, time, alive = own["nodes"], own["time"] or 0, max(work.alive(own["nodes"]), 0.1)
    for now in (
        cell["time"] or 0 for cell in plan["cells"] if cell["nodes"] == work.today and differs(cell["time"] or 0, work.record)
    ):
        yield "agree", f"{now:g} s on today's size, but {work.record:g} s were recorded", [args]
    if not plan["met"]:
        if work.best <= 0.99 * limit:
            yield "least", f"denies a goal of {limit:g} s, although {work.best:g} s are possible", [args]
        return
    if alive < work.load or time < work.transfer:
        yield "load", f"{size} nodes meet the goal at a load of {max(work.load / alive, work.transfer / (time or 1)):.1%}", [args]
    elif time < work.least(size) or (work.exact and work.exact(size) > (1.25 * limit if plan["random"] else 1.01 * time)):
        truth = work.exact(size) if work.exact else work.least(size)
        yield "bound", f"{size} nodes promise {time:g} s, but take {truth:g} s or more", [args]
    if work.price and differs(own[key], size * work.price * (730 if key == "monthlyCost" else time / 3600)):
        yield "bound", f"{size} nodes cannot cost {own[key]:g}", [args]
    if size > work.room:
        yield "room", f"{size} nodes, although nothing would wait on {work.room:g}", [args]
    yield from check_option(product, args, plan, rng)
    yield from check_rivals(product, work, args, plan, key)
    harder = [("order", question(work.given, 0.8 * limit)), ("order", question(work.more, limit))] if work.metric else []
    for law, other in [("same", question(work.twin, work.limit / 60, "min")), *harder]:
        if then := product.ask(other):
            nodes, noise = then["answer"]["nodes"] if then["met"] else math.inf, max(1, 0.1 * size) if plan["random"] else 0
            if nodes < size - noise or (law == "same" and nodes > size + noise):
                yield law, f"{size} nodes become {nodes}", [args, other]


def check_analyze(product: Product, work: Work, rng: Random) -> Faults:
    if not (said := product.ask(args := ["analyze", *work.given])):
        return
    yield from check_option(product, args, said, rng)
    if differs(said["time"], twin := product.ask(["analyze", *work.twin]).get("time"), 0.05):
        yield "same", f"{said['time']:g} s become {twin:g} s", [args, ["analyze", *work.twin]]
    if said["metric"] != "makespan":
        return
    curve = {point["workers"]: point["time"] for point in said["curve"] if said["unit"] != "cores"} | {work.today: said["time"]}
    if short := [nodes for nodes, time in curve.items() if time is not None and time < max(work.least(nodes), work.transfer)]:
        yield "bound", f"{short[0]} workers cannot end after {curve[short[0]]:g} s", [args]
    others = [["run", *work.given], ["plan", *work.given, "--runs", "1", "--no-assumptions"]]
    run, plan, compared = map(product.ask, [*others, ["compare", *work.given, "--schedulers", said["scheduler"]]])
    times = {
        "run": run.get("makespan"),
        "compare": compared.get("rows", [{}])[0].get("makespan"),
        "the record": work.record,
        "plan": next(
            (cell["time"] for cell in plan.get("cells", []) if cell["nodes"] == work.today and not plan["random"]), None
        ),
    }
    if apart := [f"{name} {time:g} s" for name, time in times.items() if differs(said["time"], time)]:
        yield "agree", f"analyze gives {said['time']:g} s, but {', '.join(apart)}", [args, *others]


def check_compare(product: Product, work: Work, rng: Random) -> Faults:
    metric = rng.choice(
        [work.metric, *GAINS, *(["cost", "energy"] if work.metric == "makespan" else ["meanResponse", "maxWait"])]
    )
    given = work.given + {"cost": ["--prices", "example:cloud"], "energy": ["--power", "example:server"]}.get(metric, [])
    if not (said := product.ask(args := ["compare", *given, "--rank-by", metric])):
        return
    yield from check_option(product, args, said, rng)
    if any(row["makespan"] and row["makespan"] < max(work.least(work.today), work.transfer) for row in said["rows"]):
        yield "bound", "a makespan beats the work, the longest chain or the link", [args]
    values = {row["scheduler"]: row[metric] for row in said["rows"] if row.get(metric) is not None}
    if (named := re.split(r"[ ,] ?", said.get("sentence") or "")[0]) not in values:  # all are equal
        return
    if differs(values[named], best := (max if metric in GAINS else min)(values.values()), 0.005):
        yield "winner", f"{named} leads with {values[named]:g}, but another has {best:g}", [args]
    run = product.ask(again := ["run", *given, "--scheduler", named, "--metric", metric]).get(metric)
    if differs(values[named], run) and "--platform" not in product.warnings:
        yield "agree", f"compare gives {values[named]:g}, but run {run:g}", [args, again]


def check_service(product: Product, work: Service) -> Faults:
    if not (plan := product.ask(args := work.question())):
        return
    if not plan["met"]:
        yield "least", f"denies a goal of {work.limit:g} s, although a large service meets it", [args]
        return
    own, held = plan["answer"], work.time + work.query
    size, pool, time = own["nodes"], own.get("workload.pool", work.pool), own["time"]
    capacity = min(size * work.workers / held, pool / work.query if pool else math.inf)  # by Little's law
    if capacity <= work.mean_rate:
        yield "load", f"{size} instances and a pool of {pool} pass {capacity:g} of {work.mean_rate:g} requests a second", [args]
    if time < 0.8 * math.log(100) * max(work.time, work.query):  # a fifth less for chance
        yield "bound", f"{size} instances promise {time:g} s, which the longer step alone exceeds", [args]
    if not pool:
        # Behind a random balancer each instance is M/M/c, and the other balancers do better.
        load = work.spike * work.rate * held
        enough = next(
            n
            for n in itertools.count(math.floor(load / work.workers) + 1)
            if held * erlang_p99(1.001 * load / n, work.workers) <= 0.7 * work.limit
        )
        if size > enough:
            yield "least", f"{size} instances, although {enough} are enough by Erlang's formula", [args]
    run = product.ask(again := shlex.split(own["command"])[1:]).get("system", {})
    figures, said = run.get("figures", {}), run.get("laws", {}).get("capacity", {}).get("value", 0)
    if figures.get("instances") != size or (own["share"] == 1 and figures["p99Latency"] > work.limit):
        yield "agree", f"the run has {figures.get('instances')} instances and {figures.get('p99Latency')} s", [args, again]
    elif differs(capacity, said) or differs(work.mean_rate * work.duration, figures["requests"], 0.15):
        yield "agree", f"the run has {figures['requests']} requests, and passes {said:g} a second", [args, again]
    for law, other in [
        ("same", work.question("ms")),
        ("order", replace(work, limit=0.8 * work.limit).question()),
        ("order", replace(work, rate=1.5 * work.rate).question()),
    ]:
        if then := product.ask(other):
            reply = then["answer"] if then["met"] else {"nodes": math.inf}
            nodes, connections = reply["nodes"], reply.get("workload.pool", work.pool)
            if (nodes, connections) != (size, pool) if law == "same" else nodes < size and connections <= pool:
                yield law, f"{size} instances and a pool of {pool} become {nodes} and {connections}", [args, other]


CHECKS = {"plan": check_plan, "analyze": check_analyze, "compare": check_compare}


def draw_question(rng: Random, product: Product, kind: str) -> tuple[str, str, Faults]:
    """The command, the complication and the faults. The product is not asked until the faults are read."""
    if kind == "service":
        twist = rng.choice(["plain", "pool", "spike", "balancer"])
        return "plan", twist, check_service(product, service(rng, twist))
    if kind == "purchase":
        twist = rng.choice(["offers", "dates", "budget"])
        return "plan", twist, check_purchase(rng, product, twist)
    work = (sampled_inputs if kind == "inputs" else KINDS[kind])(rng, product, kind)
    command = "plan" if kind == "pods" else rng.choice(["plan"] * 4 + ["analyze", "compare"])
    twists = [each for each in work.twists.split() if (command, each) != ("compare", "price")]
    twist = rng.choice(twists) if rng.random() < 0.5 else "plain"
    return command, twist, CHECKS[command](product, twisted(work, twist, product), rng)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=320)
    options = parser.parse_args()
    root, asked, broken, laws = (
        Path(tempfile.mkdtemp(prefix=f"audit-{options.seed}-")),
        Counter[str](),
        Counter[str](),
        Counter[str](),
    )
    refusals, kinds = 0, [*itertools.islice(itertools.cycle(KINDS), options.count), *["service"] * (options.count // 12)]
    kinds += ["purchase"] * (options.count // 6) + ["inputs"] * (options.count // 16)
    for number, kind in enumerate(kinds):
        rng, product = Random(f"{options.seed}/{number}"), Product(str(Path(options.binary).resolve()), root / str(number))
        product.folder.mkdir()
        command, twist, found = draw_question(rng, product, kind)
        try:
            faults = list(found)
        except subprocess.SubprocessError as error:  # a crash, or no end
            faults = [("ends", str(error), [])]
        for law, what, commands in faults:
            print(
                f"{law}: {kind}, {twist}: {what} | cd {product.folder}",
                *(shlex.join(["clusterloom", *each]) for each in commands),
                sep="; ",
            )
        asked.update([kind, command, twist])
        refusals += bool(product.refused)
        broken.update([kind, command, twist, "all"] if faults else [])
        laws.update({law for law, _, _ in faults})
    print("questions that break each law:", ", ".join(f"{law} {count}" for law, count in laws.most_common()) or "none")
    for names in (dict.fromkeys(kinds), CHECKS, sorted(asked.keys() - kinds - CHECKS.keys())):
        print("broken of asked:", ", ".join(f"{name} {broken[name]}/{asked[name]}" for name in names))
    print(f"{len(kinds) - broken['all']} of {len(kinds)} questions hold; {refusals} were refused")
    if not broken:
        shutil.rmtree(root)
    return 1 if broken or refusals > len(kinds) / 50 else 0


if __name__ == "__main__":
    sys.exit(main())
