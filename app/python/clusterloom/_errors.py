"""What the library raises and warns of."""
import os
import sys
import warnings
from types import FrameType
from typing import Optional


class Error(Exception):
    """What is wrong, and where. `place` is "line:column", a key or a task; it and `file` may be empty."""

    def __init__(self, file: str, place: str, cause: str) -> None:
        super().__init__(file, place, cause)
        self.file = file
        self.place = place
        self.cause = cause

    def __str__(self) -> str:
        where = ":".join(part for part in (self.file, self.place) if part)
        return f"{where}: {self.cause}" if where else self.cause


class SchedulerError(Error):
    """A scheduler asked for what makes no sense. Its run ends, even if it catches this."""


class ResultWarning(UserWarning):
    """A result rests on an assumption, or a run did not finish."""


for _type in (Error, SchedulerError, ResultWarning):
    _type.__module__ = "clusterloom"


def warn(text: str) -> None:
    """A ResultWarning at the user's line."""
    package = os.path.dirname(__file__) + os.sep
    level = 1
    frame: Optional[FrameType] = sys._getframe()
    while frame is not None and frame.f_code.co_filename.startswith(package):
        frame, level = frame.f_back, level + 1
    warnings.warn(text, ResultWarning, stacklevel=level)
