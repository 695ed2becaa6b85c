"""The figures that the window exports."""
import base64
import hashlib
import html
import os
import re
import tempfile
from typing import Callable, Mapping, Optional

from . import _window
from ._errors import Error
from ._scenario import StrPath

PICTURE_SUFFIXES = (".svg", ".pdf", ".png")
# A notebook with a larger SVG is slow to open and to scroll, and gets a PNG.
_LARGEST_SHOWN_SVG = 1_000_000


class Figure:
    """A figure of a run, from Run.figure(). It shows itself in a notebook."""

    def __init__(self, arguments: list[str], inputs: Mapping[str, Callable[[str], object]]) -> None:
        """`inputs` has what writes each of the files that the desktop program's `arguments` name."""
        self._arguments = arguments
        self._inputs = inputs
        self._drawn: dict[str, bytes] = {}
        self._bytes(".svg")

    def save(self, path: StrPath) -> None:
        """Writes it as .svg, .pdf or .png."""
        path = os.path.expanduser(path)
        suffix = os.path.splitext(path)[1].lower()
        if suffix not in PICTURE_SUFFIXES:
            raise Error(path, "", "a figure is written as .svg, .pdf or .png")
        content = self._bytes(suffix)
        target = os.path.realpath(path)
        try:
            with tempfile.TemporaryDirectory(prefix=".clusterloom-", dir=os.path.dirname(target)) as beside:
                with open(os.path.join(beside, "figure"), "wb") as file:
                    file.write(content)
                os.replace(file.name, target)
        except OSError as problem:
            raise Error(path, "", f"cannot be written: {problem.strerror}") from None

    def __repr__(self) -> str:
        title = re.search("<title>(.*?)</title>", self._bytes(".svg").decode(), re.DOTALL)
        return f"<Figure: {html.unescape(title[1])}>" if title else "<Figure>"

    def _repr_svg_(self) -> Optional[str]:
        svg = self._bytes(".svg")
        if len(svg) > _LARGEST_SHOWN_SVG:
            return None
        # The browser may be on a machine without the font.
        text = re.sub(r'(\sfont-family="[^"]*)"', r'\1, sans-serif"', svg.decode())
        return with_own_ids(text[text.index("<svg"):])

    def _repr_html_(self) -> Optional[str]:
        """The SVG once more, as an image: nbconvert 6.5 empties SVG outputs, and untrusted notebooks hide them."""
        svg = self._repr_svg_()
        if svg is None:
            return None
        encoded = base64.b64encode(svg.encode()).decode()
        return f'<img alt="{html.escape(repr(self)[1:-1])}" src="data:image/svg+xml;base64,{encoded}">'

    def _repr_png_(self) -> Optional[bytes]:
        return self._bytes(".png") if len(self._bytes(".svg")) > _LARGEST_SHOWN_SVG else None

    def _bytes(self, suffix: str) -> bytes:
        if suffix not in self._drawn:
            with tempfile.TemporaryDirectory(prefix="clusterloom-") as folder:
                for name, save in self._inputs.items():
                    save(os.path.join(folder, name))
                _window.draw([*self._arguments, f"--out=figure{suffix}"], folder, warns=not self._drawn)
                with open(os.path.join(folder, f"figure{suffix}"), "rb") as file:
                    self._drawn[suffix] = file.read()
        return self._drawn[suffix]


def with_own_ids(markup: str) -> str:
    """All pictures of a notebook may stand in one page, where equal ids would mean the first one's patterns."""
    prefix = "c" + hashlib.sha256(markup.encode(errors="replace")).hexdigest()[:10] + "-"
    return re.sub("<[^<>]*>", lambda tag: re.sub(r'(\sid="|url\(#|href="#)', rf"\g<1>{prefix}", tag[0]), markup)
