"""The presenters. The module that is named after a protocol's id puts that protocol into words.

It defines one subclass of `Presenter`. A protocol without a module gets the presenter of the
protocol that it extends, or else the defaults.
"""

from functools import cache
from importlib import import_module
from importlib.util import find_spec

from engine.model.machine import Machine
from tui.view.presenters.base import Presenter


def presenter_of(machine: Machine) -> Presenter:
    return _presenter_class(type(machine))(machine)


@cache
def _presenter_class(kind: type) -> type[Presenter]:
    for name in (vars(each).get("id", "").replace("-", "_") for each in kind.__mro__):
        if name.isidentifier() and find_spec(module := f"{__name__}.{name}"):
            own = (each for each in vars(import_module(module)).values() if isinstance(each, type))
            return next((c for c in own if issubclass(c, Presenter) and c.__module__ == module), Presenter)
    return Presenter
