"""Every mark is true: at each step of a run of cards, the drawn cells agree with a replay by Python itself.

`test_evidence.py` checks that the steps which a verdict names are in view.
"""

import re
from functools import cache
from itertools import takewhile

import pytest

from engine.checker.world.state import Cut
from engine.language.values import brief
from engine.util.grammar import join_names, without_article
from levels.cards.task import OrdersState
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.campaign.seeded_runs import first_attack, with_openings
from tests.soak import soak, soak_except
from tests.tui.readable.python_replay import Replay
from tui.view.cards.board import CardsBoard
from tui.view.cards.listing import blocks_in_order
from tui.view.cards.run import NightRun
from tui.view.cards.scene import cards_scene
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import plain

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

LEVELS = [id for id in shipped().ids if shipped().level(id).has_nights]
each_level = pytest.mark.parametrize("id", soak_except(LEVELS, "payday", "ink-and-pencil"))
SMALL, ROOMY = (80, 17), (150, 48)
"""The board under a verdict at 80x24, and one on which nothing is cut."""


@cache
def boards(id):
    """(name, board, replay) for each listed wrong design, and each winning attack before and after its run."""
    found = []
    for night, before in with_openings(nights_of(shipped().level(id))):
        cases = [(name, orders, "writing", "refuted") for name, orders in night.wrong.items()]
        if not night.futile and (start := first_attack(night, before)):
            cases += [("the preview", start.world.handlers, "attacking", "")]
            cases += [("the attack", start.world.handlers, "writing", "broken")]
        for name, orders, phase, news in cases:
            if trace := night.verdict(orders).attack:
                now, runs = OrdersState(phase, orders, trace, news), (NightRun(night, trace),)
                board = CardsBoard(
                    night, now, runs, bool(news), opening=night.opening(before), is_paused=news == "broken"
                )
                found.append((f"stage {night.number}, {name}", board, Replay(night, trace)))
    assert found
    return found


def packed(text):
    """Without the spaces and line breaks, and the brackets of a setting."""
    return re.sub(r"[\s\[\]]", "", text)


def _name_pattern(name):
    """A narrow column drops the article of a name, or its end."""
    short = without_article(name)
    forms = short, *(f"{short[:size]}…" for size in range(len(short), 2, -1))
    return f"(the )?({'|'.join(map(re.escape, forms))})"


class Drawn:
    """The cells of a board at one step. Of two worlds, the player's is at the right."""

    def __init__(self, scene, size, step):
        lines = scene.draw(RenderContext(*size, step=step)).lines
        rows = [plain(each).ljust(size[0]) for each in lines]
        wall = found.start() if (found := re.search("│─ Orders", rows[0])) else size[0]
        self._messages = next(y for y, row in enumerate(rows) if row.startswith("─ Mess"))
        left = rows[self._messages].rindex("─ Mess")
        self._rows, self._side = [row[left:wall] for row in rows], [row[wall + 1 :] for row in rows]
        styles = ([style for text, style in line for _ in text] for line in lines)
        self._is_underlined = [["under" in each.split() for each in own[left:]] for own in styles]
        self._band = next(y for y, row in enumerate(self._rows) if re.match(r"─ (At the|Step \d|\d+:)", row))
        self._tables = next(y for y, row in enumerate(self._rows) if y > self._band and row.startswith("─ "))
        self.title, self.orders_title = self._rows[self._band], self._side[0]
        self.figures, self.tables = self._rows[: self._messages], self._rows[self._tables :]

    @property
    def has_no_room_for_knowledge(self):
        """The band gives way if it would leave Messages fewer than three lines."""
        return self._tables == self._band + 1 and self._band - self._messages - 1 <= 3

    def knowledge(self, names):
        """Name -> the characters of the band under that name, each with whether it is marked as changed."""
        patterns = {name: _name_pattern(name) for name in names}
        row = next(row for row in self.figures if all(re.search(each, row) for each in patterns.values()))
        middles = {name: sum(re.search(each, row).span()) / 2 for name, each in patterns.items()}
        found = {name: [] for name in names}
        for y in range(self._band + 1, self._tables):
            for word in re.finditer(r"\S+", self._rows[y]):
                owner = min(names, key=lambda name: abs(middles[name] - sum(word.span()) / 2))
                found[owner] += zip(word[0], self._is_underlined[y][word.start() :], strict=False)
        return found

    @property
    def orders(self):
        """The text of Orders, with each mark in angle brackets."""
        rows = takewhile(lambda row: not row.startswith("─"), self._side[1:])
        margins = r"^(?:[ ›!](yes)|[ ›][ !](no)|[ ›][ !] ([✓–])| (×)  ) |^[ ›]!"
        marked = (re.sub(margins, lambda e: f"<{e[e.lastindex]}>" if e.lastindex else "", row) for row in rows)
        return packed("".join(marked))


# What each person knows.


def figures_at(replay, moment):
    """(name, its entry in the level's file, what its texts can read), for the loyal and the bystanders."""
    night, by_role = replay.night, {each.role: each for each in replay.night.figures}
    for process in replay.reference.loyal:
        figure = by_role.get(replay.setup.cast[process])
        yield night.name(process), figure, moment.names | {"it": moment.names[process]}
    for figure in (each for each in night.figures if each.role is None):
        for item in replay.value(figure.each, moment.names) if figure.each else [None]:
            yield replay.fill(figure.name, names := moment.names | {"it": item}), figure, names


def texts_of(replay, pairs, names):
    return [replay.fill(text, names) for when, text in pairs or () if replay.value(when, names)]


def known_at(replay, moment):
    """Name -> texts. A level without `holds` may show any of a person's variables."""
    if all(each.holds is None for each in replay.night.figures):
        people = ((replay.night.name(each), moment.people[each]) for each in replay.reference.loyal)
        return {name: [f"{key} {brief(value)}" for key, value in own.items()] for name, own in people}
    return {name: texts_of(replay, e and e.holds, names) for name, e, names in figures_at(replay, moment)}


def assert_knowledge(drawn, known, step, is_selection, may_cut):
    names = [name for name in known[0] if any(each.get(name) for each in known)]
    for name, cells in drawn.knowledge(names).items() if names else ():
        rest, shown = cells, 0
        for text in known[step][name]:
            whole, left = "".join(text.split()), "".join(character for character, _ in rest)
            cuts = (f"{whole[:size]}…" for size in range(len(whole)) if may_cut)
            if found := next((each for each in (whole, *cuts) if left.startswith(each)), None):
                is_changed = text not in known[max(0, step - 1)][name]
                assert {mark for _, mark in rest[: len(found)]} == {is_changed}, (name, text)
                rest, shown = rest[len(found) :], shown + 1
            else:
                assert is_selection, (name, text, left)
        assert not rest, (name, known[step][name], cells)
        assert shown or not known[step][name], name


# The marks in Orders.


def mark_of(ran):
    if ran.answer is None:
        return "✓" if ran.acts else "–"
    return "yes" if ran.answer else "no"


def marked_lines(replay, moment):
    """The lines of the block that has run, as Orders should have them."""
    night, lines = replay.night, replay.trace.world.handlers[moment.block]
    found = [f"<{mark_of(each)}>{night.text(each.line)}" for each in moment.lines]
    if isinstance(moment.crash, Cut):
        names = join_names([night.name(each) for each in moment.lines[-1].receivers[: moment.crash.messages]])
        found.append(f"<×>{night.words.crashes} after writing only to {names}")
    elif moment.crash is not None:
        found.append(f"<×>{night.words.crashes} here")
    elif moment.lines and moment.lines[-1].stops and not moment.lines[-1].answer:
        found.append("(stops here)")
    return [packed(each) for each in (*found, *map(night.text, lines[len(moment.lines) :]))]


def assert_marks(drawn, replay, step, is_whole):
    night, moment = replay.night, replay.moments[step]
    is_listed = moment.block in blocks_in_order(night) and moment.block not in night.hidden
    lines = marked_lines(replay, moment) if moment.block else []
    marks = re.findall("<(?:yes|no|✓|–|×)>[^<]{0,8}", drawn.orders)
    assert all(any(line[: len(each)] == each[: len(line)] for line in lines) for each in marks), drawn.orders
    if is_whole and is_listed and replay.trace.world.handlers[moment.block]:
        assert packed(night.headings[moment.block]) + "".join(lines) in drawn.orders
        assert len(marks) == sum(each.startswith("<") for each in lines)
    if runner := re.match(r"─ Orders: (.+), step (\d+)", drawn.orders_title):
        assert runner.groups() == (night.name(moment.actor), str(step))


def assert_title(drawn, replay, step):
    moment = replay.moments[step]
    who = re.escape(replay.night.name(moment.actor)) if moment.actor else ""
    wanted = rf"(?i)─ ((Step )?{step}: {who}|Step {step} [─ ])" if step else "─ At the start"
    assert re.match(wanted, drawn.title), drawn.title


@each_level
@pytest.mark.parametrize("size", [SMALL, soak(ROOMY)], ids=["small", "roomy"])
def test_each_step_shows_the_true_variables_and_marks_under_the_same_ending(id, size):
    for name, board, replay in boards(id):
        scene, known = cards_scene(board), [known_at(replay, each) for each in replay.moments]
        is_selection = all(each.holds is None for each in board.night.figures)
        first = Drawn(scene, size, None)
        for step in range(len(replay.moments)):
            drawn = Drawn(scene, size, step)
            try:
                assert_title(drawn, replay, step)
                if size == ROOMY or not drawn.has_no_room_for_knowledge:
                    assert_knowledge(drawn, known, step, is_selection, may_cut=size == SMALL or is_selection)
                assert_marks(drawn, replay, step, is_whole=size == ROOMY and bool(drawn.orders_title))
                assert (drawn.figures, drawn.tables) == (first.figures, first.tables)
            except AssertionError as error:
                picture = "\n".join(plain(e) for e in scene.draw(RenderContext(*size, step=step)).lines)
                error.add_note(f"{name}, step {step}:\n{picture}")
                raise


@each_level
def test_the_figures_are_those_of_the_state_that_the_verdict_is_about(id):
    for name, board, replay in (each for each in boards(id) if each[1].is_run):
        end, failure, scene = replay.moments[-1], replay.trace.failure, cards_scene(board)
        for goal in (each for each in replay.setup.goals if each.id == failure.goal):
            items = replay.value(goal.each, end.names) if goal.each else [None]
            assert any(replay.value(goal.fails, end.names | {"it": each}) for each in items), name
        drawn = Drawn(scene, ROOMY, 0)
        words = set(" ".join((*drawn.figures, *drawn.tables)).replace(",", " ").split())
        cast = {each.name: each for each in scene.describe(None, 0).worlds[-1].cast}
        start = figures_at(replay, replay.moments[0])
        first = {who: texts_of(replay, figure and figure.notes, names) for who, figure, names in start}
        for who, figure, names in (each for each in figures_at(replay, end) if each[1]):
            sprites = [sprite for when, sprite in figure.sprites if replay.value(when, names)]
            assert cast[who].sprite == [*sprites, cast[who].sprite][0], (name, who)
            notes = texts_of(replay, figure.notes, names)
            assert set(cast[who].notes) <= set(notes), (name, who)
            changed = [each for each in notes if each not in first[who]]
            is_tabled = figure.role and "Outcome" in board.night.sections
            assert is_tabled or set(" ".join(changed).replace(",", " ").split()) <= words, (name, who)


# A card's `test` against its text and its code.

_ONLY_STOPS = r"(In round \d, i|I)f [^.]*\bstop|Burn it if .*"
_HAS_CONDITION = r"(?i)\b(if|unless|when|first time)\b"


def mistake_in(text, ran):
    """What is wrong with the mark of a line; "" if nothing is."""
    if re.fullmatch(_ONLY_STOPS, text) and ran.answer is None:
        return "has no test"
    if re.fullmatch(_ONLY_STOPS, text):
        return "" if ran.answer == ran.stops else "is not marked yes exactly if it stops"
    has_other_branch = re.search(_HAS_CONDITION, text) and re.search(r"[.;?] ", text)
    if ran.answer is False and ran.receivers and not has_other_branch:
        return "sends although it is marked no"
    return ""


@each_level
def test_each_yes_or_no_is_what_the_card_did(id):
    mistakes = {
        f"“{text}” {mistake}"
        for _, board, replay in boards(id)
        for moment in replay.moments
        for ran in moment.lines
        if (mistake := mistake_in(text := board.night.text(ran.line), ran))
    }
    assert not mistakes, "\n".join(sorted(mistakes))
