"""What a result text says about the run is true of every run that shows it.

Texts that only restate the goal, ask a question or explain a theorem need no entry.
"""

import re
from collections.abc import Callable
from functools import cache
from typing import NamedTuple

import pytest

from engine.protocols.paxos.messages import Accepted
from levels.format.campaign import shipped
from levels.format.placeholders import fill_outcome
from levels.stage.playable import PlayableStage, repaired_run
from tests.campaign.lines import End, ends
from tests.soak import soak

WON, LOST = True, False


class Claim(NamedTuple):
    """A phrase in the texts for one result of a stage, and what it means for a run."""

    level: str
    stage: int
    won: bool
    phrase: str
    holds: Callable[[End], object]


def why(pattern):
    return lambda end: re.search(pattern, end.why)


def plan(*settings):
    return lambda end: end.moves == settings


def events(end, kind):
    return [entry for entry in end.run.journal if entry.kind == kind]


def facts(end, process):
    return dict(end.run.model.machine.facts(process, end.run.now.states[process]))


def reads(end, process):
    return end.run.model.machine.reads(process, end.run.now.states[process])


def survivors(end):
    return end.run.model.loyal(end.run.now)


def decisions(end):
    return [end.run.now.decisions[p] for p in survivors(end)]


def same_decision(end):
    return len(set(decisions(end))) == 1


def captured_from_both(end):
    return sorted(entry.process for entry in events(end, "captured")) == [0, 1]


def sent_no_retreat(end):
    return not any("retreat" in move.lower() for move in end.moves)


def letters_of_the_traitor(end, round_):
    sent = (e for e in events(end, "sent") if e.process in end.run.now.traitors and e.round == round_)
    return {entry.peer: entry.payload.order for entry in sent}


def voted_attack_to_one(end):
    return [*letters_of_the_traitor(end, 1).values()].count("attack") == 1


def spoiled_primus(end):
    same = letters_of_the_traitor(end, 1) == {0: "attack", 1: "attack"}
    return same and letters_of_the_traitor(end, 2).get(1) != "attack"


def crashed_between_two_letters(end):
    return end.run.now.crashed == (2,) and sum(e.process == 2 for e in events(end, "sent")) == 1


def retreated_and_crashed(end):
    now = end.run.now
    return "retreat" in [now.decisions[p] for p in now.crashed] and set(decisions(end)) == {"attack"}


def lies(end):
    """The path of each lie's news, and its receiver."""
    return [(e.process, tuple(end.run.model.machine.path(e.honest)), e.peer) for e in events(end, "altered")]


def tipped_a_close_vote(end):
    attacks = sum(e.process == 0 and e.peer != 6 and e.payload.order == "attack" for e in events(end, "sent"))
    return attacks == 3 and len({e.payload.order for e in events(end, "sent") if e.process == 6}) == 2


def two_heard_retreat(end):
    orders = zip(end.run.choices[:4], end.run.picks, strict=False)
    return sum(choice.options[pick].label == "retreat" for choice, pick in orders) == 2


def objected(end):
    dead = ["Anna", "Bruno", "Dora"].index(end.why.split()[3])
    incarnation, _ = end.run.now.states[dead].members[dead]
    return incarnation > 0


def unpaid(sender, receiver):
    return lambda end: any((e.process, e.peer) == (sender, receiver) for e in events(end, "unpaid"))


def shares(end):
    return sorted(facts(end, p)["among"] for p in (1, 2))


def forgot_a_vote(end):
    """The scribes in both majorities, if each of them crashed between his two votes."""
    votes = [e for e in events(end, "sent") if isinstance(e.payload, Accepted)]
    ballots = [[e for e in votes if e.payload == vote] for vote in dict.fromkeys(e.payload for e in votes)]
    first, *later = (ballot for ballot in ballots if len(ballot) > 1)
    second = next(ballot for ballot in later if ballot[0].payload.value != first[0].payload.value)
    shared = {a.process: range(a.round, b.round) for a in first for b in second if a.process == b.process}
    forgot = {e.process for e in events(end, "crashed") if e.round in shared.get(e.process, ())}
    return forgot if forgot == shared.keys() else set()


def dropped_only_reports(end):
    """Each road has one report to carry for every other lieutenant."""
    reports = [e for e in events(end, "sent") if (e.round, e.process, e.peer) == (3, 1, 2)]
    return len(reports) == len(end.run.now.states) - 3 == 5 and {e.round for e in events(end, "lost")} == {3}


CLAIMS = [
    Claim("one-last-letter", 1, WON, "Narses slept", why("Narses stays")),
    Claim("one-last-letter", 2, WON, "you held his receipt", why("Belisarius stays")),
    Claim("the-last-word", 1, WON, "Narses slept", why("Narses stays")),
    Claim("the-last-word", 1, LOST, "if he had never seen it", lambda end: not end.moves),
    Claim("the-last-word", 2, WON, "you held his answer", lambda end: events(end, "captured")[0].process == 1),
    Claim("the-last-word", 3, WON, "you are Narses", why("Belisarius stays")),
    Claim("the-pedlar", 1, WON, "You never promised to stop at one", lambda end: len(end.moves) > 1),
    Claim("the-pedlar", 1, LOST, "leave just one general short", same_decision),
    Claim("the-pedlar", 2, WON, "only losses in one direction", captured_from_both),
    Claim("the-tired-city", 2, WON, "one of four receipts", plan("1", "4", "if he gets a receipt")),
    Claim("the-tired-city", 1, WON, "One of three orders", plan("3", "0", "no matter what")),
    Claim("acting-on-the-ack", 1, WON, "alone on only 0.385%", why("alone on 0.385%")),
    Claim("acting-on-the-ack", 1, WON, "A fourth receipt", plan("3", "4")),
    Claim("three-tents", 2, LOST, "give the other answer", lambda e: len(set(e.run.now.decided)) == 1),
    Claim("the-three-tents", 2, WON, "its neighbours different things", voted_attack_to_one),
    Claim("the-three-tents", 3, WON, "Your false note left L2 stuck", spoiled_primus),
    Claim("retreat-to-be-safe", 1, WON, "One false note caused a tie", why("though the loyal commander")),
    Claim("twin-worlds", 1, WON, "C had told you RETREAT", plan("retreat")),
    Claim("twin-worlds", 2, WON, "one order from C and the opposite from L2", plan("retreat")),
    Claim("twin-worlds", 3, WON, "Two lieutenants heard ATTACK, two heard RETREAT", two_heard_retreat),
    Claim("seven-tents", 1, WON, "Caesar made the vote close, and L6 tipped", tipped_a_close_vote),
    Claim("seven-tents", 2, WON, "Seven generals and two rounds", plan("7", "2")),
    Claim("the-price", 1, WON, "Ten generals and four rounds", plan("10", "3")),
    Claim("three-all", 2, WON, "a seat from the majority", lambda end: end.moves[0] == "L3"),
    Claim("three-all", 3, WON, "tents that L6 would tip", lambda end: end.moves[0] in ("L2", "L5")),
    Claim("twenty-five-notes", 1, WON, "You lied about a liar", lambda end: 5 in lies(end)[-1][1]),
    Claim("one-bridge-burns", 1, WON, "C has only two roads left", lambda end: end.moves[0] != "none"),
    Claim("dominoes", 1, WON, "G3 crashed between two letters", crashed_between_two_letters),
    Claim("one-may-fall", 1, WON, "G3 crashed between two letters", crashed_between_two_letters),
    Claim("dead-mans-order", 2, WON, "retreated and crashed. The survivors attacked", retreated_and_crashed),
    Claim("keep-them-guessing", 1, WON, "Nobody decided", why("starting order, and nobody has decided")),
    Claim("keep-them-guessing", 2, WON, "Nobody decided", why("starting order, and nobody has decided")),
    Claim("toss-a-coin", 1, WON, "one day in four", why("is 1/4")),
    Claim("the-long-road", 1, WON, "The road to the farthest camp", plan("no", "yes", "no", "no", "no")),
    Claim("the-stolen-seal", 1, WON, "The forgery", lambda e: any(x.writer == 0 for x in events(e, "altered"))),
    Claim("the-stolen-seal", 2, WON, "L1 sees the forgeries", lambda end: end.moves[0].startswith("show L1")),
    Claim("four-computers", 1, WON, "two against two", lambda end: decisions(end).count("attack") == 2),
    Claim("honest-for-profit", 1, WON, "abandon the hopeless ones", lambda end: "give up" in end.moves),
    Claim("two-towers", 2, WON, "North sat on five free slots", plan("each from its own slots", "5")),
    Claim("reliable", 1, LOST, "When does the clerk ask again", why("charged 10 in total")),
    Claim("endless", 1, WON, "seven honest lieutenants retreated", why("L1 to L7 retreat")),
    Claim("endless", 1, WON, "one more note to pass on, and the full roads dropped", dropped_only_reports),
    Claim("secure", 1, WON, "The old RETREAT", lambda end: "RETREAT, sealed by C" in end.moves[0]),
    Claim("free", 1, WON, "The gold ran out", lambda end: events(end, "unpaid")),
    Claim("free", 2, WON, "the coin that L3 needed to warn L2", unpaid(3, 2)),
    Claim("the-receipt", 1, WON, "paid twice", why("carried out twice")),
    Claim("the-receipt", 2, WON, "The rider got nothing", why("never carried out")),
    Claim("the-receipt", 3, WON, "paid twice", why("carried out twice")),
    Claim("buried-alive", 2, WON, "The denial got lost", objected),
    Claim("the-crier", 2, WON, "closed the gate, then opened it", lambda end: "Close" in reads(end, 3)[1]),
    Claim("the-crier", 3, WON, "waits forever for “Nice day”", lambda end: list(reads(end, 4)) == ["“Open?”"]),
    Claim("the-last-hand", 1, WON, "Bruno's list", plan("until a receipt comes, numbered")),
    Claim("the-bridge", 1, WON, "Only Bruno can return", lambda end: facts(end, 2)["held by"] == "Bruno"),
    Claim("the-bridge", 2, WON, "Anna's old entry overwrote", lambda end: facts(end, 0)["token"] == "33"),
    Claim("no-keeper", 1, WON, "The friend who crashed", plan("crash")),
    Claim("no-keeper", 2, WON, "Frida never set foot", why("Emil ha(s|ve) not crossed")),
    Claim("the-choir", 1, WON, "the other after", lambda end: shares(end) == ["2 members", "3 members"]),
    Claim("one-bad-day", 1, WON, "Only the granary's", lambda end: end.moves.index("nothing") == 4),
    Claim("duelling-proposers", 1, WON, "No letter is lost", lambda end: not events(end, "captured")),
    Claim("the-scribe-who-slept", 1, WON, "He voted, crashed and forgot", lambda e: forgot_a_vote(e) == {3}),
    Claim("the-scribe-who-slept", 2, WON, "you made him forget his vote", forgot_a_vote),
    Claim("written-in-pencil", 2, WON, "Your A1 was never committed", why("Anna had to erase A1")),
    Claim("already-chosen", 1, WON, "ATTACK was already final", why("accepted ATTACK at 1")),
    Claim("already-chosen", 2, WON, "RETREAT was already final", why("accepted RETREAT at 2")),
    Claim("spot-the-mutant", 1, WON, "Nobody misses line 4", plan("line 4")),
    Claim("echo-ready", 1, WON, "The other is still waiting", why("has delivered an order, and L. never does")),
    # These questions assume that the attack changed nothing, or that a certain trick was not used.
    Claim("retreat-to-be-safe", 1, LOST, "votes can you change", same_decision),
    Claim("the-fourth-general", 1, LOST, "votes can you change", same_decision),
    Claim("seven-tents", 1, LOST, "differently in two tents", same_decision),
    Claim("seven-tents", 3, LOST, "survive the check", same_decision),
    Claim("ask-them-twice", 1, LOST, "three votes", same_decision),
    Claim("another-round", 1, LOST, "count differently in two tents", same_decision),
    Claim("broken-wax", 1, LOST, "Where could you find RETREAT", sent_no_retreat),
    Claim("broken-wax", 2, LOST, "sealed RETREAT today", sent_no_retreat),
    Claim("shared-seals", 1, LOST, "when a letter arrives", same_decision),
    Claim("shared-seals", 2, LOST, "in the last round", same_decision),
    Claim("the-stolen-seal", 1, LOST, "never be shown", same_decision),
    Claim("free", 1, LOST, "if the gold runs out", same_decision),
    Claim("free", 2, LOST, "if the gold runs out", same_decision),
    Claim("all-the-kings", 1, LOST, "the last word", same_decision),
    Claim("all-the-kings", 2, LOST, "obey the king", same_decision),
    Claim("echo-ready", 1, LOST, "need from you", same_decision),
    Claim("echo-ready", 2, LOST, "still need you", same_decision),
    Claim("instant", 1, LOST, "one late order", same_decision),
    Claim("secure", 1, LOST, "a different order", sent_no_retreat),
]

NARROWED = {
    ("twin-worlds", 3): {"silence": False},  # Silence gives the liar away.
    ("seven-tents", 1): {"silence": False},  # Silence counts as RETREAT.
    ("twenty-five-notes", 1): {"most": 1},  # More lies than that never win.
    ("shared-seals", 1): {"most": 3},  # A sample: there are too many to list.
    ("shared-seals", 2): {"most": 2},
    ("seven-tents", 3): {"most": 1},
    ("another-round", 1): {"most": 1},
    ("all-the-kings", 1): {"most": 3},
    ("all-the-kings", 2): {"most": 3},
    ("echo-ready", 2): {"most": 3},
}
QUICK = ("one-last-letter", "one-may-fall", "secure", "the-choir", "the-crier")


@cache
def all_ends(level, stage):
    return list(
        ends(PlayableStage(shipped().level(level).stages[stage - 1]), **NARROWED.get((level, stage), {}))
    )


def text_of(id, stage, won):
    level = shipped().level(id)
    own = level.stages[stage - 1]
    if not won:
        return (own.text and own.text.lost) or level.text.lost
    text = level.text if stage == len(level.stages) else own.text
    return f"{own.goal.done or ''} {(text and text.won) or ''}"


@pytest.mark.parametrize(
    "claim",
    [claim if claim.level in QUICK else soak(claim) for claim in CLAIMS],
    ids=lambda claim: f"{claim.level}-{claim.stage}-{'won' if claim.won else 'lost'}",
)
def test_a_text_is_true_of_every_run_that_shows_it(claim):
    runs = [end for end in all_ends(claim.level, claim.stage) if end.won == claim.won]
    assert runs
    assert [(end.moves, end.why) for end in runs if not claim.holds(end)] == []


def test_every_claim_quotes_its_level():
    assert [claim[:4] for claim in CLAIMS if claim.phrase not in text_of(*claim[:3])] == []


def test_a_stage_that_is_won_by_a_claim_has_a_headline_of_its_own():
    """Otherwise it would end under the lesson of its last case."""
    goals = [(level.id, stage.goal) for level in shipped().levels for stage in level.stages]
    assert [id for id, goal in goals if goal.expect == "impossible" and not goal.done] == []


def test_a_replay_attack_does_not_always_turn_the_whole_army():
    said = {end.why.split(" though")[0] for end in all_ends("secure", 1) if end.won}
    assert said == {"L1 retreats", "L2 retreats", "L3 retreats", "L1, L2 and L3 retreat"}


@pytest.mark.soak
def test_the_headline_names_the_order_that_was_replaced():
    done = shipped().level("written-in-pencil").stages[0].goal.done
    wins = [end for end in all_ends("written-in-pencil", 1) if end.won]
    said = {re.search(r"committed (\w+), but", fill_outcome(done, end.why))[1] for end in wins}
    assert said == {"A1", "B1"}


@pytest.mark.parametrize("id", ["instant", "secure"])
def test_the_repair_stops_every_winning_attack(id):
    playing = PlayableStage(shipped().level(id).stages[0])
    for end in ends(playing):
        assert not end.won or repaired_run(playing, end.run).after.startswith("the loyal commander said ATTACK")


def test_a_split_with_too_many_lies_is_not_called_agreement():
    playing = PlayableStage(shipped().level("twenty-five-notes").stages[0])
    run = playing.begin()
    while batch := playing.batch(run):
        to_l1 = {place: "retreat" for place, choice in enumerate(batch) if choice.subject.receiver == 1}
        run = playing.dispatch(run, to_l1)
    judged = playing.judge(run)
    assert not judged.reached
    assert judged.why.startswith("L2 attacks, L1 retreats")
