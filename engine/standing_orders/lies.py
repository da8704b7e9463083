"""The letters that traitors can write. They choose the contents, but cannot forge a loyal process's seal."""

from collections.abc import Iterator
from itertools import permutations, product
from typing import Any, Final

from engine.standing_orders.interpreter import evaluate, items_of
from engine.standing_orders.machine import OrdersMachine
from engine.standing_orders.setup import SEALS, Block, Letter, Setup
from engine.standing_orders.state import Envelope
from engine.standing_orders.syntax import CodeError

MAX_LIES: Final = 500
"""The most letters that the traitors may have to choose from."""


def possible_lies(machine: OrdersMachine, seen: frozenset[Letter], down: frozenset[int]) -> list[Envelope]:
    """Those that some process has orders for. `seen` and `down` are as in `State`."""
    setup, found = machine.setup, list[Envelope]()
    traitors = tuple(map(machine.names.index, setup.enemy.traitors))
    receivers = [p for p in range(machine.processes) if p not in (*traitors, *down)]
    for traitor in traitors:
        role = machine.role_ids[traitor]
        for kind in setup.roles[role].lies:
            readers = [p for p in receivers if machine.orders[Block(machine.role_ids[p], kind)]]
            for content in _contents(machine, role, kind, seen) if readers else ():
                for letter in _sealed(setup, kind, content, machine.names[traitor], seen):
                    found += (Envelope(traitor, to, letter) for to in readers)
                    if len(found) > MAX_LIES:
                        message = f"the traitors have over {MAX_LIES} lies to choose from: give them fewer"
                        raise CodeError(message, origin=("roles", role, "lies"))
    return found


def _contents(
    machine: OrdersMachine, role: str, kind: str, seen: frozenset[Letter]
) -> Iterator[dict[str, Any]]:
    """The role's own values. A whole enemy can also copy those of any letter that it has seen."""
    setup, fields = machine.setup, machine.setup.letters[kind]
    names = [name for name in fields if name != SEALS]
    codes = (setup.roles[role].lies[kind][name] for name in names)
    choices = (items_of(evaluate(code, setup.constants, machine.meter)) for code in codes)
    copies = frozenset(
        tuple(value for name, value in zip(fields, letter.values, strict=True) if name != SEALS)
        for letter in seen
        if letter.kind == kind and setup.whole
    )
    for values in product(*(each if isinstance(each, tuple) else (each,) for each in choices)):
        copies -= {values}
        yield dict(zip(names, values, strict=True))
    yield from (dict(zip(names, values, strict=True)) for values in items_of(copies))


def _sealed(
    setup: Setup, kind: str, content: dict[str, Any], own: str, seen: frozenset[Letter]
) -> Iterator[Letter]:
    """The letters with this content. Traitors can seal any initial part of a chain that they have seen."""
    fields = setup.letters[kind]
    chains: set[tuple[str, ...]] = {()}
    for letter in seen if SEALS in fields else ():
        values = dict(zip(setup.letters[letter.kind], letter.values, strict=True))
        if isinstance(chain := values.pop(SEALS), tuple) and values == content:
            chains |= {chain[:end] for end in range(len(chain) + 1) if own not in chain[:end]}
    sealed: set[tuple[str, ...]] = set()
    for chain in chains:
        others = [name for name in setup.enemy.traitors if name not in (*chain, own) and SEALS in fields]
        sealed |= {(*chain, *more, own) for n in range(len(others) + 1) for more in permutations(others, n)}
    for chain in items_of(frozenset(sealed)) if setup.sealed else [()]:
        yield Letter(kind, tuple(chain if name == SEALS else content[name] for name in fields))
