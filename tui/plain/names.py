"""Says which names belong to the labels C, L1, L2 and so on."""

from engine.model.nicknames import NICKNAMES
from levels.format.io.problems import join_words
from levels.format.nicknames import has_nicknames
from levels.game.session import Session
from levels.given_names import given_name


def who_is_who(match: Session) -> str:
    """A sentence about the stage's generals; "" if they have no other names."""
    level = match.level
    if level is None or level.has_nights or level.is_page:
        return ""
    stage, is_renamed = level.stages[match.stage], has_nicknames(level.data)
    if stage.task and not is_renamed:  # A task need not show its scenario's generals.
        return ""
    labels = stage.scenario.machine.names
    names = {each: NICKNAMES.get(each, each) if is_renamed else given_name(each) for each in labels}
    pairs = [pair for pair in names.items() if pair[0] != pair[1]]
    listed = join_words([(" " if at else " is ").join(pair) for at, pair in enumerate(pairs)], "and")
    if not is_renamed:
        return f"{listed}." if pairs else ""
    return f"On the full-screen board, {listed}. Results here call L1 {given_name('L1')}, and so on."
