"""The table of solvers, which is keyed by protocol."""

from pathlib import Path

from engine.oracle.ask import _SOLVERS, solver_modules, solvers
from engine.protocols import machine
from engine.protocols.paxos.machine import Paxos


def test_every_solver_is_listed():
    root = Path(__file__).parents[3]
    files = (
        each for each in (root / "engine/oracle").rglob("*.py") if "\ndef answer(" in each.read_text("utf-8")
    )
    defined = {".".join(each.relative_to(root).with_suffix("").parts) for each in files}
    listed = {f"engine.oracle.{name}" for names in _SOLVERS.values() for name in names}
    assert defined - listed == {"engine.oracle.search"}


def test_a_protocol_gets_the_solvers_of_the_one_that_it_extends():
    class Variant(Paxos):
        id = "variant"

    paxos = machine("paxos")
    variant = Variant.__new__(Variant)
    vars(variant).update(vars(paxos))
    assert list(solvers(variant, "answer")) == list(solvers(paxos, "answer"))
    assert len(list(solver_modules(variant))) == 4
