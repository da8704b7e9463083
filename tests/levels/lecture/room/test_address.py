"""Choosing an address. Every socket and name lookup here is a fake."""

import errno
import socket
from unittest.mock import MagicMock

import pytest

from tui.web.phones.address import Address, AddressError, check_host, listen, local_addresses


@pytest.fixture(autouse=True)
def network(monkeypatch):
    fake = MagicMock(gaierror=socket.gaierror)
    fake.gethostbyname.return_value = "10.0.0.7"
    monkeypatch.setattr("tui.web.phones.address.socket", fake)
    return fake


def test_urls():
    assert Address("10.0.0.7", 9000).join_url("ABCD") == "http://10.0.0.7:9000/#ABCD"
    assert Address("hall.example", 80).url == "http://hall.example"


def test_loopback():
    hosts = ["127.0.0.1", "localhost", "127.example", "10.0.0.7"]
    assert [Address(host).is_loopback for host in hosts] == [True, True, False, False]


def test_pasted_hosts_are_normalized():
    assert check_host(" http://10.0.0.7/ ") == "10.0.0.7"
    assert check_host("Hall-2.Example") == "hall-2.example"
    with pytest.raises(AddressError, match=r"--address 10\.0\.0\.7 --port 9000"):
        check_host("10.0.0.7:9000")


@pytest.mark.parametrize("text", ["", "0", "0x0", "0.0.0.0", "::", "10.0.0.256", "224.0.0.1", "a b", "a..b"])
def test_wildcards_and_typos_are_refused(text):
    with pytest.raises(AddressError, match="Pass --address"):
        check_host(text)


def test_discovery_prefers_the_default_route_and_works_offline(network):
    probe = network.socket().__enter__()
    probe.getsockname.return_value = ("10.0.0.7", 1)
    network.gethostbyname_ex.return_value = ("", [], ["127.0.1.1", "192.168.1.2", "169.254.3.4", "10.0.0.7"])
    assert local_addresses() == ["10.0.0.7", "192.168.1.2"]
    probe.connect.side_effect = OSError
    assert local_addresses() == ["192.168.1.2", "10.0.0.7"]
    network.gethostbyname_ex.side_effect = socket.gaierror
    assert local_addresses() == []


@pytest.mark.parametrize(
    ("host", "resolved"), [("laptop", "127.0.1.1"), ("laptop", "0.0.0.0"), ("localhost", "10.0.0.7")]
)
def test_a_misleading_name_opens_no_socket(network, host, resolved):
    network.gethostbyname.return_value = resolved
    with pytest.raises(AddressError, match=resolved):
        listen(Address(host))
    network.create_server.assert_not_called()


@pytest.mark.parametrize(
    ("error", "message"),
    [
        (OSError(errno.EACCES, ""), "not allowed to use port 80"),
        (OSError(errno.EADDRNOTAVAIL, ""), "not an address of this computer"),
        (OSError(errno.ENETDOWN, "Network is down"), "laptop:80: Network is down"),
        (socket.gaierror(), "laptop was not found"),
    ],
)
def test_errors_give_the_cause(network, error, message):
    network.create_server.side_effect = error
    with pytest.raises(AddressError, match=message):
        listen(Address("laptop", 80))
