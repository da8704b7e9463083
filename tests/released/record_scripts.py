"""Record seeded random wins of every level, as lines piped into plain mode and as the moves that they made.

In a checkout of the release: `python -m tests.released.record_scripts scripts.tsv [WINS]`.

WINS is the number of wins for each level of cards, which are slow to replay. Levels that are already in the
file are skipped.

Each row has a level, a seed, the lines and the moves. A question mark, which is not typed, marks the answer to
a bet or a prediction. Blank pages are left out, because they have no numbered choices.
"""

import io
import json
import sys
from contextlib import suppress
from pathlib import Path
from random import Random

from levels.certification.reference_play import follow
from strategikon import LevelSession, Refused, board_of, shipped
from tests.campaign.plain_player import orders_command
from tui.plain.console import Ended
from tui.plain.game import PlainGame
from tui.plain.options import options

WINS = 2
SEEDS = 12
MOST_LINES = 400


def reference_moves(level):
    records = []
    follow(LevelSession(level, record=records.append))
    return records


class Player:
    """The input of plain mode. It types the lines of `lines()`, and answers the questions in between."""

    def __init__(self, level, seed):
        self.random, self.records, self.typed = Random(f"{level.id} {seed}"), [], []
        self.session, self._out = LevelSession(level, record=self.records.append), io.StringIO()
        self._lines = self.lines()

    def wins(self):
        with suppress(Ended):
            PlainGame(self, self._out, Refused, width=10_000).play(self.session)
        return self.session.status == "won"

    def isatty(self):
        return False

    def readline(self):
        self.printed = self._out.getvalue()
        self._out.seek(self._out.truncate(0))
        line = self._answer() or next(self._lines, None)
        if line is None or len(self.typed) == MOST_LINES:
            return ""
        self.typed.append(line)
        return line.removeprefix("?") + "\n"

    def _answer(self):
        if self.session.status == "betting":
            return f"?{self.random.randint(1, len(self.session.bet_options))}"
        if "Guessing is free" in self.printed:
            return self.random.choice(("?1", "?2", "?skip"))
        if self.printed.endswith("yes or no > "):
            return "yes"
        return "back" if self.printed.endswith("back, or end? > ") else None

    def lines(self):
        raise NotImplementedError


class BoardPlayer(Player):
    """Follows the reference solution, but also tries random choices, and undoes those that do not win."""

    def __init__(self, level, seed, reference):
        super().__init__(level, seed)
        self._stages = [[]]
        for record in reference:
            if record["move"] == "next":
                self._stages.append([])
            elif record["move"] != "bet":
                self._stages[-1].append(record)
        # If detours keep losing the level, as they do without undo, later seeds make fewer.
        self._detours = 0.5 / (1 + seed // 3) if seed < SEEDS - 1 else 0

    def lines(self):
        for stage, records in enumerate(self._stages):
            sent, detours = self._dispatches(), 0
            for at, record in enumerate(records):
                begins = at == 0 or records[at - 1]["move"] == "dispatch"
                if begins and detours < 2 and self.random.random() < self._detours:
                    detours += 1
                    yield from self._detour()
                if self.session.stage != stage:
                    break
                if begins:
                    sent = self._dispatches()
                if record["move"] != "dispatch" or sent == self._dispatches():
                    yield from self._lines_for(record)

    def _dispatches(self):
        return sum(record["move"] == "dispatch" for record in self.records)

    def _options(self):
        try:
            board = board_of(self.session)
        except LookupError:
            board = self.session.board
        return list(enumerate(options(board), 1))

    def _lines_for(self, record):
        if record["move"] == "set":
            for number, option in self._options():
                if option.place == record["place"] and option.label == record["label"]:
                    return [str(number)]
                if option.place == record["place"] and record["label"] in getattr(option, "among", ()):
                    return [f"{number} {record['label']}"]
            return []
        if record["move"] == "argue":
            return [str(record["number"])]
        if record["move"] == "forge":
            return [f"forge {record['place']}"]
        return [{"dispatch": "go", "claim": "impossible"}.get(record["move"], record["move"])]

    def _detour(self):
        session = self.session
        stage, run, drafts = session.stage, session.run, dict(session.drafts)
        for _ in range(self.random.randint(1, 4)):
            options = self._options()
            if session.stage != stage or not options:
                break
            number, option = self.random.choice(options)
            among = getattr(option, "among", ())
            yield f"{number} {self.random.choice(among)}" if among else str(number)
            if session.stage == stage and session.drafts and self.random.random() < 0.5:
                yield "go"
        while session.stage == stage and (session.run is not run or dict(session.drafts) != drafts):
            if session.refusal("undo"):
                return
            yield "undo"


class OrdersPlayer(Player):
    """Attacks with random tricks before the right ones, and runs wrong orders before it repairs them."""

    def lines(self):
        session = self.session
        while True:
            stage, tricks, edits = session.stage, self.random.randint(0, 5), self.random.choice((0, 0, 1, 2))
            gives_up = self.random.random() < 0.15
            while session.stage == stage:
                task, now = session.turns.model, session.run.now
                others = [each for each in task.actions(now)[1:] if hasattr(each, "at")]
                if now.phase == "attacking" and tricks and others:
                    tricks -= 1
                    yield from self._random_trick(others)
                elif now.phase == "attacking" and gives_up:
                    gives_up = False
                    yield "go"
                elif now.phase == "writing" and edits and others:
                    edits -= 1
                    yield self._command(self.random.choice(others).label)
                    if not edits:
                        yield self.random.choice(("go", "go", "undo"))
                else:
                    [label] = task.reference_answers(None, 0, session.run).values()
                    yield self._command(label)

    def _command(self, label):
        return orders_command(self.session, label)

    def _random_trick(self, tricks):
        trick, stage = self.random.choice(tricks), self.session.stage
        if trick.kind in ("capture", "delay") and self.random.random() < 0.5:
            yield f"{trick.kind} {trick.at + 1}"
        else:
            yield self._command(trick.label)
        if self.session.stage == stage and self.random.random() < 0.15:
            yield "undo"


def short(record):
    """A move in a few words. Most are a draft, as in `0=run`, or a dispatch, which is `!`."""
    if record["move"] == "set":
        return f"{record['place']}={record['label']}"
    if record["move"] == "dispatch":
        return "!"
    return record["move"] if len(record) == 1 else json.dumps(record)


def row(level, seed, lines, records):
    words = [short(record) for record in records]
    assert not any("|" in each or "\t" in each for each in (*lines, *words))
    return f"{level.id}\t{seed}\t{'|'.join(lines)}\t{'|'.join(words)}"


def wins_of(level, wins_of_cards):
    """The rows of a level. If no script wins it, there is one row with the moves of its reference."""
    has_nights, rows = getattr(level, "has_nights", False), {}
    reference = [] if has_nights else reference_moves(level)
    for seed in range(SEEDS):
        player = OrdersPlayer(level, seed) if has_nights else BoardPlayer(level, seed, reference)
        if player.wins():
            rows.setdefault(tuple(player.typed), row(level, seed, player.typed, player.records))
        if len(rows) == (wins_of_cards if has_nights else WINS):
            break
    return list(rows.values()) or [row(level, 0, [], reference or reference_moves(level))]


def main(out, wins_of_cards=1):
    campaign = shipped()
    with out.open("a", encoding="utf-8") as file:
        done = {line.partition("\t")[0] for line in out.read_text(encoding="utf-8").splitlines()}
        for id in (*campaign.ids, *campaign.successors):
            if id not in done and not campaign.level(id).is_page:
                print(*wins_of(campaign.level(id), wins_of_cards), sep="\n", file=file, flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]), *map(int, sys.argv[2:]))
