"""Connects phones to a room over WebSockets. The lecturer's controls are not on the network.

A phone first sends `{"code", "token"}`, then answers `{"step", "picks"}` or heartbeats `{}`. The server sends
`{"token", "view", "seconds"}` in reply, and whenever a phase begins.
"""

import asyncio
import json
import logging
import sys
from asyncio import sleep
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from http import HTTPStatus
from pathlib import Path
from time import monotonic
from typing import Any, Final, Self, cast

from websockets.asyncio.server import ServerConnection, serve
from websockets.datastructures import Headers
from websockets.exceptions import ConnectionClosed
from websockets.frames import CloseCode
from websockets.http11 import Request, Response
from websockets.protocol import State

from levels.lecture.room.room import RequestRefused, Room
from tui.web.phones.address import Address, listen

WRONG_CODE: Final = 4001
FULL: Final = 4002
REPLACED: Final = 4003

_TIMEOUT = 10.0
"""Seconds that a phone has for its handshake, its first message, a ping or a blocked write."""
_CLOSE_TIMEOUT = 1.0
_NOTIFY_DELAY = 0.1

# Without a handler, every failed handshake would print a traceback on the projector.
_LOG: Final = logging.getLogger(__name__)
_LOG.addHandler(logging.NullHandler())


class _Disconnect(Exception):
    """Ends a connection. The arguments are the close code and the reason."""


class _Phone(ServerConnection):
    """One connection, with its own limits."""

    def __init__(self, *arguments: Any, on_connect: Callable[[_Phone], None], **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.token = ""
        self.outdated = asyncio.Event()
        self._on_connect = on_connect
        self._message_limit = RateLimit(20, per_second=5)
        self._byte_limit = RateLimit(65_536, per_second=8192)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        super().connection_made(transport)
        self._on_connect(self)

    def data_received(self, data: bytes) -> None:
        # Headers and pings are not messages, so they need a limit of their own.
        if self._byte_limit.allows(len(data)):
            super().data_received(data)
        else:
            self.transport.abort()

    async def read(self, *shapes: dict[str, type]) -> dict[str, Any]:
        """The next message, which must have the keys and types of one of `shapes`."""
        text = await self.recv()
        if not self._message_limit.allows():
            raise _Disconnect(CloseCode.POLICY_VIOLATION, "too many messages")
        with suppress(ValueError, RecursionError):
            message = json.loads(text) if isinstance(text, str) else None
            if isinstance(message, dict) and {key: type(value) for key, value in message.items()} in shapes:
                return message
        raise _Disconnect(CloseCode.INVALID_DATA, "malformed message")

    async def disconnect(self, code: int, reason: str = "") -> None:
        """Close the connection, by force if the phone does not respond."""
        with suppress(TimeoutError):
            async with asyncio.timeout(_CLOSE_TIMEOUT):
                await self.close(code, reason)
        self.transport.abort()


class Server:
    """Serves a room inside an `async with` block. Entering it may raise `AddressError`.

    Once started, `address` has the actual port. `capacity` is the number of connections that the open-file
    limit allows.
    """

    def __init__(self, room: Room, address: Address, on_change: Callable[[], object] = lambda: None) -> None:
        self.room = room
        self.address = address
        self.capacity = 0
        self._on_change = on_change
        self._connections: dict[_Phone, None] = {}
        self._phones: dict[str, _Phone] = {}
        self._deadline: float | None = None
        self._notification: asyncio.TimerHandle | None = None
        self._stopping = False
        self._code_queue = asyncio.Lock()
        self._code_limit = RateLimit(CODE_CHECKS_PER_SECOND, per_second=CODE_CHECKS_PER_SECOND)

    async def __aenter__(self) -> Self:
        self.capacity = reserve_connections()
        listener = listen(self.address)
        self.address = replace(self.address, port=listener.getsockname()[1])
        self._server = await serve(
            lambda connection: self._handle(cast(_Phone, connection)),
            sock=listener,
            backlog=512,
            create_connection=cast(type[_Phone], partial(_Phone, on_connect=self._track)),
            process_request=lambda _, request: respond(self.address, request),
            max_size=1024,
            compression=None,
            open_timeout=_TIMEOUT,
            ping_interval=_TIMEOUT,
            ping_timeout=_TIMEOUT,
            close_timeout=_TIMEOUT,
            server_header=None,
            logger=_LOG,
        )
        return self

    async def __aexit__(self, *_: object) -> None:
        self._stopping = True
        self._server.close(close_connections=False)
        await asyncio.gather(*(phone.disconnect(CloseCode.GOING_AWAY) for phone in self._phones.values()))
        # Browsers open spare connections, which would otherwise delay quitting until they time out.
        for connection in self._connections:
            connection.transport.abort()
        await self._server.wait_closed()

    @property
    def connected(self) -> int:
        return len(self._phones)

    @property
    def seconds_left(self) -> float | None:
        """The time left on the countdown, if there is one."""
        return None if self._deadline is None else max(0.0, self._deadline - monotonic())

    def publish(self, seconds: float | None = None) -> None:
        """Send every phone its view, with a countdown of `seconds` if given. Never blocks."""
        self._deadline = None if seconds is None else monotonic() + seconds
        for phone in self._phones.values():
            phone.outdated.set()

    def _track(self, phone: _Phone) -> None:
        """Record a new connection. If there are too many, drop the oldest that has not joined."""
        self._connections[phone] = None
        phone.connection_lost_waiter.add_done_callback(lambda _: self._connections.pop(phone, None))
        if self._stopping or len(self._connections) > self.capacity:
            oldest = next(each for each in self._connections if not each.token)
            del self._connections[oldest]
            oldest.transport.abort()

    async def _handle(self, phone: _Phone) -> None:
        try:
            await self._join(phone)
            await self._read_answers(phone)
        except _Disconnect as error:
            await phone.disconnect(*error.args)
        except ConnectionClosed:
            pass

    async def _join(self, phone: _Phone) -> None:
        try:
            async with asyncio.timeout(_TIMEOUT):
                hello = await phone.read({"code": str, "token": str})
            if hello["token"] not in self.room.players:
                await self._queue_for_code_check(phone)
            phone.token = self.room.join(hello["code"], hello["token"])
        except TimeoutError:
            raise _Disconnect(CloseCode.POLICY_VIOLATION, "no room code") from None
        except RequestRefused as error:
            raise _Disconnect(FULL if error.reason == "full" else WRONG_CODE, error.reason) from None
        if previous := self._phones.get(phone.token):
            previous.outdated.set()
        self._phones[phone.token] = phone
        self._changed()

    async def _queue_for_code_check(self, phone: _Phone) -> None:
        """Correct codes wait too. Otherwise a script could detect a wrong one by the delay."""
        async with self._code_queue:
            if phone.state is not State.OPEN:
                raise _Disconnect(CloseCode.GOING_AWAY)
            await self._code_limit.wait()

    def _is_current(self, phone: _Phone) -> bool:
        """False once the same player has opened a newer connection."""
        return self._phones.get(phone.token) is phone

    async def _read_answers(self, phone: _Phone) -> None:
        writer = asyncio.create_task(self._write_views(phone))
        try:
            while True:
                phone.outdated.set()
                answer = await phone.read({"step": int, "picks": list}, {})
                if answer and self._is_current(phone):
                    # An answer may arrive just after its phase ended. The reply shows what counts.
                    with suppress(RequestRefused):
                        self.room.answer(phone.token, answer["step"], answer["picks"])
                        self._changed()
        finally:
            writer.cancel()
            if self._is_current(phone):
                del self._phones[phone.token]
            self.room.leave(phone.token)
            self._changed()

    async def _write_views(self, phone: _Phone) -> None:
        """Each phone has its own writer and no queue, so a slow one skips views and delays nobody."""
        try:
            while await phone.outdated.wait() and self._is_current(phone):
                phone.outdated.clear()
                view = self.room.view(phone.token)
                message = {"token": phone.token, "view": view, "seconds": self.seconds_left}
                async with asyncio.timeout(_TIMEOUT):
                    await phone.send(json.dumps(message))
            await phone.disconnect(REPLACED, "opened elsewhere")
        except TimeoutError, ConnectionClosed:
            phone.transport.abort()

    def _changed(self) -> None:
        """Batch changes, so that 300 answers do not cause 300 redraws."""
        if self._notification is None:
            self._notification = asyncio.get_running_loop().call_later(_NOTIFY_DELAY, self._notify)

    def _notify(self) -> None:
        self._notification = None
        if not self._stopping:
            self._on_change()


# Resource limits of the server. None is per IP address, because a whole hall may share one.

MAX_CONNECTIONS: Final = 2000
"""A phone opens several connections while it loads the page."""

CODE_CHECKS_PER_SECOND: Final = 500
"""Limits brute-force guessing. A lower rate would make students queue longer behind a guessing script."""

_SPARE_FILES: Final = 64


class RateLimit:
    """A token bucket that holds `burst` units and refills at `per_second`."""

    def __init__(self, burst: float, per_second: float) -> None:
        self._burst, self._per_second = burst, per_second
        self._left, self._time = burst, monotonic()

    def allows(self, amount: int = 1) -> bool:
        """Consume `amount` tokens, and return whether that was within the limit."""
        now = monotonic()
        self._left = min(self._burst, self._left + max(0, now - self._time) * self._per_second) - amount
        self._time = now
        return self._left >= 0

    async def wait(self) -> None:
        """Consume one token, waiting until it is available."""
        if not self.allows():
            await sleep(-self._left / self._per_second)


def reserve_connections() -> int:
    """Raise the open-file limit (256 by default on macOS), and return how many connections fit."""
    if sys.platform == "win32":
        return MAX_CONNECTIONS
    import resource

    # In a demo, both ends of each connection are in this process.
    wanted = 2 * MAX_CONNECTIONS
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    soft, hard = (wanted if limit == resource.RLIM_INFINITY else min(limit, wanted) for limit in limits)
    if soft < hard:
        with suppress(OSError, ValueError):
            resource.setrlimit(resource.RLIMIT_NOFILE, (hard, limits[1]))
            soft = hard
    return min(MAX_CONNECTIONS, soft - _SPARE_FILES)


# The server's HTTP side: serves the phone page, and restricts who may open the WebSocket.

_FILES: Final = {
    "/": ("phone.html", "text/html"),
    "/phone.css": ("phone.css", "text/css"),
    "/phone.js": ("phone.js", "text/javascript"),
}
# The socket is named because older versions of Safari do not count it as 'self'.
_POLICY: Final = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; connect-src ws://{host}; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
)


def respond(address: Address, request: Request) -> Response | None:
    """The response to a request, or None to accept it as a WebSocket."""
    host = ",".join(request.headers.get_all("Host")).lower()
    if address.is_loopback and host.partition(":")[0] == "localhost":
        address = replace(address, host="localhost")
    refusal = f"Open {address.url} to join.\n".encode()
    path = request.path.partition("?")[0]
    # Checking Origin alone would let in a site that points its own name at this address (DNS rebinding).
    if host != address.authority:
        return _response(address, HTTPStatus.FORBIDDEN, refusal)
    if path == "/ws":
        same_origin = request.headers.get_all("Origin") == [address.url]
        return None if same_origin else _response(address, HTTPStatus.FORBIDDEN, refusal)
    if path not in _FILES:
        return _response(address, HTTPStatus.NOT_FOUND, refusal)
    name, media_type = _FILES[path]
    return _response(address, HTTPStatus.OK, _read(name), media_type)


@cache
def _read(name: str) -> bytes:
    return (Path(__file__).with_name("static") / name).read_bytes()


def _response(address: Address, status: HTTPStatus, body: bytes, media_type: str = "text/plain") -> Response:
    headers = {
        "Content-Type": f"{media_type}; charset=utf-8",
        "Content-Length": str(len(body)),
        "Connection": "close",
        "Content-Security-Policy": _POLICY.format(host=address.authority),
        "X-Content-Type-Options": "nosniff",
        "Cache-Control": "no-store",
    }
    return Response(status.value, status.phrase, Headers(headers), body)
