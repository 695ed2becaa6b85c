"""The programs without features do the first job, and never give another result than the complete ones.

usage: minimal_test.py FOLDER_OF_THE_PROGRAMS
"""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

EXAMPLES = Path(__file__).resolve().parents[2] / "examples"
FIRST = EXAMPLES / "02-image-recognition/scenario.json"
PROGRAMS = Path(sys.argv[1])


def run(program, *words):
    return subprocess.run([PROGRAMS / program, *words], capture_output=True, text=True)


class Minimal(unittest.TestCase):
    def test_three_answers(self):
        self.assertRegex(run("clusterloom-minimal", "answers", FIRST).stdout,
                         r"formula +51.16 s.*\nsimulation +15.28 s.*\nreal run[\s\S]*240 images, 99.17 % right")

    def test_it_says_what_it_lacks(self):
        refused = run("clusterloom-minimal", "run", FIRST, "--fail", "n1 crashes at 1 s")
        self.assertIn("--fail: 'n1 crashes at 1 s': only the complete program", refused.stderr)
        crash = ["run", "chain", "--set", 'failures={"crashes": [{"node": "n0", "at": 0.1}]}', "--platform", "star[nodes=1]"]
        self.assertIn("may try more remedies", run("clusterloom-minimal", *crash).stdout)
        self.assertNotIn("may try more remedies", run("clusterloom", *crash).stdout)

    def test_window(self):
        with tempfile.TemporaryDirectory() as folder:
            done = run("clusterloom-gui-minimal", FIRST, "--screenshot", f"{folder}/first.png")
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertGreater(Path(folder, "first.png").stat().st_size, 30000)

    def test_every_example_is_refused_or_runs_as_ever(self):
        alike, refused = 0, 0
        for path in sorted(EXAMPLES.rglob("scenario.json")):
            minimal = run("clusterloom-minimal", "run", path, "--json")
            if minimal.returncode == 2:
                refused += 1
                continue
            complete = run("clusterloom", "run", path, "--json")
            self.assertEqual(json.loads(minimal.stdout)["fingerprint"], json.loads(complete.stdout)["fingerprint"], path)
            alike += 1
        self.assertGreater(alike, 5)
        self.assertGreater(refused, 30)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
