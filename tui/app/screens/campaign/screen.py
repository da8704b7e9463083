"""The campaign screen: the title, the tracks with their levels, and details of the selected one."""

from functools import partial
from typing import TYPE_CHECKING

from textual import events
from textual.app import ComposeResult
from textual.containers import Horizontal, VerticalScroll
from textual.content import Content
from textual.geometry import Offset, Region, Size
from textual.widgets import Static

from levels.format.exam_file import EXAM, today_id
from levels.format.io.errors import LevelErrors
from levels.format.tracks import Track
from levels.store.progress import on_path
from levels.store.recorder import Busy
from levels.store.transcript import TranscriptError
from tui.app.input.keymap import bindings
from tui.app.screens.base import GameScreen
from tui.app.screens.campaign import banner as campaign_banner
from tui.app.screens.campaign.banner import TrackTabs
from tui.app.screens.campaign.level_list import Road
from tui.app.screens.campaign.overview import Overview, only_once
from tui.app.screens.campaign.page_list import PageList, SecondPath
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.selectable import cell_of
from tui.app.widgets.status import StatusLine
from tui.view.campaign.cards import complete, main_ids, title_of
from tui.view.campaign.homework import heading, homework_of
from tui.view.campaign.navigation import (
    counted_in,
    current_track,
    next_in_lecture,
    next_in_track,
    switch_track,
    track_of,
)
from tui.view.campaign.new_levels import mark_seen, unseen

if TYPE_CHECKING:
    from textual.worker import Worker as Job

    from levels.format.campaign import LevelCard
    from levels.format.level import Level
    from levels.store.progress import Progress, Unfinished
    from tui.app.screens.worker import Worker
    from tui.view.draw.lines import Tone


class CampaignScreen(GameScreen):
    """The start screen. No level is locked."""

    SCOPE = "campaign"
    BINDINGS = bindings("campaign")
    HORIZONTAL_BREAKPOINTS = [(0, "-slim"), (76, "-narrow"), (120, "-wide")]

    def __init__(self, level: str = "") -> None:
        """`level` is the id of the level to select; by default, the next one to play."""
        super().__init__()
        self._wanted = level
        self._track = Track.LECTURE
        self._worker: Worker | None = None
        self._marking: Job[object] | None = None
        self._drawn_size = Size(0, 0)

    def compose(self) -> ComposeResult:
        game = self.game
        self._progress = game.home.progress()
        self._overview = overview = Overview(game, on_path(self._progress, game.pack.successors))
        new = unseen(game.home, game.pack, game.lesson, overview.progress)
        following = next_in_lecture(game.pack, overview.progress, overview.next)
        self._lecture = Road(game.pack, overview.progress, following, game.ascii, new)
        self._pages: dict[Track, PageList] = {
            track: (PageList if track.has_pages else SecondPath)(
                game.pack, game.home, counted_in(game.pack, self._progress, track), game.ascii, track
            )
            for track in Track
            if game.pack.exams and track is not Track.LECTURE
        }
        yield Static(id="banner")
        with Horizontal(id="middle"):
            with VerticalScroll(id="way", can_focus=False):
                yield self._lecture
                yield from self._pages.values()
            with VerticalScroll(id="about-frame", can_focus=False):
                yield Static(id="about")
        yield StatusLine()
        yield KeyLine()

    @property
    def road(self) -> Road:
        """The list of the current track."""
        return self._pages.get(self._track, self._lecture)

    def on_mount(self) -> None:
        mark_seen(self.game.home, self.game.pack)
        self._select_initial_level()
        self.redraw()

    def on_screen_resume(self) -> None:
        self.after_refresh_if_open(self._load_scores)
        if self._overview.awaits_marks and self._marking is None:
            from tui.app.screens.campaign.hand_in import start_marking

            self._marking = start_marking(self, self.game.home, self._show_marks)

    def on_screen_suspend(self) -> None:
        for pages in self._pages.values():
            pages.stop_loading()
        if self._marking is not None:
            self._marking.cancel()
            self._marking = None

    def _show_marks(self, progress: "Progress") -> None:
        self._progress, self._overview = progress, Overview(self.game, progress)
        self._lecture.set_progress(progress, self._overview.next, frozenset())
        self.redraw()

    def _select_initial_level(self) -> None:
        """Select the requested level, or else the unfinished one, or else the next to play."""
        pack, home, overview = self.game.pack, self.game.home, self._overview
        wanted = pack.listed_id(self._wanted) or ("" if overview.latest else overview.drafted)
        shown = current_track(pack, home)
        if wanted in self._lecture.ids:
            shown = track_of(pack, home, wanted)
        elif shown is Track.LECTURE or not next_in_track(pack, self._progress, shown):
            following = overview.latest or overview.next
            shown = track_of(pack, home, following) if following else shown
        # The other tracks open where the player has got to in them.
        for track, road in {Track.LECTURE: self._lecture, **self._pages}.items():
            own = [id for id in (wanted, overview.latest) if track_of(pack, home, id) is track]
            following = (
                next_in_track(pack, self._progress, track) if track in self._pages else self._lecture.next_id
            )
            road.cursor = next((road.ids.index(id) for id in (*own, following) if id in road.ids), 0)
        self._show_track(shown)

    def _show_track(self, track: Track) -> None:
        self._track = track
        if on_path(self._progress, self.game.pack.successors) is not self._progress:
            self._overview = Overview(self.game, counted_in(self.game.pack, self._progress, track))
        switch_track(self.game.pack, self.game.home, track)
        for road in (self._lecture, *self._pages.values()):
            road.display = road is self.road
        self.query_one("#middle").set_class(track in self._pages, "-pages")
        self.after_refresh_if_open(self._load_scores)

    def _load_scores(self) -> None:
        for pages in self._pages.values():
            if pages is self.road:
                pages.load_scores()
            else:
                pages.stop_loading()

    def on_resize(self) -> None:
        if self.size != self._drawn_size:
            self.redraw()

    def redraw(self) -> None:
        self._drawn_size = self.size
        self.road.ascii, self.road.toggle_key = self.game.ascii, self.game.keyring.key("optional")
        self.road.draw()
        self._draw_banner()
        self.query_one("#about", Static).update(self._overview.about(self._level(), self.size.height))
        if self.game.warning:
            self.say(self.game.new_warning() or self.game.warning, "lie")
        else:
            self.say(*self._status())
        self.show_keys()
        self.after_refresh_if_open(self._keep_in_view)

    def _status(self) -> "tuple[str, Tone]":
        status = self._overview.page_status if self._track in self._pages else self._overview.status
        return status(self._level().id)

    def _draw_banner(self) -> None:
        game, homework = self.game, homework_of(self.game.pack)
        rows = campaign_banner.title_rows(game.ascii, game.room.width, self.size.height)
        if homework is not None:
            last = campaign_banner.homework_row(heading(homework, game.home.student), self.size.width)
        else:
            last = campaign_banner.last_row(game.home.student, self.size.width)
        if last:
            rows.append(last)
        lines = list(map(campaign_banner.coloured, rows))
        if self._pages:
            lines += [Content(""), self._tabs().row(self._track)]
        self.query_one("#banner", Static).set_class(homework is None, "-full").update(Content("\n").join(lines))

    def _tabs(self) -> TrackTabs:
        return TrackTabs(self.game.pack, self._progress, self.size.width)

    def _level(self) -> "LevelCard":
        return self.road.card

    @property
    def cursor_screen_offset(self) -> Offset:
        road = self.road
        return cell_of(road, 4, road.line_of(road.ids[road.cursor]))

    def _keep_in_view(self) -> None:
        y = self.road.line_of(self.road.ids[self.road.cursor])
        self.query_one("#way").scroll_to_region(Region(0, max(0, y - 1), 1, 3), animate=False)

    def entry(self) -> str:
        from tui.view.campaign.codex_entry import entry_named

        return entry_named(self._level().id)

    def inactive_commands(self) -> set[str]:
        level, overview, pack = self._level(), self._overview, self.game.pack
        chapter, is_homework = overview.chapter(level.id), homework_of(pack) is not None
        active = {
            "go-on": overview.saved_games,
            "anew": overview.unfinished(level.id) and not only_once(level),
            "replay": any(map(overview.progress.tried, pack.versions(level.id))),
            "lesson": self.game.lesson,
            "encore": pack.nights_to_win(level.id),
            "present": level.id != EXAM and not is_homework,
            "summary": chapter is not None and chapter.summary and complete(chapter, overview.progress),
            "hand-in": is_homework,
            "today": pack.exams,
            "optional": self.road.foldable,
            "other-track": self._pages,
            "previous-track": self._pages,
        }
        return {command for command, works in active.items() if not works}

    def unsupported_commands(self) -> set[str]:
        if homework_of(self.game.pack) is None:
            return {"hand-in"}
        return {"lesson", "summary", "today", "present", "other-track", "previous-track", "encore"}

    def unoffered_commands(self) -> set[str]:
        return {"previous-track"}

    def _move(self, step: int) -> None:
        """Move along the whole list, including hidden levels."""
        self.road.cursor = max(0, min(len(self.road.ids) - 1, self.road.cursor + step))
        self.redraw()

    def _step(self, step: int) -> None:
        self.road.move_cursor(step)
        self.redraw()

    def do_up(self) -> None:
        self._step(-1)

    def do_down(self) -> None:
        self._step(1)

    def do_optional(self) -> None:
        if self.road.foldable:
            self.road.show_optional(not self.road.shows_optional)
            self.redraw()
        else:
            listed = "blank pages" if self._track.has_pages else "levels"
            self.announce(f"All the {listed} are already listed.", "muted")

    def do_other_track(self) -> None:
        self._step_track(1)

    def do_previous_track(self) -> None:
        self._step_track(-1)

    def _step_track(self, step: int) -> None:
        if not self._pages:
            self.announce("Homework has only this list.", "muted")
            return
        self._show_track(self._track.neighbour(step))
        self.redraw()

    def on_click(self, event: events.Click) -> None:
        banner = self.query_one("#banner").content_region
        if self._pages and event.screen_y == banner.bottom - 1:
            self._show_track(self._tabs().track_at(event.screen_x - banner.x))
            self.redraw()

    def do_find_level(self) -> None:
        from tui.app.screens.campaign.command_palette import Levels, Palette

        self.app.push_screen(Palette([Levels], placeholder="Search the levels by topic, such as Raft or Kafka"))

    def on_road_toggled(self) -> None:
        self.do_optional()

    def action_far(self, way: int) -> None:
        self._step(way * len(self.road.ids))

    def footer_keys(self) -> list[tuple[str, str]]:
        id, overview, key = self._level().id, self._overview, self.game.keyring.key
        hidden = {"settings", "palette", "encore", *self.inactive_commands()}  # The details offer the encore.
        if overview.latest == id:  # Both keys would resume the same game.
            hidden.add("go-on")
        words = {
            key("open"): "resume" if overview.unfinished(id) else "play",
            key("other-track"): self._track.neighbour(1).value.lower(),
        }
        items = self.game.keyring.footer(self.SCOPE, without=hidden)
        return [(name, words.get(name, label)) for name, label in items]

    def do_open(self) -> None:
        self._play(self._level().id)

    def do_anew(self) -> None:
        id, key = self._level().id, self.game.keyring.key("open")
        if not self._overview.unfinished(id):
            self.announce(f"You have no saved game for this level: {key} starts it.", "muted")
        elif id == EXAM:
            self.game.open_exam(anew=True)
        elif only_once(self._level()):
            once = "Each question of an exam can be answered once"
            self.announce(f"{once}: {key} resumes where you left off.")
        else:
            self.game.start_level(id)

    def do_encore(self) -> None:
        id = self._level().id
        if not self.game.pack.nights_to_win(id):
            self.announce("This level has no encore.", "muted")
        elif whole := [play for play in self._overview.unfinished(id) if not play.header.nights]:
            self._resume_first(whole)
        else:
            self.game.start_encore(id)

    def do_replay(self) -> None:
        if id := next(filter(self._overview.progress.tried, self.game.pack.versions(self._level().id)), None):
            from levels.game.move_rules import Refused

            self.game.replay_last_play(id, partial(self._failed, Refused))
        else:
            self.announce("You have not played this level.", "muted")

    def _failed(self, expected: type[Exception], error: Exception) -> None:
        if not isinstance(error, (expected, LevelErrors)):
            raise error
        self.announce(str(error).splitlines()[0])

    def do_present(self) -> None:
        from tui.app.screens.worker import Wait, Worker
        from tui.view.hall.show import NothingToVoteOn, show_for

        game, id = self.game, self._level().id
        if id == EXAM:
            self.announce("The exam cannot be presented to a class: choose a level.")
            return
        if homework_of(self.game.pack) is not None:
            # Presenting would reveal the solution.
            self.announce("Homework cannot be presented to a class.")
            return

        # Finding the votes may need the oracle.
        wait, failed = Wait("", "input"), partial(self._failed, NothingToVoteOn)
        Worker(self).start(
            lambda limits: show_for(game.pack.level(id), game.home, limits), game.present, wait, failed
        )

    def do_free_play(self) -> None:
        self.game.show_free_play()

    def do_war_room(self) -> None:
        self.game.show_situations()

    def do_lesson(self) -> None:
        if self.game.lesson:
            left = (id for id in self.game.lesson if not self._overview.progress.won(id))
            self._play(next(left, self.game.lesson[0]))
        else:
            self.announce("The first lesson is only available in the campaign.", "muted")

    def do_go_on(self) -> None:
        if not self._overview.saved_games:
            self.announce("There is no game to resume.", "muted")
        else:
            self._resume_first(list(self._overview.saved_games))

    def _play(self, id: str) -> None:
        """Start a level, or resume its unfinished game."""
        if saved := self._overview.unfinished(id):
            self._resume_first(saved)
        elif id == EXAM:
            self.game.open_exam()
        else:
            self.game.start_level(id)

    def _resume_first(self, plays: "list[Unfinished]", why: str = "") -> None:
        """Resume the first of these games that loads. Drop any that fail, and report the first error."""
        if not plays:
            self.redraw()
            self.announce(why)
            return
        play, *others = plays

        def failed(error: Exception) -> None:
            from levels.game.move_rules import Refused

            if not isinstance(error, (Busy, TranscriptError, LevelErrors, Refused)):
                raise error
            self._overview.saved_games.remove(play)
            title = title_of(self.game.pack, play.level_id)
            self._resume_first(others, why or f"{title}: {str(error).splitlines()[0]}")

        self.game.resume(play, failed)

    def do_today(self) -> None:
        if not self.game.pack.exams:
            self.announce("The question of the day is only available in the campaign.", "muted")
            return
        from levels.game.fooled import FriendMessage
        from levels.game.today import DayResult, result_of, today
        from tui.app.screens.friend import ToFriend
        from tui.app.screens.worker import Wait, Worker

        level, home = self.game.pack.level(today_id(today())), self.game.home

        def show(result: DayResult | None) -> None:
            if result is None:
                self.game.open_exam(level.id)
            else:
                self.app.push_screen(ToFriend(FriendMessage("result", result.line, "")))

        self._worker = self._worker or Worker(self)
        self._worker.start(lambda _: result_of(level, home), show, Wait("", "input"))

    def do_from_a_friend(self) -> None:
        from tui.app.screens.dialogs import Notice
        from tui.app.screens.friend import FromFriend

        def opened(found: "Level | tuple[str, ...] | None") -> None:
            if isinstance(found, tuple):
                self.app.push_screen(Notice("Your friend's answer", found))
            elif found is not None:
                self.game.open_level(found)

        self.app.push_screen(FromFriend(self.game.home), opened)

    def do_summary(self) -> None:
        chapter = self._overview.chapter(self._level().id)
        if chapter is not None and complete(chapter, self._overview.progress) and chapter.summary:
            from tui.app.screens.campaign.after_win import ChapterEnd

            window = ChapterEnd(chapter, self._overview.progress, "", self.game.ascii)
            self.app.push_screen(window, lambda id: self._play(id) if id else None)
        elif chapter is not None and self.game.pack.exams and not main_ids(chapter):
            first, second = (card.title for card in chapter.cards[:2])
            self.announce(f"Win “{first}” and “{second}” to unlock this chapter's summary.", "muted")
        else:
            self.announce("Win this chapter's main path to unlock its summary.", "muted")

    def do_hand_in(self) -> None:
        homework = homework_of(self.game.pack)
        if homework is None:
            self.announce("Only homework can be submitted.", "muted")
        else:
            from tui.app.screens.campaign.hand_in import HandInScreen

            self.app.push_screen(HandInScreen(homework, self.game.home))

    def do_quit(self) -> None:
        self.app.exit()

    def on_road_clicked(self, event: Road.Clicked) -> None:
        place, track = self.road.ids.index(event.id), track_of(self.game.pack, self.game.home, event.id)
        if track is not self._track and self._track is Track.LECTURE:
            self._show_track(track)
            self.redraw()
        elif place == self.road.cursor:
            self.do_open()
        else:
            self.road.move_cursor(0)  # Keeps the list unfolded when the cursor leaves an optional level.
            self._move(place - self.road.cursor)
