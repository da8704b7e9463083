"""Lets shared code look up a plug-in without importing it. The table itself is `levels/plugins.py`."""

from collections.abc import Sequence
from typing import Any, Protocol


class PluginTable(Protocol):
    """A method returns a subclass of `Task`, `Judge` or `Argument`, or raises `KeyError`."""

    @property
    def TASKS(self) -> Sequence[str]: ...
    @property
    def JUDGES(self) -> Sequence[str]: ...
    @property
    def ARGUMENTS(self) -> Sequence[str]: ...

    def task(self, kind: str) -> type[Any]: ...
    def judge(self, name: str) -> type[Any]: ...
    def argument(self, name: str) -> type[Any]: ...


table: PluginTable
"""Set by `levels/__init__.py`."""
