"""The hooks by which pip builds Clusterloom (PEP 517, PEP 660). They need CMake, and no package index."""
import subprocess
import tempfile
from pathlib import Path
from typing import Optional

from . import archives, metadata
from .build import Config, Settings, built_package, package_files
from .metadata import ROOT

# What an sdist holds.
SOURCES = ("ARCHITECTURE.md", "CHANGELOG.md", "CITATION.cff", "CMakeLists.txt", "CMakePresets.json", "LICENSE", "README.md",
           "VERSION", "environment.yml", "pyproject.toml", "app", "core", "examples", "packaging", "resources", "sim",
           "tests")


def prepare_metadata_for_build_wheel(metadata_directory: str, config_settings: Config = None) -> str:
    """Lets pip resolve dependencies before the build, which takes minutes."""
    metadata.write(metadata.dist_info(), Path(metadata_directory))
    return metadata.DIST_INFO


prepare_metadata_for_build_editable = prepare_metadata_for_build_wheel


def build_wheel(wheel_directory: str, config_settings: Config = None, metadata_directory: Optional[str] = None) -> str:
    settings = Settings.of(config_settings)
    package = built_package(settings)
    members = {f"{package.name}/{name}": _member(package / name) for name in package_files(package, settings)}
    return archives.write_wheel(Path(wheel_directory), members, settings.compress)


def build_editable(wheel_directory: str, config_settings: Config = None, metadata_directory: Optional[str] = None) -> str:
    """Puts the build folder's package, whose Python files are links into the checkout, on the path."""
    line = f"{built_package(Settings.of(config_settings)).parent}\n"
    return archives.write_wheel(Path(wheel_directory), {"clusterloom.pth": archives.Member(line.encode())}, compress=False)


def build_sdist(sdist_directory: str, config_settings: Config = None) -> str:
    paths = [path for name in SOURCES for path in (ROOT / name, *(ROOT / name).rglob("*"))
             if path.is_file() and "__pycache__" not in path.parts]
    members = {path.relative_to(ROOT).as_posix(): _member(path) for path in paths}
    return archives.write_sdist(Path(sdist_directory), members, Settings.of(config_settings).compress)


def _member(path: Path) -> archives.Member:
    """A file as it is shipped: machine code without its symbols."""
    data = path.read_bytes()
    if data.startswith(b"\x7fELF"):
        with tempfile.TemporaryDirectory() as folder:
            stripped = Path(folder, path.name)
            subprocess.run(["strip", "--strip-unneeded", "-o", stripped, path], check=True)
            data = stripped.read_bytes()
    return archives.Member(data, executable=bool(path.stat().st_mode & 0o100))
