"""The play digest of a level, which decides whether a saved game belongs to it.

It covers only what affects play: two versions of a level have the same play digest if the same moves lead to
the same result in both. So it leaves out texts, titles, sources and hints; `slow` and `twin`; `reference` and
`expect`, which only `check` reads; `repair`, which is shown afterwards; `hall`, which is for a lecture; and
`par`, which affects a star but not whether the level is won. For a bet it covers only the number of options and
which is right; for a prediction, also when it is asked.

It does cover a few labels and display names: see `levels.format.wording`.
"""

import hashlib
import json
from collections.abc import Mapping, Sequence
from typing import Any, Final

from levels.format.level import Bet, Prediction, StageTables
from levels.format.nicknames import labelled_data

_IGNORED: Final = frozenset(("title", "text", "question", "reference", "expect", "par", "repair", "hall"))
"""Keys that do not affect play, anywhere in the tables of a stage."""

_GOAL_TEXTS: Final = frozenset(("do", "done"))
"""Left out only in `[goal]`: elsewhere, an author may have used these words as names."""

_VERBATIM: Final = ("scenario", "cast")
"""Tables that are covered completely, since their keys belong to the protocol."""


def play_digest(
    data: Mapping[str, Any], bet: Bet | None, predictions: Sequence[Prediction] = (), nights: object = None
) -> str:
    """The SHA-256 of the parts of a level that affect play.

    `bet` and `predictions` are already validated. `nights` is the gameplay of a level of standing orders.
    """
    data = labelled_data(data)
    stages = data.get("stage", [data])
    relevant: dict[str, Any] = {
        "bet": None if bet is None else [len(bet.options), bet.options.index(bet.answer)],
        "stages": nights or [_relevant_tables(stage) for stage in stages],
    }
    if predictions:
        relevant["predict"] = [[p.after, len(p.options), p.options.index(p.answer)] for p in predictions]
    if free := data.get("score", {}).get("free"):
        relevant["free"] = free
    text = json.dumps(relevant, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(text.encode()).hexdigest()


def _relevant_tables(tables: Mapping[str, Any]) -> dict[str, Any]:
    # A file with a single stage also has the level's own keys in this table.
    names = [name for name in StageTables.model_fields if name in tables and name not in _IGNORED]
    relevant = {name: tables[name] if name in _VERBATIM else _relevant(tables[name]) for name in names}
    if "goal" in relevant:
        relevant["goal"] = {key: value for key, value in relevant["goal"].items() if key not in _GOAL_TEXTS}
    return {**relevant, "carry": True} if tables.get("carry") else relevant


def _relevant(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _relevant(part) for name, part in value.items() if name not in _IGNORED}
    if isinstance(value, list):
        return [_relevant(part) for part in value]
    return value
