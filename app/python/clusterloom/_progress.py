"""How far long work is."""
import contextlib
import sys
import time
from typing import Callable, Iterator, Optional, Union

# Called about every 50 ms with the step, what is done and the total (0: not known). What it raises stops the work.
Watcher = Callable[[str, int, int], object]
# None: a line on a terminal or in a notebook once the work has taken a second. True: that line at once and anywhere.
Progress = Union[None, bool, Watcher]


class _Line:
    def __init__(self, always: bool) -> None:
        self._always = always
        self._due = time.monotonic() + (0 if always else 1)
        self._width = 0

    def __call__(self, step: str, done: int, total: int) -> None:
        if time.monotonic() >= self._due and (self._always or _is_watched()):
            self._due = time.monotonic() + 0.2
            self._write(f"{step}: {done:,} of {total:,}" if total else step)

    def clear(self) -> None:
        if self._width:
            self._write("", end="\r")

    def _write(self, text: str, end: str = "") -> None:
        # Notebooks know the carriage return, but no sequence that clears a line.
        print("\r" + text.ljust(self._width), end=end, file=sys.stderr, flush=True)
        self._width = len(text)


def _is_watched() -> bool:
    return "ipykernel" in sys.modules or (sys.stderr is not None and sys.stderr.isatty())


@contextlib.contextmanager
def watching(progress: Progress) -> Iterator[Optional[Watcher]]:
    """What the engine is to call for the argument `progress`."""
    if callable(progress):
        yield progress
    elif progress is None or progress:
        line = _Line(always=bool(progress))
        try:
            yield line
        finally:
            line.clear()
    else:
        yield None
