"""Writes orders as a text file, with comments that list everything that its code can use."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import count
from pathlib import Path
from textwrap import wrap
from typing import Final

from engine.language.parse.syntax import FUNCTIONS
from engine.language.run.interpreter import items_of
from engine.language.setup import HandlerId, Handlers, Line, Setup
from engine.util.grammar import join_names
from levels.cards.text.access import NameAccess
from levels.cards.text.file import nearest
from levels.cards.tricks import powers_text
from levels.format.campaign import shipped, terms_in
from levels.format.io.errors import file_error
from levels.format.io.files import Unreadable, read_bytes, reason
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.format.orders.faults import details_of, rule_of
from levels.format.orders.night import Night
from levels.format.page.tables import PageWords

_WIDTH: Final = 79
_INDENT: Final = "    "


def heading(night: Night, block: HandlerId) -> str:
    return f"{block.role}, on {block.event}({', '.join(night.setups[0].messages.get(block.event, ()))}):"


def command_for(level: Level, file: str) -> str:
    """The command that checks a file."""
    names = (level.id if shipped().has_exactly(level) else level.file, file)
    return clean(" ".join(["strategikon challenge", *(f'"{each}"' if " " in each else each for each in names)]))


def in_standard_terms(night: Night) -> Night:
    """The night with the field's terms in all sentences that the game generates. The author's stay."""
    own = night.words
    words = PageWords().model_copy(update={"time": own.time, "warlike": own.warlike, "names": own.names})
    old, new = (rule_of(night.faults, night.setups, each) if night.faults else "" for each in (own, words))
    return replace(night, words=words, rule=night.rule.replace(old, new))


def assumptions(night: Night) -> str:
    """The whole rule of a night, with every restriction on its enemies."""
    night = in_standard_terms(night)
    if night.faults:
        return " ".join((night.rule, *details_of(night)))
    powers = dict.fromkeys(powers_text(each.faults, night.words) + _restrictions(each) for each in night.setups)
    return f"The orders must survive {'; and separately, '.join(powers)}."


def story_words(level: Level) -> str:
    """Translates the author's sentences, which a file shares with the cards."""
    pairs = "; ".join(f"{word} = {term}" for word, term in terms_in(level.data))
    return pairs and f"The story's words in standard terms: {pairs}."


def _restrictions(setup: Setup) -> str:
    enemy, verbs = setup.faults, {"capture": "lost", "hold": "held", "lie": "forged"}
    found = [f"a message is {verbs[trick]} only if {code.source}" for trick, code in setup.targets.items()]
    if enemy.crashes and len(enemy.victims) < len(setup.cast):
        found.append(f"only {join_names(enemy.victims, 'or')} can crash")
    if enemy.lies:
        found.append(f"{join_names(enemy.traitors)} can lie{'' if enemy.repeats else ', once to each'}")
    if setup.latecomers:
        found.append(f"{join_names(setup.latecomers)} can start only when no message is in flight")
    return f" ({'; '.join(found)})" if found else ""


def save(level: Level, night: Night, orders: Handlers, folder: Path = Path()) -> Path:
    """Write a new file, unless an identical one is there. Never overwrites. Raises `LevelErrors`."""
    if (target := nearest(level, night)).number != night.number:
        kept = {at: tuple(line for line in orders[at] if line in target.offered(at)) for at in target.open}
        night, orders = target, target.solution | kept
    for copy in count(1):
        path = folder / f"{level.id}-night-{night.number}{f'-{copy}' if copy > 1 else ''}.txt"
        content = file_text(level, night, orders, path.name).encode()
        try:
            if create(path, content) or read_bytes(path, len(content)) == content:
                return path
        except Unreadable:
            continue
    raise AssertionError


def saved_text(level: Level, path: Path) -> list[str]:
    """What to tell the player after `save`."""
    return [
        f"Your orders are in {clean(str(path.absolute()))}.",
        "Edit the file as you like, and check it in that folder with:",
        f"  {command_for(level, path.name)} --watch",
    ]


def create(path: Path, content: bytes) -> bool:
    """Write a new file, and return False if the name is taken. Raises `LevelErrors`."""
    try:
        with path.open("xb") as stream:
            stream.write(content)
    except FileExistsError:
        return False
    except OSError as error:
        if path.is_dir():  # Windows reports this as a missing permission.
            return False
        raise file_error(str(path), f"cannot be written: {reason(error)}") from None
    return True


def file_text(level: Level, night: Night, orders: Handlers, file: str) -> str:
    lines = [
        *_comment(f"{level.title}, night {night.number}: {night.title}"),
        *_comment(night.story),
        *_comment(f"Goal: {night.goal.rstrip('.')}. {assumptions(night)}"),
        *_comment(story_words(level)),
        "#",
        "# Edit the code under the headings, and check it with:",
        f"#   {command_for(level, file)}",
        "# Add --watch to check it on every save. The language is explained at the end.",
        "",
        f"night = {night.number}  # of {len(level.stages)}",
    ]
    for role in dict.fromkeys(block.role for block in night.headings):
        lines += ["", "", *_role(night, role)]
        for block in (each for each in night.headings if each.role == role):
            lines += ["", *_block(night, block, orders[block])]
    return "\n".join([*lines, "", "", *_reference(night), ""])


def _comment(text: str, indent: str = "") -> list[str]:
    lead = f"{indent}# "
    return wrap(clean(text), _WIDTH, initial_indent=lead, subsequent_indent=lead, break_on_hyphens=False)


def _title(text: str) -> str:
    return f"# --- {clean(text)} ".ljust(_WIDTH, "-")


def _list(label: str, items: Iterable[str]) -> Iterator[str]:
    if found := list(items):
        yield f"# {label}:"
        yield from (f"#   {clean(each)}" for each in found)


def _role(night: Night, id_: str) -> Iterator[str]:
    role, access = night.setups[0].roles[id_], NameAccess.of(night, id_)
    cast = dict.fromkeys(name for setup in night.setups for name, own in setup.cast.items() if own == id_)
    yield _title(f"{id_}: {', '.join(cast)}")
    if all(block.role != id_ for block in night.open):
        return
    notes = dict.fromkeys(access.judged, "the goals read it") | dict.fromkeys(
        access.records, "a record for the goals: you can only add to it"
    )
    for label, kept in (("Variables that survive a crash", True), ("Variables that a crash resets", False)):
        variables = {name: code for name, code in role.variables.items() if (name in role.kept) == kept}
        texts = (
            f"{n} = {code.source}" + (f"  ({notes.get(n)})" if n in notes else "")
            for n, code in variables.items()
        )
        yield from _list(label, texts)
    values = {
        name: dict.fromkeys(
            literal(each.constants[name]) for each in night.all_setups if name in each.constants
        )
        for name in sorted(access.constants)
    }
    named = (f"{name} = {' or '.join(own)}" for name, own in values.items() if own and repr(name) not in own)
    yield from _list("Constants", named)
    ignored = (f"{kind}, if {code.source}" for kind, code in role.ignores.items())
    yield from _list("Messages that it ignores", ignored)


def _block(night: Night, block: HandlerId, lines: tuple[Line, ...]) -> Iterator[str]:
    code = [each for line in lines for each in _card(night, line)] or [f"{_INDENT}pass"]
    if block in night.open:
        yield from (f"{heading(night, block)}  # {clean(night.headings[block])}", *code)
    else:
        yield f"# {heading(night, block)}  # {clean(night.headings[block])} (fixed in this stage)"
        yield from (f"# {each}" for each in code)


def _card(night: Night, line: Line) -> Iterator[str]:
    card = night.cards[line.card]
    yield from _comment(night.text(line) + (f": {card.term}" if card.term else ""), _INDENT)
    yield from (
        _INDENT + clean(each.expandtabs(4)) for each in card.code[line.setting].source.strip().split("\n")
    )


def _reference(night: Night) -> Iterator[str]:
    messages, role = night.setups[0].messages, night.open[0].role
    yield _title("The language")
    yield from _comment(
        "A small part of Python: assignments, if and else, whole numbers, strings, tuples, sets and "
        f"comprehensions. The functions are {', '.join(FUNCTIONS)}."
    )
    yield from _list(
        "Messages (TO is a name, or a tuple of names)",
        (f"send(TO, {kind}{''.join(f', {name}=...' for name in messages[kind])})" for kind in messages),
    )
    if not night.setups[0].signed:
        yield "# In this stage, messages are not signed, so `seals` is empty."
    yield from _list("Other commands", ["stop() ends the block; start_timer(); cancel_timer()"])
    if clock := night.setups[0].clock:
        yield f"# Before start_timer(), set “{clock.timer}” to its length in {clean(night.words.time)}."
    sender = "" if night.setups[0].anonymous else " and its sender"
    own = "me" + (", round" if any(setup.rounds for setup in night.setups) else "")
    yield from _list("Other names", [f"{own}; when a message arrives, its fields{sender}"])
    yield "# Declare variables of your own, which a crash resets, like this:"
    yield from (f"#   {role}, memory:", "#       mine = set()")
    if any(setup.faults.crashes for setup in night.setups):
        yield from _comment("A crash can come between any two statements, except in a card's unchanged code.")
    for role in dict.fromkeys(block.role for block in night.open):
        offered = (line for block in night.open if block.role == role for line in night.offered(block))
        yield from ("", _title(f"The cards of this stage: {role}"))
        for line in dict.fromkeys(line for line in offered if not line.setting):
            yield from _comment(f"{night.text(line)}:")
            source = night.cards[line.card].code[line.setting].source.strip()
            yield from (f"#   {clean(each.expandtabs(4))}" for each in source.split("\n"))


def literal(value: object) -> str:
    """A value as code."""
    if not isinstance(value, tuple | frozenset):
        return clean(repr(value))
    items = ", ".join(map(literal, items_of(value)))
    if isinstance(value, tuple):
        return f"({items}{',' if len(value) == 1 else ''})"
    return f"{{{items}}}" if value else "set()"
