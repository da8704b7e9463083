"""The page gets the tested version of every library, and every file of the game."""

import re
import tomllib
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from levels.course.publishing import game_files
from tui.web.page.build import _STATIC_TYPES, STATIC
from tui.web.page.downloads import PINS, read_pins

ROOT = Path(__file__).parents[3]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
WHEELS = {pin.name: pin.version for pin in read_pins() if pin.registry == "pypi"}
RENEW = "run python tools/renew_page_pins.py"


def test_pins_match_constraints():
    lines = re.findall(r"^(\S+)==([^;\s]+)", (ROOT / "constraints.txt").read_text("utf-8"), re.MULTILINE)
    tested = {canonicalize_name(name): version for name, version in lines}
    assert {name: tested.get(name) for name in WHEELS} == WHEELS, RENEW


def test_every_dependency_is_pinned():
    declared = {canonicalize_name(Requirement(line).name) for line in PROJECT["project"]["dependencies"]}
    left_out = {"cryptography", "deno", "pyyaml", "segno", "websockets"}
    assert {"ecdsa", *declared} - WHEELS.keys() == left_out, RENEW


def test_wheel_has_the_files_that_the_build_needs():
    patterns = PROJECT["tool"]["setuptools"]["package-data"]
    installed = {file for name in patterns for each in patterns[name] for file in (ROOT / name).glob(each)}
    bundled = {ROOT / name for name in game_files(*patterns) if not name.endswith(".py")}
    static = {file for file in STATIC.glob("*") if file.suffix in _STATIC_TYPES}
    phone = {ROOT / f"tui/web/phones/static/phone.{suffix}" for suffix in ("html", "css", "js")}
    assert {file for file in installed if file.name != "py.typed"} == {PINS, *bundled, *static, *phone}
