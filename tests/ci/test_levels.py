import unittest

from levels import why_left_out

PIP, LIBRARIES, HOSTS = "packaging: installed by pip", "systems: missing libraries", "systems: three hosts"
WINDOW = [f"app: test_part{number}" for number in range(100)]
NAMES = [PIP, LIBRARIES, HOSTS, "core/base/file_test", "compat: 1.9.0", "app: test_readability", "app: test_readability at 150 %"]


def left_out(level, changed=(), names=NAMES):
    return {name for name in names if why_left_out(name, level, changed)}


class Levels(unittest.TestCase):
    def test_all_leaves_nothing_out(self):
        self.assertEqual(left_out("all", names=NAMES + WINDOW), set())

    def test_quick_takes_the_unit_tests_the_sweeps_and_some_of_the_window(self):
        self.assertEqual(left_out("quick", ["CMakeLists.txt"]), {PIP, LIBRARIES, HOSTS, "app: test_readability at 150 %"})
        self.assertIn(len(left_out("quick", names=WINDOW)), range(60, 90))

    def test_ci_takes_the_whole_window(self):
        self.assertEqual(left_out("ci", names=WINDOW), set())

    def test_ci_takes_what_a_change_concerns(self):
        unchanged = left_out("ci")
        for path, added in (("core/model/graph/csr.cpp", set()), ("app/python/episode.cpp", {PIP}),
                            ("sim/parallel/threads.cpp", {HOSTS}), ("sim/real/kernels/classifier.cpp", {HOSTS, LIBRARIES}),
                            ("core/CMakeLists.txt", {PIP, LIBRARIES, HOSTS}), ("app/gui.cmake", {PIP, LIBRARIES, HOSTS})):
            self.assertEqual(unchanged - left_out("ci", [path]), added, path)
