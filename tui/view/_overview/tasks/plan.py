"""The overview of a planned army: its settings, and the enemy's attack or the cost in messages."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import accumulate, chain
from operator import mul
from typing import Final, NamedTuple

from levels.phrases import number_word, shown, upper
from levels.stage.snapshot import Snapshot
from levels.tasks.plan import Plan
from tui.view._overview import messages, outcome, votes
from tui.view._overview.build import PROTOCOLS
from tui.view._overview.cells import Cell, Cells
from tui.view._overview.scene import Overview, Section
from tui.view._overview.tasks import _armies, _stories
from tui.view.boards.visibility import Visibility, full_visibility
from tui.view.panels.body import Row
from tui.view.panels.drawing import Line
from tui.view.panels.lines import Place
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.knobs import Draft

_LINES: Final = 11
_WIDTH: Final = 34


def build(scene: Scene, snapshot: Snapshot, task: Plan) -> Overview | None:
    draft, judge = Draft(snapshot), task.terms.judge
    if judge == "stories":
        return _stories.build(scene, draft)
    if judge not in ("oracle", "bribes") or draft.setting.scenario["protocol"] not in PROTOCOLS:
        return None
    run, cause = draft.example(), scene.cause
    if run is None or draft.outcome is None:
        names = ["C", *(f"L{p}" for p in range(1, draft.setting.scenario["generals"]))]
        picture = _armies.at_night(names, draft.setting.enemy.get("seats", ()))
        sections = (
            outcome.waiting("Messages", "None sent yet.", _WIDTH),
            outcome.waiting("Votes", "None counted yet.", 24),
            outcome.waiting("Outcome", "Not tried yet."),
        )
    else:
        sight, is_broken = full_visibility(snapshot, run), run is draft.outcome.run
        letters = (
            _bill(sight) if sight.relays_orders and judge == "oracle" and not is_broken else _attack(sight)
        )
        picture = _armies.at_dawn(sight)
        sections = (
            letters,
            _votes(sight, is_broken),
            outcome.section(sight, "" if is_broken else "For example:"),
        )
        if cause and is_broken:
            cause = _diagnosis(sight) or cause
    knobs, buttons = _knobs(draft)
    return Overview(
        picture, sections, _LINES, buttons, knobs, headline=scene.headline, cause=cause, covers=scene.covers
    )


def _knobs(draft: Draft) -> tuple[Cells, dict[Place, Row]]:
    """The plan's settings as cells, and the buttons of those that can be changed.

    Each setting has its own line, unless they are all checkboxes.
    """
    in_line = all(knob.tick for knob in draft.task.knobs)
    dials = {(0, dial.place) if in_line else (dial.place, 0): dial for dial in draft.dials}
    rows: list[tuple[Cell, ...]] = [
        (
            Cell(upper(dial.title), "gold"),
            Cell(shown(dial.value), "plain bold", at, dial.open, max(map(len, dial.options))),
        )
        for at, dial in dials.items()
    ]
    cells = Cells((tuple(chain(*rows)),) if in_line else tuple(rows))
    return cells, {at: replace(dial.row, why=dial.text) for at, dial in dials.items() if dial.open}


def _attack(sight: Visibility) -> Section:
    """The Messages section with the commander's orders and the lies; with three generals, every message."""
    if len(sight.processes) <= 3:
        return messages.section(sight, sight.visible_messages)
    sent = [each for each in sight.visible_messages if each.lie or each.round == 1]
    if not sight.relays_orders:  # Traitors who share their seals learn nothing from each other's letters.
        sent = [each for each in sent if each.receiver in sight.loyal]
    section = messages.section(sight, sent, none="no lie")
    return section._replace(title="Messages: orders and lies", text_width=max(_WIDTH, section.text_width))


def _bill(sight: Visibility) -> Section:
    """The Messages section that counts the messages of each round, and their total.

    Each message is passed on to every general who has not had it yet.
    """
    factors = [len(sight.processes) - number for number in range(1, sight.model.machine.rounds + 1)]
    sizes = list(accumulate(factors, mul))
    rows = (
        (
            Cell(f"Round {n}", "muted"),
            Cell(f"{size:>6,}"),
            Cell(f"= {' × '.join(map(str, factors[:n]))}" * (n > 1)),
        )
        for n, size in enumerate(sizes, 1)
    )
    total = Cell("Total", "plain bold"), Cell(f"{sum(sizes):>6,}", "gold bold")
    why = Line("Each message is passed on to all who are not yet on its route.", "muted")
    return Section("Messages: the bill", (Cells((*rows, total)), Prose((why,))), _WIDTH)


def _votes(sight: Visibility, is_broken: bool) -> Section:
    """The Votes section: the `_Check` that decided the run, or else one lieutenant's votes for each decision.

    With signed messages, it shows the orders that each loyal lieutenant holds.
    """
    lieutenants = [p for p in sight.loyal if p]
    if not sight.relays_orders:
        return votes.section(sight, lieutenants)
    if (check := _closest_check(sight)) and check.is_lost == is_broken:
        return _check_section(sight, check)
    sides = {sight.decided[p]: p for p in reversed(lieutenants)}
    return Section(
        "Votes", (Prose(tuple(line for p in sorted(sides.values()) for line in _count(sight, p))),), 24
    )


def _count(sight: Visibility, general: int) -> Iterator[Line]:
    ballot = sight.ballots(general)[0]
    yield Line(f"{sight.name(general)} counts {votes.tally(ballot)}{', a tie' * ballot.tie}", "gold")
    for order in sorted(set(ballot.votes)):
        voters = (p for p, vote in zip(ballot.voters, ballot.votes, strict=True) if vote == order)
        yield Line(f"{shown(order)} {messages.names(sight, voters)}")


def _diagnosis(sight: Visibility) -> str:
    """Why an attack worked; "" unless the liars outvoted the truth, replayed a letter or had the last word."""
    name, last = sight.name, sight.model.machine.rounds
    if (check := _closest_check(sight)) and check.is_lost:
        return (
            f"Too few generals. Only {check.true + check.false} heard what the loyal {name(check.speaker)} "
            f"said in round {check.round}, and {check.false} of their reports are false. "
            "The truth has no majority."
        )
    lies = [each for each in sight.visible_messages if each.lie]
    if old := next(filter(messages.is_old, lies), None):
        return f"{name(old.sender)} sent {name(old.receiver)} an old {shown(old.order)}, which looked like new."
    late = next((each for each in lies if each.round == last), None)
    if late is None:
        return ""
    if last == 1:
        return f"{name(0)} is the traitor, and no lieutenant learns what the others were told."
    if not sight.relays_orders:
        return (
            f"Too hasty. It took only {number_word(len(sight.run.now.traitors))} traitors to seal a letter for "
            f"round {last}, and {name(late.receiver)} had no round left to forward it."
        )
    return (
        f"Too hasty. {name(late.sender)} lied to {name(late.receiver)} in round "
        f"{last}, and no round was left to check it."
    )


class _Check(NamedTuple):
    """A loyal general's vote on what another loyal one, the `speaker`, said in a round."""

    general: int
    speaker: int
    round: int
    true: int
    false: int
    is_lost: bool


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
                checks.append(_Check(general, speaker, len(ballot.about), true, false, ballot.result != truth))
    return max(checks, key=lambda each: (each.is_lost * each.round, each.false - each.true), default=None)


def _check_section(sight: Visibility, check: _Check) -> Section:
    what = f"{sight.name(check.general)} checks what {sight.name(check.speaker)} said in round {check.round}:"
    bars = (
        (Cell("true reports"), Cell(f"{check.true} {'■' * check.true}", "loyal")),
        (Cell("false reports"), Cell(f"{check.false} {'■' * check.false}", "lie")),
    )
    margin = (Line("One loyal general fewer, and it would be a tie.", "gold"),) * (
        check.true == check.false + 1
    )
    return Section("Votes", (Prose((Line(what),)), Cells(bars), Prose(margin)), 24)
