"""The code of the manuals and of the example's notebook runs as it is written."""
import contextlib
import importlib.util
import io
import json
import os
import re
import unittest
import warnings
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import clusterloom
from support import EXAMPLES, ROOT, scratch

HAS_ALL = importlib.util.find_spec("pandas") is not None and bool(os.environ.get("CLUSTERLOOM_GUI"))


class Manuals(unittest.TestCase):
    def execute(self, blocks: list[str], folder: Path, shown: Sequence[str] = ()) -> dict[str, Any]:
        """Runs the blocks in the folder, and checks that they print each of the shown texts."""
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder)
        names: dict[str, Any] = {}
        with contextlib.redirect_stdout(io.StringIO()) as printed, warnings.catch_warnings():
            warnings.simplefilter("error", clusterloom.ResultWarning)
            for block in blocks:
                exec(block, names)
        for text in shown:
            self.assertIn(text, printed.getvalue(), "the page shows stale output")
        return names

    def execute_page(self, name: str) -> dict[str, Any]:
        page = (ROOT / "resources/manual/how-to" / name).read_text()
        code, shown = (re.findall(rf"^```{fence}\n(.*?)^```", page, re.S | re.M) for fence in ("python", "printed"))
        return self.execute(code, scratch(self), shown)

    @unittest.skipUnless(HAS_ALL, "needs pandas and the desktop program")
    def test_ten_minutes(self) -> None:
        names = self.execute_page("use-python.md")
        self.assertEqual(sorted(os.listdir()), ["bars.svg", "ranks.json", "run.loom", "split.json", "timeline.pdf"])
        self.assertIn("own:ByRank", names["comparison"]["scheduler"])

    def test_protocol(self) -> None:
        self.assertEqual(self.execute_page("write-a-protocol.md")["run"].metric("clients.valid"), 1)

    def test_learning(self) -> None:
        self.assertEqual(self.execute_page("train-a-scheduler.md")["rewards"].shape, (16,))

    @unittest.skipUnless(HAS_ALL, "needs pandas and the desktop program")
    def test_notebook(self) -> None:
        """Without the cells that only plot."""
        folder = EXAMPLES / "42-from-python"
        cells = json.loads((folder / "tour.ipynb").read_text())["cells"]
        code = [cell for cell in cells if cell["cell_type"] == "code" and "matplotlib" not in cell["metadata"].get("tags", [])]
        names = self.execute(["".join(cell["source"]) for cell in code], folder)
        self.assertIn("<svg", names["run"]._repr_svg_())
        self.assertEqual(names["makespans"].shape, (15, 3))
