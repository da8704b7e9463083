"""Challenges for a friend: the letters of a general whom the player fooled, and the friend's reply."""

import os
from dataclasses import dataclass
from itertools import count
from secrets import randbelow
from typing import Any, Final, Literal

from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.epistemic.possible_traitors import (
    contradictions,
    duty,
    is_supported,
    max_traitors,
    received_orders,
)
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.grammar import join_names, upper
from levels.format.exam_file import today_day
from levels.format.friend_code import (
    NONCE_RANGE,
    FriendCodeError,
    Letters,
    OrdersCode,
    Reply,
    find_letters,
    fits,
    letters_text,
    paths,
)
from levels.format.io.errors import LevelErrors
from levels.format.level import Level
from levels.format.load import loads
from levels.game.session import LevelSession, Session
from levels.game.today import result_of
from levels.phrases import shown
from levels.store.home import Home
from levels.store.records import Truth

LETTERS_FILE: Final = "letters-for-a-friend"
ANSWER_FILE: Final = "answer-for-a-friend"
ORDERS_FILE: Final = "orders-for-a-friend"
PROTOCOL_FILE: Final = "protocol-for-a-friend"

Kind = Literal["letters", "answer", "result", "orders", "protocol"]


@dataclass(frozen=True, slots=True)
class FriendMessage:
    """A message to send to a friend.

    Attributes:
        kind: the letters of a fooled general, the answer to such letters, the result of a day, or a dare.
        line: the friend code or result, as one line.
        told: a one-sentence description.
    """

    kind: Kind
    line: str
    told: str

    @property
    def text(self) -> str:
        """The contents of the file to send."""
        how = "Open this file with: strategikon play FILE\nOr paste this line into the game:"
        return f"{self.told}\n{how}\n\n{self.line}\n"

    def save(self) -> str:
        """Write a new file in the current folder and return its name, or raise `OSError`. Never overwrites."""
        stem = {"letters": LETTERS_FILE, "orders": ORDERS_FILE, "protocol": PROTOCOL_FILE}.get(
            self.kind, ANSWER_FILE
        )
        for number in count(1):
            name = f"{stem}{'' if number == 1 else f'-{number}'}.txt"
            try:
                with open(name, "x", encoding="utf-8") as file:
                    file.write(self.text)
            except FileExistsError:
                continue
            return name
        raise AssertionError


def friend_message_kind(session: Session) -> Kind | None:
    """The kind of message that a won game can send to a friend, or None."""
    if not isinstance(session, LevelSession) or session.status != "won":
        return None
    if session.tables.task is not None and session.tables.task.kind == "inbox":
        return "answer"
    if today_day(session.level.id) is not None:
        return "result"
    return None if _winning_lie(session) is None else "letters"


def _winning_lie(session: LevelSession) -> Run[Any] | None:
    """The last run with which the player won a stage as a traitor, if it has a friend code."""
    runs = (session.run, *reversed(session.step.position.endings))
    for number, stage in reversed(list(enumerate(session.level.stages))):
        if stage.player.role == "traitor" and session.spent_by_stage[number] is not None:
            run = next((run for run in runs if run.model is session.playing_of(number).model), None)
            return run if run is not None and victim(run) is not None else None
    return None


def friend_message(session: Session, home: Home | None) -> FriendMessage | None:
    """The message that a game can send to a friend, or None.

    `home`, if given, stores what really happened, so that the reply can be checked.
    """
    kind = friend_message_kind(session)
    if kind is None:
        return None
    assert isinstance(session, LevelSession)
    if kind == "result":
        result = result_of(session.level, home or Home(os.devnull), session)
        assert result is not None
        return FriendMessage(kind, result.line, "")
    if kind == "answer":
        from levels.generals.inbox import Inbox

        model = session.playing.model
        assert isinstance(model, Inbox)
        reply = model.reply(session.run.now)
        assert reply is not None
        return FriendMessage(kind, reply.line, "A reply to your challenge, from a game of Strategikon.")
    run = _winning_lie(session)
    assert run is not None
    general = victim(run)
    assert general is not None
    letters = letters_of(run, general, randbelow(NONCE_RANGE))
    if home is not None:
        required = duty(run, general)
        home.sent.add(letters.line, Truth(session.title, run.now.traitors, required.order or "", required.why))
    text = f"This is all that the loyal L{general} was told. What would you do in his place, and who lied?"
    return FriendMessage(kind, letters.line, text)


def victim(run: Run[Any]) -> int | None:
    """The loyal lieutenant with the most contradictory letters; None if the run has no friend code.

    The lieutenant's decision is ignored. Otherwise the friend could infer that it was wrong.
    """
    model = run.model
    if not isinstance(model, Model) or not isinstance(model.machine, OralMessages) or not is_supported(model):
        return None
    machine, traitors = model.machine, run.now.traitors
    loyal = [p for p in range(1, machine.processes) if p not in traitors]
    same_default = len(set(machine.defaults)) == 1
    if not (run.over and loyal and traitors and same_default):
        return None
    if not fits(machine.processes, machine.rounds - 1, max_traitors(run)):
        return None
    return max(loyal, key=lambda p: (len(contradictions(received_orders(run, p))), -p))


def letters_of(run: Run[Any], general: int, number: int) -> Letters:
    machine = run.protocol.machine
    assert isinstance(machine, OralMessages)  # `victim` has checked that.
    received = received_orders(run, general)
    generals, depth = machine.processes, machine.rounds - 1
    order = tuple(received[path] for path in paths(generals, depth, general))
    return Letters(generals, depth, general, max_traitors(run), machine.defaults[general], order, number)


def open_sent(name: str, home: Home, limits: SearchLimits = DEFAULT_LIMITS) -> Level | tuple[str, ...] | None:
    """Open a friend code, given directly or in a file. `home` stores the games that were sent.

    Returns a level for a challenge, lines of text for a reply, or None if `name` is not a code. Raises
    `FriendCodeError` if it is damaged.
    """
    found = find_letters(name)
    if found is None:
        return None
    try:
        if isinstance(found, Reply):
            return describe_reply(found, home)
        if isinstance(found, OrdersCode):
            from levels.typed.protocol_code import puzzle_text

            return loads(puzzle_text(found, limits))
        return loads(letters_text(found))
    except LevelErrors as wrong:
        raise FriendCodeError(wrong.errors[0].message) from None


def describe_reply(reply: Reply, home: Home) -> tuple[str, ...]:
    """Describe a friend's answer, whether it was right, and whether they could have known.

    Raises:
        FriendCodeError: no run produces these letters.
    """
    from levels.generals.inbox import Inbox

    task = Inbox(reply.letters)
    if task.explained is None:
        raise FriendCodeError("this is an answer to letters that no game could have sent")
    name = task.name
    named = "nobody, since nobody can tell" if reply.named is None else name(reply.named)
    truth = home.sent.get(reply.letters.line)
    lines = [f"As {name(reply.letters.general)} your friend decided {shown(reply.decided)}, and named {named}."]
    if truth is None:
        lines.append("This game did not send these letters, so it does not know who lied.")
    else:
        who = join_names([name(p) for p in truth.traitors])
        lies = "was the traitor" if len(truth.traitors) == 1 else "were the traitors"
        caught = reply.named in truth.traitors
        lines[0] = f"{truth.title}. {lines[0]}"
        lines.append(f"{who} {lies}: {'he found one' if caught else 'you fooled him'}.")
        if not truth.order:
            lines.append(f"No decision was right: {truth.why}.")
        else:
            right = "right" if truth.order == reply.decided else "wrong"
            lines.append(f"{shown(reply.decided)} was {right}: {truth.why}.")
    lines += ["", "Could they have known?"]
    lines += (f"{each.asked} {upper(each.answer)}. {each.why}" for each in task.answers(reply))
    return tuple(lines)
