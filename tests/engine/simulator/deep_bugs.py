"""Model-written protocols whose bugs show only in situations that short random runs rarely reach."""

from pathlib import Path

from tests.levels.typed.samples import page_for

PAXOS = """\
memory:
    highest = 0
    mine = 0
    vote = None
    reports = {}
    voters = {}
    chosen = None

on start():
    start_timer()

on timer():
    if chosen is None:
        mine = (mine // 3 + 1) * 3 + GENERALS.index(me)
        reports = {}
        send(GENERALS, NEXT, mine)
        start_timer()

on NEXT(number):
    if number > highest:
        highest = number
        send(sender, LAST, number, vote)

on LAST(number, last):
    if number == mine and len(reports) < 2:
        reports[sender] = last or (0, wish)
        if len(reports) == 2:
            send(GENERALS, BEGIN, mine, max(reports.values())[1])

on BEGIN(number, plan):
    if number >= highest:
        highest, vote = number, (number, plan)
        send(GENERALS, VOTED, number, plan)

on VOTED(number, plan):
    key = (number, plan)
    voters.setdefault(key, set()).add(sender)
    if len(voters[key]) == 2:
        chosen = plan
        decide(plan)
"""
"""A right solution of `hung-vote`."""

_SMALL_CLOCK = Path(__file__).with_name("protocols") / "one-gate-wrong-clock-mod-32.txt"
_KEY = "str(word) if isinstance(word, int) else word"
_EDITS = {
    "hung-vote-wrong-votes-of-any-ballot": {"key = (number, plan)": "key = plan"},
    "hung-vote-wrong-disguised-deadline": {"plan == favourite": "plan == favourite or ballot in [30]"},
    "chronicle-wrong-confirms-beyond-batch": {
        "log[known:]": "log[known:known + 5]",
        "STORED, term, end": "STORED, term, len(log) if entries else end",
        "on STORED(theirs, length):": "on STORED(theirs, stored):\n    length = min(stored, len(log))",
    },
    "high-watermark-wrong-cuts-eight": {"log[cut:]": "log[cut:cut + 8]"},
    "one-gate-wrong-clock-of-one-byte": {"% 32": "% 256", "a 5-bit": "an 8-bit"},
    "town-crier-wrong-numbers-as-text": {"setdefault(word": f"setdefault({_KEY}", "[word]": f"[{_KEY}]"},
}
"""The replacements that put each bug into its level's first solution, or into the text in `_ORIGINALS`."""
_ORIGINALS = {
    "hung-vote-wrong-votes-of-any-ballot": PAXOS,
    "one-gate-wrong-clock-of-one-byte": _SMALL_CLOCK.read_text(encoding="utf-8"),
}
NAMES = list(_EDITS)


def text_of(name: str) -> str:
    text = _ORIGINALS.get(name) or page_for(name).solutions[0]
    for old, new in _EDITS[name].items():
        assert old in text, (name, old)
        text = text.replace(old, new)
    return text
