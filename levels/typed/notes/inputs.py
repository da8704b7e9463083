"""Says which inputs a proof covers: a page's listed inputs or script, and its edge cases."""

from collections.abc import Iterator
from math import prod
from typing import Final

from engine.language.readable import readable
from engine.language.setup import Setup
from engine.util.grammar import quantity
from levels.format.page.page import Page

_MAX_INLINE: Final = 320
"""The most characters in a list of inputs that is shown inline. A longer one is left to the JSON report."""


def proved_inputs(page: Page) -> list[dict[str, str]]:
    """The sets of inputs that a proof covers, with their values as text.

    A service has `requests`, each with its ticket first.
    """
    usual = page.weathers[0].setups
    return [_values(page, each) for each in (*usual, *usual[0].simulation.edge_cases)]


def _values(page: Page, setup: Setup) -> dict[str, str]:
    values = {name: readable(setup.constants[name]) for name in page.file.page.inputs}
    if setup.service:
        requests = (each.values if each.values[1:] else each.values[0] for each in setup.service.script)
        values["requests"] = readable(tuple(requests))
    return values


def counted_inputs(page: Page) -> str:
    """The words for how many inputs a proof covers, such as "6 sets of inputs"."""
    unit, of = ("list", "requests") if page.is_service else ("set", "inputs")
    return f"{quantity(len(proved_inputs(page)), unit)} of {of}"


def proved_label(page: Page) -> str:
    """A short label for a proof and its scope, such as "proved for 6 inputs"."""
    sets = proved_inputs(page)
    return f"proved for {quantity(len(sets), 'input')}" if sets[0] else "proved"


def inputs_note(page: Page) -> Iterator[str]:
    """What the rules say about the inputs. Their values would give away the mistakes that they catch."""
    if not proved_inputs(page)[0]:
        return
    what = "requests" if page.is_service else "inputs"
    if page.scored.simulation.edge_cases:
        yield f"The {what} include edge cases, which are tried in every weather."
    yield f"{proof_limit(page)} Do not assume more about them than the task says."


def proof_limit(page: Page) -> str:
    """A sentence that counts the inputs of a proof without showing them; "" if there are none."""
    return f"{_coverage(page)}." if proved_inputs(page)[0] else ""


def _coverage(page: Page) -> str:
    """Inputs that are choices between two values leave no others, if every combination is tried."""
    sets = proved_inputs(page)
    values = [{each[name] for each in sets} for name in sets[0]]
    are_choices = all(len(own) == 2 and all(map(str.isidentifier, own)) for own in values)
    is_complete = are_choices and len({tuple(each.values()) for each in sets}) == 2 ** len(values)
    if is_complete and not page.weathers[-1].setups[0].simulation.inputs:
        return f"“Proved” covers {counted_inputs(page)}"
    return f"“Proved” covers only {counted_inputs(page)}"


def proof_scope(page: Page, *, in_full: bool = False) -> str:
    """Lists the inputs after a win or, if they are long, says where they are; "" if there are none."""
    sets = proved_inputs(page)
    if not (names := list(sets[0])):
        return ""
    start = _coverage(page)
    listed = f"{', '.join(names)} = {'; '.join(', '.join(each.values()) for each in sets)}"
    choices = {name: dict.fromkeys(each[name] for each in sets) for name in names}
    if len(names) > 1 and len({tuple(each.values()) for each in sets}) == prod(map(len, choices.values())):
        listed = "; ".join(f"{name} = {' or '.join(own)}" for name, own in choices.items())
    if in_full or (len(listed) <= _MAX_INLINE and not page.is_service):
        return f"{start}: {listed}."
    labels = dict.fromkeys(each.means for each in page.file.edge_case)
    edges = f" The edge cases are: {'; '.join(labels)}." if page.scored.simulation.edge_cases else ""
    return f"{start}, which challenge --json lists.{edges}"
