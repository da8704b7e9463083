"""A player who only does what the text of the last hint says wins every stage, also after mistakes."""

import re
from random import Random

import pytest

from engine.util.grammar import join_names
from levels.game.session import LevelSession, Session
from levels.generals.tasks.law import CELLS, NAMES, WORLDS
from levels.option_text import option_text
from levels.stage.task import ASK_AGAIN
from tests.campaign.plain_player import STAGES, Lines, PlainPlayer, opened
from tests.earlier_levels import number_claim_pack
from tests.sessions import take_hint
from tests.soak import seeds_for, soak_except
from tui.view.game_board import board_of

MAX_HINTS = 150
SAMPLE = (
    ("one-last-letter", 2),
    ("three-worlds", 2),
    ("seven-tents", 1),
    ("columns-of-truth", 1),
    ("payday", 1),
    ("payday", 3),
    ("the-fourth-general", 1),
    ("honest-for-profit", 1),
    ("duelling-proposers", 1),
    ("figure-eight", 1),
    ("change-of-view", 1),
)
"""One stage of each kind."""

FAILED_RUNS = {
    **dict.fromkeys([("vote-again", 4), ("vote-again", 5)], 2),
    **{("the-voting-urn", night): 1 for night in (2, 3, 4)},
}
"""An impossible night needs two defeats, and a futile attack one. Those tries still count in the next."""

PROGRESS = r"Thinking …|[\d,]+ positions …"
SEND = r"Submit|send them|show them|strike\.|end the day|change the leader|Go on to|[Hh]onest|Run it"
PHRASES = {
    r"Play “(.*)”\.": ("", "{0}"),
    r"Choose (\w+), and see.*": ("", "{0}"),
    r"(\w+) is right no matter who lied\.": ("", "{0}"),
    r"The answer is (\d+)\.": ("", "{0}"),
    r"Go on\.": ("", "go on"),
    r"Go home\.": ("", "go home"),
    r"Give up\.": ("", "give up"),
    r"Publish your chain\.": ("", "publish"),
    r"Let (.*) arrive (late|on time)\.": ("{0}", "{1}"),
    r"Put this letter on the table: (.*)\.": ("{0}", "yes"),
    r"Take this letter back: (.*)\.": ("{0}", "no"),
    r"In the law, set (.*): (.*)\.": ("{0}", "{1}"),
}
"""The wording of a hint -> the choice and the option that it means. "" stands for the only choice."""


class Follower(PlainPlayer):
    """Reads the last hint and obeys it. A `hasty` one sends the drafts unless the hint says to ask again."""

    def __init__(self, session: LevelSession, hasty: bool) -> None:
        super().__init__(session)
        self.hasty = hasty

    def blunder(self, random: Random) -> Lines:
        """Make random moves, which may be left as drafts, be sent, or lose the try."""
        for _ in range(random.choice((1, 3, 6, 12))):
            yield self.random_line(random)
            if self.session.status == "lost":
                assert re.search("Press [uR] |Claim ", self._hint_after_loss())
                yield "again"

    def _hint_after_loss(self) -> str:
        """Plain mode goes back before it gives a hint, but programs can ask at once."""
        copy = Session(position=self.session.step.position)
        return [take_hint(copy) for _ in range(5)][-1]

    def follow(self) -> Lines:
        for _ in range(MAX_HINTS):
            assert self.session.status == "playing", self.log
            position = self.session.step.position
            last = position.hint_total
            yield "hint"
            while len(self.session.step.hints) < last:
                yield "hint"
            hint = next(line for line in self.reply.splitlines() if not re.match(PROGRESS, line))
            self.log.append(hint)
            yield from self._obey(hint.removesuffix(ASK_AGAIN).strip(), hint.endswith(ASK_AGAIN))
        raise AssertionError(f"The hints loop: {self.log[-30:]}")

    def _obey(self, hint: str, more: bool) -> Lines:
        session, run = self.session, self.session.run
        if session.level.has_nights:
            yield from self._obey_in_orders(hint)
        elif "Claim " in hint:
            yield from ("impossible", (re.findall(r"number you need is (\d+)", hint) or ["yes"])[0])
        elif 'Now type "go"' in hint:
            yield "go"
        elif '"undo"' in hint:
            yield "undo"
        elif '"restart"' in hint:
            yield from ("restart", "yes")
        elif "Let all letters pass" in hint:
            for place in session.undecided:
                yield self._line(place, "let through")
            if session.run is run:
                yield "go"
        elif (drafts := self._meant(hint)) is not None:
            for place, label in drafts.items():
                yield self._line(place, label)
            if session.run is run and ((self.hasty and not more) or hint.startswith("The answer here")):
                yield "go"
        else:
            assert re.search(SEND, hint), f"The player does not understand “{hint}”"
            yield "go"

    def _obey_in_orders(self, hint: str) -> Lines:
        """Type the command that a hint describes. If a list follows, pick the quoted words from it."""
        hint = re.sub(r"^.* must get .*?\. (?=In step)", "", hint)  # The reason comes before the move.
        if found := re.fullmatch(r"In step (\d+)(?:, [^:]+)?: (.*?)\.(?: \(.*\))?", hint):
            command, option = f"step {found[1]}", found[2]
        elif found := re.fullmatch(r"Under “(.*?)”, (\w+) (.*)\.", hint):
            heading, verb, rest = found.groups()
            orders = next(panel for panel in board_of(self.session).panels if panel.id == "orders").body.text()
            [block] = [line[0] for line in orders if line.endswith(f"{heading}:")]
            line, option = re.search(r"line (\d+)", rest)[1], re.search("“(.*)”", rest)[1]
            command = f"{rest.split()[-1] if verb == 'move' else verb} {block}{line}"
        elif 'Type "impossible"' in hint:
            command = "impossible"
        else:
            assert re.search('[Tt]ype "go"|Give up', hint), f"The player does not understand “{hint}”"
            command = "go"
        yield command
        if "…" in self.reply and (lie := re.fullmatch(r"(.* sends \w+ )(\d+)( to .*)", option)):
            yield re.search(rf"(\d+)  {lie[1]}…{lie[3]}$", self.reply, re.MULTILINE)[1]
            yield lie[2]
        elif "Type a number" in self.reply:
            yield re.search(rf"(\d+)  {re.escape(option)}$", self.reply, re.MULTILINE)[1]

    def _line(self, place: int, label: str) -> str:
        """What to type for an option, which the menu must offer."""
        [line] = [line for line, each in self.menu().items() if (each.place, each.label) == (place, label)]
        return line

    def _meant(self, hint: str) -> dict[int, str] | None:
        """The drafts that a hint describes, by the names that the player sees."""
        session = self.session
        if answer := re.fullmatch(r"The answer here: (.*)\.", hint):
            return self._case_answer(answer[1])
        if world := next((each for each in WORLDS if hint == f"Set up this world: {each.words()}."), None):
            return dict(enumerate((NAMES[world.traitor], world.first, world.second), CELLS))
        if fault := self._fault(hint):
            return {0: fault}
        for pattern, meaning in PHRASES.items():
            if found := re.fullmatch(pattern, hint):
                subject, option = (each.format(*found.groups()) for each in meaning)
                hint = f"{subject or session.batch[0].subject.text}: {option}."
        meant = [
            {place: option.label}
            for place, choice in enumerate(session.batch)
            for option in choice.options
            if hint.lower()
            == f"{choice.subject.text}: {option_text(session.turns.model, choice, option.label)}.".lower()
        ]
        assert len(meant) < 2, f"“{hint}” is ambiguous"
        return meant[0] if meant else None

    def _case_answer(self, answer: str) -> dict[int, str]:
        batch = self.session.batch
        if len(batch) == 1 and batch[0].index(answer) is not None:
            return {0: answer}
        names = [choice.subject.text for choice in batch]
        named = [name for name in names if re.search(rf"(^|, | and ){re.escape(name)}($|, | and )", answer)]
        assert (join_names(named) or "none") == answer
        return {place: "yes" if name in named else "no" for place, name in enumerate(names)}

    def _fault(self, hint: str) -> str | None:
        """The fault that a hint describes, found by counting rows in the list of the day's letters."""
        if found := re.fullmatch(r"The (\d+)\w\w letter from (.*) to (.*): (\w+) \w+\.", hint):
            count, *cells, kind = found.groups()
        elif found := re.fullmatch(r"The (\d+)\w\w step that (.*) takes alone: (\w+) \w+\.", hint):
            count, cells, kind = found[1], [found[2], ""], found[3]
        elif found := re.fullmatch(
            r"Crash (.*) just before this step(?:, the (\d+)\w\w time)?: “(.*)”\.", hint
        ):
            count, cells, kind = found[2], [found[1], "", found[3]], "crash"
        else:
            return None
        rows = (
            next(panel.body for panel in board_of(self.session).panels if panel.id == "day").choices().values()
        )
        rows = [row for row in rows if list(row.cells[1 : len(cells) + 1]) == cells]
        assert count or len(rows) == 1, f"“{hint}” is ambiguous"
        [label] = [label for _, label in rows[int(count or 1) - 1].keys if label.startswith(kind)]
        return label


def wins(session: LevelSession, hasty: bool, seed: int | None = None) -> bool:
    player = Follower(session, hasty)

    def script() -> Lines:
        if seed is not None:
            yield from player.blunder(Random(seed))
        yield from player.follow()

    player.play(script)
    return player.won


every_stage = pytest.mark.parametrize("stage", soak_except(STAGES, *SAMPLE), ids="{0[0]}-{0[1]}".format)


@every_stage
@pytest.mark.usefixtures("shared_answers")
def test_following_the_last_hint_wins_without_a_mistake(stage):
    for hasty in (False, True):
        session = opened(*stage)
        par = session.tables.goal.par
        assert wins(session, hasty)
        assert session.step.position.score.wrong_checks == FAILED_RUNS.get(stage, 0)
        assert not par or session.spent_by_stage[-1] == par


@pytest.mark.soak
@every_stage
@pytest.mark.usefixtures("shared_answers")
def test_following_the_last_hint_wins_after_mistakes(stage):
    for seed in seeds_for(stage):
        assert wins(opened(*stage), hasty=seed % 2 == 0, seed=seed)


def test_the_last_hint_gives_the_number_for_a_claim():
    session = LevelSession(number_claim_pack().level("the-fourth-general"))
    assert wins(session, hasty=False)
    assert (session.step.position.argued, session.step.position.score.wrong_numbers) == (True, 0)
