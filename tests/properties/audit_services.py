"""The random services of audit.py, with what is known of them without the product."""
import math
from dataclasses import dataclass
from random import Random

from audit_works import Args


@dataclass
class Service:
    """One tier with an optional pool, and a goal for its 99th percentile. Times are exponential, and in seconds."""

    rate: float
    time: float
    workers: int
    limit: float
    query: float = 0
    pool: int = 0
    spike: float = 1  # times the rate, for a quarter of the duration
    balancer: str = "round-robin"

    @property
    def duration(self) -> float:
        return 150 * (self.time + self.query)

    @property
    def mean_rate(self) -> float:
        return self.rate * (3 + self.spike) / 4

    def question(self, unit: str = "s") -> Args:
        def span(seconds: float) -> str:
            return f"{seconds * {'s': 1, 'ms': 1000}[unit]:.9g}{unit}"

        parts = [f"rate={self.rate:.9g},time={span(self.time)},workers={self.workers},duration={span(self.duration)}"]
        parts += [f"pool={self.pool},query={span(self.query)}"] if self.pool else []
        parts += [f"spike={self.spike * self.rate:.9g}"] if self.spike > 1 else []
        given = [f"service[{','.join(parts)}]", "--system", f"service[balancer={self.balancer}]"]
        return ["plan", *given, "--goal", f"p99 <= {span(self.limit)}", "--runs", "4", "--no-assumptions"]


def service(rng: Random, twist: str) -> Service:
    """A service that keeps 6 to 20 workers busy. Its goal can be met, as the 99th percentile of the work is at most 4.6 means."""
    busy, held = rng.randint(6, 19) + 0.5, rng.choice([0.02, 0.1, 0.5, 4])
    query = held * rng.choice([0.25, 0.5, 0.75]) if twist == "pool" or (twist != "plain" and rng.random() < 0.3) else 0
    return Service(
        busy / held,
        held - query,
        rng.choice([2, 4, 8]),
        held * rng.randint(8, 16),
        query,
        math.ceil(busy * query / held * rng.uniform(0.5, 2)),
        rng.choice([1.5, 2]) if twist == "spike" else 1,
        rng.choice(["least-connections", "random", "two-choices", "one-queue"]) if twist == "balancer" else "round-robin",
    )
