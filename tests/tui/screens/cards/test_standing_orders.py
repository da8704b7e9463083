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
from tests.tui.screens.hands import Mouse
from tests.tui.screens.player import player
from tests.tui.screens.reference_keys import win_stage
from tui.screens.generals.play import PlayScreen
from tui.view.scenes.orders.listing import place_of

CLERK = Block("server", "PAY")

FIRST_EDITS = "down a down enter  down*2 a enter  down a down enter"
"""Two spaces separate the edits."""
FIRST_WIN = (
    f"{FIRST_EDITS}  right up space down enter down*3 enter down enter"
    "  down*2 space down enter down*2 enter  enter"
)
"""The keys that win the first stage."""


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
    for _ in range(night - 1):
        you.skip_stage()
    await you.settled()


@pytest.mark.soak
async def test_paymaster_is_won_by_keys_and_its_saved_game_replays(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        while not you.is_over:
            await win_stage(you)
            assert "Your orders hold" in text(you), you.shown()
            if not you.is_over:
                await you.onwards()
        assert you.stars == 3
        [saved], level = you.home.plays(), you.app.pack.level("paymaster")
    replayed = replay(read_transcript(saved), level)
    assert (replayed.won, replayed.stars, replayed.line) == (True, 3, 0)


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("size", [(60, 20), (80, 24), (120, 36)])
async def test_a_failure_shows_consequence_letter_line_and_cause_at_once(tmp_path, size):
    async with player(tmp_path, size) as you:
        await you.play("paymaster")
        await you.press(f"{FIRST_EDITS} enter")
        for part in ("!1 Pay the rider a", "The city captured DONE 1"):
            assert part in text(you)
        if size > (60, 20):  # There, the player's own lines take the panels' room.
            assert "Rider 1 has been" in text(you)
            assert any("DONE 1" in line and "lost" in line for line in you.shown().splitlines())
        assert " !1 Pay the rider a coin" in you.shown(), "the cursor stays on the line that was added last"


@pytest.mark.soak
async def test_the_arrows_step_through_a_run_by_steps_and_by_lines(tmp_path):
    async with player(tmp_path) as you:
        await reach(you, 2)
        await you.press("enter t up*12 down")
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
        before = cards(you)
        await you.hands.select(place_of(you.screen.board.scene.night, CLERK, len(before) - 1))
        await you.press("w")
        own = cards(you)
        assert own == [*before[:-2], before[-1], before[-2]]
        await you.press("x u")
        assert cards(you) == own
        await you.press("escape enter enter")
        assert (you.match.stage, cards(you)) == (1, own)


async def test_a_line_is_replaced_with_the_failure_in_view_and_moves_to_other_blocks(tmp_path):
    start, timer = Block("client", "start"), Block("client", "timer")
    async with player(tmp_path, start="paymaster") as you:
        await you.press("enter enter =")
        assert you.screen.query_one(".dialog").region.bottom <= 19  # The failure is in the last five lines.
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
        mouse = Mouse(you)
        await mouse.change(place_of(night, CLERK, 2))
        await you.pilot.click("#options", offset=(50, 2))
        await you.settled()
        assert cards(you) == ["pay", "done", "flag"]
        for line, option, after in (
            (2, "Move it up", ["pay", "flag", "done"]),
            (1, "Delete it", ["pay", "done"]),
        ):
            await mouse.change(place_of(night, CLERK, line))
            await mouse.pick([each.text for each in you.screen.entries].index(option))
            assert cards(you) == after
        await you.click_key("enter")
        assert "The city captured PAY 1" in you.sentence


@pytest.mark.soak
async def test_the_attacker_cannot_edit_and_may_give_up(tmp_path):
    async with player(tmp_path) as you:
        await reach(you, 3)
        before = cards(you)
        await you.press("right x")
        assert you.sentence == "Press enter to begin."
        await you.press("enter a")
        assert you.sentence == "You can change the orders after this attack. Press l to skip it."
        await you.press("k")
        assert you.sentence == "Nobody can faint here."
        await you.press("l")
        assert "An old PAY 1 arrived" in you.sentence
        assert (cards(you), you.match.run.now.phase) == (before, "writing")


@pytest.mark.soak
async def test_the_attacker_can_crash_a_process_while_a_letter_is_on_its_way(tmp_path):
    async with player(tmp_path) as you:
        await reach(you, 4)
        await you.press("enter down x down down k")
        assert "Earlier, while waiting" in you.shown()
        await you.press("w enter")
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
        await you.press("enter z up*2 space")
        await you.hands.pick(next(n for n, e in enumerate(you.screen.options) if e.startswith("Release")))
        await you.press("enter")
        assert you.sentence.startswith("Your attack works!")


@pytest.mark.soak
async def test_the_arrows_step_through_the_run_of_a_win(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        await win_stage(you)
        won = you.shown()
        await you.press("up")
        assert you.says("State so far")
        await you.press("down")
        assert you.shown() == won
        await you.press("up enter")
        assert you.match.stage == 1


@pytest.mark.soak
async def test_escape_in_the_menu_of_settings_goes_back_to_the_cards(tmp_path):
    async with player(tmp_path) as you:
        await you.play("group-chat")
        await you.press("a down enter")
        assert "Read the whole tray" not in you.shown()
        await you.press("escape")
        assert "Read the whole tray" in you.shown()
        await you.press("escape")
        assert (you.match.run.picks, "─ Orders ─" in you.shown()) == ((), True)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("id", "stage", "answer"),
    [("the-urn", 1, "Try some"), ("pay-once", 1, "Try some"), ("dead-or-slow", 4, "Do not give up")],
)
async def test_an_early_claim_does_not_reveal_whether_the_night_can_be_won(tmp_path, id, stage, answer):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(opened(id, stage)))
        assert you.says("[It is impossible]")
        await you.press("i enter")
        assert you.says("Too early to say")
        await you.press("enter")
        assert you.says("Not yet")
        assert you.says("h hint")
        await you.press("i enter")
        assert you.says(answer)
        if id == "pay-once":
            await you.press("down s enter i")
            assert you.match.status == "playing"
            await you.press("enter")
            assert you.match.status == "between"
