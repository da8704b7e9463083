"""Starts the game, full screen or in plain mode.

The entry points return an exit code, and raise `CommandError` or `LevelErrors` for bad input.
`plain` forces plain mode even on a terminal, and `student` overrides the ID set with `whoami`.
"""

import gc
import os
import sys
from collections.abc import Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from tui.cli.common import (
    CommandError,
    current_id,
    no_terminal,
    open_home,
    prepare_terminal,
    run_app,
    save_on_leaving,
)
from tui.cli.progress import status

if TYPE_CHECKING:
    from levels.course.pack import Pack as Homework
    from levels.format.campaign import LevelCollection
    from levels.format.level import Level
    from levels.store.home import Home
    from levels.war_room import Setting
    from tui.app.main import StrategikonApp
    from tui.app.modes.challenge_watcher import FileWatcher
    from tui.view.hall.presentation import Presentation


def _require_stdin() -> None:
    if sys.stdin is None or sys.stdin.closed:
        raise CommandError("standard input is closed")


def play_game(
    name: str | None = None,
    *,
    plain: bool = False,
    student: str = "",
    scenario: str | None = None,
    watch: bool = False,
) -> int:
    """Play a level (ID or file), a pack, a friend's code or "lesson"; without a name, open the campaign.

    `scenario` opens that file in the war room instead. `watch` reloads the file whenever it is saved.
    """
    # Startup creates many objects and almost no garbage. The app enables collection after its first frame.
    gc.disable()
    try:
        game = open_game(name, plain, student, scenario, watch)
        return game if isinstance(game, int) else run_app(game)
    finally:
        gc.enable()


def open_game(
    name: str | None, plain: bool = False, student: str = "", scenario: str | None = None, watch: bool = False
) -> "StrategikonApp | int":
    """Return the app for `play_game` to run. Other modes run here, and return their exit code."""
    from levels.format import campaign as packs

    home = open_home(student)
    pack: LevelCollection = packs.shipped()
    sent = None if name is None or watch or pack.has(name) else open_friend_code(name, home)
    if isinstance(sent, tuple):
        from tui.plain.console import Console

        console = Console(sys.stdin, sys.stdout)
        for line in sent:
            console.say(line)
        return 0
    if watch:
        return _watch(scenario or name, home, pack, plain)
    if scenario is not None or (is_path(name, pack) and os.path.isfile(name or "")):
        from levels.format.scenario_file import kind_of

        # Go by the file's content, whether or not --scenario was used.
        file = scenario or name or ""
        kind = kind_of(file)
        if kind:
            name, scenario = (None, file) if kind == "scenario" else (file, None)
    level, setting = sent, load_setting(scenario) if scenario is not None else None
    if sent is not None:
        name = None
    elif name is not None and is_path(name, pack):
        from levels.course.homework import remember_homework, select_homework

        homework = _homework(name, student)
        remember_homework(home, name)
        select_homework(home, homework)
        # A single level file starts immediately, like a campaign level.
        level = homework.levels[0] if homework.single else None
        pack, name = homework, None
    elif name is not None and name != "lesson" and not pack.has(name):
        setting, name = _situation(name, pack), None
    elif name is not None and name != "lesson":
        # A page that has been won is resumed, so that is no new game.
        is_resumed = name in pack.successors and pack.level(name).is_page and home.progress().won(name)
        level = pack.level(name) if is_resumed else _level(name, pack)
    if plain or no_terminal():
        return _play_plain(name, level, home, pack, student, setting)

    ascii = prepare_terminal()
    from tui.app.main import StrategikonApp

    return StrategikonApp(
        home=home,
        pack=pack,
        start="lesson" if name == "lesson" else None,
        level=level,
        setting=setting,
        lesson=() if pack.title else tuple(id for id in packs.FIRST_LESSON if id in pack.ids),
        ascii=ascii,
        student=student,
    )


def play_exam(seed: int | None, *, plain: bool = False, student: str = "") -> int:
    """Play the exam with this number. Without one, resume the unfinished exam or start a new one."""
    from levels.format.exam_file import exam_id
    from levels.game.today import new_exam, unfinished_exam

    if seed is not None:
        return play_game(exam_id(seed), plain=plain, student=student)
    home = open_home(student)
    left = unfinished_exam(home)
    return play_game(new_exam(home) if left is None else left.level_id, plain=plain, student=student)


def present(
    name: str, *, plain: bool = False, phones: bool = False, address: str | None = None, port: int | None = None
) -> int:
    """Present a level or a cluster, given by ID or file, in a lecture hall. `phones` takes votes by phone."""
    from levels.format import campaign as packs
    from levels.format.scenario_file import kind_of
    from levels.war_room import ready_made

    home, pack = open_home(), packs.shipped()
    is_report = not pack.has(name) and _is_report(name)
    is_file = not is_report and is_path(name, pack) and os.path.isfile(name)
    if name in ready_made.IDS or (is_file and kind_of(name) == "scenario"):
        if phones or address is not None or port is not None:
            raise CommandError("a cluster has no vote: omit --phones, --address and --port")
        return _present_cluster(name, home, pack, plain)
    if is_report and (phones or address is not None or port is not None):
        raise CommandError("a report has no vote: omit --phones, --address and --port")
    with status("Preparing the slides...", sys.stderr):
        show = _show_of_report(name) if is_report else _show_of_level(name, home, pack)
    if phones:
        if plain or no_terminal():
            raise CommandError("--phones needs a terminal in full-screen mode; omit it to count hands")
        from tui.cli.hosting import present_to_phones

        return present_to_phones(show, home, address, port)
    if address is not None or port is not None:
        raise CommandError("--address and --port are for voting by phone: add --phones")
    if plain or no_terminal():
        from tui.plain import Ended
        from tui.plain.console import Console
        from tui.plain.present import present as present_plain

        _require_stdin()
        try:
            console = Console(sys.stdin, sys.stdout, home=home)
            with console.paged():
                present_plain(console, home, show)
        except Ended:
            if not is_report:
                print("Vote counts saved.")
        return 0
    ascii = prepare_terminal()
    from tui.app.modes.present import PresentingApp

    return run_app(PresentingApp(show, home=home, pack=pack, ascii=ascii))


def _is_report(name: str) -> bool:
    """`grade --html` takes any file name."""
    with suppress(OSError, ValueError):
        if os.path.isfile(name):
            with open(name, "rb") as file:
                return file.read(9).lower() == b"<!doctype" or name.endswith(".html")
    return name.endswith(".html")


def _show_of_report(file: str) -> "Presentation":
    from levels.course.grading.reports.mistake_report import read_mistakes
    from tui.view.hall.mistakes import MistakeShow

    return MistakeShow(read_mistakes(file))


def _show_of_level(name: str, home: "Home", pack: "LevelCollection") -> "Presentation":
    from levels.codex import entries
    from tui.view.hall.show import NothingToVoteOn, show_for
    from tui.view.hall.talk import Talk

    entry = next((each for each in entries() if each.id == name), None)
    if entry and not (pack.has(name) or os.path.exists(name)):
        return Talk(entry, home)
    if name.lower().endswith((".csv", ".jsonl")):
        raise CommandError("present takes a level, or the report that `grade --html` writes, not this file")
    if is_path(name, pack):
        homework = _homework(name, "")
        if not homework.single:
            raise CommandError(
                "present takes a single level file, not a pack: give the ID or file of a level in it"
            )
        level = homework.levels[0]
    else:
        with suppress(NothingToVoteOn):
            if name in pack.successors and (saved := show_for(pack.level(name), home)).is_begun:
                return saved
        level = _level(name, pack)
    try:
        return show_for(level, home)
    except NothingToVoteOn as why:
        raise CommandError(str(why)) from None


def _present_cluster(name: str, home: "Home", pack: "LevelCollection", plain: bool) -> int:
    setting = load_setting(name) if is_path(name, pack) else _situation(name, pack)
    if setting.clock is None:
        raise CommandError(f"{name} does not run by the clock, so it cannot be presented; use play instead")
    if plain or no_terminal():
        return _play_plain(None, None, home, pack, "", setting)
    ascii = prepare_terminal()
    from tui.app.modes.present import ClusterPresentingApp

    return run_app(ClusterPresentingApp(home=home, pack=pack, setting=setting, ascii=ascii))


def play_today(*, plain: bool = False, student: str = "") -> int:
    """Ask the question of the day, or print the result if it was already answered."""
    from levels.format.campaign import shipped
    from levels.format.exam_file import today_id
    from levels.game.today import result_of, today

    home = open_home(student)
    id = today_id(today())
    result = result_of(shipped().level(id), home)
    if result is None:
        return play_game(id, plain=plain, student=student)
    print(result.line)
    print("You have answered today's question. The next one comes at midnight.")
    return 0


def _watch(file: str | None, home: "Home", pack: "LevelCollection", plain: bool) -> int:
    """Play a file, reloading it whenever it is saved."""
    if file is None or (pack.has(file) and not os.path.isfile(file)):
        raise CommandError("--watch needs a level or scenario file, for example: play my-level.toml --watch")
    if plain or no_terminal():
        raise CommandError(
            "--watch needs a terminal in full-screen mode; otherwise use: strategikon check FILE"
        )
    ascii = prepare_terminal()
    from tui.app.modes.watch import WatchingApp

    return run_app(WatchingApp(file, home=home, pack=pack, ascii=ascii))


def _watch_options() -> dict[str, Any]:
    """Prepare the terminal for `challenge --watch`, and return the arguments of its app."""
    from levels.format.campaign import shipped

    if no_terminal():
        raise CommandError("--watch needs a terminal in full-screen mode; omit it to get the result as text")
    return {"ascii": prepare_terminal(), "home": open_home(), "pack": shipped()}


def watch_challenge(watcher: "FileWatcher") -> int:
    options = _watch_options()
    from tui.app.modes.challenge import ChallengeApp

    return run_app(ChallengeApp(watcher, **options))


def watch_page(level: "Level", file: str) -> int:
    options = _watch_options()
    from tui.app.modes.challenge import PageWatchApp

    return run_app(PageWatchApp(level, file, **options))


def replay_on_screen(files: Sequence[str], levels: Sequence[str]) -> int:
    """Step through saved games. `levels` says where to find levels that are not built in."""
    from tui.cli.commands.replay import game_loaders

    if no_terminal():
        raise CommandError("--watch needs a terminal in full-screen mode; otherwise use: replay GAME --svg DIR")
    with status("Reading the games...", sys.stderr):
        plays = game_loaders(files, levels=levels, err=sys.stderr)
    if not plays:
        return 2
    from levels.format import campaign as packs

    ascii = prepare_terminal()
    from tui.app.modes.replay import ReplayApp

    return run_app(ReplayApp(plays, home=open_home(), pack=packs.shipped(), ascii=ascii))


def is_path(name: str | None, pack: "LevelCollection") -> bool:
    """Whether a name refers to a file or folder, rather than a level ID."""
    if name is None or pack.has(name) or name == "lesson":
        return False
    return name.endswith((".toml", ".pack", ".assignment")) or os.sep in name or os.path.exists(name)


def open_friend_code(name: str, home: "Home") -> "Level | tuple[str, ...] | None":
    """Open `name` if it is a friend's code; see `levels.game.fooled.open_sent`."""
    from levels.format.friend_code import FriendCodeError, find_letters

    try:
        if find_letters(name) is None:
            return None
        from levels.game.fooled import open_sent

        return open_sent(name, home)
    except FriendCodeError as error:
        raise CommandError(str(error)) from None


def _homework(file: str, student: str) -> "Homework":
    """Open a pack, assignment or level file, unless it is another student's."""
    from levels.course.homework import open_homework
    from levels.store.records import same_student

    with status("Reading the levels...", sys.stderr):
        homework = open_homework(file)
    if homework.student and student and not same_student(homework.student, student):
        raise CommandError(f"this assignment is for {homework.student}, not {student}")
    return homework


def _level(id: str, pack: "LevelCollection") -> "Level":
    """Load a built-in level for a new game, unless it is a future day's question."""
    from levels.format.exam_file import day_in_words, today_day

    if not pack.has(id):
        raise CommandError(pack.unknown_level_message(id))
    day = today_day(id)
    if day is not None:
        from levels.game.today import has_begun

        if not has_begun(day):
            raise CommandError(f"the question for {day_in_words(day)} cannot be played before that day")
    return pack.level(current_id(id))


def _situation(id: str, pack: "LevelCollection") -> "Setting":
    """The war room's situation with this id, which is not the id of a level."""
    from levels.war_room import ready_made

    if id not in ready_made.IDS:
        raise CommandError(pack.unknown_level_message(id, others=ready_made.IDS))
    return ready_made.situation(id).setting


def load_setting(file: str) -> "Setting":
    from levels.war_room import InvalidSetting, setting_of_file

    try:
        return setting_of_file(file)
    except InvalidSetting as error:
        raise CommandError(f"this cannot be played: {error}") from None


def _play_plain(
    name: str | None,
    level: "Level | None",
    home: "Home",
    pack: "LevelCollection",
    student: str,
    setting: "Setting | None",
) -> int:
    from levels.format import campaign as packs
    from levels.game import opening
    from levels.game.move_rules import Refused
    from tui.plain import Ended, PlainGame, play_level
    from tui.plain.campaign import campaign

    gc.enable()
    _require_stdin()
    game = PlainGame(sys.stdin, sys.stdout, Refused, home=home)
    has_quit = False
    try:
        with game.paged():
            if setting is not None:
                from levels.war_room import open_war_room

                game.play(open_war_room(setting, home=home, student=student))
            elif level is not None:
                play_level(game, opening, home, pack, student, level)
            else:
                ids = packs.SCRIPTED_LESSON if game.scripted else packs.FIRST_LESSON
                lesson = [id for id in ids if pack.has(id)]
                campaign(game, opening, home, pack, student, lesson if name == "lesson" else None)
    except Ended:
        has_quit = True
    finally:
        is_saved = save_on_leaving(home)
    if has_quit:
        game.warn()
        # After a limit, or in a read-only game, there is nothing to retry.
        if game.begun and is_saved and not home.has_unsaved_game:
            print("Game saved.")
    return 0
