"""A stream job through the general functions."""
import unittest

import clusterloom


class Streams(unittest.TestCase):
    def test_an_overloaded_job_runs_at_the_rate_of_its_bottleneck(self) -> None:
        operators = [{"name": "in", "rate": 1000}, {"name": "slow", "time": "4 ms", "parallelism": 2}]
        run = clusterloom.run({"clusterloom": 1, "system": "streaming[slotSharing=false]",
                               "workload": {"duration": 60, "operators": operators}})
        self.assertAlmostEqual(run.metric("system.throughput"), 500, places=3)
