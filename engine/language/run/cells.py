"""Cells: the lists, sets and dictionaries that code can share and change, as in Python.

They exist only while a handler runs. After each change, the process's variables are logged as immutable values,
along with a record of the places that hold the same cell. `parse/_sharing` decides which values are in cells,
and calls the public functions here. Each takes the frame first, and charges for its work. No charge may depend
on the identity of an immutable value.
"""

import ast
from collections.abc import Iterable, Iterator, Sequence
from itertools import compress
from operator import is_, is_not
from typing import Any, Final, Literal, NamedTuple

from engine.language.library import COLLECTIONS, FUNCTIONS, Misuse, call_method, with_item
from engine.language.parse.sharing.nodes import SHARING
from engine.language.parse.syntax import CodeError
from engine.language.parse.views import GENERATOR, VIEWS, cannot_be_compared, written
from engine.language.run.call_frame import LISTS_TOO_DEEP, Frame
from engine.language.run.table import Table, can_be_table
from engine.language.values import FrozenDict, items_of, size_of

How = Literal["read", "peek", "compare"]
"""The ways to read a cell.

A "read" uses an iterator up, and a "peek" does not. To "compare" a view is to treat it as a set.
"""
Path = tuple[Any, ...]
"""A variable, and the keys that lead into it."""
Shared = tuple[tuple[Path, Path | str], ...]
"""A record of aliasing between variables.

It pairs each path with an earlier one that holds the same cell, or with the name of the constant that it holds.
"""

_SET_METHODS: Final = ("add", "difference_update", "discard", "intersection_update", "remove", "update")


class _View(NamedTuple):
    """A view or an iterator. It made `items` from its sources when the sum of their versions was `seen`."""

    name: str
    sources: tuple[Any, ...]
    seen: int
    items: Any


class Cell:
    """A collection that can be changed. `content` is immutable, and has cells as items if `levels` is above 1.

    Attributes:
        constant: the name of the constant that it belongs to, if any.
        version: rises whenever it is filled.
        view: what it is a view of, until it is changed itself.
        frozen: the value without cells, as of the frame's `changes` number `frozen_at`.
        table: takes the place of `content`, until something needs all of that.
    """

    __slots__ = (
        "constant",
        "content",
        "frozen",
        "frozen_at",
        "frozen_parts",
        "is_used",
        "levels",
        "table",
        "version",
        "view",
    )

    def __init__(self, levels: int, constant: str = "", content: Any = ()) -> None:
        self.levels, self.constant, self.is_used = levels, constant, False
        self.version = 0
        self.view: _View | None = None
        self.content = content
        self.frozen: Any = None
        self.frozen_at = -1
        self.frozen_parts: list[Any] | None = None
        self.table: Table | None = None

    def __bool__(self) -> bool:
        if self.view:
            return self.view.name not in VIEWS or bool(self.view.sources[0])
        return bool(self.table or self.content)


def _parts(content: Any) -> Any:
    """The items that can be cells."""
    return content.values() if type(content) is FrozenDict else content if type(content) is tuple else ()


def _with_parts(content: Any, parts: Sequence[Any]) -> Any:
    if type(content) is FrozenDict:
        return FrozenDict.of_sorted(zip(content, parts, strict=True))
    return tuple(parts)


def _are_same(these: Any, those: Any) -> bool:
    return len(these) == len(those) and all(map(is_, these, those, strict=False))


def _fill(frame: Frame, cell: Cell, content: Any) -> Cell:
    cell.version, cell.frozen_at = cell.version + 1, -1
    if content is cell.content and cell.frozen_parts:  # As after `setdefault` with a key that it has.
        frame.charge(len(content))
        return cell
    cell.content, cell.frozen_parts = content, None
    if cell.levels > 1 and (parts := _parts(content)):
        frame.charge(len(parts))
        if cell.levels == 2:  # The usual case, without two calls for each part.
            in_cells = [Cell(1, cell.constant, each) if type(each) in COLLECTIONS else each for each in parts]
        else:
            in_cells = [constant(frame, cell.levels - 1, cell.constant, each) for each in parts]
        if not _are_same(in_cells, parts):
            cell.content = _with_parts(content, in_cells)
        cell.frozen, cell.frozen_parts = content, list(parts)  # It is right if no part was a cell.
    return cell


# Putting values in.


def new(frame: Frame, levels: int, value: Any) -> Any:
    """Wraps a collection in `levels` of cells. Any other value, and any cell, is returned as it is."""
    return constant(frame, levels, "", value)


def constant(frame: Frame, levels: int, name: str, value: Any) -> Any:
    """Wraps a value in cells, as `new` does, but makes them read-only parts of the constant `name`."""
    return _fill(frame, Cell(levels, name), value) if levels and type(value) in COLLECTIONS else value


def view(frame: Frame, levels: int, name: str, *sources: Any) -> Cell:
    """A view of a dictionary, or an iterator. It follows the changes of its sources."""
    return _look(frame, Cell(levels), name, sources, tuple(open(frame, "read", each) for each in sources))


def _table(frame: Frame, value: FrozenDict) -> Cell:
    """Does what `new` does for two levels, but leaves the items as they are until they are used."""
    frame.charge(len(value))
    cell = Cell(2)
    cell.table = Table(value, lambda item: Cell(1, "", item) if type(item) in COLLECTIONS else item)
    return cell


def _versions(values: Sequence[Any]) -> int:
    return sum(each.version for each in values if type(each) is Cell)


def _look(frame: Frame, cell: Cell, name: str, sources: tuple[Any, ...], contents: tuple[Any, ...]) -> Cell:
    if name in VIEWS:
        items = call_method(contents[0], name, [])[1]
    else:
        items = contents[0] if name == GENERATOR else FUNCTIONS[name](*map(items_of, contents))
    cell.view = _View(name, sources, _versions(sources), frame.made(items))
    return _fill(frame, cell, items)


# Taking them out.


def _content(frame: Frame, value: Any) -> Any:
    if type(value) is not Cell:
        return value
    if table := value.table:
        value.table, value.content = None, _with_parts(table.frozen, [table[key] for key in table])
        value.frozen, value.frozen_parts = table.frozen, list(table.frozen.values())
    if value.view:
        name, sources, seen, _ = value.view
        frame.charge(1)
        contents = tuple(_content(frame, each) for each in sources)
        if _versions(sources) != seen:
            _look(frame, value, name, sources, contents)
    return value.content


def open(frame: Frame, how: How, value: Any) -> Any:
    """The content of a cell, whose items may be cells. Any other value is returned as it is."""
    if how == "peek" and type(value) is Cell and value.table:  # For an index.
        return value.table
    if type(value) is not Cell or not value.view or how == "peek":
        return _content(frame, value)
    name = value.view.name
    if how == "compare":
        if name not in ("items", "keys"):
            raise Misuse(cannot_be_compared(name))
        return frame.made(frozenset(_frozen(frame, value, 0)))
    if name not in VIEWS:
        if value.is_used:
            raise Misuse(f"{written(name)} can be read only once: put list(…) around it")
        value.is_used = True
    return _content(frame, value)


def open_each(frame: Frame, value: Any) -> tuple[Any, ...]:
    """A collection's items, each taken out of its own cell."""
    items = tuple(frame.items(open(frame, "read", value)))
    frame.charge(len(items))
    return tuple(open(frame, "read", each) for each in items)


def pairs(frame: Frame, value: Any) -> Any:
    """Takes the argument of `dict` or `.update` out of its cells.

    Of each item that could be a pair, only the key is frozen.
    """
    content = open(frame, "read", value)
    if type(content) is not tuple:
        return content
    opened = open_each(frame, content)
    return tuple((_frozen(frame, e[0], 0), *e[1:]) if type(e) is tuple and e else e for e in opened)


def arguments(frame: Frame, function: str, *given: Any) -> Any:
    """Takes the arguments of a call with `*` out of their cells, as far as the built-in `function` needs."""
    if function in ("max", "min") and len(given) > 1:
        return given
    if given and function in ("dict", "sum"):
        first = pairs(frame, given[0]) if function == "dict" else open_each(frame, given[0])
        return (first, *open_each(frame, given[1:]))
    return open_each(frame, given)


def freeze(frame: Frame, how: How, value: Any) -> Any:
    """An immutable copy of a value, without cells at any depth."""
    if type(value) is Cell and value.table:
        return _frozen(frame, value, 0)
    content = open(frame, how, value)
    return content if how == "compare" and type(content) is frozenset else _frozen(frame, value, 0)


def _frozen(frame: Frame, value: Any, depth: int) -> Any:
    if type(value) is not Cell:
        return value
    if value.table:
        return _frozen_table(frame, value, value.table, depth)
    content = _content(frame, value)
    if value.levels == 1 or not _parts(content):
        return content
    if value.frozen_at != frame.changes:
        if depth > (limit := frame.code.limits.nesting):  # A list can also be put inside itself.
            raise frame.error(LISTS_TOO_DEEP.format(limit))
        parts = [
            each.content
            if type(each) is Cell and each.levels == 1 and not each.view
            else _frozen(frame, each, depth + 1)
            for each in _parts(content)
        ]
        frame.charge(len(parts))
        if value.frozen_parts is None or not _are_same(parts, value.frozen_parts):
            whole = _refrozen(value, parts)
            frame.check_limits(whole, size_of(whole))
            value.frozen, value.frozen_parts = whole, parts
        value.frozen_at = frame.changes
    return value.frozen


def _frozen_table(frame: Frame, cell: Cell, table: Table, depth: int) -> FrozenDict:
    if cell.frozen_at != frame.changes:
        if depth > (limit := frame.code.limits.nesting):
            raise frame.error(LISTS_TOO_DEEP.format(limit))
        whole = table.frozen
        for key, item in table.opened.items():
            whole = whole.with_item(key, _frozen(frame, item, depth + 1))
        frame.charge(len(whole))
        frame.check_limits(whole, size_of(whole))
        table.frozen, cell.frozen_at = whole, frame.changes
    return table.frozen


def _refrozen(cell: Cell, parts: list[Any]) -> Any:
    """Rebuilds a cell's immutable value from its frozen items. Usually only one of them is new."""
    if cell.frozen_parts and type(cell.frozen) is FrozenDict:
        changed = list(
            compress(zip(cell.frozen, parts, strict=True), map(is_not, parts, cell.frozen_parts, strict=False))
        )
        if len(changed) == 1:
            return cell.frozen.with_item(*changed[0])
    return _with_parts(cell.content, parts)


def loop(frame: Frame, line: int, value: Any) -> Iterator[Any]:
    """Yields the items for a loop.

    Raises `CodeError` if the loop changes their number, or an item that is still to come.
    """

    if type(value) is not Cell:
        yield from frame.items(value)
        return

    def items() -> tuple[Any, ...]:
        return tuple(frame.items(value.view.items if value.view else value.content))

    open(frame, "read", value)
    first, version = items(), value.version
    for at, item in enumerate(first, 1):
        yield item
        _content(frame, value)
        if value.version != version:
            now, version = items(), value.version
            frame.scan(now)
            if len(now) != len(first) or now[at:] != first[at:]:
                raise CodeError("this loop changes what it reads: loop over a copy, list(…)", line)


# Changes.


def _put(frame: Frame, cell: Cell, content: Any) -> None:
    if cell.constant:
        raise Misuse(f"this would change “{cell.constant}”, which is a constant: work on a .copy() of it")
    cell.view = None
    _fill(frame, cell, frame.made(content))
    frame.changes += 1
    _save(frame)


def _put_in_table(frame: Frame, cell: Cell, table: Table, key: Any, item: Any) -> None:
    frame.charge(table.size_with(key, item))
    table[key] = item
    frame.charge(len(table))
    cell.version, cell.frozen_at = cell.version + 1, -1
    frame.changes += 1
    _save(frame)


def change(frame: Frame, method: str, owner: Any, *given: Any) -> Any:
    """Call one of the methods that change a value, and return its result."""
    if method == "setdefault" and len(given) == 2 and type(owner) is Cell and (table := owner.table):
        key, default = given
        frame.charge(len(table))
        _put_in_table(frame, owner, table, key, table[key] if key in table.frozen else default)
        return table[key]
    content, values = _content(frame, owner), list(given)
    frame.charge(len(content) if type(content) in COLLECTIONS else 0)
    if method in ("extend", "update"):  # Those from a `*` are still in their cells.
        values = [pairs(frame, each) if method == "update" else open(frame, "read", each) for each in given]
    if type(content) is frozenset and method in _SET_METHODS:
        values = [_frozen(frame, new(frame, owner.levels + 1, each), 0) for each in values]
    if type(content) is tuple and method in ("remove", "sort") and owner.levels > 1:
        changed, result = _by_value(frame, owner, method, values), None
    else:
        changed, result = call_method(content, method, values)
    _put(frame, owner, changed)
    return owner.content[given[0]] if method == "setdefault" else result


def _by_value(frame: Frame, cell: Cell, method: str, given: list[Any]) -> tuple[Any, ...]:
    """The items of a list of cells after `.sort` or `.remove`, which compare the cells' values."""
    items, values = cell.content, _frozen(frame, cell, 0)
    frame.scan(values)
    call_method(values, method, given)  # For its errors.
    if method == "sort":
        return tuple(items[at] for at in sorted(range(len(items)), key=values.__getitem__))
    at = values.index(given[0])
    return (*items[:at], *items[at + 1 :])


def set_item(frame: Frame, owner: Any, key: Any, value: Any) -> None:
    """Performs `owner[key] = value` on a cell."""
    if type(owner) is Cell and owner.table and type(key) is not slice:
        _put_in_table(frame, owner, owner.table, key, value)
    else:
        item = open(frame, "read", value) if type(key) is slice else value
        _put(frame, owner, with_item(_content(frame, owner), key, item))


def update(frame: Frame, levels: int, operator: type[ast.AST], in_place: bool, old: Any, operand: Any) -> Any:
    """Applies an operator such as `+=`, and returns the result. With `in_place`, it changes the cell `old`."""
    result = frame.combined(open(frame, "compare", old), operator, operand)
    if not in_place or type(old) is not Cell or old.view:
        return new(frame, levels, result)
    _put(frame, old, result)
    return old


# The process's variables.


def load(frame: Frame, names: Sequence[str], levels: Sequence[int], shared: Shared | None) -> None:
    """Puts variables and a message's fields in cells, and restores the aliasing that `shared` records.

    `shared` is None if a caller gave only the player's variables.
    """
    for name, count in zip(names, levels, strict=True):
        value: Any = frame.names.get(name)
        is_table = count == 2 and not frame.logs_all and not shared and can_be_table(value)
        frame.names[name] = _table(frame, value) if is_table else new(frame, count, value)
    frame.in_cells = tuple(name for name in names if "." not in name)
    for (variable, *keys), source in shared or ():
        if isinstance(source, str):
            old = _at(frame, (variable, *keys))
            cell = constant(frame, old.levels, source, _frozen(frame, old, 0))
        else:
            cell = _at(frame, source)
        if keys:
            owner = _at(frame, (variable, *keys[:-1]))
            frame.charge(len(owner.content))
            owner.content = with_item(owner.content, keys[-1], cell)
        else:
            frame.names[variable] = cell


def _at(frame: Frame, path: Path) -> Any:
    value = frame.names[path[0]]
    for key in path[1:]:
        value = value.content[key]
    return value


def bind(frame: Frame, levels: int, name: str, value: Any) -> None:
    """Assign to one of the process's variables."""
    frame.names[name] = new(frame, levels, value)
    _save(frame)


def _save(frame: Frame) -> None:
    if names := frame.in_cells:
        cells = [frame.names[name] for name in names]
        values = [_frozen(frame, each, 0) for each in cells]
        frame.assigned.update(zip(names, values, strict=True))
        frame.assigned[SHARING] = frame.names[SHARING] = sharing(frame, names, *cells)


def restore(frame: Frame, levels: int, first: Any, stored: Any) -> Any:
    """The cell for a disk variable: `first` if that still equals the `stored` value, or else a new one."""
    return first if _frozen(frame, first, 0) == stored else new(frame, levels, stored)


def sharing(frame: Frame, names: Sequence[str], *values: Any) -> Shared:
    """Finds the places in these variables that hold the same cell as another, or a constant.

    A view is kept as a copy, and shares nothing.
    """
    places = dict[Cell, tuple[Path, Any]]()
    shared = tuple(_shared_places((), zip(names, values, strict=True), places))
    unopened = sum(len(each.table) - len(each.table.opened) for each in places if each.table)
    frame.charge(len(shared) + (len(places) + unopened) // 8)
    return shared


def _shared_places(
    owner: Path, entries: Iterable[tuple[Any, Any]], places: dict[Cell, tuple[Path, Any]]
) -> Iterator[tuple[Path, Path | str]]:
    """Yields the items of `Shared` for one collection. `places` gets each cell's first owner and key."""
    for key, value in entries:
        if type(value) is not Cell or value.view:
            continue
        if value.constant:
            yield (*owner, key), value.constant
        elif value in places:
            first_owner, first_key = places[value]
            yield (*owner, key), (*first_owner, first_key)
        else:
            places[value] = owner, key
            if value.table:
                yield from _shared_places((*owner, key), FrozenDict(value.table.opened).items(), places)
            elif value.levels > 1 and _parts(content := value.content):
                inner = content.items() if type(content) is FrozenDict else enumerate(content)
                yield from _shared_places((*owner, key), inner, places)


def without_cells(frame: Frame) -> dict[str, Any]:
    """The frame's names with immutable values, for code that knows no cells.

    No work is charged, and a value beyond a limit is left out.
    """
    left, names = frame.left, {}
    for name, value in list(dict.items(frame.names)):
        frame.left = frame.code.limits.work
        try:
            names[name] = _frozen(frame, value, 0)
        except CodeError, TypeError, Misuse:
            continue
    frame.left = left
    return names
