"""Upgrades the copy of a built-in page in a pack from before format 6, so that it meets today's attacks."""

from dataclasses import replace

from levels.format.campaign import shipped
from levels.format.level import Level
from levels.format.page.page import page_of, with_page


def with_current_attacks(level: Level) -> Level:
    """Gives an old copy of a built-in page the campaign's playbook and edge cases, if it lacks either."""
    page, campaign = page_of(level), shipped()
    if not campaign.has(level.id) or not campaign.level(level.id).is_page:
        return level
    own, file = page.file, (current := page_of(campaign.level(level.id))).file
    is_weaker = (file.simulation.plays and not own.simulation.plays) or (file.edge_case and not own.edge_case)
    if current.digest != page.digest or not is_weaker:
        return level
    weathers = tuple(replace(a, setups=b.setups) for a, b in zip(page.weathers, current.weathers, strict=True))
    own = own.model_copy(update={"edge_case": file.edge_case})
    return with_page(level, replace(page, file=own, weathers=weathers, scored=current.scored))
