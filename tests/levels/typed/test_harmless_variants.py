"""The goals of the real bugs refute only real harm. The variants are model-written edits of solutions."""

import pytest

from engine.checker.by_hand.decisions import parse_script
from engine.checker.by_hand.rules import follow
from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import rule, tidied
from tests.levels.typed.samples import page_for
from tests.soak import larger_except, soak
from tui.view.typed.results import narrator_of

FOLLOWER_CONFIRMS = (
    "    if e == epoch and words:",
    "    for place, word in enumerate(log[:high] if e == epoch else []):\n"
    "        if word in waiting: reply(waiting.pop(word), place)\n"
    "    if e == epoch and words:",
)
FOLLOWER_FORWARDS = (
    "broker, on request(ticket, word):\n",
    "broker, on request(ticket, word):\n    waiting[word] = ticket\n    send(BROKERS, STORE, word)\n\n"
    "broker, on STORE(word):\n",
)
LEADER_KEEPS_NO_TICKET = "        waiting[word] = ticket\n        push", "        push"
HARMLESS = {
    "high-watermark: a deposed leader confirms": [FOLLOWER_CONFIRMS],
    "high-watermark: the follower forwards": [FOLLOWER_CONFIRMS, FOLLOWER_FORWARDS, LEADER_KEEPS_NO_TICKET],
    "signed-update: it installs twice": [("install(build)", "install(build); install(build)")],
    "expired-lease: it saves the same version again": [("if words != file:", "if True:")],
    "expired-lease: it saves a list": [("save(file)", "save(sorted(file))")],
    "expired-lease: it discards a draft": [("    edit(draft)", "    edit({word}); edit(draft)")],
    "stale-read: followers reply": [("        follow(t, bid)", "        follow(t, bid); reply(ticket, bid)")],
    "lost-entry: followers commit": [
        ("        send(sender, ACK, t)", "        send(sender, ACK, t)\n        commit(log[0][1])")
    ],
    "catching-up: followers reply": [
        ("        for place, ticket in enumerate(log[:length]):\n            reply(ticket, place)",
         "        send(SERVERS, FINAL, log[:length])\n\n"
         "server, on FINAL(entries):\n"
         "    for place, ticket in enumerate(entries):\n        reply(ticket, place)"),
    ],
    "forked-chain: the leader accepts first": [
        ("            send(NODES, BLOCK", "            accept(block)\n            send(NODES, BLOCK")
    ],
    "the-fast-track: another node proposes too": [
        ("send(N2, REPORT", "send([N2, N3], REPORT"), ("me == N2 and", "me in (N2, N3) and"),
    ],
}  # fmt: skip
HARMFUL = {
    "high-watermark: it acknowledges an old leader": [
        ("    if e == epoch and words:\n        send(sender, FETCH, e, len(log))",
         "    if words:\n        send(sender, FETCH, e, len(log) if e == epoch else at + len(words))"),
    ],
    "high-watermark: a deposed leader confirms what it has": [
        ("        del log[cut:]",
         "        for word in waiting:\n            if word in log: reply(waiting[word], log.index(word))\n"
         "        del log[cut:]"),
    ],
    "high-watermark: nobody takes over": [("    start_timer()", "    pass")],
    "high-watermark: only B takes over": [("    start_timer()", "    if me == B: start_timer()")],
    "high-watermark: B confirms, and never takes over": [
        FOLLOWER_CONFIRMS, ("    start_timer()", "    pass"), FOLLOWER_FORWARDS, LEADER_KEEPS_NO_TICKET,
        ("        for at, word in enumerate(log[:stored]):", "        for at, word in []:"),
        ("    waiting[word] = ticket\n", "    if me == B: waiting[word] = ticket\n"),
    ],
    "expired-lease: the store merges": [("        file = words\n", "        file = words | {'owl', 'fox'}\n")],
}  # fmt: skip


def ruling_on(name, edits):
    page = page_for(name.partition(":")[0])
    text = page.solutions[0]
    for old, new in edits:
        assert text.count(old) == 1
        text = text.replace(old, new)
    return rule(page, tidied(text), full_proof=False)


@pytest.mark.parametrize(
    "name", larger_except(HARMLESS, "signed-update: it installs twice", "expired-lease: it saves a list")
)
def test_a_harmless_variant_wins(name):
    ruling = ruling_on(name, HARMLESS[name])
    assert ruling.verdict.holds, ruling.error or ruling.verdict.attack.failure


@pytest.mark.parametrize("name", [soak(each) for each in HARMFUL])
@pytest.mark.usefixtures("first_failure")
def test_a_harmful_variant_is_refuted(name):
    ruling = ruling_on(name, HARMFUL[name])
    assert ruling.verdict.holds is False, ruling.error
    assert not ruling.error


def test_a_late_confirmation_still_breaks_the_starter():
    late = parse_script("ask A write\ndeliver A B DATA\ncrash B\ntimeout B\ndeliver B A FETCH")
    page = page_for("high-watermark")
    assert follow(page.target.start(), late).trace.failure.goal == "old-leader"
    assert "old-leader" not in [goal.id for goal in page.weathers[-1].setups[0].goals]


def test_the_verdict_names_the_build_that_lacks_approval():
    page = page_for("signed-update")
    ruling = rule(page, 'phone, on start():\n    install("v1")\n    install("v7")\n')
    assert "“v1”" in narrator_of(ruling).consequence


@pytest.mark.parametrize("id", ["high-watermark", "expired-lease"])
@pytest.mark.parametrize("format", [7, 8])
def test_a_pack_keeps_the_goals_that_it_was_handed_out_with(id, format, tmp_path):
    (tmp_path / "pack.toml").write_text(f'format = {format}\nid = "week"\ntitle = "Week"\norder = ["{id}"]')
    goals = page_of(open_pack(tmp_path).levels[0]).file.goals
    assert (goals == page_of(shipped().level(id)).file.goals) is (format == 8)
