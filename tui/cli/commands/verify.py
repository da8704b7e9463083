"""`strategikon verify`: checks evidence that a general signed two contradictory orders."""

import json
import os
from collections.abc import Iterator, Sequence
from typing import Any, Final, TextIO

from engine.model.signatures.evidence import verify_evidence
from levels.format.io.errors import whole_file_error
from levels.format.io.files import reason
from levels.format.io.sanitize import clean
from levels.format.io.text_encoding import decode_lossy
from tui.cli.commands.output import print_json

MAX_BYTES: Final = 10_000_000


class NoEvidence(ValueError):
    """The file contains no evidence. The message is a single sentence."""


def read_evidence(path: str | os.PathLike[str]) -> list[Any]:
    """Read evidence from a JSON file or `simulate --json` output. Raise `NoEvidence` if there is none."""
    if os.path.getsize(path) > MAX_BYTES:
        raise NoEvidence("this file is too large to be evidence")
    with open(path, "rb") as stream:
        text = decode_lossy(stream.read())
    found = list(_parse_evidence(text))
    if not found:
        raise NoEvidence("there is no evidence in this file")
    return found


def _parse_evidence(text: str) -> Iterator[Any]:
    for part in (text, *text.splitlines()):
        try:
            data = json.loads(part)
        except ValueError, RecursionError:
            continue
        if isinstance(data, dict) and "statements" in data:
            yield data
        elif isinstance(data, dict) and data.get("evidence"):
            yield data["evidence"]
        else:
            continue
        if part is text:
            return


def verify_files(names: Sequence[str], *, as_json: bool = False, out: TextIO, err: TextIO) -> int:
    """Check the evidence in these files. Returns 1 if some is invalid, 2 if a file has none."""
    code = 0
    for name in names:
        try:
            evidence = read_evidence(name)
        except (NoEvidence, OSError) as wrong:
            why = reason(wrong) if isinstance(wrong, OSError) else str(wrong)
            error = whole_file_error(name, why)
            if as_json:
                print_json(error.as_object(), out)
            print(error, file=err)
            code = 2
            continue
        for data in evidence:
            holds, why = verify_evidence(data)
            if not holds and code == 0:
                code = 1
            if as_json:
                found = {"file": clean(name), "holds": holds, "why": clean(why)}
                print_json(found, out)
            else:
                print(f"{clean(name)}: {'proved' if holds else 'not proved'}: {clean(why)}", file=out)
    return code
