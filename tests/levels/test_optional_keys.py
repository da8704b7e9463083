"""The level keys `subtitle`, `recap`, `do`, `done`, `[board]`, `[repair]`, `why` and `carry`."""

import pytest
import tomli

from levels.certification.reference_play import follow
from levels.course.variants import variants
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.io.toml_source import source_of
from levels.format.io.toml_text import toml_text
from levels.format.load import level_in
from levels.game.session import LevelSession
from tests.earlier_levels import earlier_file
from tui.view.game_board import board_of
from tui.view.reports.certification import certify
from tui.view.results.ending import ending
from tui.view.results.review import review_of

pytestmark = pytest.mark.slow


def data_of(id):
    # Only an earlier version of the level about PBFT is a day, which can have a repair.
    source = earlier_file(id) if id == "change-of-view" else shipped().source(id)
    return tomli.loads(source.read_text(encoding="utf-8"))


def loaded(data):
    return level_in(source_of(toml_text(data).encode(), "mine.toml"))


def stage_of(id, number=0, **changes):
    data = data_of(id)
    stage = data.get("stage", [data])[number]
    keys = ("scenario", "player", "goal", "cast", "task", "reference")
    return {key: stage[key] for key in keys if key in stage} | changes


def level_with(*stages, **top):
    head = dict.fromkeys(("id", "title", "source", "idea", "theorem"), "mine")
    return loaded(
        {"format": 1, **head, **top, "text": {"before": "Go.", "won": "Done."}, "stage": list(stages)}
    )


def submit(game, *labels):
    for place, label in enumerate(labels):
        game.set(place, label)
    game.dispatch()


def findings(level):
    return [finding.message for finding in certify(level, plays=5).findings]


def panels(game):
    return {panel.id: panel for panel in board_of(game).panels}


def test_display_keys_are_shown_and_leave_the_play_digest_alone():
    stage = stage_of("seven-tents")
    worded = stage | {"goal": stage["goal"] | {"do": "Split them", "done": "They split"}}
    level = level_with(worded, subtitle="Quorums", recap="You split them", board={"panels": []})
    assert level.play_digest == level_with(stage).play_digest
    game = LevelSession(level)
    assert (board_of(game).header.subtitle, panels(game)["goal"].body.sentence) == ("Quorums", "Split them")
    follow(game)
    assert ending(game.step).headline == game.debrief.headline == "They split."
    assert (ending(game.step).title, ending(game.step).paragraphs[0]) == ("Victory", "Quorums. Done.")
    lost = LevelSession(level)
    while lost.status == "playing":
        lost.dispatch()
    assert "They split." not in (ending(lost.step).headline, lost.debrief.headline)


def test_board_hides_optional_panels_and_reveals_others_later():
    stage = stage_of("seven-tents")
    game = LevelSession(level_with(stage, stage, board={"panels": ["field"], "from_stage": {"votes": 2}}))
    assert {"field", "messages", "outcome", "dispatches"} <= panels(game).keys()
    assert not {"votes", "chronicle", "timeline"} & panels(game).keys()
    follow(game)
    assert "votes" in panels(game)
    assert review_of(game.debrief).trace


def test_check_lists_the_panels_after_a_typo():
    (message,) = findings(level_with(stage_of("last-word"), board={"panels": ["log"]}))
    assert message.startswith("there is no panel “log”; use chronicle")


@pytest.mark.parametrize(
    ("id", "change", "after"),
    [
        ("seven-tents", {"depth": 2}, "L1, L2, L3, L4 and L5 attack."),
        ("instant", {"generals": 6, "default": "retreat"}, "L1, L2, L3, L4 and L5 attack."),
        ("secure", {"fresh": True}, "L1, L2 and L3 attack."),
        ("last-word", {"captures": 0}, "1 of your moves can no longer be made"),
    ],
)
def test_a_repair_defeats_the_same_attack(id, change, after):
    game = LevelSession(level_with(stage_of(id, repair={"scenario": change, "says": "Better."})))
    follow(game)
    assert after in game.debrief.repaired[2]


@pytest.mark.parametrize(
    "id",
    [
        "retreat-to-be-safe",
        "secure",
        "instant",
        "dominoes",
        "echo-ready",
        "change-of-view",
    ],
)
def test_a_repair_that_changes_nothing_repeats_the_outcome(id):
    game = LevelSession(level_with(stage_of(id, repair={"scenario": {}, "says": "The same."})))
    follow(game)
    assert game.step.position.repaired.after == game.step.position.repaired.before


def test_a_repair_reports_agreement_if_the_goal_is_not_a_property():
    game = LevelSession(
        level_with(stage_of("duelling-proposers", 1, repair={"scenario": {}, "says": "The same."}))
    )
    follow(game)
    assert game.step.position.repaired.before == "A1, A2 and A3 accepted RETREAT at 4"


def test_a_repair_repeats_the_steps_of_a_scheduler():
    stage = {
        "scenario": stage_of("duelling-proposers", 1)["scenario"],
        "player": {"role": "scheduler"},
        "goal": {"keep": "agreement"},
        "repair": {"scenario": {}, "says": "The same."},
    }
    game = LevelSession(level_with(stage))
    for _ in range(8):
        submit(game, game.batch[0].options[-1].label)
    while game.status == "playing":
        submit(game, game.batch[0].option(None).label)
    assert game.step.position.repaired.after == game.step.position.repaired.before


def test_variants_rename_generals_in_the_new_texts():
    stage = stage_of("seven-tents", repair={"scenario": {"depth": 2}, "says": "Watch L6"})
    stage["goal"] |= {"do": "Watch L6", "done": "Watch L6"}
    found = variants(level_with(stage, recap="Watch L6", subtitle="Watch L6"))
    assert len(found) == 6
    for level in found:
        (own,) = level.stages
        texts = {level.recap, level.subtitle, own.goal.do, own.goal.done, own.repair.says}
        assert texts == {f"Watch L{max(own.player.seats)}"}


WHY = {"kind": "dawn", "general": 1, "why": "votes"}


@pytest.mark.parametrize(("mistakes", "stars"), [((), 3), (("retreat",), 2)])
def test_a_safe_decision_is_followed_by_the_count(mistakes, stars):
    level = level_with(stage_of("hold-the-line", task=WHY, reference={"picks": ["attack", "3"]}))
    assert findings(level) == []
    game = LevelSession(level)
    for decision in (*mistakes, "attack"):
        submit(game, decision)
    assert board_of(game).status == "How many of your 4 votes are for ATTACK?"
    assert [row.options for row in board_of(game).scene.choices().values()] == [("1", "2", "3", "4")]
    submit(game, "4")
    assert game.feedback.startswith("Fewer than 4 ")
    submit(game, "3")
    assert sum(star.earned for star in game.stars) == stars


ARMY = {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack"}
KNOB = {"title": "generals", "sets": "generals", "from": 3, "to": 5}
BUILD = {
    "scenario": ARMY,
    "player": {"role": "architect"},
    "goal": {"make": "plan"},
    "task": {"kind": "plan", "enemy": {"traitors": 1}, "knob": [KNOB]},
    "reference": {"picks": ["4"]},
}
BREAK = {
    "carry": True,
    "scenario": ARMY | {"traitors": [3]},
    "player": {"role": "traitor", "seats": [3]},
    "goal": {"break": "agreement", "expect": "impossible"},
    "claim": {"asks": "sure-votes", "inside": 1},
    "reference": {"claim": "impossible", "number": 2},
}


@pytest.mark.parametrize("generals", [4, 5])
def test_the_next_stage_is_played_in_the_submitted_army(generals):
    level, moves = level_with(BUILD, BREAK), []
    assert level.play_digest != level_with(BUILD, BREAK | {"carry": False}).play_digest
    game = LevelSession(level, record=moves.append)
    submit(game, str(generals))
    game.move({"move": "next"})
    assert len(game.batch) == generals - 2
    game.claim()
    game.argue(generals - 2)
    assert game.debrief.won
    again = LevelSession(level)
    for move in moves:
        again.move(move)
    assert again.status == "won"


def test_check_tries_every_plan_that_can_be_carried():
    assert findings(level_with(BUILD, BREAK)) == []
    fifth = {"scenario": ARMY | {"generals": 5, "traitors": [4]}, "player": {"role": "traitor", "seats": [4]}}
    found = findings(level_with(BUILD, BREAK | fifth))
    assert any(text.startswith("a player can submit generals = 4. Stage 2 cannot be played") for text in found)


@pytest.mark.parametrize(
    ("id", "changes", "top", "message"),
    [
        ("last-word", {"carry": True}, {}, "needs a previous stage"),
        ("last-word", {}, {"board": {"from_stage": {"worlds": 2}}}, "there is no stage 2"),
        ("three-tents", {"task": WHY}, {}, "“why” needs the goal"),
        (
            "retreat-to-be-safe",
            {"repair": {"scenario": {"generals": 2, "depth": 0}, "says": "x"}},
            {},
            "general",
        ),
        ("hold-the-line", {"repair": {"scenario": {}, "says": "x"}}, {}, "“repair” needs"),
    ],
)
def test_a_misplaced_key_is_explained(id, changes, top, message):
    with pytest.raises(LevelErrors, match=message):
        level_with(stage_of(id, **changes), **top)
