"""The cases of collectives, each by a simulation under the system mpi."""

from __future__ import annotations

import csv
import os
import statistics
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from system_cases import Case, Program

SHARED = Path(os.environ.get("LOOM_SHARED", Path(__file__).resolve().parents[3] / "shared"))
A100_ROWS = SHARED / "cases/gpu/allreduce-a100-dgx.csv"
VIDUR = os.environ.get("LOOM_VIDUR")  # a checkout of microsoft/vidur, for the measurements on H100
LEAST_PREDICTED_BYTES = 32e6  # below it NCCL changes its protocol
Measurement = tuple[int, float, float]  # GPUs of one server, bytes, seconds


def collective(program: Program, job: str, platform: str, system: str = "") -> Any:
    return program.run(f"collective[{job}]", "--system", f"mpi[{system}]", "--platform", platform, "--record", "none")


def star_and_racks(kind: str, algorithm: str) -> Callable[[Program, Case], list[object]]:
    def values(program: Program, setup: Case) -> list[object]:
        ports = f"bandwidth={setup['host_Bps']},latency={setup['alpha_s'] / 2}"

        def seconds(ranks: int) -> list[float]:
            platforms = [f"star[{ports},nodes={ranks}]",
                         *(f"two-tier[{ports},uplinkLatency=0,racks=2,nodes={ranks // 2},oversubscription={ratio}]"
                           for ratio in (2, 4))]
            job = f"kind={kind},algorithm={algorithm},bytes={setup['bytes']},ranks={ranks}"
            return [collective(program, job, platform)["makespan"] for platform in platforms]

        return [seconds(ranks) for ranks in (8, 12, 16)]

    return values


def bus_factors(program: Program, setup: Case) -> list[object]:
    def factors(*kinds: str) -> object:
        """Those of the kinds, if they agree."""
        found = set()
        for kind in kinds:
            runs = [collective(program, f"kind={kind},ranks={n}", f"star[nodes={n}]")["system"]["figures"] for n in setup["n"]]
            found.add(tuple(round(run["busBandwidth"] / run["algorithmBandwidth"], 9) for run in runs))
        return list(found.pop()) if len(found) == 1 else sorted(found)

    return [factors("all-reduce"), factors("reduce-scatter", "all-gather", "all-to-all"), factors("broadcast", "reduce")]


def measurements(path: Path, gpus: str, gpus_per_server: str, size: str, milliseconds: str) -> list[Measurement]:
    """The all-reduces within one server. The other arguments are names of columns."""
    with path.open(encoding="utf-8") as file:
        return [(int(row[gpus]), float(row[size]), float(row[milliseconds]) / 1000)
                for row in csv.DictReader(file) if row[gpus] == row[gpus_per_server]]


def ring_errors(program: Program, gpu: str, rows: list[Measurement], gpus: int) -> list[float]:
    """Relative errors of a ring on the GPUs of one server. Its start and bandwidth come from two rows of two GPUs."""
    pairs = [(size, seconds) for count, size, seconds in rows if count == 2]
    (small, small_seconds), (large, large_seconds) = min(pairs, key=lambda pair: abs(pair[0] - 16e6)), max(pairs)
    rate = (large - small) / (large_seconds - small_seconds)
    platform = f"gpu-cluster[servers=1,gpu={gpu},inside={rate},insideLatency=0]"
    system = f"library=nccl,start={large_seconds - large / rate}"
    return [collective(program, f"kind=all-reduce,bytes={size},ranks={gpus}", platform, system)["makespan"] / seconds - 1
            for count, size, seconds in rows if count == gpus and size > LEAST_PREDICTED_BYTES]


def a100_errors(program: Program, gpus: int) -> list[float]:
    return ring_errors(program, "a100", measurements(A100_ROWS, "gpus", "gpus_per_node", "bytes", "median_ms"), gpus)


def h100_errors(program: Program, vidur: str, gpus: int) -> list[float]:
    path = Path(vidur, "data/profiling/network/h100_dgx/all_reduce.csv")
    rows = measurements(path, "num_workers", "devices_per_node", "size", "time_stats.all_reduce.median")
    return ring_errors(program, "h100", rows, gpus)


def worst_a100_error(program: Program, _: Case) -> list[object]:
    return [max(a100_errors(program, 4) + a100_errors(program, 8), key=abs)]


def mean_errors(program: Program, _: Case) -> list[object]:
    def mean(errors: list[float]) -> float:
        return statistics.geometric_mean(abs(error) for error in errors)

    return [mean(h100_errors(program, VIDUR, 8)) if VIDUR else None, mean(a100_errors(program, 4))]


def two_levels(program: Program, setup: Case) -> list[object]:
    def seconds(algorithm: str, servers: int) -> float:
        platform = (f"gpu-cluster[servers={servers},gpus={setup['gpus_a_server']},inside={setup['inside_Bps']},"
                    f"port={setup['between_Bps_a_gpu']},insideLatency={setup['latency']},latency={setup['latency']}]")
        return float(collective(program, f"kind=all-reduce,algorithm={algorithm},bytes={setup['bytes']}", platform)["makespan"])

    return [[seconds(algorithm, servers) for servers in setup["servers"]] for algorithm in ("hierarchical", "ring")]


BY_ID: dict[str, Callable[[Program, Case], list[object]]] = {
    "MPI-1": star_and_racks("broadcast", "flat"), "MPI-2": star_and_racks("broadcast", "binomial"),
    "MPI-3": star_and_racks("all-reduce", "ring"), "MPI-4": star_and_racks("all-gather", "ring"),
    "MPI-5": star_and_racks("all-reduce", "recursive-doubling"), "MPI-9": bus_factors, "MPI-10": worst_a100_error,
    "MPI-12": mean_errors, "GT-9": two_levels,
}
