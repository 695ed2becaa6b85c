"""The desktop program, which draws figures and shows runs."""
import os
import re
import shutil
import subprocess
import tempfile
import threading
from pathlib import Path
from typing import Callable, Iterator, Optional

from ._errors import Error, warn

_PROGRAM = "clusterloom-gui"
# The program's options that are arguments of another name here.
_ARGUMENTS = {"figure": "name", "lang": "language", "set": "options"}


def _candidates(name: str) -> Iterator[Path]:
    package = Path(__file__).absolute().parent
    yield package / "bin" / name  # of a wheel or a build
    yield (package / "bin" / _PROGRAM).resolve().with_name(name)  # a build has a link to the folder of all its programs
    # An installation has the package in PREFIX/lib/python3/dist-packages, or the like.
    for folder in list(package.parents)[:3]:
        if folder.name in ("lib", "lib64"):
            yield folder.parent / "bin" / name


def program(name: str = _PROGRAM) -> str:
    """Its path. Raises an Error that says how to get it."""
    variable = name.upper().replace("-", "_")
    if named := os.environ.get(variable):
        if found := shutil.which(named):
            return os.path.abspath(found)
        raise Error(named, "", f"{variable} names it, but it is no program")
    for candidate in (*map(str, _candidates(name)), name):
        if found := shutil.which(candidate):
            return os.path.abspath(found)
    raise Error("", "", f"{name} was not found: install the package clusterloom, or set {variable} to its path")


def _environment() -> dict[str, str]:
    # Programs that use PyQt point this at the plugins of their own Qt, which ours cannot load.
    return {name: value for name, value in os.environ.items() if name != "QT_QPA_PLATFORM_PLUGIN_PATH"}


def sentences(printed: bytes, level: str, folder: str) -> list[str]:
    """The program's errors or warnings, with arguments in the place of its options."""
    text = printed.decode(errors="replace").replace(os.path.realpath(folder) + os.sep, "").replace(folder + os.sep, "")
    text = re.sub(r"(?<![\w'-])--([a-z][a-z-]+)", lambda option: _ARGUMENTS.get(option[1], option[1].replace("-", "_")), text)
    return re.findall(f"^{level}: (.*)", text, re.MULTILINE)


def failure(path: str, status: int, printed: bytes, folder: str) -> Error:
    if errors := sentences(printed, "error", folder):
        argument = re.fullmatch(r"([a-z_]+): (.*)", errors[0])
        return Error("", argument[1], argument[2]) if argument else Error("", "", errors[0])
    said = " ".join(printed.decode(errors="replace").split())
    return Error(path, "", f"ended with status {status}" + (f": {said}" if said else ""))


def _errors_of(process: "subprocess.Popen[bytes]") -> bytes:
    """Waits in short steps, because a signal does not wake a wait if it came just before it or went to another thread."""
    while True:
        try:
            return process.communicate(timeout=0.1)[1]
        except subprocess.TimeoutExpired:
            pass


def draw(arguments: list[str], folder: str, warns: bool) -> None:
    """Runs the program in `folder`, without a screen. KeyboardInterrupt ends it."""
    path = program()
    environment = {name: value for name, value in _environment().items() if "SCALE_FACTOR" not in name}
    try:
        process = subprocess.Popen([path, *arguments], cwd=folder, env={**environment, "QT_QPA_PLATFORM": "offscreen"},
                                   stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
    except OSError as problem:
        raise Error(path, "", f"cannot be started: {problem.strerror}") from None
    with process:
        try:
            printed = _errors_of(process)
        finally:
            process.kill()
            process.wait()
    if process.returncode != 0:
        raise failure(path, process.returncode, printed, folder)
    for text in sentences(printed, "warning", folder) if warns else ():
        warn(text)


def show(save: Callable[[str], object]) -> None:
    """Opens a window on what `save` writes. The window may outlive this process, so a shell removes the file after it."""
    path = program()
    if not {"DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"} & os.environ.keys():
        raise Error("", "", "there is no display for a window; figure() draws without one")
    folder = tempfile.mkdtemp(prefix="clusterloom-")
    window: Optional["subprocess.Popen[bytes]"] = None
    with tempfile.TemporaryFile() as printed:
        try:
            save(os.path.join(folder, "run.loom"))
            window = subprocess.Popen(["/bin/sh", "-c", '"$0" "$1/run.loom"; status=$?; rm -r "$1"; exit $status', path, folder],
                                      env=_environment(), stdin=subprocess.DEVNULL, stdout=printed, stderr=printed,
                                      start_new_session=True)
        finally:
            if window is None:
                shutil.rmtree(folder)
        waiting = threading.Thread(target=window.wait, daemon=True)
        waiting.start()
        waiting.join(0.3)  # a program that cannot start says so at once
        if window.returncode:
            printed.seek(0)
            raise failure(path, window.returncode, printed.read(), folder)
