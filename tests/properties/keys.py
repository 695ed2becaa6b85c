#!/usr/bin/env python3
"""keys.py PROGRAM [PATTERN] [--own] [--verbose]: prints the keys and parameters whose effect no scenario shows.

PATTERN is a regular expression, searched in labels such as "crash repeat" and "platforms star spread". --own tries only the
folder `scenarios`, and --verbose prints the change that shows each effect.

The search draws nothing at random and stops at no count, so a further scenario cannot hide an effect.
"""
import collections
import functools
import json
import re
import sys
from dataclasses import dataclass

from corpus import REGISTRIES, ROOT, all_cases, inline, purpose_made, rows_of

SCHEMA = json.loads((ROOT / "resources/schema/scenario.schema.json").read_text())
UNCOMPARED = ("wall", "cpu", "peakMemory", "models")  # the last only words the settings
NAMES = ("name", "id", "as", "put")  # these keys exist to be shown or referred to
SECONDS = 2  # of processor time for one run
MAX_RECORDS = 30_000  # larger runs are too slow to be repeated so often
NUMBER = re.compile(r"(\d+\.?\d*(?:e[-+]?\d+)?)( ?[A-Za-z%/]*)")
SIZES = {"time": [0.002, 1, 60, 1e4], "bytes": [1e3, 1e8, 1e11], "bandwidth": [1e5, 1e11], "speed": [1e8, 1e13],
         "work": [1e8, 1e12], "number": [0.5, 2, 100], "rate": [0.5, 7], "watts": [3, 500]}


def forms_of(schema, name=""):
    """The alternatives of a schema, each with the name of its definition."""
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        schema = SCHEMA["$defs"][name]
    return [form for each in schema["anyOf"] for form in forms_of(each, name)] if "anyOf" in schema else [(name, schema)]


def scaled(value):
    if isinstance(value, bool) or not (match := NUMBER.fullmatch(str(value))) or float(match[1]) == 0:
        return []
    number = float(match[1])
    values = [max(1, number // 2) if number >= 2 else number / 2, number * 2, number / 1000, number * 30]
    values = [int(each) if each == int(each) else each for each in values]
    return [f"{each}{match[2]}" for each in values] if isinstance(value, str) else values


@dataclass(frozen=True)
class Key:
    """A member of a definition of the schema. Its place in a scenario is the path of such an object."""

    owner: str
    name: str

    def __str__(self):
        return f"{self.owner or 'scenario'} {self.name}"

    @staticmethod
    def arguments(holder):
        return holder

    def siblings(self):
        members = (SCHEMA["$defs"][self.owner] if self.owner else SCHEMA)["properties"]
        return {name: each for name, each in members.items() if not each.get("description", "").startswith("another name of")}

    def is_exempt(self):
        return bool({"$comment", "const"} & set(self.siblings()[self.name]))

    def read(self, holder):
        return holder.get(self.name)

    def written(self, holder, value):
        return {name: each for name, each in {**holder, self.name: value}.items() if each is not None}

    def values(self, holder):
        schema, now = self.siblings()[self.name], self.read(holder)
        values = scaled(schema.get("default") if now is None else now)
        for name, form in forms_of(schema):
            by_type = {"boolean": [True, False], "integer": [1, 2, 0, 50], "number": SIZES["number"], "string": ["n1", "other"]}
            values += SIZES.get(name) or form.get("enum") or by_type.get(str(form.get("type")), [])
        return values + ([now[:-1]] if isinstance(now, list) else [])


class Parameter(Key):
    """Its owner is "REGISTRY ROW", and its place is the path of a text NAME[KEY=VALUE,...]."""

    def siblings(self):
        registry, row = self.owner.split()
        return {each["name"]: each for each in rows_of(registry)[row]["parameters"]}

    def is_exempt(self):
        return "mayHaveNoEffect" in self.siblings()[self.name]

    @staticmethod
    def arguments(text):
        return dict(re.findall(r"([\w-]+)=((?:[^,[\]]|\[[^]]*])*)", text.partition("[")[2]))

    def read(self, holder):
        return self.arguments(holder).get(self.name, self.siblings()[self.name]["default"])

    def written(self, holder, value):
        arguments = {**self.arguments(holder), self.name: value}
        return self.text_of(arguments)

    def text_of(self, arguments):
        listed = ",".join(f"{name}={each}" for name, each in arguments.items() if each is not None)
        return self.owner.split()[1] + (f"[{listed}]" if listed else "")

    def borrowed(self, text):
        """This row with those arguments of another row that it has too."""
        return self.text_of({name: each for name, each in self.arguments(text).items() if name in self.siblings()})

    def values(self, holder):
        row = self.siblings()[self.name]
        if "range" not in row:
            return row.get("choices") or (["true", "false"] if row["type"] == "boolean" else ["n1"])
        low, high = row["range"]
        sizes = {"integer": [1, 2, 0, 8, 1000], "number": [0.5, 2, 0, 1, 0.05, 100],
                 "quantity": [1, 1e9, 0.002, 0, 100, 1e6, 1e12]}
        return scaled(self.read(holder)) + [f"{size:g}" for size in sizes[row["type"]] if low <= size <= (high or size)]


class Survey:
    """Where the scenarios have each kind of object and each row, and the values that they give each key."""

    def __init__(self, cases):
        self.places, self.values = collections.defaultdict(list), collections.defaultdict(list)
        self.slots = collections.defaultdict(list)  # by registry: the places of its rows
        for case in cases:
            self.visit(case, (), case.scenario, SCHEMA)

    def note(self, kind, owner, case, path, members):
        self.places[owner].append((case, path))
        for name, value in members.items():
            if value not in (known := self.values[kind(owner, name)]):
                known.append(value)

    def visit(self, case, path, value, schema):
        named = [step for step in path if step not in ("use", "run") and isinstance(step, str)]
        if isinstance(value, str) and (registry := REGISTRIES.get(named[-1])):
            if (row := value.partition("[")[0]) in rows_of(registry):
                self.note(Parameter, f"{registry} {row}", case, path, Parameter.arguments(value))
                self.slots[registry].append((case, path))
        for name, form in forms_of(schema):
            if isinstance(value, list) and "items" in form:
                for index, each in enumerate(value[:12]):
                    self.visit(case, (*path, index), each, form["items"])
            elif isinstance(value, dict) and "properties" in form and set(value) <= set(form["properties"]):
                self.note(Key, name, case, path, value)
                for key, each in value.items():
                    if "$comment" not in form["properties"][key]:
                        self.visit(case, (*path, key), each, form["properties"][key])
                return


@functools.cache
def own_survey():
    return Survey(purpose_made())


@functools.cache
def survey():
    protocols = [inline(name, {"programs": [{"name": "p", "run": name}], "until": 10}) for name in rows_of("protocols")]
    return Survey(all_cases() + protocols)


def owners_below(schema, found):
    for name, form in forms_of(schema):
        for inner in (form.get("items"), form.get("additionalProperties")):
            if isinstance(inner, dict):
                owners_below(inner, found)
        if "properties" in form and name not in found:
            found.append(name)
            for each in form["properties"].values():
                if "$comment" not in each:
                    owners_below(each, found)
    return found


def all_keys():
    owners = [Key(name, "") for name in owners_below(SCHEMA, [])]
    owners += [Parameter(f"{registry} {row}", "") for registry in REGISTRIES.values() for row in rows_of(registry)]
    keys = [type(owner)(owner.owner, name) for owner in owners for name in owner.siblings()]
    return [key for key in keys if not key.is_exempt()]


def at(case, path):
    return functools.reduce(lambda value, step: value[step], path, case.scenario)


def replaced(case, path, value):
    if not path:
        return case.having(value)
    holder = at(case, path[:-1])
    holder[path[-1]] = value
    return replaced(case, path[:-1], holder)


@functools.lru_cache(20_000)
def outcome(case, seconds=SECONDS):
    """The report and the warnings of a run; None if it is refused or runs for long."""
    done = case.command("run", "--json", seconds=seconds)
    assert done.returncode in (0, 1, 2, -9, -24), f"status {done.returncode} for {case.text}"
    if done.returncode not in (0, 1) or not done.stdout:
        return None
    report = {key: value for key, value in json.loads(done.stdout).items() if key not in UNCOMPARED}
    return {**report, "said": done.stderr}


def without_echo(report, key):
    """A report repeats registry texts, and settings under their own names, which proves no effect."""
    if isinstance(report, dict):
        return {name: each if name == "metrics" else without_echo(each, key)
                for name, each in report.items() if name != key.name or name in NAMES}
    if isinstance(report, list):
        return [without_echo(each, key) for each in report]
    return re.sub(r"(?<=\w)\[.*\]", "", report) if isinstance(report, str) else report


def places_of(key, found):
    """Those that state the key, also for another row of its registry, and then one more place in each scenario."""
    def states(place):
        return key.name in key.arguments(at(*place))

    yield from filter(states, found.places[key.owner])
    if isinstance(key, Parameter):
        for case, path in filter(states, own_survey().slots[key.owner.split()[0]]):
            yield replaced(case, path, key.borrowed(at(case, path))), path
    yield from dict(found.places[key.owner]).items()


def is_referred_to(key, old, changed):
    """Whether the scenario is refused because the key no longer defines a name that another key uses."""
    objects = [each for each in old if isinstance(each, dict)] if isinstance(old, list) else [{key.name: old}]
    names = [rf"""['"]{re.escape(each[word])}['"./ ]""" for each in objects for word in NAMES if each.get(word)]
    return bool(names and re.search("|".join(names), changed.command("run", seconds=SECONDS).stderr))


def effect_of(key, surveys=(own_survey, survey)):
    """Says which change of the key alters a run, its report or its warnings; None if no change does."""
    for case, path in (place for found in surveys for place in places_of(key, found())):
        if not (before := outcome(case)) or before["records"] > MAX_RECORDS:
            continue
        holder = at(case, path)
        left_out = [None] if key.name in key.arguments(holder) else []
        for value in left_out + key.values(holder) + own_survey().values[key]:
            if value == key.read(holder):
                continue
            changed = replaced(case, path, key.written(holder, value))
            if after := outcome(changed):
                is_seen = without_echo(after, key) != without_echo(before, key)
            else:
                is_seen = is_referred_to(key, key.read(holder), changed)
            if is_seen:
                return f"{'left out' if value is None else json.dumps(value)} in {case.name}"
    return None


def main():
    pattern = next((word for word in sys.argv[2:] if not word.startswith("--")), "")
    keys = [key for key in all_keys() if re.search(pattern, str(key))]
    for case in dict.fromkeys(case for key in keys for case, _ in own_survey().places[key.owner]):
        if not outcome(case) or outcome(case)["records"] > MAX_RECORDS:
            print(f"{case.name}: refused or too long. {case.command('run', seconds=SECONDS).stderr.strip()}")
    for key in keys:
        effect = effect_of(key, [own_survey]) if "--own" in sys.argv else effect_of(key)
        if not effect or "--verbose" in sys.argv:
            print(f"{key}: {effect or 'NOT SEEN'}", flush=True)


if __name__ == "__main__":
    main()
