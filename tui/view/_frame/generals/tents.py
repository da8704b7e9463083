"""The frame of a run among tents. The player may choose a tent, and then writes or intercepts letters."""

from dataclasses import replace

from engine.actions import Say
from engine.orders import ORDERS
from levels.phrases import shown
from tui.view._frame.description import Button, Frame, Letter, World, waiting
from tui.view._frame.generals import army, dials, evidence, messages, orders, outcome, votes
from tui.view._frame.generals.scene import Film, FramedScene
from tui.view.boards.moves import tricks
from tui.view.boards.visibility import Visibility, VisibleMessage, full_visibility
from tui.view.panels.body import Row
from tui.view.panels.lines import Line, Place
from tui.view.panels.prose import Prose
from tui.view.scenes.ring.hand import EditableMessage
from tui.view.scenes.ring.scene import Ring


def build(ring: Ring, sight: Visibility) -> FramedScene:
    """With a forecast, the panels show the whole run as it would go if the player told no further lie."""
    if ring.seats:
        return _seats(ring, sight)
    is_over, current = sight.run.over, 0 if sight.run.over else max(1, sight.clock)
    shown_run, panes = sight, (evidence.votes(ring), evidence.outcome(ring))
    if sight.ahead.over and sight.viewers is None and sight.model.machine.id in army.PROTOCOLS:
        shown_run = replace(full_visibility(sight.scene, sight.ahead), seats=sight.seats)
        counted = votes.pane(shown_run, [p for p in shown_run.loyal if p])
        checks = Prose(
            tuple(Line(line, "gold") for each in ring.tents for line in each.cross_check.splitlines())
        )
        counted = counted._replace(parts=(*counted.parts, checks))
        panes = counted, outcome.pane(shown_run, "" if is_over else "As it stands:")
    sent = [each for each in shown_run.visible_messages if not {each.sender, each.receiver} <= {*sight.seats}]
    drafts, rows, texts = _drafts(ring, sight, [each for each in sent if each.round == current])
    written = {each.ends for each in drafts if each.ends}
    others = [each for each in sent if each.round != current or (each.sender, each.receiver) not in written]
    letters = messages.queue(shown_run, others, current, drafts)
    cast = army.of_tents(ring.tents, [sight.kind(p) == "traitor" for p in sight.processes], ring.army)
    cast = cast if is_over else army.before_battle(cast)
    frame = Frame(
        (World(army.with_seals(cast, sight.model.machine), letters, is_day=is_over),),
        orders.of_run(sight, current),
        letters,
        *panes,
        buttons=(Button.for_command("restart", "Change tent"),) if rows and _has_taken_a_tent(sight) else (),
        anchor=next((at for at, each in enumerate(letters) if each.tone == "lie"), 0),
    )

    def film(before: FramedScene) -> Film:
        done = (
            max((each.round for each in before.source.riders), default=0)
            if isinstance(before.source, Ring)
            else 0
        )
        new = (each for each in sent if each.round > done and (is_over or each.round < current))
        return army.film(frame, army.riders(shown_run, new), is_over)

    places = tuple(each.place for each in ring.letters)
    return FramedScene(
        frame,
        rows,
        first=next((each.at for each in drafts if each.route), None),
        blocks={each.at: places for each in drafts if each.at and not each.route},
        value_texts=texts,
        bag=_bag(sight),
        jumps={each.ends[1]: each.at for each in reversed(drafts) if each.ends and each.at},
        film=film,
    )


def _bag(sight: Visibility) -> dict[str, str]:
    """Today's sealed letter and an old one, if the player can choose between such letters."""
    panel = tricks.panel(sight)
    if panel is None:
        return {}
    today, *_, old = (row.sets for row in panel.body.choices().values())
    other = next(each for each in ORDERS if each != today)
    return {
        today: f"on top, from today: {shown(today)}, with Caesar's seal",
        old: f"under your socks, from last spring: {shown(other)}, with Caesar's seal",
    }


def _has_taken_a_tent(sight: Visibility) -> bool:
    return any(each.subject.kind == "seat" for each in sight.run.choices)


def _drafts(
    ring: Ring, sight: Visibility, sent: list[VisibleMessage]
) -> tuple[list[Letter], dict[Place, Row], dict[str, str]]:
    """The letters that the player can change, their rows, and the texts of their values for a menu."""
    if ring.menu:
        return _only_letter(list(ring.menu.choices().values()), sight, sent)
    letters, rows = [], {}
    if len(ring.letters) > len(ring.tents):
        letters.append(Letter("", "[all your letters]", tone="gold", at=(0, 0)))
        rows[0, 0] = Row((), state="open", why=f"A change here sets all {len(ring.letters)} of your letters.")
    for each in ring.letters:
        at = len(rows), 0
        letters.append(_draft(each, sight)._replace(at=at))
        rows[at] = replace(each.row, why=" ".join(filter(None, (each.tail, ring.tents[each.receiver].detail))))
    return letters, rows, {}


def _draft(message: EditableMessage, sight: Visibility) -> Letter:
    choice, machine = sight.scene.batch[message.place], sight.model.machine
    option, ends = choice.option(message.row.value), (choice.subject.process, message.receiver)
    route, text = messages.route(sight, *ends), message.value
    if choice.subject.kind == "replay":
        return Letter(f"you → {messages.name(sight, message.receiver)}", text, tone="gold", opens="text")
    if choice.subject.kind == "fate":
        tone = "plain" if option is choice.option(None) else "lie"
        return Letter(route, message.lead.partition(" ")[0], text, tone, opens="state", ends=ends)
    payload = option.action.payload if isinstance(option.action, Say) else None
    if payload is not None and (seals := machine.seals(payload)):
        text = f"{text} ({' '.join(map(sight.name, seals))})"
    elif sight.relays_orders and (about := choice.subject.path[1:]) not in ((), ends[:1]):
        text = f"{' '.join(sight.name(p) for p in reversed(about) if p != ends[0])} said {text}"
    elif machine.id not in army.PROTOCOLS:
        text = f"{message.mark.rpartition(' ')[2]} {text}".strip() if message.mark.islower() else text
    state = "a lie" if message.row.lie and not message.explained else "waits"
    return Letter(route, text, state, "gold", opens="text", ends=ends)


def _only_letter(
    alternatives: list[Row], sight: Visibility, sent: list[VisibleMessage]
) -> tuple[list[Letter], dict[Place, Row], dict[str, str]]:
    """A list of the letters that could go to one receiver becomes one letter with a menu."""
    subject, texts = (
        sight.scene.batch[0].subject,
        {e.sets: ": ".join(filter(None, e.cells)) for e in alternatives},
    )
    row = dials.one_dial(alternatives)
    row = replace(row, value=row.value or sight.drafted(0))
    if subject.kind != "word":  # Something other than a letter, such as a crash.
        return (
            [Letter("", f"[{texts.get(row.value, row.value)}]", tone="gold", at=(0, 0))],
            {(0, 0): row},
            texts,
        )
    ends = subject.process, subject.receiver
    drafted = next((each for each in sent if (each.sender, each.receiver) == ends), None)
    text = messages.content(sight, drafted) if drafted else shown(row.value)
    state = "old" if drafted and messages.is_old(drafted) else "waits"
    letter = Letter(messages.route(sight, *ends), text, state, "gold", (0, 0), "text", ends)
    why = f"You send: {texts.get(row.value, text)}" if sight.scene.drafts else ""
    return (
        [letter],
        {(0, 0): replace(row, cells=(letter.route,), why=why)},
        texts,
    )


def _seats(ring: Ring, sight: Visibility) -> FramedScene:
    seats, names = dict(ring.seats), [each.name for each in ring.tents]
    chosen = [p for p, row in seats.items() if row.chosen]
    cast = []
    for p in sight.processes:
        figure = army.general(names, p, "gold" if p in chosen else "loyal")
        figure = figure._replace(sprite="traitor") if p in chosen and p else figure
        cast.append(
            figure._replace(
                button=Button("traitor" if p in chosen else "be him", (p, 0)) if p in seats else None
            )
        )
    frame = Frame(
        (World(army.with_city(cast)),),
        orders.of_run(sight),
        (messages.heading("No letter has been sent yet."),),
        waiting("Votes", "None counted yet."),
        waiting("Outcome", "Not run yet."),
    )
    return FramedScene(
        frame, {(p, 0): replace(row, why="") for p, row in seats.items()}, jumps={p: (p, 0) for p in seats}
    )
