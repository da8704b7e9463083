"""ecdsa, which signs in the browser, agrees with cryptography."""

import sys
from random import Random

import pytest

from engine.model.signatures import chain
from engine.model.signatures.chain import Ed25519, is_valid_signature
from tests.soak import soak, times_scale


def results(seed: int) -> tuple[str, bytes, list[bool]]:
    random, scheme = Random(seed), Ed25519(seed)
    text = random.randbytes(seed * 7)
    public, signature = scheme.public(0), scheme.sign(0, text)
    flipped = (int.from_bytes(signature) ^ 1 << random.randrange(512)).to_bytes(64)
    keys = (scheme.public(1), random.randbytes(32).hex(), public[2:], "not hex", "")
    signatures = (flipped, signature[1:], signature + b"\0", b"\xff" * 64, b"")
    checks = [is_valid_signature(public, text, signature), is_valid_signature(public, text + b"!", signature)]
    checks += [is_valid_signature(key, text, signature) for key in keys]
    checks += [is_valid_signature(public, text, each) for each in signatures]
    return public, signature, checks


@pytest.mark.parametrize("seeds", [range(8), soak(range(8, times_scale(50)))])
def test_same_keys_signatures_and_verdicts(monkeypatch, seeds):
    expected = [results(seed) for seed in seeds]
    assert all(checks == [True] + [False] * 11 for _, _, checks in expected)
    monkeypatch.setattr(chain, "IN_BROWSER", True)
    monkeypatch.setitem(sys.modules, "cryptography.hazmat.primitives.asymmetric.ed25519", None)
    actual = [results(seed) for seed in seeds]
    assert actual == expected
    # A bytearray would compare equal, but signatures must be hashable.
    assert {type(signature) for _, signature, _ in actual} == {bytes}
