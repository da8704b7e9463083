"""What `test_attack_marks.py` shares with other tests."""

from levels.game.moves import Write
from tests.small_pages import LONGER_ATTACK

LONG, HINT = f"[attack]\n{LONGER_ATTACK}", "[attack, hinted]\n"


def write(session, *texts):
    for text in texts:
        session.play(Write(text))
        if not text.startswith("[attack"):
            session.dispatch()
    return session
