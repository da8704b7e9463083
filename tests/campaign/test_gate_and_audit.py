"""The slower enemy quickly refutes a wrong protocol of a service on reliable links."""

from engine.checker._earlier.enemy.simulator import Simulator
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.page.rulings import read, tidied


def test_a_stale_request_reaches_a_guard_that_has_nothing_to_do():
    page = page_of(shipped().level("one-gate"))
    text = next(each.text for each in page.file.protocol if "outdated request" in each.text)
    program = read(page, tidied(text))
    mud = next(each for each in page.weathers if each.title == "Mud")
    assert Simulator(program.orders).short_runs([program.within(each) for each in mud.setups], 5_000)
