"""The texts that can be opened during an attack: its story, its code, a preview, and the enemy's hint."""

from collections.abc import Callable, Sequence

from textual.content import Content

from engine.checker.by_hand.position import Position
from engine.checker.by_hand.rules import verbs
from engine.language.program import Program
from levels.format.page.page import Page
from levels.typed.attack import words
from levels.typed.briefing import sections
from tui.app.input.keymap import KeyBindings
from tui.app.screens.dialogs import Notice
from tui.app.screens.pages.dialogs import content_of, sections_text
from tui.view.debugger.board.attack import listing
from tui.view.draw.glyphs import Glyphs


def story_notice(page: Page, keys: KeyBindings) -> Notice:
    assert page.target is not None
    has_talks = "talk" in verbs(page.target.start())
    talk = "Letters wait until you deliver them, or let processes talk. " if has_talks else ""
    how = (
        "Select a process or a letter, and press the digit of a move. "
        f"{talk}{keys.key('attack-code')} shows all the code, and undo ({keys.key('undo')}) is free."
    )
    if page.target.table.forecast:
        how = (
            "Select one of your messages, and type a number. The board shows what would happen, and "
            f"{keys.key('attack-act')} sends them all. Experiment: undo ({keys.key('undo')}) is free."
        )
    paragraphs = [*words.briefing(page), ("How to play", how)]
    lines = [Content.assemble((heading and f"{heading}. ", "$gold bold"), text) for heading, text in paragraphs]
    return Notice(page.file.title, [Content("\n\n").join(lines)], "attack").add_class("-sheet")


def code_notice(page: Page, program: Program, screen_width: int, glyphs: Glyphs) -> Notice:
    """The code, and below it the names that it uses and the promises that it makes."""
    width, (task, _, names, *_) = min(screen_width, 96) - 12, sections(page)
    below = names._replace(title="Names in the code"), task._replace(title="Requirements")
    code = content_of(listing(program.text, 1, width, glyphs))
    return _Listing("The code", [code, "", sections_text(below, width, glyphs)]).add_class("-code")


def calm_notice(after: Position, quiet: Sequence[str]) -> Notice:
    """What would happen if the player stopped interfering, when that does not win."""
    verdict = Content.assemble(
        ("No promise breaks.", "$gold bold"), " Your attack is as you left it, and this cost no move."
    )
    steps = map(Content, words.calm_preview(after, quiet))
    return Notice("If you stop interfering now", [verdict, "", *steps], "keep attacking").add_class("-sheet")


class _Listing(Notice):
    BINDINGS = [("space", "page(1)", "scroll"), ("C", "close", "close")]


class AdviceNotice(Notice):
    """Shows the move that the enemy suggests. If the player accepts it, `follow` is called to make it."""

    KEYS = (("enter", "close"), ("m", "make this move"))
    BINDINGS = [("m", "follow", "follow")]

    def __init__(self, text: str, follow: Callable[[], None]) -> None:
        super().__init__("The enemy's hint", [Content(text)])
        self._follow = follow

    def key_hints(self) -> Sequence[tuple[str, str]]:
        return self.KEYS

    def action_follow(self) -> None:
        self.dismiss(None)
        self._follow()
