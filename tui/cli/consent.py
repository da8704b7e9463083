"""Asks for the lecturer's consent before the server accepts connections from other devices."""

import sys

from tui.cli.common import CommandError
from tui.plain.console import Console, Ended
from tui.web.phones.address import DEFAULT_PORT, LOOPBACK, Address, AddressError, check_host, local_addresses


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
