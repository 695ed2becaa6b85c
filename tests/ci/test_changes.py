import tempfile
import unittest
from pathlib import Path
from unittest import mock

import changes


class Changes(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(changes, "ROOT", self.root))
        changes.git("init")
        self.write("old.cpp")
        self.start = self.commit()

    def write(self, path, word=None):
        (self.root / path).write_text("".join(f"{word or path} {line}\n" for line in range(20)))

    def commit(self):
        changes.git("add", "--all")
        changes.git("-c", "user.name=test", "-c", "user.email=test@localhost", "-c", "commit.gpgSign=false", "commit", "-m", "a")
        return changes.git("rev-parse", "HEAD")[0]

    def test_finds_committed_staged_and_untracked_files(self):
        self.write("committed.cpp")
        self.commit()
        self.write("staged.cpp")
        changes.git("add", "staged.cpp")
        self.write("untracked.cpp")
        self.assertCountEqual(changes.added_since(self.start), ["committed.cpp", "staged.cpp", "untracked.cpp"])

    def test_an_old_file_stays_old_when_it_is_moved_and_rewritten(self):
        changes.git("mv", "old.cpp", "moved.cpp")
        self.commit()
        self.write("moved.cpp", "something else")
        self.commit()
        self.assertEqual(changes.added_since(self.start), [])

    def test_a_new_file_at_the_path_of_an_old_one_is_new(self):
        changes.git("mv", "old.cpp", "moved.cpp")
        self.commit()
        self.write("old.cpp", "something else")
        self.commit()
        self.assertEqual(changes.added_since(self.start), ["old.cpp"])

    def test_finds_a_file_that_a_merge_created(self):
        changes.git("checkout", "-b", "side")
        self.write("side.cpp")
        self.commit()
        changes.git("checkout", "-")
        changes.git("-c", "user.name=test", "-c", "user.email=test@localhost", "merge", "--no-ff", "--no-commit", "side")
        self.write("merged.cpp")
        self.commit()
        self.assertCountEqual(changes.added_since(self.start), ["side.cpp", "merged.cpp"])

    def test_unchanged_files_have_their_path_and_content(self):
        for path in ("committed.cpp", "edited.cpp", "moved.cpp"):
            self.write(path)
        clean = self.commit()
        self.write("committed.cpp", "something else")
        changes.git("mv", "moved.cpp", "elsewhere.cpp")
        self.commit()
        self.write("edited.cpp", "something else")
        self.write("untracked.cpp")
        self.assertEqual(changes.unchanged_since(clean), {"old.cpp"})
        self.assertEqual(changes.unchanged_since("0" * 40), set())
