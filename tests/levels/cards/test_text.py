"""Standing orders as a text file: saving, reading, and what free code can and cannot do."""

import ast
import re
from random import Random

import pytest

from levels.cards.text.file import read_text, text_of, writable
from levels.cards.text.program import check, program_of
from levels.cards.text.writing import save
from levels.format.io.errors import LevelErrors
from levels.format.load import level_in
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import random_orders, source
from tests.levels.cards.text_helpers import BUILT_IN, CLIENT, OWN, level, saved
from tests.soak import larger, soak

pytestmark = pytest.mark.slow


def checked(text, id="paymaster", night=None):
    return check(level(id), text_of(text, "o.txt"), night)


def mistake(text, id="paymaster"):
    with pytest.raises(LevelErrors) as caught:
        checked(text, id)
    [error] = caught.value.errors
    return error.line, error.message


def indented(text):
    """The same orders, with each block inside an `if`, so that they count as the player's own code."""
    inner = re.sub(r"(?m)^    ", "        ", text)
    return re.sub(r"(?m)^(\w+, on .*)$", r"\1\n    if True:", inner)


@pytest.mark.parametrize("id", BUILT_IN)
def test_saved_orders_are_read_back_as_the_same_cards(id):
    rng = Random(1)
    for night in nights_of(level(id)):
        fixed = {block: night.solution[block] for block in night.headings if block not in night.open}
        for design in (night.solution, *night.wrong.values(), random_orders(night, rng)):
            orders = design | fixed
            program = program_of(text_of(saved(id, night, orders), "o.txt"), night)
            assert (program.orders, program.night, program.trusted) == (orders, night, {})


@pytest.mark.parametrize(
    ("id", "nights"),
    [("paymaster", slice(5, 6)), ("urn", slice(3, 4))]
    + [soak(id, slice(None)) for id in ("march-at-dawn", "the-voting-urn", "wolves-or-sheep", "payday")]
    + larger(*((id, slice(None)) for id in BUILT_IN)),
)
def test_free_code_gets_the_verdict_of_the_cards_that_it_copies(id, nights):
    for night in writable(level(id))[nights]:
        for name, orders in {"": night.solution, **night.wrong}.items():
            found = checked(indented(saved(id, night, orders)), id)
            assert found.program.night is not night
            assert found.verdict.holds is (not name and not night.impossible), (night.number, name)


def test_own_variables_hold_until_a_crash_resets_them():
    assert checked(OWN).verdict.holds
    attack = checked(OWN, night=4).verdict.attack
    assert (attack.failure.goal, attack.states[-1].crashes) == ("twice", 1)


def test_a_branch_runs_to_its_end_although_it_changes_its_own_condition():
    text = OWN.replace("if number in seen:\n        pass\n    else:", "if number not in seen:")
    swapped = text.replace("paid += (number,)\n        seen |= {number}", "seen |= {number}; paid += (number,)")
    assert swapped != text != OWN
    assert checked(swapped).verdict.holds


@pytest.mark.parametrize(
    "code",
    [
        "if number not in listed: paid += (number,); listed |= {number}",
        "if number not in listed:\n        listed |= {number}\n        paid += (number,)",
    ],
)
def test_neither_a_semicolon_nor_an_if_is_a_transaction(code):
    text = f"night = 6\n{CLIENT}server, on PAY:\n    {code}\n    send(sender, DONE, number=number)"
    assert checked(text, night=3).verdict.holds
    assert checked(text).verdict.attack.states[-1].crashes == 1


def test_the_goals_record_can_only_be_added_to():
    assert mistake(OWN.replace("in seen", "in paid")) == (
        15,
        "“paid” records what has happened, and only the goals can read it: use another variable",
    )
    line, message = mistake(OWN.replace("paid += (number,)", "paid = RIDERS"))
    assert line == 18
    assert "only add to it" in message


def test_a_lieutenant_cannot_read_the_commanders_wish():
    text = "lieutenant, on dawn():\n    acts = WISH\nnight = 1"
    assert mistake(text, "urn") == (2, "this role does not know “WISH”: learn it from a message")


def test_a_win_by_setting_what_the_goals_read_is_pointed_out():
    found = checked("client, on start():\n    current = 99")
    assert found.verdict.holds
    assert found.program.trusted == {2: "current"}


@pytest.mark.parametrize(
    ("old", "new", "line", "words"),
    [
        ("night = 3", "night = 8", 1, "choose one of 1, 2, 3"),
        ("night = 3", "night three", 1, "as in: night = 1"),
        ("night = 3", "night = 3\nnight = 2", 2, "line 1 already names the night"),
        ("night = 3", "night = 3\n  stop()", 2, "needs an unindented heading"),
        ("client, on timer():", "client, on timer()", 4, "write a heading like “client, on start():”"),
        ("client, on timer", "anna, on timer", 4, "use client, server"),
        ("client, on timer", "client, on PAY", 4, "use start, timer, DONE"),
        ("client, on timer", "client, on start", 4, "line 2 has the same heading"),
        ("night = 3", "night = 5\nclient, on UNSURE:", 2, "fixed orders"),
        ("on PAY(number)", "on PAY(n)", 14, "write “server, on PAY(number):”"),
        ("    send(sender", "send(sender", 20, "indent this line"),
        ("    send(sender", "  send(sender", 20, "matches no line above"),
        ("seen = set()", "paid = set()", 13, "rename this variable"),
        ("seen = set()", "seen", 13, "its first value"),
        ("seen = set()", "seen = {}", 13, "set() for an empty set"),
        ("seen = set()", "seen = 1 // 0", 13, "this line raises an error"),
        ("seen |=", "sean |=", 19, "did you mean “seen”?"),
        ("seen |= {number}", "xyz = 1", 19, "declare it under “server, memory:”"),
        ("seen |= {number}", "seen.remove(number)", 19, "write seen.discard(item)"),
        ("seen |= {number}", "flag++", 19, "write x += 1"),
        ("seen |= {number}", "import os", 19, "imports are not allowed"),
        ("seen |= {number}", "seen = eval('1')", 19, "there is no function “eval”"),
        ("seen |= {number}", "seen += 1", 19, "this line raises an error"),
        ("seen |= {number}", "seen = (", 19, "never closed"),
        ("seen |= {number}", "flag = 1;" * 100, 19, "at most 100 statements"),
        ("send(sender", "send('Bruno'", 20, "no “Bruno” to send to"),
        ("number=1)", "number=number)", 3, "there is no name “number”"),
    ],
)
def test_a_mistake_has_its_line_and_a_remedy(old, new, line, words):
    assert old in OWN
    found, message = mistake(OWN.replace(old, new, 1))
    assert (found, words in message) == (line, True), message


@pytest.mark.parametrize(
    ("plain", "habit"),
    [
        ("seen |= {number}", "seen.add(number)"),
        ("seen -= {number}", "seen.discard(number)"),
        ("paid += (number,)", "paid.append(number)"),
        ("if seen == None or number != None: stop()", "if seen is None or number is not None: return"),
        ("seen = 'it’s' != -1", "seen = 'it’s' ≠ –1"),
        ("seen = 'yes'", "seen = “yes”"),
    ],
)
def test_a_habit_from_the_blank_page_is_the_same_code(plain, habit):
    def code(line):
        text = text_of(OWN.replace("seen |= {number}", line), "o.txt")
        steps = program_of(text, nights_of(level("paymaster"))[2]).steps.values()
        return [(step.lines, list(map(ast.dump, step.body))) for own in steps for step in own]

    assert code(habit) == code(plain)


def test_an_empty_file_is_refused(tmp_path):
    (file := tmp_path / "o.txt").write_text(" \n")
    with pytest.raises(LevelErrors, match="this file is empty"):
        read_text(str(file))


def test_a_value_that_a_goal_cannot_use_is_blamed_on_the_line_that_stores_it():
    strict = level_in(source("urn", "any(not each.acts for", "any(not len(each.acts) for"))
    with pytest.raises(LevelErrors) as caught:
        check(strict, text_of("night = 1\nlieutenant, on dawn():\n    acts = 1\n", "o.txt"))
    line, message = caught.value.errors[0].line, caught.value.errors[0].message
    assert line == 3
    assert "the same kind of value" in message


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "cp1252"])
@pytest.mark.parametrize("newline", ["\r\n", "\r"])
def test_a_file_is_read_as_people_save_it(tmp_path, encoding, newline):
    text = ("\ufeff" if encoding == "utf-16-be" else "") + f"# Zoë's orders\n{OWN}".replace("    ", "\t", 9)
    (file := tmp_path / "o.txt").write_bytes(text.replace("\n", newline).encode(encoding))
    assert read_text(str(file)).lines[1:] == text_of(OWN, "").lines


def test_saving_never_overwrites(tmp_path):
    night = nights_of(level("paymaster"))[0]
    first = save(level("paymaster"), night, night.solution, tmp_path)
    assert save(level("paymaster"), night, night.solution, tmp_path) == first
    first.write_text("my work")
    (tmp_path / "paymaster-night-1-2.txt").mkdir()
    second = save(level("paymaster"), night, night.solution, tmp_path)
    assert (first.read_text(), second.name) == ("my work", "paymaster-night-1-3.txt")
    assert "strategikon challenge paymaster paymaster-night-1-3.txt" in second.read_text("utf-8")


def test_orders_from_a_night_of_attack_are_saved_for_the_last_night_of_writing(tmp_path):
    *_, paxos, retry, duel = nights_of(level("scribes"))
    path = save(level("scribes"), duel, duel.opening(retry.solution), tmp_path)
    text = read_text(str(path))
    assert (path.name, text.night()[1]) == (f"scribes-night-{retry.number}.txt", retry.number)
    assert program_of(text, retry).orders == retry.solution
    assert checked("general, on start():\n  pass", "scribes").program.night is paxos


PAXOS = """\
general, memory:
    best = (0, '')
    promises = set()
    accepts = set()

general, on start():
    send(SCRIBES, ASK, rank=ballot)

general, on REPORT(order, rank):
    promises |= {sender}
    if order and rank > best[0]:
        best = (rank, order)
    if len(promises) >= 2:
        send(SCRIBES, WRITE, order=best[1] or wish, rank=ballot)
        written = True

general, on HOLDS(order, rank):
    accepts |= {sender}
    if len(accepts) >= 2:
        marches = order

scribe, on ASK(rank):
    if rank > noted:
        noted = rank
        send(sender, REPORT, order=held, rank=held_rank)

scribe, on WRITE(order, rank):
    if rank >= noted:
        noted = rank
        held = order
        held_rank = rank
        send(sender, HOLDS, order=order, rank=rank)
"""


@pytest.mark.soak
@pytest.mark.parametrize(
    ("old", "new", "goal"),
    [
        ("", "", None),
        ("order and rank > best[0]", "order and not best[1]", "split"),
        ("if rank >= noted", "if True", "split"),
        ("len(promises) >= 2", "len(promises) >= 3", "last-marches"),
    ],
)
def test_textbook_paxos_holds_and_its_usual_mistakes_fail(old, new, goal):
    verdict = checked(PAXOS.replace(old, new), "scribes").verdict
    assert (verdict.holds, verdict.attack and verdict.attack.failure.goal) == (goal is None, goal)
