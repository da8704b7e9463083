"""Games saved by the first release keep their results.

Its archive was recorded with the code of that commit: a data folder of won, lost and unfinished
games, including two from the war room and one from a custom level, and their final states in `expected.json`.
"""

import io
import json
import os
import re
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from levels.certification.reference_play import follow
from levels.course.export import best_attempt
from levels.format import campaign
from levels.format.campaign import Chapter, LevelCollection
from levels.format.io.files import TextFile
from levels.format.load import load, loads
from levels.format.upgrade import archived_levels
from levels.game.move_rules import Refused
from levels.game.moves import Finish
from levels.game.opening import EARLIER, Replayed, open_session, replay, resume
from levels.game.session import LevelSession
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.war_room import replay_war_room, resume_war_room
from tests.quick_wins import quick_wins
from tests.released.first_release_helpers import EXPECTED, RELEASED
from tui.cli.commands.export import export_levels
from tui.cli.commands.replay import replay_files

pytestmark = pytest.mark.usefixtures("shared_answers")

LESSON = (
    "last-word", "the-order", "three-tents", "retreat-to-be-safe", "rule-forge", "count-the-notes",
    "the-fourth-general", "three-all", "columns-of-truth", "another-round",
)  # fmt: skip
"""The first release's lesson, all of which was won."""
OWN = RELEASED / "a-liar-by-chance.toml"


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Home:
    """The released home, its files as old as its cache says."""
    folder = tmp_path / "home"
    shutil.copytree(RELEASED / "home", folder)
    plays = json.loads((folder / "progress.json").read_text(encoding="utf-8"))["plays"]
    for name, play in plays.items():
        size, changed = play["stamp"]
        assert (folder / "transcripts" / name).stat().st_size == size
        os.utime(folder / "transcripts" / name, ns=(changed, changed))
    monkeypatch.setenv("STRATEGIKON_HOME", str(folder))
    return Home(folder)


def replayed(file: Path) -> Replayed:
    transcript = read_transcript(file)
    match transcript.header.level:
        case "war-room":
            return replay_war_room(transcript)
        case "a-liar-by-chance":
            return replay(transcript, load(OWN))
        case id:
            return replay(transcript, campaign.shipped().level(id))


@pytest.mark.replays(RELEASED / "home", RELEASED / "expected.json", OWN)
@pytest.mark.parametrize("name", EXPECTED)
def test_every_game_replays_to_the_same_result(name: str) -> None:
    found = replayed(RELEASED / "home" / "transcripts" / name)
    session = found.session
    assert (found.line, found.reason) == (0, "")
    assert EXPECTED[name] == {
        "status": session.status,
        "stars": found.stars,
        "stage": session.stage,
        "picks": list(session.run.picks),
        "drafts": {str(place): label for place, label in session.drafts.items()},
    }


def test_some_games_include_random_traitors_and_coins() -> None:
    for name in ("war-room-0001.jsonl", "a-liar-by-chance-0001.jsonl"):
        choices = replayed(RELEASED / "home" / "transcripts" / name).session.run.choices
        assert {"nature", "traitor:5"} <= {choice.owner for choice in choices}


def test_the_map_shows_wins_without_reading_transcripts(home: Home, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("levels.store.saved_games.read_transcript", lambda file: pytest.fail(f"read {file}"))
    progress = home.progress()
    assert {id: progress.stars(id) for id in LESSON} == dict.fromkeys(LESSON, 3)
    assert progress.won("a-liar-by-chance")
    assert home.settings == {"theme": "parchment", "ascii": False, "motion": False}
    assert home.warning == ""


def rewritten(text: str) -> str:
    """A level file with another first word in each of its texts, and in its bet."""
    keys = "title|source|idea|theorem|question|before|won|lost"
    text, count = re.subn(rf'^({keys}) = ("""\\?\n?|")\S+', r"\1 = \2Otherwise", text, flags=re.M)
    assert count > 5
    bet = re.compile(r"^(?:options|answer) = .*$", re.M)
    return bet.sub(lambda line: re.sub(r'"([^"]+)"', r'"Perhaps \1"', line[0]), text)


def changed_campaign(change: Callable[[str], str], *ids: str) -> LevelCollection:
    """The levels that these games were played on, each with a change."""
    files = (TextFile(f"{id}.toml", change(played_on(id).read_text(encoding="utf-8"))) for id in ids)
    return LevelCollection((Chapter(1, "Changed", "", "", tuple(files)),))


def played_on(id: str) -> Path:
    digest = read_transcript(RELEASED / "home" / "transcripts" / f"{id}-0001.jsonl").header.digest
    return Path(archived_levels.played_version(campaign.shipped().level(id), digest).file)


def test_wins_survive_edits_to_every_text(home: Home, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pack = changed_campaign(rewritten, *LESSON)
    for id in LESSON:
        before, now = load(played_on(id)), pack.level(id)
        assert now.digest != before.digest
        assert (now.title, now.text.won) != (before.title, before.text.won)
    monkeypatch.setattr(campaign, "shipped", lambda: pack)
    assert {id: replayed_stars(home, id) for id in LESSON} == dict.fromkeys(LESSON, 3)
    out, err = io.StringIO(), io.StringIO()
    handed_in = tmp_path / "mine.jsonl"
    assert export_levels(LESSON, str(handed_in), out=out, err=err) == 0, err.getvalue()
    assert replay_files([str(handed_in)], out=out, err=err) == 0, err.getvalue()
    assert out.getvalue().count("won, 3 of 3 stars") == len(LESSON)
    left = home.transcripts / "last-word-0004.jsonl"
    assert resume(left, pack.level("last-word"), home).stage == 1


def test_unfinished_games_resume(home: Home) -> None:
    session = resume(home.transcripts / "three-tents-0003.jsonl", campaign.shipped().level("three-tents"), home)
    assert session.feedback == EARLIER
    session.set(0, "attack")
    session.dispatch()
    assert session.status == "won"
    sandbox = resume_war_room(home.transcripts / "war-room-0002.jsonl", home)
    sandbox.play(Finish())
    assert sandbox.status == "over"


# A level whose moves change stays packaged as it was.


def two_nights(text: str) -> str:
    assert "general = 1\n\n[goal]" in text
    return text.replace("general = 1\n\n[goal]", "general = 1\nnights = 2\n\n[goal]")


@pytest.fixture
def fewer_nights(home: Home, monkeypatch: pytest.MonkeyPatch) -> LevelCollection:
    """A campaign in which three-tents has other moves.

    Of the home only the plays of this level are left.
    """
    for file in home.transcripts.iterdir():
        if not file.name.startswith("three-tents"):
            file.unlink()
    pack = changed_campaign(two_nights, "three-tents")
    monkeypatch.setattr(campaign, "shipped", lambda: pack)
    return pack


def test_games_on_an_old_version_replay_on_that_version(home: Home, fewer_nights: LevelCollection) -> None:
    level = fewer_nights.level("three-tents")
    assert replayed_stars(home, "three-tents") == 3
    lost = replay(read_transcript(home.transcripts / "three-tents-0002.jsonl"), level)
    # Five nights: on the new form the third could not have been played.
    assert (lost.whole, len(lost.session.run.picks)) == (True, 5)
    assert export_levels(["three-tents"], str(home.path / "mine"), out=io.StringIO(), err=io.StringIO()) == 0


def test_an_unfinished_game_resumes_on_its_old_version_with_a_notice(
    home: Home, fewer_nights: LevelCollection
) -> None:
    level, path = fewer_nights.level("three-tents"), home.transcripts / "three-tents-0003.jsonl"
    session = resume(path, level, home)
    assert session.feedback == EARLIER
    for order in ("retreat", "retreat", "attack"):
        assert session.status == "playing"
        session.set(0, order)
        session.dispatch()
    assert (session.status, session.feedback) == ("won", "")
    assert replay(read_transcript(path), level).stars == 3


def test_a_game_without_its_old_version_is_refused_but_keeps_its_stars(
    home: Home, fewer_nights: LevelCollection, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(archived_levels, "FOLDER", tmp_path / "nowhere")
    path = home.transcripts / "three-tents-0003.jsonl"
    with pytest.raises(Refused, match="The level has changed since this was played"):
        resume(path, fewer_nights.level("three-tents"), home)
    assert not replayed_stars(home, "three-tents")
    # The cache holds what the plays note of themselves: a later release may know the old form again.
    assert home.progress().stars("three-tents") == 3
    monkeypatch.undo()
    assert replayed_stars(home, "three-tents") == 3


def test_a_custom_level_keeps_its_games_when_a_text_changes(tmp_path: Path) -> None:
    home, text = Home(tmp_path), OWN.read_text(encoding="utf-8")
    session = open_session(loads(text), home=home)
    session.dispatch()
    (path,) = home.transcripts.iterdir()
    other = loads(text.replace("A liar by chance", "By chance"))
    assert resume(path, other, home).run.picks == session.run.picks
    harder = loads(text.replace("rounds = 2", "rounds = 1"))
    with pytest.raises(Refused, match="has changed"):
        resume(path, harder, home)


def test_every_old_version_loads_and_is_named_after_its_play_digest() -> None:
    for file in archived_levels.FOLDER.glob("*.*.toml"):
        level = load(file)
        assert file.name == archived_levels.file_name(level.id, level.play_digest)
        assert level.play_digest != campaign.shipped().level(level.id).play_digest


@quick_wins()
def test_every_old_version_can_still_be_won() -> None:
    for file in archived_levels.FOLDER.glob("*.*.toml"):
        session = LevelSession(load(file))
        follow(session)
        assert session.status == "won", file.name


def test_a_new_game_stores_the_play_digest_in_format_1(tmp_path: Path) -> None:
    level = campaign.shipped().level("the-order")
    home = Home(tmp_path)
    session = open_session(level, home=home)
    assert isinstance(session, LevelSession)
    session.dispatch() if session.step.position.obstacle is None else session.set(0, "attack")
    (path,) = home.transcripts.iterdir()
    header = json.loads(path.read_text(encoding="utf-8").splitlines()[0])
    assert (header["format"], header["digest"]) == (1, level.play_digest)


def replayed_stars(home: Home, id: str) -> int:
    best = best_attempt(campaign.shipped().level(id), home.plays())
    return best.stars if best else 0
