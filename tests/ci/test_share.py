import unittest

from share import share_of

FOLDERS = ("cli", "core/model/graph", "core/systems", "core/results/trace", "sim/world/flow", "sim/real")
NAMES = [f"{folder}/part{number}_test" for folder in FOLDERS for number in range(10)]


def names_in(folder):
    return {name for name in NAMES if name.startswith(folder)}


class Share(unittest.TestCase):
    def test_is_a_third_however_much_changed(self):
        for changed in ([], ["README.md"], [f"tests/{name}.cpp" for name in NAMES]):
            self.assertEqual(len(set(share_of(NAMES, changed, "commit"))), 20)

    def test_holds_the_tests_of_the_latest_change(self):
        for path, folder in (("core/model/graph/csr.h", "core/model/graph"), ("app/cli/main.cpp", "cli"),
                             ("core/systems/spark/plan.cpp", "core/systems"), ("app/features/studies/cli/a.cpp", "cli")):
            changed = ["core/results/trace/README.md", "app/views/dag/view.cpp", path, "sim/world/flow/link.cpp"]
            share = share_of(NAMES, changed, "commit")
            self.assertLessEqual(names_in(folder), set(share))

    def test_begins_with_the_test_of_the_changed_file(self):
        for number in range(10):
            for path in (f"sim/world/flow/part{number}.cpp", f"tests/sim/world/flow/part{number}_test.cpp"):
                self.assertEqual(share_of(NAMES, [path], "commit")[0], f"sim/world/flow/part{number}_test")

    def test_gives_every_test_its_turn(self):
        drawn = {name for commit in range(60) for name in share_of(NAMES, ["core/model/graph/csr.h"], str(commit))}
        self.assertEqual(drawn, set(NAMES))
