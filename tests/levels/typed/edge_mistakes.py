"""Mistakes in a page's first solution that only its edge cases refute. They are model-written."""

from typing import NamedTuple

from tests.levels.typed.samples import page_for


class Mistake(NamedTuple):
    """The `edits` replace text in the solution. The result fails with the edge case that `means` this."""

    level: str
    means: str
    edits: dict[str, str]

    @property
    def text(self) -> str:
        text = page_for(self.level).solutions[0]
        for old, new in self.edits.items():
            assert old in text, old
            text = text.replace(old, new)
        return text


_ZERO = "the ticket 0"
_SKIPS_REPEATED_WORD = {"own not in seen and word": "own not in seen and words[-1:] != [word] and word"}
_MEDIAN_BUILD = """\
phone, memory:
    likes = {}
phone, on LIKES(build):
    if sender in AUTHORS and build in ("v7", "v8", "v9"):
        likes[sender] = build
phone, on dawn():
    if len(likes) == 3:
        install(sorted(likes.values())[1])
author, on start():
    send(Phone, LIKES, approves)"""
_RUNNER_UP = """\
on FIRST(block):
    if isinstance(block, str):
        firsts[sender] = block
    if len(firsts) == 4:
        runner_up = sorted(set(firsts.values()))[1]
on start():
    send(NODES, FIRST, valid[0])"""

MISTAKES = {
    "receipt-by-amount": Mistake(
        "first-page",
        "equal bills from two shops",
        {
            "RECEIPT, shop": "RECEIPT, amount",
            "RECEIPT(shop)": "RECEIPT(total)",
            "tick_off(shop)": "tick_off({amount: shop for shop, amount in bills}[total])",
        },
    ),
    "amount-as-flag": Mistake(
        "first-page",
        "a bill of 0",
        {
            "set()": "{}",
            "number not in paid": "not paid.get(number)",
            "paid.add(number)": "paid[number] = amount",
        },
    ),
    "third-reading-breaks-a-tie": Mistake(
        "bad-sensor",
        "two equal readings",
        {
            "picks[me] = median(heard)": "a, b, c = heard.values()\n"
            "        picks[me] = c if a == b else median(heard)"
        },
    ),
    "zero-is-silence": Mistake(
        "bad-sensor", "readings of 0", {"fly(median(picks))": "if median(picks): fly(median(picks))"}
    ),
    "price-as-flag": Mistake(
        "nine-towns", "prices of 0", {"announce(origin, p": "if prices[origin]: announce(origin, p"}
    ),
    "word-is-new": Mistake(
        "expired-lease",
        "two workers with the same word",
        {"draft = words |": "assert draft or word not in words\n    draft = words |"},
    ),
    "no-coins-is-audit": Mistake("the-audit", "payments of 0", {"if to is None": "if not coins"}),
    "last-post": Mistake(
        "same-page",
        "an empty chat",
        {
            "    chat = []": "    chat = []\n    heard = set()",
            "    send([Anna": "    heard.add(sender)\n    if len(heard) == 2: last = chat[-1]\n    send([Anna",
        },
    ),
    "median-is-majority": Mistake("signed-update", "a three-way tie", {"author, on start():": _MEDIAN_BUILD}),
    "no-bid-is-read": Mistake("stale-read", "equal, falling and zero bids", {"if bid is None": "if not bid"}),
    "same-word-is-a-copy": Mistake(
        "archive",
        "two writers with the same password",
        {"    if pair[0] > kept[0]:\n": "    if pair[0] > kept[0]:\n        if pair[1] == kept[1]: return\n"},
    ),
    "own-word-is-own-entry": Mistake(
        "lost-entry",
        "servers with the same word",
        {"    if t >= term:": "    if t >= term and (log or entries[0][1] != word):"},
    ),
    "repeated-word": Mistake("chronicle", "the same word many times", _SKIPS_REPEATED_WORD),
    "repeated-word-of-five": Mistake("five-scribes", "the same word many times", _SKIPS_REPEATED_WORD),
    "expects-a-runner-up": Mistake(
        "forked-chain",
        "nodes that all have the same list",
        {"memory:": "memory:\n    firsts = {}", "on start():": _RUNNER_UP},
    ),
    "falls-back-on-own-vote": Mistake(
        "the-fast-track",
        "a node without a vote",
        {"or popular": "or (popular if votes.count(popular) >= 2 else vote)"},
    ),
    "cart-as-flag": Mistake("one-gate", _ZERO, {"    if queue:": "    if queue and queue[0][1]:"}),
    "last-ticket-starts-at-0": Mistake(
        "ticket-office",
        _ZERO,
        {
            "    count = 0": "    count = 0\n    last = 0",
            "    if count == limit:": "    if ticket == last:\n"
            "        return\n    last = ticket\n    if count == limit:",
        },
    ),
    "seen-starts-with-0": Mistake("head-count", _ZERO, {"seen = set()": "seen = {0}"}),
    "waiting-as-flag": Mistake("high-watermark", _ZERO, {"if word in waiting": "if waiting.get(word)"}),
    "entry-as-flag": Mistake("catching-up", _ZERO, {"reply(ticket, place)": "if ticket: reply(ticket, place)"}),
}
