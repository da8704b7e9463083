"""The scripted class of `host --demo`, and the demo as text."""

import asyncio
import json
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from random import Random
from typing import Any, Self, TextIO

from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed, InvalidHandshake
from websockets.typing import Origin

from levels.lecture.room.lecture import Lecture
from levels.lecture.room.room import Room, protocol_picks
from tui.view.hall.projector import page_of, replay_of
from tui.web.phones.address import Address, AddressError
from tui.web.phones.server import Server

SEED = 1
PHONES = 132
_GUESSING = 0.15
"""The fraction of random answers, since a real class does not always follow the protocol."""
_TIMEOUT = 30


@asynccontextmanager
async def scripted_class(room: Room, address: Address, delay: float = 0.0) -> AsyncIterator[None]:
    """Phones that join and answer within `delay` seconds."""
    random = Random(SEED)

    def choose(token: str) -> list[int] | None:
        return None if random.random() < _GUESSING else protocol_picks(room, token)

    phones = asyncio.create_task(run_bots(address, room.code, PHONES, SEED, delay, choose))
    try:
        yield
    finally:
        phones.cancel()
        with suppress(asyncio.CancelledError):
            await phones


async def print_demo(lecture: Lecture, address: Address, out: TextIO) -> None:
    """Play every game as fast as the phones answer, and print what the projector would show."""
    room = lecture.room
    async with Server(room, address) as server, scripted_class(room, server.address):
        await _until(lambda: room.connected == PHONES)
        print(f"{PHONES} scripted phones have joined at {server.address.url} with code {room.code}.", file=out)
        while lecture.next_game or lecture.page != "summary":
            if lecture.playing:
                lecture.end_phase()
            else:
                lecture.forward()
            server.publish()
            await _until(lambda: not room.waiting)
            page = page_of(lecture)
            print("", *filter(None, (page.head, page.big, *page.lines, *page.table)), sep="\n", file=out)
            if lecture.page == "protocol":
                for board, caption in replay_of(lecture):
                    lines = (*(caption.text() if caption else ()), board.status)
                    title = f"Replay of {board.header.title}, {board.header.clock}"
                    print("", title, *filter(None, lines), sep="\n", file=out)


async def _until(ready: Callable[[], bool]) -> None:
    try:
        async with asyncio.timeout(_TIMEOUT):
            while not ready():
                await asyncio.sleep(0.01)
    except TimeoutError:
        raise AddressError(
            "the scripted phones did not respond: check that no firewall blocks 127.0.0.1"
        ) from None


# Scripted phones for the demo, the tests and the benchmark. They use the same socket as the phone page.


def open_socket(address: Address) -> connect:
    """Connect as the phone page does, ignoring any proxy set in the environment."""
    url = f"ws://{address.authority}/ws"
    return connect(url, origin=Origin(address.url), proxy=None, ping_interval=None, close_timeout=1)


class Bot:
    """A phone that is in the room inside an `async with` block. A refusal raises `ConnectionClosed`."""

    def __init__(self, address: Address, code: str, token: str = "") -> None:
        self._address, self._code = address, code
        self.token = token
        self.view: dict[str, Any] = {}
        self.seconds: float | None = None

    async def __aenter__(self) -> Self:
        self.socket = await open_socket(self._address)
        try:
            await self.send({"code": self._code, "token": self.token})
            await self.receive()
        except BaseException:
            await self.socket.close()
            raise
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.socket.close()

    async def send(self, message: object) -> None:
        await self.socket.send(json.dumps(message))

    async def receive(self) -> dict[str, Any]:
        """Wait for the next view."""
        message = json.loads(await self.socket.recv())
        view: dict[str, Any] = message["view"]
        self.token, self.view, self.seconds = message["token"], view, message["seconds"]
        return view

    async def until(self, wanted: Callable[[dict[str, Any]], object]) -> dict[str, Any]:
        """Wait until the view satisfies `wanted`."""
        while not wanted(self.view):
            await self.receive()
        return self.view

    async def answer(self, random: Random, picks: list[int] | None = None) -> None:
        """Answer with `picks`, or else at random, and wait for the server's reply."""
        picks = picks or [random.randrange(len(question["options"])) for question in self.view["questions"]]
        await self.send({"step": self.view["step"], "picks": picks})
        await self.receive()


async def run_bots(
    address: Address,
    code: str,
    count: int,
    seed: int = 0,
    delay: float = 0.0,
    choose: Callable[[str], list[int] | None] = lambda token: None,
) -> None:
    """Play with `count` phones until cancelled or the server stops.

    Each answers within `delay` seconds. `choose` gives the picks for a token, or None for random ones.
    """

    async def play(random: Random) -> None:
        with suppress(ConnectionClosed, ConnectionError, InvalidHandshake):
            await asyncio.sleep(random.uniform(0, delay))
            async with Bot(address, code) as bot:
                while True:
                    await bot.until(lambda view: view["questions"] and view["picks"] is None)
                    await asyncio.sleep(random.uniform(0, delay))
                    await bot.answer(random, choose(bot.token))

    async with asyncio.TaskGroup() as group:
        for number in range(count):
            group.create_task(play(Random(f"{seed}/{number}")))
