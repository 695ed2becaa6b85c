"""Scenarios as dictionaries, and all that stands for one as the engine's."""
from __future__ import annotations

import json
import operator
import os
from typing import Any, Mapping, NamedTuple, Optional, Union

from ._errors import Error
from ._native import scenarios
from ._program import Program, declaration_of
from ._scheduler import OwnSchedulers, is_own_scheduler

StrPath = Union[str, "os.PathLike[str]"]
# A dictionary with the keys of a scenario file; any file that `clusterloom run` opens; a workload such as "cholesky[tiles=8]";
# a protocol such as "paxos[nodes=7]", or a class that derives from Program.
ScenarioLike = Union[Mapping[str, Any], StrPath, type[Program]]

# Changes of which None means that they are not given, in the order in which they are made.
_OPTIONS = ("workload", "workloads", "scheduler", "system", "platform", "network", "seed", "set", "fail")
_OF_CLUSTER = ("workers", "nodes", "cores", "memory", "speed", "bandwidth", "mttf", "mttr")


class ReadSeed(int):
    """The seed that read() has filled in, as opposed to one that the user has chosen since."""


class Scenario(dict[str, Any]):
    """The keys of a scenario file. Files that they name are found from `folder`."""

    folder = ""
    _source = ("", "")  # the file that it was read from, and its keys at that time as JSON

    def copy(self) -> "Scenario":
        """A copy with the same folder. As of any dictionary, nested values are shared; copy.deepcopy parts them."""
        other = Scenario(self)
        vars(other).update(vars(self))
        return other

    def __or__(self, changes: Mapping[str, Any]) -> "Scenario":  # type: ignore[override]
        other = self.copy()
        other.update(changes)
        return other

    def check(self) -> None:
        """Raises an Error for the first thing that is wrong with it or with the files that it names."""
        prepare(self, {}, OwnSchedulers(copies=False))

    def save(self, path: StrPath) -> None:
        """Writes a scenario file for the command line and the window. Of a scheduler in Python it holds the name alone."""
        origin, seed = _described(self, OwnSchedulers(copies=False))
        _seeded(origin.opened(), seed).write(os.fspath(path))


def read(source: ScenarioLike, **changes: Any) -> Scenario:
    """A scenario file, a saved run, a workload file or a workload's text as a Scenario. `changes` are those of run()."""
    schedulers = OwnSchedulers(copies=False)
    if changes:
        native = prepare(source, changes, schedulers)
    else:
        origin, seed = _described(source, schedulers)
        native = _seeded(origin.opened(), seed)
    scenario = scenario_of(native, schedulers)
    if not changes and not isinstance(source, Mapping) and origin.form == "file":
        scenario._source = (origin.text, _json(scenario, schedulers))
    return scenario


def scenario_of(native: scenarios.Scenario, schedulers: OwnSchedulers) -> Scenario:
    scenario = Scenario(schedulers.restored(json.loads(native.json())))
    scenario.folder = os.path.abspath(native.folder())
    if "seed" in scenario:
        scenario["seed"] = ReadSeed(scenario["seed"])
    return scenario


def source_of(scenario: ScenarioLike, schedulers: OwnSchedulers) -> str:
    """The path or the workload's text that says the same; empty where there is none."""
    if isinstance(scenario, type):
        return ""
    if not isinstance(scenario, Mapping):
        return os.path.expanduser(scenario)
    return scenario._source[0] if isinstance(scenario, Scenario) and scenario._source[1] == _json(scenario, schedulers) else ""


class _Origin(NamedTuple):
    form: str  # "file", "workload", "protocol" or "json"
    text: str
    folder: str = ""
    source: str = ""  # the declaration of a program in Python

    def opened(self) -> scenarios.Scenario:
        if self.form == "file":
            return scenarios.Scenario.read(self.text)
        if self.form == "json":
            return scenarios.Scenario.parse(self.text, self.folder)
        if self.form == "protocol":
            return scenarios.Scenario.protocol(self.text, self.source)
        native = scenarios.Scenario()
        native.set("name", json.dumps(self.text))
        native.set_workload(self.text)
        return native


def _json(value: object, schedulers: OwnSchedulers) -> str:
    def plain(item: Any) -> object:
        if isinstance(item, os.PathLike):
            return os.fspath(item)
        if isinstance(item, Mapping):
            return dict(item)
        if isinstance(item, range):
            return list(item)
        if is_own_scheduler(item):
            return schedulers.text(item)
        if hasattr(item, "tolist"):  # NumPy's numbers and arrays, columns of pandas
            return item.tolist()
        raise TypeError(f"a scenario holds texts, numbers, lists, dictionaries and schedulers; got {item!r}")

    try:
        return json.dumps(schedulers.declared(value), default=plain, allow_nan=False, ensure_ascii=False)
    except ValueError as problem:
        raise Error("", _place_of_no_number(value), f"has no form in a scenario file: {problem}") from None


def _place_of_no_number(value: Any, place: str = "", depth: int = 0) -> str:
    """The key of the first NaN or infinity; empty where there is none."""
    if isinstance(value, float):
        return place if value - value != 0 else ""
    if isinstance(value, Mapping):
        inner = ((f"{place}.{key}".lstrip("."), item) for key, item in value.items())
    else:
        inner = ((f"{place}[{index}]", item) for index, item in enumerate(value if isinstance(value, (list, tuple)) else ()))
    places = (_place_of_no_number(item, key, depth + 1) for key, item in inner if depth < 8)
    return next(filter(None, places), "")


def _described(scenario: ScenarioLike, schedulers: OwnSchedulers) -> tuple[_Origin, object]:
    """Where it comes from, and apart from that the seed of a dictionary."""
    if isinstance(scenario, Mapping):
        if "tasks" in scenario:
            raise Error("", "tasks", "tasks and edges stand under the key 'workload'")
        keys = {"clusterloom": 1, **scenario}
        seed = keys.pop("seed", None)
        return _Origin("json", _json(keys, schedulers), getattr(scenario, "folder", "")), seed
    if isinstance(scenario, type) and issubclass(scenario, Program):
        return _Origin("protocol", schedulers.text(scenario), source=declaration_of(scenario)), None
    if not isinstance(scenario, (str, os.PathLike)):
        raise TypeError(f"a scenario is a dictionary, a path or a workload's text; got {type(scenario).__name__}")
    text = os.path.expanduser(scenario)
    if isinstance(scenario, str) and not os.path.isfile(text) and scenarios.Scenario.names_protocol(text):
        return _Origin("protocol", text), None
    is_file = not isinstance(scenario, str) or os.path.lexists(text) or ("[" not in text and ("." in text or os.sep in text))
    return _Origin("file" if is_file else "workload", text), None


def setting_text(value: object, schedulers: OwnSchedulers) -> str:
    """A value as it stands behind `--set PATH=`."""
    text = _json(value, schedulers)
    return str(json.loads(text)) if text.startswith('"') else text


def settings_of(changes: Mapping[str, Any], schedulers: OwnSchedulers) -> list[tuple[str, str]]:
    """Paths and values of the arguments `set` and `fail`, and of the keys that None removes."""
    given, failures = changes.get("set") or {}, changes.get("fail") or ()
    if not isinstance(given, Mapping):
        raise TypeError(f"set is a dictionary of paths and values, as {{'cluster.nodes': 12}}; got {given!r}")
    removed = {key: None for key, value in changes.items() if value is None and key not in _OPTIONS}
    settings = [(path, setting_text(value, schedulers)) for path, value in {**removed, **given}.items()]
    return settings + [("fail", sentence) for sentence in ([failures] if isinstance(failures, str) else failures)]


def _is_input(text: str) -> bool:
    """A folder that is called like a generator, `montage`, does not hide it."""
    return os.path.isfile(text) or (os.path.isdir(text) and not text.replace("-", "").isalpha())


def _steps(changes: Mapping[str, Any], schedulers: OwnSchedulers) -> list[tuple[Any, ...]]:
    """The calls that make the changes, all but the seed, in the order of the command line's options."""
    steps: list[tuple[Any, ...]] = []
    given = {key: value for key, value in changes.items() if value is not None and key not in ("seed", "set", "fail")}
    if "scheduler" in given and "system" in given:
        raise Error("", "system", "a system takes the place of the scheduler; give one of the two")
    for key in sorted(given, key=lambda key: (_OPTIONS.index(key) if key in _OPTIONS else len(_OPTIONS), key)):
        value = given[key]
        if key in _OF_CLUSTER:
            raise Error("", key, f"is no key of a scenario; write set={{'cluster.{key}': {value!r}}}")
        if key == "assume":
            raise Error("", key, "belongs to the workload; for --assume KEY=VALUE, write set={'workload.assume.KEY': VALUE}")
        if key == "scheduler" and not isinstance(value, Mapping):
            steps.append(("set_scheduler", schedulers.text(value)))
        elif key in ("workload", "platform", "system") and isinstance(value, (str, os.PathLike)):
            text = os.path.expanduser(value)
            steps.append((f"set_{key}", os.path.abspath(text) if key != "system" and _is_input(text) else text))
        else:
            steps.append(("set", key, _json(value, schedulers)))
    settings = settings_of(changes, schedulers)
    return steps + [("set_paths", settings)] * bool(settings)


def checked_seed(seed: Any) -> int:
    if isinstance(seed, bool) or not hasattr(seed, "__index__") or not 0 <= operator.index(seed) < 2**64:
        raise Error("", "seed", f"expected a whole number from 0 to 2**64 - 1, not {seed!r}")
    return operator.index(seed)


def _seeded(native: scenarios.Scenario, seed: object) -> scenarios.Scenario:
    if seed is not None:
        native.set_seed(checked_seed(seed))
    return native


def _stamp(path: str) -> object:
    """What changes with a file, or with the files of a folder such as a rolled log."""
    try:
        paths = [path, *(entry.path for entry in os.scandir(path))] if os.path.isdir(path) else [path]
        return [(status.st_ino, status.st_mtime_ns, status.st_size) for status in map(os.stat, paths)]
    except OSError:
        return None


class _Built(NamedTuple):
    key: object
    stamps: dict[str, object]
    native: scenarios.Scenario


# The scenario that was used last. A loop over seeds reads its files once, and builds only what the seed changes.
_last: Optional[_Built] = None


def prepare(scenario: ScenarioLike, changes: Mapping[str, Any], schedulers: OwnSchedulers,
            check: bool = True) -> scenarios.Scenario:
    """The engine's scenario. Schedulers in Python are added to `schedulers`. The result may not be changed."""
    global _last
    origin, seed = _described(scenario, schedulers)
    if changes.get("seed") is not None:
        seed = changes["seed"]
    steps = _steps(changes, schedulers)
    if "seed" in (changes.get("set") or ()):
        if changes.get("seed") is not None:
            raise Error("", "seed", "is given twice, as an argument and in set")
        seed = None
    key = (origin, steps, seed is None, os.getcwd())
    last = _last
    if last is not None and last.key == key and all(_stamp(path) == stamp for path, stamp in last.stamps.items()):
        stamps, native = last.stamps, last.native.copy()
    else:
        _last = last = None
        stamps = {origin.text: _stamp(origin.text)} if origin.form == "file" else {}
        native = origin.opened()
        for method, *arguments in steps:
            getattr(native, method)(*arguments)
        stamps.update((path, _stamp(path)) for path in native.files())
    _seeded(native, seed)
    try:
        if check:
            native.check()
    except Error as error:
        if error.file or steps or not isinstance(scenario, Scenario):
            raise
        raise Error(source_of(scenario, schedulers), error.place, error.cause) from None
    # Files that the workload names, such as the truth of a label set, are known only once it has been read.
    if check and last is None:
        stamps.update((path, _stamp(path)) for path in native.files() if path not in stamps)
    if check or last is not None:
        _last = _Built(key, stamps, native)
    return native
