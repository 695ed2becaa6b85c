"""Schedulers and metrics in files of Python, which are named FILE.py or FILE.py:NAME."""
from __future__ import annotations

import os
import random
import re
import sys
import tokenize
import types
from typing import Any, ClassVar, Optional

import numpy as np

from ._errors import Error

_NAME = re.compile(r"(.*\.py)(?::(\w+))?(\[.*\])?", re.IGNORECASE | re.DOTALL)


def seed_random_numbers(seed: int) -> None:
    random.seed(seed)
    np.random.seed(seed % 2**32)


class RandomStreams:
    """The states of `random` and `numpy.random` for one simulation. Several take turns, and the caller's come back at the end."""

    _CALLER = 0
    _active: ClassVar[int] = _CALLER
    _waiting: ClassVar[dict[int, tuple[Any, Any]]] = {}  # by id()

    @classmethod
    def _switch(cls, key: int, seed: int) -> None:
        cls._waiting[cls._active], cls._active = (random.getstate(), np.random.get_state()), key
        if states := cls._waiting.pop(key, None):
            random.setstate(states[0])
            np.random.set_state(states[1])
        else:
            seed_random_numbers(seed)

    def activate(self, seed: int) -> None:
        if self._active != id(self):
            self._switch(id(self), seed)

    def __del__(self) -> None:
        if self._active == id(self):
            self._switch(self._CALLER, 0)
        self._waiting.pop(id(self), None)


def defined_in(path: str, text: str, name: str) -> Any:
    """Runs the file's text anew, and returns what is called `name`, or else what is called like the file.

    Without either, a file that defines plan() or react() is itself a scheduler, as in Lua.
    """
    stem = os.path.splitext(os.path.basename(path))[0]
    module = types.ModuleType("_clusterloom_file_" + re.sub(r"\W", "_", stem))
    module.__file__ = path
    sys.modules[module.__name__] = module
    if (folder := os.path.dirname(path)) not in sys.path:
        sys.path.append(folder)
    exec(compile(text, path, "exec"), vars(module))
    members = {key: value for key, value in vars(module).items()
               if type(value) not in (types.ModuleType, bool, int, float, str, tuple, list, set, dict)}
    alike = [key for key in members if re.sub(r"[\W_]", "", key).lower() == re.sub(r"[\W_]", "", stem).lower()]
    if name in members or (not name and alike):
        return members[name or (stem if stem in alike else alike[0])]
    if not name and {"plan", "react"} & members.keys():
        return module
    own = [key for key, value in members.items() if getattr(value, "__module__", None) == module.__name__]
    raise Error(path, "", f"defines no function or class '{name or stem}'"
                + (f"; choose one as in {os.path.basename(path)}:{own[-1]}" if own else ""))


def named_file(text: str) -> Optional[tuple[str, Any, str]]:
    """The name, the definition and the arguments of `FILE.py:NAME[key=value]`; None for any other text."""
    if not (parts := _NAME.fullmatch(text)):
        return None
    path = os.path.abspath(os.path.expanduser(parts[1]))
    try:
        with tokenize.open(path) as file:
            source = file.read()
    except OSError as problem:
        raise Error(parts[1], "", f"cannot be opened: {problem.strerror}") from None
    return parts[2] or os.path.basename(path)[:-3], defined_in(path, source, parts[2] or ""), parts[3] or ""
