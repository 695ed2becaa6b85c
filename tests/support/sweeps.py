"""The cases that an exhaustive sweep runs: all of them, or every fifth if LOOM_QUICK_TESTS is 1."""
import atexit
import os

IS_QUICK = os.environ.get("LOOM_QUICK_TESTS") == "1"
STEP = 5 if IS_QUICK else 1
counts = []


def quick_sample(cases, noun):
    taken = cases[::STEP]
    counts.append(f"{len(taken)} of {len(cases)} {noun}")
    return taken


@atexit.register
def print_counts():
    if IS_QUICK and counts:
        print("sample: " + ", ".join(counts))
