"""The players, armies and polls of a lecture hall. It has no sockets, screen or clock."""

import secrets
from collections.abc import Sequence
from dataclasses import dataclass, field
from math import ceil
from random import Random
from typing import Any, Final, Literal

from engine.model.orders import ORDERS
from levels.lecture.room.army import PHASES, Army, breakable_deals
from levels.lecture.room.view import Question, phone_view, questions
from levels.phrases import number_word

MAX_PLAYERS: Final = 400
CODE_LENGTH: Final = 8
_CODE_CHARACTERS: Final = "ACDEFGHJKLMNPQRTUVWXY3479"  # No look-alikes such as O and 0.
_NEXT: Final = {"order": "relay", "relay": "decide", "decide": "result", "poll": "closed"}


def new_code() -> str:
    return "".join(secrets.choice(_CODE_CHARACTERS) for _ in range(CODE_LENGTH))


class Refused(Exception):
    """A phone's request changed nothing. The text is for the student."""

    def __init__(self, reason: Literal["code", "full", "stale", "invalid"], text: str) -> None:
        super().__init__(text)
        self.reason = reason


@dataclass
class Player:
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
class Result:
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
        self.players: dict[str, Player] = {}
        self.armies: list[Army] = []
        self.results: list[Result] = []
        self.poll = Question("", ())
        self._random = Random(seed)

    # The phones.

    def join(self, code: str, token: str = "") -> str:
        """Connect a phone and return its token, or raise `Refused`. A known token gets its seat back."""
        if token not in self.players:
            if "".join(code.split()).upper() != self.code:
                raise Refused("code", "Wrong room code. Enter the code shown on the projector.")
            if len(self.players) >= MAX_PLAYERS:
                self._drop_absent_player()
            token = secrets.token_urlsafe(16)
            self.players[token] = Player()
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
        """Set a player's answer, one option index per question. Raises `Refused` if it is stale or invalid."""
        invalid = Refused("invalid", "That answer does not fit the question. Reload the page.")
        player = self.players.get(token)
        if player is None or type(step) is not int or not isinstance(picks, list):
            raise invalid
        if step != self.step:
            raise Refused("stale", "That question has closed.")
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
        raise Refused("full", "The room is full. Share a phone with a neighbour.")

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
        self.poll = Question(question, tuple(options))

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
            self.results.append(Result(self.size, self.signed, len(self.armies), fell, by_protocol))

    def _reset(self, phase: str) -> None:
        self.players = {token: Player(connections=old.connections) for token, old in self.players.items()}
        self.armies, self.poll = [], Question("", ())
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
