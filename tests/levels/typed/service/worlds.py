"""Helpers that put a protocol in a weather of a service, and make moves by name."""

from engine.checker.world.transitions import World
from engine.judge.driver import Options, check
from engine.oracle.question import SearchLimits
from tests.engine.simulator.simulated import weathers_of
from tests.levels.typed.samples import page_for

PAGE = page_for("chronicle")
FAILS_IN = {each.fails: each.text for each in PAGE.file.protocol if each.fails}


def setup_in(weather, text, page=PAGE):
    """The setup and the orders."""
    weathers, orders = weathers_of(page, text)
    return weathers[[each.title for each in page.weathers].index(weather)][0], orders


def verdict_in(weather, text, page=PAGE):
    """The verdict on this weather alone."""
    setup, orders = setup_in(weather, text, page)
    return check([[setup]], orders, SearchLimits(), Options())[1]


def words(world, number):
    """A letter, request or timer, as in "PING S2", "request 47 S1" or "timer slow S1"."""
    _, receiver, (kind, values) = world.envelope(number)
    named = values[:1] if kind in ("request", "timer") else ()
    return " ".join(map(str, (kind, *named, world.machine.names[receiver])))


class Game:
    """A run in the `World`, in which all processes have started."""

    def __init__(self, weather, text, page=PAGE):
        self.world = World(*setup_in(weather, text, page))
        self.state = self.world.initial()
        self.do()

    def options(self, kind=""):
        """The moves of this kind, as in "deliver PING S2", "read S1", "retry 47 S1" or "kill S2"."""
        return [name for name in self._moves() if name.startswith(kind) and "crash" not in name]

    def do(self, *names):
        for name in names:
            self.state = self.world.after(self.state, self._moves()[name])
        while self.state.agenda:
            self.state = self.world.after(self.state, self.world.moves(self.state)[0])
        return self

    @property
    def timers(self):
        return [words(self.world, each).removeprefix("timer ") for each in self.state.timers]

    @property
    def road(self):
        return [words(self.world, each) for each in self.state.in_flight]

    def _moves(self):
        moves = self.world.moves(self.state)
        return {self._name(e) + ("" if e.crash is None else f", crash after {e.crash}"): e for e in moves}

    def _name(self, move):
        world, names = self.world, self.world.machine.names
        if move.kind == "heal":
            return "heal"
        if not (letters := world.messages_for(self.state, move)):
            return f"{move.kind} {names[move.subject]}"
        number = letters[move.subject]
        if move.kind != "request":
            return f"{move.kind} {words(world, number).removeprefix('timer ')}"
        _, server, (_, (ticket, value)) = world.envelope(number)
        if ticket in self.state.history.requests:
            return f"retry {ticket} {names[server]}"
        return f"{'read' if value is None else 'write'} {names[server]}"
