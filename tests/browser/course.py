"""A course for the page to serve, and the lecturer's commands."""

import json
import subprocess
import sys
from pathlib import Path

from playwright.sync_api import Download

PACK = """format = 1
id = "week-3"
title = "Week 3"
due = 2099-01-15T23:59:00
time_zone = "Europe/Berlin"
order = ["last-word", "exam-17"]
points = { solved = 4, per_star = 2 }
"""
LONG_SEARCH = """[scenario]
protocol = "paxos"
acceptors = 9
proposers = 3
ballots = 8
inputs = ["attack", "retreat", "attack"]
"""
"""The oracle takes about 35 s here: even a much faster machine passes the 3 s after which Stop appears."""
SIGNED = (
    'scenario = { protocol = "signed-messages", generals = 3, depth = 1, order = "attack", traitors = [0] }'
)
CLASS = "--roster roster.csv --key-file course.key"


def run(folder: Path, command: str) -> str:
    done = subprocess.run(
        [sys.executable, "-m", "strategikon", *command.split()], cwd=folder, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def grade(course: Path, download: Download, options: str = "") -> dict[str, dict]:
    download.save_as(course / download.suggested_filename)
    lines = run(course, f"grade {download.suggested_filename} --levels week-3.pack --json {options}")
    return {row.get("level"): row for row in map(json.loads, lines.splitlines())}
