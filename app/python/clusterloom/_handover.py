"""Serves the command line and the window, which link no interpreter. The other side is core/features/python/python_host.cpp.

Each line of standard input is a request in JSON. Its key "do" names a function below, "current" is the user's folder, and a
source is [path, text, name]. Each answer is a line ["done", text] or ["fail", file, line, cause].
"""
from __future__ import annotations

import functools
import json
import os
import sys
import traceback
from pathlib import Path
from typing import Any

from ._errors import Error
from ._files import defined_in, seed_random_numbers
from ._native import runs, scenarios
from ._run import Run
from ._scheduler import _rules_of, unwrapped
from ._studies import metric_value


def _definition(source: list[str]) -> Any:
    return unwrapped(source[0], defined_in(*source))


def _declare(request: dict[str, Any]) -> str:
    """"plan" or "react", and the scheduler's declaration."""
    rules = _rules_of(_definition(request["source"]), False)
    return f"{'plan' if rules.react is None else 'react'} {rules.declaration}"


def _simulate(request: dict[str, Any]) -> str:
    """Writes the packed run of a scenario, whose schedulers `own:NAME` are the "sources"."""
    seed_random_numbers(request["seed"])
    makers = {name: functools.partial(_rules_of, _definition(source), len(request["sources"]) > 1)
              for name, source in request["sources"].items()}
    scenario = scenarios.Scenario.parse(request["scenario"], request["folder"])
    Path(request["run"]).write_bytes(scenario.simulate(makers, scenarios.Recording.full, None).pack())
    return ""


def _measure(request: dict[str, Any]) -> str:
    """The value of a metric for a packed run."""
    run = Run(runs.unpack(Path(request["run"]).read_bytes()))
    return repr(metric_value(_definition(request["source"]), run))


def _failure(problem: BaseException, paths: list[str]) -> list[str]:
    """Names the last line of the user's files that took part."""
    places = [(frame.filename, frame.lineno) for frame in traceback.extract_tb(problem.__traceback__)]
    if isinstance(problem, SyntaxError):
        places.append((problem.filename or "", problem.lineno))
    own = [place for place in places if place[0] in paths]
    if isinstance(problem, Error) and not own:
        return ["fail", os.path.relpath(problem.file) if problem.file else "", problem.place, problem.cause]
    file, line = own[-1] if own else (paths[0], None)
    cause = problem.cause if isinstance(problem, Error) else \
        f"{type(problem).__name__}: {problem.msg if isinstance(problem, SyntaxError) else problem}"
    return ["fail", os.path.basename(file), str(line or ""), cause]


def _forget_neighbours(paths: list[str]) -> None:
    """The modules beside the user's files may be edited before the next request."""
    folders = {os.path.dirname(path) for path in paths}
    for name, module in list(sys.modules.items()):
        if os.path.dirname(getattr(module, "__dict__", {}).get("__file__") or "") in folders:
            del sys.modules[name]


def serve() -> None:
    requests, answers = sys.stdin, os.fdopen(os.dup(1), "w", buffering=1)
    os.dup2(2, 1)  # what the user's code prints is no answer
    sys.stdin = open(os.devnull)
    print(json.dumps(["done", ""]), file=answers)
    search_path = sys.path.copy()
    for request in map(json.loads, requests):
        sys.path[:] = search_path  # the folder of an earlier file may have modules of the same names
        paths = [source[0] for source in request.get("sources", {"": request.get("source")}).values()]
        try:
            os.chdir(request["current"])
            answer = ["done", {"declare": _declare, "simulate": _simulate, "measure": _measure}[request["do"]](request)]
        except BaseException as problem:
            answer = _failure(problem, paths)
        _forget_neighbours(paths)
        sys.stdout.flush()
        print(json.dumps(answer), file=answers)
