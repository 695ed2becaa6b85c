"""Results as NumPy columns."""
import html
from typing import TYPE_CHECKING, Any, Optional, Union

import numpy as np
from numpy.typing import NDArray

if TYPE_CHECKING:
    import pandas

    from ._native.runs import Numbers

Column = NDArray[Any]
_Numbers = Union["Numbers", Column]
# What the engine gives: the number of rows, and of each column its name, unit and numbers, texts, or words with their codes.
Columns = tuple[int, list[tuple[str, str, Union[_Numbers, list[str], tuple[list[str], _Numbers]]]]]

_SHOWN_ROWS = 10
_SHOWN_COLUMNS = 30


class Table(dict[str, Column]):
    """Columns of equal length by name, as read-only NumPy arrays. Numbers are the engine's own memory.

    `rows` is their length and `units` has the SI unit of each column that has one. No value is NaN among real numbers, -1 among
    integers and None among texts; to_pandas() marks all three as missing.
    """

    def __init__(self, columns: Columns) -> None:
        super().__init__()
        self.rows = columns[0]
        self.units = {name: unit for name, unit, _ in columns[1] if unit}
        self._coded: dict[str, tuple[Column, list[str], Column]] = {}  # the column that was made of words and codes, and these
        for name, _, values in columns[1]:
            if isinstance(values, tuple):
                words, codes = values[0], np.asarray(values[1])
                column = np.array([*words, None], dtype=object)[codes]
                self._coded[name] = (column, words, codes)
            elif isinstance(values, list):
                column = np.array(values, dtype=object)
                column[column == ""] = None
            else:
                column = np.asarray(values)
            column.flags.writeable = False
            self[name] = column

    def to_pandas(self, copy: bool = False) -> "pandas.DataFrame":
        """A data frame on the same numbers, which are read-only unless `copy` is set.

        Recurring words become categoricals, and integers with gaps Int64. The units are in attrs["units"].
        """
        import pandas

        def converted(name: str, column: Column) -> Any:
            if coded := self._words_and_codes(name):
                return pandas.Categorical.from_codes(coded[1], pandas.Index(coded[0], dtype=object))
            if column.dtype == np.int64 and (missing := column == -1).any():
                return pandas.arrays.IntegerArray(column, missing)
            return column

        frame = pandas.DataFrame({name: converted(name, np.asarray(column)) for name, column in self.items()}, copy=copy)
        frame.attrs["units"] = dict(self.units)
        return frame

    def copy(self) -> "Table":
        """Another table of the same columns."""
        other = Table((self.rows, []))
        other.update(self)
        other.units, other._coded = dict(self.units), self._coded
        return other

    def __missing__(self, name: str) -> Column:
        raise KeyError(f"no column {name!r}; there are {', '.join(self) or 'none'}")

    def __reduce__(self) -> tuple[Any, ...]:
        columns = [(name, self.units.get(name, ""), self._words_and_codes(name) or column) for name, column in self.items()]
        return Table, ((self.rows, columns),)

    def __repr__(self) -> str:
        names = list(self)
        shown = names if len(names) <= _SHOWN_COLUMNS else [*names[:_SHOWN_COLUMNS], "..."]
        return f"<Table of {self._size()}: {', '.join(shown)}>"

    def _repr_pretty_(self, printer: Any, cycle: bool) -> None:
        """IPython would print it as a dict."""
        printer.text(repr(self))

    def _repr_html_(self) -> str:
        def line(tag: str, cells: list[str]) -> str:
            cells = cells if len(self) <= _SHOWN_COLUMNS else [*cells, "…"]
            return "<tr>" + "".join(f"<{tag}>{html.escape(printable(cell))}</{tag}>" for cell in cells) + "</tr>"

        names = list(self)[:_SHOWN_COLUMNS]
        half = _SHOWN_ROWS // 2
        rows: list[Optional[int]] = (
            [*range(self.rows)] if self.rows <= _SHOWN_ROWS else [*range(half), None, *range(self.rows - half, self.rows)])
        head = line("th", [f"{name} ({self.units[name]})" if name in self.units else name for name in names])
        body = "".join(line("td", ["…" if row is None else _cell(self[name][row]) for name in names]) for row in rows)
        return f"<table><thead>{head}</thead><tbody>{body}</tbody></table><p>{self._size()}</p>"

    def _size(self) -> str:
        return f"{self.rows:,} row{'' if self.rows == 1 else 's'}"

    def _words_and_codes(self, name: str) -> Optional[tuple[list[str], Column]]:
        coded = self._coded.get(name)
        return coded[1:] if coded and coded[0] is self[name] else None


def _cell(value: Any) -> str:
    if isinstance(value, np.floating):
        return "" if np.isnan(value) else f"{value:.6g}"
    return "" if value is None or (isinstance(value, np.int64) and value == -1) else str(value)


def printable(text: str) -> str:
    """Names keep the bytes of their files that are no UTF-8, which a notebook cannot be sent."""
    return text.encode(errors="replace").decode()
