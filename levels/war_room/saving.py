"""Saves a setting of the war room as a level file that passes `strategikon check`."""

import os
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Final, Literal

from engine.model.machine import Timing
from engine.model.properties import find_property
from engine.oracle.question import SearchLimits
from levels.certification.certificate import check_rules
from levels.certification.reference_play import MAX_LABEL_LENGTH, MAX_PICKS
from levels.format.field_types import id_and_title
from levels.format.io.errors import LevelErrors
from levels.format.io.toml_text import toml_value
from levels.format.level import Level
from levels.format.load import loads
from levels.format.placeholders import IDEA, THEOREM, WON
from levels.format.stage_tables import Claim
from levels.format.task_tables import task_form
from levels.phrases import format_sentence
from levels.stage.advice import claims
from levels.stage.advice.solver import solve
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution
from levels.war_room.setting import InvalidSetting, Setting

Verb = Literal["break", "keep"]

_ROLES: Final = {"traitor": "traitor", "general": "general", "network": "city", "scheduler": "scheduler"}
_STORIES: Final = {
    "traitor": "Your letters can say anything.",
    "general": "Read your letters, then decide.",
    "city": "Every letter passes through your hands.",
    "scheduler": "You decide what goes wrong, and when.",
}
"""The story of a new level, by the player's role."""
MAX_STATES: Final = 3_000
"""The oracle's state limit. It is lower than in `check`, since a player is waiting."""


class NotALevel(ValueError):
    """A setting cannot be saved as a level. The message is one sentence for the player."""


def goals(setting: Setting) -> tuple[tuple[Verb, str], ...]:
    """The possible goals: to break or keep each of the protocol's properties. May raise `InvalidSetting`."""
    promises = setting.checked.scenario.table.promises
    verbs: tuple[Verb, ...] = ("break", "keep")
    return tuple((verb, name) for verb in verbs for name in promises)


def save_as_level(
    setting: Setting,
    name: str,
    goal: tuple[Verb, str] | None = None,
    folder: str | os.PathLike[str] = ".",
    stop: Callable[[], bool] | None = None,
) -> Path:
    """Write the setting as a level file. The oracle finds its par and a solution.

    Args:
        setting: the setting. The player must have one role: traitors, generals, the city or the scheduler.
        name: the level's name, from which its id and file name are derived.
        goal: one of `goals`. None means that a general keeps the first property, and other roles break it.
        stop: called repeatedly during the oracle's search, which may take seconds. It returns True to cancel.

    Raises:
        NotALevel: the setting cannot be a level, or the oracle cannot solve it.
        FileExistsError: the file already exists.
        OSError: the file cannot be written.
    """
    try:
        id, _ = id_and_title(name)
    except ValueError as wrong:
        raise NotALevel(f"{format_sentence(str(wrong))}.") from None
    text = level_text(setting, name, goal, stop)
    file = Path(folder) / f"{id}.toml"
    with file.open("x", encoding="utf-8", newline="\n") as stream:
        stream.write(text)
    return file


def level_text(
    setting: Setting,
    name: str,
    goal: tuple[Verb, str] | None = None,
    stop: Callable[[], bool] | None = None,
) -> str:
    """The text of the level file. Raises `NotALevel`; see `save_as_level`."""
    try:
        role, seats = _part(setting)
        wanted = goal or (("keep" if role == "general" else "break"), goals(setting)[0][1])
    except InvalidSetting as wrong:
        raise NotALevel(f"{wrong}.") from None
    except IndexError:
        raise NotALevel("This protocol has no property that could be a goal.") from None
    head = _head(setting, name, role, seats)
    measure = _measure(setting, role)
    rough = _goal(wanted, measure, "winnable", None)
    try:
        playing = PlayableStage(_level([*head, *rough]).stages[0])
        solution = solve(playing, limits=SearchLimits(MAX_STATES, stop))
        ends = _goal_lines(setting, wanted, measure, playing, solution)
        text = "\n".join([*head, *ends]) + "\n"
        level = loads(text, f"{name}.toml")
    except LevelErrors as errors:
        raise NotALevel(f"This cannot be saved as a level: {errors.errors[0].message}.") from None
    # The random playouts are slow, so they are left to `check`.
    findings = check_rules(level, plays=0).findings
    if findings:
        raise NotALevel(f"This cannot be saved as a level: {findings[0].message}.")
    return text


def _part(setting: Setting) -> tuple[str, list[int]]:
    """The player's role in the level, and the seats."""
    _ = setting.checked
    mine = setting.mine
    roles = {owner.role for owner in mine}
    if not roles:
        raise NotALevel("A level needs a player: choose “you” for one of the roles.")
    if len(roles) > 1 or not roles <= set(_ROLES):
        raise NotALevel(f"The player of a level has only one role; here you play {', '.join(sorted(roles))}.")
    return _ROLES[roles.pop()], sorted(owner.seat for owner in mine if owner.seat is not None)


def _measure(setting: Setting, role: str) -> str:
    if role == "scheduler":
        stepwise = setting.checked.scenario.machine.timing is Timing.ASYNC
        return "steps" if stepwise else "crashes"
    return {"traitor": "lies", "city": "captures"}.get(role, "none")


def _level(lines: Iterable[str]) -> Level:
    return loads("\n".join(lines) + "\n")


def _head(setting: Setting, name: str, role: str, seats: list[int]) -> list[str]:
    table = setting.checked.scenario.table
    id, title = id_and_title(name)
    if name == id and setting.title not in ("", table.id):
        title = setting.title
    lines = [
        f"# Made in the war room. `strategikon check {id}.toml` checks it.",
        "format = 1",
        f"id = {toml_value(id)}",
        f"title = {toml_value(title[:60])}",
        f"source = {toml_value(table.source or table.id)}",
        f'idea = "{IDEA}"',
        f'theorem = "{THEOREM}"',
        "",
        "[score]",
        # A decision has two options, so a free second try would always win.
        f"free = {toml_value('except-decisions' if role == 'general' else True)}",
        "",
        "[text]",
        f"before = {toml_value(_STORIES[role])}",
        f"rules = {toml_value(table.sentence)}",
        f'won = "{WON}"',
        "",
        "[scenario]",
        *(f"{key} = {toml_value(value)}" for key, value in setting.scenario.items()),
        "",
        "[player]",
        f"role = {toml_value(role)}",
    ]
    if seats:
        lines.append(f"seats = {toml_value(seats)}")
    if role == "general" and setting.sends:
        lines.append("sends = true")
    if seats and setting.sees == "own-view":
        lines.append('sees = "own-view"')
    for owner, who in sorted(setting.checked.plays.items()):
        if who in ("you", "loyal"):
            continue
        lines += ["", f"[cast.{toml_value(owner)}]"]
        script = {"agent": "script", **setting.scripts[owner]} if who == "script" else {"agent": who}
        lines += [f"{key} = {toml_value(value)}" for key, value in script.items()]
    return lines


def _goal(goal: tuple[Verb, str], measure: str, expect: str, par: int | None) -> list[str]:
    lines = ["", "[goal]", f"{goal[0]} = {toml_value(goal[1])}", f"measure = {toml_value(measure)}"]
    lines.append(f"expect = {toml_value(expect)}")
    if par is not None and measure != "none":
        lines.append(f"par = {par}")
    return lines


def _goal_lines(
    setting: Setting, goal: tuple[Verb, str], measure: str, playing: PlayableStage, solution: Solution
) -> list[str]:
    """The lines of `[goal]` and `[reference]`, and of `[claim]` if the goal is impossible."""
    if solution.verdict == "winnable" and solution.run is not None:
        run = solution.run
        picks = [
            choice.options[pick].label
            for choice, pick in zip(run.choices, run.picks, strict=True)
            if playing.mine(choice)
        ]
        if len(picks) > MAX_PICKS or any(len(label) > MAX_LABEL_LENGTH for label in picks):
            raise NotALevel("The solution is too long for a level file.")
        reference = ["", "[reference]", f"picks = {toml_value(picks)}"]
        return [*_goal(goal, measure, "winnable", solution.par), *reference]
    if solution.verdict == "vacuous":
        model = playing.protocol
        why = find_property(model, goal[1]).judge(model, playing.begin().now).why
        raise NotALevel(f"“{goal[1]}” cannot be the goal here, since it does not apply: {why}.")
    if solution.verdict != "impossible":
        raise NotALevel(f"The oracle does not know whether this can be won: {solution.because.text}")
    scenario = setting.checked.scenario
    if not scenario.has_commander:
        raise NotALevel(f"This cannot be won: {solution.because.text}")
    goal_lines = _goal(goal, measure, "impossible", None)
    reference = ["", "[reference]", 'claim = "impossible"']
    argued = playing.stage.model_copy(update={"claim": Claim(play="votes")})
    if not any(task_form("cases").table_problems(argued)):
        return [*goal_lines, "", "[claim]", 'play = "votes"', *reference]
    # There are no cases for this army, so the claim asks for a number.
    loyal = [p for p in range(1, scenario.processes) if p not in scenario.traitors]
    claim = ["", "[claim]", 'asks = "sure-votes"', f"inside = {loyal[0]}"]
    head = _head(setting, "a-level", *_part(setting))
    stage = _level([*head, *goal_lines, *claim]).stages[0]
    assert stage.claim is not None
    number = claims.answer(PlayableStage(stage), stage.claim)
    return [*goal_lines, *claim, *reference, f"number = {number}"]
