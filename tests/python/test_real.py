"""Real runs started from Python."""
import os
import tempfile
import unittest
import warnings
from pathlib import Path
from unittest import mock

import clusterloom
from support import PROGRAM


@mock.patch.dict(os.environ, CLUSTERLOOM=str(PROGRAM))
class Real(unittest.TestCase):
    def test_requests_have_three_answers(self) -> None:
        run, report = clusterloom.run_real("inference[count=20,rate=500]", real={"kernel": "inference[model=digits]"})
        self.assertEqual(run.figures["requests"], 20)
        latency = report["threeAnswers"]["meanLatency"]
        self.assertAlmostEqual(latency["real"], run.figures["meanLatency"])
        self.assertGreater(min(latency["formula"], latency["simulation"]), report["measured"]["image"])

    def test_a_language_model_is_refused(self) -> None:
        with self.assertRaisesRegex(clusterloom.Error, "^a real run cannot serve a language model"):
            clusterloom.run_real("llm[count=2]")

    def test_a_function_is_measured_in_other_processes(self) -> None:
        with tempfile.TemporaryDirectory() as folder, warnings.catch_warnings(record=True) as heard:
            warnings.simplefilter("always")
            log = Path(folder, "calls")

            def convert(data: bytes) -> None:
                with log.open("a") as calls:
                    print(os.getpid(), file=calls)
                if len(data) == 39:
                    raise ValueError("too long")
            inputs = [bytes(size) for size in range(40)]
            scenario, report = clusterloom.measure(convert, inputs, workers=2, sample=10, run_all=True)
            callers = log.read_text().split()
        self.assertEqual((len(callers), len(set(callers) - {str(os.getpid())})), (10 + 10 + 40, 2 + 2))
        self.assertEqual((report["items"], report["failed"]), (40, 1))
        self.assertTrue(any("ValueError: too long" in str(each.message) for each in heard))
        self.assertAlmostEqual(clusterloom.run(scenario).makespan, report["predicted"])

    def test_an_input_that_ends_its_process_fails_alone(self) -> None:
        with warnings.catch_warnings(record=True) as heard:
            warnings.simplefilter("always")
            _, report = clusterloom.measure(lambda item: item == 7 and os._exit(3), range(20), workers=2, run_all=True)
        self.assertEqual((report["items"], report["failed"]), (20, 1))
        self.assertTrue(any("7: the function ended its process" in str(each.message) for each in heard))

    def test_a_function_that_only_yields_is_refused(self) -> None:
        def lazy(item):
            yield item
        with self.assertRaisesRegex(clusterloom.Error, "its body has not run"):
            clusterloom.measure(lazy, range(4), workers=2)

    def test_a_command_is_measured(self) -> None:
        with tempfile.TemporaryDirectory() as folder, warnings.catch_warnings():
            warnings.simplefilter("ignore")
            Path(folder, "a b").write_text("?")
            self.assertIn("1 input takes about", str(clusterloom.measure("cat {}", folder)))
            with self.assertRaisesRegex(clusterloom.Error, "every input of the sample failed"):
                clusterloom.measure("false", folder)
