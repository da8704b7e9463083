"""Where the player is in the campaign, and the texts that say so: the level's details and the status line."""

import os
from typing import TYPE_CHECKING

from textual.content import Content

from engine.util.grammar import quantity
from levels.format.exam_file import EXAM, exam_seed
from levels.format.nicknames import with_names
from levels.format.tracks import Track
from levels.store.drafts import DRAFTS
from levels.store.progress import SELECTED, marks_of
from tui.app.game_app import GameApp
from tui.app.look.rich_text import prose
from tui.app.screens.campaign.level_list import NUMERALS, stars
from tui.platform import IN_BROWSER, SET_ID
from tui.view.campaign.cards import exam_card, main_path, next_level, optional_ids, optional_note, title_of
from tui.view.campaign.homework import MARKING, homework_of, mark_summary, score
from tui.view.campaign.navigation import (
    INTRODUCTIONS,
    bug_label,
    current_track,
    listing_of,
    next_in_track,
    preparation,
)
from tui.view.campaign.tracks import SCORES_LEGEND, pages_of, recommended

if TYPE_CHECKING:
    from levels.format.campaign import Chapter, LevelCard
    from levels.store.progress import Progress, Unfinished
    from tui.view.draw.lines import Tone

ROLES = {
    "city": "You hold the city, and capture messengers.",
    "scheduler": "You decide when letters arrive.",
    "traitor": "You are the traitor.",
    "general": "You are a loyal general.",
    "architect": "You design the plan.",
    "lawgiver": "You write the rule.",
    "commander": "You write the protocol.",
    "attacker": "You break the protocol.",
    "repairer": "You break the code, then fix it.",
    "scribe": "You count the votes.",
    "briber": "You bribe the generals.",
    "witness": "You pair the worlds.",
    "student": "You are the student.",
}


class Overview:
    """`next` is the id of the level to play next. `saved_games` has the unfinished games, newest first."""

    def __init__(self, game: GameApp, progress: "Progress") -> None:
        self._game, self.progress = game, progress
        self.next = recommended(game.pack, progress, game.lesson)
        exam = exam_card(game.pack)
        known = game.pack.all_ids if exam is None else (*game.pack.all_ids, exam.id)
        self._is_new_player = not any(map(progress.won, known))
        self.saved_games = [play for play in progress.unfinished if self._entry_id(play) in known]
        self.drafted = self._newest_draft()
        """The page whose code was typed last, if it has never been run; otherwise ""."""

    @property
    def _draft_status(self) -> str:
        title = title_of(self._game.pack, self.drafted)
        return f"Your draft of {title} is saved: {self._game.keyring.key('open')} opens it."

    def _newest_draft(self) -> str:
        home, progress = self._game.home, self.progress
        if not os.path.isdir(home.path / DRAFTS):
            return ""
        files = {id: home.draft_file(id) for id in self._game.pack.ids if not progress.tried(id)}
        times = {id: file.stat().st_mtime for id, file in files.items() if os.path.isfile(file)}
        return max(times, key=times.__getitem__, default="")

    @property
    def awaits_marks(self) -> bool:
        """Whether this is homework with games that have yet to be replayed."""
        is_played = any(map(self.progress.tried, self._game.pack.ids))
        return self._game.home in SELECTED and is_played and marks_of(self.progress) is None

    def _entry_id(self, play: "Unfinished") -> str:
        """The id of the list entry that a saved game belongs to. All exams share one entry.

        The game of a retired level belongs to its successor. That of an unlisted level has no entry.
        """
        shared = self._game.pack.exams and exam_seed(play.level_id) is not None
        return EXAM if shared else self._game.pack.successors.get(play.level_id, play.level_id)

    @property
    def latest(self) -> str:
        """The id of the list entry with the newest unfinished game, or ""."""
        return self._entry_id(self.saved_games[0]) if self.saved_games else ""

    def unfinished(self, id: str) -> "list[Unfinished]":
        return [play for play in self.saved_games if self._entry_id(play) == id]

    def chapter(self, id: str) -> "Chapter | None":
        """The chapter of a level, or None for the exam."""
        return next((each for each in self._game.pack.chapters if id in each.names), None)

    def about(self, level: "LevelCard", height: int) -> Content:
        """The details of a level, for a screen of this height."""
        chapter, progress, key = self.chapter(level.id), self.progress, self._game.keyring.key
        parts = [Content.styled(level.title, "bold")]
        if progress.won(level.id) and level.id in pages_of(self._game.pack):
            parts.append(Content.styled(pages_of(self._game.pack)[level.id], "$gold"))
        elif level.subtitle:
            parts.append(Content.styled(level.subtitle, "$gold"))
        parts += [
            Content.styled(bug_label(self._game.pack, level.id) or _chapter_label(chapter), "$muted"),
            Content(""),
            Content(ROLES.get(level.role, "")),
        ]
        is_in_lecture = current_track(self._game.pack, self._game.home) is Track.LECTURE
        if chapter is not None and level.id in optional_ids(chapter) and is_in_lecture:
            parts.append(Content.styled(optional_note(self._game.pack, level.id), "$muted"))
        if advice := preparation(self._game.pack, level.id):
            parts.append(Content(advice))
        if level.bets:
            parts.append(Content("Starts with a bet."))
        mark = (marks_of(progress) or {}).get(level.id)
        if not mark or height >= 30:
            parts += [Content(""), prose(_teaser(level, 400 if height >= 34 else 140), "$muted")]
        if height >= 30:
            parts += [Content(""), Content.styled(level.source, "$muted")]
        parts.append(Content(""))
        if progress.won(level.id):
            earned = progress.stars(level.id)
            extra = ", and a right prediction" if progress.small_star(level.id) else ""
            symbols = stars(earned, self._game.ascii)
            parts.append(Content.assemble((symbols, "$gold"), (f"  {earned} of 3 stars{extra}", "$muted")))
            if self._game.pack.nights_to_win(level.id):
                offer = Content.assemble((key("encore"), "$gold bold"), " plays the encore.")
                parts.append(Content.styled("Encore won.", "$muted") if progress.won_whole(level.id) else offer)
        elif level.id == self.next and not mark:
            parts.append(Content.styled("Recommended next.", "$holds"))
        if mark and (homework := homework_of(self._game.pack)) is not None:
            total = score(homework, progress, homework.ids)
            parts += [Content.styled(mark.sentence, "$gold"), Content.styled(f"In all: {total}.", "$muted")]
        for earned in filter(None, map(progress.stars, self._game.pack.versions(level.id)[1:])):
            symbols = stars(earned, self._game.ascii)
            parts.append(Content.assemble((symbols, "$gold"), ("  in its earlier version", "$muted")))
        if saved := self.unfinished(level.id):
            moves = quantity(saved[0].moves, "move")
            resume = Content.assemble((key("open"), "$gold bold"), " resumes")
            if not only_once(level):
                resume = Content.assemble(resume, ", ", (key("anew"), "$gold bold"), " starts over")
            # On a page, that count includes every edit, and every move that was undone.
            extent = () if level.id in pages_of(self._game.pack) else (" after ", (moves, "$gold"))
            parts.append(Content.assemble("Unfinished", *extent, ": ", resume, "."))
        elif chapter is not None and not (mark or progress.won(level.id)):
            tried = progress.tried(level.id)
            parts.append(Content.styled("Played, but not won yet." if tried else "Not played.", "$muted"))
        return Content("\n").join(parts)

    def status(self, selected: str) -> "tuple[str, Tone]":
        """What to do next, while the level with this id is selected."""
        game, key = self._game, self._game.keyring.key
        if self.saved_games:
            title = title_of(game.pack, self.saved_games[0].level_id)
            resumes = key("open" if self.latest == selected else "go-on")
            return f"{title} is unfinished: {resumes} resumes where you left off.", "gold"
        if selected == self.drafted != "":
            return self._draft_status, "gold"
        if (homework := homework_of(game.pack)) is not None:
            if self.awaits_marks:
                return f"{MARKING} {key('hand-in')} saves your submission.", "muted"
            return mark_summary(homework, self.progress, key("hand-in")), "muted" if self.next else "loyal"
        if self._is_new_player and (asked := _id_prompt(game.home.student, self.progress.others, key("quit"))):
            return asked, "gold"
        if self._is_new_player and game.lesson:
            start = key("open" if selected == self.next else "lesson")
            return f"New here? Press {start} for the first lesson: four levels, under an hour.", "gold"
        if not self.next:
            return "You have won every level. Go back for any stars you missed.", "loyal"
        if (main := main_path(game.pack)) and all(map(self.progress.won, main)):
            free_play = f"{key('free-play')} opens free play."
            return f"You have won the whole main path! {free_play} {next_level(game.pack, self.next)}", "loyal"
        if (chapter := self.chapter(selected)) is not None and self.next not in chapter.names:
            here = f"; {key('lesson')} starts it" if self.next in game.lesson else ""
            text = next_level(game.pack, self.next) + here
            return text if text.endswith("?") else f"{text}.", "gold"
        return "Nothing is locked: play in any order.", "muted"

    def page_status(self, selected: str) -> "tuple[str, Tone]":
        """The same, in the tracks after the lecture."""
        pack, key = self._game.pack, self._game.keyring.key
        track = listing_of(pack, selected).track
        if not next_in_track(pack, self.progress, track):
            sequel = f"{next_level(pack, self.next)}." if self.next else ""
            return f"You have won this track! {SCORES_LEGEND if track.has_pages else sequel}", "loyal"
        if self.progress.won(selected) and not track.has_pages:
            return f"{key('encore')} plays its encore." if pack.nights_to_win(selected) else INTRODUCTIONS[
                track
            ], "muted"
        if self.progress.won(selected):
            return f"{SCORES_LEGEND} A test is no proof.", "muted"
        if self.unfinished(selected):
            title = title_of(pack, selected)
            return f"{title} is unfinished: {key('open')} resumes where you left off.", "gold"
        if selected == self.drafted:
            return self._draft_status, "gold"
        if earned := max(map(self.progress.stars, pack.versions(selected))):
            return f"You earned {earned} of 3 stars in an earlier version of this level.", "gold"
        if advice := preparation(pack, selected):
            return f"{advice} {key('find-level')} finds any level.", "gold"
        return INTRODUCTIONS.get(track, ""), "muted"


def only_once(level: "LevelCard") -> bool:
    """Whether a level is an assigned exam, which cannot be restarted."""
    return level.role == "student" and level.id != EXAM


def _chapter_label(chapter: "Chapter | None") -> str:
    if chapter is None:
        return "New questions each time, some from optional levels."
    number = NUMERALS[chapter.number] if chapter.number < len(NUMERALS) else ""
    return f"{number} · {chapter.title}" if number else chapter.title


def _teaser(level: "LevelCard", length: int) -> str:
    """The first paragraph of the briefing, shortened to about this length."""
    text = " ".join(prose(with_names(level.before)).plain.strip().split("\n\n")[0].split())
    if len(text) <= length:
        return text
    end = text.rfind(". ", 0, length)
    return text[: end + 1] if end > 0 else text[:length].rsplit(" ", 1)[0] + " …"


def _id_prompt(student: str, others: tuple[str, ...], quit: str) -> str:
    """A prompt for a new player whose games may be saved under another student ID, or ""."""
    if IN_BROWSER:
        return f"Have you played here before? {SET_ID}." if others and not student else ""
    if student:
        mine = f"If the games without an ID are yours: {quit}, then strategikon whoami {student} --mine"
        return mine if "" in others else ""
    if len(others) == 1:
        return f"{others[0]} has played here. If that is you: {quit}, then strategikon whoami {others[0]}"
    if others:
        return f"{len(others)} students have played here. If you are one: {quit}, then strategikon whoami ID"
    return ""
