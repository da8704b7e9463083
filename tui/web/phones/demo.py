"""The scripted class of `host --demo`, and the demo as text."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from random import Random
from typing import TextIO

from levels.lecture.room.lecture import Lecture
from levels.lecture.room.room import Room
from levels.lecture.room.view import protocol_picks
from tui.view.pages.hall.projector import page_of, replay_of
from tui.web.phones.address import Address, AddressError
from tui.web.phones.bots import run_bots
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
