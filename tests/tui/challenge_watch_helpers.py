"""What `test_challenge_watch.py` shares with other tests."""

import os
from pathlib import Path

from engine.challenge.catalog import CHALLENGES
from engine.challenge.search import search
from levels.lab.report import ChallengeResult
from tui.view.reports.challenge_slides import result_slides

MAJORITY = """
def say(me, to, order, heard):
    return order or heard[0][0] or "retreat"
def decide(me, order, heard):
    return "attack" if (heard[0] + heard[1]).count("attack") > 1 else "retreat"
"""
FORGETFUL = MAJORITY.replace("heard[0] + ", "")


def slides_for(name, source):
    """Check a general in this process."""
    general = {}
    exec(source, general)

    def ask(q):
        return general["decide"](q.me, q.order, q.heard) if q.to is None else general["say"](*q)

    return result_slides(ChallengeResult(CHALLENGES[name], search(CHALLENGES[name], ask), {}), [])


def text_of(slide):
    return "\n".join((slide.caption or slide.board.panels[0].body).text())


def save(text, poll, file="general.py"):
    Path("new").write_text(text, encoding="utf-8")
    os.replace("new", file)
    poll()
    poll()


def finished(app):
    app.watcher.job.result()
    app.poll()
    return text_of(app.playback.slides[app.playback.index])
