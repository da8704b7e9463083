"""Handles a burst of keys one at a time, so that each reaches the screen that the previous one opened."""

from collections import deque
from collections.abc import Iterator, Mapping
from itertools import islice
from time import monotonic
from typing import Any, Protocol

from textual import events
from textual.app import App
from textual.css.query import NoMatches
from textual.dom import DOMNode
from textual.timer import Timer
from textual.widget import Widget
from textual.worker import WorkerFailed, get_current_worker

from tui.textual_internals import active_message_pump

MAX_WAIT_SECONDS = 1.0
"""The maximum time that a key waits for the previous one, so that a hung game can still be quit."""

_SYSTEM_KEYS = {"ctrl+c", "ctrl+q", "ctrl+z"}


class Blocker(Protocol):
    """A running job that keys may have to wait for. It calls `resume_input` when that changes."""

    def holds(self, event: events.Key) -> bool:
        """Whether the key at the front of the queue must wait."""

    def is_stopped_by(self, event: events.Key) -> bool:
        """Whether a key overtakes the waiting ones in order to cancel the job."""


class OrderedInput(App[None]):
    """An app that handles keys, clicks and pastes in order, and tolerates screens closing meanwhile.

    Textual sends a key to whichever widget has the focus when it arrives. On a slow connection several arrive
    at once, so the text after `/` would go to the board instead of the dialog that `/` opens. Keys also
    wait here for a slow job, since only its result decides what they mean.
    """

    def __init__(self) -> None:
        super().__init__()
        self._arrived: deque[events.Event] = deque()
        self._busy_until = 0.0
        """The deadline for handling the next key, or 0 if it need not wait."""
        self.blocker: Blocker | None = None
        self._blocked = False
        self._overtaken = 0
        """The number of waiting events that the current key has overtaken."""
        self._retry: Timer | None = None

    async def on_event(self, event: events.Event) -> None:
        """Queue terminal input, and handle all other events immediately."""
        if event.is_forwarded or not isinstance(event, events.InputEvent | events.Paste):
            await super().on_event(event)
            return
        if isinstance(event, events.Key):
            self._note_arrival()
        if self._blocked and isinstance(event, events.Key) and self._overtakes(event):
            self._overtaken = len(self._arrived)
            self._arrived.appendleft(event)
        else:
            self._arrived.append(event)
        await self._handle_if_idle()

    def _overtakes(self, event: events.Key) -> bool:
        return event.key in _SYSTEM_KEYS or (self.blocker is not None and self.blocker.is_stopped_by(event))

    def waiting_keys(self) -> Iterator[events.Key]:
        return (each for each in self._arrived if isinstance(each, events.Key))

    def resume_input(self) -> None:
        """Continue with the waiting keys, once the result of the job is on the screen."""
        if self._blocked:
            self._blocked = False
            self._handle_next_after(self.focused or self.screen)

    def discard_overtaken_keys(self) -> bool:
        """Drop the input that was typed ahead of the job that this key cancels. Returns whether it had keys."""
        dropped = [self._arrived.popleft() for _ in range(min(self._overtaken, len(self._arrived)))]
        self._overtaken = 0
        return any(isinstance(each, events.Key) for each in dropped)

    def discard_waiting_keys(self) -> None:
        self._arrived = deque(
            each for each in self._arrived if not isinstance(each, events.Key) or each.key in _SYSTEM_KEYS
        )

    async def _handle_if_idle(self) -> None:
        if monotonic() >= self._busy_until:
            await self._handle_next()

    def _must_wait(self, event: events.Key) -> bool:
        """Whether the first key in the queue waits for a job, or for the repeats that would show it is held."""
        if self._retry is not None:
            self._retry.stop()
        if not self.screen.is_mounted:
            # It may be about to start a job.
            self._handle_next_after(self.screen)
        elif event.key not in _SYSTEM_KEYS and self.blocker is not None and self.blocker.holds(event):
            self._blocked, self._overtaken = True, 0
        elif delay := self._input_delay(event, islice(self.waiting_keys(), 1, None)):
            # Go to the back of the message queue, behind any repeats.
            self._retry = self.set_timer(delay, lambda: self.call_later(self._handle_if_idle))
        else:
            return False
        return True

    async def _handle_next(self) -> None:
        self._busy_until, self._blocked = 0.0, False
        while self._arrived and not self._busy_until:
            if isinstance(self._arrived[0], events.Key) and self._must_wait(self._arrived[0]):
                return
            event = self._filter_input(self._arrived.popleft())
            if event is None:
                continue
            target = self.focused or self.screen
            await super().on_event(event)
            if not isinstance(event, events.MouseMove):
                self._handle_next_after(target)

    def _handle_next_after(self, target: DOMNode) -> None:
        self._busy_until = monotonic() + MAX_WAIT_SECONDS
        self._wait_for(self._affected(target))

    def _note_arrival(self) -> None:
        """Called when a key joins the queue."""

    def _input_delay(self, event: events.Key, later: Iterator[events.Key]) -> float:
        """The seconds that the key at the front of the queue should wait for further keys."""
        return 0

    def _filter_input(self, event: events.Event) -> events.Event | None:
        """Return the event to handle, or None to drop it. Called when it reaches the front of the queue."""
        return event

    def _affected(self, target: DOMNode) -> Iterator[DOMNode]:
        """Yield the nodes that may have to handle a key, or a message caused by it, in this order."""
        upwards = target.ancestors_with_self
        yield from upwards
        # Submitting an input field posts a message, which bubbles up the same path.
        yield from upwards
        # If a screen was opened, it must be ready for the next key. So must any that it opens in turn.
        screen = None
        while self.screen_stack and screen is not self.screen:
            yield (screen := self.screen)

    def _wait_for(self, nodes: Iterator[DOMNode]) -> None:
        """Wait until each node in turn has handled its messages, then handle the next key."""
        for node in nodes:
            if node.call_later(self._wait_for, nodes):
                return
        self._overtaken = 0
        self.call_later(self._handle_next)

    # Screens that open or close while messages to them are pending.

    async def run_action(
        self,
        action: str | tuple[str, str, tuple[Any, ...]],
        default_namespace: DOMNode | None = None,
        namespaces: Mapping[str, DOMNode] | None = None,
    ) -> bool:
        """Run an action. A closed screen ignores it, and a new one runs it once it is ready."""
        node = default_namespace
        if isinstance(node, Widget):
            if self._is_closed(node):
                return True
            if not node.is_mounted:
                return node.call_later(self.run_action, action, node, namespaces)
        return await super().run_action(action, default_namespace, namespaces)

    def _is_closed(self, node: DOMNode) -> bool:
        return self._exit or not any(each in self.screen_stack for each in node.ancestors_with_self)

    def _handle_exception(self, error: Exception) -> None:
        """Exit with the error, unless it comes from a closed screen querying one of its widgets.

        Textual removes the widgets first, but still runs the screen's timer and worker callbacks.
        """
        cause: BaseException = error
        node = active_message_pump.get(self)
        if isinstance(error, WorkerFailed):
            cause, node = error.error, get_current_worker().node
        if not (isinstance(cause, NoMatches) and isinstance(node, Widget) and self._is_closed(node)):
            super()._handle_exception(error)
