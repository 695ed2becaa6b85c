"""The templates that name all nodes of a job, choose its size, reject it or plan again: against calculations that are made here,
and against the same schedulers in Python."""
import heapq
import json
import math
import random
import unittest

import clusterloom
from support import EXAMPLES

TEMPLATES = EXAMPLES / "10-write-your-own"


def under(template, scenario):
    return clusterloom.run(scenario, f"{TEMPLATES}/{template}")


def random_jobs(seed, count, more):
    """Whole seconds, so that ties are exact. `more` draws the other keys of a job."""
    draw, jobs, release = random.Random(seed), [], 0
    for number in range(count):
        release += draw.randint(1, 12)
        jobs.append({"id": f"j{number}", "release": release, **more(draw)})
    return jobs


def first_come_first_served(jobs, free, decide):
    """The finish of each job. decide(job, free, waiting) gives the amounts that it takes of each node and its time, or None."""
    finishes, running, now, head = [], [], 0, 0
    while head < len(jobs):
        while running and running[0][0] <= now + 1e-7:
            free = [a + b for a, b in zip(free, heapq.heappop(running)[1])]
        waiting = sum(job["release"] <= now for job in jobs[head:])
        if waiting and (decision := decide(jobs[head], free, waiting)):
            taken, seconds = decision
            free = [a - b for a, b in zip(free, taken)]
            heapq.heappush(running, (now + seconds, taken))
            finishes.append(now + seconds)
            head += 1
        else:
            now = min([end for end, _ in running] + [job["release"] for job in jobs[head:] if job["release"] > now])
    return finishes


class Templates(unittest.TestCase):
    def assert_finishes(self, run, expected):
        self.assertEqual(len(run.tasks["finish"]), len(expected))
        for finish, wanted in zip(run.tasks["finish"], expected):
            self.assertAlmostEqual(finish, wanted, places=5)

    def test_each_has_fewer_than_60_lines(self):
        for path in TEMPLATES.glob("*.lua"):
            self.assertLess(len(path.read_text().splitlines()), 60, path)

    def test_packing_and_spreading_gpus_equal_a_separate_simulation(self):
        def gpus(draw):
            parts, together = draw.choice([(1, 1), (1, 1), (2, 1), (3, 1), (4, 4), (6, 2), (8, 4)])
            return {"work": draw.randint(5, 40) * 1e13, "accelerator": "gpu", "parts": parts, "partsPerNode": together}

        def decide(job, free, _):
            unit, taken = job["partsPerNode"], [0] * len(free)
            while (left := job["parts"] - sum(taken)) > 0:
                room = [(a - b) // unit * unit for a, b in zip(free, taken)]
                if max(room) == 0:
                    return None
                holding = [each for each in room if each >= left and policy == "pack"]
                chosen = min(holding) if holding else max(room)
                taken[room.index(chosen)] += min(left, chosen) if policy == "pack" else unit
            return taken, job["work"] / 1e13

        jobs, waits = random_jobs(1, 200, gpus), {}
        for policy in ("pack", "spread"):
            scenario = {"platform": "star[nodes=4,cores=8,gpus=4]", "workload": {"tasks": jobs}}
            run = under(f"gpu-placement.lua[policy={policy}]", scenario)
            self.assert_finishes(run, first_come_first_served(jobs, [4] * 4, decide))
            waits[policy] = run.metric("meanWait")
        self.assertLess(waits["pack"], waits["spread"])

    def test_equal_shares_follow_amdahls_law(self):
        for count in (1, 2, 4, 16):
            jobs = [{"id": f"j{i}", "work": 160e9, "parts": 16, "minParts": 1, "serialFraction": 0.1} for i in range(count)]
            run = under("equal-shares.lua", {"platform": "star[nodes=4,cores=4]", "workload": {"tasks": jobs}})
            self.assert_finishes(run, [160 * (0.1 + 0.9 * count / 16)] * count)
            self.assertAlmostEqual(run.metric("utilisation"), 1)
            self.assertAlmostEqual(run.metric("areaBound"), 10 * count)

    def test_equal_shares_equal_a_separate_simulation(self):
        def moldable(draw):
            return {"work": draw.randint(20, 120) * 1e9, "parts": draw.choice([4, 8, 16]), "minParts": draw.randint(1, 3),
                    "serialFraction": draw.uniform(0, 0.2)}

        def decide(job, free, waiting):
            size, serial = max(job["minParts"], min(free[0] // waiting, job["parts"])), job["serialFraction"]
            return ([size], job["work"] / 1e9 * (serial + (1 - serial) / size)) if size <= free[0] else None

        jobs = random_jobs(2, 200, moldable)
        run = under("equal-shares.lua", {"platform": "star[nodes=4,cores=4]", "workload": {"tasks": jobs}})
        self.assert_finishes(run, first_come_first_served(jobs, [16], decide))

    def test_admission_without_slack_loses_what_erlangs_formula_says(self):
        servers, offered, count = 4, 3.2, 20000
        lost = offered ** servers / math.factorial(servers) / sum(offered ** k / math.factorial(k) for k in range(servers + 1))
        jobs = f"jobs[tasks={count},capacity=4,max-width=1,load=0.8,time=10s,times=exponential,estimates=exact,deadline-factor=1]"
        run = under("admission.lua", {"platform": "star[nodes=4]", "workload": jobs})
        self.assertEqual(run.outcome, "finished")
        self.assertAlmostEqual(run.metric("rejectedJobs") / count, lost, delta=0.01)

    def test_no_admitted_job_is_late(self):
        scenario = {"platform": "star[nodes=4,cores=4]", "workload": "jobs[tasks=300,max-width=8,load=1.3,deadline-factor=6]"}
        run = under("admission.lua", scenario)
        self.assertGreater(run.metric("rejectedJobs"), 10)
        self.assertEqual(run.metric("maxTardiness"), 0)
        self.assertAlmostEqual(run.metric("missedDeadlines"), run.metric("rejectedJobs") / 300)
        self.assertGreater(clusterloom.run(scenario, "fcfs").metric("maxTardiness"), 0)

    def test_replanning_without_trouble_is_the_published_heft(self):
        canonical = json.loads((EXAMPLES / "01-canonical-graph/scenario.json").read_text())
        run = under("replanning-heft.lua", canonical)
        self.assertEqual((run.makespan, run.fingerprint), (80, clusterloom.run(canonical, "heft").fingerprint))

    def test_replanning_uses_a_repaired_node_and_avoids_a_late_one(self):
        twelve = {"platform": "star[nodes=2]", "workload": {"tasks": [{"id": f"t{i}", "work": 10e9} for i in range(12)]}}
        # Two tasks are done when n1 returns at 20 s, and the other ten take five rounds.
        repaired = {**twelve, "failures": {"crashes": [{"node": "n1", "at": 5, "repair": 15}]}}
        self.assertEqual([under("replanning-heft.lua", repaired).makespan, clusterloom.run(repaired, "heft").makespan], [70, 120])
        # The first task of n1 ends at 40 s, when five are done. The other seven take four rounds.
        late = {**twelve, "failures": {"slowdowns": [{"node": "n1", "at": 0, "duration": 40, "factor": 4}]}}
        self.assertEqual([under("replanning-heft.lua", late).makespan, clusterloom.run(late, "heft").makespan], [80, 90])


class InPython(unittest.TestCase):
    def test_parts_and_sizes_are_those_of_lua(self):
        @clusterloom.declare(clairvoyant=False)
        def equal_shares(view):
            for index, job in enumerate(view.ready):
                places = [node for node in view.nodes for _ in range(view.nodes.room(job, node))]
                size = max(view.tasks.min_parts(job), min(len(places) // (len(view.ready) - index), view.tasks.parts(job)))
                if size > len(places):
                    return
                assert view.estimate.with_parts(job, 0, size) >= view.estimate.compute(job, 0)
                assert view.tasks.parts_per_node(job) == 1
                view.place_parts(job, places[:size])
        scenario = TEMPLATES / "moldable-jobs.json"
        self.assertEqual(clusterloom.run(scenario, equal_shares).fingerprint, clusterloom.run(scenario).fingerprint)
        with self.assertRaisesRegex(clusterloom.SchedulerError, "one node for each part"):
            clusterloom.run(TEMPLATES / "gpu-jobs.json", lambda view: view.place_parts(view.ready[0], [0]))

    def test_rejections_are_those_of_lua(self):
        @clusterloom.declare(rejects=True)
        def no_waiting(view):
            for job in view.ready:
                node = view.nodes.first_fitting(job)
                view.reject(job) if node is None else view.place(job, node)
        jobs = "jobs[tasks=200,capacity=2,max-width=1,estimates=exact,deadline-factor=1]"
        scenario = {"platform": "star[nodes=2]", "workload": jobs}
        self.assertEqual(clusterloom.run(scenario, no_waiting).fingerprint, under("admission.lua", scenario).fingerprint)
        with self.assertRaisesRegex(clusterloom.SchedulerError, "must declare 'rejects'"):
            clusterloom.run(scenario, lambda view: view.reject(view.ready[0]))

    def test_a_tournament_ranks_by_a_function(self):
        def transfers(run):
            return run.transfers.rows
        held = clusterloom.tournament("montage", "heft,fifo", repeat=6, rank_by=clusterloom.using(transfers, better="less"))
        self.assertEqual(held.winner, "heft")

    def test_a_replan_without_its_declaration_is_named(self):
        class First:
            def replan(self, *event):
                return True

            def plan(self, view):
                for task in view.tasks.by(view.tasks.ranks()):
                    view.schedule.place(task, 0)
        with self.assertWarnsRegex(clusterloom.ResultWarning, "never called"):
            clusterloom.run("montage", First)

    def test_new_plans_are_those_of_lua(self):
        @clusterloom.declare(replans=True)
        class Heft:
            def replan(self, view, event, which, late, now):
                if event != "done":
                    events.append((event, which, now, view.nodes.up(which)))
                return event != "done" or late > 0.001

            def plan(self, view):
                for task in view.tasks.by(view.tasks.ranks()):
                    view.schedule.place(task, min(view.nodes.fitting(task), key=lambda option: option[2])[0])
        events = []
        scenario = {"workload": "cholesky[tiles=6]", "information": "noisy",
                    "failures": {"crashes": [{"node": "n1", "at": 2, "repair": 3}]}}
        self.assertEqual(clusterloom.run(scenario, Heft).fingerprint, under("replanning-heft.lua", scenario).fingerprint)
        self.assertEqual(events, [("down", 1, 2, False), ("up", 1, 5, True)])
