"""Puts a weather into words, so that the rule on the screen always agrees with the enemy."""

from collections.abc import Iterator, Sequence
from typing import Final

from engine.checker.search.rounds.forgery import FORGERY_RULE
from engine.language.setup import Enemy, Setup
from levels.format.orders.faults import rule_of
from levels.format.orders.tables import FaultsTable, Words

_CLIENTS: Final = {
    "anywhere": "Up to {count} clients ask anywhere, at any time, and may ask again.",
    "one server": "Up to {count} clients ask anywhere, at any time, and may ask the same {role} again.",
    "once": "Up to {count} clients ask anywhere, at any time.",
}


def weather_rule(faults: FaultsTable, setups: Sequence[Setup], words: Words) -> str:
    return " ".join(_sentences(faults, setups, words))


def _most_clients(setup: Setup) -> int:
    return max(len(each.service.requests) for each in (setup, *setup.simulation.edge_cases) if each.service)


def _sentences(faults: FaultsTable, setups: Sequence[Setup], words: Words) -> Iterator[str]:
    enemy, service = setups[0].enemy, setups[0].service
    if service:
        yield _CLIENTS[service.asks].format(count=_most_clients(setups[0]), role=service.role)
    if enemy.reliable:
        yield "Every letter arrives once, but may be late."
        yield (
            "Letters may overtake each other." if enemy.reorders else "Those on the same road keep their order."
        )
    elif service and not enemy.asynchronous:
        yield "Letters arrive in order, before any timeout."
    if service or enemy.reliable:
        faults = faults.model_copy(update={"order": "channel"})  # Then `rule_of` does not mention the order.
    if enemy.traitors and (enemy.twins or not enemy.lies):
        yield _mild_treason(enemy, words)
    elif enemy.asynchronous or enemy.deaths or enemy.traitors:
        yield rule_of(faults, setups, words)
        if enemy.traitors:
            yield FORGERY_RULE
    if enemy.keeps_lying:
        yield "After the weather clears, lies may go on, but each reaches everybody."
    if service and enemy.partitions:
        servers = (
            f"one {service.role}" if enemy.partitions == 1 else f"up to {enemy.partitions} {service.role}s"
        )
        until = ", until its own clients have their replies" if enemy.outlasts else " for a while"
        yield f"A partition may cut {servers} off from the others{until}."


def _mild_treason(enemy: Enemy, words: Words) -> str:
    count = len(enemy.traitors)
    who = f"One {words.traitor}" if count == 1 else f"Each of {count} {words.traitor}s"
    if enemy.twins:
        return f"{who} runs two copies of your code, with different inputs, and chooses who hears which."
    return f"{who} sends nothing at all. Every other letter arrives once, and on time."
