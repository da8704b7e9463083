"""Plurals, lists and capital letters."""

from collections.abc import Sequence


def quantity(number: int, word: str) -> str:
    """A number with its noun: "1 step", "2 steps", "2 crashes"."""
    ending = "es" if word.endswith(("x", "ch", "sh", "ss")) else "s"
    return f"{number} {word}{'' if number == 1 else ending}"


def join_names(names: Sequence[str]) -> str:
    """Names joined for a sentence: "L1, L2 and L3"."""
    if len(names) < 2:
        return "".join(names)
    return f"{', '.join(names[:-1])} and {names[-1]}"


def with_verb(names: Sequence[str], singular: str, plural: str) -> str:
    """Names with the verb form that agrees with them: "L1 has", "L1 and L2 have"."""
    return f"{join_names(names)} {plural if len(names) > 1 else singular}"


def without_article(name: str) -> str:
    return name.removeprefix("the ")


def with_article(noun: str) -> str:
    """The noun after “a” or “an”. It goes by the spelling, with a few exceptions such as “user”."""
    takes_an = noun.startswith((*"aeiou", "hour", "heir")) and not noun.startswith(("uni", "us", "eu"))
    return f"{'an' if takes_an else 'a'} {noun}"


def upper(text: str) -> str:
    return text[:1].upper() + text[1:]


def full_stop(text: str) -> str:
    """The text with a full stop, unless it is a question."""
    return text if text.endswith((".", "?")) else f"{text}."
