import pytest

from tests.tui.cli.course.desk import Desk


@pytest.fixture(autouse=True)
def replayed(tmp_path, monkeypatch):
    """Grade in this process, with a new data folder. Has the name of each file that was replayed."""
    names = []

    def in_process(grader, files, **limits):
        for number, file in enumerate(files):
            names.append(file.name)
            yield number, grader.grade(file)

    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    monkeypatch.setattr("levels.course.grading.replaying.class_replay.grade_all", in_process)
    return names


@pytest.fixture
def desk(tmp_path):
    return Desk(tmp_path / "course").assign("lab")


@pytest.fixture
def canvas(tmp_path):
    return Desk(tmp_path / "course", "canvas").assign("lab")
