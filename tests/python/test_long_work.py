"""Progress, Ctrl+C and other threads during a run that would not end by itself."""
import _thread
import contextlib
import io
import os
import signal
import subprocess
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import clusterloom

ENDLESS: dict[str, Any] = {"platform": "star[nodes=5]", "programs": [{"name": "log", "run": "raft"}],
                           "until": "365 d"}


class LongWork(unittest.TestCase):
    def test_progress_counts_and_what_it_raises_stops(self) -> None:
        def watch(step: str, done: int, total: int) -> None:
            raise TimeoutError(step)

        self.assertRaisesRegex(TimeoutError, "simulating", clusterloom.run, ENDLESS, record="none", progress=watch)

    def test_ctrl_c_stops_and_another_thread_runs_meanwhile(self) -> None:
        """The timer can only fire while the run holds no lock."""
        for interrupt in (lambda: os.kill(os.getpid(), signal.SIGINT), _thread.interrupt_main):
            with contextlib.redirect_stderr(io.StringIO()) as line, self.assertRaises(KeyboardInterrupt):
                threading.Timer(0.2, interrupt).start()  # It starts in here so that an early interrupt is caught too.
                clusterloom.run(ENDLESS, record="none", progress=True)
        self.assertRegex(line.getvalue(), r"^(\rsimulating.*\r +\r)?$")
        self.assertGreater(clusterloom.run("chain").makespan, 0)

    def test_threads_run_side_by_side(self) -> None:
        def first(view: clusterloom.View) -> None:
            for task in view.ready:
                for node, _, _ in view.nodes.fitting(task)[:1]:
                    view.place(task, node)

        def one(seed: int) -> str:
            return clusterloom.run("layered[tasks=60,width=8]", first if seed % 2 else "heft", seed=seed).fingerprint

        with ThreadPoolExecutor(4) as pool:
            self.assertEqual(list(pool.map(one, range(24))), list(map(one, range(24))))

    def test_python_exits_while_daemon_threads_simulate(self) -> None:
        program = """if True:
            import clusterloom, threading
            def first(view):
                for node, _, _ in view.nodes.fitting(view.ready[0])[:1]:
                    view.place(view.ready[0], node)
            def forever(scheduler, running):
                while True:
                    clusterloom.run("chain", scheduler)
                    running.set()
            for scheduler in ("heft", first):
                running = threading.Event()
                threading.Thread(target=forever, args=[scheduler, running], daemon=True).start()
                assert running.wait(300)"""
        done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
