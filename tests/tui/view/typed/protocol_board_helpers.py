"""What `test_protocol_board.py` shares with other tests."""

from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain
from tui.view.typed.board.debugger import recording_of

VOTING = """\
city, memory:
    box = FIRST
city, on start():
    send(OTHERS, VOTE, "yes")
city, on VOTE(word):
    ADD
    if TEST:
        sign()
"""


def text(lines):
    return "\n".join(plain(each).rstrip() for each in lines)


def last_picture(told, width=100):
    recording = recording_of(told)
    return text(recording.board().still(recording.frame(told.story.steps[-1]), "", width, UNICODE))


def voting(first="set()", add="box.add(sender)", test="len(box) >= 3"):
    return VOTING.replace("FIRST", first).replace("ADD", add).replace("TEST", test)
