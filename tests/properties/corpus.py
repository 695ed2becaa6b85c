"""The scenarios on which the properties are tried, and the program that runs them."""
import functools
import json
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass, replace
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/manual"))
from combinations import JOBS, KINDS, PROGRAM  # noqa: E402

SCRATCH = tempfile.TemporaryDirectory()
FOLDER = Path(SCRATCH.name)
# By the key whose value names a row, the command that lists the rows.
REGISTRIES = {"workload": "workloads", "platform": "platforms", "scheduler": "schedulers", "system": "systems",
              "network": "networks", "compute": "compute", "autoscaler": "autoscalers", "storage": "stores",
              "programs": "protocols"}


@dataclass(frozen=True)
class Case:
    name: str
    text: str
    folder: Path = FOLDER

    @property
    def scenario(self):
        return json.loads(self.text)

    def having(self, scenario):
        return replace(self, text=json.dumps(scenario))

    def write(self):
        (self.folder / "case.json").write_text(self.text)
        return self.folder / "case.json"

    def command(self, verb, *options, seconds=600):
        """A command that takes more processor time than `seconds` ends with a negative status."""
        limited = ["sh", "-c", f'ulimit -t {seconds} && exec "$@"', "sh", PROGRAM, verb, self.write().name, *options]
        return subprocess.run(limited, cwd=self.folder, capture_output=True, text=True, errors="replace")


def inline(name, scenario):
    return Case(name, json.dumps({"clusterloom": 1, **scenario}))


@functools.cache
def rows_of(registry):
    return {row["name"]: row for row in json.loads(subprocess.check_output([PROGRAM, registry, "--json"]))[registry]}


@functools.cache
def cases_in(folder):
    shutil.copytree(ROOT / folder, FOLDER / folder)
    texts = ((path, path.read_text()) for path in sorted((FOLDER / folder).rglob("*.json")))
    return [Case(str(path.relative_to(FOLDER)), text, path.parent) for path, text in texts
            if '"clusterloom": 1' in text and "format" not in json.loads(text)]


@functools.cache
def kinds():
    """Every kind of work of the manual's matrix, which must have all systems and stores, and every generator by itself."""
    subprocess.run([PROGRAM, "generate", JOBS, "jobs.swf"], cwd=FOLDER, capture_output=True, check=True)
    return ([inline(kind.name, kind.scenario) for kind in KINDS]
            + [inline(f"workload {name}", {"workload": name}) for name in rows_of("workloads")])


@functools.cache
def purpose_made():
    """Each JSON file in `scenarios` holds scenarios by name. The files that they read lie in folders below it."""
    folder = shutil.copytree(Path(__file__).with_name("scenarios"), FOLDER / "scenarios")
    return [replace(inline(f"{path.stem}: {name}", scenario), folder=folder) for path in sorted(folder.glob("*.json"))
            for name, scenario in json.loads(path.read_text()).items()]


def examples():
    return cases_in("examples")


def all_cases():
    suites = sorted(str(path.relative_to(ROOT)) for path in ROOT.glob("tests/compat-*/files"))
    return kinds() + examples() + [case for folder in (*suites, "resources/lessons") for case in cases_in(folder)]
