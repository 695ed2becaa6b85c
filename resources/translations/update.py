#!/usr/bin/env python3
"""Brings messages_zh_CN.ts in line with the patterns in the sources. README.md says which patterns those are.

usage: update.py [--check]

New patterns are added as unfinished, and those that no source has any more are removed. With --check nothing is written, and the
exit status is 1 if the file would change, or if a translation is missing or loses an argument.
"""
import re
import sys
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator
from pathlib import Path
from xml.sax.saxutils import escape

ROOT = Path(__file__).resolve().parents[2]
CATALOGUE = ROOT / "resources/translations/messages_zh_CN.ts"
LAYERS = ("core", "sim", "app")
ENGLISH_ONLY = re.compile(r"/(cli|api)/|\bapp/python/")

LITERAL = r'"(?:[^"\\\n]|\\.)*"'
LITERALS = rf"{LITERAL}(?:\s*{LITERAL})*"
TOKEN = re.compile(rf"""//[^\n]*|R"(\w*)\(.*?\)\1"|{LITERALS}|'(?:[^'\\]|\\.)'"""
                   r"""|\b(?:Text|Message)(?: \w+)?\(|\w+\(|[(){},]""", re.DOTALL)
FIRST_IS_PATTERN = re.compile(r"(Text|Message)( \w+)?\(|failure\(")

Key = tuple[str, str]  # the pattern and its context
Entries = dict[Key, str | None]  # None: not translated yet


def text_of(literals: str) -> str:
    joined = "".join(each[1:-1] for each in re.findall(LITERAL, literals))
    return re.sub(r"\\(.)", lambda escaped: {"n": "\n", "t": "\t"}.get(escaped[1], escaped[1]), joined)


def patterns_of_cpp(code: str) -> Iterator[Key]:
    calls: list[tuple[str, int]] = []  # those that are open, each with the number of the argument that is being read
    for token in TOKEN.finditer(code):
        word = token[0]
        if word.startswith('"') and calls:
            call, argument = calls[-1]
            if (argument == 0 and FIRST_IS_PATTERN.fullmatch(call)) or (call, argument) == ("failureAt(", 1):
                context = re.compile(rf",\s*({LITERAL})\s*\)").match(code, token.end())
                yield text_of(word), text_of(context[1]) if context else ""
        elif word in ")}" and calls:
            calls.pop()
        elif word == "," and calls:
            calls[-1] = (calls[-1][0], calls[-1][1] + 1)
        elif word == "{" or (word.endswith("(") and not word.startswith("//")):
            calls.append((word, 0))


def patterns() -> Iterator[Key]:
    for path in sorted(path for layer in LAYERS for path in (ROOT / layer).rglob("*") if path.suffix in (".cpp", ".h")):
        if not ENGLISH_ONLY.search(path.relative_to(ROOT).as_posix()):
            yield from (key for key in patterns_of_cpp(path.read_text(encoding="utf-8")) if re.sub(r"%\d", "", key[0]) or key[1])
    for path in sorted((ROOT / "resources/player").glob("*words.js")):
        text = path.read_text(encoding="utf-8")
        for entry in re.finditer(rf"^  (?:\w+|{LITERAL}):\s+({LITERAL}(?:\s*\+\s*{LITERAL})*),$", text, re.MULTILINE):
            yield text_of(entry[1]), "player"


def read_catalogue() -> dict[str, Entries]:
    return {context.findtext("name", ""): {
        (message.findtext("source", ""), message.findtext("comment", "")):
            None if message.find("translation[@type]") is not None else message.findtext("translation", "")
        for message in context.findall("message")} for context in ElementTree.parse(CATALOGUE).getroot()}


def catalogue_text(contexts: dict[str, Entries]) -> str:
    lines = ['<?xml version="1.0" encoding="utf-8"?>', "<!DOCTYPE TS>", '<TS version="2.1" language="zh_CN">']
    for name, entries in contexts.items():
        lines.append(f"<context><name>{name}</name>")
        for (pattern, context), chinese in sorted(entries.items()):
            comment = f"<comment>{escape(context)}</comment>" if context else ""
            translation = '<translation type="unfinished">' if chinese is None else f"<translation>{escape(chinese)}"
            lines.append(f"<message><source>{escape(pattern)}</source>{comment}\n  {translation}</translation></message>")
        lines.append("</context>")
    return "\n".join([*lines, "</TS>", ""])


def fault_of(pattern: str, chinese: str | None) -> str:
    if chinese is None:
        return "has no translation"
    shown, kept = (set(re.findall(r"%(\d+|task|node|other|named)", text)) for text in (pattern, chinese))
    if len(kept) < len(shown):
        return "loses an argument in Chinese"
    return "" if chinese.count("{") == chinese.count("}") or pattern.count("{") != pattern.count("}") else "has an open brace"


def main() -> int:
    old = read_catalogue()
    known = old["registry"] | old["sources"]
    sources = {key: known.get(key) for key in patterns()}
    text = catalogue_text({"sources": sources, "registry": {k: v for k, v in old["registry"].items() if k not in sources}})
    faults = [f"{key[0]!r} {fault}" for key, chinese in sources.items() if (fault := fault_of(key[0], chinese))]
    if "--check" not in sys.argv:
        CATALOGUE.write_text(text, encoding="utf-8")
    elif text != CATALOGUE.read_text(encoding="utf-8"):
        faults.append(f"{CATALOGUE.name} is out of date; run resources/translations/update.py")
    print(*faults, f"{len(sources)} patterns, {len(faults)} faults", sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
