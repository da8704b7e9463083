"""The projector's text for each page of a lecture. Roles and messages stay hidden until the result."""

from math import ceil

from engine.model.orders import ATTACK
from levels.lecture.room.army import PHASES, Army
from levels.lecture.room.lecture import GAMES, Lecture
from levels.lecture.room.room import RoomResult, rules
from tui.view.hall.pages import HallSlide
from tui.view.reports.playback import Slide, slides_of

_PHASE_TEXTS = {
    "order": ("The order", "Each commander sends an order. Every army has one traitor."),
    "relay": ("Pass it on", "The lieutenants tell each other what the commander said."),
    "decide": ("Decide", "Loyal lieutenants must agree, and must obey a loyal commander."),
}
_THEOREMS = {
    (3, False): "With three generals, no protocol always survives one traitor.",
    (4, False): "With four generals, the protocol always survives one traitor.",
    (3, True): "With signed messages, even three generals survive one traitor.",
}
_LUCKY = "You were lucky. The replay shows how a traitor wins."


def _was_lucky(result: RoomResult) -> bool:
    """Whether the protocol could have been beaten, but no traitor did it."""
    return (result.size, result.signed) == (3, False) and not result.fell_by_protocol


def page_of(lecture: Lecture) -> HallSlide:
    """The text of any page but the lobby."""
    room = lecture.room
    game = GAMES[room.size, room.signed].capitalize()
    if lecture.page == "rules":
        return HallSlide("text", f"{game}: the rules", lines=rules(room.size, room.signed))
    if lecture.playing:
        name, text = _PHASE_TEXTS[room.phase]
        head = f"{game}: step {PHASES.index(room.phase) + 1} of {len(PHASES)}"
        count = f"{room.answered} of {room.answered + room.waiting} have answered."
        return HallSlide("text", head, name, lines=(text, count))
    result = room.results[-1]
    if lecture.page == "hall":
        lines = ("This is what you did. It is an experiment, not the theorem.",)
        return HallSlide(
            "text", f"{game}: this hall", result.headline, lines=lines, right=not result.fell_apart
        )
    if lecture.page == "protocol":
        note = _LUCKY if _was_lucky(result) else "Only this is the theorem."
        return HallSlide(
            "text",
            "The same messages, if every loyal general follows the protocol",
            result.protocol_headline,
            lines=(note, _THEOREMS[room.size, room.signed]),
            right=not result.fell_by_protocol,
        )
    latest = {GAMES[each.size, each.signed].capitalize(): each for each in room.results}
    rows = [("Fell apart", "in this hall", "by the protocol")] + [
        (name, f"{each.fell_apart} of {each.armies}", f"{each.fell_by_protocol} of {each.armies}")
        for name, each in latest.items()
    ]
    table = tuple(f"{name:<15}{hall:>16}{protocol:>19}" for name, hall, protocol in rows)
    notes = tuple("Three generals held only by luck." for each in latest.values() if _was_lucky(each))
    if lecture.next_game is None:
        return HallSlide("end", big="Results", lines=notes, table=table)
    return HallSlide("text", "Next", GAMES[lecture.next_game].capitalize(), lines=notes, table=table)


def timer_of(lecture: Lecture) -> str:
    return f"0:{ceil(lecture.seconds_left):02}" if lecture.playing else ""


def answered_fractions(lecture: Lecture) -> list[float | None]:
    """For each army, the fraction of its players who have answered, or None if it failed to agree."""
    room = lecture.room
    if lecture.playing:
        answered: list[list[bool]] = [[] for _ in room.armies]
        for player in room.players.values():
            if player.place and (player.connections or room.phase in player.answers):
                answered[player.place[0]].append(room.phase in player.answers)
        return [sum(seats) / max(1, len(seats)) for seats in answered]
    if lecture.page == "summary":
        return []
    fallen = (army.fell_apart if lecture.page == "hall" else army.fell_by_protocol for army in room.armies)
    return [None if fell else 1.0 for fell in fallen]


def replay_of(lecture: Lecture) -> list[Slide]:
    """Replay the most instructive army round by round. If the class was lucky, show a losing run instead."""
    army = lecture.room.example()
    if army and _was_lucky(lecture.room.results[-1]):
        army = Army(0, size=3, signed=False, traitor=2, order=ATTACK)
        for phase in PHASES:
            army.close(phase, {})
        return slides_of(army.run, "What could have happened")
    if army and army.fell_by_protocol and not army.fell_apart:
        return slides_of(army.protocol_run, f"Army {army.number}, by the protocol")
    return slides_of(army.run, f"Army {army.number}") if army else []
