"""The file of a blank page, which other programs and other games write too."""

import os
import random

import pytest

from levels.store.drafts import DraftFile
from tests.soak import scaled

pytestmark = pytest.mark.slow

FILES = [
    b"a \n\tb\n\n",
    b"a\r\n\tb  \r\n",
    b"a\rb",
    b"\xef\xbb\xbfa\r\n",
    b"# caf\xe9\nb\n",
    b"# cafe\nb\x00\x1b[0m\n",
    "# e\u0301 👩\u200d💻\u00a0\n".encode(),
    b"\xff\xfe" + "é\r\nb".encode("utf-16-le"),
]


@pytest.fixture
def warnings():
    return []


@pytest.fixture
def draft(tmp_path, warnings):
    return DraftFile(tmp_path / "road.txt", warnings.append)


@pytest.mark.parametrize("content", FILES)
def test_an_edit_changes_no_other_byte(draft, content):
    draft.path.write_bytes(content)
    text = draft.changed()
    draft.save(f"{text}x")
    assert draft.path.read_bytes().replace(b"\0", b"") == content.replace(b"\0", b"") + b"x"
    draft.save(text)
    assert (draft.path.read_bytes(), draft.copies()) == (content, {})


@pytest.mark.parametrize("content", [b"a\r\nb\nc", b"a\x0c\n", b"\xff\xfea\x00b"])
def test_a_file_that_cannot_be_written_back_exactly_is_copied_first(draft, content):
    draft.path.write_bytes(content)
    draft.save(draft.changed())
    assert (draft.path.read_bytes(), draft.copies()) == (content, {})
    draft.save("edited")
    assert draft.path.with_name("road.copy-1.txt").read_bytes() == content
    assert "road.copy-1.txt" in draft.note


def test_a_huge_file_is_left_alone_until_the_player_types(draft, warnings):
    draft.path.write_bytes(huge := b"#" * (2**20 + 1))
    assert draft.changed() is None
    assert draft.path.read_bytes() == huge
    assert "too large" in warnings[0]
    draft.save("typed")
    assert {each.read_bytes() for each in draft.path.parent.iterdir()} == {huge, b"typed"}


def test_a_save_that_fails_says_so_and_can_be_repeated(draft):
    draft.path.mkdir()
    draft.save("typed")
    assert "is a folder" in draft.problem
    draft.path.rmdir()
    draft.save("typed")
    assert (draft.problem, draft.path.read_text()) == ("", "typed")


@pytest.mark.parametrize("link", [os.link, os.symlink])
def test_a_linked_draft_stays_linked(draft, link):
    (own := draft.path.with_name("own.txt")).write_text("mine")
    link(own, draft.path)
    draft.save(f"{draft.changed()}!")
    assert (draft.changed(), own.read_text(), draft.copies()) == (None, "mine!", {})


@pytest.mark.skipif(os.name == "nt", reason="Windows does not replace a file that is open")
@pytest.mark.parametrize("seed", range(scaled(60)))
def test_no_word_is_lost_between_two_games_and_an_editor(tmp_path, seed):
    """Everybody only adds words. The editor saves by renaming, or in place and in two parts."""
    rng, path = random.Random(seed), tmp_path / "road.txt"
    games = {DraftFile(path, pytest.fail): "" for _ in range(2)}
    words, stream = [], None

    def word():
        words.append(f"w{len(words)}.")
        return words[-1] + rng.choice([" ", "\n", " \n\t", "\n\n"])

    def poll(game):
        before = path.exists() and (path.read_bytes(), path.stat().st_ino)
        if (text := game.changed()) is not None:
            games[game] = text
        assert before == (path.exists() and (path.read_bytes(), path.stat().st_ino))

    for _ in range(30):
        game, action = rng.choice(list(games)), rng.choice(["type", "type", "poll", "poll", "edit"])
        if action == "type":
            games[game] += word()
            game.save(games[game])
            assert path.read_text() == games[game]
        elif action == "poll":
            poll(game)
        elif stream:
            stream.write(word().encode())
            stream = stream.close()
        else:
            content = (path.read_bytes() if path.exists() else b"") + word().encode()
            if rng.random() < 0.5:
                (tmp_path / "new").write_bytes(content)
                os.replace(tmp_path / "new", path)
            else:
                stream = path.open("wb", buffering=0)
                stream.write(content)
    if stream:
        stream.close()
    for game in games:
        poll(game)
    saved = " ".join((path.read_text(), *game.copies().values()))
    assert set(saved.split()) == set(words)


@pytest.mark.parametrize("content", [b"\xfe\xff" + "é\nb".encode("utf-16-be"), "é\nb".encode("cp1252")])
def test_a_file_whose_encoding_has_to_change_loses_no_character(draft, content):
    draft.path.write_bytes(content)
    draft.save(f"{draft.changed()}→")
    assert DraftFile(draft.path, print).changed() == "é\nb→"
