"""Compares screens with their snapshots, through pytest-textual-snapshot. `make snapshots` updates them."""

import re
from collections import defaultdict
from collections.abc import Callable
from difflib import unified_diff
from html import unescape
from importlib.metadata import version
from pathlib import Path

import pytest

from levels.format import campaign
from tests.tui.snapshots.shots import Shot
from tui.app.look.theme import palette
from tui.app.main import StrategikonApp
from tui.capture.film import clean_svg

CONSTRAINTS = Path(__file__).parents[3] / "constraints.txt"
TEXT = re.compile(r'<text class="[^"]+" x="([\d.]+)" y="([\d.]+)"[^>]*>([^<]*)</text>')
SVG_NAME = re.compile(r'(^ *\.|class="|id="|url\(#)s-', re.MULTILINE)
CELL_WIDTH = 12.2


def unpinned_versions() -> str:
    """A sentence about any drawing library that is not at its pinned version, or else ""."""
    pins = dict(line.split("==") for line in CONSTRAINTS.read_text(encoding="utf-8").split() if "==" in line)
    return " ".join(
        f"Snapshots are recorded with {name} {pins[name]}, but this is {version(name)}."
        for name in ("textual", "rich")
        if version(name) != pins[name]
    )


def pytest_collection_modifyitems(config: pytest.Config) -> None:
    if config.getoption("update_snapshots") and (problem := unpinned_versions()):
        raise pytest.UsageError(
            f"{problem} Run `make clean snapshots`, or change constraints.txt if you mean to upgrade."
        )


def lines_of(svg: str) -> list[str]:
    rows: dict[float, str] = defaultdict(str)
    for x, y, text in TEXT.findall(svg):
        rows[float(y)] = rows[float(y)].ljust(round(float(x) / CELL_WIDTH)) + unescape(text)
    return [rows[y].rstrip() for y in sorted(rows)]


def small_svg(app: StrategikonApp, svg: str) -> str:
    """Textual's SVG without redundant markup, and with one element on each line, for readable diffs."""
    colours = palette(app.theme)
    # The report tells the styles of its pictures apart by this prefix.
    return SVG_NAME.sub(r"\1terminal-", clean_svg(svg, colours.ground, colours.muted))


@pytest.fixture
def compare(snap_compare, request, tmp_path, monkeypatch) -> Callable[[Shot], None]:
    """Compare a screen with the test's snapshot. Unlike `snap_compare` alone, this fails if the app crashes."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("levels.game.fooled.randbelow", lambda _: 99)
    monkeypatch.setattr("tui.view.campaign.homework._local", lambda when: when)  # In every time zone.
    file = request.path.with_name("__snapshots__") / request.path.stem / f"{request.node.name}.svg"

    def app_for(shot: Shot) -> StrategikonApp:
        if not shot.has_title_screen:  # As with `strategikon play LEVEL`.
            monkeypatch.delattr(StrategikonApp, "get_default_screen")
        if not shot.colour:
            monkeypatch.setenv("NO_COLOR", "1")
        usual = {"pack": campaign.shipped(), "lesson": campaign.FIRST_LESSON, "theme": "strategikon-night"}
        app = StrategikonApp(**usual | shot.setup(tmp_path))
        app.animation_level = "none"
        return app

    def check(shot: Shot) -> None:
        app, taken = app_for(shot), []
        export = app.export_screenshot

        def screenshot(**options) -> str:
            if app._exception:  # Otherwise `--snapshot-update` would store the crashed screen.
                raise app._exception
            taken.append(small_svg(app, export(**options)))
            assert any(lines_of(taken[0])[1:]), "the screen is blank"  # The first line is the title.
            return taken[0]

        monkeypatch.setattr(app, "export_screenshot", screenshot)
        try:
            is_same = snap_compare(app, terminal_size=shot.size, run_before=shot.follow)
        finally:
            if app._exception:
                raise app._exception
        if not is_same:
            pytest.fail(difference(file, taken[0]), pytrace=False)

    return check


def difference(file: Path, actual: str) -> str:
    if not file.exists():
        return "This screen has no snapshot yet. Run `make snapshots`, and review the new one."
    stored = lines_of(file.read_text(encoding="utf-8"))
    diff = "\n".join(unified_diff(stored, lines_of(actual), "stored", "actual", lineterm="", n=0))
    return (
        f"The screen differs from its snapshot. The snapshot report has both pictures. {unpinned_versions()}\n"
        f"{diff or 'Only the colours differ.'}"
    )
