"""Clusterloom: simulate workloads on clusters, compare schedulers and size clusters.

    import clusterloom
    run = clusterloom.run("montage[images=12]", "heft", platform="star[nodes=6]")
    print(run.makespan, run.tasks.to_pandas())

Times are seconds, sizes bytes. Schedulers learn in clusterloom.learning.
"""
import importlib
from typing import TYPE_CHECKING

from ._analysis import Analysis, analyze
from ._catalog import catalog
from ._errors import Error, ResultWarning, SchedulerError
from ._figure import Figure
from ._measure import Measurement, measure
from ._native import version as __version__
from ._native.view import View
from ._plan import Plan, plan
from ._program import Program
from ._real import RealRun, run_real
from ._run import Run, load
from ._scenario import Scenario, ScenarioLike, read
from ._scheduler import Scheduler, declare, named, static, using
from ._search import Search, search
from ._simulate import run, run_external
from ._studies import compare, sweep, tournament
from ._study import Comparison, Study, Tournament
from ._table import Table

__all__ = ["Analysis", "Comparison", "Error", "Figure", "Measurement", "Plan", "Program", "RealRun", "ResultWarning", "Run",
           "Scenario", "ScenarioLike", "Scheduler", "SchedulerError", "Search", "Study", "Table", "Tournament", "View",
           "__version__", "analyze", "catalog", "compare", "declare", "load", "measure", "named", "plan", "read", "run",
           "run_external", "run_real", "search", "static", "sweep", "tournament", "using"]

if TYPE_CHECKING:
    from . import learning as learning  # noqa: F401
else:
    def __getattr__(name: str) -> object:
        """`learning` is imported when it is first used, as it imports Gymnasium where that is installed."""
        if name != "learning":
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return importlib.import_module(".learning", __name__)
