"""The state of the war room form: the protocol, the entered values and the cursor.

There are no widgets or rules here: `levels.war_room` does the validation.
"""

from collections.abc import Callable, Mapping
from concurrent.futures import Future
from dataclasses import dataclass, replace
from threading import Thread
from typing import Any, Literal

from engine.util.grammar import upper
from levels import war_room
from levels.phrases import format_sentence
from levels.war_room import Controller, Field, Form, PartField, Setting
from levels.war_room.form import form as war_room_form
from tui.platform import IN_BROWSER

Kind = Literal["heading", "field", "part", "begin", "clock"]

_PLAYER_LABELS = {
    "you": "you",
    "loyal": "behaves normally",
    "silent": "says nothing",
    "flip": "sends the opposite order",
    "split": "tells half of them ATTACK",
    "seeded": "random, from the seed",
    "oracle": "the oracle (perfect play)",
    "script": "follows the script",
}


@dataclass(frozen=True, slots=True)
class FormLine:
    """One line of the form.

    Attributes:
        kind: a heading, a parameter ("field"), a role ("part"), the clock, or the line that starts the game.
        quiet: whether the value is just the default.
        note: a description for the status line.
        error: the validation error, or "".
        field, part: the parameter or role that the line edits.
    """

    kind: Kind
    name: str
    value: str = ""
    quiet: bool = False
    note: str = ""
    error: str = ""
    field: Field | None = None
    part: PartField | None = None

    @property
    def key(self) -> tuple[object, ...]:
        """Identifies the line across changes to the form."""
        return self.kind, self.name, self.field and self.field.network

    @property
    def label(self) -> str:
        return self.field.label if self.field else self.name

    @property
    def cycles(self) -> bool:
        """Whether left and right change the value."""
        if self.field is None:
            return self.kind in ("part", "clock")
        return bool(self.field.words) or self.field.kind == "number"


@dataclass(frozen=True, slots=True)
class FormState:
    """The state of the form. Immutable: each change returns a new instance.

    Attributes:
        protocol: the id of the selected protocol.
        values: the entered values, by parameter name.
        setting: supplies the roles, the scripts and the title.
        form: the validated fields.
        cursor: the index of the selected line.
        spare_clock: the table `[clock]` while the clock is switched off.
    """

    protocol: str
    values: dict[str, Any]
    setting: Setting
    form: Form
    cursor: int = 1
    spare_clock: Mapping[str, Any] | None = None

    @classmethod
    def of(cls, protocol: str) -> FormState:
        """The initial form for a protocol: its built-in example, or else the smallest playable setup.

        The clock is on if the protocol can use it.
        """
        example = war_room.example(protocol)
        if example is not None:
            return cls.of_setting(replace(example.setting, clock=example.setting.clock or {}))
        values = war_room.initial(protocol)
        return cls.from_values(protocol, values, war_room.Setting({}, clock={}))._with_default_roles()

    @classmethod
    def of_setting(cls, setting: Setting) -> FormState:
        values = {name: value for name, value in setting.scenario.items() if name != "protocol"}
        return cls.from_values(setting.scenario["protocol"], values, setting)

    @classmethod
    def from_values(
        cls,
        protocol: str,
        values: dict[str, Any],
        setting: Setting,
        cursor: int = 1,
        new_traitors: Controller | None = None,
    ) -> FormState:
        """A form with these values. `new_traitors` controls any traitor that the setting does not list."""
        form = war_room_form(protocol, values, setting, new_traitors)
        # List every current traitor in the setting, so that new ones can be recognised later.
        traitors = {str(part.owner): part.who for part in form.parts if part.owner.role == "traitor"}
        setting = replace(setting, plays={**setting.plays, **traitors})
        return cls(protocol, values, setting, form, cursor).at(cursor)

    def _with_default_roles(self) -> FormState:
        """Give the player the default roles: the traitors, or else the scheduler or network."""
        owners = [part.owner for part in self.form.parts]
        traitors = [owner for owner in owners if owner.role == "traitor"]
        wanted = traitors or [owner for owner in ("scheduler", "network", *owners) if owner in owners][:1]
        setting = replace(self.setting, plays={**self.setting.plays, **dict.fromkeys(wanted, "you")})
        return self.from_values(self.protocol, self.values, setting, self.cursor)

    # Lines.

    @property
    def lines(self) -> tuple[FormLine, ...]:
        form = self.form
        lines = [FormLine("heading", "Setting")]
        if form.asynchronous:
            lines.append(_clock(self.timed, form.no_clock))
        fields = [f for f in form.fields if not f.fixed and (f.error or not (f.untimed and self.timed))]
        lines += [_field(field) for field in fields if not field.network]
        if form.parts:
            lines.append(FormLine("heading", "Who plays what"))
            lines += [_part(part) for part in form.parts]
        network = [_field(field) for field in fields if field.network]
        if network:
            lines += [FormLine("heading", "The network"), *network]
        ready = form.setting is not None
        note = "Start the game." if ready else form.error or "Fix the settings above first."
        lines.append(FormLine("begin", "Begin", note=note, error="" if ready else note))
        return tuple(lines)

    @property
    def timed(self) -> bool:
        """Whether the game will run by the clock."""
        return self.form.asynchronous and not self.form.no_clock and self.setting.clock is not None

    @property
    def suggestion(self) -> str:
        """What to try with this protocol."""
        if self.timed:
            return "Runs by the clock: you crash processes, drop messages and split the network as it runs."
        example = war_room.example(self.protocol)
        return self.form.sentence if example is None else example.sentence

    @property
    def here(self) -> FormLine:
        return self.lines[self.cursor]

    def at(self, place: int) -> FormState:
        """Move the cursor to a line, or to the next one if it is a heading."""
        lines = self.lines
        place = max(0, min(len(lines) - 1, place))
        if lines[place].kind == "heading":
            place += 1
        return replace(self, cursor=place)

    def _current(self, line: FormLine) -> FormLine:
        """The current version of a line, or the line itself if it no longer exists."""
        return next((now for now in self.lines if now.key == line.key), line)

    def moved(self, step: int) -> FormState:
        """Move the cursor by `step` lines, skipping headings and stopping at the ends."""
        lines, place = self.lines, self.cursor + step
        while 0 <= place < len(lines) and lines[place].kind == "heading":
            place += 1 if step > 0 else -1
        return replace(self, cursor=place) if 0 <= place < len(lines) else self

    # Changes.

    def with_text(self, field: Field, text: str) -> FormState:
        """Set a field to the typed text."""
        values = war_room.with_value(self.protocol, self.values, field.name, text, field.network)
        for other in self.form.fields:
            if other.error and other.name != field.name and other.kind in ("processes", "numbers", "rows"):
                # The name of a process that was unknown may exist now.
                values = war_room.with_value(self.protocol, values, other.name, other.text, other.network)
        return self._changed(values, self.setting, new_traitors="you")

    def with_clock(self, on: bool) -> FormState:
        """Switch the clock on or off. Its table is kept."""
        table = self.setting.clock or self.spare_clock or {}
        setting = replace(self.setting, clock=table if on else None)
        return replace(self._changed(self.values, setting), spare_clock=table)

    def _changed(
        self, values: dict[str, Any], setting: Setting, new_traitors: Controller | None = None
    ) -> FormState:
        """The changed form, with the cursor on the same line. The roles stay while a field is invalid."""
        after = self.from_values(self.protocol, values, setting, self.cursor, new_traitors)
        if not after.form.parts:
            parts = tuple(
                replace(part, who=setting.plays.get(part.owner, part.who)) for part in self.form.parts
            )
            after = replace(after, form=replace(after.form, parts=parts))
        key = self.here.key
        same = (at for at, line in enumerate(after.lines) if line.key == key)
        return replace(after, spare_clock=self.spare_clock).at(next(same, self.cursor))

    def with_player(self, part: PartField, who: Controller) -> FormState:
        """Assign a role to a different player."""
        setting = replace(self.setting, plays={**self.setting.plays, part.owner: who})
        return self._changed(self.values, setting)

    def cycled(self, by: int, line: FormLine | None = None) -> FormState:
        """Change a line to its next (1) or previous (-1) value, if it has one.

        `line` defaults to the selected line, and may come from an earlier state of the form.
        """
        line = self.here if line is None else self._current(line)
        if line.kind == "clock":
            return self.with_clock(self.setting.clock is None)
        if line.part is not None:
            # The oracle cannot play against the clock.
            choices = [c for c in line.part.choices if c != "oracle" or c == line.part.who or not self.timed]
            return self.with_player(line.part, choices[(choices.index(line.part.who) + by) % len(choices)])
        field = line.field
        if field is None:
            return self
        if field.words:
            words = field.words if field.required else ("", *field.words)
            place = words.index(field.text) if field.text in words else -1 if by > 0 else 0
            return self.with_text(field, words[(place + by) % len(words)])
        if field.kind == "number":
            return self.with_text(field, str(_next_number(field, by)))
        return self


def _next_number(field: Field, by: int) -> int:
    shown = field.text or field.absent
    least, most = field.least or 0, field.most if field.most is not None else 10**9
    if not shown.lstrip("-").isdigit():
        return least
    return max(least, min(most, int(shown) + by))


def _field(field: Field) -> FormLine:
    bounds = ""
    if field.least is not None and field.most is not None and field.least != field.most:
        bounds = f" ({field.least:,} to {field.most:,})" if field.kind in ("number", "numbers") else ""
    note = f"{upper(field.sentence)}{bounds}."
    if field.kind == "processes":
        note += " Names work too."
    elif field.name == "cuts":
        note += " Write both ends, then the first and last round (0: no end)."
    return FormLine("field", field.name, field.shown, not field.text, note, field.advice, field=field)


def _clock(on: bool, why_not: str) -> FormLine:
    note = "You pick each step. With the clock, the cluster runs by itself."
    if on:
        note = "The clock delivers messages and fires timers, with no limits on crashes, losses or terms."
    return FormLine("clock", "Run by the clock", "yes" if on else "no", note=format_sentence(why_not or note))


def _part(part: PartField) -> FormLine:
    note = f"{upper(part.name)}: {_PLAYER_LABELS[part.who]}."
    return FormLine(
        "part", part.name, _PLAYER_LABELS[part.who], part.who == "loyal", note, part.error, part=part
    )


# Applies changes to the war room form in order, off the UI thread: validating a large army takes a second.

WAIT_SECONDS = 0.05
"""Seconds to wait for a change before it continues in the background. Most finish well within this."""

Change = Callable[[FormState], FormState]


class Changes:
    """Applies changes in a thread, which calls `late` if one takes longer than `WAIT_SECONDS`."""

    def __init__(self, late: Callable[[Future[FormState]], object]) -> None:
        self._late = late
        self._queued: list[Callable[[], None]] = []
        self.busy = False
        """Whether a setting is being checked."""

    def make(self, desk: FormState, change: Change) -> FormState | None:
        """Return the changed form, or None if the change is slow and its result will go to `late`."""
        if IN_BROWSER:
            return change(desk)
        changed: Future[FormState] = Future()

        def work() -> None:
            try:
                changed.set_result(change(desk))
            except BaseException as error:
                changed.set_exception(error)

        Thread(target=work, daemon=True).start()
        try:
            return changed.result(WAIT_SECONDS)
        except TimeoutError:
            self.busy = True
            changed.add_done_callback(self._late)
            return None

    def after_current_job(self, act: Callable[[], None]) -> None:
        """Run an action now, or queue it behind the current change."""
        if self.busy:
            self._queued.append(act)
        else:
            act()

    def forget(self) -> None:
        """Drop the queued actions."""
        self._queued.clear()

    def ended(self) -> None:
        """Run the queued actions, until one of them starts another slow change."""
        self.busy = False
        while self._queued and not self.busy:
            self._queued.pop(0)()
