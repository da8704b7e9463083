"""Presenting a level in plain mode."""

from typing import TYPE_CHECKING

from levels.store.home import Home
from tui.plain.console import Console, Ended, Rank, parse_number
from tui.plain.menu_numbers import numbered_cards

if TYPE_CHECKING:
    from levels.format.campaign import LevelCollection
    from tui.view.hall.pages import HallSlide
    from tui.view.hall.presentation import Presentation


def pick_and_present(voice: Console, home: Home, pack: "LevelCollection") -> None:
    """Ask for a level and present it. Raises `Ended` if the lecturer leaves."""
    from tui.view.hall.show import NothingToVoteOn, show_for

    every = [card for part in numbered_cards(pack, voice.scripted) for card in part]
    titles = ["" if card.id in pack.unlisted else card.title for card in every]
    level = pack.level(every[voice.number("Which level?", titles)].id)
    try:
        show = show_for(level, home)
    except NothingToVoteOn as why:
        voice.say(str(why))
        return
    present(voice, home, show)


def present(voice: Console, home: Home, show: "Presentation") -> None:
    """Run a presentation from its current page. Raises `Ended` if the lecturer leaves; counts are saved."""
    from tui.view.hall.presentation import MAX_COUNT
    from tui.view.hall.show import save_show

    if show.is_begun and not _resumes(voice):
        show.reset()
    printed: object = None
    while True:
        while show.is_waiting:
            show.compute_pages()
            show.refresh_pages()
        if printed != (show.place, show.page):
            _print_page(voice, show.page)
            if phones := show.phones.total(show.page.vote):
                voice.say(f"{phones} voted by phone. Count only the others.")
            printed = show.place, show.page
        save_show(show, home)
        if show.page.kind == "end":
            return
        ballot = show.page.ballot
        answer = voice.ask("> " if ballot is None else f"{ballot.options[show.field].says}: how many? > ")
        if answer.lower() in ("quit", "q"):
            raise Ended
        if answer.lower() in ("back", "b"):
            show.back()
        elif not answer:
            show.forward()
        elif ballot is None or not 0 <= parse_number(answer) <= MAX_COUNT:
            most = "" if ballot is None else f"a number up to {MAX_COUNT:,}, "
            voice.say(f"Type {most}back or quit; an empty line continues.")
        else:
            show.count(parse_number(answer))
            show.forward()


def _resumes(voice: Console) -> bool:
    """A script that does not answer resumes, and its line is its first command."""
    voice.say("This presentation was begun earlier. Type resume, or new to start again without any votes.")
    while (answer := voice.ask().lower()) not in ("resume", "new"):
        if answer in ("quit", "q"):
            raise Ended
        if voice.scripted:
            voice.rewind(len(voice.script) - 1)
            break
        voice.say("Type resume, new or quit.")
    return answer != "new"


def _print_page(voice: Console, page: "HallSlide") -> None:
    voice.say()
    headline = " ".join(filter(None, (page.big, page.of, page.deed)))
    for text in (page.head, headline, *page.lines, *page.described):
        if text:
            voice.say(text)
    for line in page.table:
        voice.line(line)
    if page.ballot is not None:
        with voice.ranked(Rank.PROMPT):
            voice.say(page.ballot.question)
