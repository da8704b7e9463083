"""What is said and drawn about a run is true of that run."""

import re

import pytest

from engine.events import Send
from engine.oracle.question import SearchLimits
from engine.standing_orders.search.weathers import judge
from levels.page.explain.causes.waiting import stalls
from levels.page.explain.story import Story
from levels.page.finale import finale_run, with_death, worse_moment
from levels.page.hints import hints_to_take
from levels.page.rulings import Ruling, rule, tidied
from tests.levels.page import treaty
from tests.levels.page.samples import NAMES, page_for, text_of
from tests.soak import soak_except
from tui.view.page import run
from tui.view.page.report import steps
from tui.view.page.results import narrator_of, victory
from tui.view.panels.glyphs import ASCII, UNICODE
from tui.view.panels.lines import plain, width_of

FAILURES = {
    "STARTER": r"Anna never signs or refuses\. \w+'s VOTE \w+ to .* \(step \d\) is lost, and is not sent again",
    "COUNTS_COPIES": r"reads \w+'s VOTE True twice, in steps \d and \d",
    "NO_DISK": r"faints, and forgets willing = True.* calls refuse\(\) on restarting",
    "WRITES_TOO_LATE": r"both signed and refused.* before line \d+ writes committed = True to disk",
    "DIVIDES_BY_ZERO": r"code stops at line 13: ",
}


def narrator(name):
    return narrator_of(rule(treaty.PAGE, tidied(getattr(treaty, name))))


@pytest.mark.parametrize("name", FAILURES)
def test_a_failure_is_explained_by_its_cause(name):
    assert re.search(FAILURES[name], narrator(name).text)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "words"), [("fifo-only", "sees the answer “Yes!” before"), ("causal-only", "piano")]
)
def test_same_page_breaks_causal_order_before_total_order(name, words):
    name = f"same-page-wrong-{name}"
    assert words in narrator_of(rule(page_for(name), tidied(text_of(name)))).consequence


def test_an_input_that_is_none_takes_no_room():
    page = page_for("same-page")
    told = narrator_of(rule(page, tidied(page.file.page.starter)))
    text = "\n".join(map(plain, run.draw(told, 0, run.explanation(told), 118, 33, UNICODE).lines))
    assert "question='Halt!'" in text
    assert "=None" not in text
    assert "under the horse" in text


@pytest.mark.soak
def test_a_letter_that_is_overtaken_is_named():
    name = "same-page-wrong-shows-on-arrival"
    told = narrator_of(rule(page_for(name), tidied(text_of(name))))
    assert re.search(r"reads LINE 1 '.+', but LINE 0 '.+', which Carla sent earlier, has not", told.text)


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
            assert Send(step.process, letter.envelope.letter) in sends
    deeds = [
        story.deeds_in(p, each) for p, each in enumerate(story.trace.world.variables(story.trace.states[-1]))
    ]
    assert [story.deeds_in(p, each) for p, each in enumerate(states)] == deeds


@pytest.mark.parametrize(
    ("width", "height", "glyphs"), [(58, 17, ASCII), (78, 21, UNICODE), (118, 33, UNICODE)]
)
@pytest.mark.parametrize("name", ["STARTER", "WRITES_TOO_LATE"])
def test_every_step_fits_and_shows_its_row_and_its_last_line(name, width, height, glyphs):
    told = narrator(name)
    for at, step in enumerate(told.story.steps):
        lines = run.draw(told, at, run.explanation(told), width, height, glyphs).lines
        assert len(lines) == height
        assert max(map(width_of, lines)) <= width
        text = "\n".join(map(plain, lines))
        assert f"{glyphs.cursor}{step.number:>3} " in text
        assert not step.lines or f"{step.lines[-1].line}{glyphs.cursor}" in text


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
    "first-page-wrong-by-shop": r"cake is never paid for.* \(step 2\), but not for PAY baker 5 \(step 3\)",
    "first-page-wrong-by-contents": r"paid for one.* \(step 2\), but not for the second PAY baker 3 \(step 3\)",
    "first-page-wrong-one-receipt": r"round his shop\. With no further faults, Anna gets RECEIPT",
    "first-page-wrong-counts-round": r"reads Anna's PAY .* 4 times, and acts on the duplicate in step 5",
    "treaty-wrong-aborts-in-doubt": r"restarts and overwrites state = prepared on disk with abort",
    "treaty-wrong-late-prepare": r"answers the PREPARE of step \d+, from before Anna's last restart",
    "treaty-wrong-cancels-on-deciding": r"is not sent again: \w+ calls cancel_timer\(\) in step",
    "treaty-wrong-tests-the-keys": r"all\(votes\) tests the dictionary's keys",
    "road-wrong-late-report": r"changes road from (\w+) to \w+, after sending WRITE \d \1",
    "road-wrong-shared-ranks": r"Anna and Bruno use the same number: WRITE 2 north in step",
    "road-wrong-proposes-twice": r"uses one number twice",
    "road-wrong-lowest-report": r"reads REPORT \d \d (\w+) and REPORT \d \d (\w+), and sends WRITE \d \2",
    "road-wrong-write-is-no-promise": r"reads WRITE (\d) \w+ and changes held\w* from .+ to ",
    "road-wrong-holds-not-reset": r"calls march\(\w+\) with holds = .* still counts S\d's HOLDS",
    "road-wrong-holds-outlive-a-refusal": r"still counts S\d's OK .* changed rank from \d to \d\.$",
    "road-wrong-stale-votes": r"south\. In step \d+, \w+ acts on ACCEPTED \d, which answers [^.]*\.$",
    "road-wrong-reports-outlive-a-refusal": r"one answer to ASK \d: reps also counts S\d's REPORT [^.]*\.$",
    "road-wrong-proposes-again": r"uses one number twice",
    "road-wrong-marches-when-tired": r"calls march\(\w+\) on reading NO",
    "road-wrong-old-report-after-refusal": r"which answers the ASK \d of step \d+, although rank is now",
    "road-wrong-old-report": r"acts on REPORT 1 0 '', which answers the ASK 1 of step 1",
    "road-wrong-ballots-have-a-ceiling": r"Anna answers one NO 8 with 3 letters \(ASK 7\)",
    "road-wrong-ballots-wrap": r"marches\. From step [^.]* S1 reads PREPARE \d+ with promised = \d+\. Steps",
    "road-wrong-deaf-to-high-ranks": r"marches\. From step [^.]* S1 reads ASK 4 with noted = 99\.",
    "road-wrong-no-new-ballot": r"Anna gets PROMISE 1 0 None from S1, S2 and S3\. Steps \d+ to \d+ repeat",
}


def test_only_a_search_without_bounds_says_that_a_protocol_holds():
    assert "holds" in victory(Ruling(treaty.PAGE, ""))
    assert "every run that was tried" in victory(Ruling(page_for("road-right-paxos"), ""))


def sample_narrator(name):
    return narrator_of(rule(page_for(name), tidied(text_of(name))))


@pytest.mark.sample(every=3)
@pytest.mark.parametrize(
    "name", soak_except(CAUSES, *(each for each in CAUSES if "road" not in each), "road-wrong-no-new-ballot")
)
def test_a_classic_mistake_is_named(name):
    assert re.search(CAUSES[name], sample_narrator(name).text)


@pytest.mark.soak
def test_a_lost_letter_is_not_blamed_if_a_later_one_brings_its_contents():
    """In one chat, Bruno misses a LOG and gets a longer one. Then his own POST is lost."""
    page = page_for(name := "same-page-wrong-stops-asking")
    program = rule(page, text_of(name)).program
    chats = zip(*(map(program.within, each.setups) for each in page.weathers), strict=True)
    verdicts = (judge([[each] for each in chat], program.orders, SearchLimits())[1] for chat in chats)
    stories = (Story(program, each.attack) for each in verdicts if each.attack)
    story = next(each for each in stories if lost_kinds(each) == ["LOG", "POST"])
    assert next(stalls(story)).text.startswith("Bruno's POST")


def lost_kinds(story):
    return [each.envelope.letter.kind for step in story.steps for each in step.sent if each.lost]


def test_a_long_run_folds_only_what_it_has_shown_before():
    text = "on start():\n    send(OTHERS, ECHO)\non ECHO():\n    send(OTHERS, ECHO)\n"
    told = narrator_of(rule(treaty.PAGE, text))
    fold = told.folds[-1]
    assert told.decisive.number not in fold
    assert f"Steps {fold[0]} to {fold[-1]} run the same lines" in "".join(steps(told, folded=True))
    assert f"{len(fold)} more steps like those above" in drawn(told, fold[-1])
    assert f"{UNICODE.cursor}{fold[0]:>3} " in drawn(told, fold[0] - 1)


def drawn(told, step):
    return "\n".join(map(plain, run.draw(told, step, run.explanation(told), 78, 21, UNICODE).lines))


def test_the_faces_show_the_traitor_and_who_is_harmed():
    page = page_for("council")
    told = narrator_of(rule(page, tidied(page.file.page.starter)))
    assert "(O_O)" not in drawn(told, 0)
    assert re.search(r"\(-_o\) Anna +traitor.*\(O_O\) Dora", drawn(told, told.decisive.number - 1), re.S)


def test_equal_letters_keep_their_order_in_calm_weather():
    steps = sample_narrator("first-page-wrong-by-contents").story.steps
    assert [each.letter.scene.number for each in steps[3:5]] == [2, 3]


@pytest.mark.soak
def test_a_repeated_vote_is_not_called_an_old_answer():
    text = treaty.STARTER.replace("votes = []", "votes = {}").replace(
        "votes.append(vote)", "votes[sender] = vote"
    )
    text = text.replace("all(votes)", "all(votes.values())").replace("willing)", "willing); start_timer()")
    text += "city, on timer():\n    send(OTHERS, VOTE, willing); start_timer()\n"
    cause = narrator_of(rule(treaty.PAGE, tidied(text))).cause
    assert "faints" in cause
    assert "answers the" not in cause


@pytest.mark.parametrize(
    "name", soak_except([each for each in NAMES if "-wrong-" in each], "treaty-wrong-no-disk")
)
def test_what_is_said_about_a_step_happens_in_it(name):
    told = sample_narrator(name)
    for number, who, rest in re.findall(r"In step (\d+), (\w+) ([^.]*)", told.cause):
        sentence = told.sentence(told.story.steps[int(number) - 1])
        assert sentence.startswith(who)
        for claim in re.findall(r"(?:sends|reads|acts on|reading) ([A-Z_]{2,})|calls (\w+\()|(faints)", rest):
            assert "".join(claim) in sentence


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
    assert "jammed" in told.consequence
    assert re.fullmatch(
        r"In step \d+, \w+ answers one ECHO with 2 letters \(ECHO\)\. That .* times\.", told.cause
    )


@pytest.mark.soak
def test_a_long_line_of_code_is_broken_between_names():
    code = (("  promises.append((ballot,accepted_value))", "plain"),)
    assert [plain(each) for each in run._wrapped(code, 22, 4)] == [
        "  promises.append((",
        "    ballot,",
        "    accepted_value))",
    ]


@pytest.mark.soak
@pytest.mark.parametrize("condition", ["b < 7", "b != 7"])
def test_a_bug_at_a_late_ballot_gets_a_short_run_that_blames_the_write(condition):
    name = "road-wrong-careless-from-seven"
    told = narrator_of(rule(page_for(name), tidied(text_of(name).replace("b < 7", condition))))
    assert len(told.story.steps) < 100
    assert "acts on NO" not in told.text
    assert re.search(r"reads REPORT \d+ \d+ south, and sends WRITE \d+ north", told.text)
