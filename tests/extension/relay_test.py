"""The toy feature of this folder appears in every face of the product. usage: relay_test.py FOLDER_OF_THE_PROGRAMS"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = Path(sys.argv[1])
SCENARIO = {"clusterloom": 1, "platform": "star[nodes=3]", "workload": "chain[tasks=5]", "system": "relay[lap=2s]",
            "baton": "3s"}


class Relay(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "s.json").write_text(json.dumps(SCENARIO))

    def output_of(self, *words):
        environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen", "HOME": str(self.folder), "PYTHONPATH": str(self.folder)}
        done = subprocess.run(words, cwd=self.folder, env=environment, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def command(self, words):
        return self.output_of(PROGRAMS / "relay_cli", *words.split())

    def test_run(self):
        self.assertRegex(self.command("run s.json"), r"handovers of the baton +4\b")
        data = json.loads(self.command("run s.json --json"))
        self.assertEqual(data["makespan"], 10)
        self.assertIn('"handovers"', json.dumps(data["system"]))

    def test_key_and_metric(self):
        self.assertRegex(self.command("sweep s.json --vary baton=3s,7s --metric raceTime"), r"13(\.0+)? s[\s\S]*17(\.0+)? s")

    def test_view(self):
        self.output_of(PROGRAMS / "relay_gui", "s.json", "--figure", "baton", "--out", "b.svg")
        self.assertIn("#ff00ff", (self.folder / "b.svg").read_text())

    def test_list_and_comparison(self):
        self.assertIn("One task at a time", self.command("systems"))
        self.assertRegex(self.command("compare s.json --systems all"), r"relay.* 10(\.0+)? s")

    def test_saved_run_and_html_report(self):
        self.command("run s.json --save r.loom")
        self.command("convert r.loom r.html")
        page = (self.folder / "r.html").read_text()
        self.assertIn("handovers of the baton", page)
        self.assertIn("Laps of the relay", page)
        self.assertIn("It is the turn of n1", self.command("explain r.loom --task t1"))

    def test_python(self):
        shutil.copytree(ROOT / "app/python/clusterloom", self.folder / "clusterloom")
        shutil.copy(PROGRAMS / "_native.so", self.folder / "clusterloom")
        code = "import clusterloom; run = clusterloom.run('s.json'); print(run.makespan, run.table('laps')['time'][0])"
        self.assertEqual(self.output_of(sys.executable, "-c", code).split(), ["10.0", "2.0"])

    def test_window(self):
        self.output_of(PROGRAMS / "relay_gui", "s.json", "--figure", "timeline", "--out", "t.svg")
        self.assertIn("relay", (self.folder / "t.svg").read_text())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
