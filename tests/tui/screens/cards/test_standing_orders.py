"""The level `paymaster`, played by keys and with the mouse."""

from threading import Event

import pytest
from textual import events

from engine.checker.setup import Block
from levels.cards.verdicts import verdicts_of
from levels.format.orders.night import Night
from levels.player_data.transcript import read_transcript
from levels.session import moves
from levels.session.opening import replay
from tests.campaign.plain_player import opened
from tests.tui.screens.player import player
from tui.screens.generals.play import PlayScreen
from tui.view.scenes.orders.listing import place_of

CLERK = Block("server", "PAY")

NIGHTS = (
    "down a down enter  down*2 a enter  down a down enter"
    "  right up*3 a left end enter down enter  down*2 a left down*2 enter  enter",
    "down*7 a enter  right up*4 x down x  a left down*5 enter  up a left end enter enter  enter",
    "enter z z z z  enter space*2  left down*6 a left end enter end enter  enter",
    "enter k down*2 enter  enter x down x  up a left end enter  down a left down*4 enter  enter",
    "right space  a left end enter enter  down*4 a left down*5 enter  enter",
    "right x space  down a left down*6 enter  down*3 x a left end enter  enter",
    "enter z*4 up k end enter  enter x up x  a left end enter down*2 enter  down*5 x  enter",
)
"""The keys that win each night. Two spaces separate the edits."""


def cards(you, block=CLERK):
    return [line.card for line in you.match.run.now.orders[block]]


def text(you):
    return " ".join(you.shown().split())


async def test_a_second_hold_says_why_the_letter_cannot_wait_longer(tmp_path):
    async with player(tmp_path, start="granary") as you:
        await you.press("enter z")
        held = you.match.run
        await you.press("z")
        assert you.says("That letter is already held")
        assert you.match.run is held


async def reach(you, night):
    await you.play("paymaster")
    for keys in NIGHTS[: night - 1]:
        await you.press(f"{keys} enter")


@pytest.mark.soak
async def test_paymaster_is_won_by_keys_and_its_saved_game_replays(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        for number, keys in enumerate(NIGHTS, 1):
            assert f"Night {number}:" in you.shown()
            await you.press(keys)
            assert "and your orders held" in text(you), you.shown()
            if number < len(NIGHTS):
                await you.press("enter")
        assert you.stars == 3
        assert cards(you) == ["highest", "begin", "write", "pay", "commit", "done"]
        [saved], level = you.home.plays(), you.app.pack.level("paymaster")
    replayed = replay(read_transcript(saved), level)
    assert (replayed.won, replayed.stars, replayed.line) == (True, 3, 0)


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("size", [(60, 20), (80, 24), (120, 36)])
async def test_a_failure_shows_consequence_letter_line_and_cause_at_once(tmp_path, size):
    async with player(tmp_path, size) as you:
        await you.play("paymaster")
        await you.press("down a down enter  down*2 a enter  down a down enter  enter")
        for part in ("2 coins", "paid more than once", "!1 Pay the rider a", "The city captured DONE 1"):
            assert part in text(you)
        assert any("››" in line and "pays #1" in line for line in you.shown().splitlines())
        await you.press("enter")
        assert " !1 Pay the rider a coin" in you.shown(), "the cursor stays on the line that was added last"


@pytest.mark.soak
async def test_the_arrows_step_through_a_run_by_steps_and_by_lines(tmp_path):
    async with player(tmp_path) as you:
        await reach(you, 2)
        await you.press("enter enter r up*12 down")
        assert "Step 2: PAY 1 reaches the clerk, who pays #1." in you.shown()
        assert "→4 Answer DONE" in you.shown()
        await you.press("left*2")
        assert "→2 Pay the rider a coin" in you.shown()
        assert "1 coin" in you.shown()
        assert "remembers paying" not in you.shown()
        await you.press("left")
        assert "1 coin" not in you.shown()


@pytest.mark.soak
async def test_undo_takes_back_one_edit_and_a_resumed_game_keeps_the_players_own_orders(tmp_path):
    async with player(tmp_path) as you:
        await reach(you, 2)
        await you.press("right down*3 w")
        own = cards(you)
        assert own == ["flagged", "pay", "done", "flag"]
        await you.press("x u")
        assert cards(you) == own
        await you.press("escape enter enter")
        assert (you.match.stage, cards(you)) == (1, own)


async def test_a_line_is_replaced_with_the_failure_in_view_and_moves_to_other_blocks(tmp_path):
    start, timer = Block("client", "start"), Block("client", "timer")
    async with player(tmp_path, start="paymaster") as you:
        await you.press("enter enter =")
        assert you.screen.query_one(".dialog").region.bottom <= 18  # The failure is in the last six lines.
        await you.press("down enter")
        (line,) = cards(you, start)
        assert "Turn the hourglass" in you.shown()
        await you.press("s")
        assert (cards(you, start), cards(you, timer)) == ([], [line])
        await you.press("w")
        assert (cards(you, start), cards(you, timer)) == ([line], [])


@pytest.mark.soak
async def test_orders_are_written_with_the_mouse(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        night = you.screen.board.scene.night
        for _ in range(2):
            await you.click("scene", at=place_of(night, CLERK, 2), place=-1)
        await you.pilot.click("#options", offset=(50, 2))
        await you.settled()
        assert cards(you) == ["pay", "done", "flag"]
        await you.click("scene", node=0)
        assert cards(you) == ["pay", "flag", "done"]
        await you.click_key("-")
        assert cards(you) == ["pay", "done"]
        await you.click_key("enter")
        assert "The city captured PAY 1" in you.sentence


@pytest.mark.soak
async def test_the_attacker_cannot_edit_and_may_give_up(tmp_path):
    async with player(tmp_path) as you:
        await reach(you, 3)
        before = cards(you)
        await you.press("right x")
        assert you.sentence == "First be the city: press enter, or skip the attack with l."
        await you.press("enter a")
        assert you.sentence == "You can change the orders after this attack. Press l to skip it."
        await you.press("k")
        assert you.sentence == "Nobody can faint in this step. No other step allows it either."
        await you.press("enter end enter")
        assert "An old PAY 1 arrived" in you.sentence
        assert (cards(you), you.match.run.now.phase) == (before, "writing")


@pytest.mark.soak
async def test_the_attacker_can_crash_a_process_while_a_letter_is_on_its_way(tmp_path):
    async with player(tmp_path) as you:
        await reach(you, 4)
        await you.press("enter down x down down k")
        assert "While waiting, right after step" in you.shown()
        await you.press("enter")
        assert you.sentence.startswith("Your attack works!")


@pytest.mark.soak
async def test_the_code_page_has_the_players_lines_and_the_usual_terms(tmp_path):
    async with player(tmp_path, (120, 36)) as you:
        await you.play("paymaster")
        await you.press("c")
        assert "paid += (number,)" in you.shown()
        await you.press("end")
        assert "the hourglass is a timeout" in you.shown()
        await you.press("escape")
        assert "paid +=" not in you.shown()


async def test_a_slow_search_shows_its_progress_and_escape_cancels_it(tmp_path, monkeypatch):
    cancelled, search = Event(), Night.verdict

    def endless(night, orders, limits):
        while not limits.stopped:
            limits.on_progress(4321)
            cancelled.wait(0.01)  # Spinning would take the CPU from the app.
        cancelled.set()
        return search(night, night.solution, limits)

    verdicts_of.cache_clear()
    async with player(tmp_path) as you:
        await you.play("paymaster")
        with monkeypatch.context() as patched:
            patched.setattr(Night, "verdict", endless)
            patched.setattr("tui.screens.worker.HOLD_SECONDS", 0)
            you.app.post_message(events.Key("enter", None))  # The player's own keys wait for the search.
            while "[" not in you.sentence:
                await you.pilot.pause()
            assert you.sentence.startswith("The city is trying every run")
            await you.press("escape")
            assert cancelled.wait(10)
        assert (you.sentence, you.match.run.picks) == ("The search was stopped.", ())
    verdicts_of.cache_clear()


async def test_the_searches_of_a_hint_show_their_progress_and_escape_cancels_them(tmp_path, monkeypatch):
    cancelled, search = Event(), Night.verdict

    def endless(night, orders, limits):
        # The oracle is passed its limits for the author's orders, but a hint also tries the player's.
        while orders != night.solution and not limits.stopped:
            limits.on_progress(150_000)
            cancelled.wait(0.01)
        if limits.stopped:
            cancelled.set()
        return search(night, orders, limits)

    verdicts_of.cache_clear()
    async with player(tmp_path) as you:
        await you.play("paymaster")
        monkeypatch.setattr(Night, "verdict", endless)
        you.app.screen._oracle.ask(moves.Hint(), pytest.fail, "Finding a hint")
        while "150,000" not in you.sentence:
            await you.pilot.pause()
        assert "[######......]" in you.sentence
        await you.press("escape")
        assert cancelled.wait(10)
        assert you.sentence == "The search was stopped."
    verdicts_of.cache_clear()


@pytest.mark.soak
async def test_the_attacker_chooses_the_step_in_which_a_held_letter_arrives(tmp_path):
    async with player(tmp_path) as you:
        await you.play("granary")
        await you.press("enter z down*3")
        assert "[held]" in you.shown()
        assert you.footer["space"] == "release here"
        await you.press("space")
        assert you.sentence.startswith("Your attack works!")


@pytest.mark.soak
async def test_the_arrows_step_through_the_run_of_a_win(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        await you.press(NIGHTS[0])
        won = you.shown()
        await you.press("up*12")
        assert "Step 1: Anna begins" in you.shown()
        await you.press("down*12")
        assert you.shown().splitlines()[1] == won.splitlines()[1]
        await you.press("up enter")
        assert "Night 2:" in you.shown()


@pytest.mark.soak
async def test_escape_in_the_menu_of_settings_goes_back_to_the_cards(tmp_path):
    async with player(tmp_path) as you:
        await you.play("group-chat")
        await you.press("a down enter")
        assert "Read the whole tray" not in you.shown()
        await you.press("escape")
        assert "Read the whole tray" in you.shown()
        await you.press("escape")
        assert (you.match.run.picks, "Night 1" in you.shown()) == ((), True)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("id", "shown", "answer"),
    [("the-urn", True, "Try some"), ("pay-once", True, "Try some"), ("dead-or-slow", False, "Do not give up")],
)
async def test_an_early_claim_does_not_reveal_whether_the_night_can_be_won(tmp_path, id, shown, answer):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(opened(id, 1 if shown else 4)))
        await you.press("i enter" if shown else "i")
        assert you.says("Too early to say") is shown
        assert not you.says("i impossible")
        await you.press("enter")
        assert you.says("Not yet")
        assert you.says("h hint")
        assert you.says("i impossible") is shown
        await you.press("i enter" if shown else "i")
        assert you.says(answer)
        if id == "pay-once":
            await you.press("enter down s enter i")
            assert you.match.status == "playing"
            await you.press("enter")
            assert you.match.status == "between"
