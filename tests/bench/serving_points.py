"""Predicts published measurements of model servers with nothing fitted, and prints the errors by kind of model.

    python3 tests/bench/serving_points.py PROGRAM POINTS... [--each] [--by source]

A file of POINTS has "models", each a config.json, and "points"; see simulate() for their keys. A measurement is in range if it
lies between the runs with the fastest and the slowest steps that are stated. The exit status is 1 if a point is refused.
"""

import argparse
import json
import random
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

METRICS = {"outputTokensPerSecond": "throughput", "ttftMs": "first token", "tpotMs": "time per token"}
RANGE_OF_VERSION_18 = {"fastestSteps": 1 / 1.2, "slowestSteps": 1.2}  # which only its plans stated


def spec(name: str, values: dict[str, Any]) -> str:
    return f"{name}[{','.join(f'{key}={value}' for key, value in values.items())}]"


def gpus_of_replica(point: Any) -> int:
    return int(point["system"]["tensorParallelSize"] * point["system"].get("dataParallelSize", 1))


def simulate(program: Path, point: Any, model: Any, **settings: float) -> Any:
    """The three metrics and the stated range. Lengths are uniform, from the share "shortest" of the stated ones."""
    draw = random.Random(1)
    shortest = {"prompt": point["shortest"], "output": point.get("shortestOutput", point["shortest"])}
    rows = [[round(point[key] * draw.uniform(least, 1)) for key, least in shortest.items()] for _ in range(point["count"])]
    job = {"model": "config.json", "requests": "load.csv", "quantization": point["quantization"]}
    if point["concurrency"]:
        job["concurrency"] = point["concurrency"]
    platform = {"gpu": point["gpu"], "servers": 1, "gpus": gpus_of_replica(point) * point["system"]["replicas"]}
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "config.json").write_text(json.dumps(model), encoding="utf-8")
        lines = "".join(f"0,{prompt},{output}\n" for prompt, output in rows)
        Path(folder, "load.csv").write_text("arrival,prompt_tokens,output_tokens\n" + lines, encoding="utf-8")
        done = subprocess.run([program, "run", spec("llm", job), "--system", spec("serving", point["system"] | settings),
                               "--platform", spec("gpu-cluster", platform | point["platform"]), "--record", "none", "--json"],
                              cwd=folder, capture_output=True, text=True, check=False)
    if not done.stdout:
        raise ValueError(done.stderr.strip())
    run = json.loads(done.stdout)
    figures = run["system"]["figures"]
    if figures["failedRequests"]:
        raise ValueError(f"{figures['failedRequests']} requests are rejected")
    return {"outputTokensPerSecond": figures["outputThroughput"], "ttftMs": 1e3 * figures[point["statistic"] + "Ttft"],
            "tpotMs": 1e3 * figures[point["statistic"] + "Tpot"], "range": run.get("range", RANGE_OF_VERSION_18)}


def judge(program: Path, point: Any, model: Any) -> dict[str, tuple[float, bool]]:
    """By metric, the relative error and whether the range holds."""
    ours = simulate(program, point, model)
    fast, slow = (simulate(program, point, model, slowdown=ours["range"][end]) for end in ("fastestSteps", "slowestSteps"))
    return {name: (ours[name] / real - 1, (fast[name] - real) * (slow[name] - real) <= 0)
            for name, real in point["measured"].items()}


def row(title: str, results: list[dict[str, tuple[float, bool]]]) -> str:
    cells, optimistic = [title], 0
    for name in METRICS:
        errors = [100 * result[name][0] for result in results if name in result]
        optimistic += sum((error > 0) == (name == "outputTokensPerSecond") for error in errors)
        cells.append(f"{statistics.median(map(abs, errors)):.0f} ({round(statistics.median(errors)):+})" if errors else "")
    held = [holds for result in results for _, holds in result.values()]
    return f"| {' | '.join(cells)} | {100 * optimistic / len(held):.0f} % | {sum(held)} of {len(held)} |"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path)
    parser.add_argument("points", type=Path, nargs="+")
    parser.add_argument("--each", action="store_true", help="also print a row for each point")
    parser.add_argument("--by", action="append", default=[], help="also group by this key of the points")
    options = parser.parse_args()
    print("Errors in %: the median size, and in brackets the median with its sign.\n")
    print(f"| points | {' | '.join(METRICS.values())} | too optimistic | in range |\n" + "| --- " * 6 + "|")
    groups: dict[tuple[int, str], list[dict[str, tuple[float, bool]]]] = {}
    refused = 0
    for file in options.points:
        data = json.loads(file.read_text(encoding="utf-8"))
        for point in data["points"]:
            try:
                result = judge(options.program.resolve(), point, data["models"][point["model"]])
            except ValueError as error:
                refused += 1
                print(f"{point['name']} is refused: {error}", file=sys.stderr)
                continue
            split = "" if point["kind"] != "dense" else ", several GPUs" if gpus_of_replica(point) > 1 else ", one GPU"
            keys = options.by + ["name"] * options.each
            for group in enumerate(["all", point["kind"] + split, *(str(point.get(key)) for key in keys)]):
                groups.setdefault(group, []).append(result)
    for (_, title), results in sorted(groups.items()):
        print(row(title, results))
    return 1 if refused else 0


if __name__ == "__main__":
    sys.exit(main())
