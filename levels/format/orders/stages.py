"""Presents the nights of a file as the stages of an ordinary level."""

from dataclasses import replace
from typing import Literal

from pydantic import PrivateAttr

from engine.language.setup import Handlers
from levels.format.io.toml_source import Source
from levels.format.level import Level, Stage, level_with
from levels.format.orders.night import Night, Par
from levels.format.orders.reader import nights_in
from levels.format.orders.tables import OrdersFile
from levels.format.play_digest import play_digest
from levels.format.scenario import Scenario
from levels.format.stage_tables import Goal, Player, Reference, StageText
from levels.format.task_tables import TaskTables
from levels.format.validate import digest, tables_of


class NightTask(TaskTables):
    """The `[task]` that a `[[night]]` stands for. It cannot be written in a file."""

    kind: Literal["orders"]
    _night: Night = PrivateAttr()
    _inherited: Handlers = PrivateAttr()
    _shortening: bool = PrivateAttr(default=False)

    @property
    def night(self) -> Night:
        return self._night

    @property
    def inherited(self) -> Handlers:
        """The orders that won the night before: the author's, until the player's are carried over."""
        return self._inherited

    @property
    def shortening(self) -> bool:
        """Whether the `inherited` orders have already won this night, and the player wants shorter ones."""
        return self._shortening

    @property
    def best_lines(self) -> int | None:
        return self._night.best_lines

    @property
    def fewest_tricks(self) -> Par | None:
        return self._night.par


def orders_level(source: Source) -> Level:
    """Validate a file with `[[night]]` tables, or raise `LevelErrors`."""
    tables = tables_of(OrdersFile, source, newest=2)
    nights = nights_in(tables, source)
    stages = tuple(map(stage_of, nights, (Handlers(), *(night.solution for night in nights)), strict=False))
    played = play_digest(source.data, tables.bet, tables.predict, tables.gameplay())
    level = level_with(tables, tables.text, stages, digest(source), source.file, played)
    return replace(level, data=source.data, free=True, counts_lines=True)


def nights_of(level: Level) -> tuple[Night, ...]:
    """Empty for any other kind of level."""
    return tuple(stage.task.night for stage in level.stages if isinstance(stage.task, NightTask))


def with_nights(level: Level, first: int, last: int) -> Level:
    """Nights `first` to `last` of a level. The player starts with the author's orders for the night before.

    A level without nights can only lose its last stages.
    """
    if level.set_nights == (first, last):
        return level
    stages, nights, text = list(level.stages[:last]), nights_of(level), level.text
    if last < len(level.stages) and (ending := stages[-1].text) and ending.won:
        text = text.model_copy(update={"won": ending.won})
    if first > 1:
        night = nights[first - 1]
        story = f"You start at night {first}, with ready-made orders. {night.story}"
        texts = StageText.model_construct(before=story, won=night.lesson, rules=night.rule)
        stages[first - 1] = stages[first - 1].model_copy(update={"text": texts})
    return replace(level, stages=tuple(stages), text=text, first_stage=first - 1)


def stage_of(night: Night, inherited: Handlers, *, shortening: bool = False) -> Stage:
    task = NightTask(kind="orders")
    task._night, task._inherited, task._shortening = night, inherited, shortening
    return stage_with(
        task, night.goal, night.title, StageText(before=night.story, won=night.lesson, rules=night.rule)
    )


def stage_with(task: TaskTables, goal: str, title: str | None, text: StageText) -> Stage:
    return Stage.model_construct(
        # Every stage has a scenario. As in an exam, this one is never run.
        scenario=Scenario.model_validate(
            {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack"}
        ),
        player=Player(role="commander"),
        goal=Goal(make="orders", do=goal),
        task=task,
        reference=Reference(),
        title=title,
        text=text,
    )
