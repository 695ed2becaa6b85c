"""Measures the peak of stored bytes that real Dask reaches on the workload anomaly, with and without queuing.

    python3 tests/bench/dask_anomaly.py

It needs the package distributed, and takes a minute. Four workers of two threads live in this process. Tasks sleep, and their
results only claim a size. The same simulated:

    clusterloom run 'anomaly[load-work=250Mflop,work=500Mflop]'
        --platform 'star[nodes=4,cores=2,bandwidth=1000Gbps]' --system dask
"""

import asyncio
import importlib
import logging
import time
from typing import Any

CHUNK = 128_000_000  # B
SLICE = 1_000_000  # B
ROWS = 24
COLUMNS = 8


class Claim:
    """A result that says it is large."""

    def __init__(self, size: int) -> None:
        self.size = size

    def __sizeof__(self) -> int:
        return self.size


def step(seconds: float, size: int, *_inputs: Any) -> Claim:
    """One task."""
    time.sleep(seconds)
    return Claim(size)


def graph() -> dict[Any, Any]:
    """What core/features/schedulers/anomaly.cpp builds."""
    tasks: dict[Any, Any] = {}
    for column in range(COLUMNS):
        for row in range(ROWS):
            tasks["load", column, row] = (step, 0.25, CHUNK)
            tasks["partial", column, row] = (step, 0.125, SLICE, ("load", column, row))
            tasks["anomaly", column, row] = (step, 0.5, SLICE, ("load", column, row), ("mean", column))
        tasks["mean", column] = (step, 0.125, SLICE, [("partial", column, row) for row in range(ROWS)])
        tasks["total", column] = (step, 0.125, SLICE, [("anomaly", column, row) for row in range(ROWS)])
    return tasks


async def peak_bytes(distributed: Any) -> int:
    """The most that the scheduler knows to be on all workers, after any of its transitions."""
    local = {"host": "127.0.0.1", "dashboard_address": "127.0.0.1:0"}
    async with distributed.Scheduler(dashboard=False, **local) as scheduler:
        workers = [await distributed.Worker(scheduler.address, nthreads=2, memory_limit=0, **local) for _ in range(4)]
        stored = [0]
        plugin = distributed.SchedulerPlugin()
        plugin.transition = lambda *_, **__: stored.append(sum(worker.nbytes for worker in scheduler.workers.values()))
        scheduler.add_plugin(plugin)
        async with distributed.Client(scheduler.address, asynchronous=True) as client:
            await client.gather(client.get(graph(), [("total", column) for column in range(COLUMNS)], sync=False))
        for worker in workers:
            await worker.close()
    return max(stored)


def main() -> None:
    """Prints one line a setting."""
    logging.disable(logging.CRITICAL)
    dask = importlib.import_module("dask")
    distributed = importlib.import_module("distributed")
    for saturation in (1.1, float("inf")):
        config = {"distributed.scheduler.worker-saturation": saturation, "distributed.worker.profile.enabled": False}
        with dask.config.set(config):
            print(f"saturation {saturation}: {asyncio.run(peak_bytes(distributed)) / 1e9:.2f} GB")


if __name__ == "__main__":
    main()
