"""user.py FOLDER [FIGURE]: somebody's script, for a module installed below FOLDER. It runs, and `mypy --strict` accepts it."""
import importlib.metadata
import sys
from pathlib import Path

import clusterloom


def first_fit(view: clusterloom.View) -> None:
    for task in view.ready:
        for node, _, _ in view.nodes.fitting(task)[:1]:
            view.place(task, node)


assert Path(clusterloom.__file__).is_relative_to(sys.argv[1]), clusterloom.__file__
assert importlib.metadata.version("clusterloom") == clusterloom.__version__
schedulers: list[clusterloom.Scheduler] = [first_fit, "heft"]
for scheduler in schedulers:
    run = clusterloom.run("montage[images=4]", scheduler, platform="stock:torus")
    assert 0 < run.tasks["finish"].max() <= run.makespan
for path in sys.argv[2:]:
    run.figure().save(path)
    assert "<svg" in Path(path).read_text(encoding="utf-8")
