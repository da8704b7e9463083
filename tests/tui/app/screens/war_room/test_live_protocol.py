"""A typed protocol in the live cluster, played by keys."""

import xml.etree.ElementTree as ET

import pytest

from engine.checker.search.verdicts import Verdict
from levels.format.campaign import shipped
from levels.typed.rulings import Ruling
from tests.engine.checker.live.protocols_helpers import FIGURE_8, RAFT, stored_story
from tests.levels.typed import treaty
from tests.levels.typed.service.samples import text_of
from tests.levels.typed.service.worlds import PAGE
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import paste, run, screen_text
from tui.app.screens.animator import Animator
from tui.app.screens.typed.run import FailureScreen
from tui.view.results.animation import pacing


async def test_a_typed_raft_loses_its_leader_and_a_new_one_confirms_a_write(tmp_path):
    async with player(tmp_path, start="chronicle") as you:
        await you.press("enter")
        await paste(you, RAFT)
        await you.press("f6 space")
        await you.watch("leading = True")
        assert "›(o_o) S1 *True" in screen_text(you)
        await you.press("p w")
        await you.watch("reply(47, [owl])")
        assert you.sentence.startswith(("S2 reads STORED(theirs=", "S3 reads STORED(theirs="))
        assert "47 (owl) confirmed, [owl]" in screen_text(you)
        await you.press("h r")
        await you.watch("reply(12, [owl])")
        assert "nothing broken yet" in screen_text(you)
        await you.press("escape")
        assert you.screen.editor.text.strip() == RAFT.strip()


@pytest.mark.soak
async def test_figure_8_plays_step_by_step_and_is_saved(tmp_path):
    story = stored_story(FIGURE_8)
    verdict = Verdict(False, 0, story.trace, results=("proved", "tested", "tested", "tested", "fails"))
    ruling = Ruling(PAGE, text_of(FIGURE_8), story.program, passed=4, verdict=verdict)
    async with player(tmp_path) as you:
        you.app.push_screen(chart := FailureScreen(shipped().level("chronicle"), ruling, story.trace))
        await you.press("g")
        await you.watch("reads CANDIDATE", 0.2)
        await you.watch("reads VOTE", 0.2)
        pictures = set()
        for _ in range(3):
            you.screen.clock.advance(0.1)
            await you.settled()
            pictures.add(tuple(you.shown().splitlines()[1:12]))
        assert len(pictures) > 1
        await you.watch("No single chronicle can explain these replies.")
        await you.press("[ [")
        last = len(story.steps)
        assert you.sentence.startswith(f"Step {last - 2}:")
        await you.press("escape")
        assert (you.screen, chart.scene.number) == (chart, last - 2)
        await you.press("g enter")
        assert you.says("You are the network now")
        await you.press("escape V")
        assert "chronicle.svg" in screen_text(you)
    text = "".join(ET.parse(tmp_path / "animations" / "chronicle.svg").getroot().itertext())
    assert all(each in text for each in ("@keyframes", "CANDIDATE", "an entry is lost", "No single chronicle"))
    assert "term_at" not in text


async def test_one_key_tries_the_same_attack_after_an_edit(tmp_path):
    async with player(tmp_path, start="treaty") as you:
        await you.press("enter f7")
        assert you.says("No attack has broken a protocol of yours here yet.")
        await run(you, treaty.NO_DISK)
        await you.press("escape")
        await paste(you, "city, on start():\n    sing()\n")
        await you.press("f7")
        assert you.says("Line 2:")
        await paste(you, f"# Nothing is fixed.\n{treaty.NO_DISK}")
        await you.press("f7")
        assert "The same attack: it still breaks a goal" in screen_text(you)
        await you.press("escape")
        await paste(you, treaty.TWO_PHASE)
        await you.press("f7")
        assert "The same attack: it does not fit from step" in screen_text(you)


async def test_a_failure_by_hand_is_told_step_by_step_and_can_be_saved(tmp_path):
    async with player(tmp_path, start="chronicle") as you:
        await you.press("enter")
        await paste(you, PAGE.file.service.model)
        await you.press("f6 w")
        assert you.says("S1 gets the request 47 (owl): reply(47, [owl])")
        await you.press("k r")
        assert you.says("S1 has crashed. Restart it first.")
        await you.press("2 r")
        assert you.says("Ticket 47 (owl) got [owl], and 12 (read) got [].")
        await you.press("V")
    assert "No single chronicle" in (tmp_path / "animations" / "chronicle.svg").read_text(encoding="utf-8")


async def test_only_the_first_unmet_goal_is_shown(tmp_path):
    """The text of a later one says that the baker has been paid."""
    async with player(tmp_path, (120, 36), start="first-page") as you:
        await you.press("enter f6")
        assert "is never paid" in screen_text(you)
        assert "has been paid" not in screen_text(you)


async def test_the_player_chooses_another_traitor(tmp_path):
    async with player(tmp_path, start="council") as you:
        await you.press("enter f6")
        assert "· round 1" in screen_text(you)
        first = you.screen.session.part.words
        await you.press("l enter escape")
        assert you.says(f"The traitor {first} sends")
        await you.press("n")
        await you.settled()  # The editor comes back first, and then opens the next cluster.
        assert you.screen.session.part.words not in ("", first)


@pytest.mark.usefixtures("short_attacks")
@pytest.mark.soak
async def test_a_win_shows_a_looping_storm_above_its_name_and_scores(tmp_path, monkeypatch):
    monkeypatch.setattr("tui.app.screens.typed.dialogs.Animator", ManualAnimator)
    async with player(tmp_path, start="treaty") as you:
        await you.press("enter")
        await run(you, treaty.TWO_PHASE)
        storm, pictures = "A sample run of your protocol in Fever", []
        for _ in range(len(pacing(you.screen._storm._show[0])) + 1):
            pictures.append(you.shown())
            you.screen._storm._next_frame()
            await you.settled()
        assert len(set(pictures)) > 5
        assert pictures[-1] == pictures[0], "it loops"
        assert all(each in screen_text(you) for each in (storm, "Two-phase commit", "Score: 4 messages"))
        await you.press("V")
        assert "Two-phase commit" in (tmp_path / "animations" / "treaty.svg").read_text(encoding="utf-8")
        await you.press("enter")
        await you.press("end")
        assert storm in screen_text(you)
        assert "Now be the enemy." in screen_text(you), you.shown()
        await you.press("g")
        assert you.says("This is your protocol, live.")


class ManualAnimator(Animator):
    def __init__(self, screen):
        super().__init__(screen)
        self.manual = True


def test_plain_mode_runs_a_protocol_live(tmp_path):
    shown = typed(tmp_path, "chronicle", "--plain", lines="live\nwrite S1\nread S1\nread S9\nquit\nquit\n")
    assert "12 (read) confirmed, [owl]" in shown
    assert "Name the server to read at" in shown
