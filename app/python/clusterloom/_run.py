"""What came of a run."""
from ._native import runs


class Run:
    def __init__(self, native: runs.Run) -> None:
        self._native = native

    @property
    def makespan(self) -> float:
        return self._native.makespan()

    @property
    def fingerprint(self) -> str:
        return self._native.fingerprint()
