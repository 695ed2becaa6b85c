"""Places each ready task on the free node that lacks the fewest bytes of its inputs."""
import clusterloom


def locality(view: clusterloom.View) -> None:
    for task in view.ready:
        costs = [(view.data.missing(task, node), node) for node, start, finish in view.nodes.fitting(task)]
        if costs:
            view.place(task, min(costs)[1])
