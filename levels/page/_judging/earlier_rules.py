"""Lists the earlier releases whose rules count for saved work on a page.

A transcript does not say which release ran a protocol, and could not be trusted if it did. So the page lists
the releases that count: all of them, or those that the lecturer's pack allows.
"""

from dataclasses import replace
from functools import lru_cache

from engine.checker._releases import Release
from engine.checker.setup import Simulation
from levels.format.page.page import Page, Weather


@lru_cache(maxsize=32)
def under_release(page: Page, release: Release) -> Page:
    """The page, judged only by the rules of this release. In 0.4.0, only a proof won."""
    if not release.accepts_tests:
        proofs = "to win" if page.proofs == "optional" else page.proofs
        page = replace(page, proofs=proofs, weathers=tuple(map(_with_listed_inputs, page.weathers)))
    return replace(page, releases=(release,))


def _with_listed_inputs(weather: Weather) -> Weather:
    simulation = Simulation(playbook=weather.setups[0].simulation.playbook)
    return replace(weather, setups=tuple(replace(each, simulation=simulation) for each in weather.setups))


def earlier_pages(page: Page) -> list[Page]:
    """The page under each earlier release that counts and could open it, newest first."""
    return [under_release(page, release) for release in page.releases[1:] if release >= _first_release(page)]


def _first_release(page: Page) -> Release:
    """The oldest release that has all the kinds of faults and tasks that a page uses."""
    setup, weathers = page.scored, page.file.weather
    if page.target or setup.drops_bad_lies or any(each.lies != "any" for each in weathers):
        return Release.V0_6
    if setup.service or setup.links or setup.has_seals or any(each.links for each in weathers):
        return Release.V0_5
    return Release.V0_4
