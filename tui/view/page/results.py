"""Describes what a protocol has achieved: its weathers, its scores and its name."""

from collections.abc import Iterator, Mapping, Sequence

from engine.grammar import full_stop, quantity, upper
from engine.standing_orders.search.calm_runs import sends_after_end
from levels.format.page.page import Page
from levels.io.sanitize import clean
from levels.page.briefing import Section, bounds, zero_note
from levels.page.certify import level_mistake
from levels.page.explain.narrator import Narrator
from levels.page.explain.story import Story
from levels.page.rulings import Ruling, tidied
from levels.session.position import Position
from levels.tasks.page import PageState
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine, Tone, crop, fill, fit, pad, width_of, wrap


def narrator_of(ruling: Ruling) -> Narrator | None:
    """For the failing run, or the scored run of a win."""
    run = ruling.verdict.attack or ruling.calm
    return Narrator(ruling.page, Story(ruling.program, run)) if run and ruling.program else None


def weathers(page: Page, ruling: Ruling | None, glyphs: Glyphs) -> InkLine:
    """Each weather, marked as survived, undecided, lost or open."""
    passed = ruling.passed if ruling and not ruling.mistake else 0
    undecided = ruling.undecided if ruling else []
    marks = [("?", "gold") if each in undecided else (glyphs.check, "loyal") for each in page.weathers[:passed]]
    if ruling and ruling.verdict.attack:
        marks.append((glyphs.cross, "lie bold"))
    marks += [(glyphs.dot, "muted")] * len(page.weathers)
    return tuple(
        (f"  {mark} {each.title}", style) for each, (mark, style) in zip(page.weathers, marks, strict=False)
    )


def headline(ruling: Ruling) -> tuple[str, Tone]:
    verdict, title = ruling.verdict, ruling.weather.title
    if mistake := ruling.mistake:
        return f"Line {mistake.line}: {full_stop(str(mistake))}", "lie"
    if verdict.error:
        return f"Your protocol {level_mistake(verdict.error)}.", "gold"
    if verdict.holds:
        return f"{victory(ruling)}.", "loyal"
    if verdict.attack and (narrator := narrator_of(ruling)):
        return f"{title}: {narrator.consequence}", "lie"
    grew = f" {upper(verdict.grew)}." if verdict.grew else ""
    less = "less of what a traitor sends, in a set if you can" if ruling.page.file.page.rounds else "less state"
    return f"{title}: undecided, as there are too many runs to try.{grew} Try storing {less}.", "gold"


def victory(ruling: Ruling) -> str:
    """A search with bounds has not tried every run."""
    if any(map(bounds, ruling.page.weathers)):
        return "Your protocol survived every run that was tried"
    return "Your protocol holds in every weather"


def tried(ruling: Ruling) -> str:
    """What a win means, with the limit of its search."""
    return f"{unbroken(ruling)} {search_limit(ruling)}".rstrip()


def unbroken(ruling: Ruling) -> str:
    enemy = upper(ruling.page.file.words.enemy)
    if bounds(ruling.weather):
        return f"{enemy} could not break it."
    return f"{enemy} tried every run, and could not break it."


def search_limit(ruling: Ruling) -> str:
    if limits := bounds(ruling.weather):
        return f"The search has a limit: it covers every run{limits}, and a sample of longer runs."
    return ""


def amounts(scores: dict[str, int]) -> str:
    return ", ".join(quantity(score, name.removesuffix("s")) for name, score in scores.items())


def open_records(page: Page, now: PageState) -> str:
    left = [amounts({name: best}) for name, best in page.records.items() if name not in now.records]
    return f"Still to match: {'; '.join(left)}." if left else "You hold every record."


def score_note(ruling: Ruling) -> str:
    """How the scores compare with the records."""
    if not (best := ruling.best):
        return "This level has no records, so a win earns every star."
    if ruling.keeps_sending and "letters" in best:
        return "Its letters get no score: long after the work is done, it is still sending them."
    if not ruling.scores:
        return "It has no score, because even in calm weather it needs a timeout to finish, or never stops."
    if beaten := {name: score for name, score in ruling.scores.items() if score < best[name]}:
        return f"With {amounts(beaten)}, it beats the best protocol that the level's author knows."
    if ruling.scores.get("letters") and (note := next(zero_note(ruling.page), "")):
        return note
    if "letters" in best and ruling.calm and sends_after_end(ruling.calm):
        return f"Letters that a {ruling.page.file.words.timer} sends after the work is done are not counted."
    return ""


def score_table(ruling: Ruling, winners: Sequence[Ruling], width: int, glyphs: Glyphs) -> Iterator[InkLine]:
    """This protocol, the player's other best protocols, and the records."""
    if not (best := ruling.best):
        return
    room = min(40, width - 9 * len(best))
    rows = {(each.title, *each.scores.values()): each for each in (*winners, ruling)}
    others = sorted((each for each in rows.values() if each is not ruling), key=lambda each: -len(each.records))
    when = ruling.page.file.records.when_scored
    yield (pad(f"A calm run {when}", room, glyphs), "muted"), *((f"{name:>9}", "muted") for name in best)
    for each in (ruling, *others[:3]):
        style = "plain bold" if each is ruling else "plain"
        cells = (
            (f"{glyphs.star} {each.scores[name]}".rjust(9), "gold bold")
            if name in each.records
            else (f"{each.scores.get(name, glyphs.dash):>9}", style)
            for name in best
        )
        yield (pad("This protocol" if each is ruling else each.title, room, glyphs), style), *cells
    yield (
        (pad("Best known in each column", room, glyphs), "muted"),
        *((f"{each:>9}", "muted") for each in best.values()),
    )


def section_lines(section: Section, width: int, glyphs: Glyphs) -> Iterator[InkLine]:
    """The terms form a column if there is room. Otherwise each has its text below it."""
    column = max(len(term) for term, _ in section.items) + 2
    if section.title:
        yield ((section.title, "gold bold"),)
    for term, text in section.items:
        is_beside = bool(term) and column <= width * 2 // 5
        indent = column if is_beside else 2 * bool(term)
        if term and not is_beside:
            yield ((fit(term, width, glyphs), "retreat"),)
        for at, part in enumerate(wrap(text, width - indent)):
            label = term if is_beside and at == 0 else ""
            yield (label.ljust(indent), "retreat"), (part, "plain")


def title_line(
    title: str, detail: str, page: Page, ruling: Ruling | None, width: int, glyphs: Glyphs
) -> InkLine:
    """The header, with the weathers on the right."""
    right = weathers(page, ruling, glyphs)
    room = width - width_of(right)
    left = crop(((title, "gold bold"), (detail and f"  {detail}", "plain")), room, glyphs)
    return *fill(left, room), *right


def saved_texts(page: Page, position: Position, copies: Mapping[str, str] | None = None) -> dict[str, str]:
    """Text -> its label: the winners, this game's other texts (newest first), `copies` and the starter."""
    states: list[PageState] = [node.run.now for node in reversed(position.node.ancestors())]
    starter, now = tidied(page.file.page.starter), states[-1]
    found = {each.text: f"{each.title}: {amounts(each.scores) or 'no score'}" for each in reversed(now.winners)}
    results = {each.last.text: each.last for each in states if each.last}
    for number, text in reversed(list(enumerate(dict.fromkeys(each.text for each in states)))[1:]):
        result = headline(results[text])[0] if text in results else "Not run yet."
        found.setdefault(text, f"Version {number}. {result}")
    for name, text in (copies or {}).items():
        found.setdefault(text, f"The copy {clean(name)}")
    return found | {starter: "The starter"}
