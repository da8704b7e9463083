"""Detects moves and oracle calls on Textual's UI thread."""

import sys
from asyncio import _get_running_loop
from collections.abc import Callable, Iterator
from functools import wraps
from threading import current_thread, main_thread
from types import FrameType
from typing import Any

import pytest

from engine.oracle.ask import ask
from engine.oracle.question import SearchLimits
from levels.game.play import play
from levels.stage.advice.solver import solve

LAYERS = ("engine.", "levels.", "tui.")
LOOPS = {"textual.message_pump", "textual.timer"}
_calls: list[str] = []


def watch(patch: pytest.MonkeyPatch) -> list[str]:
    """Wrap the entry points wherever they were imported. Returns the list that collects offending calls."""
    modules = [module for name, module in list(sys.modules.items()) if name.startswith(LAYERS)]
    for function in (ask, solve, play):
        watched = _watched(function)
        for module in modules:
            for name in [name for name, value in vars(module).items() if value is function]:
                patch.setattr(module, name, watched)
    # Every search checks its limits, including those that bypass `ask`.
    patch.setattr(SearchLimits, "should_stop", _watched(SearchLimits.should_stop))
    return _calls


def _stack(frame: FrameType | None) -> Iterator[FrameType]:
    """Like `traceback.walk_stack`, which spends most of its time on line numbers."""
    while frame:
        yield frame
        frame = frame.f_back


def _watched(function: Callable[..., Any]) -> Callable[..., Any]:
    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        # Walking the stack is slow, and unnecessary unless an app is running.
        if current_thread() is main_thread() and _get_running_loop():
            frames = list(_stack(sys._getframe()))
            # Tests set up their positions on this thread too, but are not called by Textual's message loop.
            if any(frame.f_globals.get("__name__") in LOOPS for frame in frames):
                callers = [f"{frame.f_globals.get('__name__')}.{frame.f_code.co_name}" for frame in frames]
                _calls.append(" < ".join([function.__name__, *(c for c in callers if c.startswith(LAYERS))]))
        return function(*args, **kwargs)

    return call
