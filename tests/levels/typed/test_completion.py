"""The names that the editor of a blank page completes."""

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.completion import completion

OWN = "def majority(:\n  votes = voted_for = (\ncity, on PREPARE(ballot\n  votes # remark 'quoted'\n"
"""It does not parse."""


@pytest.mark.parametrize(
    ("text", "rest"),
    [
        *[("OT|", "HERS"), ("wil|", "ling"), ("ref|", "use"), ("sta|", "rt_timer"), ("ci|", "ty")],
        *[
            ("city, on rest|", "art"),
            ("start_timer()\non sta|", "rt"),
            ("on PR|", "EPARE"),
            ("sor|", "ted"),
            ("ret|", "urn"),
            ("di|", "ct"),
            ("dis|", "k"),
        ],
        *[("maj|", "ority"), ("vo|", "tes"), ("voted|", "_for"), ("send(me, PR|)", "EPARE"), ("bal|", "lot")],
        *[
            ("votes.ap|", "pend"),
            ("la|\nlater = later", "ter"),
            ("x = '#' + wil|", "ling"),
            ("gr|\ngröße", "öße"),
        ],
        *[
            ("w|", ""),
            ("wil|l", ""),
            ("# wil|", ""),
            ("'wil|", ""),
            ("rem|", ""),
            ("quo|", ""),
            ("100 + 10|", ""),
        ],
        *[("ap|", ""), ("votes.wil|", ""), ("imp|", ""), ("with|", ""), ("rep|", ""), ("wil\n|", "")],
    ],
)
def test_names_of_the_level_and_of_the_player_are_completed_in_code_only(text, rest):
    assert completion(page_of(shipped().level("treaty")), *(OWN + text).split("|")) == rest


def test_a_service_has_its_own_names():
    page = page_of(shipped().level("chronicle"))
    assert [completion(page, start, "") for start in ("rep", "scribe, on req", "tic", "wil")] == [
        "ly",
        "uest",
        "ket",
        "",
    ]
