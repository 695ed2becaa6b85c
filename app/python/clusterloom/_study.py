"""What came of a comparison, a sweep or a tournament."""
import functools
import html
import json
import os
import subprocess
import tempfile
from typing import TYPE_CHECKING, Any, Optional

import numpy as np

from . import _window
from ._errors import Error, warn
from ._native import studies
from ._scenario import StrPath
from ._table import Column, Columns, Table, _cell, printable

if TYPE_CHECKING:
    import pandas

# What the engine gives: the JSON, the warnings, the tables by name, and the tests as JSON and as LaTeX.
Parts = tuple[str, list[str], dict[str, Columns], str, str]

_SHOWN_ROWS = 40
_SHOWN_CHARACTERS = 60


class Study:
    """The rows of a sweep, with means over the seeds. study["makespan"] is a column of `rows`.

    Where a run did not finish the column "failure" says why. The fingerprint of a row is that of its first seed. `runs` has the
    makespan of each row and seed, NaN where the run failed.
    """

    def __init__(self, parts: Parts) -> None:
        self._json, self.warnings, tables, self._tests, self._latex = parts
        self.rows = Table(tables["rows"])
        self.runs = Table(tables["runs"])
        for text in self.warnings:
            warn(text)

    @functools.cached_property
    def json(self) -> dict[str, Any]:
        """What the command of the same name prints with --json."""
        return dict(json.loads(self._json))

    @property
    def makespans(self) -> Column:
        """The makespans of `runs` as a matrix: a line for each row, a column for each seed."""
        return self.runs["makespan"].reshape(len(self), -1)

    @property
    def tests(self) -> dict[str, Any]:
        """The schedulers' means with their intervals, and Friedman's and Wilcoxon's tests of their differences."""
        return dict(json.loads(self._tested(self._tests))["tests"])

    @property
    def latex(self) -> str:
        """The means and tests in LaTeX tables, as --latex writes them."""
        return self._tested(self._latex)

    def save_figure(self, path: StrPath) -> None:
        """Draws the means in an SVG file, as --figure does. This needs the program `clusterloom`."""
        program = _window.program("clusterloom")
        with tempfile.TemporaryDirectory(prefix="clusterloom-") as folder:
            with open(os.path.join(folder, "study.json"), "w", encoding="utf-8") as file:
                file.write(self._tested(self._tests))
            done = subprocess.run([program, "figure", file.name, os.path.abspath(os.path.expanduser(path))],
                                  stdin=subprocess.DEVNULL, capture_output=True)
        if done.returncode != 0:
            raise _window.failure(program, done.returncode, done.stderr, folder)

    @staticmethod
    def _tested(text: str) -> str:
        if not text:
            raise Error("", "", "tests need 2 to 16 schedulers and a value of every run, in compare() or in sweep() with rank_by")
        return text

    def to_pandas(self) -> "pandas.DataFrame":
        """The rows as a data frame of its own, which may be changed."""
        return self.rows.to_pandas(copy=True)

    def __len__(self) -> int:
        return self.rows.rows

    def __getitem__(self, column: str) -> Column:
        return self.rows[column]

    def __contains__(self, column: object) -> bool:
        return column in self.rows

    __iter__ = None  # Python would ask __getitem__ for 0, 1, 2

    def __repr__(self) -> str:
        return "\n\n".join([self._title(), *(_text_of(_cells(*shown)) for shown in self._shown())])

    def _repr_html_(self) -> str:
        return f"<p>{html.escape(self._title())}</p>" + "".join(_html_of(_cells(*shown)) for shown in self._shown())

    def _title(self) -> str:
        seeds = self.makespans.shape[1]
        return f"{type(self).__name__} of {len(self):,} row{'s' * (len(self) != 1)}, {seeds:,} seed{'s' * (seeds != 1)} each"

    def _shown(self) -> list[tuple[Table, list[str]]]:
        """The tables that people see, each with its columns: what a row is about, and the figures that decide."""
        names = list(self.rows)
        about = names[:names.index("makespan")]
        measures = [name for name in names if f"{name}.ci95" in self.rows]
        if self["tasks"].any():
            figures = ["makespan", *["ci95"] * (self.makespans.shape[1] > 1), *(measures[:8] or ["speedup", "efficiency", "slr"])]
        else:  # the figures of programs stand after those of tasks
            figures = [*measures, *names[names.index("failedAttempts") + 1:names.index("records")]][:8]
        return [(self.rows, list(dict.fromkeys([*about, *figures, "median", "p95", "inTime", "cost", "failure"])))]


class Comparison(Study):
    """A row for each scenario, platform, scheduler or system, and network.

    `standings` has a row for each scheduler, best mean rank first; it is empty of systems. json["contest"] has the wins, paired
    differences with their intervals, and performance profiles.
    """

    def __init__(self, parts: Parts) -> None:
        super().__init__(parts)
        self.standings = Table(parts[2]["standings"])

    def _shown(self) -> list[tuple[Table, list[str]]]:
        several = self.standings.rows > 1 and len(self.json["contest"]["cases"]) > 1
        return super()._shown() + [(self.standings, list(self.standings))] * several


class Tournament(Study):
    """A row for each scheduler, best first. Its rank is from bestRank to worstRank, by paired t-tests with Holm's correction.

    `cases` has the same for each scenario and platform, and `runs` the makespan and fingerprint of every run.
    """

    def __init__(self, native: studies.Tournament) -> None:
        parts = native.parts()
        super().__init__(parts)
        self.cases = Table(parts[2]["cases"])
        self._native = native

    @property
    def winner(self) -> Optional[str]:
        """The scheduler that is shown to be faster than every other; None where there is none."""
        winner: Optional[str] = self.json["winner"]
        return winner

    @property
    def citation(self) -> str:
        """One line with the size of the tournament, the version, and a digest of its question and results."""
        return str(self.json["citation"])

    @property
    def makespans(self) -> Column:
        """A line for each row, and a column for each seed and case; the case changes fastest."""
        return np.array([self.runs["makespan"][self.runs["scheduler"] == name] for name in self.rows["scheduler"]])

    def save(self, path: StrPath) -> None:
        """Writes the file that the command line and the window open. Of a scheduler in Python it holds name and results."""
        self._native.write(os.path.expanduser(path))

    def _title(self) -> str:
        return printable(f"{self.citation} " + (f"{self.winner} wins." if self.winner else "No winner."))

    def _shown(self) -> list[tuple[Table, list[str]]]:
        return [(self.rows, list(self.rows))]


def _cells(table: Table, names: list[str]) -> list[list[str]]:
    """The heading and the first and last rows, without the columns that are absent or have no value."""
    half = _SHOWN_ROWS // 2
    rows = [*range(table.rows)] if table.rows <= _SHOWN_ROWS else [*range(half), None, *range(table.rows - half, table.rows)]
    columns = []
    for name in names:
        cells = ["..." if row is None else _cell(table[name][row]) for row in rows] if name in table else []
        if set(cells) - {"", "..."}:
            columns.append(_shortened([f"{name} ({table.units[name]})" if name in table.units else name, *cells]))
    return [list(line) for line in zip(*columns)]


def _shortened(column: list[str]) -> list[str]:
    """Long cells lose their end. Those that would then look alike lose what they begin with in common instead."""
    def distinct(cell: str) -> str:
        alike = sorted({other for other in column if _short(other) == _short(cell)})
        start = len(os.path.commonprefix(alike)) - _SHOWN_CHARACTERS // 3
        return _short("..." + cell[start:] if len(alike) > 1 and start > 0 else cell)

    return [distinct(cell) for cell in column]


def _short(cell: str) -> str:
    line = "".join(character if character.isprintable() else " " for character in cell[:_SHOWN_CHARACTERS + 1])
    return line if len(line) <= _SHOWN_CHARACTERS else line[:_SHOWN_CHARACTERS - 3] + "..."


def _text_of(lines: list[list[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(*lines)]
    return "\n".join("  ".join(map(str.rjust, line, widths)).rstrip() for line in lines)


def _html_of(lines: list[list[str]]) -> str:
    def row(tag: str, cells: list[str]) -> str:
        return "<tr>" + "".join(f"<{tag}>{html.escape(cell)}</{tag}>" for cell in cells) + "</tr>"

    return f"<table><thead>{row('th', lines[0])}</thead><tbody>{''.join(row('td', line) for line in lines[1:])}</tbody></table>"
