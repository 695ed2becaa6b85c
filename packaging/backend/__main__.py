"""python -m backend FOLDER FILE...: writes into FOLDER the .dist-info of a package whose FILEs CMake installs."""
import sys
from pathlib import Path

from .metadata import DIST_INFO, dist_info, write

files = {**dist_info(), f"{DIST_INFO}/INSTALLER": b"cmake\n"}
names = [*(f"clusterloom/{name}" for name in sys.argv[2:]), *files, f"{DIST_INFO}/RECORD"]
# Without hashes, as the module is stripped later: https://packaging.python.org/specifications/recording-installed-packages
files[f"{DIST_INFO}/RECORD"] = "".join(f"{name},,\n" for name in names).encode()
write(files, Path(sys.argv[1]))
