"""Removing a prediction or rewording a text costs players and students nothing.

Release 7db26e8c recorded `predictions/`: wins in which predictions were answered or skipped, Ada's
wins of her variants, and a checksum of each level's variants.
"""

import hashlib
import json

import pytest

from levels.course.assignment import assigned_level, assignment_of
from levels.course.assignment_folder import as_assigned
from levels.course.grading.homework import homework_of
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.assigned_variants import ByKey
from levels.course.grading.replaying.grader import Grader
from levels.course.pack import digest_of, open_pack
from levels.course.variants import variants
from levels.format import campaign
from levels.format.campaign import Chapter, LevelCollection, shipped
from levels.format.io.files import TextFile
from levels.format.io.toml_text import toml_text
from levels.format.upgrade.archived_levels import FOLDER, played_version, released_versions
from levels.game.opening import replay, resume
from levels.store.home import Home
from levels.store.transcript import read_transcripts
from tests.released.data import DATA
from tests.released.versions import released_level

RECORDED = DATA["7db26e8c"] / "predictions"
GAMES = {game.header.level: game for game in read_transcripts(RECORDED / "campaign.jsonl")}
ADA = {game.header.level: game for game in read_transcripts(RECORDED / "ada.jsonl")}
VARIANTS = {
    id: rest for id, *rest in map(str.split, (RECORDED / "variants.tsv").read_text("utf-8").splitlines())
}
KEY = b"course key"

pytestmark = pytest.mark.replays(RECORDED)


def week(folder, ids):
    """A pack that names campaign levels, so that an update changes it."""
    (folder / "pack.toml").write_text(
        toml_text({"format": 1, "id": "week", "title": "W", "order": ids}), "utf-8"
    )
    return folder


def moves_changed(id):
    """Whether a level's file from this release, the first with [score], is kept as an earlier version."""
    return any("[score]" in file.read_text("utf-8") for file in FOLDER.glob(f"{id}.*.toml"))


def reword(monkeypatch, ids):
    """Update the campaign: no predictions, and a text that rules out variants."""
    files = []
    for level in map(shipped().level, ids):
        data = {key: value for key, value in level.data.items() if key != "predict"}
        data["text"] = {**data["text"], "before": "Look at the first tent."}
        files.append(TextFile(f"{level.id}.toml", toml_text(data)))
    updated = LevelCollection((Chapter(1, "Updated", "", "", tuple(files)),))
    assert all(len(variants(level)) == 1 for level in updated.levels)
    monkeypatch.setattr(campaign, "shipped", lambda: updated)


@pytest.mark.parametrize("id", GAMES)
def test_a_game_replays_and_resumes_with_the_same_stars(id, tmp_path):
    game, level = GAMES[id], shipped().level(id)
    *moves, end = game.moves
    found = replay(game, level)
    assert (found.reason, found.won, found.stars) == ("", True, end["stars"])

    asked = next(at for at, move in enumerate(moves) if move["move"] in ("predict", "skip"))
    file = tmp_path / "transcripts" / f"{id}-0001.jsonl"
    file.parent.mkdir()
    file.write_text(game.header.line() + "".join(f"{json.dumps(move)}\n" for move in moves[:asked]), "utf-8")
    session = resume(file, level, Home(tmp_path))
    assert ("old version" in session.feedback) == moves_changed(id)
    for move in moves[asked:]:
        session.move(move)
    progress = Home(tmp_path).progress()
    assert (progress.stars(id), progress.small_star(id)) == (end["stars"], end.get("predicted", False))


@pytest.mark.parametrize("reworded", [False, True])
def test_a_submission_gets_the_same_marks(reworded, tmp_path, monkeypatch):
    if reworded:
        reword(monkeypatch, ADA)
    homework = homework_of(week(tmp_path, list(ADA)))
    submission = Submission("ada.jsonl", (RECORDED / "ada.jsonl").read_bytes())
    attempts = Grader(homework, given=ByKey(homework, KEY)).grade(submission).attempts
    assert [(each.verdict, each.stars, each.bet) for each in attempts] == [
        ("ok", game.moves[-1]["stars"], right)
        for game, right in zip(ADA.values(), (True, None, False), strict=True)
    ]
    others = Grader(homework, given=ByKey(homework, b"another key")).grade(submission).attempts
    assert "other-student" in {each.verdict for each in others}


@pytest.mark.parametrize("id", VARIANTS)
def test_a_released_level_has_the_same_variants(id):
    digest, checksum = VARIANTS[id]
    current = shipped().level(id)
    version = next(each for each in released_versions(current) if each.play_digest == digest)
    assert played_version(current, digest).play_digest == digest
    digests = " ".join(sorted(each.play_digest for each in variants(version)))
    assert hashlib.sha256(digests.encode()).hexdigest()[:16] == checksum


@pytest.mark.parametrize("id", ["twenty-five-notes", "the-order"])
def test_a_late_student_gets_the_variant_from_before_a_rewording(id, tmp_path, monkeypatch):
    pack, students = open_pack(week(tmp_path, [id])), ("ada", "bob", "cleo", "dan", "eve")
    pack._loaded[id] = released_level(id, "7db26e8c")
    pack.digest = digest_of(pack.id, pack.levels)
    (tmp_path / "out").mkdir()
    for student in students[:-1]:
        (tmp_path / f"out/{student}.assignment").write_bytes(assignment_of(pack, KEY, student))
    before = [assigned_level(pack, id, KEY, student).play_digest for student in students]
    assert len(set(before)) > 1
    reword(monkeypatch, [id])
    kept = as_assigned(open_pack(tmp_path), tmp_path / "out", KEY)
    assert [assigned_level(kept, id, KEY, student).play_digest for student in students] == before
