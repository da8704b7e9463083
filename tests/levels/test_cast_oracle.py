"""The oracle in the cast: as traitor, city, scheduler or general, and as the player's opponent or ally."""

from pathlib import Path
from typing import Any

import pytest

import engine.oracle.agent
from engine.oracle.agent import Oracle
from engine.oracle.ask import ask
from engine.oracle.question import Answer, Question, SearchLimits
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.game.moves import AskVerdict, Dispatch, Finish, NextStage, Restart, from_record
from levels.game.session import LevelSession
from levels.stage.agents import MAX_AGENT_STATES, agents
from levels.stage.playable import PlayableStage
from levels.stage.turns import Stopped
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.war_room import Sandbox, Setting, open_war_room
from levels.war_room.opening import replay_war_room, resume_war_room
from levels.war_room.setting import controllers_by_owner
from tests.levels.cast_oracle_helpers import BESIDE, EVENINGS
from tests.levels.samples import TWO_ROUNDS
from tests.sessions import previewed
from tui.cli.commands.simulate import simulate

ARMY = """\
[scenario]
protocol = "oral-messages"
generals = {n}
depth = {m}
order = "{order}"
traitors = {traitors}
[cast.traitor]
agent = "oracle"
"""

LETTERS = """\
[scenario]
protocol = "acknowledgements"
depth = 4
order = "attack"
captures = 1
[cast.network]
agent = "oracle"
"""

FLOOD = """\
[scenario]
protocol = "flood-set"
generals = 3
faults = 1
rounds = {rounds}
inputs = ["retreat", "attack", "attack"]
crashes = 1
[cast.scheduler]
agent = "oracle"
"""

QUEUE = """\
[scenario]
protocol = "lamport-mutex"
generals = 2
fifo = {fifo}
[cast.scheduler]
agent = "oracle"
"""

PREVIEW = "\n[board]\npreview = true\n"


BETWEEN = (
    BESIDE.format(mine="1, 6", his=3)
    .replace("traitors = [0, 6]", "traitors = [1, 3, 6]")
    .replace("par = 3\n", "")
)
"""A fellow speaks between two seats of the player."""


def simulated(folder: Path, text: str) -> Any:
    file = folder / "a.toml"
    file.write_text(text, encoding="utf-8")
    return simulate(file)


def broken(record: Any) -> set[str]:
    return {name for name, verdict in record["properties"].items() if not verdict["holds"]}


# Without a player.


@pytest.mark.parametrize(
    ("n", "m", "order", "traitors", "lies", "name"),
    [
        (7, 1, "attack", [0, 6], 3, "agreement"),
        (7, 1, "retreat", [0, 6], 4, "agreement"),
        (6, 2, "attack", [4, 5], 6, "validity"),
        (3, 1, "attack", [2], 1, "validity"),
        (7, 1, "attack", [5, 6], 0, ""),
        (4, 1, "attack", [0], 0, ""),
    ],
)
def test_traitors_reach_par_and_stay_honest_if_they_cannot_win(
    n: int, m: int, order: str, traitors: list[int], lies: int, name: str, tmp_path: Path
) -> None:
    record = simulated(tmp_path, ARMY.format(n=n, m=m, order=order, traitors=traitors))
    assert record["spent"] == {"lies": lies}
    assert broken(record) >= ({name} if name else set())
    assert bool(broken(record)) == bool(name)


def test_about_selects_the_property_to_break(tmp_path: Path) -> None:
    text = ARMY.format(n=6, m=2, order="attack", traitors=[4, 5])
    free = simulated(tmp_path, text)
    aimed = simulated(tmp_path, text + 'about = "validity"\n')
    other = simulated(tmp_path, text + 'about = "agreement"\n')
    assert "validity" in broken(aimed)
    assert "agreement" in broken(other)
    assert free["spent"] == other["spent"]
    assert aimed["spent"]["lies"] <= other["spent"]["lies"]


@pytest.mark.parametrize(
    ("more", "complaint"),
    [
        ('about = "speed"\n', "about"),
        ('about = "progress"\n', "oral-messages promises agreement, validity"),
        ('about = ""\n', "“about” is empty; oral-messages promises agreement, validity"),
    ],
)
def test_an_unknown_property_cannot_be_targeted(tmp_path: Path, more: str, complaint: str) -> None:
    with pytest.raises(LevelErrors, match=complaint):
        simulated(tmp_path, ARMY.format(n=4, m=1, order="attack", traitors=[3]) + more)


def test_only_an_oracle_can_have_a_target(tmp_path: Path) -> None:
    text = ARMY.format(n=4, m=1, order="attack", traitors=[3]).replace("oracle", "flip")
    with pytest.raises(LevelErrors, match='“about” is for agent = "oracle", not for flip'):
        simulated(tmp_path, text + 'about = "validity"\n')


def test_nature_cannot_be_an_oracle(tmp_path: Path) -> None:
    text = '[scenario]\nprotocol = "ben-or"\ngenerals = 3\nfaults = 1\ncoin = "fair"\n'
    text += 'inputs = ["attack", "attack", "retreat"]\n[cast.nature]\nagent = "oracle"\n'
    with pytest.raises(LevelErrors, match="the agent of “nature” must be loyal, script or seeded"):
        simulated(tmp_path, text)


def test_the_city_takes_the_one_letter_that_matters(tmp_path: Path) -> None:
    record = simulated(tmp_path, LETTERS)
    assert record["messages"]["captured"] == 1
    assert broken(record) == {"agreement"}


@pytest.mark.parametrize(("rounds", "crashes"), [(1, 1), (2, 0)])
def test_the_scheduler_crashes_a_process_if_that_breaks_agreement(
    rounds: int, crashes: int, tmp_path: Path
) -> None:
    record = simulated(tmp_path, FLOOD.format(rounds=rounds))
    assert record["spent"].get("crashes", 0) == crashes
    assert ("agreement" in broken(record)) == bool(crashes)


@pytest.mark.parametrize(("fifo", "harm"), [("false", True), ("true", False)])
def test_the_scheduler_reorders_messages(fifo: str, harm: bool, tmp_path: Path) -> None:
    record = simulated(tmp_path, QUEUE.format(fifo=fifo))
    assert ("mutual-exclusion" in broken(record)) == harm


def test_two_traitors_share_an_oracle_and_a_third_follows_its_script() -> None:
    level = loads(BESIDE.format(mine=6, his=0), "beside.toml")
    entry = level.stages[0].cast["traitor:0"]
    flip = entry.model_copy(update={"agent": "flip"})
    found = agents({"traitor": entry, "traitor:5": flip}, traitors=(0, 5, 6), taken=("traitor:6",))
    one = found["traitor:0"]
    assert isinstance(one, Oracle)
    assert set(found) == {"traitor:0", "traitor:5"}
    assert one.owners == {"traitor:0"}
    assert one.limits == SearchLimits(MAX_AGENT_STATES)
    assert set(one.cast) == {"traitor:5"}
    both = agents({"traitor": entry}, traitors=(0, 6))
    assert both["traitor:0"] is both["traitor:6"]


# Beside the player.


def test_an_ally_finishes_the_players_attack() -> None:
    """The commander's two false orders and one false note: three lies, which is par for both together."""
    spent = {}
    for told in range(7):
        session = LevelSession(loads(BESIDE.format(mine=0, his=6), "beside.toml"))
        for place in range(told):
            session.set(place, "retreat")
        session.dispatch()
        assert session.run.over
        if session.status == "won":
            spent[told] = session.run.spent()["lies"]
    assert spent
    assert min(spent.values()) == 3
    assert 0 not in spent


def test_an_ally_who_cannot_win_alone_stays_honest() -> None:
    session = LevelSession(loads(BESIDE.format(mine=6, his=0), "beside.toml"))
    assert session.turns.uses_oracle
    solution = session.solution_of(0)
    assert solution.verdict in ("impossible", "unknown")
    session.dispatch()
    assert session.status == "lost"
    assert session.run.spent() == {"lies": 0}


def test_an_oracle_targets_the_property_in_the_players_goal() -> None:
    playing = PlayableStage(loads(BESIDE.format(mine=6, his=0), "beside.toml").stages[0])
    fellow = playing.cast["traitor:0"]
    assert isinstance(fellow, Oracle)
    assert fellow.about == ("agreement",)
    said = BESIDE.format(mine=6, his=0).replace('agent = "oracle"', 'agent = "oracle"\nabout = "validity"')
    aimed = PlayableStage(loads(said, "beside.toml").stages[0]).cast["traitor:0"]
    assert isinstance(aimed, Oracle)
    assert aimed.about == ("validity",)


def test_precomputing_uses_the_same_state_limit_as_replay(monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise a game that searched for longer could end differently on replay."""
    states = []

    def noted(question: Question, limits: SearchLimits) -> Answer:
        states.append(limits.states)
        return ask(question, limits)

    monkeypatch.setattr(engine.oracle.agent, "ask", noted)
    session = LevelSession(loads(BESIDE.format(mine=0, his=6), "beside.toml"))
    session.set(0, "retreat")
    session.compute_step(Dispatch(), SearchLimits(10**9))
    assert states
    foreseen = set(states)
    states.clear()
    session.set(1, "retreat")
    session.dispatch()
    assert foreseen == set(states) == {MAX_AGENT_STATES}


def test_previews_do_not_reveal_the_oracles_moves() -> None:
    session = LevelSession(loads(BESIDE.format(mine=0, his=6) + PREVIEW, "beside.toml"))
    for place in range(3):
        session.set(place, "retreat")
    seen = previewed(session).preview
    assert seen is not None
    spoken = [c for c, pick in zip(seen.choices, seen.picks, strict=True) if c.owner == "traitor:6"]
    assert spoken
    assert all(
        pick == choice.honest
        for choice, pick in zip(seen.choices, seen.picks, strict=True)
        if choice.owner == "traitor:6"
    )


# In the war room.

OM: dict[str, Any] = {
    "protocol": "oral-messages",
    "generals": 3,
    "depth": 1,
    "order": "attack",
    "traitors": [2],
}
ACKS: dict[str, Any] = {"protocol": "acknowledgements", "depth": 4, "order": "attack", "captures": 1}
FLOODED: dict[str, Any] = {
    "protocol": "flood-set", "generals": 3, "faults": 1, "rounds": 1,
    "inputs": ["retreat", "attack", "attack"], "crashes": 1,
}  # fmt: skip
LAMPORT: dict[str, Any] = {"protocol": "lamport-mutex", "generals": 2}
BEN_OR: dict[str, Any] = {
    "protocol": "ben-or", "generals": 3, "faults": 1, "inputs": ["attack", "attack", "retreat"],
}  # fmt: skip

PARTS: dict[str, tuple[dict[str, Any], dict[str, Any], str]] = {
    "traitor": (OM, {"traitor:2": "oracle", "general:1": "you"}, "validity"),
    "general": (OM, {"traitor:2": "you", "general:1": "oracle"}, ""),
    "general and traitor": (OM, {"traitor:2": "oracle", "general:1": "oracle", "network": "you"}, ""),
    "city": (ACKS, {"network": "oracle", "general:1": "you"}, "agreement"),
    "scheduler of crashes": (FLOODED, {"scheduler": "oracle", "general:1": "you"}, "agreement"),
    "scheduler of letters": (LAMPORT, {"scheduler": "oracle", "network": "you"}, "mutual-exclusion"),
}
"""What is set up, and what it comes to that must be broken; "" for nothing."""


def to_the_end(session: Sandbox) -> None:
    """All that the player decides is what the protocol says."""
    for _ in range(60):
        if session.over:
            return
        for place, choice in enumerate(session.batch):
            if choice.subject.kind == "decision":
                session.set(place, choice.options[choice.honest].label)
        session.dispatch()
    session.play(Finish())


@pytest.mark.parametrize("part", PARTS)
def test_the_oracle_plays_any_role_and_replays_give_the_same_picks(part: str, tmp_path: Path) -> None:
    scenario, plays, harm = PARTS[part]
    home = Home(tmp_path)
    session = open_war_room(Setting(scenario, plays), home=home)
    assert session.turns.uses_oracle
    to_the_end(session)
    assert session.over
    assert [promise.name for promise in session.debrief.promises if promise.holds is False][:1] == (
        [harm] if harm else []
    )
    for recorder in list(home._recorders):
        recorder.close()
    (file,) = (tmp_path / "transcripts").iterdir()
    replayed = replay_war_room(read_transcript(file))
    assert (replayed.line, replayed.session.run.picks) == (0, session.run.picks)


def test_an_oracle_general_helps_the_army() -> None:
    """With ATTACK from a loyal commander and RETREAT from a liar, the oracle obeys, unlike the default rule."""
    ruled = Sandbox(Setting(OM, {"traitor:2": "flip"}))
    wise = Sandbox(Setting(OM, {"traitor:2": "flip", "general:1": "oracle"}))
    for session in (ruled, wise):
        to_the_end(session)
    assert (ruled.run.now.decisions[1], wise.run.now.decisions[1]) == ("retreat", "attack")


@pytest.mark.parametrize("said", ["attack", "retreat", "silence"])
def test_an_oracle_general_responds_optimally_to_the_player(said: str) -> None:
    session = Sandbox(Setting(OM, {"traitor:2": "you", "general:1": "oracle"}))
    session.set(0, said)
    session.dispatch()
    assert session.run.now.decisions[1] == "attack"


SLOW = {
    "finish": Setting(OM, {"traitor:2": "oracle", "general:1": "you"}),
    "empty": Setting(BEN_OR, {"scheduler": "you", "general:1": "oracle"}),
}


@pytest.mark.parametrize("move", SLOW)
def test_any_move_that_the_cast_responds_to_is_precomputed(move: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    session, other = Sandbox(SLOW[move]), Sandbox(SLOW[move])
    while session.refusal(move) is not None:
        for each in (session, other):
            each.dispatch()
    assert session.step.position.is_slow(move)
    other.move({"move": move})
    step = session.compute_step(from_record({"move": move}))
    monkeypatch.setattr(Oracle, "pick", never)
    session.commit(step)
    assert session.run.picks == other.run.picks


def never(*_: object) -> int:
    """An oracle that must not be asked."""
    raise AssertionError("an oracle was asked")


def test_an_oracle_that_opens_the_next_stage_is_precomputed(monkeypatch: pytest.MonkeyPatch) -> None:
    session = LevelSession(loads(EVENINGS, "beside.toml"))
    assert not session.step.position.is_slow("next")
    for place in range(2):
        session.set(place, "retreat")
    session.dispatch()
    assert session.status == "between"
    assert session.step.position.is_slow("next")
    step = session.compute_step(NextStage())
    monkeypatch.setattr(Oracle, "pick", never)
    session.commit(step)
    assert session.stage == 1
    assert session.run.picks
    begun = session.run.picks
    # The beginning is known: to begin again makes nobody think either.
    session.play(Restart())
    assert session.run.picks == begun


def test_cancelling_while_opening_leaves_the_game_unchanged(tmp_path: Path) -> None:
    home = Home(tmp_path)
    setting = SLOW["finish"]
    with pytest.raises(Stopped):
        open_war_room(setting, home=home, limits=SearchLimits(stop=lambda: True))
    assert not (tmp_path / "transcripts").exists()
    session = open_war_room(setting, home=home)
    session.play(Finish())
    (file,) = (tmp_path / "transcripts").iterdir()
    before = file.read_bytes()
    with pytest.raises(Stopped):
        resume_war_room(file, home, SearchLimits(stop=lambda: True))
    assert file.read_bytes() == before
    assert resume_war_room(file, home).run.picks == session.run.picks


def test_a_preview_never_starts_a_search(monkeypatch: pytest.MonkeyPatch) -> None:
    """An ally moves between the player's two seats. The preview neither shows nor computes that move."""
    session = LevelSession(loads(BETWEEN + PREVIEW, "between.toml"))
    monkeypatch.setattr(Oracle, "pick", never)
    session.set(0, "retreat")
    assert previewed(session).preview is not None


def test_the_oracle_can_play_every_role_except_nature() -> None:
    for scenario in (OM, ACKS, FLOODED, LAMPORT, BEN_OR):
        offered = controllers_by_owner(Setting(scenario).checked.scenario)
        assert all(("oracle" in who) == (owner != "nature") for owner, who in offered.items())


def said(session: Sandbox) -> dict[str, str]:
    """What the oracle line says of each promise."""
    assert session.oracle
    return {name: words for name, _, words in (line.partition(": ") for line in session.oracle)}


def test_the_oracle_reports_what_can_still_be_broken_in_each_position() -> None:
    session = Sandbox(Setting(OM, {"traitor:2": "you"}))
    session.consult()
    assert session.oracle == ()
    session.play(AskVerdict())
    told = said(session)
    assert told["validity"] == "can be broken, 1 more lie"
    assert told["agreement"] in ("cannot be broken", "does not apply here")
    session.dispatch()
    session.play(AskVerdict())
    told = said(session)
    assert told["validity"] == "cannot be broken"
    session.consult()
    assert session.oracle is None


def test_the_oracle_says_when_nobody_can_misbehave() -> None:
    session = Sandbox(Setting({**OM, "traitors": []}, {"general:1": "you"}))
    session.consult()
    session.play(AskVerdict())
    assert session.oracle is not None
    assert all("cannot be broken" in line or "Nobody here" in line for line in session.oracle)


def test_no_answer_leaks_a_random_secret() -> None:
    levels_ = {"protocol": "information-levels", "rounds": 3, "inputs": ["attack", "attack"]}
    session = Sandbox(Setting(levels_, {"network": "you"}))
    session.consult()
    session.play(AskVerdict())
    assert session.oracle == ("agreement: whatever is captured, at most 1 secret key in 3 breaks it",)


def test_a_level_without_an_oracle_in_its_cast_never_searches() -> None:
    assert not LevelSession(loads(TWO_ROUNDS, "two-rounds.toml")).turns.uses_oracle
