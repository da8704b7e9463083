"""A panel whose body is built on first use. Every key press builds a board, and most panels are closed."""

from collections.abc import Callable
from typing import Any, Final

from tui.view.board.model import Panel, Slot
from tui.view.draw.body import Body

_BODY: Final[Any] = vars(Panel)["body"]
"""The slot in which a panel stores its body."""


class LazyPanel(Panel):
    """Only for a body without editable choices, so that the keys need not look into it."""

    __slots__ = ()

    @property
    def body(self) -> Body:
        if callable(build := _BODY.__get__(self)):
            _BODY.__set__(self, build())
        body: Body = _BODY.__get__(self)
        return body

    @body.setter
    def body(self, body: Body | Callable[[], Body]) -> None:
        _BODY.__set__(self, body)


def lazy_panel(id: str, title: str, build: Callable[[], Body], slot: Slot, help: str) -> Panel:
    pending: Any = build
    return LazyPanel(id, title, pending, slot, help)
