"""What is said and drawn about a run is true of that run."""

import re

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from engine.model.events import Send
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.typed.finale import blocking_runs, finale_run, with_death, worse_moment
from levels.typed.hints import hints_to_take
from levels.typed.rulings import Ruling, read, rule, tidied
from tests.levels.typed import treaty
from tests.levels.typed.asking import assert_tells
from tests.levels.typed.samples import page_for, text_of
from tests.levels.typed.sentences import assert_is_true, assert_rejects_changes
from tests.soak import soak_except
from tui.view.draw.code_lines import wrapped_line
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.draw.lines import plain, width_of
from tui.view.typed import run
from tui.view.typed.report import steps
from tui.view.typed.results import narrator_of, victory

pytestmark = pytest.mark.slow

FAILURES = {
    "STARTER": r"Anna never signs or refuses\. VOTE messages from .* never arrive, and are not sent again",
    "COUNTS_COPIES": r"VOTE\(agrees=True\) again.* sign\(\).* yes = 2",
    "NO_DISK": r"crashes, and forgets willing = True.* restarts.* refuse\(\).* willing = False",
    "WRITES_TOO_LATE": r"both signed and refused.* before line \d+ writes committed = True to disk",
    "DIVIDES_BY_ZERO": r"code stops at line 13: ",
}


def narrator(name):
    return narrator_of(rule(treaty.PAGE, tidied(getattr(treaty, name))))


@pytest.mark.parametrize("name", FAILURES)
def test_a_failure_is_explained_by_its_cause(name):
    told = narrator(name)
    assert re.search(FAILURES[name], told.text)
    assert_is_true(told)


@pytest.mark.parametrize("name", ["COUNTS_COPIES", "NO_DISK", "WRITES_TOO_LATE"])
def test_a_sentence_with_another_step_name_or_value_is_found_to_be_false(name):
    assert_rejects_changes(
        narrator(name), {"Anna": "Bruno", "Bruno": "Carla", "True": "False", "False": "True"}
    )


def test_a_failure_opens_at_the_crash_and_not_at_the_deed_that_follows_it():
    told = narrator("NO_DISK")
    assert told.decisive.crashed
    assert told.story.deeds(told.story.steps[told.decisive.number]) == ["refuse()"]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "words"),
    [("fifo-only", "sees the answer “Yes!” before"), ("causal-only", "but Anna sees “Left!” first")],
)
def test_same_page_breaks_causal_order_before_total_order(name, words):
    name = f"same-page-wrong-{name}"
    assert words in narrator_of(rule(page_for(name), tidied(text_of(name)))).consequence


@pytest.mark.soak
def test_the_board_shows_the_inputs():
    page = page_for("same-page")
    told = narrator_of(rule(page, tidied(page.file.page.starter)))
    text = "\n".join(map(plain, run.draw(told, 0, run.explanation(told), 118, 33, UNICODE).lines))
    assert re.search(r"question.*'Halt!'", text, re.S)
    assert "None" not in text.partition("Messages")[0]
    assert "gallops into the sea" in text


@pytest.mark.soak
def test_a_letter_that_is_overtaken_is_named():
    name = "same-page-wrong-shows-on-arrival"
    told = narrator_of(rule(page_for(name), tidied(text_of(name))))
    assert re.search(r"LINE 1 '.+' overtakes LINE 0 '.+' in step", told.text)


@pytest.mark.parametrize("name", [*FAILURES, "TWO_PHASE"])
def test_the_steps_that_are_shown_make_a_complete_run(name):
    story = narrator(name).story
    states = story.trace.world.variables(story.trace.states[0])
    for step in story.steps:
        assert step.before == states[step.process]
        states[step.process] = step.after
        if letter := step.letter:
            assert letter.scene in story.steps[: step.number - 1]
            sends = [each for line in letter.scene.lines for each in line.commands if isinstance(each, Send)]
            assert Send(step.process, letter.envelope.payload) in sends
    deeds = [
        story.deeds_in(p, each) for p, each in enumerate(story.trace.world.variables(story.trace.states[-1]))
    ]
    assert [story.deeds_in(p, each) for p, each in enumerate(states)] == deeds


@pytest.mark.parametrize(
    ("width", "height", "glyphs"), [(58, 17, ASCII), (78, 21, UNICODE), (118, 33, UNICODE)]
)
@pytest.mark.parametrize("name", ["STARTER", "WRITES_TOO_LATE"])
def test_every_step_fits_and_shows_its_row_and_its_code(name, width, height, glyphs):
    told = narrator(name)
    for at, step in enumerate(told.story.steps):
        first = run.draw(told, at, run.explanation(told), width, height, glyphs).lines
        assert len(first) == height
        assert max(map(width_of, first)) <= width
        board, row = "\n".join(map(plain, first)), f"{glyphs.cursor}{step.number:>3} "
        marks = {
            each.line: rf"{each.line:>3}({glyphs.cursor}|  +[✓–×+x-] | +(yes|no|y/n) )" for each in step.lines
        }
        actions = [each.line for each in step.lines if each.commands or each.assigned]
        assert row in board
        assert all(re.search(marks[each], board) for each in actions[-1:] or list(marks)[-1:])
        can_scroll = re.search(rf"{re.escape(glyphs.dot * 3)} .* \d+ more", board)
        assert can_scroll or all(re.search(each, board) for each in marks.values())
        _, draw, caption = run.views(told)[1]
        lines = draw(told, at, caption, width, height, glyphs).lines
        assert len(lines) == height
        assert max(map(width_of, lines)) <= width
        text = "\n".join(map(plain, lines))
        assert f"step {step.number} of" in text
        assert all(re.search(each, text) for each in list(marks.values())[-1:])
        assert row in text or can_scroll, "the chart gives way only to code that does not fit beside it"


def test_two_phase_commit_blocks_unless_the_victim_has_already_voted():
    ruling = rule(treaty.PAGE, tidied(treaty.TWO_PHASE))
    calm = finale_run(ruling)
    blocks = [
        bool(with_death(calm, each.at, each.process).failure) for each in Story(ruling.program, calm).steps
    ]
    assert blocks == [True] * 5 + [False] * 2


def test_the_finale_asks_for_a_worse_moment_until_the_victim_has_signed():
    ruling = rule(treaty.PAGE, tidied(treaty.TWO_PHASE))
    calm = finale_run(ruling)
    steps = Story(ruling.program, calm).steps
    early, late = (Story(ruling.program, with_death(calm, steps[at].at, steps[at].process)) for at in (0, 4))
    assert "worse moment" in worse_moment(ruling, calm, early)
    assert worse_moment(ruling, calm, late) == ""


CAUSES = {
    "first-page-wrong-by-shop": r"`shop not in paid` is false, with baker in paid",
    "first-page-wrong-by-contents": r"`\(shop, amount\) not in paid` is false, with \(baker, 3\) in paid",
    "first-page-wrong-one-receipt": r"\d => line 19 => RECEIPT.*`number not in paid` is false",
    "first-page-wrong-counts-round": r"again.* pay\(baker, 3\).* n = 3",
    "first-page-wrong-cancels-early": r"Anna sends its last PAY.* 23 cancels a timer in step 3",
    "first-page-wrong-receipt-first": r"off the smith.* step 2, Bank .* sends that RECEIPT",
    "council-wrong-late-call": r"differ in urns\[Anna\].* CALL in round 2",
    "same-page-wrong-same-words": r"LOG => (step )?\d => step => not in taken",
    "same-page-wrong-friend-chooses": r"Anna stops for good.* needs LOG",
    "treaty-wrong-aborts-in-doubt": r"restarts.* refuse\(\).*\(state = prepared before line",
    "treaty-wrong-cancels-on-deciding": r"VOTE => no other => a timeout => 19 cancels a timer",
    "treaty-wrong-tests-the-keys": r"sign\(\).* votes = {Anna: True, Bruno: False}",
    "archive-wrong-reads-one": r"chosen => `len\(replies\) == 1` is true",
    "road-wrong-late-report": r"road = south => TELL.* road from north to south",
    "road-wrong-shared-ranks": r"HOLDS\(r=2, order=north\).* HOLDS\(r=2, order=south\)",
    "road-wrong-lowest-report": r"north => WRITE, rank, min\(",
    "road-wrong-write-is-no-promise": r"WRITE\(r=1, order=north\).* goes back from 2 to 1",
    "road-wrong-holds-not-reset": r"holds => HOLDS\(r=2, .* HOLDS\(r=4, ",
    "road-wrong-stale-votes": r"accepts => ACCEPTED\(n=1\).* ACCEPTED\(n=5\)",
    "road-wrong-proposes-again": r"val = south => val from north to south",
    "road-wrong-old-report-after-refusal": r"road = north => reports => asked=1, .*asked=3, ",
    "road-wrong-ballots-have-a-ceiling": r"NO\(p=8\).{,20} sends ASK\(n=7\)",
    "road-wrong-ballots-wrap": r"\d => `n >= promised` is false",
    "road-wrong-deaf-to-high-ranks": r"r < 100` is false",
    "road-wrong-no-new-ballot": r"ACCEPTED => `n >= promised` is false, with n = 1",
}


def test_only_a_search_without_bounds_says_that_a_protocol_holds():
    assert "holds" in victory(Ruling(treaty.PAGE, ""))
    assert "every run that was tried" in victory(Ruling(page_for("road-right-paxos"), ""))


def sample_narrator(name):
    return narrator_of(rule(page_for(name), tidied(text_of(name))))


@pytest.mark.parametrize(
    "name",
    soak_except(CAUSES, *(e for e in CAUSES if e.startswith(("first", "treaty"))), "road-wrong-no-new-ballot"),
)
def test_the_facts_show_a_classic_mistake(name):
    told = sample_narrator(name)
    assert_tells(told, CAUSES[name])
    assert_is_true(told)


def edited(name, *replacements):
    text = text_of(name)
    for old, new in replacements:
        assert old in text
        text = text.replace(old, new)
    told = narrator_of(rule(page_for(name), tidied(text)))
    assert_is_true(told)
    return told


@pytest.mark.soak
def test_a_number_that_a_process_does_not_store_can_be_found():
    told = edited(
        "road-wrong-stale-promises",
        ("    promises[sender] =", "    if n != ballot:\n        return\n    promises[sender] ="),
        ("= n, n, value", "= n, accepted_n if value == accepted_value else n, value"),
    )
    assert_tells(told, "ACCEPTED => step => accepted_n if value == accepted_value")


def test_an_overtaking_is_mentioned_only_if_the_order_makes_a_difference():
    text = """
customer, memory:
    has_news = False
customer, on start():
    send(Bank, PAY, bills)
    start_timer()
customer, on timer():
    send(Bank, PAY, bills)
    start_timer()
customer, on NEWS():
    has_news = True
customer, on DONE():
    for shop, amount in bills:
        tick_off(shop if CONDITION else "nobody")
bank, memory:
    has_paid = False
bank, on PAY(items):
    if not has_paid:
        has_paid = True
        for shop, amount in items:
            pay(shop, amount)
    send(sender, NEWS)
    send(sender, DONE)
"""
    page = page_for("first-page")
    ruling = rule(page, tidied(text.replace("CONDITION", "has_news")))
    assert "DONE overtakes NEWS in step 3" in narrator_of(ruling).cause
    # The same run, of a protocol that goes wrong in either order.
    program = read(page, tidied(text.replace("CONDITION", "has_news and False")))
    world = World(program.within(ruling.verdict.attack.world.setup), program.handlers)
    told = Narrator(page, Story(program, play(world, ruling.verdict.attack.moves)))
    assert "calls tick_off(nobody)" in told.cause
    assert "overtakes" not in told.cause


def test_a_long_run_says_how_many_steps_it_leaves_out():
    text = "on start():\n    send(OTHERS, ECHO)\non ECHO():\n    send(OTHERS, ECHO)\n"
    told = narrator_of(rule(treaty.PAGE, text))
    fold = told.folds[-1]
    assert told.decisive.number not in fold
    assert f"({len(fold)} steps left out)" in "".join(steps(told, folded=True))
    assert f"{len(fold)} steps left out" in drawn(told, fold[0] - 2)
    assert f"{UNICODE.cursor}{fold[0]:>3} " in drawn(told, fold[0] - 1)


def drawn(told, step):
    return "\n".join(map(plain, run.draw(told, step, run.explanation(told), 78, 21, UNICODE).lines))


def test_a_long_explanation_leaves_room_for_the_note_after_it():
    told = narrator("WRITES_TOO_LATE")
    caption = [*run.explanation(told), ("Storm had too many runs to try.", "gold")]
    text = " ".join(" ".join(map(plain, run.draw(told, 0, caption, 58, 17, UNICODE).lines)).split())
    assert told.consequence in text
    assert text.endswith(f". {UNICODE.more} Storm had too many runs to try.")


def test_the_faces_show_the_traitor_and_who_is_harmed():
    page = page_for("council")
    told = narrator_of(rule(page, tidied(page.file.page.starter)))
    assert "(O_O)" not in drawn(told, 0)
    assert re.search(r"\(-_o\) Anna +traitor.*\(O_O\) Dora", drawn(told, told.decisive.number - 1), re.S)


def test_equal_letters_keep_their_order_in_calm_weather():
    steps = sample_narrator("first-page-wrong-by-contents").story.steps
    assert [each.letter.scene.number for each in steps[3:5]] == [2, 3]


@pytest.mark.soak
def test_a_crash_that_changes_a_vote_is_named():
    text = treaty.STARTER.replace("votes = []", "votes = {}").replace(
        "votes.append(vote)", "votes[sender] = vote"
    )
    text = text.replace("all(votes)", "all(votes.values())").replace("willing)", "willing); start_timer()")
    text += "city, on timer():\n    send(OTHERS, VOTE, willing); start_timer()\n"
    cause = narrator_of(rule(treaty.PAGE, tidied(text))).cause
    assert "crashes" in cause


@pytest.mark.parametrize(("passed", "taken", "count"), [(1, 0, 1), (2, 0, 3), (2, 3, 1), (3, 1, 4), (3, 6, 0)])
def test_hints_skip_the_weathers_that_are_beaten(passed, taken, count):
    assert hints_to_take(treaty.PAGE, passed, None, taken) == count


def test_hints_skip_those_about_another_goal():
    assert hints_to_take(treaty.PAGE, 1, rule(treaty.PAGE, tidied(treaty.COUNTS_COPIES)), 0) == 2


@pytest.mark.parametrize("level", ["treaty", "council"])
def test_a_run_in_which_no_handler_runs_can_be_shown(level):
    told = narrator_of(rule(page_for(level), ""))
    assert told.sentence(told.decisive).endswith("has no such handler.")
    assert told.line_of(told.decisive) is None
    assert len(run.draw(told, 0, run.explanation(told), 78, 21, UNICODE).lines) == 21


@pytest.mark.soak
def test_a_jam_is_not_blamed_on_letters_that_it_cuts_off():
    text = "on start():\n    send(OTHERS, ECHO)\non ECHO():\n    send(OTHERS, ECHO)\n"
    told = narrator_of(rule(treaty.PAGE, text))
    assert "the network is full" in told.consequence
    assert re.search(r"line 4 sends ECHO.* \d+ times", told.cause)
    assert not re.search("lost|never arrive", told.cause)


@pytest.mark.soak
def test_a_long_line_of_code_is_broken_between_names():
    code = (("  promises.append((ballot,accepted_value))", "plain"),)
    assert [plain(each) for each in wrapped_line(code, 22, 4)] == [
        "  promises.append((",
        "    ballot,",
        "    accepted_value))",
    ]


@pytest.mark.soak
@pytest.mark.parametrize("condition", ["b < 7", "b != 7"])
def test_a_bug_at_a_late_ballot_gets_a_short_run_that_shows_the_write(condition):
    name = "road-wrong-careless-from-seven"
    told = narrator_of(rule(page_for(name), tidied(text_of(name).replace("b < 7", condition))))
    assert len(told.story.steps) < 100
    assert_tells(told, f"north|south => . => {condition}")


def test_in_rounds_a_letter_is_never_read_in_the_round_that_sends_it():
    text = "general, on start():\n    send(me, A)\ngeneral, on A():\n    send(me, A)\n    send(me, A)\n"
    story = narrator_of(rule(page_for("council"), text)).story
    late = [each for each in story.steps if each.letter and each.round == 2]
    assert {each.letter.scene.round for each in late} == {1}


def test_the_finale_does_not_expect_the_dead_to_send_again():
    program = read(treaty.PAGE, text := tidied(treaty.TWO_PHASE))
    ruling = Ruling(treaty.PAGE, text, program)
    told = [Narrator(treaty.PAGE, each) for each in blocking_runs(ruling, finale_run(ruling))]
    assert any("never arrives" in each.text for each in told)
    for each in told:
        assert_is_true(each)
