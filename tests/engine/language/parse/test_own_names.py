"""A name of the player's or the author's behaves like any other, or is refused where it is written."""

import re

import pytest

from engine.checker.search.rounds.forgery import situations
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import REQUEST, Payload
from levels.format.load import loads
from levels.format.page.page import page_of
from levels.typed.certify import problems_of
from levels.typed.live import live_clock
from levels.typed.rulings import mistake_in, read, rule
from tests.engine.checker.world.calm_helpers import WATCH
from tests.levels.typed.doorbell import RINGS, STORM, doorbell, doorbell_text, judged
from tests.soak import soak_except
from tui.view.typed.report import paragraphs

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("short_attacks")]

WORDS = """
    crashes alive name now round sender me it mistake_at traitors hosts seals count step given
    start timer restart dawn death bell partition heal cancel request reply done read ticket
    history requests recent linearizable kind process time replies answered replier length number
    open close note enter awake report jam
""".split()  # noqa: SIM905  # A list literal would take a line for each word.
CAPITALS = ["CRASHES", "SECRET", "TIMER", "CANCEL", "REPLY", "DONE", "DEATH", "SEALS", "ERROR"]
FEVER = f'{STORM}\ncrashes = "any"\nvictims = ["Bruno"]'
SECRET = 'inputs = { SECRET = "(7,)" }'

NAMED = """\
LIMIT = 3
visitor, on start():
    send(Bruno, KNOCK, 1)
    start_timer()
visitor, on timer():
    send(Bruno, KNOCK, 1)
    start_timer()
host, disk:
    saved = 0
    unread = 0
host, memory:
    held = []
def helper(argument):
    local = argument + saved
    return min(local, LIMIT)
host, on restart():
    saved = helper(1)
    unread += 1
host, on KNOCK(field):
    held = [field]
    print(held)
    if held == [1]:
        {}
"""
RIGHT, WRONG = NAMED.format("open()"), NAMED.format("open() if saved < LIMIT else close()")
IN_ROUNDS = """\
host, memory:
    held = 0
visitor, on start():
    send(Bruno, KNOCK, 1)
host, on KNOCK(field):
    held = field
host, on dawn():
    close() if held == 77 else open()
"""
IN_A_SERVICE = """\
watcher, memory:
    held = True
watcher, on start():
    start_timer("alarm")
watcher, on request(argument):
    reply(argument)
watcher, on timer(local):
    if local == "alarm":
        report(held)
        held = False
        send(Bruno, KNOCK, 1)
        start_timer("alarm")
sleeper, on KNOCK(field):
    send(sender, ANSWER, field)
watcher, on ANSWER(field):
    held = field == 1
"""
CASES = {
    "right": (RIGHT, lambda: doorbell(never="Bruno.close", weather=FEVER, page=SECRET)),
    "wrong": (WRONG, lambda: doorbell(never="Bruno.close and Bruno.alive", weather=FEVER, page=SECRET)),
    "counted": (WRONG, lambda: doorbell(never="Bruno.close and Bruno.crashes", weather=FEVER)),
    "rounds": (IN_ROUNDS, lambda: doorbell(never="Bruno.close", weather="traitors = 1", page="rounds = 1")),
    "service": (IN_A_SERVICE, lambda: page_of(loads(WATCH.format(weather=STORM), "watch.toml"))),
}
OWN = ("saved", "unread", "held", "helper", "argument", "local", "field", "alarm", "LIMIT", "KNOCK")


def outcome(ruling):
    attack = ruling.verdict.attack
    assert " ".join(paragraphs(ruling))
    return ruling.verdict.results, ruling.verdict.states, attack and (attack.moves, attack.failure.goal)


def renamed(text, words):
    return re.sub(r"\w+", lambda found: words.get(found[0], found[0]), text)


def is_accepted(page, text, own, word):
    """Whether a name can be replaced by a word. If a new word is refused, the message must point to it."""
    changed = renamed(text, {own: word})
    refused = mistake_in(page, changed)
    if refused and not re.search(rf"\b{word}\b", text):
        assert word in changed.split("\n")[refused.mistake.line - 1], (word, refused.mistake)
        assert word in str(refused.mistake)
    return not refused


def assert_renamings_change_nothing(case, renamings):
    text, page = CASES[case][0], CASES[case][1]()
    expected = outcome(rule(page, text))
    for renaming in renamings:
        accepted = {own: word for own, word in renaming.items() if is_accepted(page, text, own, word)}
        assert outcome(rule(page, renamed(text, accepted))) == expected, accepted


def rotations(names, words):
    """Renamings of all names at once, in which each name gets each word, and no two get the same."""
    return [dict(zip(names, words[at:] + words[:at], strict=False)) for at in range(len(words))]


@pytest.mark.soak
@pytest.mark.parametrize("case", CASES)
def test_any_name_can_be_any_word_of_the_game(case):
    names = [each for each in OWN if each in CASES[case][0]]
    lower = rotations([each for each in names if each.islower()], [*WORDS, "SECRET"])
    upper = rotations([each for each in names if each.isupper()], CAPITALS)
    assert_renamings_change_nothing(case, lower + upper)


@pytest.mark.parametrize(
    "renaming", soak_except(["wrong saved crashes", "rounds held count"], "wrong saved crashes")
)
def test_names_that_the_game_once_took_for_its_own(renaming):
    case, own, word = renaming.split()
    assert_renamings_change_nothing(case, [{own: word}])


def test_a_variable_called_crashes_is_the_players_own():
    ruling = judged(f"{RINGS}host, disk:\n    crashes = []\nhost, on RING():\n    open()\n", weather=FEVER)
    assert ruling.verdict.results == ("proved", "proved")
    live = live_clock(ruling.page, ruling.program).protocol
    machine = TypedMachine(live.setup, ruling.program.handlers)
    assert machine.after_crash(1, machine.begin(1)) == machine.begin(1)


def test_a_traitor_tries_the_number_that_a_variable_called_count_is_compared_with():
    page = CASES["rounds"][1]()
    [setup, *_] = situations(read(page, IN_ROUNDS.replace("held", "count")), page.weathers[1].setups)
    assert Payload("KNOCK", (77,)) in setup.forged


def test_a_variable_with_the_name_of_an_input_does_not_reveal_it():
    text = "host, memory:\n    SECRET = 0\nhost, on start():\n    print(SECRET)\n    note(SECRET)\n"
    assert 'prints "0"' in " ".join(paragraphs(judged(text, page=SECRET)))


# The author's names.


def test_a_request_may_have_a_value_called_sender():
    text = WATCH.format(weather=STORM).replace('"()"', '"(5,)"').replace("((),)", "((5,),)")
    page = page_of(loads(text.replace("[service]", '[service]\nrequest = ["sender"]'), "watch.toml"))
    program = read(page, "watcher, on request(ticket, who):\n    report(who)\n")
    machine = TypedMachine(program.within(page.scored), program.handlers)
    given = machine.fields_of(-1, Payload(REQUEST, (47, 5)))
    assert machine.outcome(0, machine.begin(0), REQUEST, given)[1][0].payload == Payload("report", (5,))


@pytest.mark.parametrize(
    ("text", "path"),
    [
        (doorbell_text(page='constants = { crashes = "1" }'), ("page", "constants", "crashes")),
        (doorbell_text(page='constants = { sender = "1" }'), ("page", "constants", "sender")),
        (doorbell_text(page='inputs = { hosts = "(1, 2)" }'), ("page", "inputs", "hosts")),
        (doorbell_text().replace("Carla", "it"), ("page", "cast", "it")),
        (doorbell_text().replace("goals.unsafe", "goals.jam"), ("goals", "jam")),
        (doorbell_text().replace("neighbour", "traitor"), ("roles", "traitor")),
        (doorbell_text().replace("deeds.note", "deeds.start_timer"), ("roles", "host", "deeds", "start_timer")),
        (
            WATCH.format(weather=STORM).replace("awake", "process"),
            ("roles", "watcher", "deeds", "report", "fields"),
        ),
    ],
    ids=lambda each: each[-1] if isinstance(each, tuple) else "",
)
def test_check_refuses_an_authors_name_that_is_the_games(text, path):
    [problem] = problems_of(page_of(loads(text, "page.toml")))
    assert problem.path == path
    assert "already means something else" in problem.message
