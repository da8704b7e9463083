"""The play digest of a level, which decides whether a saved game belongs to it.

It covers only what affects play: two versions of a level have the same play digest if the same moves lead to
the same result in both. So it leaves out texts, titles, sources and hints; `slow` and `twin`; `reference` and
`expect`, which only `check` reads; `repair`, which is shown afterwards; `hall`, which is for a lecture; and
`par`, which affects a star but not whether the level is won. For a bet it covers only the number of options and
which is right; for a prediction, also when it is asked.

It does cover a few labels and display names: see `levels.format.play_digest`.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from itertools import chain, repeat
from typing import Any, Final

from levels.format.level import Bet, Level, Prediction
from levels.format.nicknames import labelled_data
from levels.format.stage_checks import YOU
from levels.format.stage_fields import StageTables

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


# The wording that the play digest covers, and a level's identity without it.
#
# The play digest covers display names, a plan's unit, and the labels of a knob's choices and of a card's
# settings. That cannot change, because older releases grade by it and it selects each student's variant. So a
# saved game also records the level's `identity`, which leaves them out; see `levels.format.play_id`.

Data = Mapping[str, Any]
Wording = Sequence[Mapping[str, Any]]
"""The `names`, `unit`, `labels` and `titles` of each stage, or of a file of standing orders and its nights.

`labels` has a list for each knob, by its index, or for each card, by its ID. The knobs' `titles` are not in the
play digest, but they decide the order of the knobs in a variant.
"""

MAX_CHOICE_BITS: Final = 64
"""The room in a play ID for the positions of labels. In a level that needs more, labels are not wording."""

_READ_KNOBS: Final = ("watch", "changeover")
"""The judges that read labels as numbers. `changeover` also finds its generals by their display names."""


def identity(level: Level) -> str:
    """The play digest that a level would have without wording. Each label is replaced by its position."""
    neutral = []
    for part, words in zip(_parts(level.data), wording_of(level.data), strict=True):
        task = part.get("task", {})
        labels = {key: [str(at) for at in _positions(each)] for key, each in words.get("labels", {}).items()}
        # These tasks refer to processes by their display names.
        refers = task.get("kind") == "cluster" or task.get("judge") == "changeover"
        names = {key: name for key, name in words.get("names", {}).items() if refers and key != YOU}
        neutral.append({"labels": labels, "names": names})
    data = with_wording(level.data, neutral)
    return level.play_digest if data == level.data else play_digest_of(data, level.bet, level.predictions)


def play_digest_of(data: Data, bet: Bet | None, predictions: Sequence[Prediction]) -> str:
    """The play digest of any kind of level, from valid data."""
    if "page" in data:
        from levels.format.page.tables import PageFile

        return play_digest(data, None, (), PageFile.model_validate_json(json.dumps(data)).gameplay())
    if "night" not in data:
        return play_digest(data, bet, predictions)
    from levels.format.orders.tables import OrdersFile

    nights = OrdersFile.model_validate_json(json.dumps(data)).gameplay()
    return play_digest(data, bet, predictions, nights)


def wording_of(data: Data) -> Wording:
    found, data = [], labelled_data(data)
    for number, part in enumerate(_parts(data)):
        labels = {key: _labels(card) for key, card in part.get("cards", {}).items() if card.get("settings")}
        labels |= {str(place): each for (stage, place), each in knob_labels(data).items() if stage == number}
        task = part.get("task", {})
        titles = [knob["title"] for knob in task.get("knob", ())]
        words = {"names": part.get("names"), "unit": task.get("unit"), "labels": labels, "titles": titles}
        found.append({key: value for key, value in words.items() if value})
    return found


def knob_labels(data: Data) -> dict[tuple[int, int], list[str]]:
    """(stage, knob) -> the labels of its choices, unless they are values that the plan uses."""
    found = {
        (number, place): _labels(knob)
        for number, part in enumerate(_parts(data))
        for place, knob in enumerate(part.get("task", {}).get("knob", ()))
        if knob.get("choices") and "sets" not in knob and part["task"].get("judge") not in _READ_KNOBS
    }
    bits = sum(len(labels) * (len(labels) - 1).bit_length() for labels in found.values())
    return found if bits <= MAX_CHOICE_BITS else {}


def with_wording(data: Data, wording: Wording) -> dict[str, Any]:
    """A level's data with other wording, also where a `start`, a solution or a given line repeats a label."""
    changed = deepcopy(dict(data))
    lines: dict[str, dict[str, str]] = {}
    for part, words in zip(_parts(changed), chain(wording, repeat({})), strict=False):
        task, labels = part.get("task", {}), words.get("labels", {})
        for table, key in ((part, "names"), (task, "unit")):
            table.pop(key, None)
            table |= {key: words[key]} if words.get(key) else {}
        for knob, title in zip(task.get("knob", ()), words.get("titles", ()), strict=False):
            knob["title"] = title
        for place, knob in enumerate(task.get("knob", ())):
            renamed = _relabel(knob, labels.get(str(place), ()))
            if (start := _folded(str(knob.get("start", "")))) in renamed:
                knob["start"] = renamed[start]
            if place < len(picks := part.get("reference", {}).get("picks", ())):
                picks[place] = renamed.get(picks[place], picks[place])
        for id, card in part.get("cards", {}).items():
            lines[id] = _relabel(card, labels.get(id, ()))
        for block in _blocks(part):
            for at, line in enumerate(block):
                id, _, setting = map(_folded, line.partition(":"))
                if setting in lines.get(id, ()):
                    block[at] = f"{id}: {lines[id][setting]}"
    return changed


def _parts(data: Any) -> list[Any]:
    return [data, *data["night"]] if "night" in data else data.get("stage", [data])


def _blocks(night: Data) -> Iterator[list[str]]:
    designs = night.get("given", {}), night.get("solution", {}), *night.get("wrong", {}).values()
    conditions = (lesson.get(key, {}) for lesson in night.get("lessons", ()) for key in ("has", "lacks"))
    for orders in (*designs, *conditions):
        yield from orders.values()


def _slots(table: Data) -> list[tuple[Any, str | int]]:
    """Where the labels of a knob or a card are."""
    settings, choices = table.get("settings", ()), table.get("choices", ())
    return [*((pair, 0) for pair in settings), *((choice, "label") for choice in choices)]


def _labels(table: Data) -> list[str]:
    return [_folded(holder[key]) for holder, key in _slots(table)]


def _relabel(table: Data, labels: Sequence[str]) -> dict[str, str]:
    """Change the labels of a knob or a card in place. Returns old label -> new label."""
    renamed = dict(zip(_labels(table), labels, strict=False))
    for (holder, key), label in zip(_slots(table), labels, strict=False):
        holder[key] = label
    return renamed


def _positions(labels: Sequence[str]) -> list[int]:
    """Options with the same label count as one."""
    return [labels.index(label) for label in labels]


def _folded(text: str) -> str:
    return " ".join(text.split())
