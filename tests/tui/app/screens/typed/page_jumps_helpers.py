"""What `test_page_jumps.py` shares with other tests."""

from engine.checker.search.verdicts import Verdict
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import Ruling
from tests.levels.typed.service_runs import FIRST_WRITE, FORGETFUL, scripted
from tui.app.screens.typed.run import FailureScreen


def failure():
    """S2 stores an entry in step 6, forgets it in step 8, and answers a read without it in step 12."""
    text = FORGETFUL.replace("copies += 1", "copies += 1; print('[bold]copy', copies)")
    script = f"{FIRST_WRITE}; timeout S2 crash 0; timeout S2; read S2; COPY S3; COPIED S2"
    story, level = scripted(text, script, "Fever").story, shipped().level("chronicle")
    verdict = Verdict(False, 0, story.trace, results=("proved", "fails"))
    return FailureScreen(
        level, Ruling(page_of(level), text, story.program, passed=1, verdict=verdict), story.trace
    )
