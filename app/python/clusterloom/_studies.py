"""Many runs on all cores."""
from __future__ import annotations

import itertools
import operator
import os
import re
from typing import Any, Callable, Iterable, Mapping, NamedTuple, Optional, Union

from ._errors import Error
from ._native import runs
from ._native import scenarios as native_scenarios
from ._native import studies
from ._progress import Progress, watching
from ._run import Run
from ._scenario import ScenarioLike, StrPath, checked_seed, prepare, setting_text, settings_of
from ._scheduler import Named, OwnSchedulers, Scheduler, _name_of, is_own_scheduler
from ._study import Comparison, Study, Tournament

# One, several, or a text with commas as on the command line.
Schedulers = Union[None, Scheduler, Iterable[Scheduler]]
Texts = Union[None, str, Iterable[str]]
# A name, a function of a run, or such a function with its direction: using(function, better="more").
Metric = Union[str, Callable[[Run], float], Named]
Metrics = Union[None, Metric, Iterable[Metric]]
Platform = Union[StrPath, Mapping[str, Any]]
Platforms = Union[None, Platform, Iterable[Platform]]

_MOST_VALUES = 100_000


def compare(scenarios: Union[ScenarioLike, Iterable[ScenarioLike]], schedulers: Schedulers = None, *, systems: Texts = None,
            platforms: Platforms = None, networks: Texts = None, repeat: int = 1, metrics: Metrics = None,
            measures: Metrics = None, jobs: Optional[int] = None, progress: Progress = None, rank_by: Metric = "",
            labels: Iterable[str] = (), baseline: Optional[Scheduler] = None, **changes: Any) -> Comparison:
    """Runs every scheduler on every scenario, platform and network, under `repeat` seeds from the scenario's on.

    Schedulers are texts, "all", scripts in Lua and those in Python, in any mix; without any, a few that suit. Every run gets a
    new instance of a class and a deep copy of an object. `systems` are compared on one scenario, platform and network.
    `metrics` (earlier `measures`) are more columns, `jobs` the number of threads, and `changes` those of run().
    `rank_by` is the metric of the standings; by default it suits the work. A metric may be a function of a Run. `labels` name
    the schedulers in the tests, which show results as ratios to those of the `baseline`. Warns where runs fail.
    """
    asked = _Request(changes, repeat, jobs, schedulers=schedulers, systems=systems, platforms=platforms, networks=networks,
                     measures=_metrics(metrics, measures))
    natives = [asked.scenario(each) for each in _listed(scenarios, "scenarios")]
    options: dict[str, object] = {**asked.options, "rank_by": asked.metric(rank_by), "labels": _labels(labels),
                                  "baseline": "" if baseline is None else asked.word("schedulers", baseline)}
    with watching(progress) as watcher:
        parts = studies.compare(natives, options, asked.own.makers, watcher)
    return Comparison(parts)


def sweep(scenario: ScenarioLike, vary: Optional[Mapping[str, Any]] = None, *, schedulers: Schedulers = None,
          networks: Texts = None, repeat: int = 1, metrics: Metrics = None, measures: Metrics = None,
          deadline: Union[None, float, str] = None, price: Optional[float] = None, jobs: Optional[int] = None,
          progress: Progress = None, rank_by: Metric = "", labels: Iterable[str] = (), **changes: Any) -> Study:
    """Runs every combination of the values in `vary`, the schedulers and the networks; the first path changes slowest.

    vary={"platform.nodes": [2, 4, 8], "platform.bandwidth": "1Gbps..16Gbps*2"}: a path names any key of the scenario or parameter
    of a text in it, and its values are a list, a range, an array or a text. With a `deadline`, in seconds or as "6 h", rows have
    "median", "p95" and the share "inTime", and with the `price` of a node for an hour "cost". With `rank_by`, the
    schedulers are tested in that metric along the first path. The rest is as in compare().
    """
    asked = _Request(changes, repeat, jobs, schedulers=schedulers, networks=networks, measures=_metrics(metrics, measures))
    options: dict[str, object] = {
        **asked.options,
        "rank_by": asked.metric(rank_by),
        "labels": _labels(labels),
        "vary": axes_of({} if vary is None else vary, asked.own),
        "deadline": "" if deadline is None else setting_text(deadline, asked.own) + ("" if isinstance(deadline, str) else " s"),
        "price": "" if price is None else setting_text(price, asked.own),
    }
    native = asked.scenario(scenario)
    with watching(progress) as watcher:
        parts = studies.sweep(native, options, asked.own.makers, watcher)
    return Study(parts)


def tournament(scenarios: Union[ScenarioLike, Iterable[ScenarioLike]], schedulers: Schedulers = None, *,
               platforms: Platforms = None, repeat: int = 20, seed: int = 1, name: str = "", jobs: Optional[int] = None,
               progress: Progress = None, rank_by: Metric = "", **changes: Any) -> Tournament:
    """Ranks schedulers, with intervals, over every scenario and platform under `repeat` seeds from `seed` on.

    The platform "own" is each scenario's, and "own[nodesFactor=2,bandwidthFactor=0.1]" that scaled. `name` is a title for the
    citation. The rest is as in compare(). The path of a saved tournament gives its results, and computes those that it lacks.
    """
    asked = _Request(changes, repeat, jobs, schedulers=schedulers, platforms=platforms)
    if "system" in asked.changes:
        raise Error("", "system", "a tournament ranks schedulers; compare() takes systems")
    with watching(progress) as watcher:
        if isinstance(scenarios, (str, os.PathLike)) and studies.Tournament.is_file(path := os.path.expanduser(scenarios)):
            if (schedulers, platforms, repeat, seed, name, rank_by, changes) != (None, None, 20, 1, "", "", {}):
                raise Error(path, "", "holds the whole question; give no schedulers, platforms, changes, metric, name or seeds")
            held = studies.Tournament.read(path, asked.jobs, watcher)
        else:
            natives = [asked.scenario(each) for each in _listed(scenarios, "scenarios")]
            options = {**asked.options, "seed": checked_seed(seed), "name": name, "rank_by": asked.metric(rank_by)}
            held = studies.tournament(natives, options, asked.own.makers, watcher)
    return Tournament(held)


def metric_value(metric: Any, run: Run) -> float:
    value = metric(run)
    if not hasattr(value, "__float__"):
        raise TypeError(f"a metric returns a number, not {type(value).__name__}")
    return float(value)


class _OwnMetric:
    """What the engine calls for the metric `own:NAME`."""

    def __init__(self, name: str, function: Any) -> None:
        self.metric = name
        self.function = function

    def __call__(self, native: runs.Run) -> float:
        return metric_value(self.function, Run(native))


def _metrics(metrics: Metrics, measures: Metrics) -> Metrics:
    if metrics is not None and measures is not None:
        raise TypeError("give metrics or measures, not both")
    return measures if metrics is None else metrics


def _labels(labels: Iterable[str]) -> list[str]:
    return [label.strip() for label in (labels.split(",") if isinstance(labels, str) else labels)]


class Axis(NamedTuple):
    path: str
    values: list[str]
    range: str  # in the place of `values`


def axes_of(vary: Mapping[str, Any], own: OwnSchedulers) -> list[Axis]:
    """The argument `vary` as the engine's texts."""
    if not isinstance(vary, Mapping) or not all(isinstance(path, str) for path in vary):
        raise TypeError(f"vary is a dictionary of paths and their values, as {{'platform.nodes': [2, 4]}}; got {vary!r}")

    def text(path: str, value: object) -> str:
        is_scheduler = path.rpartition(".")[2] == "scheduler" and isinstance(value, (str, os.PathLike))
        return own.text(value) if is_scheduler else setting_text(value, own)

    return [Axis(path, [], values) if isinstance(values, str) and not os.path.isfile(values)
            else Axis(path, [text(path, value) for value in _listed(values, f"vary[{path!r}]")], "")
            for path, values in vary.items()]


class _Request:
    """The arguments that studies share, as the engine's options and the changes that are left for each scenario."""

    def __init__(self, changes: Mapping[str, Any], repeat: int, jobs: Optional[int], **lists: Any) -> None:
        self.own = OwnSchedulers(copies=True)
        self.changes = {key: value for key, value in changes.items() if value is not None and key not in ("set", "fail")}
        self.jobs = 0 if jobs is None else _whole(jobs, "jobs", 0, 1024)
        self.options: dict[str, object] = {"repeat": _whole(repeat, "repeat", 1, 1_000_000), "jobs": self.jobs}
        for name, given in lists.items():
            single = name[:-1]  # as on the command line, scheduler="heft" is a list of one
            if single in self.changes and (single == "platform" or not isinstance(self.changes[single], Mapping)):
                if given is not None:
                    raise TypeError(f"give {single} or {name}, not both")
                given = self.changes.pop(single)
            self.options[name] = [] if given is None else [self.word(name, each) for each in _split(_listed(given, name))]
        if "system" in self.changes and self.options["schedulers"]:
            raise Error("", "system", "a system takes the place of the scheduler; give one of the two")
        # The engine makes these last, when a row has its system and its platform.
        self.options["settings"] = [f"{path}={value}" for path, value in settings_of(changes, self.own)]

    def scenario(self, scenario: ScenarioLike) -> native_scenarios.Scenario:
        return prepare(scenario, self.changes, self.own, check=False)

    def metric(self, metric: Any) -> str:
        """How the engine calls a metric."""
        if isinstance(metric, str) and self.own.loaded(metric) is None:
            return metric
        metric = self.own.loaded(metric) if isinstance(metric, str) else metric
        stem = re.sub(r"[^\w+-]+", "-", _name_of(metric)).strip("-") or "metric"
        arguments = metric.arguments if isinstance(metric, Named) else ""
        while isinstance(metric, Named):
            metric = metric.scheduler
        if not callable(metric):
            raise TypeError(f"a metric is a text or a function of a run; got {metric!r}")
        for name in (stem if count == 1 else f"{stem}-{count}" for count in itertools.count(1)):
            if getattr(self.own.makers.setdefault(f"metric {name}", _OwnMetric(name, metric)), "function") is metric:
                break
        return f"own:{name}{arguments}"

    def word(self, option: str, value: Any) -> str:
        if option == "measures":
            return self.metric(value)
        if option == "schedulers" and isinstance(value, (str, os.PathLike)) and self.own.loaded(os.fspath(value)) is not None:
            return self.own.text(value)
        if isinstance(value, (str, os.PathLike)):
            return os.path.expanduser(value)
        if option == "schedulers":
            return self.own.text(value)
        if option == "platforms" and isinstance(value, Mapping):
            return setting_text(value, self.own)
        raise TypeError(f"{option} are texts; got {value!r}")


def _split(items: list[Any]) -> list[Any]:
    """Takes apart the texts with commas that name a file of Python; the engine does so for the others."""
    def parts(item: Any) -> list[Any]:
        is_list = isinstance(item, str) and ".py" in item and not os.path.isfile(item)
        return re.split(r"\s*,\s*(?![^[]*\])", item) if is_list else [item]

    return [part for item in items for part in parts(item)]


def _listed(given: Any, name: str) -> list[Any]:
    """One thing or several as a list, which is neither empty nor endless."""
    if getattr(given, "ndim", None) == 0:
        given = given.item()
    if isinstance(given, (str, bytes, os.PathLike, Mapping)) or is_own_scheduler(given) or not isinstance(given, Iterable):
        return [given]
    items = list(itertools.islice(given, _MOST_VALUES + 1))
    if not 0 < len(items) <= _MOST_VALUES:
        raise ValueError(f"{name} takes 1 to {_MOST_VALUES:,} values; got {'more' if items else 'none'}")
    return items


def _whole(value: Any, name: str, least: int, most: int) -> int:
    if isinstance(value, bool) or not hasattr(value, "__index__"):
        raise TypeError(f"{name} is a whole number, not {value!r}")
    if not least <= operator.index(value) <= most:
        raise ValueError(f"{name} is from {least} to {most:,}, not {value}")
    return operator.index(value)
