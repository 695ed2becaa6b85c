"""Wheels and sdists. Equal files give equal archives: order, times, owners and modes are fixed.

https://packaging.python.org/specifications/binary-distribution-format and .../source-distribution-format
"""
import base64
import gzip
import hashlib
import io
import os
import stat
import tarfile
import time
import zipfile
from pathlib import Path
from typing import NamedTuple

from .metadata import DIST_INFO, STEM, core_metadata, dist_info, wheel_tag

EARLIEST_TIME = 315532800  # 1980, where the times of a zip file begin


class Member(NamedTuple):
    data: bytes
    executable: bool = False

    @property
    def mode(self) -> int:
        return 0o755 if self.executable else 0o644


def _time() -> int:
    return max(EARLIEST_TIME, int(os.environ.get("SOURCE_DATE_EPOCH") or 0))


def _record_line(name: str, data: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
    return f"{name},sha256={digest},{len(data)}\n"


def write_wheel(folder: Path, members: dict[str, Member], compress: bool) -> str:
    """Adds the metadata, and returns the name of the file."""
    entries = [*sorted(members.items()), *((name, Member(data)) for name, data in dist_info().items())]
    record = "".join(_record_line(name, member.data) for name, member in entries) + f"{DIST_INFO}/RECORD,,\n"
    wheel = folder / f"{STEM}-{wheel_tag()}.whl"
    with zipfile.ZipFile(wheel, "w") as archive:
        for name, member in (*entries, (f"{DIST_INFO}/RECORD", Member(record.encode()))):
            info = zipfile.ZipInfo(name, time.gmtime(_time())[:6])
            info.external_attr = (stat.S_IFREG | member.mode) << 16
            archive.writestr(info, member.data, zipfile.ZIP_DEFLATED if compress else zipfile.ZIP_STORED)
    return wheel.name


def write_sdist(folder: Path, members: dict[str, Member], compress: bool) -> str:
    """Adds the metadata, and returns the name of the file."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w", format=tarfile.PAX_FORMAT) as archive:
        for name, member in sorted({**members, "PKG-INFO": Member(core_metadata())}.items()):
            info = tarfile.TarInfo(f"{STEM}/{name}")
            info.size, info.mode, info.mtime = len(member.data), member.mode, _time()
            archive.addfile(info, io.BytesIO(member.data))
    sdist = folder / f"{STEM}.tar.gz"
    sdist.write_bytes(gzip.compress(packed.getvalue(), 6 if compress else 0, mtime=_time()))
    return sdist.name
