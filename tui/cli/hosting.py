"""Starts `strategikon host` and `present --phones`."""

import asyncio
import sys
from pathlib import Path

from levels.format.campaign import shipped
from levels.lecture.room.lecture import Lecture, SaveError, restore
from levels.lecture.room.room import Room
from levels.store.home import Home
from tui.cli.common import CommandError, no_terminal, open_home, prepare_terminal, run_app
from tui.plain.console import Console, Ended
from tui.view.hall.presentation import Presentation
from tui.web.phones import demo
from tui.web.phones.address import DEFAULT_PORT, LOOPBACK, Address, AddressError, check_host, local_addresses
from tui.web.phones.polling import Polling


def host(address: str | None, port: int | None, new: bool) -> int:
    """Host the saved room, or a new one."""
    if no_terminal():
        raise CommandError("host needs a terminal in full-screen mode; host --demo also works without one")
    home = open_home()
    room, file = _open_room(home, new)
    accepted = accepted_address(address, port)
    ascii = prepare_terminal()
    from tui.app.modes.room import Games, RoomApp

    app = RoomApp(Games(Lecture(room)), accepted, file, home=home, pack=shipped(), ascii=ascii)
    return _checked(run_app(app), app.error)


def host_demo(port: int | None) -> int:
    """Play the demo in a room that is never saved; without a terminal, print it."""
    lecture, address = Lecture(Room(demo.SEED)), Address(LOOPBACK, port or 0)
    if no_terminal():
        try:
            asyncio.run(demo.print_demo(lecture, address, sys.stdout))
        except AddressError as error:
            raise CommandError(str(error)) from None
        return 0
    ascii = prepare_terminal()
    from tui.app.modes.room import Demo, RoomApp

    app = RoomApp(Demo(lecture), address, None, home=open_home(), pack=shipped(), ascii=ascii)
    return _checked(run_app(app), app.error)


def present_to_phones(show: Presentation, home: Home, address: str | None, port: int | None) -> int:
    """Present a level in the room that `host` uses, so that phones stay joined."""
    room, file = _open_room(home)
    accepted = accepted_address(address, port)
    ascii = prepare_terminal()
    from tui.app.modes.room import RoomApp, Votes

    app = RoomApp(Votes(Polling(show, room)), accepted, file, home=home, pack=shipped(), ascii=ascii)
    return _checked(run_app(app), app.error)


def _open_room(home: Home, new: bool = False) -> tuple[Room, Path]:
    file = home.path / "room.json"
    try:
        room = (None if new else restore(file)) or Room()
    except SaveError as error:
        raise CommandError(str(error)) from None
    return room, file


def _checked(code: int, error: str) -> int:
    if error:
        raise CommandError(error)
    return code


# Asks for the lecturer's consent before the server accepts connections from other devices.


def accepted_address(host: str | None, port: int | None) -> Address:
    """The address to listen on: `host`, or else this computer's network address.

    Raises `CommandError` if there is no usable address, or the lecturer has not accepted it.
    """
    try:
        hosts = local_addresses() if host is None else [check_host(host)]
    except AddressError as error:
        raise CommandError(str(error)) from None
    if not hosts:
        raise CommandError(
            f"this computer is not on a network: connect it, or try it with --address {LOOPBACK}"
        )
    address = Address(hosts[0], DEFAULT_PORT if port is None else port)
    if not address.is_loopback and not _accepts(address, hosts[1:]):
        raise CommandError(f"{address.url} was not opened: answer y to accept it, or choose another --address")
    return address


def _accepts(address: Address, others: list[str]) -> bool:
    console = Console(sys.stdin, sys.stdout)
    console.say(f"Phones will connect to this computer at {address.url}")
    console.say(
        "Anyone on this network can open that page until you quit, and can join with the room code. "
        "The connection is not encrypted. The page asks for no names, and gives no access to your files."
    )
    if others:
        console.say(f"This computer's other addresses: {', '.join(others)}")
    console.say("To use a different address, pass --address or --port.")
    try:
        return console.ask("Listen on this address? [y/N] ").lower() in ("y", "yes")
    except Ended:
        return False
