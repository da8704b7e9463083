"""What every prompt of plain mode must satisfy."""

import io
import re
from contextlib import suppress

from levels.game.move_rules import Refused
from tests.tui.keyboard_input import Typed
from tests.tui.readable.checks import FORECASTS
from tui.plain import Ended, PlainGame
from tui.plain.console import with_words
from tui.view.cards.task import _attack_goal
from tui.view.game_board import board_of
from tui.view.results.ending import ending

NOT_THE_ARCHERS = r"(?<!archer is out of )(?<!buys a second )(?<!number of )"
SCREEN_TALK = re.compile(rf"\b({NOT_THE_ARCHERS}arrows?|arrow keys|cursor|space|press)\b", re.IGNORECASE)
TWO_NUMBERS = re.compile(r"^ +\d+  \d+ [A-Z]", re.MULTILINE)


def printed(session, *lines):
    out = io.StringIO()
    with suppress(Ended):
        PlainGame(Typed("".join(f"{line}\n" for line in lines)), out, Refused).play(session)
    return out.getvalue()


def words(text):
    return " ".join(with_words(text).split())


def last_screen(out):
    """What a terminal of 80x24 shows at the last prompt."""
    rows = [line[at : at + 80] for line in out.splitlines() for at in range(0, len(line) or 1, 80)]
    return words(" ".join(rows[-24:]))


def check_prompts(session, moments):
    """Every prompt has the story, the goal and the rule, but no verdict. `moments` has the steps by name."""
    for name, step in moments.items():
        if name.endswith("won"):
            continue
        session.commit(step)
        board, out = board_of(step), printed(session)
        screen, scene = last_screen(out), board.scene
        assert not SCREEN_TALK.search(out), name
        assert not TWO_NUMBERS.search(out), name
        if step.position.status == "lost":
            assert words(ending(step).headline) in screen, name
            continue
        attacks = session.level.has_nights and session.run.now.phase in ("invited", "attacking")
        attacks = attacks and not session.run.model.night.attack_wins
        goal = step.position.snapshot.sentence
        if attacks:
            goal = _attack_goal(session.run.model.night) or "Break these orders"
        assert words(f"Goal: {goal}") in screen, name
        assert words(f"Rule: {board.rules}" if board.rules else "") in screen, name
        if step.feedback:
            assert words(scene.status(step.feedback) if scene else step.feedback) in screen, name
            continue
        assert (
            words((scene and (scene.narration.story or scene.narration.turn_story)) or board.story) in screen
        ), name
        assert not FORECASTS.search(out), name
        won = ending(moments[f"{name.partition(',')[0]}, won"]).headline
        assert words(won) not in words(out), name
