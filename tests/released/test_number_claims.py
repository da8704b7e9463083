"""A program can answer a campaign claim with a number, as in release 7db26e8c. A saved game cannot."""

import json
import re
from dataclasses import replace
from pathlib import Path

import pytest

from levels.classroom.grading.grader import Grader
from levels.classroom.grading.homework import homework_of
from levels.classroom.grading.submissions import Submission
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.player_data.home import Home
from levels.player_data.transcript import Header, read_transcript
from levels.session import moves
from levels.session.level_session import LevelSession
from levels.session.move_rules import Refused
from levels.session.opening import open_match, replay
from levels.session.play import play, play_record, start
from tests.levels.stages import at_stage
from tests.soak import soak_except

CLAIMS = {
    "all-the-kings": (4, "won"),
    "another-round": (5, "won"),
    "broken-wax": (1, "won"),
    "chain-of-worlds": (3, "won"),
    "change-of-view": (2, "won"),
    "crashed-or-slow": (0, "between"),
    "dead-mans-order": (1, "between"),
    "dominoes": (1, "won"),
    "echo-ready": (2, "won"),
    "seven-tents": (4, "won"),
    "shared-seals": (1, "won"),
    "the-fourth-general": (2, "won"),
    "three-all": (4, "between"),
}
"""Level -> the right number in 7db26e8c, and the status after it."""

FOURTH = "the-fourth-general"
NOT_CLAIMED = "You have not claimed anything"


def test_the_table_has_every_number_claim_of_the_release():
    games = Path(__file__).with_name("data-7db26e8c").glob("games/*.jsonl")
    found = {
        game.stem.removesuffix("-0001"): int(number)
        for game in games
        for number in re.findall(r'"argue","number":(\d+)', game.read_text("utf-8"))
    }
    assert found == {id: number for id, (number, _) in CLAIMS.items()}


@pytest.mark.parametrize("id", soak_except(list(CLAIMS), FOURTH, "another-round", "three-all", "broken-wax"))
def test_the_right_number_wins_what_it_used_to(id):
    number, status = CLAIMS[id]
    stage = next(at for at, each in enumerate(shipped().level(id).stages, 1) if each.reference.claim)
    claimed = play(at_stage(id, stage).step.position, moves.Claim()).position
    assert play(claimed, moves.Argue(number + 1)).position.status == "playing"
    after = play(claimed, moves.Argue(number)).position
    assert after.status == status
    assert [star.earned for star in after.stars] == ([True] * 3 if status == "won" else [])
    if status == "between":
        assert play(after, moves.NextStage()).position.stage == stage


class Counting(LevelSession):
    """A program's subclass."""

    numbers = 0

    def argue(self, number):
        self.numbers += 1
        super().argue(number)


@pytest.mark.parametrize("kind", [LevelSession, Counting])
def test_a_session_can_try_again_after_a_wrong_number(kind):
    records = []
    session = kind(shipped().level(FOURTH), record=records.append)
    session.claim()
    session.argue(3)
    assert (session.status, session.wrong_numbers, session.feedback) == ("playing", 1, "Not 3. Count again.")
    session.claim()
    session.play(moves.Argue(2))
    assert (session.status, getattr(session, "numbers", 2)) == ("won", 2)
    again = LevelSession(session.level)
    for record in records:
        again.move(record)
    assert again.stars == session.stars


@pytest.mark.parametrize("seed", [0, 7])
@pytest.mark.parametrize("id", [FOURTH, "another-round"])
def test_the_saved_game_has_the_played_proof_instead_of_the_number(id, seed, tmp_path):
    level = shipped().level(id)
    session = open_match(level, seed=seed, home=Home(tmp_path))
    session.claim()
    session.argue(CLAIMS[id][0])
    (file,) = tmp_path.glob("transcripts/*.jsonl")
    transcript = read_transcript(file)
    names = [move["move"] for move in transcript.moves]
    assert ("argue" in names, names.count("claim"), names.count("end")) == (False, 1, 1)
    replayed = replay(transcript, level)
    assert (replayed.won, replayed.stars, replayed.reason) == (True, 3, "")


def test_a_number_after_a_false_claim_changes_nothing():
    session = LevelSession(shipped().level("retreat-to-be-safe"))
    session.claim()
    refuted = session.step.position
    step = session.play(moves.Argue(1))
    assert (step.position, step.record, session.false_claims) == (refuted, None, 1)


def test_a_number_needs_a_claim_and_a_claim_is_made_once():
    position = start(shipped().level(FOURTH))
    with pytest.raises(Refused, match=NOT_CLAIMED):
        play(position, moves.Argue(2))
    claimed = play(position, moves.Claim()).position
    with pytest.raises(Refused, match="You have made your claim"):
        play(claimed, moves.Claim())
    with pytest.raises(Refused, match="from 0 to"):
        play(claimed, moves.Argue(-1))
    with pytest.raises(Refused, match=NOT_CLAIMED):
        play(play(claimed, moves.Argue(2)).position, moves.Argue(2))


def test_a_lecturers_own_version_of_a_level_takes_no_number():
    (file,) = Path(__file__).parents[2].glob(f"levels/campaign/*/{FOURTH}.toml")
    own = loads(file.read_text("utf-8").replace('order = "attack"', 'order = "retreat"'))
    with pytest.raises(Refused, match=NOT_CLAIMED):
        play(play(start(own), moves.Claim()).position, moves.Argue(2))


@pytest.mark.parametrize("id", [FOURTH, "retreat-to-be-safe"])
def test_a_saved_number_is_refused(id):
    record = moves.Argue(2).record
    assert moves.from_record(record) == moves.Argue(2) != replace(moves.from_record(record), number=3)
    session = LevelSession(shipped().level(id))
    session.claim()
    with pytest.raises(Refused, match=NOT_CLAIMED):
        play_record(session.step.position, record)
    with pytest.raises(Refused, match=NOT_CLAIMED):
        session.move(record)


def test_a_submission_earns_nothing_with_a_number(tmp_path):
    pack = f'format = 1\nid = "week"\ntitle = "Week"\norder = ["{FOURTH}"]\n'
    (tmp_path / "pack.toml").write_text(pack, encoding="utf-8")
    homework = homework_of(tmp_path)
    header = Header(FOURTH, homework.level(FOURTH).play_digest, 0, "ada", pack="week").line()
    lines = [moves.Claim().record, moves.Argue(2).record, {"move": "end", "won": True, "stars": 3}]
    text = header + "".join(f"{json.dumps(line)}\n" for line in lines)
    (attempt,) = Grader(homework).grade(Submission("ada.jsonl", text.encode())).attempts
    assert (attempt.verdict, attempt.solved, attempt.stars) == ("edited", False, 0)
    assert attempt.reason == "line 3: you have not claimed anything"
