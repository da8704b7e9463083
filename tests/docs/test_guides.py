"""Each guide is followed from top to bottom in an empty folder. The course has a test of its own."""

import asyncio
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
import tomli

from levels.format.campaign import shipped
from levels.format.load import loads
from levels.format.stage_tables import RUN_ROLES
from levels.format.task_tables import task_forms
from levels.format.tracks import extras
from tests.docs.pages import GUIDES, ROOT, File, example_levels, save, steps, text
from tests.paths import RELEASED_IDS, SECOND_PATH
from tests.soak import soak
from tests.tui.app_helpers import settled
from tui.app.screens.base import GameScreen
from tui.capture.screenshots import _draw_generals
from tui.cli import launch
from tui.cli.entry import run
from tui.view.campaign.cards import main_path

pytestmark = pytest.mark.usefixtures("few_random_plays", "shared_answers", "short_attacks")

FOLLOWED = [
    soak(page) if page.name in ("levels.md", "page-levels.md", "protocols.md") else page
    for page in GUIDES
    if page.name not in ("classroom.md", "course-plan.md", "students.md")
]


def open_and_close(app):
    """Instead of waiting for the player, wait for the first screen of the game."""

    async def visit():
        async with app.run_test() as pilot:
            while not any(isinstance(each, GameScreen) for each in app.screen_stack):  # A dialog may cover it.
                await pilot.pause()
            await settled(app, pilot)

    asyncio.run(visit())
    return app.return_code or 0


def make(*arguments):
    """`make play` runs for real if this is its environment. A target that runs the tests gets a dry run."""
    is_real = arguments == ("play",) and Path(sys.prefix) == ROOT / ".venv"
    done = subprocess.run(
        ["make", *arguments, *([] if is_real else ["--dry-run"])],
        cwd=ROOT,
        env={name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "ARGS"))},
        input="",
        capture_output=True,
        encoding="utf-8",
    )
    assert done.returncode == 0, done.stderr
    assert "One last letter" in done.stdout or not is_real


def without_state_counts(output):
    return re.sub(r"[\d,]+ states", "", output)


@pytest.mark.parametrize("guide", FOLLOWED, ids=lambda page: page.name)
def test_the_examples_work(guide, tmp_path, monkeypatch, capsys, request):
    if guide.name != "levels.md":  # It quotes what guessing earns.
        request.getfixturevalue("quick_course")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    monkeypatch.setattr(launch, "no_terminal", lambda: False)
    monkeypatch.setattr(launch, "prepare_terminal", lambda: None)
    monkeypatch.setattr(launch, "run_app", open_and_close)
    assert list(steps(guide))
    for step in steps(guide):
        if isinstance(step, File):
            save(step)
            continue
        program, *arguments = shlex.split(step.line)
        if program == "make":
            make(*arguments)
            continue
        assert Path(program).name == "strategikon"
        code, (out, err) = run(arguments), capsys.readouterr()
        if " wins: " in (step.output or ""):  # `check` reports a cheat as an error.
            assert (code, out, err) == (1, "", step.output)
            continue
        err = re.sub(r"The earlier \S+ is kept as replaced/\S+\n", "", err)
        assert (code, err) == (" fail" in (step.output or ""), ""), step.line
        if step.output is not None:
            assert without_state_counts(out) == without_state_counts(step.output)


def test_the_readme_and_the_guide_to_playing_describe_the_campaign():
    main, readme = main_path(shipped()), " ".join(text("README.md").split())
    assert f"The main path has {len(main)} levels" in readme
    exercises = sum(len(chapter.exercises & RELEASED_IDS) for chapter in shipped().chapters)
    assert f"{len(RELEASED_IDS & extras().keys())} extras, and {exercises} exercises" in readme
    assert f"a second path of {len(SECOND_PATH)} levels" in readme
    assert (
        re.findall(r"^\| `([\w-]+)`", text("docs/playing.md").partition("### Real systems")[2], re.M)[:10]
        == SECOND_PATH
    )
    table = text("docs/playing.md").partition("| topic | levels |")[2].partition("\n\n")[0]
    listed = {id: bool(bold) for bold, id in re.findall(r"(\*\*)?`([\w-]+)`", table)}
    assert listed == {each.id: each.has_nights for each in map(shipped().level, main)}


def test_the_readme_opens_with_todays_generals_and_both_commands():
    opening = text("README.md").partition("\n## ")[0]
    assert all(each in opening for each in ("docs/generals.svg", "make play", "make test"))
    svg = asyncio.run(_draw_generals())
    assert all(heading in svg for heading in ("Messages", "Votes", "Outcome", "@keyframes"))
    is_current = svg == text("docs/generals.svg")
    assert is_current, "run `make pictures`"


def test_the_architecture_names_the_engine_of_each_level_on_the_main_path():
    rows = re.findall(r"\| `\[+(\w+)\]+` \| (.+?) \|", text("docs/reference/architecture.md"))
    listed = {id: table for table, ids in rows for id in re.findall(r"`(.+?)`", ids)}
    assert listed == {
        level.id: "page" if level.is_page else "night" if level.has_nights else "scenario"
        for level in map(shipped().level, main_path(shipped()))
    }


def test_the_examples_for_other_topics_are_blank_pages():
    ids = re.findall(r"(?m)\| `([\w-]+)` \|$", text("docs/page-levels.md").partition("## Other topics")[2])
    assert len(ids) == 5
    assert all(shipped().level(id).is_page for id in ids)


def test_the_changelog_has_a_section_for_this_version():
    version = tomli.loads(text("pyproject.toml"))["project"]["version"]
    assert f"\n## {version}\n" in text("docs/changelog.md")
    assert f"\n| {version} |" in text("docs/reference/files.md")


EXAMPLES = [
    soak(file) if file.stem in ("two-phase-commit", "doorbell") else file
    for file in sorted((ROOT / "docs/examples").glob("*.toml"))
]


@pytest.mark.parametrize("file", EXAMPLES, ids=lambda file: file.stem)
def test_each_example_file_passes_check(file, capsys):
    assert (run(["check", str(file)]), capsys.readouterr().err) == (0, "")


def test_there_is_an_example_for_each_role():
    roles = {*RUN_ROLES, *(role for form in task_forms().values() for role in form.roles)}
    assert {loads(level).stages[0].player.role for level in example_levels()} == roles
