"""The picture of a plan for an asynchronous protocol: houses along a road, and the letters between them."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any, ClassVar, NamedTuple

from engine.model.machine import Machine
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.transitions import Model
from engine.util.grammar import join_names, upper
from levels.phrases import shown
from tui.view.draw.lines import fit, wrap
from tui.view.draw.sketch import Sketch, columns
from tui.view.generals.plans import props
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.knobs import PlanView
from tui.view.stage.presenter import presenter_of


class ExampleMessage(NamedTuple):
    sender: int
    receiver: int
    text: str
    lost: bool
    copy: bool = False
    retry: bool = False


@dataclass(frozen=True, kw_only=True)
class Post(PlanView):
    """`texts` spell out the answers, if the level gives a text for each.

    `histories` list what each house did. If present, they are drawn instead of the letters.
    """

    LISTS_ANSWERS: ClassVar[bool] = True

    names: tuple[str, ...]
    letters: tuple[ExampleMessage, ...]
    texts: tuple[str, ...]
    histories: tuple[tuple[str, ...], ...] = ()

    @property
    def _footer_height(self) -> int:
        return len(self.dials[0].options if self.is_question else self.dials)

    def min_height(self, width: int) -> int:
        return 7 + self._footer_height

    def paint_cost(self, sheet: Sketch) -> None:
        sheet.write(
            sheet.width - len(self.cost) - 1,
            sheet.height - 1,
            self.cost if sheet.width >= 78 else "",
            self.cost_style,
        )

    def paint(self, sheet: Sketch) -> None:
        glyphs, room = sheet.glyphs, sheet.height - self._footer_height - 2
        xs, width = columns(sheet.width, len(self.names)), sheet.width // len(self.names)
        deeds = [[line for action in each for line in wrap(action, width - 1)] for each in self.histories]
        # The houses give way if the run needs their lines.
        roofs = 3 * (max(map(len, deeds), default=len(self.letters)) <= room - 3)
        lanes = min(12, room - roofs)
        top = props.stage(sheet, lanes + roofs + self._footer_height + 2)
        first = top + 1 + roofs
        if roofs:
            sheet.put(0, top + 3, glyphs.ridge * sheet.width, "line")
        for x, name in zip(xs, self.names, strict=True):
            sheet.centre(x, top, fit(upper(name), max(1, width), glyphs))
            sheet.cutout(x, top + 1, (props.HOUSE if width > 10 else props.HUT)[:roofs], "network")
            sheet.cutout(x, first, [glyphs.wire_draft] * lanes, "line")
        for x, history in zip(xs, deeds, strict=False):
            for y, action in enumerate(history[: round(self.progress * len(history))][-lanes:], first):
                sheet.centre(x, y, action, "lie bold" if action.startswith("×") else "plain")
        sent = () if self.histories else self.letters[: round(self.progress * len(self.letters))]
        if len(sent) > lanes:
            sheet.centre(sheet.width // 2, first, f" {len(sent) - lanes + 1} earlier letters ", "muted")
        cut = len(sent) > lanes
        for y, letter in enumerate(sent[cut - lanes :], first + cut):
            _paint_letter(sheet, xs[letter.sender], xs[letter.receiver], y, letter)
        if not self.letters:
            for start, end in pairwise(xs):
                props.trail(sheet, (start, first + 1), (end, first + 1), glyphs.road, "line")
                sheet.centre((start + end) // 2, first + 1, " ? ", "gold")
        if self.is_question:
            sheet.centre(sheet.width // 2, first + lanes, upper(self.dials[0].title), "gold")
            props.answers(sheet, first + lanes + 1, self.dials[0], self.texts)
        else:
            props.controls(sheet, first + lanes + 1, self.dials)


def _paint_letter(sheet: Sketch, start: int, end: int, y: int, letter: ExampleMessage) -> None:
    glyphs, length, style = sheet.glyphs, abs(end - start) - 1, "lie" if letter.lost or letter.copy else "plain"
    sheet.put(min(start, end) + 1, y, glyphs.rule * length, "lie" if letter.lost else "muted")
    text = fit(
        ("lost: " if letter.lost else "") + ("again: " if letter.copy else "") + letter.text,
        max(1, length - 4),
        glyphs,
    )
    sheet.centre((start + end + 1) // 2, y, f" {text} ", style)
    head = glyphs.cross if letter.lost else glyphs.right if end > start else glyphs.left
    sheet.put(end - 1 if end > start else end + 1, y, head, style)


def _letters(run: Run[Any], machine: Machine) -> tuple[ExampleMessage, ...]:
    """The messages as they arrive or get lost. The first one that arrives for the second time is marked.

    If a timeout caused that copy, the messages are in the order sent, to show that no answer had come yet.
    """
    timeouts = {(e.round, e.process) for e in run.journal if e.kind == "timeout"}
    retries = {e.serial for e in run.journal if e.kind == "sent" and (e.round, e.process) in timeouts}
    letters: dict[int, ExampleMessage] = {}
    for entry in run.journal:
        if entry.kind in ("delivered", "captured", "lost") and entry.process != entry.peer:
            text, lost = machine.message_text(entry.payload), entry.kind != "delivered"
            letter = ExampleMessage(entry.process, entry.peer, text, lost)
            copy = not lost and letter in letters.values() and not any(each.copy for each in letters.values())
            letters[entry.serial] = letter._replace(copy=copy, retry=copy and entry.serial in retries)
    serials = sorted(letters) if any(each.retry for each in letters.values()) else letters
    return tuple(letters[serial] for serial in serials)


def _mishap(letters: tuple[ExampleMessage, ...], names: Sequence[str]) -> str:
    """What happened to the first letter that was lost or repeated, as a clause; "" if there is none."""
    for each in letters:
        sender, receiver = upper(names[each.sender]), names[each.receiver]
        if each.lost:
            return f"{sender}'s letter to {receiver} is lost"
        if each.copy:
            sends = "stops waiting for an answer and sends" if each.retry else "sends"
            return f"{sender} {sends} “{each.text}” again. Both copies reach {receiver}"
    return ""


def build(draft: Draft) -> Post:
    stage, run, fields = draft.task.stage, draft.example(), draft.fields()
    machine, letters = stage.scenario.machine, tuple[ExampleMessage, ...]()
    conditions = draft.setting.enemy.get("conditions", ())
    if run is not None and isinstance(run.model, Model):
        machine = run.model.machine
        letters = _letters(run, machine)
        fields["histories"], mistake = presenter_of(machine).histories(run)
        reason = mistake or _mishap(letters, machine.names)
        verdicts = (find_property(run.model, name).judge(run.model, run.now) for name in conditions)
        if fields["cause"] and reason and (broken := next((each for each in verdicts if not each.holds), None)):
            fields["cause"] = f"{reason}, so {broken.why}."
    if fields["headline"] and draft.task.terms.judge == "oracle":
        properties = {each.name: each.kept for each in stage.scenario.machine.properties()}
        if kept := [properties[name] for name in conditions if name in properties]:
            fields["headline"] = f"Your plan holds: {join_names(kept)}."
    return Post(
        names=tuple(stage.names.get(name, name) for name in machine.names),
        letters=letters,
        texts=tuple(choice.text or shown(choice.label) for choice in draft.task.knobs[0].choices),
        **fields,
    )
