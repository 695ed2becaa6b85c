import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import lint
import units

FILES = {"a.cpp": '#include "outer.h"', "b.cpp": "", "outer.h": '#include "inner.h"', "inner.h": ""}


class ChangedFiles(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(units, "ROOT", self.root))
        self.enterContext(mock.patch.multiple(lint, ROOT=self.root, CLEAN=self.root / "cache", settings_hash=lambda: "today"))
        for path, text in FILES.items():
            (self.root / path).write_text(text)

    def check(self, changed, fails=lambda sources: False):
        """The sources of each call of clang-tidy, and whether the check passes."""
        calls = []

        def tidy(words):
            calls.append(Path(words[words.index("--") - 1]).read_text().split('"')[1::2])
            return subprocess.CompletedProcess(words, 0, "b.cpp:1:1: error: wrong" if fails(calls[-1]) else "")

        unit = lint.written_unit(self.root / "unit.cxx", ["a.cpp", "b.cpp"], [])
        with mock.patch.object(lint, "run", tidy):
            return calls, not lint.check_changed([unit], set(FILES), set(FILES) - changed).findings

    def test_reads_what_changed_and_what_includes_it(self):
        self.assertEqual(self.check(set()), ([], True))
        self.assertEqual(self.check({"b.cpp"}), ([["b.cpp"]], True))
        self.assertEqual(self.check({"inner.h"}), ([["a.cpp"]], True))
        self.assertEqual(self.check(set(FILES)), ([["a.cpp", "b.cpp"]], True))

    def test_the_whole_unit_decides_on_a_finding(self):
        calls = [["b.cpp"], ["a.cpp", "b.cpp"]]
        self.assertEqual(self.check({"b.cpp"}, lambda sources: True), (calls, False))
        self.assertEqual(self.check({"b.cpp"}, lambda sources: "a.cpp" not in sources), (calls, True))

    def test_nothing_is_clean_under_other_settings(self):
        with mock.patch.object(lint, "unchanged_since", lambda commit: {"a.cpp"}):
            self.assertEqual(lint.known_clean("commit today"), {"a.cpp"})
            self.assertEqual(lint.known_clean("commit earlier"), set())
