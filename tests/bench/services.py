#!/usr/bin/env python3
"""Replays measured runs of real services from their inputs, and says how many hold.

usage: services.py BINARY FOLDER [--overhead SECONDS]

FOLDER has runs.json and a table NAME.csv.gz for each run. The outcomes in the tables are never read. A run holds if the mean
and the median latency are within 10 % of the measured ones, p95, p99 and the failed requests within 15 %, and the goodput of
every 5 s within 15 % of the arrival rate. Under a random balancer, a figure holds if it lies between the 5th and the 95th
percentile of 39 seeds.
"""
import argparse
import csv
import gzip
import json
import re
import subprocess
import tempfile
from pathlib import Path

BALANCERS = {"round robin": "round-robin", "least connections": "least-connections", "random": "random",
             "better of two random": "two-choices", "one queue": "one-queue"}
FIGURES = {"mean_ms": ("meanLatency", 1000, 0.10), "p50_ms": ("p50Latency", 1000, 0.10), "p95_ms": ("p95Latency", 1000, 0.15),
           "p99_ms": ("p99Latency", 1000, 0.15), "failed": ("failedRequests", 1, 0.15)}
STEP = re.compile(r"(work|query|backend\d+)_ms")
OTHER_INPUT = re.compile(r"user|think_ms|arrival_s|pause\d+_ms")


def write_inputs(table: Path, overhead_ms: float, out: Path) -> None:
    with gzip.open(table, "rt", newline="") as source, out.open("w", newline="") as target:
        rows = csv.DictReader(source)
        titles = list(rows.fieldnames or [])
        # The arrivals of users are outcomes.
        kept = [title for title in titles
                if (STEP.fullmatch(title) or OTHER_INPUT.fullmatch(title)) and not (title == "arrival_s" and "user" in titles)]
        writer = csv.writer(target)
        writer.writerow(kept)
        for row in rows:
            writer.writerow([f"{float(row[title]) + overhead_ms:.3f}" if STEP.fullmatch(title) else row[title] for title in kept])


def tiers_of(stated):
    steps, later = [{"name": "work"}], []
    if "database" in stated:
        steps.append({"calls": ["query"]})
        later.append({"name": "query", "workers": stated["database"]["pool"], "steps": [{}]})
    if "fan_out" in stated:
        names = [f"backend{number}" for number in range(stated["fan_out"]["backends"])]
        steps.append({"calls": names})
        later += [{"name": name, "workers": stated["fan_out"]["workers"], "steps": [{}]} for name in names]
    limit = {"queue": stated["queue_limit"]} if "queue_limit" in stated else {}
    return [{"name": "web", "workers": stated["workers"], "steps": steps, **limit}, *later]


def scenario_of(stated):
    client = stated.get("client", {})
    system = {"balancer": BALANCERS[stated["balancer"]], "interval": 5, "timeout": client.get("timeout_s", 0),
              "retries": client.get("retries", 0), "backoff": client.get("backoff_caps_s", [0])[0]}
    crashes, slowdowns = [], []
    if crash := stated.get("crash"):
        crashes.append({"node": f"n{crash['instance']}", "at": crash["at_s"]})
        system.update(resend=str(crash["resend"]).lower(), detection=crash["noticed_after_s"])
    if added := stated.get("added"):
        crashes += [{"node": f"n{number}", "at": 0, "repair": added["at_s"]} for number in added["instances"]]
    if slow := stated.get("slow"):
        slowdowns.append({"node": f"n{slow['instance']}", "factor": slow["factor"]})
    duration = {"duration": stated["duration_s"]} if stated["arrivals"]["kind"] == "users" else {}
    return {"clusterloom": 1, "platform": f"star[nodes={stated['instances']}]",
            "system": "service[" + ",".join(f"{key}={value}" for key, value in system.items()) + "]",
            "workload": {"requests": "requests.csv", "tiers": tiers_of(stated), **duration},
            "failures": {"crashes": crashes, "slowdowns": slowdowns}}


def simulate(binary: str, scenario: Path, seed: int, intervals: int) -> dict[str, float]:
    """The figures under the names of runs.json, and the goodput of interval i as "goodput i"."""
    done = subprocess.run([binary, "run", scenario, "--json", "--seed", str(seed)], capture_output=True, text=True)
    if done.returncode != 0:
        raise SystemExit(done.stderr)
    system = json.loads(done.stdout)["system"]
    goodputs = [row["goodput"] for row in system["tables"]["intervals"]] + [0] * intervals
    return {**{name: system["figures"][metric] * scale for name, (metric, scale, _) in FIGURES.items()},
            **{f"goodput {i}": goodputs[i] for i in range(intervals)}}


def misses_of(run, simulated: list[dict[str, float]]) -> list[str]:
    measured, stated = run["measured"], run["configuration"]
    allowed = {name: (measured[name], share * measured[name]) for name, (_, _, share) in FIGURES.items()}
    rate = measured["requests"] / stated["duration_s"]
    allowed.update({f"goodput {i}": (value, 0.15 * rate) for i, value in enumerate(measured["every_5_s"]["goodput_per_s"])})
    misses = []
    for name, (real, tolerance) in allowed.items():
        values = sorted(each[name] for each in simulated)
        if len(values) > 1 and not name.startswith("goodput"):
            holds = values[1] <= real <= values[-2]
        else:
            holds = abs(values[len(values) // 2] - real) <= tolerance
        if not holds:
            misses.append(name)
    return misses


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--overhead", type=float, default=0.001, help="seconds that are added to every step")
    options = parser.parse_args()
    runs = json.loads((options.folder / "runs.json").read_text())
    print(f"{'run':24}" + "".join(f"{name + ' real, simulated':>26}" for name in FIGURES))
    held = 0
    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder) / "scenario.json"
        for name, run in runs.items():
            write_inputs(options.folder / f"{name}.csv.gz", 1000 * options.overhead, scenario.with_name("requests.csv"))
            scenario.write_text(json.dumps(scenario_of(run["configuration"])))
            intervals = len(run["measured"]["every_5_s"]["goodput_per_s"])
            seeds = range(1, 40 if "random" in run["configuration"]["balancer"] else 2)
            simulated = [simulate(options.binary, scenario, seed, intervals) for seed in seeds]
            misses = misses_of(run, simulated)
            held += not misses
            medians = {key: sorted(each[key] for each in simulated)[len(simulated) // 2] for key in FIGURES}
            cells = [f"{run['measured'][key]:.0f}, {medians[key]:.0f}" for key in FIGURES]
            print(f"{name:24}" + "".join(f"{cell:>26}" for cell in cells) + ("  misses " + ", ".join(misses) if misses else ""))
    print(f"{held} of {len(runs)} runs hold")


if __name__ == "__main__":
    main()
