"""`strategikon levels`: lists the levels of the campaign."""

from typing import TextIO

from engine.util.grammar import amount
from levels.format import campaign
from levels.format.outline import StageOutline, outlines
from levels.key_text import fill_keys
from tui.cli.commands.output import print_json


def list_levels(*, answers: bool = False, as_json: bool = False, out: TextIO, err: TextIO) -> int:
    """Print each stage's ID, title, role and goal. `answers` adds whether it is winnable, and its par."""
    pack = campaign.shipped()
    width = max(len(id) for id in pack.ids)
    chapters = [(chapter, outlines(chapter)) for chapter in pack.chapters]
    titles = max(len(level.title) for _, levels in chapters for level in levels)
    for chapter, levels in chapters:
        if not as_json and levels:
            print(f"{chapter.number} · {chapter.title}", file=out)
        for level in levels:
            for number, stage in enumerate(level.stages, 1):
                goal = fill_keys(stage.goal)
                record: dict[str, object] = {
                    "chapter": chapter.number,
                    "id": level.id,
                    "title": level.title,
                    "stage": number,
                    "role": stage.role,
                    "goal": goal,
                }
                if answers:
                    record["expect"] = stage.expect
                    record["par"] = stage.par
                    record["measure"] = stage.measure
                if as_json:
                    print_json(record, out)
                    continue
                name = level.id if number == 1 else ""
                title = level.title if number == 1 else ""
                tail = f"  [{_answer(stage)}]" if answers else ""
                print(f"  {name:<{width}}  {title:<{titles}}  {stage.role:<9} {goal}{tail}", file=out)
    if not as_json:
        print("10 · The exam\n  strategikon exam: ten questions, different each time", file=out)
    return 0


def _answer(stage: StageOutline) -> str:
    return stage.expect if stage.par is None else f"{stage.expect}, par {amount(stage.par, stage.measure)}"
