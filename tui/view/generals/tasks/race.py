"""The view of the task "race": the public chain, the thief's secret chain, and which strategy pays."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Final

from engine.protocols.asynchronous.longest_chain import GIVE_UP, KEEP_MINING, PUBLISH, Race
from engine.util.grammar import quantity
from levels.generals.tasks.race import LEAVE, REWARD, MiningRace, RaceState
from levels.phrases import format_sentence
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import option_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import Sketch
from tui.view.generals.plans.props import HOUSE
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView

HELP = "The chain that everybody sees, and yours. A block is found after each of your choices."
STRATEGY_HELP = (
    "A thief's average profit over honest mining, if he always gives up at the same point. After "
    "a single race, your own point is marked."
)
UNSEEN = "This appears after the last race."
EXPLANATIONS: Final = {
    KEEP_MINING: "Mine for one more block.",
    GIVE_UP: "Your blocks earn nothing, and the payment stands.",
    PUBLISH: "Your chain is longer, so everybody will switch to it.",
    LEAVE: "The race is over.",
}
STRATEGY_COUNT: Final = 5
_TICKS: Final = 5


def board(snapshot: Snapshot, task: MiningRace) -> Board:
    now: RaceState = snapshot.run.now
    over = task.at(now).over
    panels = [
        _chains(snapshot, task),
        _strategies(task, now if over and task.is_last_night(now) else None),
        as_tab(goal.panel(snapshot, None)),
    ]
    status = _result(task, now) if over else _standings(task.race(now))
    return assemble_board(snapshot, None, panels, status, closing="habits")


def _standings(race: Race) -> str:
    behind = race.public - race.secret
    if not behind:
        return "You are tied with the public chain."
    return f"You are {quantity(abs(behind), 'block')} {'behind' if behind > 0 else 'ahead'}."


def _ledger(task: MiningRace, now: RaceState) -> str:
    """Which night it is, and the profit so far; "" if there is only one race."""
    if not task.nights[1:]:
        return ""
    return f"Night {len(now.gains) + 1} of {len(task.nights)}. Profit: {sum(task.gains(now))} gold"


def _odds(task: MiningRace, now: RaceState) -> str:
    """What the player needs in order to decide; "" if only one race counts, or if it is over."""
    if not task.nights[1:] or task.at(now).over:
        return ""
    race, chance = task.race(now), task.chance(now)
    percent = "under 1%" if 0 < chance < 0.01 else f"{chance:.0%}"
    left = quantity(task.machine.blocks - race.found, "block")
    return f"At stake: {REWARD * race.secret} gold. Chance to win: {percent}, with {left} left tonight."


def _ending(task: MiningRace, now: RaceState) -> str:
    if task.is_stolen(now):
        return "Your chain wins: you keep the goods and the money."
    return _loss(task, task.race(now))


def _result(task: MiningRace, now: RaceState) -> str:
    """How tonight's race ended or, if it is the only one, the average profit of the player's strategy."""
    if task.nights[1:]:
        gain = task.gains(now)[-1]
        return f"{_ending(task, now)} You {'gain' if gain > 0 else 'lose'} {abs(gain)} gold."
    behind = task.held_out(now)
    if not behind:
        return "The race ended before you had fallen behind."
    gold = REWARD * task.give_up_results(behind)[-1].gain
    does = "earns" if gold > 0 else "loses"
    return f"A thief who quits when {quantity(behind, 'block')} behind {does} {abs(gold):.1f} gold on average."


def _chains(snapshot: Snapshot, task: MiningRace) -> Panel:
    now = task.race(snapshot.run.now)
    blocks = [" ".join(f"{block:>2}" for block in range(1, size + 1)) for size in (now.public, now.secret)]
    if now.public >= task.machine.confirmations:
        goods = "You have the goods. Now overtake the public chain."
    else:
        goods = f"The goods come after block {task.machine.confirmations}."
    above = (
        Line(f"public       {blocks[0]}"),
        Line(f"yours        {blocks[1]}", "gold"),
        Line(""),
        Line(goods, "muted"),
        *(Line(text) for text in (_ledger(task, snapshot.run.now), _odds(task, snapshot.run.now)) if text),
        Line(""),
    )
    return Panel(
        "chains", "Two chains", Rows((), _options(snapshot), above), "main", HELP, first=True, plans=(38, 12)
    )


def _options(snapshot: Snapshot) -> tuple[Row, ...]:
    rows = []
    for place, choice in enumerate(snapshot.batch):
        labels = choice.labels
        for label in labels:
            row = option_row(
                (label,), place, snapshot.drafts.get(place, ""), labels, label, EXPLANATIONS[label]
            )
            rows.append(replace(row, at_once=True))
    return tuple(rows)


def _strategies(task: MiningRace, over: RaceState | None) -> Panel:
    lines = [Line(UNSEEN, "muted")]
    if over is not None:
        own = 0 if task.nights[1:] else min(task.held_out(over), STRATEGY_COUNT)
        lines = [
            Line("Averages, with no limit on blocks:", "muted"),
            Line("gives up  succeeds  profit", "muted"),
        ]
        for strategy in task.give_up_results(STRATEGY_COUNT):
            yours, gold = strategy.behind == own, round(REWARD * strategy.gain, 1)
            text = (
                f"{strategy.behind} behind  {strategy.works:>8.0%}  {gold:>+4} gold{' (you)' if yours else ''}"
            )
            lines.append(Line(text, "gold" if yours else "plain"))
    news = "" if over is None else "habits"
    return Panel(
        "habits", "When to give up", Prose(tuple(lines)), "side", STRATEGY_HELP, plans=(36, 9), news=news
    )


@dataclass(frozen=True)
class Chains(Exhibit):
    """Two chains that fork from one block. All pairs are (public, secret).

    Attributes:
        confirmations: the public block after which the shop delivers.
        winner: the index of the winning chain, once the race is over.
        ledger, odds: the lines above and below the chains, if there are several races.
        slides: during the animation, the distance of each chain's newest block from its final position.
    """

    lengths: tuple[int, int]
    confirmations: int
    winner: int | None
    rows: tuple[Row, ...]
    ledger: str = ""
    odds: str = ""
    slides: tuple[int, ...] = (0, 0)

    def draw(self, room: RenderContext) -> Drawing:
        extra = bool(self.ledger)
        sheet = Sketch(room, max(12 + 2 * extra + bool(self.rows), room.height))
        top, step = max(1 + extra, (room.height - 12) // 2), 8 if room.width >= 60 else 6
        sheet.centre(room.width // 2, top - 2, self.ledger, "gold")
        sheet.centre(room.width // 2, top + 11, self.odds)
        skipped = max(0, max(self.lengths) - max(1, (room.width - 6) // step))

        def column(block: int) -> int:
            return 8 + step * (block - skipped - 1)

        shop = max(5, min(column(self.confirmations), room.width - 29))
        delivered = self.lengths[0] >= self.confirmations
        sheet.sprite_on(shop, top + 1, HOUSE, "attack")
        goods = "you have the goods" if delivered else f"delivery after block {self.confirmations}"
        sheet.stamp(shop + 6, top + 1, goods, "loyal" if delivered else "muted")
        sheet.sprite_on(2, top + 8, ("  ╭", "  │", "■━│", "  │", "  │", "  ╰"), "muted")
        titles = ("Public chain: you paid", "Your chain: you never paid")
        for side, length in enumerate(self.lengths):
            y, tone = top + 3 + 5 * side, "muted" if self.winner == 1 - side else ("retreat", "gold")[side]
            sheet.stamp(4, y, "∙ " * ((room.width - 5) // 2), "line")
            sheet.stamp(4, y, "━" * (column(length) - 4), tone)
            sheet.stamp(6, y + 2, titles[side] + (" (wins)" if self.winner == side else ""), tone)
            for block in range(skipped + 1, length + 1):
                x = column(block) + self.slides[side] * (block == length)
                sheet.sprite_on(x, y + 1, ("▄▄▄▄▄", f"█{block:^3}█", "▀▀▀▀▀"), tone)
        sheet.buttons(min(top + 12, sheet.height - 1), [row.cells[0] for row in self.rows])
        return sheet.drawing()

    def choices(self) -> Mapping[Place, Row]:
        return {(index, 0): row for index, row in enumerate(self.rows)}

    def ticks(self, before: Exhibit | None) -> int:
        return _TICKS if isinstance(before, Chains) and sum(before.lengths) < sum(self.lengths) else 0

    def frame(self, before: Exhibit | None, tick: int) -> Exhibit:
        assert isinstance(before, Chains)
        grown = (new > old for new, old in zip(self.lengths, before.lengths, strict=True))
        return replace(self, slides=tuple((_TICKS - 1 - tick) ** 2 * grew for grew in grown))


def build_scene(snapshot: Snapshot, task: MiningRace) -> Scene:
    now: RaceState = snapshot.run.now
    race, is_over = task.race(now), task.at(now).over
    ending = format_sentence(task.judge(now, True).why) if task.nights[1:] else _ending(task, now)
    story = _standings(race) if now.picks or now.gains else ""
    return scene_of(
        Chains(
            (race.public, race.secret),
            task.machine.confirmations,
            task.is_stolen(now) if is_over else None,
            tuple(replace(row, chosen=False) for row in _options(snapshot)),
            _ledger(task, now),
            _odds(task, now),
        ),
        headline=ending if snapshot.over else "",
        cause=ending if snapshot.over and not snapshot.holds else "",
        story=_result(task, now) if is_over else story,
        covers=("chains",),
    )


def _loss(task: MiningRace, race: Race) -> str:
    """Why the payment stands."""
    if task.machine.longer(race):
        return "Your chain was longer, but you never published it, so the payment stands."
    how = "The race ended" if race.found == task.machine.blocks else "You gave up"
    if race.secret > race.public:
        return f"{how} before the goods were delivered, so the payment stands."
    secret = quantity(race.secret, "block")
    return f"{how} with {secret} to the public chain's {race.public}; yours had to be longer."


VIEW = TaskView(board, build_scene=build_scene)
