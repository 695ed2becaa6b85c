"""The archives and settings of packaging/backend. tests/packaging/pip.sh has pip use it."""
import base64
import csv
import email
import hashlib
import os
import subprocess
import sys
import unittest
import zipfile
from pathlib import Path

from support import ROOT, scratch

import clusterloom
from clusterloom import _native


class Backend(unittest.TestCase):
    def setUp(self) -> None:
        """A build folder whose module is a few bytes."""
        self.build = scratch(self)
        self.package = self.build / "python/clusterloom"
        self.module = Path(_native.__file__).name
        for name in (self.module, "__init__.py", "py.typed", "_native/view.pyi", "bin/clusterloom-gui", "_native.other.so",
                     "__pycache__/__init__.pyc"):
            (self.package / name).parent.mkdir(parents=True, exist_ok=True)
            (self.package / name).write_text(name)
        (self.package / "bin/clusterloom-gui").chmod(0o700)
        (self.build / "CMakeCache.txt").write_text(f"CMAKE_PROJECT_VERSION:STATIC={clusterloom.__version__}\n")

    def call(self, hook: str, **settings: str) -> Path:
        """As pip calls a hook: in a process of its own."""
        folder = scratch(self)
        code = f"import backend; print(backend.{hook}({str(folder)!r}, {dict(build=str(self.build), **settings)}))"
        done = subprocess.run([sys.executable, "-Bc", code], cwd=ROOT / "packaging", capture_output=True, text=True)
        if done.returncode:
            raise RuntimeError(done.stderr)
        return folder / done.stdout.strip()

    def test_a_wheel_holds_the_package_and_records_it(self) -> None:
        with zipfile.ZipFile(self.call("build_wheel")) as wheel:
            names = wheel.namelist()
            self.assertEqual({name.removeprefix("clusterloom/") for name in names if ".dist-info/" not in name},
                             {self.module, "__init__.py", "py.typed", "_native/view.pyi", "bin/clusterloom-gui"})
            self.assertEqual(wheel.getinfo("clusterloom/bin/clusterloom-gui").external_attr >> 16, 0o100755)
            self.assertIn(f"clusterloom-{clusterloom.__version__}.dist-info/licenses/LICENSE", names)
            record = list(csv.reader(wheel.read(names[-1]).decode().splitlines()))
            self.assertEqual([row[0] for row in record], names)
            for name, digest, size in record[:-1]:
                self.assertEqual(base64.urlsafe_b64decode(digest.removeprefix("sha256=") + "="),
                                 hashlib.sha256(wheel.read(name)).digest())
                self.assertEqual(int(size), wheel.getinfo(name).file_size)

    def test_equal_files_give_equal_wheels(self) -> None:
        first = self.call("build_wheel").read_bytes()
        os.utime(self.package / "py.typed", (1e9, 1e9))
        (self.package / "py.typed").chmod(0o600)
        self.assertEqual(self.call("build_wheel").read_bytes(), first)

    def test_an_editable_wheel_names_the_build(self) -> None:
        with zipfile.ZipFile(self.call("build_editable")) as wheel:
            self.assertEqual(wheel.read("clusterloom.pth").decode(), f"{self.build.resolve()}/python\n")

    @unittest.skipIf(sys.version_info < (3, 11), "Python reads TOML from 3.11")
    def test_the_metadata_are_those_of_pyproject(self) -> None:
        import tomllib
        project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
        fields = email.message_from_bytes((self.call("prepare_metadata_for_build_wheel") / "METADATA").read_bytes())
        self.assertEqual(fields["Version"], clusterloom.__version__)
        self.assertEqual(fields["Summary"], project["description"])
        self.assertEqual(fields.get_all("Classifier"), project["classifiers"])
        self.assertEqual(fields.get_all("Provides-Extra"), list(project["optional-dependencies"]))
        self.assertEqual([need for need in fields.get_all("Requires-Dist", []) if ";" not in need], project["dependencies"])

    def test_mistakes_are_named_without_a_traceback(self) -> None:
        self.assertRaisesRegex(RuntimeError, "^error: .* no setting 'figure'", self.call, "build_wheel", figure="no")
        self.assertRaisesRegex(RuntimeError, "^error: .* auto or yes or no, not 'off'", self.call, "build_wheel", figures="off")
        (self.package / "bin/clusterloom-gui").unlink()
        self.assertRaisesRegex(RuntimeError, "^error: figures need", self.call, "build_wheel", figures="yes")
        (self.build / "CMakeCache.txt").write_text("CMAKE_PROJECT_VERSION:STATIC=1.0.0\n")
        self.assertRaisesRegex(RuntimeError, "^error: .* is not a build of", self.call, "build_wheel")
        (self.package / self.module).unlink()
        self.assertRaisesRegex(RuntimeError, "^error: .*-DPython_EXECUTABLE=", self.call, "build_wheel")
