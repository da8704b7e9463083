"""What `test_reductions.py` shares with other tests."""

import re

from engine.checker.search.asynchronous.safety import ALL
from engine.checker.search.asynchronous.steps import replaced

REDUCTIONS = (
    ALL | {"merging"},
    ALL,
    {"merging"},
    {"relevance"},
    {"hurrying"},
    {"subsumption"},
    {"subsumption", "postponing"},
    {"subsumption", "symmetry"},
)
EDITS = (
    (">=", ">"), (" > ", " >= "), ("==", "!="), ("!=", "=="), (" and ", " or "), ("not ", ""), (" 2", " 1"),
    ("True", "False"), ("sender", "me"), (r"(?m)(?<=    )\w.*[^:]$", "pass"), (r"(?<=if ).*(?=:)", "True"),
)  # fmt: skip


class TooLargeError(Exception):
    pass


def no_limit(_work):
    pass


def mutated(text, rng):
    for _ in range(rng.randrange(3)):
        places = [(each, new) for old, new in EDITS for each in re.finditer(old, text)]
        match, new = rng.choice(places)
        text = text[: match.start()] + new + text[match.end() :]
    return text


def plain_search(steps, limit):
    """Every letter is tried in every state. Returns the states in which no start or restart is due."""
    queue = [(steps.initial, 0)]
    seen = set(queue)
    for locals, road in queue:
        if len(queue) > limit or steps.violation(locals):
            raise TooLargeError
        urgent = steps.urgent(locals)
        for process in range(len(locals)) if urgent is None else [urgent]:
            for event in steps.events(locals[process], road):
                choices = steps.choices(locals[process], event)
                new = {(replaced(locals, process, each.after), road | each.bits) for each in choices} - seen
                queue += new
                seen |= new
    return {locals for locals, _ in seen if steps.urgent(locals) is None}
