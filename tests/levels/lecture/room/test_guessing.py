"""A script guesses room codes from the same address as the class. The server's clock is simulated."""

import asyncio
from contextlib import AsyncExitStack
from pathlib import Path

import pytest
from websockets.exceptions import ConnectionClosed

from levels.lecture.room.room import _CODE_CHARACTERS, Room
from tui.web.phones.address import LOOPBACK, Address
from tui.web.phones.demo import Bot, open_socket
from tui.web.phones.server import CODE_CHECKS_PER_SECOND, MAX_CONNECTIONS, WRONG_CODE, Server


class Clock:
    """Time passes only while the server waits, so the script is infinitely fast."""

    def __init__(self):
        self.now, self.running, self.waiting = 0.0, asyncio.Event(), asyncio.Event()
        self.running.set()

    async def sleep(self, seconds):
        self.waiting.set()
        await self.running.wait()
        self.now += seconds


class CountingRoom(Room):
    checks = 0

    def join(self, code, token=""):
        self.checks += 1
        return super().join(code, token)


@pytest.fixture
def clock(monkeypatch):
    clock = Clock()
    monkeypatch.setattr("tui.web.phones.server.monotonic", lambda: clock.now)
    monkeypatch.setattr("tui.web.phones.server.sleep", clock.sleep)
    return clock


async def refused(address, code):
    with pytest.raises(ConnectionClosed, match=str(WRONG_CODE)):
        await Bot(address, code).__aenter__()


@pytest.mark.soak
async def test_300_students_get_in_while_a_script_is_held_to_the_limit(clock):
    room = CountingRoom()
    async with Server(room, Address(LOOPBACK, 0)) as server, AsyncExitStack() as phones:

        async def script():
            while room.connected < 300 or clock.now < 1:
                await refused(server.address, "00000000")

        async def student(number):
            for _ in range(2 * (number % 5 == 0)):
                await refused(server.address, room.code[:-1])
            await phones.enter_async_context(Bot(server.address, room.code))

        await asyncio.gather(*(script() for _ in range(100)), *map(student, range(300)))
        assert len(room.players) == 300
        assert room.checks == pytest.approx(CODE_CHECKS_PER_SECOND * (1 + clock.now))


async def test_only_joined_phones_skip_the_queue_and_hanging_up_checks_nothing(clock, monkeypatch):
    monkeypatch.setattr("tui.web.phones.server.CODE_CHECKS_PER_SECOND", 1)
    room = CountingRoom()
    async with Server(room, Address(LOOPBACK, 0)) as server:
        async with Bot(server.address, room.code) as joined:
            clock.running.clear()
        first = asyncio.create_task(refused(server.address, "00000000"))
        await clock.waiting.wait()
        async with open_socket(server.address) as impatient:
            await impatient.send(f'{{"code": "{room.code}", "token": ""}}')
        async with Bot(server.address, "", joined.token):
            assert (room.checks, clock.now) == (2, 0)
        clock.running.set()
        await first
        async with Bot(server.address, room.code):
            assert (room.checks, len(room.players), clock.now) == (4, 2, 2)


def test_the_documented_odds_and_wait_follow_from_the_limits():
    guesses = CODE_CHECKS_PER_SECOND * (1 + 90 * 60)
    odds = len(set(_CODE_CHARACTERS)) ** len(Room().code) // guesses
    text = (Path(__file__).parents[4] / "docs/reference/lectures.md").read_text(encoding="utf-8")
    assert f"1 in {odds // 1000},000" in text
    assert f"{MAX_CONNECTIONS // CODE_CHECKS_PER_SECOND} seconds" in text
