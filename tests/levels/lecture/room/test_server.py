"""The server, with scripted phones on 127.0.0.1."""

import asyncio
import json
import logging
import socket
from contextlib import AsyncExitStack, closing
from random import Random

import pytest
from websockets.exceptions import ConnectionClosed

from levels.lecture.room.lecture import restore, save
from levels.lecture.room.room import MAX_PLAYERS, Room
from tui.web.phones.address import LOOPBACK, Address, AddressError
from tui.web.phones.demo import Bot, open_socket, run_bots
from tui.web.phones.server import FULL, REPLACED, WRONG_CODE, RateLimit, Server, reserve_connections

pytestmark = pytest.mark.slow

ANY_PORT = Address(LOOPBACK, 0)


class Host(Server):
    """A server with an open poll, which can wait for changes as the projector does."""

    def __init__(self):
        self.changes = asyncio.Queue()
        super().__init__(Room(seed=1), ANY_PORT, lambda: self.changes.put_nowait(None))
        self.room.ask("Attack?", ["Yes", "No"])

    async def until(self, condition):
        while not condition():
            await self.changes.get()

    def phone(self, token=""):
        return Bot(self.address, self.room.code, token)


@pytest.fixture
async def host(monkeypatch, caplog):
    monkeypatch.setattr("tui.web.phones.server._NOTIFY_DELAY", 0)
    async with Host() as running:
        yield running
    errors = [each.getMessage() for each in caplog.get_records("call") if each.levelno >= logging.ERROR]
    assert set(errors) <= {"opening handshake failed"}


async def close_code(connection):
    try:
        while True:
            await connection.recv()
    except ConnectionClosed:
        return connection.close_code


async def get(host, path, *headers):
    """The status and headers of the response. PORT in a header stands for the server's port."""
    reader, writer = await asyncio.open_connection(LOOPBACK, host.address.port)
    with closing(writer):
        request = "\r\n".join([f"GET {path} HTTP/1.1", *headers, "", ""])
        writer.write(request.replace("PORT", str(host.address.port)).encode())
        head = (await reader.readuntil(b"\r\n\r\n")).decode()
    return int(head.split()[1]), head


async def test_only_the_page_is_served(host):
    for path, kind in {"/?from=qr": "html", "/phone.css": "css", "/phone.js": "javascript"}.items():
        status, head = await get(host, path, "Host: 127.0.0.1:PORT")
        assert status == 200
        assert f"Content-Type: text/{kind}" in head
        assert "default-src 'none'" in head
    assert (await get(host, "/../server.py", "Host: 127.0.0.1:PORT"))[0] == 404
    assert (await get(host, "/", "Host: other.example:PORT"))[0] == 403


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        (["Host: 127.0.0.1:PORT", "Origin: http://127.0.0.1:PORT"], 101),
        (["Host: localhost:PORT", "Origin: http://localhost:PORT"], 101),
        (["Host: 127.0.0.1:PORT", "Origin: http://other.example:PORT"], 403),
        (["Host: 127.0.0.1:PORT", "Origin: http://127.0.0.1"], 403),
        (["Host: 127.0.0.1:PORT", "Origin: null"], 403),
        (["Host: 127.0.0.1:PORT"], 403),
        (["Host: other.example:PORT", "Origin: http://other.example:PORT"], 403),
        (["Host: 127.0.0.1:PORT", "Host: other.example", "Origin: http://127.0.0.1:PORT"], 403),
        (["Origin: http://127.0.0.1:PORT"], 403),
    ],
)
async def test_host_and_origin_must_match(host, headers, status):
    upgrade = ["Connection: Upgrade", "Upgrade: websocket", "Sec-WebSocket-Version: 13"]
    assert (await get(host, "/ws", *headers, *upgrade, f"Sec-WebSocket-Key: {'A' * 22}=="))[0] == status


@pytest.mark.parametrize(
    ("message", "code"),
    [
        ("hello", 1007),
        ("[]", 1007),
        pytest.param("[" * 1020, 1007, id="nested"),
        (b"{}", 1007),
        ('{"step": true, "picks": [0]}', 1007),
        ('{"step": 1, "picks": [0], "token": "other"}', 1007),
        pytest.param('{"step": 1, "picks": [0]}' + " " * 1024, 1009, id="oversized"),
    ],
)
async def test_a_malformed_message_changes_nothing(host, message, code):
    async with host.phone() as phone:
        await phone.answer(Random(0), [1])
        await phone.socket.send(message)
        assert await close_code(phone.socket) == code
    async with host.phone(phone.token) as again:
        assert again.view == phone.view
        assert host.room.votes == (0, 1)


async def test_stale_and_invalid_answers_and_heartbeats_get_the_current_view(host):
    async with host.phone() as phone:
        view, revision, step = phone.view, host.room.revision, host.room.step
        invalid = [{"step": step, "picks": picks} for picks in ([], [2], [-1], [True], [[0]], [0, 0])]
        for message in [{}, {"step": step - 1, "picks": [0]}, *invalid]:
            await phone.send(message)
            assert await phone.receive() == view
        assert host.room.revision == revision


async def test_wrong_codes_do_not_lock_out_others_at_the_same_ip_address(host):
    revision = host.room.revision
    for code in ["", "ÄÖÜß", "\ud800", *map(str, range(25))]:
        async with open_socket(host.address) as connection:
            await connection.send(json.dumps({"code": code, "token": code}))
            assert await close_code(connection) == WRONG_CODE
    assert host.room.revision == revision
    async with host.phone():
        assert host.room.connected == 1


async def test_a_full_room_still_admits_its_own_players(host):
    tokens = [host.room.join(host.room.code) for _ in range(MAX_PLAYERS)]
    with pytest.raises(ConnectionClosed, match=str(FULL)):
        await host.phone().__aenter__()
    async with host.phone(tokens[0]) as phone:
        assert phone.token == tokens[0]


async def test_only_the_phone_that_sends_too_often_is_disconnected(host, monkeypatch):
    monkeypatch.setattr("tui.web.phones.server.monotonic", lambda: 0)
    async with host.phone() as fast, host.phone() as other:
        for _ in range(19):
            await fast.answer(Random(0), [1])
        await fast.send({"step": host.room.step, "picks": [0]})
        assert await close_code(fast.socket) == 1008
        await other.answer(Random(0), [1])
        assert host.room.votes == (0, 2)


async def test_control_frames_are_limited_too(host, monkeypatch):
    monkeypatch.setattr("tui.web.phones.server.monotonic", lambda: 0)
    async with host.phone() as phone:
        for _ in range(520):
            await phone.socket.pong(bytes(125))
        assert await close_code(phone.socket) == 1006


def test_the_rate_limit_refills_up_to_its_burst(monkeypatch):
    monkeypatch.setattr("tui.web.phones.server.monotonic", iter([0, 0, 1, 100, 100]).__next__)
    limit = RateLimit(20, per_second=5)
    assert [limit.allows(amount) for amount in (20, 5, 20, 1)] == [True, True, True, False]


async def test_a_connection_that_sends_no_code_times_out(host, monkeypatch):
    monkeypatch.setattr("tui.web.phones.server._TIMEOUT", 0)
    async with open_socket(host.address) as connection:
        assert await close_code(connection) == 1008


async def test_idle_connections_make_way_for_phones(host):
    host.capacity = 2
    async with host.phone() as first, open_socket(host.address) as idle, host.phone() as second:
        assert await close_code(idle) == 1006
        await first.answer(Random(0), [0])
        await second.answer(Random(0), [1])
        assert host.room.votes == (1, 1)


async def test_a_reload_replaces_the_old_connection_and_keeps_seat_and_countdown(host, monkeypatch):
    async with host.phone() as old:
        host.room.begin(3)
        monkeypatch.setattr("tui.web.phones.server.monotonic", lambda: 100)
        host.publish(40)
        await old.receive()
        await old.answer(Random(0))
        monkeypatch.setattr("tui.web.phones.server.monotonic", lambda: 115)
        async with host.phone(old.token) as new:
            assert await close_code(old.socket) == REPLACED
            assert (new.token, new.view, new.seconds) == (old.token, old.view, 25)
            host.publish()
            await new.receive()
            assert (new.seconds, host.connected, host.room.connected) == (None, 1, 1)
    await host.until(lambda: host.room.connected == host.connected == 0)


async def stall(host, phone, other):
    """Stop reading on `phone`, and publish until the server can no longer write to it."""
    connection = host._phones[phone.token]
    connection.transport.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4096)
    phone.socket.transport.pause_reading()
    host.room.ask("Attack? " * 2000, ["Yes", "No"])
    while not connection.paused and not connection.transport.is_closing():
        host.publish()
        await other.receive()
    return connection.transport


async def test_a_stalled_phone_delays_nobody_and_catches_up(host):
    async with host.phone() as asleep, host.phone() as awake:
        transport = await stall(host, asleep, awake)
        buffered = transport.get_write_buffer_size()
        for number in range(5):
            host.room.ask(f"Question {number}", ["Yes", "No"])
            host.publish()
            assert (await awake.receive())["step"] == host.room.step
        assert 0 < transport.get_write_buffer_size() <= buffered
        asleep.socket.transport.resume_reading()
        await asleep.until(lambda view: view == awake.view)


async def test_a_phone_that_stays_stalled_is_dropped(host, monkeypatch):
    async with host.phone() as asleep, host.phone() as awake:
        monkeypatch.setattr("tui.web.phones.server._TIMEOUT", 0)
        await stall(host, asleep, awake)
        await host.until(lambda: host.room.connected == 1)
        asleep.socket.transport.abort()
        await awake.answer(Random(0), [0])
        assert host.room.votes == (1, 0)


async def test_quitting_waits_for_neither_stalled_nor_idle_connections(monkeypatch):
    monkeypatch.setattr("tui.web.phones.server._TIMEOUT", 3600)
    monkeypatch.setattr("tui.web.phones.server._CLOSE_TIMEOUT", 0)
    async with Host() as host:
        reader, idle = await asyncio.open_connection(LOOPBACK, host.address.port)
        asleep, awake = [await host.phone().__aenter__() for _ in range(2)]
        await stall(host, asleep, awake)
    asleep.socket.transport.abort()
    with closing(idle):
        assert await reader.read() == b""
    assert await close_code(awake.socket) == 1001


async def test_a_port_in_use_is_reported(host):
    with pytest.raises(AddressError, match=f"Port {host.address.port} is in use.*--port"):
        await Server(Room(), host.address).__aenter__()


async def test_a_restart_keeps_the_port_code_seats_and_answers(tmp_path):
    async with AsyncExitStack() as stack:
        async with Host() as host:
            phones = [await stack.enter_async_context(host.phone()) for _ in range(7)]
            host.room.begin(3)
            host.room.advance()
            host.publish()
            for phone in phones:
                await phone.receive()
            await phones[0].answer(Random(0))
        save(host.room, tmp_path / "room.json")
        await stack.enter_async_context(Server(restore(tmp_path / "room.json"), host.address))
        for phone in reversed(phones):
            assert await close_code(phone.socket) == 1001
            again = await stack.enter_async_context(host.phone(phone.token))
            assert (again.token, again.view) == (phone.token, phone.view)


@pytest.fixture
def macos_file_limit():
    resource = pytest.importorskip("resource")
    before = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (256, before[1]))
    yield
    resource.setrlimit(resource.RLIMIT_NOFILE, before)


@pytest.mark.soak
@pytest.mark.usefixtures("macos_file_limit")
async def test_300_phones_at_one_ip_address_finish_a_game_despite_a_limit_of_256_files():
    async with asyncio.TaskGroup() as tasks, Host() as host:
        room = host.room
        room.lobby()
        tasks.create_task(run_bots(host.address, room.code, 299))
        async with host.phone():
            await host.until(lambda: room.connected == 300)
            room.begin(4)
            room.advance()
        await host.until(lambda: room.connected == 299)
        tasks.create_task(run_bots(host.address, room.code, 1))  # A latecomer replaces the one who left.
        while room.phase != "result":
            host.publish()
            await host.until(lambda: room.answered == 300)
            room.advance()
    assert (room.results[0].armies, room.results[0].fell_by_protocol) == (75, 0)


def test_a_low_hard_limit_leaves_files_for_saving(monkeypatch):
    monkeypatch.setattr(pytest.importorskip("resource"), "getrlimit", lambda _: (256, 256))
    assert reserve_connections() == 192
