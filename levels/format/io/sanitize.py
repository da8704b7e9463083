"""Removes control characters from untrusted text.

Terminals execute escape sequences, and Rich and Textual pass them on unchanged. In an SVG image a control
character makes the XML invalid. So all text from files, file names and command lines goes through `clean`
first.
"""

import re
import unicodedata
from typing import Final

LIMIT: Final = 4_000
"""The default length limit of `clean`, in characters."""

_ELLIPSIS: Final = "…"
_REPLACEMENT: Final = "\N{REPLACEMENT CHARACTER}"
_MAX_MARKS: Final = 3
"""The limit for combining marks per letter. No language needs more, and they would overlap other lines."""

_HARMLESS: Final = re.compile("[ -~\u00a1-\u00ac\u00ae-\u02ff\u2010-\u2027\u2190-\u2328]*")
"""Western European letters, punctuation, arrows and mathematical symbols: `clean` changes none of them."""

_BLANKS: Final = frozenset("\u034f\u115f\u1160\u17b4\u17b5\u2800\u3164\uffa0")
"""Invisible characters that Unicode does not classify as format characters."""

_JOINER: Final = re.compile("(?<=[\u0620-\u06d3\u0900-\u0dff])[\u200c\u200d](?=[\u0620-\u06d3\u0900-\u0dff])")
"""A zero-width joiner or non-joiner inside an Arabic or Indic word."""


def clean(text: str, limit: int = LIMIT, *, lines: bool = False) -> str:
    r"""Remove characters that are unsafe to display, and normalize to Unicode NFC.

    Control characters (C0, C1, DEL) and format characters (bidirectional overrides, zero-width joiners, tags,
    variation selectors) are removed. Each tab or other white space becomes a space. Characters that cannot be
    shown (lone surrogates, private and unassigned characters) become U+FFFD. A joiner stays inside a word
    in the Arabic or an Indic script, where it is part of the spelling.

    Args:
        limit: the maximum length of the result, in characters. Longer text is truncated with an ellipsis.
        lines: whether to keep line breaks, as `\n`. Otherwise they become spaces.
    """
    if len(text) <= limit and _HARMLESS.fullmatch(text.replace("\n", " ") if lines else text):
        return text
    if lines:
        text = text.replace("\r\n", "\n").replace("\r", "\n")
    # This prefix is enough to fill the limit, unless nearly all of it is removed.
    text = text[: 8 * limit + 64]
    joiners = {
        found.start()
        for found in _JOINER.finditer(text)
        if all(unicodedata.category(text[found.start() + side])[0] in "LM" for side in (-1, 1))
    }
    kept = "".join(each if at in joiners else _displayable(each, lines) for at, each in enumerate(text))
    kept = unicodedata.normalize("NFC", _limit_marks(unicodedata.normalize("NFC", kept)))
    if len(kept) <= limit:
        return kept
    return kept[: max(limit - 1, 0)].rstrip("\u200c\u200d") + _ELLIPSIS[:limit]


def without_joiners(text: str) -> str:
    """Remove the invisible joiners that `clean` keeps, for IDs and to compare names."""
    return text.replace("\u200c", "").replace("\u200d", "")


def is_clean(text: str, limit: int = LIMIT, *, lines: bool = False) -> bool:
    return clean(text, limit, lines=lines) == text


def _displayable(character: str, lines: bool) -> str:
    if " " <= character <= "~":
        return character
    if character in "\n\u2028\u2029\x85":
        return "\n" if lines else " "
    if character in "\t\r\v\f":
        return " "
    kind = unicodedata.category(character)
    if kind in ("Cc", "Cf") or character in _BLANKS or _is_variation_selector(character):
        return ""
    # Unassigned characters are replaced as well, since terminals disagree about their width.
    if kind in ("Cs", "Co", "Cn"):
        return _REPLACEMENT
    return character


def _is_variation_selector(character: str) -> bool:
    return (
        "\ufe00" <= character <= "\ufe0f"
        or "\U000e0100" <= character <= "\U000e01ef"
        or "\u180b" <= character <= "\u180f"
    )


def _limit_marks(text: str) -> str:
    kept: list[str] = []
    run = 0
    for character in text:
        run = run + 1 if unicodedata.category(character)[0] == "M" else 0
        if run <= _MAX_MARKS:
            kept.append(character)
    return "".join(kept)
