"""FloodSet and early deciding: the messages of each round, and which of them a crash prevents."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from engine.model.actions import CrashSending
from engine.protocols.synchronous.flood_set import FloodSet
from engine.util.grammar import join_names
from levels.phrases import shown
from tui.view.board.description import SILENCE, Columns, Fate, Letter, Message, ShownRun
from tui.view.board.scene import Narration, Scene
from tui.view.draw.body import Row
from tui.view.draw.lines import Place
from tui.view.generals.bands.chart_rows import CRASHES, event, figures, marked, merged, state_table
from tui.view.generals.panels import pending
from tui.view.stage.presenter import Presenter
from tui.view.stage.visibility import Visibility


def chart(sight: Visibility) -> Scene | None:
    machine, batch, over = sight.model.machine, sight.scene.batch, sight.run.over
    if not isinstance(machine, FloodSet) or sight.viewers is not None:
        return None
    if any(choice.subject.kind != "crash" for choice in batch):
        return None
    lost = over and sight.scene.goal is not None and not sight.scene.holds
    cause, letter = _cause(sight) if lost else ("", None)
    messages = [
        marked(row, (number, row.sender) == letter)._replace(sent=number - 1, arrives=number)
        for number in range(1, sight.rounds_over + 1)
        for row in _past(sight, number)
    ]
    messages += _pending(sight)
    down, outcome = {*sight.run.now.crashed, *_crashing(sight)}, _outcome(sight)
    night = [each._replace(is_down=False) for each in figures(sight.model, sight.run.now)]
    table = state_table(
        "Outcome: at dawn"
        if over
        else "Outcome, if nobody else crashes"
        if sight.ahead.over
        else "Outcome so far",
        [_notes(sight, p, p in down) for p in sight.processes],
        len(night),
        [outcome] if sight.ahead.over and not over else [],
    )
    cast = tuple(each._replace(is_down=p in down) for p, each in enumerate(night))
    world = ShownRun(
        cast,
        tuple(messages),
        (table,),
        rounds=machine.rounds,
        needs_rounds=True,
        is_scrolling=not over,
        cast_before=lambda _: night,
    )
    rows = _rows(sight) if batch else {}
    return Scene(
        Columns((world,), side="below"),
        rows,
        option_texts={at: {row.turns: _option(sight, at)} for at, row in rows.items() if row.turns},
        is_run=over,
        covers=("dispatches",),
        narration=Narration(headline=outcome if over else "", cause=cause),
    )


def _rows(sight: Visibility) -> dict[Place, Row]:
    """The cells of the crash table: column 1 is the general, followed by the outgoing messages."""
    cells, rows = pending.crash_panel(sight).body.choices(), {}
    for place, choice in enumerate(sight.scene.batch):
        p, options = choice.subject.process, choice.options
        # Space toggles the crash, instead of going through every subset of the letters.
        turns = options[sight.drafted(place) == options[0].label].label if options[1:] else ""
        rows[p, 1] = replace(cells[p, 1], turns=turns)
        rows |= {(p, q + 2): cells[p, q + 2] for q in choice.subject.path}
    return {at: replace(row, cells=("Options",), options=(), why="") for at, row in rows.items()}


def _option(sight: Visibility, at: Place) -> str:
    """What space does at a place."""
    name, reached = sight.name(at[0]), _crashing(sight).get(at[0])
    if at[1] == 1:
        return f"Crash {name}" if reached is None else f"Spare {name}"
    if reached is None:
        return f"Crash {name} before he sends this letter"
    return f"{name} {'never sends' if at[1] - 2 in reached else 'still sends'} this letter"


def _crashing(sight: Visibility) -> dict[int, tuple[int, ...]]:
    """The generals who are set to crash in this round, and whom their letters still reach."""
    drafts = ((c.subject.process, c.option(sight.drafted(at)).action) for at, c in enumerate(sight.scene.batch))
    return {p: action.reached for p, action in drafts if isinstance(action, CrashSending)}


def _cause(sight: Visibility) -> tuple[str, tuple[int, int] | None]:
    """Why the survivors agree, and the round and sender of the letter that made them."""
    now, goal = sight.run.now, sight.scene.goal
    survivors = [p for p in sight.processes if p not in now.crashed]
    orders, plans = {now.decisions[p] for p in survivors}, set(sight.model.inputs)
    if goal is None or goal.name not in ("agreement", "uniform-agreement") or len(orders) != 1:
        return "", None
    order = str(orders.pop())
    rest = ""
    if goal.name == "uniform-agreement" and now.crashed and not any(now.decisions[p] for p in now.crashed):
        rest = ", and nobody acted before crashing"
    news: dict[int, tuple[int, int]] = {}
    for m in sorted(sight.visible_messages, key=lambda m: m.round):
        unaware = m.receiver in survivors and sight.model.inputs[m.receiver] != order
        if unaware and m.payload and m.state != "captured" and order in m.payload.orders:
            news.setdefault(m.receiver, (m.round, m.sender))
    if not news and any(len(now.states[p].orders) > 1 for p in survivors):
        return f"Every survivor planned to {order}, and no letter changed that{rest}.", None
    if not news:
        other = join_names([shown(str(plan)) for plan in plans - {order}]) or "another plan"
        return f"No survivor heard of {other} before deciding, so they all {order}{rest}.", None
    number, sender = letter = max(news.values())
    told = join_names([sight.name(p) for p in sorted(news) if news[p] == letter])
    return (
        f"In round {number}, {sight.name(sender)} told {told} of {shown(order)}, so every survivor knew{rest}.",
        letter,
    )


def _text(payload: Any) -> str:
    text = "both" if payload.orders[1:] else shown(payload.orders[0])
    return f"{text}, acted" if payload.decided else text


def _past(sight: Visibility, number: int) -> Iterator[Message]:
    crashed = {e.process: e.round for e in sight.run.journal if e.kind == "crashed" and e.round <= number}
    alive = [p for p in sight.processes if crashed.get(p, number) == number]
    for p in alive:
        sent = [e for e in sight.visible_messages if (e.round, e.sender) == (number, p) and e.payload]
        # A general who crashes in this round receives nothing in it.
        reached = sorted({each.receiver for each in sent if each.state != "captured"} - crashed.keys())
        if reached:
            letters = tuple(Letter(q, _text(sent[0].payload)) for q in reached)
            yield Message(p, "sends", letters, weight="pinned" if p in crashed else "story")
        if p in crashed:
            missed = [sight.name(q) for q in alive if q not in crashed and q not in reached]
            yield event(p, f"{CRASHES} before writing to {join_names(missed)}" if missed else CRASHES)
    early = number < sight.model.machine.rounds
    decided = (e for e in sight.run.journal if early and (e.kind, e.round) == ("decided", number))
    yield from merged(event(e.process, f"{e.payload}s")._replace(weight="pinned") for e in decided)


def _on_its_way(payload: Any, is_sent: bool, is_in_vain: bool) -> tuple[str, Fate]:
    """A general who crashes in a round reads nothing in it."""
    if not is_sent:
        return SILENCE, "unsent"
    return ("unread", "blank") if is_in_vain else (_text(payload), "read")


def _pending(sight: Visibility) -> Iterator[Message]:
    payloads, down = {sender: payload for sender, _, payload in sight.run.now.outbox}, _crashing(sight)
    for choice in sight.scene.batch:
        p, receivers = choice.subject.process, choice.subject.path
        reached = down.get(p, receivers)
        letters = tuple(
            Letter(q, *_on_its_way(payloads[p], q in reached, q in down), at=(p, q + 2), is_open=True)
            for q in receivers
        )
        verb, tone = (CRASHES, "lie") if p in down else ("sends", "muted")
        yield Message(p, verb, letters, tone=tone, weight="pinned", at=(p, 1), arrives=sight.round)


def _notes(sight: Visibility, process: int, crashed: bool) -> tuple[str, ...]:
    state, order = sight.ahead.now.states[process], sight.provisional[process]
    if crashed:
        decision = sight.ahead.now.decisions[process]
        return (f"{decision}ed", "then crashed") if decision else ("crashed",)
    heard = "both plans" if len(state.orders) > 1 else f"only {shown(''.join(state.orders))}"
    return *([f"{order}s"] if order else []), f"knows {heard}"


def _outcome(sight: Visibility) -> str:
    camps = {
        order: [sight.name(p) for p in sight.processes if sight.provisional[p] == order]
        for order in sorted(filter(None, sight.provisional))
    }
    parts = [f"{join_names(names)} {order}{'s' if len(names) == 1 else ''}" for order, names in camps.items()]
    return f"{', but '.join(parts) or 'Nobody has decided'}."


class FloodSetPresenter(Presenter):
    chart = staticmethod(chart)
    columns = {
        "has heard of": ("has heard of", "has heard of {}"),
        "heard from": ("latest senders", "heard from {} of the others last round"),
        "before that": ("earlier senders", "heard from {} the round before"),
        "decided": ("decided", "decided {}"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        too_late = process in now.crashed and not now.states[process].decided
        return super().facts(process, now) | ({"decided": "never"} if too_late else {})
