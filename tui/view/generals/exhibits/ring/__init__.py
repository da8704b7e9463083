"""The ring of tents. It needs only messages and decisions, so it fits any protocol."""

from dataclasses import replace
from functools import partial
from itertools import combinations

from engine.model.actions import Choose
from engine.model.orders import ATTACK, ORDERS
from engine.model.transitions import Model
from levels.phrases import BOTH, format_sentence, initial
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board
from tui.view.board.scene import Scene, scene_of
from tui.view.generals.exhibits.ring import picture
from tui.view.generals.exhibits.ring.picture import LIST_HEIGHT, MAX_AT_TENT, MAX_IN_RING, Rider, vote_table
from tui.view.generals.exhibits.ring.scene import Ring, as_example, focused, letters
from tui.view.generals.headline import account_of, headline, is_army, outcome, shows_example, with_lies
from tui.view.stage.optional.purse import balance
from tui.view.stage.visibility import Visibility, run_visibility

_MARKS = {BOTH: "A+R"} | {order: initial(order) for order in ORDERS}


def build(snapshot: Snapshot, board: Board) -> Scene | None:
    model, goal = snapshot.model, snapshot.goal
    if not isinstance(model, Model) or snapshot.part.role == "general":
        return None
    example = shows_example(snapshot)
    sight = run_visibility(with_lies(snapshot) if example else snapshot, model)
    account, camps, army = account_of(sight), picture.tents(sight), is_army(sight)
    revealed = sight.run.over and sight.viewers is None and bool(account.followers)
    missed = sight.run.over and goal is not None and (example or not snapshot.holds)
    cause = account.cause() if revealed and missed else None
    camps = focused(camps, account, cause) if revealed else camps
    forecast = "" if sight.run.over else outcome(sight)
    small, dawn = len(camps) <= MAX_IN_RING, army and revealed and ATTACK in sight.decided
    ring = Ring(
        as_example(camps, account) if example else camps,
        roads=_roads(sight) if small else (),
        riders=_riders(sight) if small else (),
        clock=_clock(sight),
        army=army,
        march=float(dawn),
        united=dawn and all(sight.decided[p] == ATTACK for p in sight.loyal),
        votes=None if (sight.run.over and not cause) or example else vote_table(sight),
        mine=sight.seats,
        forecast=forecast and f"As it stands, {forecast}.",
        after=None if sight.stepwise else partial(picture.tents, sight),
    )
    ring, covers = _with_choices(ring, sight, board)
    scene = scene_of(
        ring,
        headline="" if example else headline(sight),
        cause="" if example or not missed else cause.sentence if cause else format_sentence(snapshot.why),
        story=account.turn_story(),
        covers=covers,
    )
    blocks = {at: places for at in scene.rows if (places := ring.block(at))}
    return replace(scene, blocks=blocks, detail_height=_detail_height(sight))


def _with_choices(ring: Ring, sight: Visibility, board: Board) -> tuple[Ring, tuple[str, ...]]:
    """Add this turn's choices: a tent to take, letters below the tents, or else a menu.

    Also returns the panels that the ring then replaces.
    """
    batch = sight.scene.batch
    kinds = {choice.subject.kind for choice in batch}
    panel = next((panel for panel in board.panels if panel.first), board.panels[0])
    rows = [row for row in panel.body.choices().values() if row.place is not None] if batch else []
    if kinds == {"seat"}:
        seats = tuple(
            (option.action.value, replace(row, at_once=True))
            for option, row in zip(batch[0].options, rows, strict=True)
            if isinstance(option.action, Choose)
        )
        return replace(ring, seats=seats), ("field", panel.id)
    if kinds <= {"word", "fate", "replay"} and not any(row.sets for row in rows):
        return replace(ring, letters=letters(sight, rows)), ("field",)
    return replace(ring, menu=panel.body), ("field", panel.id)


def _detail_height(sight: Visibility) -> int:
    """The lines for the list of a lieutenant's reports in the third round, if they do not fit at a tent."""
    reports = len(sight.processes) - 3 if sight.relays_orders and sight.model.machine.rounds > 2 else 0
    return LIST_HEIGHT if sight.has_commander and any(sight.seats) and reports > MAX_AT_TENT else 0


def _clock(sight: Visibility) -> str:
    """The round, unless the story says enough, and the army's gold."""
    machine, lines = sight.model.machine, [balance(sight)]
    is_past_order, is_long = sight.round > sight.has_commander, machine.rounds > 1 + sight.has_commander
    if is_past_order and is_long and not (sight.run.over or sight.stepwise):
        lines.insert(0, f"Round {sight.round} of {machine.rounds}")
    return ". ".join(filter(None, lines))


def _roads(sight: Visibility) -> tuple[tuple[int, int], ...]:
    pairs = list(combinations(sight.processes, 2))
    near, network = getattr(sight.model.machine, "neighbours", None), sight.model.faults.roads
    roads = tuple(
        (a, b) for a, b in pairs if (not near or b in near[a]) and network.connects(sight.round, a, b)
    )
    return roads if len(roads) < len(pairs) else ()


def _riders(sight: Visibility) -> tuple[Rider, ...]:
    """The messages sent so far, one per round and link."""
    last = sight.clock if sight.stepwise or sight.run.over else sight.rounds_over
    sent = {
        (t.round, t.sender, t.receiver): t
        for t in sight.visible_messages
        if t.round <= last and t.state in ("sent", "captured")
    }
    return tuple(Rider(*key, _MARKS.get(t.order, "="), t.state == "captured") for key, t in sent.items())
