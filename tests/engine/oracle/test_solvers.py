"""The table of solvers, which is keyed by protocol."""

from engine.oracle.solvers import _SOLVERS, solver_modules, solvers
from engine.protocols import machine
from engine.protocols.paxos.machine import Paxos
from tools.core import ROOT, modules


def test_every_solver_is_listed():
    files = modules(ROOT / "engine/oracle").items()
    defined = {name for name, file in files if "\ndef answer(" in file.read_text("utf-8")}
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
