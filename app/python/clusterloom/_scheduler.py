"""Functions, classes and objects of the user as schedulers."""
from __future__ import annotations

import copy
import functools
import importlib
import inspect
import json
import os
import re
import sys
from dataclasses import dataclass
from typing import Any, Callable, Mapping, NamedTuple, Optional, Protocol, SupportsIndex, TypeVar, Union, overload

from ._errors import Error, warn
from ._files import RandomStreams, named_file
from ._native.view import View
from ._program import ProcessMaker, declaration_of, is_program, joined_arguments, with_arguments

_OWN = "own:"
# Stands in the memo of copy.deepcopy, whose other keys are addresses, while a scheduler is copied.
COPYING_SCHEDULER = -1

Rule = Callable[[View], object]
_Declared = TypeVar("_Declared")


class Plans(Protocol):
    def plan(self, view: View, /) -> object: ...


class Reacts(Protocol):
    def react(self, view: View, /) -> object: ...


@dataclass(frozen=True)
class Named:
    name: str
    scheduler: "OwnScheduler"
    arguments: str = ""  # "[key=value,...]"


OwnScheduler = Union[Rule, Plans, Reacts, type[Plans], type[Reacts], Named]
# A text names one that is built in, "heft[insertion=false]", a script in Lua, or a file of Python.
Scheduler = Union[str, "os.PathLike[str]", OwnScheduler]


@dataclass(frozen=True)
class Static:
    plan: Rule
    insertion: bool
    name: str

    def __deepcopy__(self, memo: dict[int, object]) -> "Static":
        return self

    def __reduce_ex__(self, protocol: SupportsIndex) -> Union[str, tuple[Any, ...]]:
        """As a decorator it has taken the name under which pickle would look for its function."""
        module = getattr(self.plan, "__module__", "")
        if getattr(sys.modules.get(module), self.name, None) is self:
            return _attribute_of, (module, self.name)
        return super().__reduce_ex__(protocol)


def _attribute_of(module: str, name: str) -> object:
    return getattr(importlib.import_module(module), name)


@overload
def static(plan: Rule, *, insertion: bool = True) -> Static: ...


@overload
def static(*, insertion: bool = True) -> Callable[[Rule], Static]: ...


def static(plan: Optional[Rule] = None, *, insertion: bool = True) -> Union[Static, Callable[[Rule], Static]]:
    """Marks a function that plans all tasks before the run. With `insertion` a task may go into an idle gap."""
    if plan is None:
        return functools.partial(static, insertion=insertion)
    if inspect.isclass(plan) or next(iter(inspect.signature(plan).parameters), "") == "self":
        raise TypeError("static marks a function; a class is static if it has plan(view) and no react(view)")
    return Static(plan, insertion, _name_of(plan))


def named(name: str, scheduler: OwnScheduler) -> Named:
    """The scheduler under the name `own:NAME` in results."""
    return Named(name, scheduler, scheduler.arguments if isinstance(scheduler, Named) else "")


def declare(**declaration: object) -> Callable[[_Declared], _Declared]:
    """Marks a function or class with the keys of scheduler{} in Lua, such as preemptive, rejects, replans and params."""
    def mark(scheduler: _Declared) -> _Declared:
        marked: object = scheduler
        while isinstance(marked, (Named, Static)):
            marked = marked.scheduler if isinstance(marked, Named) else marked.plan
        setattr(marked, "_clusterloom_declaration", json.dumps(declaration))
        return scheduler
    return mark


def using(scheduler: OwnScheduler, /, **params: object) -> Named:
    """The scheduler with values for its declared parameters, which it reads in view.params."""
    if isinstance(scheduler, (str, os.PathLike)):
        raise TypeError(f"using() is for a scheduler in Python; write '{os.fspath(scheduler)}{joined_arguments('', params)}'")
    earlier = scheduler.arguments if isinstance(scheduler, Named) else ""
    return Named(_name_of(scheduler), scheduler, joined_arguments(earlier, params))


def unwrapped(file: str, definition: Any) -> Any:
    """A file's scheduler or metric without named(). Its values stand behind the file's name, so using() is refused."""
    while isinstance(definition, Named):
        if definition.arguments:
            raise Error(file, "", f"write the values of using() behind the file's name, as in FILE.py{definition.arguments}")
        definition = definition.scheduler
    return definition


class Rules(NamedTuple):
    """What the engine calls in one run."""

    plan: Optional[Rule]
    react: Optional[Rule]
    grew: Optional[Callable[[View, int, int], object]]
    second_attempt: Optional[Callable[[View, int, int, list[int]], Optional[int]]]
    replan: Optional[Callable[[View, str, int, float, float], object]]
    insertion: bool
    declaration: str  # JSON


def _declaration_of(scheduler: object) -> str:
    if isinstance(own := getattr(scheduler, "_clusterloom_declaration", None), str):
        return own
    if isinstance(scheduler, functools.partial):
        return _declaration_of(scheduler.func)
    rule = getattr(scheduler, "react", None) or getattr(scheduler, "plan", None)
    return "{}" if rule is None else _declaration_of(rule)


def _name_of(scheduler: object) -> str:
    if isinstance(scheduler, functools.partial):
        return _name_of(scheduler.func)
    names = (getattr(scheduler, attribute, None) for attribute in ("name", "__name__"))
    return next((name for name in names if isinstance(name, str)), type(scheduler).__name__)


def _is_class(scheduler: object) -> bool:
    return inspect.isclass(scheduler.func if isinstance(scheduler, functools.partial) else scheduler)


def is_own_scheduler(value: object) -> bool:
    return isinstance(value, Named) or callable(value) or any(callable(getattr(value, name, None)) for name in ("plan", "react"))


def _copy_for_run(scheduler: object) -> object:
    try:
        return copy.deepcopy(scheduler, {COPYING_SCHEDULER: None})
    except TypeError as problem:
        raise TypeError(f"a study copies its scheduler for every run, but {problem}; give a class or a function") from problem


def _rules_of(scheduler: Any, copies: bool) -> Rules:
    if copies and not inspect.ismodule(scheduler):
        scheduler = _copy_for_run(scheduler)
    if _is_class(scheduler):
        scheduler = scheduler()
    plan, react, grew, second_attempt, replan = (
        method if callable(method := getattr(scheduler, name, None)) else None for name in Rules._fields[:5])
    if plan is None and react is None:
        if not callable(scheduler):
            raise TypeError(f"a scheduler has plan(view) or react(view); {type(scheduler).__name__} has neither")
        react = scheduler
    if inspect.isgeneratorfunction(react or plan) or inspect.iscoroutinefunction(react or plan):
        raise TypeError("a scheduler neither yields nor awaits: it calls view.place(task, node) and returns")
    insertion = bool(getattr(scheduler, "insertion", True))
    declaration = _declaration_of(scheduler)
    if replan is not None and '"replans"' not in declaration:
        warn("replan() is never called without @clusterloom.declare(replans=True)")
    return Rules(plan, react, grew, second_attempt, replan, insertion, declaration)


class _RunOfFile:
    """One simulation under a scheduler's file. As on the command line, the file runs anew after the seeding of random numbers."""

    def __init__(self, text: str) -> None:
        self._text = text
        self._rules: Optional[Rules] = None
        self._streams = RandomStreams()

    def call(self, rule: str, view: View, *arguments: object) -> Any:
        self._streams.activate(view.seed)
        if self._rules is None:
            found = named_file(self._text)
            assert found is not None
            self._rules = _rules_of(unwrapped(self._text, found[1]), False)
        return getattr(self._rules, rule)(view, *arguments)


def _rules_of_file(text: str, definition: object) -> Rules:
    declared, run = _rules_of(definition, False), _RunOfFile(text)
    calls: dict[str, Any] = {rule: functools.partial(run.call, rule) for rule in Rules._fields[:5] if getattr(declared, rule)}
    return declared._replace(**calls)


class OwnSchedulers:
    """The schedulers and programs in Python of one call, by name.

    `copies` is for studies: every run gets a copy of an object, as it is now, and a program's exception fails only that run.
    """

    def __init__(self, copies: bool) -> None:
        self.makers: dict[str, Callable[..., object]] = {}
        self._given: dict[str, object] = {}
        self._loaded: dict[str, Named] = {}
        self._copies = copies

    def loaded(self, text: str) -> Optional[Named]:
        """What a text `FILE.py:NAME[key=value]` names; None for any other text. Each text runs its file once."""
        if text not in self._loaded and (found := named_file(text)):
            name, definition, arguments = found
            self._loaded[text] = Named(name, unwrapped(text, definition), arguments)
        return self._loaded.get(text)

    def restored(self, value: Any) -> Any:
        """Parsed JSON with the schedulers in the place of their names."""
        if not self._given:
            return value
        if isinstance(value, dict):
            return {key: self.restored(item) for key, item in value.items()}
        if isinstance(value, list):
            return [self.restored(item) for item in value]
        if not isinstance(value, str) or not value.startswith(_OWN):
            return value
        name, bracket, arguments = value[len(_OWN):].partition("[")
        given: Any = self._given.get(name, value)
        if is_program(given):
            return with_arguments(given, bracket + arguments)
        return Named(name, given, bracket + arguments) if bracket and name in self._given else given

    def declared(self, value: Any) -> Any:
        """A scenario, or its list of programs, with the declaration of each program in Python as its source."""
        if isinstance(value, (list, tuple)):
            return [self.declared(item) for item in value]
        if isinstance(value, Mapping) and "programs" in value:
            return {**value, "programs": self.declared(value["programs"])}
        if isinstance(value, Mapping) and is_program(value.get("run")):
            return {**value, "source": declaration_of(value["run"]).splitlines()}
        return value

    def text(self, scheduler: Any) -> str:
        """How the engine calls a scheduler or program. A script is looked for in the current folder, then in the scenario's."""
        if isinstance(scheduler, (str, os.PathLike)):
            text = os.fspath(scheduler)
            if self.loaded(text) is not None:
                return self.text(self.loaded(text))
            path, extension, values = text.rpartition(".lua")
            is_here = extension and values[:1] in ("", "[") and os.path.exists(path + extension)
            return os.path.abspath(path + extension) + values if is_here else text
        if not is_own_scheduler(scheduler):
            raise TypeError(f"a scheduler is a text, a function, or has plan(view) or react(view); got {scheduler!r}")
        stem = re.sub(r"[^\w+-]+", "-", _name_of(scheduler)).strip("-") or "scheduler"
        arguments = scheduler.arguments if isinstance(scheduler, Named) else ""
        while arguments and isinstance(scheduler, Named):  # its variants share one name
            scheduler = scheduler.scheduler
        name, count = stem, 1
        while self._given.setdefault(name, scheduler) is not scheduler:
            count += 1
            name = f"{stem}-{count}"
        while isinstance(scheduler, Named):
            scheduler = scheduler.scheduler
        if is_program(scheduler):
            self.makers[name] = ProcessMaker(scheduler, raises=not self._copies)
            return f"{_OWN}{name}{scheduler._arguments}"
        file = next((text for text, loaded in self._loaded.items() if loaded.scheduler is scheduler), None)
        self.makers[name] = functools.partial(_rules_of_file, file, scheduler) if file else \
            functools.partial(_rules_of, scheduler, self._copies)
        return _OWN + name + arguments
