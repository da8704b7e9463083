"""`strategikon host` with its projector screen, and scripted phones in another process, on 127.0.0.1."""

import asyncio
import os
from collections.abc import Iterator
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from statistics import median
from tempfile import TemporaryDirectory
from time import perf_counter

from benchmarks.report import Figure
from benchmarks.terminal import Terminal
from levels.lecture.room.lecture import SHORTEST_PHASE_SECONDS, save
from levels.lecture.room.room import Room
from tui.web.phones.address import LOOPBACK, Address, listen
from tui.web.phones.demo import Bot
from tui.web.phones.server import reserve_connections

# Each of the three games is started by its key. Space then leaves the rules and ends the three phases.
KEYS = "3    4    s    "
LATENCY = "new phase on all 300 phones, slowest"


@dataclass
class Cost:
    """The milliseconds from each key to the last phone, and the host's CPU time (ms) and memory (MB)."""

    latencies: list[float] = field(default_factory=list)
    cpu: float = 0
    memory: float = 0


def figures() -> Iterator[Figure]:
    """Latency and memory with 300 phones, and the growth of CPU time from 30 phones."""
    try:
        small, medium, large = (_measure(count) for count in (30, 165, 300))
    except (ImportError, OSError) as error:
        yield Figure(LATENCY, None, 500, "ms", repr(error)[:90])
        return
    note = f"median {median(large.latencies):.0f} ms; 30 phones: {max(small.latencies):.0f} ms"
    yield Figure(LATENCY, max(large.latencies), 500, "ms", note)
    note = f"30, 165 phones: {small.memory:.0f}, {medium.memory:.0f} MB"
    yield Figure("memory of the host, 300 phones", large.memory, 100, "MB", note)
    note = f"30, 165, 300 phones: {small.cpu:.0f}, {medium.cpu:.0f}, {large.cpu:.0f} ms"
    yield Figure("CPU time of the host, 300 phones against 30", large.cpu / small.cpu, 10, "times", note)


def _measure(count: int) -> Cost:
    reserve_connections()
    with listen(Address(LOOPBACK, 0)) as free:
        address = Address(*free.getsockname())
    command = ["-m", "strategikon", "host", "--address", address.host, "--port", str(address.port)]
    with TemporaryDirectory() as home:
        room = Room()
        save(room, Path(home) / "room.json")
        with Terminal(command, home, size=(120, 36)) as host:
            host.shows("quit")
            host.rest()
            phones = [Bot(address, room.code) for _ in range(count)]
            return asyncio.run(asyncio.wait_for(_play(host, phones), 60))


async def _play(host: Terminal, phones: list[Bot]) -> Cost:
    # The host blocks unless its output is read.
    asyncio.get_running_loop().add_reader(host, host.rest, 0)
    cost, random, startup = Cost(), Random(0), host.cpu()
    async with AsyncExitStack() as stack:
        await asyncio.gather(*map(stack.enter_async_context, phones))
        for key in KEYS:
            # The host ignores a quick second press.
            await asyncio.sleep(SHORTEST_PHASE_SECONDS)
            step, pressed = phones[0].view["step"], perf_counter()
            os.write(host.fileno(), key.encode())
            for phone in phones:
                await phone.until(lambda view, step=step: view["step"] > step)
            cost.latencies.append((perf_counter() - pressed) * 1000)
            # One phone stays silent, so that the phase lasts until the next key.
            await asyncio.gather(*(phone.answer(random) for phone in phones[1:] if phone.view["questions"]))
            cost.memory = max(cost.memory, host.memory())
        cost.cpu = host.cpu() - startup
    return cost
