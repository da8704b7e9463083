"""Pokes as text, such as "split S1 S2": for scenario files, plain mode and saved games."""

import re
from collections.abc import Sequence
from typing import Final, get_args

from engine.model.cluster.moment import LEADER, Poke, PokeKind
from levels.format.io.problems import join_words
from levels.format.io.sanitize import clean

KINDS: Final[tuple[PokeKind, ...]] = get_args(PokeKind)

_SYNONYMS: Final = {
    "write": "request",
    "partition": "split",
    "cut": "split",
    "recover": "restart",
    "delay": "hold",
}


def parse_poke(text: str, names: Sequence[str]) -> Poke:
    """Read a poke. A process is a name, a number from 0, or "leader". Raises `ValueError` with the fix."""
    word, _, rest = " ".join(text.lower().replace("time out", "timeout").split()).partition(" ")
    kind = next((kind for kind in KINDS if kind == _SYNONYMS.get(word, word)), None)
    if kind is None:
        raise ValueError(f"“{clean(word, 20)}” is not a poke: use {join_words(KINDS, 'or')}")
    if kind == "heal":
        if rest:
            raise ValueError("heal joins the whole network again, so nothing may follow it")
        return Poke(kind)
    if kind in ("drop", "hold"):
        if not re.fullmatch(r"[0-9]{1,9}", rest):
            raise ValueError(f"{kind} needs the number of a message, as in “{kind} 12”")
        return Poke(kind, int(rest))
    if kind == "split" and re.search(r"\w ?[-–] ?\w", rest):
        one, other = names[0], names[-1]
        raise ValueError(f"write “split {one} {other}” for one side, or “split {one} | {other}” for two")
    groups = tuple(_processes(part, names) for part in re.split(r"[|/;]", rest))
    listed = [process for group in groups for process in group]
    if kind != "split":
        if len(listed) != 1:
            raise ValueError(f"{word} needs one process, as in “{word} {names[0]}”")
        return Poke(kind, listed[0])
    if not all(groups) or len(set(listed)) < len(listed):
        raise ValueError(f"name each process to cut off once, as in “split {names[0]}”; | starts another side")
    return Poke(kind, groups=groups)


def _processes(text: str, names: Sequence[str]) -> tuple[int, ...]:
    known = {"leader": LEADER} | {str(p): p for p in range(len(names))}
    known |= {name.lower(): p for p, name in enumerate(names)}
    # A name may contain spaces, so the longest one is tried first.
    pattern = "|".join(map(re.escape, sorted(known, key=len, reverse=True)))
    words = re.findall(rf"\b(?:{pattern})\b|[^\s,+]+", text)
    if unknown := [word for word in words if word not in (*known, "and", "the", "off", "to")]:
        raise ValueError(f"there is no “{clean(unknown[0], 20)}”: use {join_words((*names, 'leader'), 'or')}")
    return tuple(known[word] for word in words if word in known)


def poke_text(poke: Poke, names: Sequence[str] = ()) -> str:
    """The text that `parse_poke` reads. Without names it has process numbers, as in saved games."""

    def name(process: int) -> str:
        return "leader" if process == LEADER else names[process] if names else str(process)

    if poke.kind in ("split", "heal"):
        return f"{poke.kind} {' | '.join(' '.join(map(name, group)) for group in poke.groups)}".strip()
    return f"{poke.kind} {poke.target if poke.kind in ('drop', 'hold') else name(poke.target)}"
