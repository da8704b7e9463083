"""The frame of a planned army: its settings, and the enemy's attack or the cost in messages."""

from collections.abc import Iterator
from itertools import accumulate
from operator import mul
from typing import NamedTuple

from engine.grammar import join_names
from levels.phrases import amount, number_word, shown
from levels.stage.snapshot import Snapshot
from levels.tasks.judges.oracle import plan_of
from levels.tasks.plan import Plan
from tui.view._frame.cells import Cell, Cells
from tui.view._frame.description import Button, Figure, Frame, Letter, Pane, World, waiting
from tui.view._frame.generals import army, dials, hills, messages, orders, outcome, votes
from tui.view._frame.generals.scene import FramedScene
from tui.view._frame.generals.tasks import stories
from tui.view.boards.visibility import Visibility, full_visibility
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.hills._planned import PlannedLetters
from tui.view.scenes.knobs import Dial, Draft, KnobScene


def build(scene: Scene, snapshot: Snapshot, task: Plan) -> FramedScene | None:
    draft, judge = Draft(snapshot), task.terms.judge
    if isinstance(scene, KnobScene) and isinstance(scene.view, PlannedLetters):
        return hills.of_plan(scene.view, draft)
    if judge == "stories":
        return stories.build(scene, draft)
    if judge not in ("oracle", "bribes") or draft.setting.scenario["protocol"] not in army.PROTOCOLS:
        return None
    run, cause, riders = draft.example(), scene.cause, []
    machine = plan_of(draft.setting).machine
    if run is None or draft.outcome is None:
        cast = army.at_night(machine.names, draft.setting.enemy.get("seats", ()))
        letters: tuple[Letter, ...] = (messages.heading("No letter has been sent yet."),)
        panes = waiting("Votes", "None counted yet."), waiting("Outcome", "Not run yet.")
    else:
        sight, is_broken = full_visibility(snapshot, run), run is draft.outcome.run
        is_bill = sight.relays_orders and judge == "oracle" and not is_broken
        cast, letters = army.of_run(sight), _bill(sight) if is_bill else _attack(sight)
        panes = _votes(sight, is_broken), outcome.pane(sight, "" if is_broken else "For example:")
        riders = army.riders(sight, sight.visible_messages)
        if cause and is_broken:
            traitors = draft.setting.enemy.get("traitors") or len(run.now.traitors)
            cause = _diagnosis(sight, _spelled_out(draft), traitors) or cause
    cells, rows = dials.of_plan(draft.dials)
    plan = orders.of_army(machine)
    if judge == "bribes" and len(draft.dials) == machine.processes:
        prices = (amount(task.price(each), task.terms.unit) for each in task.knobs)
        cast = (*map(_with_price, cast, draft.dials, prices), cast[-1])
    else:
        plan = plan.with_dials(cells)
    cast = army.with_seals(cast, machine)
    anchor = max((at for at, each in enumerate(letters) if each.tone == "lie"), default=0)
    frame = Frame((World(cast, letters, is_day=run is not None),), plan, letters, *panes, anchor=anchor)
    return FramedScene(frame, rows, cause=cause, film=lambda _: army.film(frame, riders, bool(riders)))


def _with_price(figure: Figure, dial: Dial, price: str) -> Figure:
    figure = figure._replace(name=figure.name.removesuffix(" (you)"))
    if dial.on and figure.sprite != "caesar":
        figure = figure._replace(sprite="traitor")
    button = Button("bribed" if dial.on else price, (dial.place, 0))
    return figure._replace(button=button if dial.open else None)


def _attack(sight: Visibility) -> tuple[Letter, ...]:
    """The commander's orders and the lies; with three generals, every message."""
    sent = list(sight.visible_messages)
    if len(sight.processes) > 3:
        sent = [each for each in sent if each.lie or each.round == 1]
        if not sight.relays_orders:  # Traitors who share their seals learn nothing from each other's letters.
            sent = [each for each in sent if each.receiver in sight.loyal]
    return messages.queue(sight, sent)


def _bill(sight: Visibility) -> tuple[Letter, ...]:
    """The number of messages in each round. Each is passed on to every general who has not had it yet."""
    factors = [len(sight.processes) - number for number in range(1, sight.model.machine.rounds + 1)]
    sizes = list(accumulate(factors, mul))
    rounds = (
        Letter(
            f"Round {n}",
            f"{size:>5,} = {' × '.join(map(str, factors[:n]))}" if n > 1 else f"{size:>5,}",
            "read",
        )
        for n, size in enumerate(sizes, 1)
    )
    return *rounds, Letter("Total", f"{sum(sizes):>5,} messages", tone="gold")


def _votes(sight: Visibility, is_broken: bool) -> Pane:
    """The Votes panel: the `_Check` that decided the run, or else one lieutenant's votes for each decision.

    With signed messages, it shows the orders that each loyal lieutenant holds.
    """
    lieutenants = [p for p in sight.loyal if p]
    if not sight.relays_orders:
        return votes.pane(sight, lieutenants)
    if (check := _closest_check(sight)) and check.is_lost == is_broken:
        return _check_section(sight, check)
    sides = {sight.decided[p]: p for p in reversed(lieutenants)}
    return Pane("Votes", (Prose(tuple(line for p in sorted(sides.values()) for line in _count(sight, p))),), 24)


def _count(sight: Visibility, general: int) -> Iterator[Line]:
    ballot = sight.ballots(general)[0]
    yield Line(f"{sight.name(general)} counts {votes.tally(ballot)}{', a tie' if ballot.tie else ''}", "gold")
    for order in sorted(set(ballot.votes)):
        voters = (p for p, vote in zip(ballot.voters, ballot.votes, strict=True) if vote == order)
        yield Line(f"{shown(order)} {messages.names(sight, voters)}")


def _spelled_out(draft: Draft) -> str:
    """What the level says about the options of a plan."""
    chosen = (
        knob.choices[pick] for knob, pick in zip(draft.task.knobs, draft.picks, strict=True) if knob.choices
    )
    return " ".join(each.text for each in chosen if each.text)


def _diagnosis(sight: Visibility, seal: str, traitors: int) -> str:
    """Why an attack worked; "" unless the liars outvoted the truth, replayed a letter or had the last word.

    `seal` says what the plan's seals vouch for. `traitors` is how many the enemy has: the attack may use fewer.
    """
    name, last = sight.name, sight.model.machine.rounds
    if (check := _closest_check(sight)) and check.is_lost:
        return (
            f"What the loyal {name(check.speaker)} said in round {check.round} has passed through "
            f"{join_names([name(p) for p in check.path])}. That leaves {check.true + check.false} "
            f"to vote on it, and {check.false} of their reports are false: the truth has no majority."
        )
    lies = [each for each in sight.visible_messages if each.lie]
    if old := next(filter(messages.is_old, lies), None):
        sent = f"{name(old.sender)} sent {name(old.receiver)} an old {shown(old.order)}."
        return f"{sent} {seal or 'It looked like new.'}"
    late = next((each for each in lies if each.round == last), None)
    if late is None:
        return ""
    if last == 1:
        return f"{name(0)} is the traitor, and no lieutenant learns what the others were told."
    if not sight.relays_orders:
        return (
            f"It took only {number_word(len(sight.run.now.traitors))} traitors to seal a letter for "
            f"round {last}, and {name(late.receiver)} had no round left to forward it."
        )
    text = (
        f"{name(late.sender)} lied to {name(late.receiver)} in round {last}, and no round was left to check it."
    )
    is_also_small = len(sight.processes) <= 3 * traitors
    return f"{text} And that is not this army's only weakness." if is_also_small else text


class _Check(NamedTuple):
    """A loyal general's vote on what another loyal one, the `speaker`, said in a round."""

    general: int
    path: tuple[int, ...]
    true: int
    false: int
    is_lost: bool

    @property
    def speaker(self) -> int:
        return self.path[-1]

    @property
    def round(self) -> int:
        return len(self.path)


def _closest_check(sight: Visibility) -> _Check | None:
    """The latest vote in which false reports beat the true ones, or else the one in which they came closest.

    Returns None if no report about a loyal general is false.
    """
    checks = []
    for general in sight.loyal:
        for ballot in sight.ballots(general):
            truth = ballot.votes[ballot.voters.index(general)]
            true, speaker = ballot.votes.count(truth), ballot.about[-1]
            if speaker in sight.loyal and true < len(ballot.votes):
                false = len(ballot.votes) - true
                checks.append(_Check(general, tuple(ballot.about), true, false, ballot.result != truth))
    return max(checks, key=lambda each: (each.is_lost * each.round, each.false - each.true), default=None)


def _check_section(sight: Visibility, check: _Check) -> Pane:
    what = f"{sight.name(check.general)} checks what {sight.name(check.speaker)} said in round {check.round}:"
    bars = (
        (Cell("true reports"), Cell(f"{check.true} {'■' * check.true}", "loyal")),
        (Cell("false reports"), Cell(f"{check.false} {'■' * check.false}", "lie")),
    )
    is_close = check.true == check.false + 1
    margin = (Line("One loyal general fewer, and it would be a tie.", "gold"),) if is_close else ()
    return Pane("Votes", (Prose((Line(what),)), Cells(bars), Prose(margin)), 24)
