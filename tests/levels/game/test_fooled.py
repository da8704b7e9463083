"""A friend sees only one general's letters, and their answer is judged by what those letters prove."""

from collections import defaultdict
from pathlib import Path

import pytest

from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.oracle.epistemic.worlds import behaviours, indistinguishable_worlds
from engine.protocols.oral.oral_messages import OralMessages
from levels.certification.reference_play import follow
from levels.format import campaign
from levels.format.friend_code import FriendCodeError, Letters, Reply, letters_text, parse_friend_code
from levels.format.level import Level
from levels.format.load import loads
from levels.game.fooled import friend_message, friend_message_kind, letters_of, open_sent
from levels.game.opening import open_session
from levels.game.session import LevelSession
from levels.generals.inbox import Inbox
from levels.store.home import Home
from tui.cli.entry import run as strategikon


def won(id: str) -> LevelSession:
    session = open_session(campaign.shipped().level(id))
    follow(session)
    return session


def runs(generals: int):
    """Every run of an army with one traitor."""
    machine = OralMessages(generals, 1, RETREAT)
    for traitor in range(generals):
        for order in ORDERS:
            yield from behaviours(machine, order, (traitor,))


@pytest.mark.parametrize("generals", [3, 4])
def test_equal_letters_give_equal_codes_whoever_lied(generals: int) -> None:
    told = defaultdict(set)
    for run in runs(generals):
        for general in set(range(1, generals)) - set(run.now.traitors):
            line = letters_of(run, general, 7).line
            told[general, run.view(general)].add((line, run.now.traitors, run.model.inputs[0]))
    assert all(len({line for line, _, _ in found}) == 1 for found in told.values())
    # The same line comes from different traitors and orders.
    assert any(len(found) > 2 for found in told.values())
    # Another view makes another line: it does hold the letters.
    assert len({line for found in told.values() for line, _, _ in found}) == len(told)


@pytest.mark.parametrize("generals", [3, 4])
def test_a_safe_answer_holds_in_every_consistent_world(generals: int) -> None:
    machine = OralMessages(generals, 1, RETREAT)
    seen = set()
    for run in runs(generals):
        if 1 in run.now.traitors or (letters := letters_of(run, 1, 0)) in seen:
            continue
        seen.add(letters)
        task = Inbox(letters)
        worlds = indistinguishable_worlds(machine, 1, run.view(1))
        safe = tuple(order for order in ORDERS if not any(order in world.against for world in worlds))
        assert task.safe == safe
        always = set.intersection(*(set(world.traitors) for world in worlds))
        assert set(task.proved) == always
    assert len(seen) >= 8


def test_the_sender_sees_the_friends_answer_and_whether_it_was_right(tmp_path: Path) -> None:
    home = Home(tmp_path)
    sent = friend_message(won("retreat-to-be-safe"), home)
    assert sent is not None
    level = open_sent(sent.line, Home(tmp_path / "friend"))
    assert not isinstance(level, tuple)
    friend = open_session(level)
    assert friend_message_kind(friend) is None
    friend.set(0, RETREAT)
    friend.set(1, "L1")
    friend.dispatch()
    assert friend.debrief.headline == "Nobody could have known what to do."
    back = friend_message(friend, None)
    assert back is not None
    lines = open_sent(back.text.split("\n\n")[1], home)
    assert isinstance(lines, tuple)
    assert lines[0] == "Retreat to be safe. As L2 your friend decided RETREAT, and named L1."
    assert lines[1:3] == (
        "L1 was the traitor: he found one.",
        "RETREAT was wrong: the loyal commander said ATTACK.",
    )
    # Elsewhere nobody knows who lied.
    elsewhere = open_sent(back.line, Home(tmp_path / "elsewhere"))
    assert "does not know who lied" in " ".join(elsewhere)


@pytest.mark.parametrize("id", ["three-all", "ask-them-twice", "twenty-five-notes"])
def test_larger_armies_fit_in_a_short_code(id: str) -> None:
    sent = friend_message(won(id), None)
    assert sent is not None
    assert len(sent.line) < 60
    assert open_session(loads(letters_text(parse_friend_code(sent.line)))).status == "playing"


@pytest.mark.parametrize("id", ["the-fourth-general", "last-word", "count-the-notes"])
def test_there_is_no_code_if_nobody_was_fooled(id: str) -> None:
    assert friend_message_kind(won(id)) is None


def test_impossible_letters_are_refused(tmp_path: Path) -> None:
    told = (ATTACK, RETREAT, RETREAT, None, None)
    impossible = Letters(6, 1, 1, 1, RETREAT, told)
    home = Home(tmp_path)
    with pytest.raises(FriendCodeError, match="one traitor cannot have caused these letters"):
        open_sent(impossible.line, home)
    with pytest.raises(FriendCodeError, match="no game could have sent"):
        open_sent(Reply(impossible, ATTACK, None).line, home)


def test_a_game_is_replayed_from_its_letters(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    sent = friend_message(won("retreat-to-be-safe"), None)
    assert sent is not None
    level = open_sent(sent.line, Home(tmp_path))
    assert isinstance(level, Level)
    follow(open_session(level, home=Home(tmp_path)))
    (play,) = (tmp_path / "transcripts").iterdir()
    assert strategikon(["replay", str(play), "--levels", sent.line]) == 0
    assert "2 of 2 answers right" in capsys.readouterr().out
    assert strategikon(["replay", str(play), "--levels", f"{sent.line[:-1]}"]) == 2
    assert "damaged" in capsys.readouterr().err
