"""`strategikon host`: consent, the sequence, the timer, the projector and the demo."""

import asyncio
import io
import re
import socket
from contextlib import asynccontextmanager

import pytest
import segno

from levels.lecture.room.army import Army
from levels.lecture.room.lecture import GAMES, Lecture, restore
from levels.lecture.room.room import Room, RoomResult, protocol_picks, rules
from levels.store.home import Home
from tests.tui.app.screens.hall.host_helpers import URL, Clock, answer, lecture_at
from tests.tui.app.screens.player import Player
from tests.tui.small_pack import PACK
from tui.app.input.guard import InputGuard
from tui.app.modes.room import Demo, Games, RoomApp
from tui.app.screens.hall.host import ArmyReplay
from tui.app.widgets.join import join_page, qr_code, render_camp_slide
from tui.cli.common import CommandError
from tui.cli.entry import run
from tui.cli.hosting import accepted_address
from tui.view.hall.projector import answered_fractions, page_of, replay_of, timer_of
from tui.web.phones.address import Address
from tui.web.phones.demo import Bot


@asynccontextmanager
async def hosting(lecture, home, file=None, kind=Games, size=(80, 24)):
    app = RoomApp(kind(lecture), Address(port=0), file, home=Home(home), pack=PACK)
    app.animation_level = "none"
    async with app.run_test(size=size) as pilot:
        while not app.screen.query("#wall"):
            await pilot.pause()
        yield Player(app, pilot)


@pytest.fixture
def started(monkeypatch, tmp_path):
    """The apps that the command would run on a fake network. None of them listens."""
    apps = []
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr("tui.cli.hosting.local_addresses", lambda: ["192.0.2.7", "192.0.2.8"])
    monkeypatch.setattr("tui.cli.hosting.no_terminal", lambda: False)
    monkeypatch.setattr("tui.cli.hosting.run_app", lambda app: apps.append(app) or 0)
    return apps


@pytest.mark.parametrize(("typed", "code"), [("y\n", 0), (" Yes\n", 0), ("\n", 2), ("n\n", 2), ("", 2)])
def test_network_address_requires_confirmation(started, monkeypatch, capsys, typed, code):
    monkeypatch.setattr("sys.stdin", io.StringIO(typed))
    assert run(["host", "--port", "9000"]) == code
    assert [app.server.address.url for app in started] == (["http://192.0.2.7:9000"] if code == 0 else [])
    shown = capsys.readouterr().out
    assert "http://192.0.2.7:9000" in shown
    assert "192.0.2.8" in shown


def test_offline_computer_gets_instructions(monkeypatch):
    monkeypatch.setattr("tui.cli.hosting.local_addresses", list)
    with pytest.raises(CommandError, match=r"not on a network.*--address 127"):
        accepted_address(None, None)


def test_a_damaged_room_is_kept_unless_a_new_one_is_requested(started, tmp_path, capsys):
    (tmp_path / "room.json").write_text("{", encoding="utf-8")
    assert run(["host", "--address", "127.0.0.1"]) == 2
    assert "damaged" in capsys.readouterr().err
    assert run(["host", "--address", "127.0.0.1", "--new"]) == 0
    assert len(started) == 1


def test_a_phase_ends_on_time_or_soon_after_the_last_answer():
    lecture = lecture_at("order", clock=(clock := Clock()))
    clock.now = 39
    assert (lecture.tick(), timer_of(lecture)) == (False, "0:01")
    clock.now = 40
    assert (lecture.tick(), lecture.page, answered_fractions(lecture)) == (True, "relay", [0, 0])
    assert lecture.forward() == "This phase has only just started."
    answer(lecture.room)
    assert (lecture.tick(), timer_of(lecture), answered_fractions(lecture)) == (True, "0:04", [1, 1])
    clock.now = 44
    assert (lecture.tick(), lecture.page) == (True, "decide")


def test_every_game_is_explained_everywhere_before_its_timer_starts():
    lecture = lecture_at("lobby", clock=(clock := Clock()))
    room, explained = lecture.room, set()
    for game in GAMES:
        lecture.forward()
        clock.now += 3600
        assert (lecture.tick(), lecture.page, timer_of(lecture)) == (False, "rules", "")
        latecomer, lines = room.join(room.code), page_of(lecture).lines
        assert "An army holds if" in lines[2]
        assert "only the traitor chooses what to send" in lines[-1]
        for view in map(room.view, room.players):
            assert (tuple(view["texts"]), view["questions"], view["secret"]) == (lines, [], [])
        explained.add(lines)
        lecture.forward()
        assert (room.size, room.signed, lecture.page, timer_of(lecture)) == (*game, "order", "0:40")
        assert room.players[latecomer].place
        while lecture.page != "summary":
            (lecture.end_phase if lecture.playing else lecture.forward)()
    assert len(explained) == 3


async def test_the_smallest_window_shows_the_whole_qr_code_and_all_rules(tmp_path):
    async with hosting(lecture := lecture_at("lobby"), tmp_path, size=(60, 20)) as lecturer:
        await lecturer.pilot.pause()
        wall = lecturer.app.projector.query_one("#wall")
        qr = qr_code(lecturer.app.server.address.join_url("TENT4CMP"), 33, 17, False)
        assert qr
        assert all(line.plain in str(wall.content) for line in qr)
        for key, game in zip("34s", GAMES, strict=True):
            await lecturer.press(key)
            assert " ".join(rules(*game)) in " ".join(str(wall.content).split())
            assert len(str(wall.content).split("\n")) <= wall.size.height
            assert not lecture.playing


def test_a_restarted_game_waits_for_the_lecturer():
    lecture = Lecture(lecture_at("relay").room, clock := Clock())
    clock.now = 100
    lecture.tick()
    lecture.forward()
    lecture.forward()
    lecture.tick()
    assert (lecture.page, lecture.paused, timer_of(lecture)) == ("relay", False, "0:40")


def test_only_the_protocols_result_is_called_the_theorem():
    lecture = lecture_at("decide", size=4, phones=12)
    room = lecture.room
    for token in room.players:
        room.answer(token, room.step, [1 - pick for pick in protocol_picks(room, token)])
    lecture.end_phase()
    assert answered_fractions(lecture).count(None) == room.results[0].fell_apart > 0
    assert "not the theorem" in page_of(lecture).lines[0]
    lecture.forward()
    page = page_of(lecture)
    assert (page.big, page.lines[0]) == ("All 3 armies held", "Only this is the theorem.")
    assert answered_fractions(lecture) == [1, 1, 1]


def test_agreement_among_three_generals_is_attributed_to_luck():
    lecture = lecture_at("protocol", phones=30)
    assert "lucky" not in page_of(lecture).lines[0]
    lecture.room.results.append(RoomResult(3, False, armies=10, fell_apart=0, fell_by_protocol=0))
    assert "lucky" in page_of(lecture).lines[0]
    board, caption = replay_of(lecture)[-1]
    assert board.header.title == "What could have happened"
    assert 'L2 sends "C said RETREAT" to L1 (a lie).' in caption.text()
    lecture.forward()
    assert page_of(lecture).lines == ("Three generals held only by luck.",)


def test_an_army_saved_by_a_guess_is_replayed_by_the_protocol():
    lecture = lecture_at("protocol", phones=30)
    army = Army(1, size=3, signed=False, traitor=2, order="attack")
    for phase in ("order", "relay", "decide"):
        army.close(phase, {1: [0]})
    lecture.room.armies = [army]
    assert replay_of(lecture)[-1].board.header.title == "Army 1, by the protocol"


@pytest.mark.parametrize("page", ["decide", "protocol", "summary"])
@pytest.mark.parametrize("phones", [1, 300])
def test_pages_fit(page, phones):
    lecture = lecture_at(page, phones=phones)
    parts = page_of(lecture), timer_of(lecture), answered_fractions(lecture)
    for width, height, ascii in (60, 16, False), (80, 20, False), (80, 20, True), (120, 32, False):
        lines = render_camp_slide(*parts, width, height, ascii).plain.split("\n")
        assert len(lines) <= height
        assert max(map(len, lines)) <= width


def test_the_qr_code_is_black_on_white_and_fits_80x24():
    rows = []
    for line in qr_code(URL, 42, 21, False):
        cells = [span.style.split(" on ") for span in line.spans for _ in range(span.start, span.end)]
        rows += [[{"#000000": 1, "#ffffff": 0}[cell[half]] for cell in cells] for half in (1, 0)]
    assert rows[:-1] == [list(row) for row in segno.make_qr(URL).matrix_iter(border=4)]
    page = join_page(URL, "TENT4CMP", 300, 80, 21, False).plain
    assert all(line.plain in page for line in qr_code(URL, 42, 21, False))
    assert max(map(len, page.split("\n"))) <= 80


@pytest.mark.parametrize("host", ["10.0.0.5:8765", "198.151.100.200:65535", "hall.cs.example.edu:8765"])
def test_the_qr_code_address_code_and_count_fit_60x20(host):
    url = f"http://{host}/#WMWMWMWM"
    page, qr = join_page(url, "WMWMWMWM", 400, 60, 17, False).plain, qr_code(url, 33, 17, False)
    assert qr
    assert all(text in page for text in (*(line.plain for line in qr), host, "code WMWMWMWM", "connected"))
    assert max(map(len, page.split("\n"))) <= 60


@pytest.mark.parametrize(("host", "ascii"), [("10.0.0.5", True), ("a" * 40 + ".example.edu", False)])
def test_window_too_small_for_the_qr_code_shows_the_required_size(host, ascii):
    def text(columns, lines):
        page = join_page(f"http://{host}:8765/#WMWMWMWM", "WMWMWMWM", 0, columns, lines - 3, ascii)
        return " ".join(page.plain.split())

    needs = re.search(r"too small for the QR code, which needs (\d+) columns and (\d+) lines", text(60, 20))
    columns, lines = map(int, needs.groups())
    assert "Scan" in text(columns, lines)
    assert "Scan" not in text(columns - 1, lines) + text(columns, lines - 1)


async def test_the_lecturer_leads_a_phone_through_a_game(tmp_path, unpainted):
    lecture, file = Lecture(room := Room(1), clock := Clock()), tmp_path / "room.json"
    async with hosting(lecture, tmp_path, file) as lecturer:
        app = lecturer.app
        await lecturer.strike("enter")
        assert lecturer.sentence == "No phone is connected yet."
        async with Bot(app.server.address, room.code) as phone:
            await phone.until(lambda view: True)
            app.tick()
            assert lecturer.sentence == ""
            await lecturer.strike("enter")
            await phone.until(lambda view: view["step"] == room.step)
            assert (phone.view["title"], phone.seconds, restore(file).phase) == ("The rules", None, "rules")
            assert lecturer.footer["enter"] == "start the timer"
            # A double press must not end the step that it starts.
            app.keyboard.guard = InputGuard()
            with pytest.MonkeyPatch.context() as patch:
                patch.setattr("tui.app.input.guard.REACTION_SECONDS", 600)
                patch.setattr("tui.app.input.guard.AUTO_REPEAT", 0)
                patch.setattr("tui.app.input.keyboard.AUTO_REPEAT", 0)
                await lecturer.strike("pagedown", "pagedown")
            assert lecturer.sentence.endswith("a second pagedown. Press it again to confirm.")
            app.keyboard.guard = None
            for phase in ("order", "relay", "decide"):
                await lecturer.strike("enter", "enter")
                await phone.until(lambda view: view["step"] == room.step)
                assert phone.view["phase"] == restore(file).phase == phase
                clock.now += 2
            await lecturer.strike("pagedown")
            assert lecture.page == "hall"
            await lecturer.press("enter enter")
            assert isinstance(app.screen, ArmyReplay)
            for screen in (app.screen, app.projector):
                assert (
                    screen.query_one("#join").content
                    == f"Join at {app.server.address.url} with code {room.code}"
                )
            await lecturer.press("pagedown*3")
            assert lecturer.footer["enter"] == "play armies of four"
            await lecturer.press("b enter c enter")
            assert lecture.page == "summary"
            await lecturer.press("n enter")
            assert (restore(file).phase, restore(file).results) == ("lobby", [])


async def test_hosting_continues_if_the_room_cannot_be_saved(tmp_path, unpainted):
    async with hosting(lecture_at("lobby"), tmp_path, file=tmp_path) as lecturer:
        await lecturer.strike("s")
        assert "cannot save the room" in lecturer.sentence
        assert lecturer.app.activity.lecture.room.signed


async def test_a_port_in_use_ends_the_app_with_an_error(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port, file = taken.getsockname()[1], tmp_path / "room.json"
        app = RoomApp(Games(Lecture(Room())), Address(port=port), file, home=Home(tmp_path), pack=PACK)
        await app.run_async(headless=True)
    assert "--port" in app.error
    assert not file.exists()


def test_the_demo_prints_every_game_and_leaves_the_saved_room_alone(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr("tui.web.phones.demo.PHONES", 12)
    (file := tmp_path / "room.json").write_text("a real room", encoding="utf-8")
    assert run(["host", "--demo"]) == 0
    text = capsys.readouterr().out
    assert text.count(": the rules") == 3
    assert text.count("12 of 12 have answered") == text.count("Replay of") == 9
    assert re.search(r"Armies of four +\d of 3 +0 of 3\nSigned messages +\d of 4 +0 of 4\n$", text)
    assert file.read_text(encoding="utf-8") == "a real room"


@pytest.mark.soak
async def test_the_demo_plays_itself_on_the_projector(tmp_path, monkeypatch, unpainted):
    monkeypatch.setattr("tui.web.phones.demo.PHONES", 12)
    monkeypatch.setattr("levels.lecture.room.lecture.SHORTEST_PHASE_SECONDS", 0)
    monkeypatch.setattr("tui.app.modes.room.DEMO_PAGE_SECONDS", 0.05)
    async with hosting(Lecture(room := Room(1)), tmp_path, kind=Demo) as viewer, asyncio.timeout(120):
        while "is over" not in viewer.app.projector.notice:
            await asyncio.sleep(0)
    assert [(each.size, each.signed) for each in room.results] == [(3, False), (4, False), (3, True)]
    assert not (tmp_path / "room.json").exists()


def test_a_lobby_after_the_last_game_starts_over():
    room = lecture_at("lobby", phones=1).room
    room.results = [RoomResult(size, signed, 1, 0, 0) for size, signed in ((3, False), (4, False), (3, True))]
    room.ask("Can they agree?", ("Yes", "No"))
    assert Lecture(room).next_game == (3, False)
