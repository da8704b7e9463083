"""Indistinguishable worlds, a general's duty in each, and the votes that traitors cannot change."""

import pytest

from engine.model.agents import Flip, Split
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.play_out import play
from engine.model.run import Run, indistinguishable
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.epistemic.nearest_worlds import worlds
from engine.oracle.epistemic.possible_traitors import duty, received_orders
from engine.oracle.epistemic.worlds import behaviours, indistinguishable_worlds, refuting_world
from engine.oracle.oral.lemmas import sure_votes
from engine.protocols.oral.oral_messages import OralMessages
from tests.engine.oracle.armies import army, two_faced
from tests.engine.worlds import ic, om, say, two


def oral(model: Model) -> OralMessages:
    assert isinstance(model.machine, OralMessages)
    return model.machine


class TestThreeGenerals:
    """The whole impossibility proof: slides 15 and 16."""

    def w1(self, to_l1: str, to_l2: str) -> Run[Configuration]:
        """The commander is the traitor."""
        return say(om(3, 1, ATTACK, (0,)), {((0,), 1): to_l1, ((0,), 2): to_l2})

    def lying(self, liar: int, order: str, lie: str) -> Run[Configuration]:
        """A lieutenant is the traitor."""
        return say(om(3, 1, order, (liar,)), {((0, liar), 3 - liar): lie})

    def test_slide_15_has_two_worlds(self) -> None:
        """L1 is told A and hears R. Either L2 lied (so attack), or C did (so L2 retreats by the rule)."""
        real = self.lying(2, ATTACK, RETREAT)
        found = worlds(real, 1)
        assert found.duty.order == ATTACK
        assert found.complete
        assert found.traitor_sets == (frozenset({0}), frozenset({2}))
        assert (found.before, found.most) == (3, 1)
        (other,) = found.found
        assert found.otherwise is other
        assert other.traitors == (0,)
        assert other.distance == (1, 1)
        assert other.title() == "C is the traitor"
        assert other.duty(1).order == RETREAT
        assert other.duty(1).why == "L2 retreats"
        assert indistinguishable(1, real, other.run)
        assert found.meter("L1 has") == "2 of 3 sets of traitors fit what L1 has heard."

    def test_slide_15_from_the_other_world(self) -> None:
        real = self.w1(ATTACK, RETREAT)
        found = worlds(real, 1)
        assert found.duty.order == RETREAT
        (other,) = found.found
        assert other.title() == "L2 is the traitor, C ordered ATTACK"
        assert other.duty(1).why == "the loyal commander said ATTACK"
        assert found.otherwise is other

    def test_slide_16_is_the_mirror_image(self) -> None:
        """L2 in W1 was told R and hears A: its other world has a loyal R with L1 lying, not a loyal A."""
        found = worlds(self.w1(ATTACK, RETREAT), 2)
        (other,) = found.found
        assert (other.traitors, other.order) == ((1,), RETREAT)
        mirrored = worlds(self.w1(RETREAT, ATTACK), 2)
        (other,) = mirrored.found
        assert (other.traitors, other.order) == ((1,), ATTACK)
        assert not indistinguishable(2, self.w1(ATTACK, RETREAT), self.lying(1, ATTACK, RETREAT))

    def test_the_default_determines_which_property_fails(self) -> None:
        """A general told ATTACK that hears RETREAT has two conflicting duties, so no rule is safe.

        Conversely, both worlds require RETREAT: with that default validity fails, never agreement.
        """
        machine = OralMessages(3, 1)
        duties: dict[str, set[frozenset[str]]] = {ATTACK: set(), RETREAT: set()}
        for traitors in ((0,), (2,)):
            for order in ORDERS:
                for run in behaviours(machine, order, traitors):
                    found = worlds(run, 1)
                    if found.traitor_sets == (frozenset({0}), frozenset({2})):
                        ought = {world.duty(1).order for world in found.found} | {found.duty.order}
                        duties[received_orders(run, 1)[(0,)] or ""].add(frozenset(ought))
        assert duties == {ATTACK: {frozenset(ORDERS)}, RETREAT: {frozenset({RETREAT})}}

    def test_with_three_generals_either_decision_is_refuted(self) -> None:
        model = army(3, 1, (2,))
        dealt = play(model, {"traitor": Flip()})
        found = indistinguishable_worlds(oral(model), 1, dealt.view(1))
        assert all(indistinguishable(1, dealt, world.run) for world in found)
        attacking, retreating = (refuting_world(found, 1, order) for order in ("attack", "retreat"))
        assert attacking is not None
        assert retreating is not None
        assert attacking.traitors == (0,)
        assert attacking.verdict(1, "attack").why == "L1 attacks, L2 retreats"
        assert retreating.traitors == (2,)
        assert retreating.verdict(1, "retreat").why == "L1 retreats though the loyal commander said ATTACK"


def test_with_four_generals_the_rule_is_never_refuted() -> None:
    """With four generals and one traitor the rule is safe in every world with the same view."""
    model = army(4, 1, (3,))
    dealt = play(model, {"traitor": Flip()})
    found = indistinguishable_worlds(oral(model), 1, dealt.view(1))
    rule = dealt.now.decisions[1]
    assert refuting_world(found, 1, rule) is None
    assert refuting_world(found, 1, "retreat") is not None
    near = worlds(dealt, 1)
    assert near.complete
    assert near.against(rule) is near.otherwise is None
    assert near.against(RETREAT) is not None


def test_too_many_worlds_are_refused() -> None:
    model = army(7, 2, (6,))
    dealt = play(model, {})
    with pytest.raises(ValueError, match="too many"):
        indistinguishable_worlds(oral(model), 1, dealt.view(1), most_traitors=2)


def test_slide_22_beyond_the_bound_refutes_either_decision() -> None:
    """OM(1) with C and L1 as traitors: for either of L2's decisions, a two-traitor world refutes it."""
    real = play(army(8, 1, (0, 1)), {"traitor:0": two_faced(4, 8), "traitor:1": Split()})
    found = worlds(real, 2, enough=1000)
    assert found.duty.parted
    assert found.duty.why == "the others disagree: L3 and L4 attack, L5, L6 and L7 retreat"
    assert found.complete
    near = {decision: found.against(decision) for decision in ORDERS}
    assert {d: w and w.distance for d, w in near.items()} == {ATTACK: (2, 4), RETREAT: (1, 3)}
    for decision, world in near.items():
        assert world is not None
        assert world.duty(2).broken_by(decision)


def test_the_number_of_traitor_sets_falls_each_round() -> None:
    model = army(8, 2, (0, 1))
    cast = {"traitor:0": two_faced(4, 8), "traitor:1": Flip()}
    whole = play(model, cast)
    left = []
    run: Run[Configuration] = Run(model)
    for pick in whole.picks:
        found = worlds(run, 5, enough=1)
        assert found.traitor_sets is not None
        left.append(len(found.traitor_sets))
        assert found.before == 29
        run = run.then(pick)
        if left[-1] < 3:
            break
    final = worlds(whole, 5)
    assert final.traitor_sets == (frozenset({0, 1}),)
    assert left == sorted(left, reverse=True)
    assert left[0] == 29
    assert final.meter("L5 has") == "Only one of 29 sets of traitors fits what L5 has heard."


def test_an_unfinished_run_counts_only_completed_rounds() -> None:
    """After round 1 both orders are possible. Each world stops where the run does, if it can."""
    model = army(4, 1, (0, 3))
    start = worlds(Run(model), 1, enough=1000)
    assert {(w.traitors, w.order) for w in start.found if not w.traitors} == {((), ATTACK), ((), RETREAT)}
    told_attack = Run(model).then(0, 0, 1)
    assert told_attack.now.round == 2
    assert not told_attack.over
    early = worlds(told_attack, 1, enough=1000)
    assert {w.order for w in early.found if 0 not in w.traitors} == {ATTACK}
    commander = next(w for w in early.found if w.traitors == (0, 3))
    assert indistinguishable(1, told_attack, commander.run)
    late = worlds(told_attack.finish_honestly(), 1, enough=1000)
    assert early.traitor_sets is not None
    assert late.traitor_sets is not None
    assert set(late.traitor_sets) < set(early.traitor_sets)


def test_the_commanders_duty_is_its_own_order() -> None:
    found = worlds(play(army(4, 1, (3,)), {"traitor": Flip()}), 0)
    assert found.duty.why == "it is his own order"
    assert found.traitor_sets is not None
    assert len(found.traitor_sets) == found.before == 4
    assert found.otherwise is None


def test_duty_in_interactive_consistency_is_to_agree() -> None:
    real = say(ic((ATTACK, ATTACK, RETREAT, RETREAT), 1, (3,)), {((0, 3), 1): RETREAT})
    found = worlds(real, 1)
    assert found.traitor_sets == (frozenset({0}), frozenset({3}))
    assert found.complete
    assert found.found
    for world in found.found:
        assert indistinguishable(1, real, world.run)
    assert found.otherwise is None


class TestTwoGenerals:
    """The generals cannot see captures."""

    def test_the_sender_of_the_last_message_cannot_tell_if_it_arrived(self) -> None:
        found = worlds(Run(two("acknowledgements", depth=3)).finish_honestly(), 0)
        assert found.duty.why == "every message arrived"
        assert found.traitor_sets is None
        (other,) = found.found
        assert found.otherwise is other
        assert other.title() == "letter 3 is taken"
        assert other.duty(0) == duty(other.run, 0)
        assert other.duty(0).why == "Narses stays"

    def test_the_receiver_of_the_last_message_knows(self) -> None:
        found = worlds(Run(two("acknowledgements", depth=3)).finish_honestly(), 1)
        assert found.complete
        assert found.found == ()

    def test_a_general_that_hears_nothing_cannot_tell_the_input(self) -> None:
        real = Run(two("acknowledgements", depth=2)).then(1)
        found = worlds(real, 1)
        assert "Belisarius did not want to attack" in [w.title().rpartition(", ")[2] for w in found.found]

    def test_worlds_with_many_copies_of_a_message(self) -> None:
        found = worlds(Run(two("flooding-messengers", copies=30)).finish_honestly(), 0)
        world = found.otherwise
        assert world is not None
        assert (world.title(), world.cost) == ("30 letters are taken", 30)


def test_the_duty_of_a_general() -> None:
    loyal = play(army(4, 1, (3,)), {"traitor": Flip()})
    assert duty(loyal, 1).why == "the loyal commander said ATTACK"
    assert not duty(loyal, 1).broken_by(ATTACK)
    assert duty(loyal, 1).broken_by(RETREAT)
    alone = play(army(3, 1, (0, 2)), {})
    assert duty(alone, 1).why == "nobody else is loyal"
    assert not any(duty(alone, 1).broken_by(order) for order in ORDERS)
    parted = play(army(8, 1, (0, 1)), {"traitor:0": two_faced(4, 8), "traitor:1": Split()})
    assert all(duty(parted, 3).broken_by(order) for order in ORDERS)


def test_a_held_general_may_have_deviated_from_the_rule() -> None:
    oral_ = om(4, 1, traitors=(0,))
    model = Rounds(oral_.machine, oral_.inputs, Faults((0,)), held=(2, 3))
    real = play(model, {"general:2": Script(decides={2: RETREAT}), "general:3": Script(decides={3: RETREAT})})
    assert duty(real, 1).order == RETREAT
    assert worlds(real, 1).complete


def test_sure_votes_are_counted() -> None:
    assert sure_votes(play(army(4, 1, (3,)), {}), (0,), 1, (3,)) == 2
    slide = {"traitor:0": two_faced(4, 8)}
    assert sure_votes(play(army(8, 1, (0, 7)), slide), (0,), 2, (7,), "attack") == 4
    assert sure_votes(play(army(8, 2, (0, 1)), slide), (0, 2), 5, (1,)) == 5
    with pytest.raises(ValueError, match="no vote"):
        sure_votes(play(army(4, 1, (3,)), {}), (2,), 1, (3,))


def test_a_traitor_sender_controls_the_counters_own_vote() -> None:
    run = play(army(4, 1, (0,)), {"traitor": Script.of([Says(0, (), 1, "retreat")])})
    assert sure_votes(run, (0,), 1, (0,)) == 2
