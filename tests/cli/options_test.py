"""Every option of every command changes what the command does, or the command says that it does not. The examples
in --help work.

Usage: options_test.py PROGRAM. The options are read from --help, so a new one fails here until it has a sample value.
"""
import functools
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from sweeps import quick_sample  # noqa: E402

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
FILES = {
    "jobs.csv": "id,submit,runtime,cores,user\n" + "".join(f"{n},{n * 50},{300 + n % 3 * 200},2,ann\n" for n in range(40)),
    "labels.csv": "worker,item,label\n"
    + "".join(f"w{w},i{i},{(i + (w * i % 5 == 1)) % 2}\n" for w in range(4) for i in range(12)),
    "truth.csv": "item,label\n" + "".join(f"i{i},{i % 2}\n" for i in range(12)),
    "requests.csv": "arrival,prompt_tokens,output_tokens,ttft,e2e_latency\n"
    + "".join(f"{n},100,10,0.05,0.35\n" for n in range(30)),
    "rules.yml": "groups:\n- name: g\n  rules:\n  - alert: Down\n    expr: up == 0\n",
    "qos.txt": "Name|MaxJobsPU\nnormal|1\n",
    "recorded.txt": "up 1 0\nup 0 60000\n",
    "tasks.json": """{"clusterloom": 1, "workload": "layered[tasks=12,width=4,min-work=20Gf,max-work=40Gf,max-bytes=9GB]",
        "platform": "star[nodes=3]"}""",
}
PLAN = " --runs 4 --no-assumptions"
DURABILITY = "durability --nodes 12 --racks 3 --data 1GB --layout 3 --trials 50"
COMMANDS = [
    "run tasks.json", "run jobs.csv", "run labelling[items=20]", "run transformer[model=gpt2,steps=2]",
    "analyze tasks.json",
    "schedule tasks.json", "formulas tasks.json", "laws erlang-b 25 30", "compare tasks.json --schedulers heft,fifo",
    "sweep tasks.json --vary platform.nodes=2,3", "plan tasks.json --deadline 1h" + PLAN,
    "plan labelling[items=5] --accuracy 60%" + PLAN,
    "plan transformer[model=llama3-8b,tokens=100B] --deadline 9d --verbose",
    "plan llm[count=20,output=8] --price h100=3 --verbose",
    DURABILITY, DURABILITY + " --repair 1h",
    "labels labels.csv", "alerts tasks.json --rule rate(node_attempts_total[1m])>0",
    "alerts tasks.json --query rate(node_attempts_total[1m])", "alerts --series 'up 1x3 2x3 0x8' --rule increase(up[2m])>1.5",
    "frontier labelling[items=20] --points 2 --repeat 1", "tournament tasks.json --schedulers heft,fifo",
    "explain tasks.json --task t11", "diverge tasks.json heft fifo", "ties tasks.json --orders 3",
    "adversary heft cpop --evaluations 40", "failures tasks.json --fail 'a node fails every 1 h, back after 1 min' --until 3d",
    "info tasks.json", "info jobs.csv", "info star", "generate layered[tasks=5] -", "convert tasks.json - --to dot",
    "route star n0 n1",
]
# The value of each option; None: it is a flag. "COMMAND --option" comes before "--option".
SAMPLES = {
    "--system": "dask", "--systems": "dask,ray", "--scheduler": "round-robin", "--schedulers": "cpop,min-min",
    "--platform": "star[nodes=2,speed=3Gf]", "--platforms": "star[nodes=2,speed=3Gf]", "--network": "max-min[tcp=lv08]",
    "--networks": "max-min[tcp=lv08]", "--compute": "sharing", "--seed": "7", "--assume": "sizeFactor=2",
    "--set": "workload.tasks=9", "--fail": "n1 crashes at 1 s", "--begins": "22:00", "--anonymise": None,
    "--workers": "7", "--cores": "2", "--speedup": "t1*=3", "--setup": "10min", "--verbose": None, "--shards": "lists",
    "--prices": "example:cloud", "--power": "example:server", "--trace": "t.json", "--save": "r.loom", "--report": "r.html",
    "--player": "p.html", "--language": "zh", "--record": "none", "--metric": "meanWait", "--steps": None, "--table": "jobs",
    "--rank-by": "meanResponse", "--figure": "f.svg", "--latex": "t.tex", "--labels": "A,B", "--baseline": "fifo",
    "--allow": "none.py",
    "--remedies": None, "--markdown": None,
    "--json": None, "--csv": None, "--repeat": "3", "--times": None, "--vary": "seed=1,2", "--deadline": "2s",
    "--price": "2EUR", "--shard": "1/2", "--results": "kept", "--goal": "end<2s", "--accuracy": "99%", "--share": "50%",
    "--minimise": "makespan", "--runs": "2", "--check": None, "--fit": None, "--fit-share": "30%", "--fit-fixed": "cluster.nodes",
    "--keep": None, "--keep-as": "k.json", "--no-assumptions": None, "--all": None, "--budget": "1USD", "--gpus": "8",
    "--growth": "20%", "--horizon": "2y", "--today": "replace", "--pods": "web.replicas=3", "--lang": "zh",
    "--interruptions": "50", "--checkpoint-time": "5min", "--checkpoint-every": "10min",
    "--restart": "1h", "--repair": "3d", "--spares": "2",
    "--waiting": "30%", "--batch": "exact", "--measured": "200Tf", "--also": "jobs.csv", "--limits": "qos.txt",
    "plan --rate": "3", "--requests": "requests.csv", "--concurrency": "4", "--prompt-tokens": "200", "--output-tokens": "16",
    "--quantization": "fp8", "--benchmark": "requests.csv", "--write": "chosen.json",
    "--layout": "2", "--placement": "random", "--nodes": "6", "--racks": "4", "--data": "9GB", "--blocks": "100",
    "--block": "1MB",
    "--period": "5y", "--mttf": "30d", "--afr": "40%", "--rack-mttf": "1y", "--cut-every": "1y", "--cut-nodes": "50%",
    "--burst": "3", "--serial": None, "--detection": "5h", "--rate": "1MB/s", "--streams": "1",
    "--down": "30%", "--rack-down": "30%", "--lose-nodes": "3", "--lose-racks": "2", "--trials": "200", "--place": "2",
    "labels --truth": "truth.csv", "--worker": "item", "--item": "worker", "--label": "item", "--truth-column": "label",
    "--wide": None, "--models": "w1", "--model-truth": None, "--smoothing": "3", "--iterations": "1", "--more": "3",
    "--pay": "0.5", "--fee": "90%", "--rows": "1", "--confusion": "w1", "labels --table": "items",
    "--rule": "utilisation>0.1", "--rules": "rules.yml", "--truth": "up==0", "alerts --goal": "99%", "--latency": "1s",
    "--bad": "up", "--total": "up", "--burn": "2:1h", "--recorded": "recorded.txt", "--series": "x 1 2 3", "--interval": "7s",
    "--scrape": "0.3s", "--evaluate": "7s", "--anchored": None, "--query": "up", "--at": "1s", "--export": "e.csv",
    "--format": "csv", "--list": None, "--points": "3", "--name": "other", "--out": "out.json", "--again": "none.json",
    "--replace": None, "--verify": None, "tournament --table": "ranks", "--task": "t4", "--orders": "5", "--tasks": "9..9",
    "adversary --nodes": "5..5", "--work": "5..9", "--bytes": "5e9", "adversary --bytes": "5..9", "--speed": "5..9",
    "--bandwidth": "5..9", "--evaluations": "300", "--restarts": "1", "--until": "1h", "--to": "graphml",
    "failures --set": "platform.nodes=5",
}
# The number of threads must not change a result. These inputs have no user names to hide and nothing that follows the clock,
# and their lists are so short that they are printed in full anyway.
WITHOUT_EFFECT = {"--help", "--jobs", "--anonymise", "--begins", "--all", "--steps"}
# Two schedulers differ in their first decision, before which nothing has run, failed or been sent.
TOO_LATE = {"diverge": {"--compute", "--cores", "--fail", "--network"}}
CLOCKED = re.compile(r"wall|took|simulated in|computed in")


def outcome(words):
    """The status, both streams and the names of all files. Printed commands repeat their options, so they are left out."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in FILES.items():
            Path(folder, name).write_text(text)
        done = subprocess.run([PROGRAM, *words], cwd=folder, capture_output=True, text=True, stdin=subprocess.DEVNULL)
        printed = [line for line in done.stdout.splitlines() if "clusterloom " not in line and not CLOCKED.search(line)]
        errors = [line for line in done.stderr.splitlines() if line.startswith(("warning", "error"))]
        files = {path.name: path.is_dir() or path.stat().st_size for path in Path(folder).iterdir()}
        return done.returncode, printed, errors, files


def options_of(command):
    """Each option that must change the command, as the words to append."""
    words = shlex.split(command)
    options = set(re.findall(r"^  (?:-\w,)?(--[a-z-]+)", help_of(words[0]), re.M))
    for option in sorted(options - WITHOUT_EFFECT - TOO_LATE.get(words[0], set()) - set(words)):
        value = SAMPLES[f"{words[0]} {option}" if f"{words[0]} {option}" in SAMPLES else option]
        yield [option] if value is None else [option, value]


def idle_options(command, options):
    words = shlex.split(command)
    usual = outcome(words)
    assert usual[0] != 2 and usual == outcome(words), f"{command} is refused, or does not repeat itself: {usual[2]}"
    return [option[0] for option in options if outcome(words + option) == usual]


@functools.cache
def help_of(*words: str) -> str:
    return subprocess.run([PROGRAM, *words, "--help"], capture_output=True, text=True, check=True).stdout


def commands_below(*words: str) -> list[tuple[str, ...]]:
    lines = re.findall(r"^  ([a-z]+(?: \| [a-z]+)*)(?:, [a-z]+)?(?:  |$)", help_of(*words), re.M)
    return [(*words, name) for line in lines for name in line.split(" | ")]


def failing_examples(command: tuple[str, ...]) -> list[str]:
    """Runs the examples in order. Those that need mpirun or a file of the user's, named in capitals, are only parsed."""
    examples = help_of(*command).partition("Examples:\n")[2].strip().splitlines()
    assert any(" ".join(["clusterloom", *command]) in line for line in examples), f"{command} has no example"
    scenario = Path(__file__).resolve().parents[2] / "examples/02-image-recognition/scenario.json"
    environment = {**os.environ, "PATH": f"{Path(PROGRAM).parent}:{os.environ['PATH']}"}
    failed = []
    with tempfile.TemporaryDirectory() as folder:
        for name, text in {**FILES, "scenario.json": scenario.read_text()}.items():
            Path(folder, name).write_text(text)
        for line in examples:
            if re.search(r"mpirun| [A-Z]{3,}( |$)", line):
                line = line[line.index("clusterloom"):] + " --help"
            done = subprocess.run(["bash", "-c", line], cwd=folder, env=environment, capture_output=True, text=True,
                                  stdin=subprocess.DEVNULL)
            if done.returncode != 0:
                failed.append(f"{line}: {done.stderr}")
    return failed


class Help(unittest.TestCase):
    def test_groups_the_commands_and_names_the_manual(self) -> None:
        self.assertRegex(help_of(),
                         r"(?s)\nRun one scenario:\n  analyze.*\n  run .*\nReference:\n.*\nManual: /.*/manual/index.md")
        self.assertNotIn("index.md", "".join(outcome(["manual"])[1]))

    def test_a_command_begins_with_an_example_and_its_usual_options(self) -> None:
        self.assertRegex(help_of("run"), r"\nUsage: .*\nExample: clusterloom run scenario.json\n")
        sections = {block.partition(":")[0]: re.findall(r"^  (--[a-z-]+)", block, re.M) for block in help_of("run").split("\n\n")}
        self.assertEqual(list(sections)[2:5], ["Usual options", "Further options", "Changes to the scenario"])
        for title, option in [("Usual options", "--fail"), ("Further options", "--save"), ("Changes to the scenario", "--seed")]:
            self.assertEqual([each for each in sections if option in sections[each]], [title])
        self.assertNotIn("Usual options", help_of("validate"))

    def test_the_listing_commands_share_a_line(self) -> None:
        line, = re.findall(r"^  (schedulers .*)", help_of(), re.M)
        self.assertLessEqual({"systems", "workloads", "platforms", "networks", "compute", "protocols", "stores", "kernels",
                              "autoscalers"}, set(line.split(" | ")))
        self.assertEqual(commands_below().count(("stores",)), 1)

    def test_no_heading_has_more_than_twenty_options(self) -> None:
        crowded = [(command, block.partition(":")[0]) for command in commands_below() for block in help_of(*command).split("\n\n")
                   if len(re.findall(r"^  -", block, re.M)) > 20]
        self.assertEqual(crowded, [])

    def test_every_command_ends_with_examples_that_work(self) -> None:
        commands = commands_below() + commands_below("lesson")
        self.assertGreater(len(commands), 40)
        commands = quick_sample(commands, "commands with examples")
        self.assertEqual([failure for command in commands for failure in failing_examples(command)], [])

    def test_earlier_names_keep_working(self) -> None:
        training = "plan transformer[model=llama3-8b,tokens=100B] --deadline 9d "
        for earlier, standard in [("Measures slr", "metrics slr"), ("laws tasks.json", "formulas tasks.json"),
                                  ("run tasks.json --measure slr", "run tasks.json --metric slr"),
                                  (training + "--stops 9 --save-time 9s --save-every 1h",
                                   training + "--interruptions 9 --checkpoint-time 9s --checkpoint-every 1h")]:
            expected = outcome(standard.split())
            self.assertEqual((expected[0], outcome(earlier.split())), (0, expected))

    def test_errors_name_the_flag_that_was_typed(self) -> None:
        for typed, named in [("--stops x", "--stops/--interruptions:"), ("--stops=x", "--stops/--interruptions:"),
                             ("--stops", "--stops/--interruptions needs"), ("--interruptions x", "--interruptions:")]:
            self.assertIn("error: " + named, outcome(["plan", "transformer[model=gpt2]", *typed.split()])[2][0])

    def test_plans_know_the_standard_names_of_paths(self) -> None:
        labelling = "plan labelling[items=30] --accuracy 80%" + PLAN + " --set system."
        self.assertEqual(outcome((labelling + "aggregation=dawid-skene").split()),
                         outcome((labelling + "join=dawid-skene").split()))
        twice = "plan tasks.json --deadline 1h --vary copies=1,2 --vary taskReplicas=1,3" + PLAN
        self.assertIn("varied twice", outcome(twice.split())[2][0])

    def test_suggests_synonyms(self) -> None:
        for typed, meant in [("simulate tasks.json", "run"), ("run tasks.json --cluster star", "--platform"),
                             ("run tasks.json --metric completionTime", "makespan")]:
            self.assertIn(f"did you mean '{meant}'", outcome(typed.split())[2][-1])


class Options(unittest.TestCase):
    maxDiff = None

    def test_each_has_an_effect_or_is_reported(self):
        cases = quick_sample([(command, option) for command in COMMANDS for option in options_of(command)], "options")
        tried = [[option for owner, option in cases if owner == command] for command in COMMANDS]
        with ThreadPoolExecutor(2) as pool:
            idle = dict(zip(COMMANDS, pool.map(idle_options, COMMANDS, tried)))
        self.assertEqual({command: " ".join(options) for command, options in idle.items() if options}, {})


if __name__ == "__main__":
    unittest.main()
