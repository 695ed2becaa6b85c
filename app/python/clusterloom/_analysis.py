"""What limits a run, and what would help."""
from __future__ import annotations

import html
import json
import os
from typing import Any, Optional, Sequence, Union

from ._errors import warn
from ._native import plans
from ._plan import Amount, _text
from ._progress import Progress, watching
from ._scenario import ScenarioLike, prepare
from ._scheduler import OwnSchedulers
from ._studies import _whole
from ._table import printable


class Analysis:
    """The answer of analyze(). It prints as `clusterloom analyze` does, and `json` is what that prints with --json.

    Times are seconds. `curve` has the time on each number of workers, `critical_path` the parts and steps of the path, and
    `changes` what gains most, each with the values for the argument `set` that make it.
    """

    def __init__(self, text: str, data: str, warnings: list[str]) -> None:
        self._text = text
        self.json: dict[str, Any] = json.loads(data)
        self.sentence: str = self.json["sentence"]
        self.time: float = self.json["time"]
        self.curve: list[dict[str, Any]] = self.json["curve"]
        self.critical_path: dict[str, Any] = self.json["criticalPath"]
        self.changes: list[dict[str, Any]] = self.json["changes"]
        self.warnings = warnings

    def __repr__(self) -> str:
        return self._text.rstrip("\n")

    def _repr_html_(self) -> str:
        return f"<pre>{html.escape(printable(self._text))}</pre>"


def analyze(scenario: ScenarioLike, *, workers: Optional[int] = None, nodes: Optional[int] = None, cores: Optional[int] = None,
            price: Amount = None, also: Sequence[Union[str, os.PathLike[str]]] = (), progress: Progress = None,
            **changes: Any) -> Analysis:
    """Finds what limits a recorded run or any other task graph, as `clusterloom analyze` does.

        analyze("build")
        analyze("junit.xml", workers=8, setup="40 s", price="0.48 USD")
        analyze("montage", speedups=[{"tasks": "mProject", "factor": 2}])

    `price` is that of one worker for an hour, and `also` has further recorded runs of the same job. Other
    arguments change the scenario as for run().
    """
    own = OwnSchedulers(copies=True)
    native = prepare(scenario, changes, own, check=False)
    settings = [f"cluster.{name}={_whole(count, name, 1, 1_000_000)}"
                for name, count in (("workers", workers), ("nodes", nodes), ("cores", cores)) if count is not None]
    runs = [os.fspath(path) for path in ([also] if isinstance(also, (str, os.PathLike)) else also)]
    with watching(progress) as watcher:
        analysis = Analysis(*plans.analyze(native, own.makers, settings, _text(price, "price"), runs, watcher))
    for text in analysis.warnings:
        warn(text)
    return analysis
