"""Times a command or a function on a sample of its inputs. The command line turns the times into a scenario."""
from __future__ import annotations

import inspect
import json
import math
import multiprocessing
import os
import random
import resource
import subprocess
import sys
import tempfile
import time
import traceback
from collections.abc import Callable, Iterable, Sequence
from multiprocessing.connection import Connection, wait
from pathlib import Path
from typing import Any, NamedTuple

from . import _window
from ._errors import Error, warn
from ._scenario import Scenario, read

_USUAL_SAMPLE = 30
_NAMED_FAILURES = 10


class Measurement(NamedTuple):
    """`scenario` is the job of all inputs, for plan() or run(). `report` is what `clusterloom real --command --json` prints."""
    scenario: Scenario
    report: dict[str, Any]

    def __str__(self) -> str:
        failed = f"It failed for {self.report['failed']} of the inputs that ran."
        return "\n".join([self.report["answer"], *[failed] * (self.report["failed"] > 0), *self.report["notes"]])


def _processor_seconds() -> float:
    """Of this process and its ended children."""
    usages = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(each.ru_utime + each.ru_stime for each in usages)


def _seconds_of_others() -> float:
    """A clock of the processor time that other programs take, by proc_stat(5). It stands still where the system does not say."""
    try:
        ticks = [int(each) for each in Path("/proc/stat").read_text().split(maxsplit=9)[1:9]]
    except OSError:
        return 0
    return (sum(ticks[:3]) + ticks[7]) / os.sysconf("SC_CLK_TCK") - _processor_seconds()


def _serve(function: Callable[[Any], object], inputs: Sequence[Any], pipe: Connection) -> None:
    while True:
        item, before, error = pipe.recv(), _processor_seconds(), ""
        try:
            result = function(inputs[item])
            if inspect.iscoroutine(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
                raise TypeError("the function yields or awaits, so its body has not run; call it from a plain function")
        except (Exception, SystemExit):
            error = traceback.format_exc().strip().splitlines()[-1]
        peak = max(resource.getrusage(who).ru_maxrss for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
        pipe.send({"processor": _processor_seconds() - before, "memory": peak * (1 if sys.platform == "darwin" else 1024),
                   "failed": bool(error), "error": error})


class _Workers:
    """Forked processes: threads would wait for the interpreter's lock, and a fork needs nothing to be pickled."""

    def __init__(self, function: Callable[[Any], object], inputs: Sequence[Any], count: int) -> None:
        self.arguments, self.count = (function, inputs), count
        self.processes: dict[Connection, Any] = {}

    def __enter__(self) -> _Workers:
        return self

    def __exit__(self, *exception: object) -> None:
        for pipe in list(self.processes):
            self.end(pipe)

    def start(self) -> Connection:
        context = multiprocessing.get_context("fork")
        ours, theirs = context.Pipe()
        process = context.Process(target=_serve, args=(*self.arguments, theirs))
        process.start()
        self.processes[ours] = process
        theirs.close()
        return ours

    def end(self, pipe: Connection) -> None:
        process = self.processes.pop(pipe)
        process.kill()
        process.join()

    def run(self, items: Sequence[int], alone: bool = False) -> list[dict[str, Any]]:
        """The runs of `items`, in their order. A free worker takes the next one, and one that dies is replaced."""
        while len(self.processes) < self.count:
            self.start()
        waiting, free = list(reversed(items)), list(self.processes)[:1 if alone else None]
        running: dict[Any, tuple[int, float]] = {}
        runs = {}
        while waiting or running:
            while waiting and free:
                running[free[-1]] = waiting[-1], time.perf_counter()
                free.pop().send(waiting.pop())
            ready = wait(list(running))
            for pipe in [each for each in self.processes if each in ready]:
                item, begin = running.pop(pipe)
                try:
                    result = pipe.recv()
                except EOFError:
                    result = {"processor": 0, "memory": 0, "failed": True, "error": "the function ended its process"}
                    self.end(pipe)
                    pipe = self.start()
                runs[item] = {**result, "item": item, "elapsed": time.perf_counter() - begin}
                free.append(pipe)
        return [runs[item] for item in items]


def _size_of(item: object) -> int:
    if isinstance(item, (str, os.PathLike)) and os.path.isfile(item):
        return os.path.getsize(item)
    if isinstance(item, str):
        return len(item.encode(errors="replace"))
    return len(item) if isinstance(item, (bytes, bytearray)) else int(getattr(item, "nbytes", 0))


def _sample_of(sizes: Sequence[int], count: int, seed: int) -> list[int]:
    """The largest input, and others at even steps of their order by size."""
    largest, *others = sorted(range(len(sizes)), key=lambda item: -sizes[item])
    start, steps = random.Random(seed).random(), min(count - 1, len(others))
    return [largest, *(others[int((step + start) * len(others) / steps)] for step in range(steps))]


def _report_failures(runs: list[dict[str, Any]], inputs: Sequence[Any]) -> int:
    failures = [f"{str(inputs[run['item']]):.200}: {run['error']}" for run in runs if run["failed"]]
    if len(failures) == len(runs):
        raise Error("", "", f"every input failed; {failures[0]}")
    for failure in failures[:_NAMED_FAILURES]:
        warn(failure)
    return len(failures)


def _time_function(function: Callable[[Any], object], inputs: Sequence[Any], workers: int, sample: int, seed: int,
                   run_all: bool) -> dict[str, Any]:
    sizes = [_size_of(each) for each in inputs]
    chosen = _sample_of(sizes, sample or max(_USUAL_SAMPLE, 4 * workers), seed)
    again = chosen[::math.ceil(len(chosen) / _USUAL_SAMPLE)] if min(workers, len(chosen)) > 1 else []
    times: dict[str, Any] = {"name": getattr(function, "__name__", "function"), "sizes": sizes,
                             "workers": min(workers, len(chosen))}
    if len(chosen) < workers:
        warn(f"{len(chosen)} inputs cannot keep {workers} workers busy, so all figures are for {len(chosen)}")
    print(f"The function really runs: once for each of {len(chosen)} of the {len(inputs)} inputs,",
          f"and again for {len(again)} of these{', and then once for every input' * run_all}.", file=sys.stderr)
    begin, others = time.perf_counter(), _seconds_of_others()
    with _Workers(function, inputs, times["workers"]) as pool:
        times["together"] = pool.run(chosen)
        times["failed"] = _report_failures(times["together"], inputs)
        times["alone"] = pool.run(again, alone=True)
        # The workers have not ended, so their time still counts as that of others.
        if (elapsed := time.perf_counter() - begin) > 0.5:
            own = sum(run["processor"] for run in times["together"] + times["alone"])
            times["otherCores"] = (_seconds_of_others() - others - own) / elapsed
    if run_all:
        # New workers load again what the function keeps between its calls, as those of the real job will.
        with _Workers(function, inputs, times["workers"]) as pool:
            order, begin = random.Random(seed).sample(range(len(inputs)), len(inputs)), time.perf_counter()
            runs = pool.run(order)
            times["real"] = time.perf_counter() - begin
        times["failed"] = _report_failures(runs, inputs)
    return times


def _files_in(folder: Path) -> list[Path]:
    if not folder.is_dir():
        raise Error(str(folder), "", "is no folder of inputs")
    return sorted(path for path in folder.rglob("*")
                  if path.is_file() and not any(part.startswith(".") for part in path.relative_to(folder).parts))


def measure(work: str | Callable[[Any], object], inputs: str | os.PathLike[str] | Iterable[Any], *, workers: int = 0,
            sample: int = 0, seed: int = 1, run_all: bool = False) -> Measurement:
    """Really runs a command or a function on a sample of its inputs, and predicts the time of all of them.

    `work` is a line for the shell in which {} is a file, or a function of one input. `inputs` is a folder; a function also
    takes any list. Each input of the sample runs at most twice: on all `workers`, and on one. `run_all` then runs every input
    once more.
    """
    if workers < 0 or sample < 0:
        raise Error("", "", "workers and sample cannot be negative")
    path, times = _window.program("clusterloom"), {}
    with tempfile.TemporaryDirectory(prefix="clusterloom-") as folder:
        job, timings = os.path.join(folder, "job.json"), Path(folder, "timings.json")
        if isinstance(work, str):
            if not isinstance(inputs, (str, os.PathLike)):
                raise Error("", "inputs", "a command needs a folder")
            words = [f"--command={work}", f"--inputs={os.path.abspath(inputs)}", *["--all"] * run_all,
                     *[f"--sample={sample}"] * (sample > 0)]
        else:
            items: list[Any] = [*(_files_in(Path(inputs)) if isinstance(inputs, (str, os.PathLike)) else inputs)]
            if not items:
                raise Error("", "inputs", "there are none")
            times = _time_function(work, items, workers or os.cpu_count() or 1, sample, seed, run_all)
            timings.write_text(json.dumps(times, separators=(",", ":")))
            words, workers = [f"--timings={timings}"], times["workers"]
        words += [*[f"--workers={workers}"] * (workers > 0), f"--seed={seed}", "--keep-as", job, "--json"]
        done = subprocess.run([path, "real", *words], stdin=subprocess.DEVNULL, capture_output=True)
        if not done.stdout:
            raise _window.failure(path, done.returncode, done.stderr, folder)
        for sentence in _window.sentences(done.stderr, "warning", folder):
            warn(sentence)
        report = json.loads(done.stdout)
        report["failed"] = times.get("failed", report["failed"])
        return Measurement(read(job), report)
