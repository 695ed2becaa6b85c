"""pyproject.toml and VERSION as the package's metadata (https://packaging.python.org/specifications/core-metadata)."""
import ast
import configparser
import sys
import sysconfig
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
VERSION = (ROOT / "VERSION").read_text(encoding="utf-8").strip()
STEM = f"clusterloom-{VERSION}"
DIST_INFO = f"{STEM}.dist-info"


def table(name: str) -> dict[str, Any]:
    """A table of pyproject.toml. Python has no TOML reader before 3.11, and texts and lists are Python literals as well."""
    parser = configparser.ConfigParser(interpolation=None)
    parser.read(ROOT / "pyproject.toml", encoding="utf-8")
    return {key: ast.literal_eval(value) for key, value in parser[name].items()}


def core_metadata() -> bytes:
    project = table("project")
    fields = [("Metadata-Version", "2.4"), ("Name", project["name"]), ("Version", VERSION), ("Summary", project["description"]),
              ("Keywords", ",".join(project["keywords"])), ("License-Expression", project["license"]),
              ("Requires-Python", project["requires-python"]), ("Description-Content-Type", "text/markdown")]
    for field, key in (("License-File", "license-files"), ("Classifier", "classifiers"), ("Requires-Dist", "dependencies")):
        fields += [(field, value) for value in project[key]]
    for extra, needs in table("project.optional-dependencies").items():
        fields += [("Provides-Extra", extra), *(("Requires-Dist", f'{need}; extra == "{extra}"') for need in needs)]
    head = "".join(f"{field}: {value}\n" for field, value in fields)
    return f"{head}\n".encode() + Path(ROOT, project["readme"]).read_bytes()


def wheel_tag() -> str:
    """Such as cp311-cp311-linux_x86_64. It is not manylinux: the module needs libraries of the system that built it."""
    python = f"cp{sys.version_info.major}{sys.version_info.minor}"
    return f"{python}-{python}{sys.abiflags}-{sysconfig.get_platform().replace('-', '_').replace('.', '_')}"


def dist_info() -> dict[str, bytes]:
    """The files of the .dist-info folder but RECORD, by their paths."""
    wheel = f"Wheel-Version: 1.0\nGenerator: clusterloom {VERSION}\nRoot-Is-Purelib: false\nTag: {wheel_tag()}\n"
    files = {"METADATA": core_metadata(), "WHEEL": wheel.encode()}
    files.update((f"licenses/{name}", (ROOT / name).read_bytes()) for name in table("project")["license-files"])
    return {f"{DIST_INFO}/{name}": data for name, data in files.items()}


def write(files: dict[str, bytes], folder: Path) -> None:
    for name, data in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(data)
