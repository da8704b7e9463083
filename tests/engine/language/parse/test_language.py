"""What a Python student types by habit either means what it does in Python, or gets advice at its line."""

from itertools import takewhile
from pathlib import Path

import pytest

from engine.checker.liveness.typed_runs import fault_free_run
from engine.checker.search.costs import cost_of
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.program import program_of
from engine.language.values import brief
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import fingerprint, rule, tidied
from tests.engine.language.harness import in_python, in_the_game, parsed, protocol
from tests.engine.language.parse.language_helpers import HABITS, HELPERS, MEMORY, STATEMENTS, WITH_HELPERS
from tests.levels.typed.doorbell import judged
from tests.levels.typed.treaty import PAGE
from tui.view.typed.report import as_object, paragraphs

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("code", HABITS + WITH_HELPERS)
def test_a_habit_means_what_it_does_in_python(code):
    parts = MEMORY, code, "pass", HELPERS
    assert in_the_game(*parts) == in_python(*parts)


def test_sets_and_dictionaries_are_read_in_sorted_order():
    found = in_the_game(MEMORY, "d[2] = d[1] = 0; x = [key for key in d], list({'b', 'a'})")
    assert found["x"] == ((1, 2), ("a", "b"))


def test_lists_are_tuples_and_truth_values_are_numbers():
    assert in_the_game(MEMORY, "x = [1] == (1,), n is False")["x"] == (True, True)
    assert in_the_game(MEMORY, "x = isinstance(l, tuple), isinstance(s, frozenset)")["x"] == (True, True)


def test_a_value_is_shown_as_a_list_unless_it_looks_like_a_tuple():
    found = in_the_game(MEMORY, "x = {1: [], 2: [1, 2], 3: (1, me), (4, 4): {(1, 2)}}")
    assert brief(found["x"]) == "{1: [], 2: [1, 2], 3: (1, Anna), (4, 4): {(1, 2)}}"


def mistake(text):
    """Its line and message, whether it shows when the text is read or when it runs."""
    error = rule(PAGE, tidied(text)).error
    assert error, "this text has no mistake"
    assert len(str(error)) <= 170
    return error.line, str(error)


@pytest.mark.parametrize(("code", "advice"), STATEMENTS.items())
def test_a_statement_gets_advice_at_its_last_line(code, advice):
    top = "" if code.endswith((",", "{")) else f"city, on PING(value):\n    pass\n{HELPERS}"
    line, message = mistake(protocol(MEMORY, code, top=top))
    assert advice in message
    assert "): test " not in message, "a guard would only hide where the bad value came from"
    assert line == 4 + code.count("\n")


START = "city, on start():\n"

TEXTS = [
    ("city, on start()\n    sign()", 1, "with the colon"),
    ("City, on start():\n    sign()", 1, "there is no role “City”: write city"),
    ("Anna, on start():\n    sign()", 1, "tell themselves apart with “me”"),
    ("city, on strat():\n    sign()", 1, "did you mean “start”?"),
    ("city, on timeout():\n    sign()", 1, "did you mean “timer”?"),
    ("city, on TIMEOUT():\n    sign()", 1, "write “city, on timer():”"),
    ("city, on vote(yes):\n    sign()", 1, "“city, on VOTE(…):”"),
    ("city, on VOTE(sender, yes):\n    sign()", 1, "remove “sender”"),
    ("def on_start(self):\n    sign()", 1, "this event has no values"),
    ("def start():\n    sign()", 1, "nothing calls “start”"),
    ("def handle_vote(yes):\n    sign()", 1, "nothing calls “handle_vote”"),
    ("class City:\n    pass", 1, "a class must be an Enum"),
    ("sign()", 1, "indent this line, under a heading"),
    ("votes = []", 1, "indent this under “city, memory:”"),
    (f"{START}sign()", 2, "indent this line"),
    (f"{START}    sign()\n  city, on timer():\n    pass", 3, "a heading begins at the left margin"),
    (f"{START}    sign()\n    city, on timer()\n    pass", 3, "a heading begins at the left margin"),
    (f"{START}    sign()\n{START}    pass", 3, "line 1 has the same heading"),
    (f"{START}    if willing:\n    sign()", 3, "needs an indented line"),
    (f"{START}    (send(k, VOTE) for k in OTHERS)", 2, "never runs"),
    ("memory:\n    self.n = 0", 2, "leave out “self.”"),
    ("memory:\n    n", 2, "each with its first value"),
    ("memory:\n    a = b = set()", 2, "on a line of its own"),
    ("memory:\n    n = 0\ndisk:\n    n = 0", 2, "declared twice"),
    ("memory:\n    n = 0\ndisk:\n    m = n", 4, "the disk comes first"),
    ("memory:\n    n = 1 // 0", 2, "division"),
    ("disk:\n    vote = willing", 2, "the disk is prepared before"),
    ("memory:\n    vote = 0\non VOTE(vote):\n    pass", 3, "rename one of them"),
    (f"{START}    n = 1\n    print(n)\non timer():\n    if n: sign()", 5, "“n” is set in line 2"),
    (f"memory:\n    a = []\nN = len(a)\n{START}    if N: sign()", 3, "a constant cannot depend on variables"),
    ("OTHERS = [Anna]", 1, "“OTHERS” already exists"),
    ("def sign():\n    pass", 1, "“sign” already exists"),
    (f"def f():\n    f()\n{START}    f()", 2, "uses itself"),
    (f"def f(a=[]):\n    pass\n{START}    f()", 1, "a default must be a plain value"),
    ("#" * 20_001, 1, "at most 20,000 characters"),
]


@pytest.mark.parametrize(("text", "line", "advice"), TEXTS, ids=[each[2] for each in TEXTS])
def test_a_text_gets_advice_at_the_right_line(text, line, advice):
    found, message = mistake(text)
    assert advice in message
    assert found == line


@pytest.mark.parametrize(
    ("code", "warning"),
    [
        ("done = True", "“done” is set here but never read: use it, or declare it under “city, memory:”."),
        ("comitted = 1", "“comitted” is set here but never read: did you mean “committed”?"),
        ("committed = {}.keys()", "after this event, the variable holds a copy of .keys(), unlike in Python"),
    ],
)
def test_a_warning_does_not_stop_the_run(code, warning):
    ruling = rule(PAGE, protocol("committed = 0", code))
    assert (ruling.error, ruling.verdict.holds) == (None, False)
    *_, before_verdicts = takewhile(lambda each: not each.startswith("Calm"), paragraphs(ruling))
    assert before_verdicts.startswith(f"Warning, line 4: {warning}")
    assert as_object("treaty", ruling)["warnings"] == [before_verdicts]


def test_a_long_protocol_in_the_style_of_a_student_runs():
    road, text = page_of(shipped().level("road")), Path(__file__).with_name("paxos_by_habit.txt").read_text()
    program = program_of(text, road.scored, road.public)
    assert cost_of(fault_free_run(World(program.within(road.scored), program.handlers)))


def test_a_pair_that_is_a_set_is_read_in_sorted_order():
    pairs = "[{'a', 'b'}, {'d', 'c'}, {'e', 'f'}, {'h', 'g'}]"
    found = in_the_game(MEMORY, f"x = dict({pairs}); d.update({pairs})")
    assert found["x"] == found["d"] == {"a": "b", "c": "d", "e": "f", "g": "h"}


def test_a_helper_forgets_its_variables_between_calls():
    with pytest.raises(CodeError, match="“found” has no value here"):
        in_the_game(MEMORY, "x = maybe(True), maybe(False)", top=HELPERS)


@pytest.mark.parametrize("text", ["", "\n\n", "# Nothing yet.", "city, memory:\ncity, on start():\n  # Later."])
def test_a_text_without_code_runs_and_loses(text):
    ruling = rule(PAGE, tidied(text))
    assert (ruling.error, ruling.verdict.holds) == (None, False)


def test_a_comprehension_may_call_its_variable_sender_in_any_handler():
    assert rule(PAGE, f"{START}    if [sender for sender in OTHERS]: refuse()").error is None


PLAIN = """\
city, memory:
    votes = {}

city, on start():
    send(OTHERS, VOTE, "yes", -1)

city, on VOTE(word, rank):
    if word != "no":
        votes[sender] = rank
        sign()
        return
"""

SPELLINGS = [
    ("    ", "\t"),
    ("    ", "  "),
    ("        votes", "\t\tvotes"),
    (" ", "\N{NO-BREAK SPACE}"),
    ("\n", "\r\n"),
    ("\n", "\r"),
    ("\n", "  \n"),
    ("\n", "  # Why?\n\n"),
    ("city, memory", "\ufeffcity, memory"),
    ("sign", "\u200bsign"),
    ('"yes"', "“yes”"),
    ('"yes"', "‘yes’"),
    ("-1", "–1"),
    ("sign()", "\x1b[32msign\x1b[0m()"),
    ("!=", "≠"),
    (":", "："),
    (PLAIN, f"```python\n{PLAIN}```\n"),
    (PLAIN, "    " + PLAIN.replace("\n", "\n    ")),
    (PLAIN, PLAIN.rstrip()),
    ("city, ", ""),
    ("city, ", "city "),
    ("city, ", "city: "),
    ("city, on ", "def on_"),
    ("city, on start():", "def on_start() -> None:"),
    ("start()", "start"),
    ("(word, rank)", "(word: str, rank: int)"),
    ("votes = {}", "votes: dict[str, int] = {}"),
    ("VOTE,", '"VOTE",'),
    ('VOTE, "yes", -1', 'VOTE("yes", -1)'),
    ('"yes", -1', 'rank=-1, word="yes"'),
    ("sign()\n        return", "return sign()"),
]


@pytest.mark.parametrize(("old", "new"), SPELLINGS, ids=lambda each: ascii(each[:20]))
def test_another_spelling_is_the_same_protocol(old, new):
    assert old in PLAIN
    assert fingerprint(parsed(PLAIN.replace(old, new))) == fingerprint(parsed(PLAIN))


@pytest.mark.parametrize("to", ["OTHERS", "[Bruno, Anna, Carla]", "{'Anna', 'Bruno', 'Carla'}", "me"])
def test_a_letter_goes_to_a_name_or_to_several(to):
    ruling = rule(PAGE, f"{START}    send({to}, GO)\non GO():\n    refuse()")
    assert ruling.error is None
    assert not ruling.verdict.holds


@pytest.mark.parametrize(
    "call", ["send(Bruno, RING, *pair)", "send(Bruno, RING, *pair[:1], b=2)", "send(Bruno, *[RING, *pair])"]
)
def test_a_star_spreads_the_values_of_a_letter_and_of_a_deed(call):
    text = f"visitor, on start():\n    pair = 1, 2\n    {call}\nhost, on RING(a, b):\n    note(*[(a, b)])"
    ruling = judged(text, never="Bruno.note == ((1, 2),)", at_the_end="False")
    assert (ruling.error, ruling.verdict.attack.failure.goal) == (None, "unsafe")


def test_a_letter_does_nothing_to_a_role_that_has_no_heading_for_it():
    ruling = judged("visitor, on start():\n    send(Carla, RING, 1)\nhost, on RING(x):\n    open()")
    machine = ruling.verdict.attack.world.machine
    assert machine.run_handler(2, machine.begin(2), "RING", {"x": 1, "sender": "Anna"}) == ()
