"""What `test_night_marks.py` shares with other tests."""

import json

from levels.course.assignment import assignment_of
from levels.course.export import write_submission
from levels.course.homework import select_homework
from levels.course.pack import open_pack
from levels.game.opening import open_session
from levels.store.home import Home
from tui.cli.entry import run

TWO_NIGHTS = "[nights.paymaster]\nfirst = 2\nlast = 3\nweights = [1, 3]"


class Course:
    def __init__(self, folder, capsys):
        self.folder, self.capsys, self.week = folder, capsys, folder / "week"
        self.week.mkdir()

    def set(self, more=TWO_NIGHTS, format=3, level="paymaster"):
        head = f'format = {format}\nid = "week"\ntitle = "Week"\norder = ["{level}"]\n'
        (self.week / "pack.toml").write_text(f"{head}{more}\n[points]\nsolved = 4\nper_star = 2", "utf-8")
        return open_pack(self.week)

    def hand_out(self, *args, **kwargs):
        self.file = self.folder / "ada.assignment"
        self.file.write_bytes(assignment_of(self.set(*args, **kwargs), b"key", "ada"))
        self.pack = open_pack(self.file)

    def start(self, home="home"):
        self.home = Home(self.folder / home)
        select_homework(self.home, self.pack)
        return open_session(self.pack.levels[0], home=self.home)

    def export(self, name="ada.jsonl"):
        """As a later run of the game does it, from the cached summaries."""
        self.home.progress()
        select_homework(home := Home(self.home.path), self.pack)
        return write_submission(self.pack, home, str(self.folder / name))

    def grade(self, *more, levels=None):
        self.capsys.readouterr()
        run(["grade", str(self.export().file), *map(str, more), "--levels", str(levels or self.week), "--json"])
        return json.loads(self.capsys.readouterr().out.splitlines()[0])
