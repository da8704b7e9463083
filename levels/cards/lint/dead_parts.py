"""Finds the cards, goals and diagnoses that can never apply. It may miss some, but reports no live one."""

import ast
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from engine.checker.world.goals import JAM
from engine.checker.world.trace import IDLE
from engine.language.parse.syntax import Code
from engine.language.setup import DAWN, RESTART, START, TIMER, Block, Setup
from levels.cards.lint.names import literals
from levels.format.io.problems import Problem
from levels.format.orders.night import NEAR_MISS, Diagnosis, Night


class Situation(NamedTuple):
    """A block that may run against an enemy, with the cards that it may have and the letters that they send."""

    setup: Setup
    block: Block
    cards: frozenset[str]
    sent: frozenset[str]


def dead_parts(nights: Sequence[Night]) -> Iterator[Problem]:
    yield from _dead_cards(nights)
    yield from _dead_goals(nights)
    yield from _dead_diagnoses(nights)


def _cards_in(night: Night, block: Block) -> set[str]:
    """The cards that the player may write in a block, or that are fixed in it."""
    return {line.card for line in (*night.offered(block), *night.solution[block], *night.given.get(block, ()))}


def _situations(night: Night) -> Iterator[Situation]:
    """Each block that can run tonight. Events lead to others through the letters and timers of the cards."""
    blocks = {block: _cards_in(night, block) for card in night.cards.values() for block in card.blocks}
    for setup in night.setups:
        enemy, roles = setup.enemy, set(setup.cast.values())
        lies = (kind for name in enemy.traitors for kind in setup.roles[setup.cast[name]].lies)
        events = [
            START,
            *([DAWN] if setup.rounds else []),
            *([RESTART] if enemy.crashes and enemy.restarts else []),
            *lies,
        ]
        for event in events:
            for block in (Block(role, event) for role in sorted(roles)):
                cards = blocks.get(block, set())
                codes = [code for id_ in cards for code in night.cards[id_].code]
                sent = {kind for code in codes for _, kind in code.sends}
                caused = {*sent, *([TIMER] if any(code.calls("start_timer") for code in codes) else [])}
                events += sorted(caused.difference(events))
                yield Situation(setup, block, frozenset(cards), frozenset(sent))


def _dead_cards(nights: Sequence[Night]) -> Iterator[Problem]:
    live = {card for night in nights for each in _situations(night) for card in each.cards}
    for id_, card in nights[0].cards.items():
        path = ("cards", id_)
        if id_ in live:
            if _writes_to_self(card.code) and not nights[0].setups[0].loopback:
                message = (
                    "a letter to oneself is dropped: to have it delivered, write format = 2 and no “to_self”"
                )
                yield Problem((*path, "code"), message)
        elif any(id_ in _cards_in(night, block) for night in nights for block in night.cards[id_].blocks):
            events = ", ".join(sorted(block.event for block in card.blocks))
            yield Problem(path, f"this card can never run, as nothing causes its event ({events}): remove it")
        elif any(id_ in night.hand for night in nights):
            yield Problem(path, "this card fits no open block: add one of its blocks to “open”, or remove it")
        else:
            yield Problem(path, "this card is never dealt: add it to a night's “new”, or remove it")


def _writes_to_self(codes: Iterable[Code]) -> bool:
    return any(to == "me" for code in codes for to, _ in code.sends)


def _goals_of(night: Night) -> set[str]:
    """Whatever a diagnosis can be asked to explain in a night."""
    goals = {goal.id for goal in night.all_goals}
    return {*goals, JAM, IDLE, *([NEAR_MISS] if night.attack else [])}


def _dead_goals(nights: Sequence[Night]) -> Iterator[Problem]:
    for goal in (each for each in nights[0].consequences if not any(each in _goals_of(n) for n in nights)):
        yield Problem(("goals", goal), "no night has this goal: add it to a night's “goals”, or remove it")


def _dead_diagnoses(nights: Sequence[Night]) -> Iterator[Problem]:
    diagnoses, situations = nights[0].diagnoses, {night: list(_situations(night)) for night in nights}
    for at, diagnosis in enumerate(diagnoses):
        asked = [night for night in nights if _goals_of(night).intersection(diagnosis.goals)]
        if not asked:
            message = "this diagnosis can never apply, as no night has its goals: change them, or remove it"
            yield Problem(("diagnosis", at, "goal"), message)
        elif not any(
            _can_hold(diagnosis.when.body[0], {"step": each}, situations[n])
            for n in asked
            for each in situations[n]
        ):
            message = (
                "this diagnosis can never apply: no night with its goals has such a step. Correct or remove it"
            )
            yield Problem(("diagnosis", at, "when"), message)
        elif set(diagnosis.goals) <= {
            goal for each in diagnoses[:at] if _covers(each, diagnosis) for goal in each.goals
        }:
            message = "this diagnosis can never apply, as an earlier one fits whenever it does: move it up"
            yield Problem(("diagnosis", at, "when"), message)


def _covers(earlier: Diagnosis, later: Diagnosis) -> bool:
    return _conditions(earlier.when.body[0]) <= _conditions(later.when.body[0])


def _conditions(node: ast.AST) -> set[str]:
    """The parts that are joined by `and`."""
    match node:
        case ast.BoolOp(ast.And(), parts):
            return set().union(*map(_conditions, parts))
        case ast.Constant(True):
            return set()
    return {ast.dump(node)}


def _can_hold(node: ast.AST, steps: Mapping[str, Situation], others: Sequence[Situation]) -> bool:
    """Whether a condition may be true. `steps` has the situation of each name that stands for a step."""
    match node:
        case ast.BoolOp(op, parts):
            return (all if isinstance(op, ast.And) else any)(_can_hold(each, steps, others) for each in parts)
        case ast.Constant(value):
            return bool(value)
        case ast.Call(
            ast.Name("any"),
            [ast.GeneratorExp(item, [ast.comprehension(ast.Name(name), ast.Name("steps"), tests)])],
        ):
            return any(all(_can_hold(e, {**steps, name: s}, others) for e in (item, *tests)) for s in others)
        case ast.Attribute(ast.Name(name), fact) if name in steps:
            return _possible(steps[name], fact) != set()
        case ast.Compare(left, [ast.Eq() | ast.In()], [right]):
            for one, other in ((left, right), (right, left)):
                if isinstance(one, ast.Attribute) and isinstance(one.value, ast.Name) and one.value.id in steps:
                    values, texts = _possible(steps[one.value.id], one.attr), literals(other)
                    if values is not None and texts and len(texts) == len(getattr(other, "elts", texts)):
                        return not values.isdisjoint(texts)
    return True


def _possible(situation: Situation, fact: str) -> set[object] | None:
    """The true values that an attribute of a step may have or contain; None if that is not known."""
    (setup, block, cards, sent), enemy = situation, situation.setup.enemy
    people = {name for name, role in setup.cast.items() if role == block.role}
    is_letter = block.event in setup.letters
    known: dict[str, Iterable[object]] = {
        "event": [block.event],
        "who": people,
        "cards": cards,
        "ran": cards,
        "sent": sent,
        "captured": [True] if is_letter and enemy.captures != 0 else [],
        "crashed": [True] if enemy.crashes and people.intersection(enemy.victims) else [],
        "early": [True] if block.event == TIMER and (enemy.delays or enemy.asynchronous or setup.clock) else [],
    }
    return set(known[fact]) if fact in known else None
