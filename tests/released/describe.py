"""Lists the public names of a release: its modules, their contents, and their signatures.

In a checkout of the release, `python .../tests/released/describe.py COMMIT` adds what is new to `names.tsv`.
Each line there has the first release with that line, a module, a name in it, its kind, and its arguments. An
optional argument is marked `=0`. A line of kind `subclass` lists base classes instead of arguments, and one of
kind `writable` lists the attributes that can be assigned to on an instance.
"""

import ast
import dis
import inspect
import sys
import warnings
from collections.abc import Iterator
from enum import Enum, EnumType
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from types import MethodType, ModuleType
from typing import Any

PACKAGES = ("engine", "levels", "tui", "strategikon")
NAMES = Path(__file__).with_name("names.tsv")


def released_rows(*releases: str) -> list[tuple[str, ...]]:
    """The module, name, kind and arguments of what these releases added, or all releases."""
    lines = (line.split("\t") for line in NAMES.read_text("utf-8").splitlines())
    return [tuple(row) for first, *row in lines if not releases or first in releases]


def kind_of(value: Any) -> str:
    if inspect.isclass(value):
        return "class"
    if isinstance(value, partial):  # Since Python 3.14, `inspect` takes it for a routine.
        return "value"
    if inspect.iscoroutinefunction(value):
        return "coroutine"
    function = callable(value) and (inspect.isroutine(value) or hasattr(value, "__wrapped__"))
    return "function" if function else "value"


def arguments_of(value: Any) -> str:
    """The arguments without types, and with 0 for every default."""
    if isinstance(value, EnumType):
        # The standard library defines this signature, and it differs between Python versions. Use 3.11's.
        return "value, names=0, *, module=0, qualname=0, type=0, start=0, boundary=0"
    try:
        signature = inspect.signature(value)
    except ValueError:
        # An exception that takes what every exception takes.
        return "*args"
    kinds = {each.kind for each in signature.parameters.values()}
    if inspect.isclass(value) and kinds == {inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD}:
        # The constructor forwards its arguments: to the one that it wraps (e05eec07), or to the base class.
        wrapper = value.__init__
        wrapped = inspect.isfunction(wrapper) and inspect.getclosurevars(wrapper).nonlocals.get("init")
        return arguments_of(MethodType(wrapped, value) if wrapped else value.__mro__[1])
    bare = [
        each.replace(annotation=each.empty, default=each.empty if each.default is each.empty else 0)
        for each in signature.parameters.values()
    ]
    return str(inspect.Signature(bare))[1:-1]


@cache
def attributes_of(kind: type) -> set[str]:
    """The fields of a class, and what its instances are given when they are made."""
    ours = [each for each in kind.__mro__ if each.__module__.partition(".")[0] in PACKAGES]
    names = {name for each in ours for name in inspect.get_annotations(each)}
    for each in ours:
        code = getattr(vars(each).get("__init__"), "__code__", None)
        names |= (
            {step.argval for step in dis.get_instructions(code) if step.opname == "STORE_ATTR"}
            if code
            else set()
        )
    return names


def is_writable(kind: type, name: str) -> bool:
    """Whether an instance's attribute can be assigned to."""
    if getattr(getattr(kind, "__dataclass_params__", None), "frozen", False) or issubclass(kind, tuple | Enum):
        return False
    if getattr(kind, "model_config", {}).get("frozen"):
        return False
    member = inspect.getattr_static(kind, name, None)
    if isinstance(member, property):
        return member.fset is not None
    return hasattr(member, "__set__") or bool(kind.__dictoffset__)


def writable_in(kind: type) -> list[str]:
    """The instance attributes and the properties with a setter."""
    return [
        name
        for name, what, _ in members(kind)
        if what == "value"
        and (name in attributes_of(kind) or isinstance(inspect.getattr_static(kind, name), property))
        and is_writable(kind, name)
    ]


def members(kind: type) -> Iterator[tuple[str, str, str]]:
    """What is public in a class, including message handlers, but not what it inherits from a library."""
    owners = {name: each for each in reversed(kind.__mro__) for name in vars(each)}
    for name in sorted({*owners, *attributes_of(kind)}):
        ours = name not in owners or owners[name].__module__.partition(".")[0] in PACKAGES
        if not ours or name.startswith(("_", "model_")):
            continue
        value = getattr(kind, name, None)
        what = kind_of(value)
        yield name, what, "" if what == "value" else arguments_of(value)


def bases_of(kind: type) -> list[str]:
    """The public base classes that callers test for or catch: ours, built-in ones and Textual's screens."""
    names = [
        f"{each.__module__}:{each.__name__}"
        for each in kind.__mro__[1:-1]
        if "<locals>" not in each.__qualname__
    ]
    return [
        name
        for name in names
        if name.startswith((*PACKAGES, "builtins", "textual.screen")) and ":_" not in name
    ]


def re_exported(module: ModuleType, line: ast.ImportFrom) -> set[str]:
    """The names of an import that programs may rely on. Modules and the names of libraries never count.

    A public package without `__all__` re-exports all that it imports, and any other module only `X as X`.
    """
    if not line.level and str(line.module).partition(".")[0] not in PACKAGES:
        return set()
    exports_all = "__path__" in vars(module) and "__all__" not in vars(module) and "._" not in module.__name__
    names = {each.asname or each.name for each in line.names if exports_all or each.asname == each.name}
    return {name for name in names if not inspect.ismodule(getattr(module, name))}


def names_in(module: ModuleType) -> list[str]:
    """What a module exports or re-exports, and everything else that it defines without an underscore."""
    names = {
        name for name, value in vars(module).items() if getattr(value, "__module__", "") == module.__name__
    }
    for line in ast.parse(Path(str(module.__file__)).read_text("utf-8")).body:
        if isinstance(line, ast.Assign | ast.AnnAssign):
            targets = line.targets if isinstance(line, ast.Assign) else [line.target]
            names |= {each.id for target in targets for each in ast.walk(target) if isinstance(each, ast.Name)}
        elif isinstance(line, ast.ImportFrom):
            names |= re_exported(module, line)
    return sorted({*vars(module).get("__all__", ()), *(name for name in names if not name.startswith("_"))})


def rows() -> Iterator[tuple[str, str, str, str]]:
    """Those of the public modules of the checkout in the current folder."""
    files = sorted(file for package in PACKAGES for file in Path(package).rglob("*.py"))
    for file in files:
        name = ".".join(file.with_suffix("").parts).removesuffix(".__init__")
        if "._" in name:
            continue
        module = import_module(name)
        assert Path(str(module.__file__)).samefile(file), f"{module} is from another checkout"
        yield from rows_of(module)


def rows_of(module: ModuleType) -> Iterator[tuple[str, str, str, str]]:
    yield module.__name__, "", "module", ""
    for name in names_in(module):
        value = getattr(module, name)
        kind = kind_of(value)
        yield module.__name__, name, kind, "" if kind == "value" else arguments_of(value)
        if kind == "class" and value.__module__ == module.__name__:
            if bases := bases_of(value):
                yield module.__name__, name, "subclass", " ".join(bases)
            if writable := writable_in(value):
                yield module.__name__, name, "writable", " ".join(writable)
            for member, what, arguments in members(value):
                yield module.__name__, f"{name}.{member}", what, arguments


if __name__ == "__main__":
    sys.path.insert(0, "")
    warnings.simplefilter("ignore", DeprecationWarning)  # Listing a class reads its old members too.
    known = set(released_rows())
    added = ["\t".join((sys.argv[1], *row)) + "\n" for row in rows() if row not in known]
    with NAMES.open("a", encoding="utf-8", newline="\n") as file:
        file.writelines(added)
