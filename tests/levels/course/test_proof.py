"""The checks that variants must pass before `assign` uses them."""

from levels.course.variants import variants, why_not_equivalent
from levels.format.load import loads
from tests.levels.course.samples import SEVEN


def test_variants_are_equally_hard_but_different_levels_are_not():
    level = loads(SEVEN)
    assert why_not_equivalent(variants(level)) == ""
    harder = loads(SEVEN.replace("depth = 1", "depth = 2"))
    assert why_not_equivalent([level, harder]) == "its variants are not equally hard"


def test_an_infeasible_script_is_reported():
    script = '[cast."traitor:1"]\nsays = [{ general = 1, round = 2, to = 2, orders = ["retreat"] }]\n'
    signed = SEVEN.replace("oral-messages", "signed-messages").partition("[reference]")[0]
    signed = signed.replace("traitors = [0, 6]", "traitors = [1, 6]").replace("seats = [0, 6]", "seats = [6]")
    assert why_not_equivalent([loads(signed + script)]).startswith(
        "a script cannot be followed: L1 cannot send RETREAT to L2"
    )
