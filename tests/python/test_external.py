"""External programs started from Python."""
import sys
import unittest

import clusterloom
from support import ROOT, scratch

ECHO = "external[nodes=2,initTimeout=99s,hangTimeout=99s,workload=echo[count=3,timeout=99s]]"


class External(unittest.TestCase):
    def test_a_run_is_checked_and_logged(self) -> None:
        logs = scratch(self)
        command = [sys.executable, str(ROOT / "tests/sim/features/programs/external/node.py"), "print(me, file=sys.stderr)",
                   "reply(echo=body['echo'])"]
        self.assertEqual(clusterloom.run_external(ECHO, command, logs=logs).metric("clients.valid"), 1)
        self.assertEqual((logs / "n1.log").read_text(), "n1\n")

    def test_a_failure_is_a_warning(self) -> None:
        with self.assertWarnsRegex(clusterloom.ResultWarning, "exited with status 3"):
            clusterloom.run_external(ECHO, "sh -c 'exit 3'")
