"""The two-generals solver, checked against the generic search and closed forms, with witnesses replayed."""

from itertools import product

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.oracle.search import answer as searched
from engine.oracle.two_generals.solver import answer
from engine.protocols import machine
from engine.protocols.two_generals.messengers import Bundle, Messengers
from tests.engine.oracle.letters import Plan, plan, plans, positions
from tests.engine.worlds import decided, ends, two
from tests.soak import scaled

PROMISES = ("agreement", "validity", "termination")


def asked(start: Run[Configuration] | Rounds, about: str = "agreement", wanted: bool = False) -> Question:
    run = Run(start) if isinstance(start, Rounds) else start
    return Question(run, about, wanted, frozenset({"network"}), {}, "captures")


def same_as_the_search(question: Question) -> Answer:
    """The answer, after checking it against the generic search and replaying its witness."""
    found, got = searched(question), answer(question)
    assert (got.verdict, got.cost) == (found.verdict, found.cost)
    if got.verdict == "winnable":
        replays(question, got)
    else:
        assert (got.line, got.cost) == (None, None)
    if got.verdict == "impossible":
        assert got.proof[0] == got.because.text
    return got


def replays(question: Question, got: Answer) -> None:
    """Check that the witness extends the start, finishes, reaches the goal and has the reported cost."""
    assert got.line is not None
    assert got.line.picks[: len(question.start.picks)] == question.start.picks
    line = Run(question.model, got.line.picks)
    assert line.over
    assert question.reached(line.now)
    assert line.spent().get("captures", 0) - question.start.spent().get("captures", 0) == got.cost


SMALL = [
    two("acknowledgements", depth=1),
    two("acknowledgements", depth=4),
    two("acknowledgements", wish=RETREAT, depth=2),
    two("acknowledgements", depth=5, captures=1),
    two("flooding-messengers", copies=4),
    two("flooding-messengers", copies=4, captures=3),
    two("act-on-acknowledgement", copies=2, acks=3),
    two("act-on-acknowledgement", copies=3, acks=2, captures=2),
    two("act-on-acknowledgement", copies=3, acks=3, captures=2),
    plan([(0, 0), (0, 0), (1, 1), (1, 2), (0, 3), (0, 3)], (2, 3)),
    plan([(0, 0), (0, 0), (1, 1), (1, 2), (0, 3), (0, 3)], (1, 2), captures=2),
    plan([(1, 0), (1, 0), (0, 1), (0, 2), (1, 3)], (3, 2)),
    plan([(0, 0), (1, 0), (0, 2), (1, 1), (1, 1)], (0, 1)),
    plan([(0, 0), (1, 0), (1, 1)], (5, 2)),
    plan([(0, 0), (0, 0)], (3, 1)),
    plan([], (0, 0)),
    plan([], (0, 1)),
    plan([(1, 0), (0, 1)], (0, 0), wish=RETREAT),
]


class TestSmall:
    @pytest.mark.parametrize("model", SMALL)
    def test_every_position_matches_the_search(self, model: Rounds) -> None:
        """Including mid-round and final positions, for both truth values of every property."""
        for run in positions(model):
            for about, wanted in product(PROMISES, (True, False)):
                same_as_the_search(asked(run, about, wanted))


@pytest.mark.soak
@settings(max_examples=scaled(150), deadline=None, derandomize=True)
@given(plans(), st.sampled_from([None, None, 1, 2, 3]), st.sampled_from([ATTACK, ATTACK, ATTACK, RETREAT]))
def test_random_plans_agree_with_the_search(drawn: Plan, captures: int | None, wish: str) -> None:
    model = plan(*drawn, captures=captures, wish=wish)
    for about, wanted in product(PROMISES, (True, False)):
        same_as_the_search(asked(model, about, wanted))


@settings(max_examples=scaled(100), deadline=None, derandomize=True)
@given(st.data())
def test_from_any_position_it_agrees_with_the_search(data: st.DataObject) -> None:
    model = plan(*data.draw(plans(8, 5)), captures=data.draw(st.sampled_from([None, None, 2, 4])))
    run: Run[Configuration] = Run(model)
    for _ in range(data.draw(st.integers(0, 6))):
        if run.pending is not None:
            run = run.then(data.draw(st.integers(0, len(run.pending.options) - 1)))
    same_as_the_search(asked(run, "agreement", data.draw(st.booleans())))


@settings(max_examples=scaled(150), deadline=None, derandomize=True)
@given(plans(12, 6))
def test_every_nontrivial_plan_can_be_broken(drawn: Plan) -> None:
    """The impossibility theorem: only "never attack" and "always attack" survive enough captures."""
    model = plan(*drawn)
    got = answer(asked(model))
    full = decided(Run(model).finish_honestly().now)
    if full == "RR":
        assert (got.verdict, got.because.rule) == ("impossible", "never attacks")
    elif full != "AA":
        assert (got.verdict, got.cost) == ("winnable", 0)
    elif drawn[1] == (0, 0):
        assert (got.verdict, got.because.rule) == ("impossible", "always attacks")
    else:
        assert got.verdict == "winnable"
        assert got.cost
        replays(asked(model), got)


@settings(max_examples=scaled(40), deadline=None, derandomize=True)
@given(plans(5, 3))
def test_the_cost_is_the_minimum_over_all_captures(drawn: Plan) -> None:
    """A second method: enumerate all final configurations and count the captures in each."""
    model = plan(*drawn)
    parted = [now.taken for now in ends(model) if decided(now) in ("AR", "RA")]
    assert answer(asked(model)).cost == min(parted, default=None)


@pytest.mark.soak
@settings(max_examples=scaled(40), deadline=None, derandomize=True)
@given(plans(40, 12))
def test_witnesses_for_large_plans_replay_and_need_their_full_budget(drawn: Plan) -> None:
    messages, marches = drawn
    got = answer(asked(plan(messages, marches)))
    if got.cost:
        replays(asked(plan(messages, marches)), got)
        enough = answer(asked(plan(messages, marches, captures=got.cost)))
        assert enough.cost == got.cost
        if got.cost > 1:
            short = answer(asked(plan(messages, marches, captures=got.cost - 1)))
            assert (short.verdict, short.because.rule) == ("impossible", "too few captures")


class TestClosedForms:
    @pytest.mark.parametrize("k", [1, 2, 3, 4, 5, 12, 30])
    def test_a_chain_breaks_at_its_last_message(self, k: int) -> None:
        got = answer(asked(two("acknowledgements", depth=k)))
        assert got.cost == 1
        assert got.line is not None
        assert got.line.picks == (*(0,) * (k - 1), 1)

    @pytest.mark.parametrize("k", [1, 2, 3, 20, 30, 50])
    def test_breaking_a_flood_takes_every_messenger(self, k: int) -> None:
        got = answer(asked(two("flooding-messengers", copies=k)))
        assert got.cost == k
        assert got.line is not None
        assert got.line.picks == (k,)
        short = answer(asked(two("flooding-messengers", copies=k + 1, captures=k)))
        assert short.verdict == "impossible"

    @pytest.mark.parametrize(("k", "r"), [(1, 1), (3, 4), (4, 3), (20, 20), (30, 1), (50, 50)])
    def test_the_receipts_are_the_cheapest_to_capture(self, k: int, r: int) -> None:
        got = answer(asked(two("act-on-acknowledgement", copies=k, acks=r)))
        assert got.cost == r
        assert got.line is not None
        assert got.line.picks == (0, r)

    @pytest.mark.parametrize("copies", [2, 20, 30])
    def test_copies_at_every_hop(self, copies: int) -> None:
        """Orders, receipts and receipts for receipts. Any message of a bundle triggers the next bundle."""
        bundles = [Bundle(0, copies, None, ""), Bundle(1, copies, 0, ""), Bundle(0, copies, 1, "")]
        for marches, fewest in (((copies, 2 * copies), 1), ((1, copies + 1), copies), ((1, 1), copies)):
            got = answer(asked(Rounds(Messengers(bundles, marches), (ATTACK, None), Faults(captures=None))))
            assert got.cost == fewest

    def test_the_verdict_does_not_depend_on_message_names(self) -> None:
        for k in range(1, 8):
            chain = [(j % 2, j) for j in range(k)]
            assert answer(asked(plan(chain, (k // 2, (k + 1) // 2)))).cost == 1

    @pytest.mark.soak
    def test_a_plan_of_hundreds_of_messages(self) -> None:
        """A comb: a chain of 128 and as many messages beside it."""
        chain = [(j % 2, j) for j in range(128)]
        comb = chain + [(1 - sender, number) for number, (sender, _) in enumerate(chain, 1)]
        got = answer(asked(plan(comb, (128, 128))))
        assert got.cost == 1
        replays(asked(plan(comb, (128, 128))), got)


class TestExplanations:
    @pytest.mark.parametrize(
        ("model", "rule", "text"),
        [
            (
                plan([(0, 0), (1, 1)], (5, 5)),
                "never attacks",
                "Even when every letter arrives, nobody marches, so nobody marches alone.",
            ),
            (
                plan([(0, 0), (1, 1)], (0, 0)),
                "always attacks",
                "Both march whatever arrives, so nobody marches alone.",
            ),
            (
                plan([(0, 0)], (0, 2)),
                "breaks itself",
                "Even when every letter arrives, Belisarius marches, Narses stays: the plan fails on its own.",
            ),
            (
                two("acknowledgements", depth=4),
                "fewest captures",
                "1 capture does it: Belisarius holds 1 letter of the 2 he needs and stays, Narses holds 2"
                " letters, needs 2 and marches. Nobody answers the letter that is taken: Narses cannot notice.",
            ),
            (
                two("flooding-messengers", copies=5),
                "fewest captures",
                "5 captures do it: Belisarius needs none and marches, Narses holds 0 letters of the 1 he needs"
                " and stays. Nobody answers any of the letters that are taken: Belisarius cannot notice.",
            ),
        ],
    )
    def test_the_text_of_each_explanation(self, model: Rounds, rule: str, text: str) -> None:
        got = answer(asked(model))
        assert (got.because.rule, got.because.text) == (rule, text)

    def test_capturing_an_answered_message_can_be_noticed(self) -> None:
        """Capturing message 1 also stops its reply, which Belisarius does not need."""
        got = answer(asked(plan([(0, 0), (1, 1)], (0, 1))))
        assert got.because.text == (
            "1 capture does it: Belisarius needs none and marches, Narses holds 0 letters of the 1 he needs and"
            " stays."
        )

    def test_the_proof_for_too_few_captures(self) -> None:
        got = answer(asked(two("act-on-acknowledgement", copies=3, acks=4, captures=2)))
        assert got.proof == (
            "Making one march alone takes 4 captures; the city has 2.",
            "Belisarius never marches alone: whatever keeps Narses from marching stops Belisarius too.",
            "For Narses to march alone, Belisarius must hold no letter: 4 captures.",
        )
        got = answer(asked(two("flooding-messengers", copies=5, captures=4)))
        assert got.proof == (
            "Making one march alone takes 5 captures; the city has 4.",
            "For Belisarius to march alone, Narses must hold no letter: 5 captures.",
            "Narses never marches alone: Belisarius marches in any case.",
        )

    def test_explanations_from_a_later_position(self) -> None:
        run = Run(two("acknowledgements", depth=3)).then(0)
        lost = Run(two("act-on-acknowledgement", copies=3, acks=4)).then(3)
        assert lost.over
        assert answer(asked(lost)).because.text == "There are no choices left: Belisarius and Narses stay."
        halted = Run(plan([(0, 0), (0, 0), (1, 1)], (1, 1))).then(1)
        assert answer(asked(halted)).because.text == (
            "If nothing more is captured, Narses marches, Belisarius stays."
        )
        assert answer(asked(run, "validity")).because.text == (
            "If no letter is taken, every message arrived and both march; if one is taken, nothing is promised."
        )
        assert answer(asked(two("flooding-messengers", copies=2), "termination")).because.text == (
            "Both decide after the last round, whatever they hold by then."
        )

    def test_both_hold_enough_already(self) -> None:
        """One of two orders has arrived, so neither the other nor the reply matters any more."""
        run = Run(plan([(0, 0), (0, 0), (1, 1)], (0, 1))).then(0)
        got = answer(asked(run))
        assert (got.verdict, got.because.rule) == ("impossible", "always attacks")

    def test_validity_is_vacuous_after_a_capture(self) -> None:
        run = Run(two("act-on-acknowledgement", copies=2, acks=2)).then(1)
        got = answer(asked(run, "validity"))
        assert got.verdict == "vacuous"
        assert got.because.text == ("It does not apply here: a message was captured, so nothing is promised.")

    def test_agreement_can_be_restored_by_more_captures(self) -> None:
        """One of two orders is lost, so the general that needs both stays. The other must be stopped too."""
        run = Run(plan([(0, 0), (0, 0), (1, 2)], (1, 2))).then(1)
        got = same_as_the_search(asked(run, "agreement", True))
        assert got.cost == 1
        wild = answer(asked(plan([(0, 0)], (0, 2)), "agreement", True))
        assert wild.proof == (
            "Captures never add a letter: a general who stays when all arrive cannot be made to march.",
            "Keeping the other from marching is impossible.",
        )
        poor = Run(plan([(0, 0), (0, 0), (1, 2), (1, 2)], (1, 2), captures=2)).then(1)
        assert answer(asked(poor, "agreement", True)).cost == 1

    def test_the_explanation_without_an_attack_order(self) -> None:
        got = answer(asked(two("acknowledgements", wish=RETREAT, depth=2)))
        assert (got.verdict, got.because.rule) == ("impossible", "never attacks")
        rash = answer(asked(plan([(1, 0)], (0, 0), wish=RETREAT)))
        assert (rash.cost, rash.because.rule) == (0, "breaks itself")
        idle = answer(asked(plan([(1, 0)], (0, 0), wish=RETREAT), "agreement", True))
        assert (idle.because.rule, idle.because.text) == (
            "no wish",
            "It does not matter here what the city captures: Narses marches, Belisarius stays.",
        )


class TestLimits:
    def test_a_truncated_proof_claims_only_what_it_knows(self) -> None:
        """The limit allows solving the cheaper outcome, but not the other one."""
        question = asked(two("act-on-acknowledgement", copies=3, acks=4, captures=2))
        full = answer(question)
        cut = answer(question, SearchLimits(states=full.states - 1))
        assert (cut.verdict, cut.proof[0], cut.proof[2]) == ("impossible", full.proof[0], full.proof[2])
        assert cut.proof[1] == "Making Belisarius march alone takes more captures, or cannot be done."

    def test_the_search_limit_gives_unknown(self) -> None:
        question = asked(plan([(j % 2, j) for j in range(12)], (6, 6)))
        assert answer(question, SearchLimits(states=5)).verdict == "unknown"
        assert answer(question, SearchLimits(stop=lambda: True)).verdict == "unknown"

    def test_no_measure_gives_no_cost(self) -> None:
        question = Question(Run(two("acknowledgements", depth=3)), "agreement", False, frozenset({"network"}))
        got = answer(question)
        assert (got.verdict, got.cost) == ("winnable", None)
        assert got.line is not None

    def test_unsupported_questions_are_refused(self) -> None:
        chain = machine("acknowledgements", depth=2)
        mine, captures = frozenset({"network"}), Faults(captures=None)
        for model, owners, about, measure in (
            (
                Rounds(machine("information-levels", rounds=2), (ATTACK, ATTACK), captures),
                mine,
                "agreement",
                None,
            ),
            (
                Rounds(chain, (ATTACK, None), Faults(captures=1, roads=NetworkFaults(delays=1))),
                mine,
                "agreement",
                None,
            ),
            (Rounds(chain, (ATTACK, None), Faults(captures=1, crashes=1)), mine, "agreement", None),
            (Rounds(chain, (ATTACK, None), Faults((1,), captures=1)), mine, "agreement", None),
            (Rounds(chain, (ATTACK, None), captures, held=(1,)), mine, "agreement", None),
            (Rounds(chain, (ATTACK, None), captures), frozenset({"scheduler"}), "agreement", None),
            (Rounds(chain, (ATTACK, None), captures), mine, "consistency", None),
            (Rounds(chain, (ATTACK, None), captures), mine, "agreement", "crashes"),
        ):
            with pytest.raises(Unanswerable):
                answer(Question(Run(model), about, False, owners, {}, measure))
