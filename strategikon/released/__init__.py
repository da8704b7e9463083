"""Keeps programs written for earlier releases working. The game itself uses none of their names.

`modules` redirects old module and variable names, and `members` restores old class members. Both work from
the tables in `moved`. The other modules hold code that the game no longer needs, and load on first use.
"""

from importlib import import_module
from typing import Any

from strategikon.released.mocking import adapt_mock as adapt_mock
from strategikon.released.modules import Finder
from strategikon.released.modules import keep_old_names as keep_old_names
from strategikon.released.moved import MOVED as MOVED
from strategikon.released.moved import RENAMED as RENAMED

find_spec = Finder.find_spec


def find_name(module: str, name: str) -> Any:
    """Look up an old name in a module. Like `find_spec`, this was how earlier releases called the hook."""
    return getattr(import_module(module), name)


keep_old_names(__name__)
