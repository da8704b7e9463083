"""The texts of the editor's status line, each with its tone."""

from levels.cards.text.file import text_of
from levels.format.level import Level
from levels.format.page.page import Page, page_of
from levels.typed.rulings import Ruling, as_typed, tidied
from tui.app.screens.pages.editor.host import Host
from tui.app.screens.pages.editor.results import Results
from tui.app.screens.pages.editor.search_progress import SearchProgress
from tui.view.debugger.notes import never_ran_note
from tui.view.debugger.results import amounts, headline, open_records, victory
from tui.view.draw.lines import Tone


def search_status(search: SearchProgress, typed: str) -> tuple[str, Tone]:
    """The status during a search, while the editor has the text `typed`."""
    if search.text == tidied(typed):
        return f"{search.wait.text} …; {{leave}} stops it.", "network"
    return "The enemy is still attacking your previous version; {leave} stops it.", "network"


def result_status(screen: Host, page: Page, results: Results, shown: Ruling) -> tuple[str, Tone]:
    """The status when the editor's text has the result `shown`."""
    if shown.verdict.error:
        details = f"{screen.game.keyring.key('show-result')} shows it."
        return f"Your protocol cannot be judged, because of a mistake in the level. {details}", "gold"
    if shown.verdict.holds and (untested := never_ran_note(shown)):
        scores = f": {amounts(shown.scores)}" if shown.scores else ""
        return f"{victory(shown)}{scores}. {untested}", "gold"
    if shown.scores:
        return f"{victory(shown)}: {amounts(shown.scores)}. {open_records(page, results.now)}", "loyal"
    return headline(as_typed(shown, text_of(screen.editor.text, "")))


def untried_status(screen: Host, level: Level, results: Results) -> tuple[str, Tone]:
    """The status when the editor's text has not run yet."""
    page, last, run = page_of(level), results.last, screen.game.keyring.key("try-protocol")
    if last is None:
        return f"{level.text.before} Press {run} to let {page.file.words.enemy} attack it.", "plain"
    if last.verdict.attack:
        return f"Before your edits, in {headline(last)[0]}", "muted"
    return f"This version has not run yet. {open_records(page, results.now)}", "muted"
