#!/usr/bin/env python3
"""reference.py PROGRAM [--write]: checks or writes the manual's pages that come from the listings and the help of `clusterloom`.

It does the same for the pages of the C++ and Python interfaces.
The pages of scenario keys and formulas come from tests/core/scenario/generated_files_test.cpp.
"""
import json
import re
import subprocess
import sys
from pathlib import Path

from interfaces import cpp_interface, python_interface

REFERENCE = Path(__file__).resolve().parents[2] / "resources/manual/reference"
OWN_PAGES = ("schedulers", "systems", "workloads", "platforms")
MODELS = ("networks", "compute", "protocols", "autoscalers", "stores", "kernels")
USAGE = "Write an entry as `name[parameter=value,…]`. With `--json`, the command also gives the ranges."

Row = tuple[str, ...]


def output(*words: str) -> str:
    return subprocess.run([sys.argv[1], *words], capture_output=True, text=True, check=True).stdout


def escaped(text: str) -> str:
    return re.sub(r"([|*<~]|\](?=\())", r"\\\1", text)


def code(text: str) -> str:
    return "`" + text.replace("|", "\\|") + "`" if text else ""


def table(heading: Row, rows: list[Row]) -> str:
    return "".join("| " + " | ".join(row) + " |\n" for row in [heading, ("---",) * len(heading), *rows]) + "\n" if rows else ""


def table_without_repeats(entry: str, heading: Row, rows: list[Row], first_entry: dict[Row, str]) -> str:
    """Rows that an earlier entry has word for word become a link to that entry."""
    by_entry: dict[str, list[Row]] = {}
    for row in rows:
        by_entry.setdefault(first_entry.setdefault(row, entry), []).append(row)
    text = table(heading, by_entry.pop(entry, []))
    for other, shared in by_entry.items():
        text += f"As for [{other}](#{other.replace(' ', '-')}): {', '.join(row[0] for row in shared)}.\n\n"
    return text


def registry(command: str, level: str) -> str:
    # JSON keeps the released names of parameters. The text lists their documented names in the same order.
    text = ""
    first_entry: dict[Row, str] = {}
    for entry in json.loads(output(command, "--json"))[command]:
        names = re.findall(r"^ {6}(\S+) += ", output(command, entry["name"]), re.M)
        assert len(names) == len(entry["parameters"]), entry["name"]
        rows: list[Row] = []
        for name, parameter in zip(names, entry["parameters"]):
            meaning, choices = escaped(parameter["help"]), parameter.get("choices", [])
            if not all(f"{choice}:" in meaning for choice in choices):
                meaning += f" ({', '.join(map(code, choices))})"
            rows.append((code(name), code(parameter["default"]), meaning))
        summary = entry["description"].removesuffix(".") + (f" ({entry['reference']})" if entry.get("reference") else "")
        text += f"{level} {entry['name']}\n\n{escaped(summary[0].upper() + summary[1:])}.\n\n"
        text += table_without_repeats(entry["name"], ("parameter", "default", "meaning"), rows, first_entry)
    return text


def commands(words: list[str], first_entry: dict[Row, str]) -> str:
    """The sections of the subcommands of `words`, from their help without its examples."""
    text = ""
    # A line has one command with its alias, or several commands with " | " between them.
    lines = re.findall(r"^  ([a-z]+(?: \| [a-z]+)*)(?:, [a-z]+)?(?:  |$)", output(*words, "--help"), re.M)
    for name in dict.fromkeys(name for line in lines for name in line.split(" | ")):
        title = " ".join([*words, name])
        head, *blocks = output(*words, name, "--help").partition("\nExamples:")[0].strip().split("\n\n")
        summary, usage = head.partition("\nExample: ")[0].split("\nUsage: ")
        text += f"## {title}\n\n{escaped(summary)}: {code(usage)}\n\n"
        if "SUBCOMMAND" in usage:
            text += commands([*words, name], first_entry)
            continue
        rows: list[Row] = []
        notes = ""
        for block in blocks:
            if not re.match(r"Positionals:|.*:\n  -", block):
                notes += f"```text\n{block.strip()}\n```\n\n"
                continue
            for option in re.split(r"\n  (?=\S)", block)[1:]:
                # CLI11 starts the meaning in column 30, on the next line if the option is too long.
                line, _, rest = option.partition("\n")
                is_long = bool(rest) and (len(line) <= 28 or "  " not in line[:28])
                form, meaning = (line, rest) if is_long else (line[:28], line[28:] + rest)
                if not form.startswith("-h,"):
                    # CLI11 2.1 writes a default as TYPE=VALUE, and 2.4 as TYPE [VALUE].
                    defaults = re.findall(r"=(\S+)", form) or re.findall(r" \[(\S+)\]", form)
                    details = "".join(f" (default {value})" for value in defaults)
                    details += "".join(f" ({choices.replace(',', ', ')})" for choices in re.findall(r"{(.*?)}", form))
                    rows.append((code(form.split()[0].split(",")[0]), escaped(" ".join(meaning.split()) + details)))
        text += table_without_repeats(title, ("option", "meaning"), rows, first_entry) + notes
    return text


def metrics() -> str:
    rows: list[Row] = [(code(each["name"]), code(each["alias"]), each["unit"], escaped(each["description"]))
                       for each in json.loads(output("metrics", "--json"))["measures"]]
    return escaped(output("metrics").split("\n\n")[-1]) + "\n" + table(("metric", "alias", "unit", "meaning"), rows)


def page(title: str, source: str, body: str) -> str:
    return f"# {title}\n\nThis page is generated from {source}\n\n{body.strip()}\n"


def main() -> None:
    pages = {name: page(name.title(), f"`clusterloom {name}`. {USAGE}", registry(name, "##")) for name in OWN_PAGES}
    pages["models"] = page("Other models", f"`clusterloom networks` and the commands named like the other sections. {USAGE}",
                           "".join(f"## {name.title()}\n\n{registry(name, '###')}" for name in MODELS))
    pages["commands"] = page("Commands", "`clusterloom COMMAND --help`, which also shows aliases and examples.", commands([], {}))
    pages["metrics"] = page("Metrics", "`clusterloom metrics`.", metrics())
    pages["cpp"] = page("The C++ interface", "the public headers. See also [the guide](../how-to/use-the-library.md).",
                        cpp_interface())
    pages["python"] = page("The Python interface", "the module's sources. See also [the guide](../how-to/use-python.md).",
                           python_interface())
    stale = [name for name, text in pages.items() if (REFERENCE / f"{name}.md").read_text() != text]
    if sys.argv[2:] == ["--write"]:
        for name in stale:
            (REFERENCE / f"{name}.md").write_text(pages[name])
    elif stale:
        sys.exit(f"stale pages: {', '.join(stale)}; run {sys.argv[0]} {sys.argv[1]} --write")


if __name__ == "__main__":
    main()
