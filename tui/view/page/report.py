"""The result of a typed protocol as plain text and as JSON."""

from collections.abc import Iterator

from levels.page.briefing import proof
from levels.page.explain.narrator import Narrator
from levels.page.rulings import Ruling
from tui.view.page.results import amounts, headline, narrator_of, score_note, tried


def steps(narrator: Narrator, folded: bool = False) -> Iterator[str]:
    return narrator.numbered_steps(folded)


def paragraphs(ruling: Ruling) -> Iterator[str]:
    """The steps of a run begin with a space, or with a number of three digits."""
    if not ruling.mistake:
        yield from (f"{each.title}: holds." for each in ruling.page.weathers[: ruling.passed])
    if ruling.verdict.attack and (narrator := narrator_of(ruling)):
        yield from (
            f"{ruling.weather.title}: fails. {ruling.weather.rule}",
            *steps(narrator, folded=True),
            narrator.text,
        )
        return
    yield headline(ruling)[0]
    if ruling.verdict.holds:
        records = ruling.page.file.records
        scores = f"A calm run {records.when_scored}: {amounts(ruling.scores)}. " if ruling.scores else ""
        yield tried(ruling)
        yield f"{scores}Best known, each on its own: {amounts(ruling.best)}. {score_note(ruling)}".rstrip()
        if ruling.name:
            yield " ".join(ruling.name.says.split())


def as_object(level: str, ruling: Ruling) -> dict[str, object]:
    """Includes all the keys of the report on standing orders."""
    attack = ruling.verdict.attack
    narrator = narrator_of(ruling) if attack else None
    return {
        "challenge": level,
        "night": 1,
        "holds": ruling.verdict.holds,
        "weather": ruling.weather.title,
        "scores": ruling.scores or None,
        "records": ruling.best,
        "name": ruling.name.title if ruling.name else "",
        "states": ruling.verdict.states,
        "goal": attack.failure.goal if attack and attack.failure else "",
        "simplest": [each.strip() for each in steps(narrator)] if narrator else [],
        "consequence": narrator.consequence if narrator else "",
        "cause": narrator.cause if narrator else ruling.verdict.grew,
        "line": narrator.line_of(narrator.decisive) if narrator else None,
        "trusted_lines": [],
        "assumptions": " ".join((ruling.weather.rule, *proof(ruling.page))),
    }
