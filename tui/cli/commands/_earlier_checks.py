"""Checks a page in a pack of an earlier format by the rules of the releases that could pack it."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from engine.checker._releases import CURRENT
from engine.checker._simulator.host import EnemyUnavailableError
from levels.certification.certificate import Certificate, Finding
from levels.classroom.archive import is_archive
from levels.classroom.pack import PACK_FILE, open_pack
from levels.format.level import Level
from levels.io.errors import LevelErrors


def certificate_in_pack(
    file: str, level: Level, certify: Callable[[Level], Certificate]
) -> tuple[Certificate, list[Finding]]:
    """The first certificate without findings, with a later release's as warnings; or else the newest one."""
    failed, unavailable = list[Certificate](), None
    for version in _versions(file, level):
        try:
            certificate = certify(version)
        except EnemyUnavailableError as error:
            unavailable = error
            continue
        if not certificate.findings:
            why = ". This is allowed only because the pack has an earlier format"
            findings = failed[0].findings if failed else ()
            return certificate, [replace(each, message=each.message.rstrip(".") + why) for each in findings]
        failed.append(certificate)
    if unavailable and not failed:
        raise unavailable
    return failed[0], []


def _versions(file: str, level: Level) -> list[Level]:
    folder = Path(file).parent
    if not level.is_page or not (is_archive(folder) or (folder / PACK_FILE).is_file()):
        return [level]
    from levels.format.page.page import page_of  # Only pages need the checker.
    from levels.page._judging.earlier_rules import earlier_pages
    from levels.page.proofs import with_proof_rule

    with suppress(LevelErrors):
        pack = open_pack(folder)
        if level.id in pack.ids and (page := page_of(pack.with_proof_rule(level))).release < CURRENT:
            pages = page, *earlier_pages(page)
            return [with_proof_rule(level, "optional", releases=(each.release,)) for each in pages]
    return [level]
