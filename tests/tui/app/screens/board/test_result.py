"""Films and the result on the board. The tests advance every animation themselves."""

from contextlib import asynccontextmanager
from threading import Event

import pytest

from levels.certification.reference_play import follow
from levels.format import campaign
from levels.game import moves
from levels.game.session import LevelSession, Session
from levels.war_room import example, open_war_room
from tests.soak import soak
from tests.tui.app.screens.player import PlayScreen, player
from tests.tui.view.generals.exhibits.look import picture
from tui.app.screens import animator as animator_module
from tui.app.screens.board.replay import ReplayScreen
from tui.view.board.film import Animation
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import ASCII
from tui.view.draw.lines import plain, width_of
from tui.view.game_board import board_of
from tui.view.results.ending import ending
from tui.view.results.pages import pages
from tui.view.results.review import review_of

pytestmark = pytest.mark.slow


def won(id):
    session = LevelSession(campaign.shipped().level(id))
    follow(session)
    return session


@pytest.fixture
def play(tmp_path, unpainted):
    @asynccontextmanager
    async def opened(pressed="", stage=2, **given):
        async with player(tmp_path, start="last-word", **given) as you:
            if stage == 2:
                you.skip_stage()
            await you.press(pressed)
            yield you

    return opened


async def test_a_film_shows_each_frame_and_only_then_the_result(play):
    async with play(stage=1) as you:
        screen, before = you.screen, board_of(you.session).scene
        screen.animator.manual = True
        await you.press("x enter")
        film, stage = Animation(before, board_of(you.session).scene), you.board.stage
        assert you.session.status == "between"
        assert film.at(0) != film.at(film.ticks - 1) == film.after
        assert you.footer == {"any key": "skip"}
        assert "Reached" not in you.shown()
        size = stage.size
        frames, seen = [picture(film.at(tick), *size) for tick in range(film.ticks)], []
        while screen.result is None:
            seen.append(frames.index("\n".join(map(plain, stage.lines))))
            screen.animator.advance()
        assert (seen, len(set(seen)) > 5) == (sorted(seen), True)
        await you.settled()
        assert you.screen is screen
        assert you.says(screen.result.ending.headline)
        assert "\n".join(map(plain, stage.lines)) == picture(film.after, *size)


@pytest.mark.parametrize(
    ("key", "status"), [("enter", "lost"), soak("space", "lost"), soak("escape", "lost"), ("x", "playing")]
)
async def test_any_key_skips_a_film_and_letter_keys_also_act(play, key, status):
    async with play() as you:
        you.screen.animator.manual = True
        await you.press("enter enter")
        assert you.screen.animator.running
        await you.press(key)
        assert you.session.status == status
        assert not you.screen.animator.running


@pytest.mark.soak
async def test_the_timer_needs_motion_and_a_local_terminal_and_stops_when_late(play, monkeypatch):
    now = 0.0
    monkeypatch.setattr(animator_module, "TICK", 1000)
    monkeypatch.setattr(animator_module, "monotonic", lambda: now)
    async with play() as you:
        animator = you.screen.animator
        you.app.animation_level = "full"
        assert not animator.enabled
        with monkeypatch.context() as patch:
            patch.setattr(type(you.app), "is_headless", False)
            for name in ("SSH_CONNECTION", "SSH_TTY"):
                patch.setenv(name, "yes")
                assert not animator.enabled
                patch.delenv(name)
            await you.press("enter enter")
            film, now = animator._animation, 2000.3
            animator.advance()
            assert (animator.running, film.tick) == (True, 4), "a film of bands drops frames instead"
            now = film.ticks * 500.0
            animator.advance()
            assert (animator.running, film.timer._task) == (False, None)
            now = 0.0
            animator.play(10, lambda _: None, lambda: None)
            timer, now = animator._animation.timer, 1000.1
            animator.advance()
            assert animator.running
            now = 2000.3
            animator.advance()
            assert not animator.running
            assert timer._task is None
            you.app.animation_level = "none"
            await you.press("enter")
            assert not animator.running


@pytest.mark.soak
async def test_win_shows_stars_pages_through_the_text_and_is_animated_in_the_replay(play):
    async with play("x enter", stage=1) as you:
        screen = you.screen
        assert len(screen.result.pages) == 1
        await you.press("enter")
        assert you.sentence.startswith(" ".join(you.session.level.stages[1].text.before.split()))
        await you.predict()
        await you.press("enter x enter")
        await you.onwards()
        await you.press("enter enter")
        screen.animator.manual = True
        await you.press("x enter")
        stars = []
        while screen.animator.running:
            screen.animator.advance()
            banner = "".join(map(plain, you.board.hand.lines[:1]))
            assert "◇" not in banner, "no frame shows an earned star as lost"
            stars.append(banner.count("◆"))
        assert list(dict.fromkeys(stars)) == [0, 1, 2, 3]
        await you.settled()
        end, picture = screen.result.ending, you.board.stage.region
        assert all(you.says(text) for text in (end.headline, *end.paragraphs)), "the win is one page"
        shown = you.shown()
        await you.press("left")
        assert you.shown() == shown
        assert you.board.stage.region == picture or picture.height <= 12
        for page in screen.result.pages:
            assert all(plain(line).strip() in you.shown() for line in page.lines)
            await you.press("space")
        assert (you.screen, screen.result.page) == (screen, 0)
        await you.press("end")
        await you.resize(120, 36)
        await you.press("shift+tab escape enter")
        assert you.session.level.id == "three-worlds"

        you.app.replay_last_play("last-word", pytest.fail)
        await you.pilot.pause()
        await you.settled()
        assert isinstance(you.screen, ReplayScreen)
        you.screen.animator.manual = True
        await you.press("enter")
        assert you.screen.animator.running
        await you.press("[")
        assert not you.screen.animator.running


@pytest.mark.parametrize("key", ["enter", soak("u"), "R"])
async def test_a_loss_can_be_retried_on_the_same_board(play, key):
    async with play("enter*2") as you:
        screen = you.screen
        assert you.says(screen.result.ending.headline)
        assert "The idea" not in you.result
        await you.press(key)
        assert (you.screen, screen.result, you.session.status) == (screen, None, "playing")


@pytest.mark.soak
async def test_the_headline_does_not_wait_for_the_oracle(play, monkeypatch):
    real, release = Session.compute_step, Event()

    def slowly(session, move, *args, **kwargs):
        assert not isinstance(move, moves.AskDebrief) or release.wait(20)
        return real(session, move, *args, **kwargs)

    monkeypatch.setattr(Session, "compute_step", slowly)
    async with play() as you:
        await you.pilot.press("x", "enter")
        explained = you.says(you.screen.result.ending.headline)
        await you.pilot.press("u")
        release.set()
        assert explained
        await you.settled()
        assert you.session.status == "playing"


@pytest.mark.soak
async def test_the_war_room_shows_its_properties_and_can_undo(tmp_path, unpainted, no_campaign):
    session = open_war_room(example("signed-messages").setting)
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(session))
        await you.press("g")
        assert all(promise.name in you.result for promise in session.debrief.promises)
        assert you.footer["enter"] == "war room"
        await you.click_key("u")
        assert you.screen.result is None


@pytest.mark.soak
@pytest.mark.parametrize("id", ["last-word", soak("three-all"), "three-tents", "the-crier", "exam-1"])
def test_pages_fit_and_contain_the_whole_debrief(id):
    session = won(id)
    debrief, end = session.debrief, ending(session.step)
    expected = [debrief.text, debrief.bet, *debrief.proof, *debrief.repaired]
    if debrief.answers:
        expected.append(debrief.why)
    expected += [each.why for each in (*debrief.stars, *debrief.answers)]
    expected += [event.partition("  ")[2] for event, _ in review_of(debrief).trace]
    expected += [] if debrief.answers else [debrief.idea, debrief.theorem, debrief.source]
    for room in (RenderContext(58, 5), RenderContext(78, 8), RenderContext(140, 10)):
        book = pages(end, debrief, room, 16)
        text = "".join("".join(plain(line).split()) for page in book for line in page.lines)
        assert [each for each in expected if "".join(each.split()) not in text] == []
        for page in book:
            lines = page.draw(room).lines
            assert len(lines) <= (16 if page.full else room.height)
            assert max(map(width_of, lines)) <= room.width
    assert all(
        picture(page, glyphs=ASCII).isascii() for page in pages(end, debrief, RenderContext(78, 8, ASCII), 16)
    )
