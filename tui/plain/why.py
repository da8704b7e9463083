"""Plain mode's command `why`, which asks about a run."""

from typing import Final

from engine.util.grammar import upper
from levels.explain.narrator import Narrator
from levels.format.io.sanitize import clean
from levels.game.move_rules import Refused
from tui.plain.console import Console, parse_number
from tui.view.debugger.why.subjects import promise_answer
from tui.view.debugger.why.text import NoSuchLinkError, finding_lines, follow

WHY_HELP: Final = (
    "Type why 1 to ask about [#1], why step 1 for a step, why back to return, or why to start over."
)


class PlainWhy:
    """Remembers the answers that the player has followed. The first is the summary, or that about `step`."""

    def __init__(self, console: Console, narrator: Narrator, step: int = 0) -> None:
        self._console, self._inquiry, self._steps = console, narrator.inquiry, len(narrator.story.steps)
        self._answers = [self._inquiry.about(step) if step else promise_answer(narrator)]

    def ask(self, words: str) -> None:
        """Print the answer to what was typed after "why". Raises `Refused`."""
        match words.lower().replace("#", "").split():
            case []:
                del self._answers[1:]
            case ["back"] if self._answers[1:]:
                self._answers.pop()
            case ["back"]:
                raise Refused("This is the first answer. Type why to read it again.")
            case ["step", number] if 1 <= parse_number(number) <= self._steps:
                self._answers.append(self._inquiry.about(parse_number(number)))
            case ["step", *_]:
                raise Refused(f"Choose a step from 1 to {self._steps}, as in why step {self._steps}.")
            case [number] if parse_number(number) >= 0:
                self._follow(parse_number(number))
            case _:
                raise Refused(f"“{clean(words, 40)}” is not the number of a link. {WHY_HELP}")
        self._console.say(self._answers[-1].title)
        for margin, text in finding_lines(self._answers[-1]):
            self._console.item(f"  {margin}", text)

    def _follow(self, number: int) -> None:
        try:
            self._answers.append(follow(self._inquiry, self._answers[-1], [number]))
        except NoSuchLinkError as error:
            raise Refused(f"{upper(str(error))}.") from None
