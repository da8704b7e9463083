"""Shows the result of checking a file of standing orders: as text, as JSON, and as slides for `--watch`."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from engine.checker.world.state import Envelope
from engine.model.events import RestartTimer, Send
from engine.util.grammar import join_names, plural, upper
from levels.cards.explain.diagnosis import dropped_to_self
from levels.cards.task import OrdersState
from levels.cards.text.file import writable
from levels.cards.text.program import Checked, CodeStep
from levels.cards.text.writing import assumptions, in_standard_terms, literal
from levels.format.io.sanitize import clean
from levels.format.orders.faults import bounds_text
from levels.format.orders.night import Night
from tui.view.board.model import Board, Header, Panel
from tui.view.board.scene import Scene
from tui.view.cards.board import CardsBoard
from tui.view.cards.run import NightRun
from tui.view.draw.body import Prose, RenderContext
from tui.view.draw.lines import Drawing, InkLine, Line, fit
from tui.view.generals.exhibits.valley import HillCamp
from tui.view.reports.challenge_slides import poster
from tui.view.reports.playback import Slide

# A run of standing orders as lines of text, for `challenge` and `check`.


def run_text(run: NightRun, lines_of: Callable[[int], list[str]] | None = None) -> Iterator[str]:
    """A sentence for each step, and indented below it, what its lines did. By default they are cards."""
    yield from (f"{upper(run.name(each))} is a traitor." for each in run.trace.world.traitors)
    for step in range(len(run.trace.moves)):
        yield f"{step + 1}. {run.sentence(step)}"
        lines = lines_of(step) if lines_of else _cards(run, step)
        yield from (f"     {each}" for each in (*lines, *_unread(run, step)))
    if run.trace.ending == "loop":
        yield "And so on, for ever."
    elif run.trace.ending == "cut" and run.trace.failure:
        yield "And so on, for as long as the search followed this run."


def _cards(run: NightRun, step: int) -> list[str]:
    block, done = run.block(step), effects(run, step)
    return [f"{run.trace.world.handlers[block][at].card}: {done[at]}" for at in done] if block else []


def effects(run: NightRun, step: int) -> Mapping[int, str]:
    """The index of each line that does something in a step -> what it does."""
    if (reaction := run.reactions[step]) is None:
        return {}
    world, found = run.trace.world, {}
    names = world.setup.roles[world.machine.role_ids[reaction.process]].variables
    before = world.variables(run.trace.states[step])[reaction.process]
    for at, (result, dropped) in enumerate(zip(reaction.lines, dropped_to_self(run.trace, step), strict=True)):
        changes = zip(names, before, result.variables, strict=True)
        done = [f"{name} = {literal(new)}" for name, old, new in changes if old != new]
        receivers: dict[str, list[str]] = {}
        for each in result.commands:
            if isinstance(each, Send):
                words = run.words(Envelope(reaction.process, each.receiver, each.payload))
                receivers.setdefault(words, []).append(run.name(each.receiver))
            else:
                verb = "starts" if isinstance(each, RestartTimer) else "cancels"
                done.append(f"{verb} the {run.night.words.timer}")
        done += (f"sends {words} to {join_names(to)}" for words, to in receivers.items())
        done += (
            f"{kind} to {run.name(reaction.process)} is dropped, as a message to oneself" for kind in dropped
        )
        if done := done + (["stops"] if result.stopped else []):
            found[at] = "; ".join(done)
        before = result.variables
    return found


def _unread(run: NightRun, step: int) -> Iterator[str]:
    """The letters of a step that no later step accounts for, since nobody will read them."""
    for journey in (each for each in run.journeys if each.sent == step and each.dropped):
        to = run.name(journey.envelope.receiver)
        why = {"lost": f"{to} is dead by then", "too late": "no round is left", "unread": f"{to} ignores it"}
        if reason := why.get(run.fate_text(journey)):
            yield f"{run.words(journey.envelope)} never reaches {to}: {reason}"


# The result of checking a file of standing orders, as text and as JSON.


@dataclass(frozen=True)
class Report:
    checked: Checked

    @cached_property
    def night(self) -> Night:
        return in_standard_terms(self.checked.program.night)

    @cached_property
    def run(self) -> NightRun | None:
        attack = self.checked.verdict.attack
        return NightRun(self.night, attack) if attack else None

    @property
    def title(self) -> str:
        return f"{self.checked.level.id}, night {self.night.number} of {len(self.checked.level.stages)}"

    @property
    def headline(self) -> str:
        states = f"{self.checked.verdict.states:,} {plural(self.checked.verdict.states, 'state')}"
        if self.checked.verdict.holds is None:
            return f"No verdict: the search gave up after {states}."
        within = " within the bounds" if bounds_text(self.night) else ""
        return "Your orders fail." if self.run else f"Your orders hold in every run{within} ({states})."

    @property
    def _assumptions(self) -> str:
        return assumptions(self.night)

    def notes(self) -> Iterator[str]:
        """What to say if there is no failing run."""
        trusted, number = self.checked.program.trusted, self.night.number
        if self.checked.verdict.holds is None:
            yield from (f"{upper(each)}." for each in [self.checked.verdict.grew] if each)
            yield "Look for a variable that takes many values, and reset variables that you no longer need."
            return
        yield self._assumptions
        yield "The search shows no more than that. Other faults may still break these orders."
        if trusted:
            places = join_names([f"“{name}” in line {line}" for line, name in sorted(trusted.items())])
            yield f"Your own code sets what the goals read: {places}. The check takes that on trust."
        if later := [each.number for each in writable(self.checked.level) if each.number > number]:
            yield f"For the next enemy, write: night = {later[0]}"

    # The failing run.

    def code_of(self, step: int) -> tuple[CodeStep, ...]:
        """The code of the block that runs in a step; () if it is not in the file."""
        block = self.run and self.run.block(step)
        return self.checked.program.steps.get(block, ()) if block else ()

    def effects(self, step: int) -> dict[int, str]:
        """The index of each line that does something in a step -> what it does."""
        return dict(effects(self.run, step)) if self.run else {}

    def steps(self) -> Iterator[str]:
        """A sentence for each step, and indented below it, what the lines of the file did."""
        return run_text(self.run, self._lines_of) if self.run else iter(())

    def _lines_of(self, step: int) -> list[str]:
        assert self.run is not None
        code, crash = self.code_of(step), self.run.trace.moves[step].crash
        done = self.effects(step).items()
        lines = [f"{f'line {code[at].lines[0]}' if code else 'fixed orders'}: {effect}" for at, effect in done]
        if crash is not None and crash < len(code):
            lines.append(f"{self.night.words.crashes} before line {code[crash].lines[0]}")
        return lines

    @property
    def consequence(self) -> str:
        return self.run.explanation.consequence if self.run and self.run.explanation else ""

    @property
    def cause(self) -> str:
        return self.run.explanation.cause if self.run and self.run.explanation else ""

    @property
    def line(self) -> int | None:
        """The line of the file that the cause is about."""
        found = self.run and self.run.explanation
        code = self.checked.program.steps.get(found.block) if found and found.block else None
        return code[found.line].lines[0] if code and found and found.line is not None else None

    def conclusion(self, brief: bool = False) -> str:
        line = f"See line {self.line}." if self.line else ""
        excuse = "This night is not meant to be won." if self.night.impossible else ""
        return " ".join(filter(None, ("" if brief else self.consequence, self.cause, line, excuse)))

    def paragraphs(self) -> list[str]:
        first = f"{self.title}: {self.night.title}"
        if self.run is None:
            return [first, self.headline, *self.notes()]
        steps = [f"  {each}" for each in self.steps()]
        which = "A" if self.night.faults else "The simplest"
        return [first, self.headline + (f" {which} failing run:" if steps else ""), *steps, self.conclusion()]

    def as_object(self) -> dict[str, object]:
        verdict = self.checked.verdict
        return {
            "challenge": self.checked.level.id,
            "night": self.night.number,
            "holds": verdict.holds,
            "states": verdict.states,
            "goal": verdict.attack.failure.goal if verdict.attack and verdict.attack.failure else "",
            "simplest": [each.strip() for each in self.steps()],
            "consequence": self.consequence,
            "cause": self.cause,
            "line": self.line,
            "trusted_lines": sorted(self.checked.program.trusted),
            "assumptions": self._assumptions,
        }


# What `challenge LEVEL FILE --watch` shows: the failing run step by step, beside the file's own lines.


@dataclass(frozen=True)
class _Step:
    """The end of one step of a run. The number of steps stands for the result."""

    report: Report
    run: NightRun
    shown: int

    def scene(self) -> Scene:
        run, now = self.run, OrdersState("writing", self.run.trace.world.handlers, self.run.trace, "refuted")
        board = CardsBoard(run.night, now, (run,), source=self._source)
        return Scene(board.describe(None, self.shown + 1 if self.shown < len(run.reactions) else None))

    def _source(self, room: RenderContext) -> Drawing:
        """The lines of the step's block, with a mark on those that did something."""
        run, night = self.run, self.run.night
        over, decisive = self.shown == len(run.reactions), run.explanation.step if run.explanation else None
        step = self.shown if not over else self.shown - 1 if decisive is None else decisive
        if step < 0 or (block := run.block(step)) is None or block not in night.headings:
            return Drawing([])
        code, effects = self.report.code_of(step), self.report.effects(step)
        text, crash = self.report.checked.program.text, run.trace.moves[step].crash
        rows: dict[float, tuple[str, str]] = {}
        for number in filter(text.code, range(code[0].lines[0], code[-1].lines.stop) if code else ()):
            acts = any(number in code[at].lines for at in effects)
            blamed = over and number == self.report.line
            mark, style = (
                ("!", "lie bold") if blamed else (room.glyphs.bullet, "gold") if acts else (" ", "muted")
            )
            rows[number] = f"{mark}{number:>3} {clean(text.code(number).removeprefix('    '))}", style
        if code and crash is not None:
            below = code[crash - 1].lines[-1] if crash else 0
            rows[below + 0.5] = f"{room.glyphs.cross}    {night.words.crashes} here", "lie bold"
        lines = [rows[each] for each in sorted(rows)]
        lines = lines or [("(no orders)" if block in night.open else "(fixed orders)", "muted")]
        last = max((at for at, (_, style) in enumerate(lines) if style != "muted"), default=0)
        lines = [(f"{night.headings[block]}:", "network bold"), *lines[max(0, last + 2 - room.height) :]]
        drawn: list[InkLine] = [((fit(each, room.width, room.glyphs), style),) for each, style in lines]
        return Drawing(drawn[: room.height])


def progress_slides(name: str, states: int) -> list[Slide]:
    return [poster(name, HillCamp(""), Line("Checking every run", "gold"), Line(f"{states:,} states so far"))]


def result_slides(report: Report) -> list[Slide]:
    """A failure begins with its result, which is all that one needs to see after a save."""
    run, holds = report.run, report.checked.verdict.holds
    if run is None:
        headline = Line(report.headline, "loyal" if holds else "gold")
        return [poster(report.title, HillCamp("", marches=bool(holds)), headline, *map(Line, report.notes()))]
    steps = Prose((*map(Line, report.steps()), Line(report.conclusion(), "lie")))
    panel = Panel("run", "The run", steps, "more", "The failing run, and what each line did.")
    header = Header("", "", f"{report.title}: {report.headline}", "")

    def slide(shown: int, status: str) -> Slide:
        return Slide(Board(header, (panel,), status=status, build_scene=_Step(report, run, shown).scene))

    total = len(run.reactions)
    played = [slide(step, "; ".join(report.effects(step).values())) for step in range(total)]
    result = report.conclusion(brief=True)
    first = slide(total, result or "This is the end of the simplest failing run.")
    return [first, *played, slide(total, report.conclusion())] if played else [first]
