"""No shipped night or page has changed since its audits, which take too long for a suite."""

from pathlib import Path

import pytest

from engine.checker.version import CHECKER_VERSION
from levels.cards.winners.audit import is_built
from levels.certification.audits.plan import audits_of
from levels.certification.audits.record import AuditRecord
from levels.certification.audits.settings import read_settings
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of

FOLDER = Path(__file__).with_name("audits")
SETTINGS = read_settings(FOLDER)
UNCONFIRMED = {
    tuple(line.split("\t"))
    for line in (FOLDER / "unconfirmed.tsv").read_text(encoding="utf-8").splitlines()
    if not line.startswith("#")
}


@pytest.fixture(scope="module")
def due():
    """A row like those in `UNCONFIRMED` for each audit that has no pass."""
    return [
        (id, audit.name, audit.digest, str(CHECKER_VERSION))
        for id in shipped().ids
        for audit in AuditRecord(FOLDER, id, audits_of(shipped().level(id), SETTINGS)).due
    ]


def test_no_audit_is_due_because_of_a_change(due):
    changed = [row for row in due if row not in UNCONFIRMED]
    names = "".join(f"\n  {id}: {name}" for id, name, *_ in changed)
    levels = " ".join(dict.fromkeys(id for id, *_ in changed))
    assert not changed, (
        f'These audits are due:{names}\nRun `make audit LEVEL="{levels}"`, and commit its records.'
    )


def test_every_audit_has_a_recorded_pass(due):
    if unconfirmed := [row for row in due if row in UNCONFIRMED]:
        pytest.skip(f"{len(unconfirmed)} audits of content from 1.0.0 have no recorded pass: run `make audit`")
    assert due == []


def test_every_record_and_setting_is_about_a_listed_level():
    assert {file.stem for file in FOLDER.glob("*.json")} <= set(shipped().ids)
    for night in SETTINGS.night:
        assert night.level in shipped().ids
        assert is_built(nights_of(shipped().level(night.level))[night.number - 1])
