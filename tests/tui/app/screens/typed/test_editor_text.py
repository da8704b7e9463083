"""The editor of a blank page never loses or changes text."""

import random
from threading import Event

import pytest
from textual import events
from textual.widgets.text_area import Selection

from levels.store.home import Home
from levels.typed.task import BlankPage
from tests.levels.typed.treaty import STARTER
from tests.soak import soak, times_scale
from tests.tui.app.screens.player import player
from tui.app.screens.typed import blank_page
from tui.app.screens.typed.blank_page import PageScreen

PIECES = [
    "not ", " ", "    ", "\t", "\n", "\n\n", " \n", "if a:", "é", "e\u0301", "“x”", "\u00a0", "日本",
    "👩\u200d💻", "❤\ufe0f", "\u202e", "[b]", "x" * 90, "line\n" * 30,
]  # fmt: skip


@pytest.fixture
def file(tmp_path, monkeypatch):
    """The tests poll when they choose to."""
    monkeypatch.setattr(blank_page, "POLL_SECONDS", 3600)
    path = Home(tmp_path).draft("treaty").path
    path.parent.mkdir()
    return path


async def send(you, *sent):
    for event in sent:
        you.app.post_message(event)
    await you.heard()


async def poll(you):
    you.screen._load_draft()
    await you.heard()


async def open_protocol(you, label):
    await you.strike("ctrl+o")
    at = next(at for at, each in enumerate(you.screen.options) if label in each)
    await you.strike(*["down"] * at, "enter")


@pytest.mark.parametrize("seed", [0, *map(soak, range(1, times_scale(8)))])
async def test_random_pastes_reloads_and_undos_keep_every_character(seed, tmp_path, file):
    rng = random.Random(seed)
    newline, mark = rng.choice(["\n", "\r\n"]), rng.choice([b"", b"\xef\xbb\xbf"])

    def some_text():
        return "".join(rng.choices(PIECES, k=rng.randint(1, 4)))

    def stored(text):
        return mark + text.replace("\n", newline).encode()

    history = ["# café \x1b[2J\n\tpass  \n"]
    file.write_bytes(stored(history[0]))
    async with player(tmp_path, start="treaty") as you:
        await you.strike("enter")
        editor = you.screen.editor
        for _ in range(25):
            text, action = history[-1], rng.choice(["paste", "paste", "cut", "outside", "undo"])
            start, end = sorted(rng.choices(range(len(text) + 1), k=2))
            editor.selection = Selection(*map(editor.document.get_location_from_index, (start, end)))
            if action == "paste":
                history.append(text[:start] + (pasted := some_text()) + text[end:])
                editor.history.checkpoint()
                await send(you, events.Paste(pasted.replace("\n", rng.choice(["\n", "\r\n", "\r"]))))
            elif action == "cut" and start < end:
                await you.strike("ctrl+c", "ctrl+v")
                history.append(text)
                editor.history.checkpoint()
            elif action == "outside":
                history.append(f"{some_text()}\n{text}")
                file.write_bytes(stored(history[-1]))
                inode = file.stat().st_ino
                await poll(you)
                assert file.stat().st_ino == inode
            elif action == "undo" and history[1:]:
                history.pop()
                await you.strike("ctrl+z")
            assert editor.text == history[-1]
            assert file.read_bytes() == stored(history[-1])
        await you.settled()
        assert not {"\x1b", "\u202e", "\udce9"} & set(you.shown())


async def test_a_file_is_written_only_for_the_players_own_changes(tmp_path, file):
    file.write_text("")
    async with player(tmp_path, start="treaty") as you:
        await you.strike("enter")
        assert you.screen.editor.text == ""
        with file.open("wb", buffering=0) as stream:
            stream.write(b"city, on start(): \n\tpass\n")
            await poll(you)
            stream.write(b"# second half\n")
        await poll(you)
        assert you.screen.editor.text == file.read_text() == "city, on start(): \n\tpass\n# second half\n"

        file.write_text("# theirs")
        await you.strike("ctrl+end", "x")
        assert you.says("Another program changed the draft at the same time")
        await open_protocol(you, "treaty.copy-1.txt")
        assert file.read_text() == "# theirs"

        await you.strike("ctrl+end", "!")
        file.write_text("# from an editor that missed the last key")
        await poll(you)
        await open_protocol(you, "treaty.copy-3.txt")
        assert file.read_text() == "# theirs!"

        you.app.post_message(events.Key("number_sign", "#"))
        you.app.post_message(events.Key("ctrl+q", None))
        await you.heard()
    assert file.read_text().startswith("## ")


@pytest.mark.soak
async def test_a_text_that_is_too_long_to_run_survives_loading_the_starter(tmp_path, file):
    file.write_text(long := "# a long comment\n" * 1500 + "# the end")
    async with player(tmp_path, start="treaty") as you:
        await you.strike("enter", "f2")
        assert you.says("at most 20,000 characters")
        await open_protocol(you, "The starter")
        assert file.read_text() == STARTER
        await open_protocol(you, "The copy")
        assert file.read_text() == long


@pytest.mark.soak
async def test_text_that_cannot_be_saved_becomes_a_copy(tmp_path, file):
    file.mkdir()
    async with player(tmp_path, start="treaty") as you:
        await you.strike("enter", "#")
        assert you.says("Your draft is not being saved")
        await you.strike("escape")
        assert you.screen.options[-1] == "Leave; your draft could not be saved"
    assert file.with_name("treaty.copy-1.txt").read_text() == f"#{STARTER}"


@pytest.mark.soak
async def test_keys_typed_during_a_search_reach_the_editor(tmp_path, file, monkeypatch):
    may_end, ruling = Event(), BlankPage.ruling
    monkeypatch.setattr(BlankPage, "ruling", lambda *given: may_end.wait(60) and ruling(*given))
    async with player(tmp_path, start="treaty") as you:
        await you.strike("enter")
        you.app.post_message(events.Key("f2", None))
        while not (you.says("Attacking") and you.screen._worker._job.announced):
            await you.pilot.pause()
        await you.pilot.press("q", "enter")
        may_end.set()
        await you.settled()
        assert isinstance(you.screen, PageScreen)
        assert file.read_text() == f"q\n{STARTER}"
        assert you.says("F3 shows it")


async def test_keys_change_only_what_they_are_meant_to(tmp_path, file):
    cases = [
        ("    total", ["left", "left", "tab"], "    tot al"),
        ("a\n  b", ["home", "tab"], "a\n    b"),
        ("    if disk", [":"], "    if disk:"),
        ("    if on_time", [":"], "    if on_time:"),
        ("    city, disk", [":"], "city, disk:"),
        ("    a b", ["left", "enter"], "    a \n    b"),
        ("\tif a:", ["enter", "b", "enter", *"else:"], "\tif a:\n\t\tb\n\telse:"),
        ("a\n\n\tb", ["ctrl+a", "tab"], "\ta\n\n\t\tb"),
        ("a\n\n\tb", ["ctrl+a", "tab", "ctrl+z"], "a\n\n\tb"),
    ]
    async with player(tmp_path, start="treaty") as you:
        await you.strike("enter")
        editor = you.screen.editor
        for text, keys, result in cases:
            editor.set_text(text)
            editor.action_far(1)
            await you.strike(*keys)
            assert editor.text == result

        # A terminal without bracketed paste.
        editor.set_text("")
        pasted, names = "a:\n  if b:\n\tc\nd", {"\n": "enter", "\t": "tab", " ": "space", ":": "colon"}
        keys = [events.Key(names.get(each, each), each) for each in pasted]
        for key in keys:
            key.time = keys[0].time
        await send(you, *keys)
        await you.settled()
        assert editor.text == pasted

        await you.strike("ctrl+@")
        assert you.says("ctrl+space does nothing here. Press esc for the menu, or F1 for help.")
        editor.set_text("city, on start():\n    if willing:\n\tsign()")
        await you.strike("f2")
        await you.settled()
        assert you.says("tabs and spaces are mixed here")


async def test_a_shrinking_editor_keeps_the_cursor_in_view_unless_it_was_scrolled_away(tmp_path, file):
    file.write_text("# first line\n" + "#\n" * 40 + "# last line")
    async with player(tmp_path, size=(80, 27), start="treaty") as you:
        await you.strike("enter", "ctrl+end")
        assert "# last line" in you.shown()
        await you.resize(80, 26)
        await you.settled()
        assert "# last line" in you.shown()

        you.screen.editor.scroll_home(animate=False, immediate=True)
        await you.resize(80, 25)
        await you.settled()
        assert "# first line" in you.shown()
