"""Looks for a scenario in which a key of the schema, or a parameter of a registry, has an effect."""
import collections
import functools
import json
import random
import re
from dataclasses import dataclass

from corpus import REGISTRIES, ROOT, all_cases, inline, rows_of

SCHEMA = json.loads((ROOT / "resources/schema/scenario.schema.json").read_text())
TRIALS = 60  # runs for one key, at most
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

    def siblings(self):
        members = (SCHEMA["$defs"][self.owner] if self.owner else SCHEMA)["properties"]
        return {name: each for name, each in members.items() if not each.get("description", "").startswith("another name of")}

    def is_exempt(self):
        return "$comment" in self.siblings()[self.name]

    def read(self, holder):
        return holder.get(self.name)

    def written(self, holder, value):
        return {name: each for name, each in {**holder, self.name: value}.items() if each is not None}

    def values(self, holder):
        schema, now = self.siblings()[self.name], self.read(holder)
        values = scaled(schema.get("default") if now is None else now)
        for name, form in forms_of(schema):
            by_type = {"boolean": [True, False], "integer": [1, 2, 0, 50], "number": SIZES["number"], "string": ["n1"]}
            values += SIZES.get(name) or form.get("enum") or by_type.get(str(form.get("type")), [])
        return values + [None] + survey().values[self][:3]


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
        return holder.partition("[")[0] + "[" + ",".join(f"{name}={each}" for name, each in arguments.items()) + "]"

    def values(self, holder):
        row = self.siblings()[self.name]
        if "range" not in row:
            return row.get("choices") or (["true", "false"] if row["type"] == "boolean" else survey().values[self][:3] + ["n1"])
        low, high = row["range"]
        sizes = {"integer": [1, 2, 0, 8, 1000], "number": [0.5, 2, 0, 1, 0.05, 100],
                 "quantity": [1, 1e9, 0.002, 0, 100, 1e6, 1e12]}
        return scaled(self.read(holder)) + [f"{size:g}" for size in sizes[row["type"]] if low <= size <= (high or size)]


class Survey:
    """Where the scenarios have each kind of object and each row, and the values that they give each key."""

    def __init__(self):
        self.places, self.values = collections.defaultdict(list), collections.defaultdict(list)
        self.slots = collections.defaultdict(list)  # by registry: the places of its rows
        protocols = [inline(name, {"programs": [{"name": "p", "run": name}], "until": 10}) for name in rows_of("protocols")]
        for case in all_cases() + protocols:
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
                for index, each in enumerate(value[:6]):
                    self.visit(case, (*path, index), each, form["items"])
            elif isinstance(value, dict) and "properties" in form and set(value) <= set(form["properties"]):
                self.note(Key, name, case, path, value)
                for key, each in value.items():
                    if "$comment" not in form["properties"][key]:
                        self.visit(case, (*path, key), each, form["properties"][key])
                return


survey = functools.cache(Survey)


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
def outcome(case):
    """The report and the warnings of a run; None if it is refused or runs for long."""
    done = case.command("run", "--json", seconds=2)
    assert done.returncode in (0, 1, 2, -9, -24), f"status {done.returncode} for {case.text}"
    if done.returncode not in (0, 1) or not done.stdout:
        return None
    report = {key: value for key, value in json.loads(done.stdout).items() if key not in ("wall", "cpu", "peakMemory")}
    return {**report, "said": done.stderr}


def without_echo(report):
    """A report repeats the registry texts of its scenario, which proves no effect."""
    return re.sub(r'(?<=\w)\[[^"]*\]', "", json.dumps(report))


def places_of(key, rng):
    """Those that state the key come first. A row also takes the place of others of its registry."""
    places = sorted(survey().places[key.owner], key=lambda place: (key.name not in str(at(*place)), rng.random()))[:8]
    if isinstance(key, Parameter):
        registry, row = key.owner.split()
        slots = rng.sample(survey().slots[registry], len(survey().slots[registry]))
        slots.sort(key=lambda place: key.name not in at(*place))
        places += [(replaced(case, path, row), path) for case, path in slots[:max(0, 8 - len(places))]]
    return places


def disturbed(case, path, key, rng):
    """Many keys matter only beside others, or once a node fails."""
    seconds = outcome(case).get("makespan") or 2
    for name in rng.sample(sorted(key.siblings()), min(3, len(key.siblings()))):
        other, holder = type(key)(key.owner, name), at(case, path)
        changed = replaced(case, path, other.written(holder, rng.choice(other.values(holder))))
        case = changed if outcome(changed) else case
    failures = {"random": [{"mttf": seconds * 2, "mttr": seconds / 4}]}
    return case.having({"failures": failures, **case.scenario}) if rng.random() < 0.5 else case


def effect_of(key):
    """Gives "seen", "none", or "untried" where no scenario has a place for the key or every change was refused."""
    rng = random.Random(f"{key.owner} {key.name}")
    places, verdict, trials = places_of(key, rng), "untried", 0
    for turn, (case, path) in enumerate(places * 20):
        if trials > TRIALS:
            break
        if not outcome(case) or outcome(case)["records"] > MAX_RECORDS:
            continue
        if turn >= len(places):
            case, trials = disturbed(case, path, key, rng), trials + 4
        holder = at(case, path)
        values = [value for value in key.values(holder) if value != key.read(holder)]
        for value in (values if turn < 2 else rng.sample(values, min(3, len(values)))) if outcome(case) else []:
            trials += 1
            if after := outcome(replaced(case, path, key.written(holder, value))):
                if without_echo(after) != without_echo(outcome(case)):
                    return "seen"
                verdict = "none"
    return verdict
