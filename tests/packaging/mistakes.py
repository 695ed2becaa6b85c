"""Not to be run. `mypy --strict` reports an `ignore` that is not needed, so it accepts this only if it finds every mistake."""
import clusterloom


def no_view() -> None:
    pass


def wrong_calls(view: clusterloom.View) -> None:
    view.place("first", 0)  # type: ignore[arg-type]
    view.tasks.colour(0)  # type: ignore[attr-defined]


clusterloom.run(12)  # type: ignore[arg-type]
clusterloom.run("chain", no_view)  # type: ignore[arg-type]
name: str = clusterloom.run("chain").makespan  # type: ignore[assignment]
