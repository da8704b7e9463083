"""The Messages, Votes and Outcome panels, for every protocol."""

from collections import Counter
from dataclasses import replace
from random import Random

import pytest
from textual.geometry import Size

from engine.model.run import Run
from engine.protocols import PROTOCOLS
from levels.game.session import LevelSession
from levels.stage.snapshot import Part
from levels.war_room import Sandbox, example
from tests.sessions import previewed
from tests.tui.view.generals.exhibits.look import picture
from tests.tui.view.generals.panels.reading import PACK, begun, opened, panel, table
from tui.app.widgets.regions import SpaceRequest, arrange
from tui.view import snapshot_board as boards
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import ASCII
from tui.view.draw.lines import plain
from tui.view.game_board import board_of
from tui.view.stage import messages, outcome
from tui.view.stage.visibility import run_visibility

FAULTY_LINKS = ("instant", "secure", "free", "by-hand", "reliable")


def snapshot_of(id):
    return previewed(Sandbox(example(id).setting) if id in PROTOCOLS else begun(LevelSession(PACK.level(id))))


def sights(snapshot, seed, part):
    """Positions along a random run."""
    run, random = Run(snapshot.model), Random(seed)
    while run.pending is not None and len(run.picks) < 60:
        run = run.then(random.randrange(len(run.pending.options)))
        yield run_visibility(replace(snapshot, run=run, preview=None, batch=(), part=part), snapshot.model)


def cut_off(run, crashed):
    """The receivers that a general missed because he crashed halfway through sending."""
    for about in (choice.subject for choice in run.choices if choice.subject.kind == "crash"):
        turn = ("sent", about.round, about.process)
        reached = {entry.peer for entry in run.journal if (entry.kind, entry.round, entry.process) == turn}
        if about.process in crashed and reached & set(about.path):
            yield from set(about.path) - reached


@pytest.mark.parametrize("id", [*PROTOCOLS, *FAULTY_LINKS])
def test_message_counts_match_the_journal(id):
    for sight in sights(snapshot_of(id), 1, Part("")):
        journal = sight.run.journal
        events = Counter((entry.peer, entry.kind) for entry in journal)
        crashed = {entry.process for entry in journal if entry.kind == "crashed"}
        events.update((p, "cut off") for p in cut_off(sight.run, crashed))
        rows = dict(getattr(messages.panel(sight).body, "recipients", ()))
        for p in sight.processes:
            waiting, delivered, lost = [queue.size for queue in rows.get(sight.name(p), ())] or (0, 0, 0)
            dropped = sum(events[p, kind] for kind in ("captured", "lost", "unpaid", "cut off"))
            assert delivered == events[p, "delivered"]
            kinds = ("sent", "replayed", "unpaid", "cut off")
            assert waiting + delivered + lost == sum(events[p, kind] for kind in kinds)
            assert (
                lost >= dropped if p in crashed or (sight.run.over and events[p, "late"]) else lost == dropped
            )


@pytest.mark.parametrize("id", ["the-fourth-general", "acknowledgements", "flood-set", "instant"])
def test_runs_that_look_alike_to_a_general_give_the_same_panels(id):
    snapshot, panels, runs = snapshot_of(id), {}, set()
    for seed in range(40):
        for sight in sights(snapshot, seed, Part("general", (1,), own_view=True)):
            inbox = (e for e in sight.run.journal if e.kind == "delivered" and e.peer == 1)
            view = (frozenset((e.round, e.process, e.payload) for e in inbox), sight.kind(1), sight.decided[1])
            shown = (messages.panel(sight), outcome.panel(sight, None))
            assert panels.setdefault(view, shown) == shown
            runs.add(sight.run.picks)
    assert len(runs) > len(panels) > 1


@pytest.mark.parametrize("id", PROTOCOLS)
def test_every_protocol_has_the_panels_and_they_fit_the_drawer(id):
    snapshot = snapshot_of(id)
    panels = {each.title.split(",")[0]: each.body for each in boards.board(snapshot).panels}
    for title in ("Messages", "Outcome", *["Votes"] * snapshot.model.machine.voting):
        text = picture(panels[title], 38, 8, glyphs=ASCII)
        assert text.strip()
        assert text.isascii()
        assert not any(line.endswith("~") for line in text.splitlines())


def test_messages_lists_every_letter_once_and_the_faulty_ones_first():
    session = opened("seven-tents")
    session.set(3, "retreat")
    session.dispatch()
    session.dispatch()
    body = panel(board_of(session), "messages").body
    assert body.sections[0].heading == "Different orders"
    assert body.sections[0].items == (("C to L1, L2, L3, L5, L6: “ATTACK”", 5), ("C to L4: “RETREAT”", 1))
    sent = sum(entry.kind == "sent" for entry in session.run.journal)
    assert sum(number for section in body.sections for _, number in section.items) == sent
    short = body.draw(RenderContext(36, 4, lit=False)).lines
    assert [plain(line) for line in short] == [
        "Different orders: 6",
        " C to L1, L2, L3, L5, L6: “ATTACK”",
        " C to L4: “RETREAT”",
        "Others delivered: 30",
    ]


def test_votes_before_enter_has_the_drafts_and_no_verdict():
    session = opened("seven-tents")
    session.set(3, "retreat")
    before = table(board_of(session), "votes")
    assert before[:2] == ["from C A A A R† A", "from L1  ? ? ? ?"]
    session.dispatch()
    session.set(0, "retreat")
    drafted = table(board_of(session), "votes")
    assert panel(board_of(session), "outcome").body.text()[-1] == "No result yet."
    session.dispatch()
    *votes, _, _, decided = table(board_of(session), "votes")
    assert votes == drafted
    assert decided.split()[1:] == [session.run.now.decisions[p][0].upper() for p in range(1, 6)]


@pytest.mark.usefixtures("number_claims")
def test_outcome_agrees_with_a_claim_until_the_next_stage():
    session = opened("three-all")
    session.claim()
    session.argue(4)
    assert panel(board_of(session), "outcome").body.text() == ["No moves can reach this goal."]
    assert not {"messages", "votes"} & {each.id for each in board_of(session).panels}
    session.next_stage()
    assert panel(board_of(session), "outcome").body.text()[-1] == "No result yet."


def test_messages_gives_way_to_votes_and_outcome():
    pages = {"messages": 40, "votes": 20, "outcome": 6}
    regions = arrange(SpaceRequest(pages=pages), Size(120, 34)).regions
    assert [regions[id].height for id in pages] == [7, 20, 6]
