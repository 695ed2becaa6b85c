"""The stubs of clusterloom._native against the module. mypy's stubtest cannot read the signatures of pybind11's docstrings."""
import ast
import re
import unittest
from pathlib import Path
from types import ModuleType
from typing import Iterator

from clusterloom import _native

STUBS = Path(_native.__file__).parent / "_native"
# What pybind11 gives every enumeration.
OF_ENUMS = {"name", "value"}


def described(function: ast.FunctionDef) -> list[str]:
    """Its parameters but self: "name", "name=" with a default, or "/" for one that has no name for callers."""
    arguments = function.args
    names = ["/"] * len(arguments.posonlyargs) + [argument.arg for argument in arguments.args]
    required = len(names) - len(arguments.defaults)
    names = names[:required] + [f"{name}=" for name in names[required:]]
    names += [argument.arg + "=" * bool(default) for argument, default in zip(arguments.kwonlyargs, arguments.kw_defaults)]
    return names[1:] if [argument.arg for argument in arguments.posonlyargs + arguments.args][:1] == ["self"] else names


def bound(name: str, function: object) -> list[list[str]]:
    """The same for each overload, from docstring lines such as "2. name(self: Type, arg0: int, seed: int = 1) -> None"."""
    overloads = []
    for text in re.findall(rf"^(?:\d+\. )?{name}\((?!\*args)(.*)\) -> ", function.__doc__ or "", re.MULTILINE):
        while (plain := re.sub(r"\[[^][]*\]|<[^<>]*>|\([^()]*\)", "", text)) != text:
            text = plain
        named = re.findall(r"(\w+): [^,=]*(=?)", text)
        overloads.append([re.sub(r"^arg\d+$", "/", word) + default for word, default in named if word != "self"])
    return overloads


def agree(stub: list[str], module: list[str]) -> bool:
    """A stub may keep a name from its callers."""
    unnamed = [re.sub(r"\w+", "/", parameter) for parameter in module]
    return len(stub) == len(module) and all(ours in allowed for ours, *allowed in zip(stub, module, unnamed))


def differences(place: str, body: list[ast.stmt], real: object) -> Iterator[str]:
    declared: set[str] = set()
    for node in body:
        if isinstance(node, ast.AnnAssign) and isinstance(node.target, ast.Name) and "TypeAlias" not in ast.dump(node.annotation):
            name = node.target.id
        elif isinstance(node, (ast.FunctionDef, ast.ClassDef)):
            name = node.name
        else:
            continue
        declared.add(name)
        if not hasattr(real, name):
            is_type_only = re.match("_[^_]", name) or "type_check_only" in ast.dump(node)
            is_of_instances = isinstance(node, ast.AnnAssign) and "__dict__" in vars(real)
            if not is_type_only and not is_of_instances:
                yield f"{place}.{name} is not in the module"
        elif isinstance(node, ast.ClassDef):
            yield from differences(f"{place}.{name}", node.body, getattr(real, name))
        elif isinstance(node, ast.FunctionDef):
            member = getattr(real, name)
            is_property = any(re.search("property|setter", ast.dump(mark)) for mark in node.decorator_list)
            if is_property == callable(member):
                yield f"{place}.{name} is a property in only one of stub and module"
            elif (overloads := bound(name, member)) and not any(agree(described(node), each) for each in overloads):
                yield f"{place}.{name} takes {described(node)} in the stub and {overloads} in the module"
    for name, member in vars(real).items():
        given = name.startswith("_") or (hasattr(real, "__members__") and name in OF_ENUMS)
        if not (name in declared or given or isinstance(member, ModuleType)):
            yield f"{place}.{name} is not in the stub"


class Stubs(unittest.TestCase):
    maxDiff = None

    def test_they_name_what_the_module_has(self) -> None:
        modules = {name: member for name, member in vars(_native).items() if isinstance(member, ModuleType)}
        modules["__init__"] = _native
        self.assertEqual({path.stem for path in STUBS.glob("*.pyi")}, set(modules))
        self.assertEqual([line for name, module in modules.items()
                          for line in differences(name, ast.parse((STUBS / f"{name}.pyi").read_bytes()).body, module)], [])

    def test_a_wrong_stub_is_found(self) -> None:
        wrong = ("class Scenario:\n def set_seed(self, number: int): ...\n def set(self, key: str, json: str = ''): ...\n"
                 " @property\n def json(self): ...\n def colour(self): ...")
        found = {line.split()[0] for line in differences("", ast.parse(wrong).body, getattr(_native, "scenarios"))}
        self.assertLess({".Scenario.set_seed", ".Scenario.set", ".Scenario.json", ".Scenario.colour", ".Recording"}, found)
