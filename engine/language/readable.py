"""Formats values for display. Signatures on one value read as "<sealed by G1, G3, G4: prepare 0 attack>".

A value without seals looks as `brief` prints it. Unlike `brief`, this is only for display: two values may
look alike, so it must never be part of a key or of stored data.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any, Final

from engine.language.seals import Seal
from engine.language.values import brief, items_of

_COLLECTIONS: Final = (tuple, frozenset, dict)


def readable(value: Any, is_key: bool = False, quotes: bool = False) -> str:
    """A value as text. The arguments are those of `brief`."""
    return _text(value, is_key, quotes)


def unambiguous(value: Any) -> str:
    """A value with every quote and every seal written out, so that no other value looks the same."""
    if isinstance(value, Seal):
        return f"<sealed by {value.signer}: {unambiguous(value.value)}>"
    if not has_seals(value):
        return brief(value, quotes=True)
    if isinstance(value, dict):
        return f"{{{', '.join(f'{unambiguous(key)}: {unambiguous(item)}' for key, item in value.items())}}}"
    items = ", ".join(map(unambiguous, items_of(value)))
    return f"[{items}]" if isinstance(value, tuple) else f"{{{items}}}"


def statement(value: Any) -> str:
    """The text of the value that a signature covers, as in "prepare 0 attack"."""
    return " ".join(map(readable, value)) if isinstance(value, tuple) and len(value) > 1 else readable(value)


def field_texts(kind: str, values: Sequence[Any]) -> list[str]:
    """The text of each field of a message. Signatures on exactly its other fields show only their signers."""
    plain = tuple(each for each in values if not has_seals(each))
    return [_text(each, implied=(plain,) if plain[1:] else plain) for each in values]


def certificates(value: Any) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yields the text and the signers of each certificate in a value.

    A certificate is a collection of several signatures, all on one value.
    """
    if isinstance(value, _COLLECTIONS) and has_seals(value):
        if seals := _certificate(value):
            yield readable(value), tuple(each.signer for each in seals)
        else:
            for each in value.values() if isinstance(value, dict) else items_of(value):
                yield from certificates(each)


def has_seals(value: Any) -> bool:
    """Whether a value has a seal in it. On a long log, this is several times as fast as `seals_in`."""
    parts = [value]
    for part in parts:
        if type(part) is int or type(part) is str:
            continue
        if isinstance(part, _COLLECTIONS):
            parts += part.items() if isinstance(part, dict) else part
        elif isinstance(part, Seal):
            return True
    return False


def _text(value: Any, is_key: bool = False, quotes: bool = False, implied: tuple[Any, ...] = ()) -> str:
    """Formats a value as `readable` does. A signature on a value in `implied` shows only its signer."""
    if not has_seals(value):
        return brief(value, is_key, quotes)
    if seals := (value,) if isinstance(value, Seal) else _certificate(value):
        signers, signed = ", ".join(each.signer for each in seals), seals[0].value
        return f"<sealed by {signers}>" if signed in implied else f"<sealed by {signers}: {statement(signed)}>"
    text = partial(_text, quotes=quotes, implied=implied)
    if isinstance(value, dict):
        return f"{{{', '.join(f'{text(key, is_key=True)}: {text(item)}' for key, item in value.items())}}}"
    if isinstance(value, frozenset):
        return f"{{{', '.join(text(each, is_key=True) for each in items_of(value))}}}"
    items = ", ".join(text(each, is_key) for each in value)
    return f"({items})" if is_key or len(set(map(type, value))) > 1 else f"[{items}]"


def _certificate(collection: Any) -> tuple[Seal, ...]:
    """The signatures in a collection if it is a certificate, or else ().

    A certificate has several signatures on one value, and any keys are their signers. Nothing else is merged: a
    traitor's attack may depend on a stray item, a nested list, or the order of the signatures.
    """
    items = tuple(collection.values() if isinstance(collection, dict) else items_of(collection))
    if len(items) < 2 or not all(isinstance(each, Seal) and each.value == items[0].value for each in items):
        return ()
    is_misfiled = isinstance(collection, dict) and any(key != each.signer for key, each in collection.items())
    return () if is_misfiled else items
