"""Fills in a level file's pars, claim numbers and missing reference solutions."""

import re
from collections.abc import Sequence
from dataclasses import astuple
from pathlib import Path

from levels.certification.certificate import Certificate, LevelFinding, Limits
from levels.certification.reference_play import reference_of
from levels.format.io.errors import LevelErrors
from levels.format.io.files import replace_bytes
from levels.format.io.text_encoding import decode_lossy, encoding_of, newline_of
from levels.format.io.toml_source import Source, source_of
from levels.format.level import Level
from levels.format.load import level_in, loads
from levels.stage.playable import PlayableStage
from levels.store.outputs import Outputs
from tui.view.reports.certification import certify

_NUMBER = re.compile(r"[+-]?[0-9a-zA-Z_]+")
_STRING = re.compile(r"""("[^"\n]*"|'[^'\n]*')""")
_DOTTED = re.compile(r"""(?:[\w"'-]+[ \t]*\.[ \t]*)*\Z""")


def fix_file(
    source: Source, level: Level, certificate: Certificate, limits: Limits, outputs: Outputs
) -> Certificate:
    """Write pars, claim numbers and references into the file, leaving the rest unchanged.

    A missing or losing reference is replaced. The file is written only if that leaves no findings, because the
    oracle's par may be wrong while other checks fail. `limits` applies to each check separately.

    Return the certificate of the resulting file. Raise `OSError`, leaving the file unchanged, if it cannot be
    written.
    """
    if any(solution.verdict == "unknown" for solution in certificate.verdicts):
        return certificate
    text, fixed = _with_oracle_results(source, level, certificate, limits)
    if any("reference" in finding.path for finding in fixed.findings):
        stripped = without_references(source)
        if stripped is not None:
            level = level_in(stripped)
            text, fixed = _with_oracle_results(
                stripped, level, certify(level, 0, _reset_limits(limits)), limits
            )
    if fixed.findings:
        return certificate
    raw = Path(source.file).read_bytes()
    content = text.replace("\n", newline_of(decode_lossy(raw))).encode(encoding_of(raw))
    outputs.protect(Path(source.file), content, keep=True)
    replace_bytes(Path(source.file), content)
    return fixed


def _reset_limits(limits: Limits | None) -> Limits | None:
    return limits and Limits(limits.seconds, limits.states)


def _with_oracle_results(
    source: Source, level: Level, certificate: Certificate, limits: Limits | None
) -> tuple[str, Certificate]:
    """Return the file's text with the oracle's results filled in, and its new certificate."""
    text = _with_references(_with_numbers(source, certificate.findings), source.file, level, certificate)
    try:
        if text == source.text:
            return text, certificate
        return text, certify(loads(text, source.file), limits=_reset_limits(limits))
    except LevelErrors:
        return source.text, certificate


def without_references(source: Source) -> Source | None:
    """Remove the references from a level. Return None if that fails or leaves an invalid level."""
    return without(source, [path for path in source.positions.keys if path[-1:] == ("reference",)])


def without(source: Source, paths: Sequence[tuple[str | int, ...]]) -> Source | None:
    """Remove the lines of these tables, which are in file order. None if that leaves no valid level."""
    lines, places = source.text.split("\n"), source.positions.keys
    numbers = sorted({place.line for place in places.values()})
    for path in reversed(paths):
        first = places[path].line
        inside = {place.line for key, place in places.items() if key[: len(path)] == path}
        last = next((line for line in numbers if line > first and line not in inside), len(lines) + 1)
        if any(place.line == first and key[: len(path)] != path[: len(key)] for key, place in places.items()):
            return None
        while last - 1 > first and lines[last - 2].strip()[:1] in ("", "#"):
            last -= 1
        del lines[first - 1 : last - 1]
    try:
        stripped = source_of("\n".join(lines), source.file)
        level_in(stripped)
    except LevelErrors:
        return None
    return stripped


def _with_references(text: str, file: str, level: Level, certificate: Certificate) -> str:
    lines = text.split("\n")
    places = source_of(text, file).positions.keys
    staged = ("stage",) in places
    for number in reversed(range(len(level.stages))):
        if level.stages[number].reference is not None:
            continue
        reference = reference_of(PlayableStage(level.stages[number]), certificate.verdicts[number])
        if reference:
            after = places.get(("stage", number + 1))
            end = after.line - 1 if after is not None else len(lines)
            while not lines[end - 1].strip():
                end -= 1
            lines[end:end] = ["", "[stage.reference]" if staged else "[reference]", *reference]
    return "\n".join(lines)


def _with_numbers(source: Source, findings: Sequence[LevelFinding]) -> str:
    lines = source.text.split("\n")
    places = source.positions
    changes = [finding for finding in findings if finding.par is not None]
    # Work backwards, because inserting a line shifts everything after it.
    for finding in sorted(changes, key=lambda f: astuple(places.key(f.path)), reverse=True):
        measure = (*finding.path[:-1], "measure")
        if finding.path in places.values:
            place = places.values[finding.path]
            row, at = lines[place.line - 1], place.column - 1
            lines[place.line - 1] = f"{row[:at]}{_NUMBER.sub(str(finding.par), row[at:], count=1)}"
        elif measure in places.values:
            key, value = places.keys[measure], places.values[measure]
            row, at = lines[value.line - 1], value.column - 1
            before = lines[key.line - 1][: key.column - 1]
            dotted = _DOTTED.search(before[-100:])
            par = f"{dotted[0] if dotted else ''}par = {finding.par}"
            if _in_inline_table(source, measure):
                lines[value.line - 1] = row[:at] + _STRING.sub(rf"\1, {par}", row[at:], count=1)
            else:
                indent = before[: len(before) - len(before.lstrip())]
                lines.insert(value.line, f"{indent}{par}")
    return "\n".join(lines)


def _in_inline_table(source: Source, path: tuple[str | int, ...]) -> bool:
    lines, values = source.text.split("\n"), source.positions.values
    parents = [values[path[:length]] for length in range(1, len(path)) if path[:length] in values]
    return any(lines[place.line - 1][place.column - 1 :].startswith("{") for place in parents)
