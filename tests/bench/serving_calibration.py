"""Calibrates on published measurements at one load, and predicts those of the same setup at the same and at other loads.

    python3 tests/bench/serving_calibration.py PROGRAM POINTS

POINTS is a file of serving_points.py. Those with 4, 16 or 64 users serve as benchmarks, and are applied in full.
"""

import json
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from serving_points import simulate, spec

LATENCIES = {"tpotMs": "time per token", "ttftMs": "first token"}
WORSE = 0.02  # the least growth of an error that counts


def constants_of(program: Path, point: Any, model: Any) -> dict[str, float]:
    """Those that a plan fits to the summary of the point's run."""
    tokens = point["count"] * (1 + point["shortest"]) / 2
    summary = {"backend": "vllm", "completed": point["count"], "request_rate": "inf", "max_concurrency": point["concurrency"],
               "total_input_tokens": round(tokens * point["prompt"]), "total_output_tokens": round(tokens * point["output"]),
               "mean_ttft_ms": point["measured"]["ttftMs"], "mean_tpot_ms": point["measured"]["tpotMs"]}
    system = {key: value for key, value in point["system"].items() if key != "replicas"}
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "config.json").write_text(json.dumps(model), encoding="utf-8")
        Path(folder, "result.json").write_text(json.dumps(summary), encoding="utf-8")
        done = subprocess.run([program, "plan", "config.json", "--quantization", point["quantization"], "--concurrency=1",
                               "--output-tokens=8", "--benchmark=result.json", f"--platform=gpu-cluster[gpu={point['gpu']}]",
                               "--system", spec("serving", system), "--goal=meanTpot < 10 s", "--json"],
                              cwd=folder, capture_output=True, text=True, check=True)
    return {each["name"]: each["value"] for each in json.loads(done.stdout)["fit"]["constants"]}


def setup_of(point: Any) -> list[Any]:
    return [point[key] for key in ("source", "model", "quantization", "gpu", "system", "prompt", "output")]


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    program, data = Path(sys.argv[1]).resolve(), json.loads(Path(sys.argv[2]).read_text(encoding="utf-8"))
    points = [point for point in data["points"] if point["concurrency"] and LATENCIES.keys() <= point["measured"].keys()]
    unfitted = {point["name"]: simulate(program, point, data["models"][point["model"]]) for point in points}
    errors: dict[float, list[dict[str, tuple[float, float]]]] = {}
    for benchmark in (point for point in points if point["concurrency"] in (4, 16, 64)):
        model = data["models"][benchmark["model"]]
        constants = constants_of(program, benchmark, model)
        for point in (point for point in points if setup_of(point) == setup_of(benchmark)):
            before, after, real = unfitted[point["name"]], simulate(program, point, model, **constants), point["measured"]
            ratio = point["concurrency"] / benchmark["concurrency"]
            errors.setdefault(max(ratio, 1 / ratio), []).append(
                {name: (abs(before[name] / real[name] - 1), abs(after[name] / real[name] - 1)) for name in LATENCIES})
    print("Median errors in % without and with the calibration, and the predictions that it makes worse.\n")
    print(f"| factor between the loads | predictions | {' | '.join(LATENCIES.values())} |\n" + "| --- " * 4 + "|")
    for factor, results in sorted(errors.items()):
        cells = []
        for name in LATENCIES:
            without, fitted = (100 * statistics.median(result[name][side] for result in results) for side in (0, 1))
            worse = sum(result[name][1] > result[name][0] + WORSE for result in results)
            cells.append(f"{without:.0f}, {fitted:.0f}; {worse} worse")
        print(f"| {factor:g} | {len(results)} | {' | '.join(cells)} |")


if __name__ == "__main__":
    main()
