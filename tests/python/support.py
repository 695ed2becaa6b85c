"""What the tests of the Python module share. CLUSTERLOOM names the command line of the same build."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "examples"
PROGRAM = Path(os.environ.get("CLUSTERLOOM", ROOT / "build/release/bin/clusterloom")).resolve()


def command_json(*words: object) -> Any:
    """What `clusterloom WORDS --json` prints, also where its status says that a run failed."""
    done = subprocess.run([PROGRAM, *map(str, words), "--json"], capture_output=True, text=True)
    if done.returncode > 1:
        raise AssertionError(done.stderr)
    return json.loads(done.stdout)


def scratch(test: unittest.TestCase) -> Path:
    """An empty folder that ends with the test."""
    folder = tempfile.TemporaryDirectory()
    test.addCleanup(folder.cleanup)
    return Path(folder.name)
