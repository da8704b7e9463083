"""Two friends play by keyboard: one fools a general, and the other receives the letters and replies."""

from pathlib import Path

import pytest
from textual import events

from levels.format.friend_code import BREAKIT, INBOX, REPLY
from tests.levels.stages import typed_answers
from tests.tui.app.screens.friend_helpers import line_in
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import BriefingScreen, CampaignScreen, Player, player
from tests.tui.app.screens.reference_keys import choose
from tui.app.screens.friend import FromFriend, ToFriend


async def paste(friend: Player, text: str) -> None:
    """Paste a text, as the terminal sends it."""
    friend.app.post_message(events.Paste(text))
    await friend.settled()


async def test_friend_code_round_trip(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    async with player(tmp_path / "ada", start="retreat-to-be-safe") as ada:
        await ada.press("right space down r enter")
        await ada.skip_to_result()
        assert ada.is_over
        assert ada.footer["f"] == "fool a friend"
        await ada.press("f")
        assert isinstance(ada.screen, ToFriend)
        inbox = line_in(ada.shown(), INBOX)
        assert ada.app.clipboard == inbox
        await ada.press("s enter")
        assert inbox in Path("letters-for-a-friend.txt").read_text()
        # The same play sends the same line, and never replaces a file.
        await ada.press("enter f")
        assert line_in(ada.shown(), INBOX) == inbox
        await ada.press("s")
        assert Path("letters-for-a-friend-2.txt").is_file()

    async with player(tmp_path / "bob") as bob:
        await bob.press("f")
        assert isinstance(bob.screen, FromFriend)
        await bob.press("enter")
        assert "That is not a line from a friend" in bob.shown()
        await paste(bob, f"hey Bob! who is the liar?\n> {inbox[:13]}\n> {inbox[13:]}\n")
        await bob.press("enter")
        assert isinstance(bob.screen, BriefingScreen)
        await bob.press("enter")
        assert not {"u", "h", "v", "R"} & bob.footer.keys()
        await bob.press("enter")
        assert bob.session.status == "playing"
        await bob.press("r down*2")
        assert bob.footer["space"] == "change"
        await choose(bob, 1, bob.session.batch[1].options[-1].label)
        await bob.press("enter")
        assert bob.is_over
        assert "Nobody could have known what to do." in bob.result
        assert bob.footer["f"] == "send your answer"
        await bob.press("f")
        reply = line_in(bob.shown(), REPLY)
        await bob.press("enter*2")
        assert isinstance(bob.screen, CampaignScreen)

    async with player(tmp_path / "ada") as ada:
        await ada.press("f")
        await paste(ada, reply[:-1])
        await ada.press("enter")
        assert "This code is damaged" in ada.shown()
        await paste(ada, reply[-1])
        await ada.press("enter")
        told = " ".join(ada.shown().replace("│", " ").split())
        assert "As L2 your friend decided RETREAT" in told
        assert "you fooled him" in told


@pytest.mark.soak
def test_both_friends_play_in_plain_mode(tmp_path: Path) -> None:
    cases = typed_answers("retreat-to-be-safe", 2)
    told = typed(tmp_path, "retreat-to-be-safe", lines=f"2\ntake it\n2\ndispatch\n{cases}")
    inbox = line_in(told, INBOX)
    # The campaign takes the line where it asks for a level.
    answered = typed(tmp_path, lines=f"{inbox}\n1\n4\nhand in\nquit\n")
    reply = line_in(answered, REPLY)
    assert "L1 was the traitor: he found one." in typed(tmp_path, lines=f"{reply}\nquit\n")


@pytest.mark.soak
async def test_a_dare_is_offered_once_the_orders_have_failed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    async with player(tmp_path / "ada", (120, 36), start="paymaster") as ada:
        assert "dare" in ada.screen.inactive_commands()
        await ada.press("enter")
        assert "dare" not in ada.screen.inactive_commands()
        await ada.press("f s enter")
        assert line_in(ada.shown(), BREAKIT) in Path("orders-for-a-friend.txt").read_text()
        await ada.press("enter x f")
        assert "f" not in ada.footer
        assert "You cannot dare a friend: these orders fail even if nobody interferes." in ada.shown()


@pytest.mark.soak
@pytest.mark.usefixtures("retired_levels_start")
def test_a_dare_in_plain_mode(tmp_path: Path) -> None:
    told = typed(tmp_path, "paymaster", lines="run\ndare\nquit\n")
    assert "dare (a friend)" in " ".join(told.split())
    played = typed(tmp_path / "bob", lines=f"{line_in(told, BREAKIT)}\nattack\ncapture 3\nquit\n")
    assert "with 1 trick, the fewest possible" in " ".join(played.split())
