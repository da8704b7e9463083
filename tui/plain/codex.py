"""The codex, in plain mode."""

from levels.codex import ShownEntry, entries, page
from levels.format.campaign import Pack, shipped
from levels.game.session import Session
from levels.store.home import Home
from levels.store.progress import on_path
from tui.plain.console import Console
from tui.view.campaign.cards import UNNUMBERED
from tui.view.campaign.codex_entry import entry_of
from tui.view.campaign.codex_text import page_lines


def print_entry(voice: Console, session: Session, home: Home | None) -> None:
    entry = next((each for each in entries() if each.id == entry_of(session)), None)
    if entry is None:
        voice.say("The codex has no entry about this.")
        return
    _print_page(
        voice, page(entry, shipped(), on_path(home.progress()).won if home is not None else lambda _: False)
    )


def read_codex(voice: Console, home: Home, pack: Pack) -> str:
    """Browse the codex. Returns the id of the level chosen to play, or "". May raise `Ended`."""
    known, won = entries(), on_path(home.progress()).won
    while True:
        picked = voice.number("Which entry?", [*(entry.title for entry in known), "back to the levels"])
        if picked == len(known):
            return ""
        shown = page(known[picked], pack, won)
        _print_page(voice, shown)
        if not shown.levels:
            continue
        newer = [level for level in shown.levels if pack.versions(level.id)[-1] in UNNUMBERED]
        choices = [*(level for level in shown.levels if level not in newer), None, *newer]
        texts = [f"play {level.title}" if level else "another entry" for level in choices]
        if wanted := choices[voice.number("What next?", texts)]:
            return wanted.id


def _print_page(voice: Console, shown: ShownEntry) -> None:
    voice.line()
    for line in page_lines(shown, voice.width):
        voice.line(line)
    voice.line()
