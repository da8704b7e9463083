"""The codex in plain mode."""

import io
from contextlib import suppress

from levels.format.campaign import shipped
from levels.game import opening
from tui.capture.screenshots import MemoryHome
from tui.plain import Ended, PlainGame
from tui.plain.campaign import campaign


def played(*lines: str) -> str:
    """What the plain campaign prints for these lines."""
    out, home = io.StringIO(), MemoryHome({})
    typed = io.StringIO("".join(f"{line}\n" for line in lines))
    with suppress(Ended):
        campaign(PlainGame(typed, out, opening.Refused, home=home), opening, home, shipped(), "")
    return out.getvalue()


def codex() -> str:
    """The number of the codex in the list."""
    return next(line.split()[0] for line in played().splitlines() if "read the codex" in line)


def test_an_entry_is_read_and_one_of_its_levels_played() -> None:
    told = played(codex(), "1", "1")
    assert "\nTwo Generals\n" in told
    assert "Unlocks when you win “One last letter”." in told
    assert "Make one army march alone" in told


def test_player_can_go_back_from_the_codex_to_the_levels() -> None:
    told = played(codex(), "3", "999", "1", "7")
    assert "Kinds of faults\n\nFrom mildest" in told
    assert told.count("Which entry?") == 3


def test_codex_command_prints_the_entry_for_the_level() -> None:
    assert "Failure detectors\n\n" in played("26", "codex")
