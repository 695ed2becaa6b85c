import unittest
from unittest import mock

import sanitize_changes
from sanitize_changes import MOST_TESTS, TESTS_A_SOURCE, sources_for, tests_about

INCLUDES = {"a.cpp": ["b.h", "c.h"], "b.cpp": ["b.h"], "d.cpp": ["c.h"], "b.h": ["inner.h"], "c.h": [], "inner.h": []}
TEXTS = {f"core/other/part{number}_test": "TEST(Core, RunsJobs)" for number in range(300)}


class Sources(unittest.TestCase):
    def test_a_changed_header_is_compiled_once(self):
        with mock.patch.object(sanitize_changes, "includes", INCLUDES.get), mock.patch("units.includes", INCLUDES.get):
            for changed, chosen in ((["b.h"], {"b.cpp"}), (["c.h"], {"a.cpp"}), (["c.h", "d.cpp"], {"d.cpp"}),
                                    (["inner.h"], {"a.cpp"}), (["deleted.cpp", "deleted.h"], set())):
                self.assertEqual(sources_for(changed, ["a.cpp", "b.cpp", "d.cpp"]), chosen)


class Tests(unittest.TestCase):
    def test_each_source_gets_its_own_test_first(self):
        texts = {**TEXTS, "core/import/logs_test": "TEST(Logs, ReadsSacct)", "sim/flow/network_test": ""}
        names = tests_about(["core/features/jobs/sacct.cpp", "sim/flow/network.cpp"], texts)
        self.assertEqual(names[:2], ["core/import/logs_test", "sim/flow/network_test"])
        self.assertLessEqual(len(names), 2 * TESTS_A_SOURCE)

    def test_a_large_change_gets_no_more_than_the_most(self):
        words = [first + second + "x" for first in "abcdefghijklmno" for second in "abcdefghijklmno"]
        names = tests_about([f"core/{word}.cpp" for word in words], {f"core/{word}_test": "" for word in words})
        self.assertEqual(len(set(names)), MOST_TESTS)
