"""A metric: the busiest node's computing time, as a multiple of the mean over the nodes that computed."""
import numpy as np

import clusterloom


def imbalance(run: clusterloom.Run) -> float:
    tasks = run.tasks
    busy = np.bincount(tasks["node"], weights=tasks["finish"] - tasks["begin"])
    return float(busy.max() / busy[busy > 0].mean())
