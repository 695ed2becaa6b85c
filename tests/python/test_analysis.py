"""analyze() gives what the command line gives."""
import unittest

import clusterloom as cl
from support import ROOT, command_json

BUILD = ROOT / "tests/cases/own-runs/files/ninja"


class Analysis(unittest.TestCase):
    def test_of_a_build_folder_equals_the_command_lines(self):
        analysis = cl.analyze(BUILD, workers=3, price="2 USD")
        self.assertEqual(analysis.json, command_json("analyze", BUILD, "--workers", 3, "--price", "2 USD"))
        self.assertEqual(repr(analysis).splitlines()[0], analysis.sentence)

    def test_a_change_can_be_made(self):
        analysis = cl.analyze("montage")
        change = analysis.changes[0]
        self.assertLess(change["time"], analysis.time)
        self.assertEqual(cl.analyze("montage", set=change["set"]).time, change["time"])

    def test_names_a_wrong_argument(self):
        with self.assertRaisesRegex(cl.Error, "price"):
            cl.analyze(BUILD, price="cheap")


if __name__ == "__main__":
    unittest.main()
