"""Clusterloom: simulate workloads on clusters, compare schedulers and size clusters.

    import clusterloom
    run = clusterloom.run("montage[images=12]", "heft", platform="star[nodes=6]")
    print(run.makespan, run.tasks.to_pandas())

Times are seconds, sizes bytes. Schedulers learn in clusterloom.learning.
"""
from ._errors import Error, ResultWarning, SchedulerError
from ._native import version as __version__
from ._native.view import View
from ._run import Run
from ._scenario import Scenario, ScenarioLike, read
from ._scheduler import Scheduler, named, static
from ._simulate import run

__all__ = ["Error", "ResultWarning", "Run", "Scenario", "ScenarioLike", "Scheduler", "SchedulerError", "View", "__version__",
           "named", "read", "run", "static"]
