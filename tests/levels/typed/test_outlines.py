"""On each page without an attack, the code that the hints outline wins, and earns at least two stars.

`outlines/LEVEL.txt` follows the hints literally, with no check that they do not mention. It is model-written.
If a level has no such file, its first solution is that code, and is attacked when the level is certified.
"""

from pathlib import Path
from zlib import crc32

import pytest

from levels.format.campaign import shipped
from levels.typed.certify import summary
from levels.typed.hints import hint_title, hints_to_take
from levels.typed.rulings import rule, tidied
from tests.levels.typed.par_helpers import stars_if_won
from tests.levels.typed.samples import page_for
from tests.soak import larger_except, soak_except

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("outlines")
FILES = {each.stem: each for each in sorted(FOLDER.glob("*.txt"))} | {"five-scribes": FOLDER / "chronicle.txt"}
CHECKSUMS = {
    "archive": 2326873676,
    "chronicle": 1652672631,
    "council": 199266004,
    "first-page": 2648018078,
    "five-scribes": 1654227669,
    "head-count": 3294557377,
    "nine-towns": 1687919286,
    "one-gate": 616154291,
    "road": 2267048510,
    "same-page": 2286090075,
    "sealed-orders": 199039590,
    "senate": 3830827351,
    "the-audit": 2591770835,
    "ticket-office": 1149311441,
    "town-crier": 2843105567,
    "treaty": 1203561359,
}
"""Of each page's outline, as it was when its code was written."""


def outlined(name):
    page = page_for(name.partition(".")[0])
    return page, tidied(FILES[name].read_text(encoding="utf-8") if name in FILES else page.solutions[0])


def checksum(page):
    return crc32(" ".join(each.text for each in page.file.hint if each.outline).encode())


@pytest.mark.soak
def test_every_outline_has_been_coded_as_it_is_worded():
    pages = {id: page_for(id) for id in shipped().ids if shipped().level(id).is_page}
    found = {id: checksum(page) for id, page in pages.items() if not page.target}
    assert found == CHECKSUMS, "Make the code follow the new outline, and then update its checksum."


@pytest.mark.parametrize("name", larger_except(FILES, "council", "same-page", "head-count"))
def test_the_outlined_code_wins(name):
    ruling = rule(*outlined(name), full_proof=False)
    assert ruling.verdict.holds, summary(ruling)


@pytest.mark.parametrize("name", soak_except(CHECKSUMS | FILES, "council", "same-page"))
def test_the_outlined_code_earns_two_stars(name):
    assert stars_if_won(*outlined(name)) >= 2


def test_hints_count_down_without_gaps_although_some_are_skipped():
    level, page = shipped().level("same-page"), page_for("same-page")
    last, taken, titles = rule(page, tidied(page.file.page.starter)), 0, []
    while count := hints_to_take(page, last.passed, last, taken, level):
        taken += count
        titles.append(hint_title(level, last.passed, last, taken))
    assert titles == ["Hint (3 more)", "Hint (2 more)", "Hint (1 more)", "Hint (the last)"]
