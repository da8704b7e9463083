"""The players, armies and polls of a lecture hall. It has no sockets, screen or clock."""

import secrets
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from math import ceil
from random import Random
from typing import Any, Final, Literal, NamedTuple

from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.util.grammar import number_word, upper
from levels.lecture.room.army import BOTH, COMMANDER, PHASES, SILENCE, Army, breakable_deals

MAX_PLAYERS: Final = 400
CODE_LENGTH: Final = 8
_CODE_CHARACTERS: Final = "ACDEFGHJKLMNPQRTUVWXY3479"  # No look-alikes such as O and 0.
_NEXT: Final = {"order": "relay", "relay": "decide", "decide": "result", "poll": "closed"}


def new_code() -> str:
    return "".join(secrets.choice(_CODE_CHARACTERS) for _ in range(CODE_LENGTH))


class RequestRefused(Exception):
    """A phone's request changed nothing. The text is for the student."""

    def __init__(self, reason: Literal["code", "full", "stale", "invalid"], text: str) -> None:
        super().__init__(text)
        self.reason = reason


@dataclass
class Participant:
    """A phone, and its part in the current game or poll.

    Attributes:
        place: the index of the army, and the seat in it; None for a spectator.
        dealt: whether they have joined this game. Nobody gets a second seat, having seen the first one's card.
        answers: their picks in each phase.
        connections: how many of their tabs are connected.
    """

    place: tuple[int, int] | None = None
    dealt: bool = False
    answers: dict[str, list[int]] = field(default_factory=dict)
    connections: int = 0


@dataclass(frozen=True)
class RoomResult:
    """The result of one game across all armies."""

    size: int
    signed: bool
    armies: int
    fell_apart: int
    fell_by_protocol: int

    @property
    def title(self) -> str:
        return f"Armies of {number_word(self.size)}{', signed' if self.signed else ''}"

    @property
    def headline(self) -> str:
        return self._summary(self.fell_apart)

    @property
    def protocol_headline(self) -> str:
        """The result of the same messages if the loyal generals follow the protocol."""
        return self._summary(self.fell_by_protocol)

    def _summary(self, fell: int) -> str:
        if not self.armies:
            return "Nobody played"
        if 0 < fell < self.armies:
            return f"{fell} of {self.armies} armies fell apart"
        subject = {1: "The army", 2: "Both armies"}.get(self.armies, f"All {self.armies} armies")
        return f"{subject} {'fell apart' if fell else 'held'}"


class Room:
    """A lecture hall. Players are known by a random token, and `seed` only deals the roles.

    Attributes:
        phase: "lobby"; in a game "rules", "order", "relay", "decide", "result"; in a poll "poll", "closed".
        step: counts the phases, so that a late answer is not taken for the next question's.
        revision: counts all changes.
    """

    def __init__(self, seed: int | None = None) -> None:
        self.code = new_code()
        self.phase = "lobby"
        self.step = self.revision = 0
        self.size, self.signed = 3, False
        self.players: dict[str, Participant] = {}
        self.armies: list[Army] = []
        self.results: list[RoomResult] = []
        self.poll = PollQuestion("", ())
        self._random = Random(seed)

    # The phones.

    def join(self, code: str, token: str = "") -> str:
        """Connect a phone and return its token, or raise `RequestRefused`. A known token gets its seat back."""
        if token not in self.players:
            if "".join(code.split()).upper() != self.code:
                raise RequestRefused("code", "Wrong room code. Enter the code shown on the projector.")
            if len(self.players) >= MAX_PLAYERS:
                self._drop_absent_player()
            token = secrets.token_urlsafe(16)
            self.players[token] = Participant()
        player = self.players[token]
        player.connections += 1
        if self.phase in PHASES and not player.dealt:
            player.place, player.dealt = self._late_place(), True
        self.revision += 1
        return token

    def leave(self, token: str) -> None:
        """Disconnect one of a player's tabs. Their answers still count."""
        if (player := self.players.get(token)) and player.connections:
            player.connections -= 1
            self.revision += 1

    def answer(self, token: str, step: object, picks: object) -> None:
        """Set a player's option for each question. Raises `RequestRefused` if that is stale or invalid."""
        invalid = RequestRefused("invalid", "That answer does not fit the question. Reload the page.")
        player = self.players.get(token)
        if player is None or type(step) is not int or not isinstance(picks, list):
            raise invalid
        if step != self.step:
            raise RequestRefused("stale", "That question has closed.")
        counts = [len(question.options) for question in questions(self, player, self.phase)]
        if not counts or len(picks) != len(counts):
            raise invalid
        if any(type(pick) is not int or not 0 <= pick < n for pick, n in zip(picks, counts, strict=True)):
            raise invalid
        player.answers[self.phase] = list(picks)
        self.revision += 1

    def view(self, token: str) -> dict[str, Any]:
        """Everything that this phone is sent."""
        return phone_view(self, self.players[token])

    def _drop_absent_player(self) -> None:
        for token, player in self.players.items():
            if not (player.connections or player.place or player.answers):
                del self.players[token]
                return
        raise RequestRefused("full", "The room is full. Share a phone with a neighbour.")

    def _late_place(self) -> tuple[int, int] | None:
        """An empty seat; else a new army in the first phase, and later the seat of someone who never played."""
        taken = {player.place for player in self.players.values()}
        for index in range(len(self.armies)):
            for seat in range(self.size):
                if (index, seat) not in taken:
                    return index, seat
        if self.phase == "order":
            return self._add_army()[0]
        for player in self.players.values():
            if player.place and not player.connections and not player.answers:
                place, player.place = player.place, None
                return place
        return None

    def _add_army(self) -> list[tuple[int, int]]:
        """Add an army, and return its places in random order. The first can be broken, if any army can."""
        index, random = len(self.armies), self._random
        traitor, order = random.randrange(self.size), random.choice(ORDERS)
        if not self.armies and (deals := breakable_deals(self.size, self.signed)):
            traitor, order = random.choice(deals)
        self.armies.append(Army(index + 1, self.size, self.signed, traitor, order))
        return [(index, seat) for seat in random.sample(range(self.size), self.size)]

    # The lecturer.

    def explain(self, size: int, signed: bool = False) -> None:
        """Show the rules of a game. Seats are not dealt until it begins."""
        self._reset("rules")
        self.size, self.signed = size, signed

    def begin(self, size: int, signed: bool = False) -> None:
        """Start a game. Players who joined in a row probably sit together, so they get different armies."""
        self._reset("order")
        self.size, self.signed = size, signed
        present = [player for player in self.players.values() if player.connections]
        places = [self._add_army() for _ in range(ceil(len(present) / size))]
        self._random.shuffle(places)  # Otherwise the first to join would know that their army is the first.
        for number, player in enumerate(present):
            player.place, player.dealt = places[number % len(places)].pop(), True

    def ask(self, question: str, options: Sequence[str]) -> None:
        self._reset("poll")
        self.poll = PollQuestion(question, tuple(options))

    def lobby(self) -> None:
        """Leave the current game or poll."""
        self._reset("lobby")

    def advance(self) -> None:
        """End the phase, if it takes answers."""
        if self.phase not in _NEXT:
            return
        answers: list[dict[int, list[int]]] = [{} for _ in self.armies]
        for player in self.players.values():
            if player.place and self.phase in player.answers:
                index, seat = player.place
                answers[index][seat] = player.answers[self.phase]
        for army, picks in zip(self.armies, answers, strict=True):
            army.close(self.phase, picks)
        self._enter(_NEXT[self.phase])
        if self.phase == "result":
            fell = sum(army.fell_apart for army in self.armies)
            by_protocol = sum(army.fell_by_protocol for army in self.armies)
            self.results.append(RoomResult(self.size, self.signed, len(self.armies), fell, by_protocol))

    def _reset(self, phase: str) -> None:
        self.players = {token: Participant(connections=old.connections) for token, old in self.players.items()}
        self.armies, self.poll = [], PollQuestion("", ())
        self._enter(phase)

    def _enter(self, phase: str) -> None:
        self.phase = phase
        self.step += 1
        self.revision += 1

    # The projector.

    @property
    def connected(self) -> int:
        return sum(player.connections > 0 for player in self.players.values())

    @property
    def answered(self) -> int:
        """How many players have answered in this phase, connected or not."""
        return sum(self.phase in player.answers for player in self.players.values())

    @property
    def waiting(self) -> int:
        """How many connected players have yet to answer."""
        if self.phase not in _NEXT:
            return 0
        return sum(p.connections > 0 and self.phase not in p.answers for p in self.players.values())

    @property
    def votes(self) -> tuple[int, ...]:
        cast = [player.answers.get("poll") for player in self.players.values()]
        return tuple(cast.count([option]) for option in range(len(self.poll.options)))

    def example(self) -> Army | None:
        """The army to replay after a game: ideally one that followed the protocol and was beaten by a lie."""

        def interest(army: Army) -> tuple[bool, bool, int]:
            followed = army.run.now.decisions == army.by_protocol().decisions
            return army.fell_by_protocol, followed, army.run.spent().get("lies", 0)

        return max(self.armies, key=interest, default=None) if self.phase == "result" else None


# What one phone is sent: texts, a secret card and questions.
#
# Until the result, only the card depends on the role and the messages. So a neighbour sees the same screen for
# a traitor and a loyal general.


class PollQuestion(NamedTuple):
    text: str
    options: tuple[str, ...]


_BUTTONS: Final = {ATTACK: "Attack", RETREAT: "Retreat", BOTH: "Both", SILENCE: "Nothing"}
_WORDS: Final = {ATTACK: "ATTACK", RETREAT: "RETREAT", BOTH: "both orders", SILENCE: "nothing"}
_TITLES: Final = {"order": "The order", "relay": "Passing it on", "decide": "The decision"}
_DECISION: Final = PollQuestion("What do you do at dawn?", tuple(_BUTTONS[order] for order in ORDERS))
_ARMY_GUESS: Final = PollQuestion("Will your army hold?", ("It will hold", "It will fall apart"))
_HALL_GUESS: Final = PollQuestion(
    "How many of the armies will fall apart?", ("None", "Up to half", "More than half")
)


def questions(room: "Room", player: "Participant", phase: str) -> list[PollQuestion]:
    """What a player is asked in a phase. Those with nothing to send or decide make a prediction."""
    if phase not in PHASES:
        return [room.poll] if phase == "poll" else []
    if player.place is None:
        return [_HALL_GUESS]
    army, seat = room.armies[player.place[0]], player.place[1]
    if phase == "decide":
        return [_HALL_GUESS if seat == COMMANDER else _DECISION]
    options = tuple(_BUTTONS[label] for label in army.messages)
    sends = [PollQuestion(f"What do you tell {_name(to)}?", options) for to in army.receivers(seat, phase)]
    return sends or [_ARMY_GUESS]


def phone_view(room: "Room", player: "Participant") -> dict[str, Any]:
    """A player's screen, as JSON data."""
    title, texts, secret = _content(room, player)
    picks = player.answers.get(room.phase)
    return {
        "step": room.step,
        "phase": room.phase,
        "title": title,
        "texts": texts,
        "secret": secret,
        "questions": [
            {"text": q.text, "options": list(q.options)} for q in questions(room, player, room.phase)
        ],
        "picks": None if picks is None else list(picks),
    }


def protocol_picks(room: "Room", token: str) -> list[int]:
    """The computer's answer in a player's place: it follows the protocol, or lies as the traitor."""
    player = room.players[token]
    asked = questions(room, player, room.phase)
    if player.place:
        army, seat = room.armies[player.place[0]], player.place[1]
        if asked == [_DECISION]:
            return [ORDERS.index(army.by_protocol().decisions[seat])]
        if receivers := army.receivers(seat, room.phase):
            return [army.messages.index(army.default_message(seat, to)) for to in receivers]
    return [0] * len(asked)


def _content(room: "Room", player: "Participant") -> tuple[str, list[str], list[str]]:
    """The title, the texts and the secret card."""
    phase = room.phase
    if phase == "lobby":
        return "You are in", ["Keep this page open and look at the projector."], []
    if phase == "rules":
        return "The rules", list(rules(room.size, room.signed)), []
    if phase == "poll":
        return "Vote", [], []
    if phase == "closed":
        vote = [f"You voted: {room.poll.options[pick]}" for pick in player.answers.get("poll", [])]
        return "Voting has closed", [*vote, "Look at the projector."], []
    if player.place is None:
        if phase == "result":
            return room.results[-1].headline, [*_guesses(room, player), "You get a seat in the next game."], []
        waiting = "This game is under way. You get a seat in the next one."
        return _TITLES[phase], [waiting, GOAL, "Only your last prediction counts."], []
    army, seat = room.armies[player.place[0]], player.place[1]
    if phase != "result":
        return _TITLES[phase], list(_instructions(army, seat, phase)), list(_card(army, seat, phase))
    outcome = "falls apart" if army.fell_by_protocol else "holds"
    texts = [
        f"You were {_name(seat)} in army {army.number}.",
        f"If its loyal generals follow the protocol on the same messages, it {outcome}.",
        *_guesses(room, player),
    ]
    return f"Your army {'fell apart' if army.fell_apart else 'held'}", texts, list(_final_card(army, seat))


def _name(seat: int) -> str:
    return "the commander" if seat == COMMANDER else f"Lieutenant {seat}"


def _instructions(army: Army, seat: int, phase: str) -> Iterator[str]:
    yield f"You are {_name(seat)} in an army of {number_word(army.size)}. One of you is a traitor."
    if army.receivers(seat, phase):
        yield "Read your card. Only a traitor's choice is sent; loyal generals tap to hide their role."
        if army.signed:
            yield "Signed orders cannot be forged."
    elif phase != "decide" or seat == COMMANDER:
        yield GOAL
    else:
        yield protocol_rule(army.signed)
        yield "Read your card. A traitor's decision does not count."


def _card(army: Army, seat: int, phase: str) -> Iterator[str]:
    """The general's role, and the messages received before this phase."""
    traitor = seat == army.traitor
    yield "You are the traitor." if traitor else "You are loyal."
    if seat != COMMANDER:
        senders = {"order": [], "relay": [COMMANDER], "decide": [COMMANDER, *army.receivers(seat, "relay")]}
        for sender in senders[phase]:
            yield f"{upper(_name(sender))} sent {_WORDS[army.message(sender, seat)]}."
    elif not traitor:
        yield f"Your order is {_WORDS[army.order]}."
    if receivers := army.receivers(seat, phase):
        if not traitor:
            sent = _WORDS[army.message(seat, receivers[0])]
            yield f"You send {sent}, whatever you tap. Tapping hides your role."
        elif seat == COMMANDER:
            yield "Send what you like. You win if the lieutenants decide differently."
        else:
            yield "Send what you like. You win if a loyal lieutenant disobeys the commander."
            if army.signed:
                yield "An order that the commander did not sign will not get through."
    elif traitor and phase == "decide":
        yield "Your part is done. Answer to hide your role."


def _final_card(army: Army, seat: int) -> Iterator[str]:
    def who(general: int) -> str:
        return "You" if general == seat else upper(_name(general))

    yield f"{who(army.traitor)} {'were' if seat == army.traitor else 'was'} the traitor."
    if army.traitor != COMMANDER:
        yield f"{who(COMMANDER)} ordered {_WORDS[army.order]}."
    expected = army.by_protocol().decisions
    for general in army.loyal_lieutenants:
        decision = army.run.now.decisions[general]
        note = "" if decision == expected[general] else ", against the protocol"
        yield f"{who(general)} {'attacked' if decision == ATTACK else 'retreated'}{note}."


def _guesses(room: "Room", player: "Participant") -> Iterator[str]:
    """Whether the player's latest predictions came true."""
    guesses = {questions(room, player, p)[0]: player.answers[p][0] for p in PHASES if p in player.answers}
    result = room.results[-1]
    truths = [(_HALL_GUESS, "the hall", (result.fell_apart > 0) + (2 * result.fell_apart > result.armies))]
    if player.place:
        truths.insert(0, (_ARMY_GUESS, "your army", room.armies[player.place[0]].fell_apart))
    for question, subject, truth in truths:
        if question in guesses:
            yield f"Your prediction for {subject} was {'right' if guesses[question] == truth else 'wrong'}."


# The rules of a game, in the same words on the projector and on the phones.

GOAL: Final = "An army holds if its loyal lieutenants agree, and obey a loyal commander."


def protocol_rule(signed: bool) -> str:
    """How the protocol tells a loyal lieutenant to decide."""
    if signed:
        return "The protocol: if you receive only one of the two orders, follow it. Otherwise retreat."
    return "The protocol: follow the majority of your messages. A missing message or a tie counts as retreat."


def rules(size: int, signed: bool) -> tuple[str, ...]:
    """The paragraphs that explain a game before its timer starts."""
    if signed:
        orders = "The commander signs ATTACK or RETREAT, which nobody can forge. The lieutenants pass it on"
    else:
        orders = "The commander orders ATTACK or RETREAT. The lieutenants tell each other what they got"
    return (
        f"Each army has a commander and {number_word(size - 1)} lieutenants. "
        "One of these generals is a traitor.",
        f"{orders}, then decide.",
        f"{GOAL} The traitor tries to break it.",
        protocol_rule(signed),
        "Everyone taps, to hide their role. But only the traitor chooses what to send, "
        "and only loyal lieutenants' decisions count.",
    )
