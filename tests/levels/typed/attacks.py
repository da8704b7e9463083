"""Attacks by hand on the protocols of any shipped page."""

from engine.checker.by_hand.decisions import parse_script
from engine.checker.by_hand.rules import decide
from levels.format.campaign import shipped
from levels.format.io.toml_text import toml_text
from levels.format.load import loads
from levels.format.page.page import page_of


def attack_level(id, starter=None, **table):
    """A shipped page with these keys in its `[attack]`."""
    data = {key: each for key, each in shipped().level(id).data.items() if key not in ("records", "name")}
    attack = {"goal": "Break it", "story": "A story.", "par": 1, "limit": 30, **data.get("attack", {}), **table}
    page = {**data["page"], "starter": starter or data["page"]["starter"]}
    return loads(toml_text({**data, "page": page, "attack": attack}))


def start_of(id, starter=None, **table):
    return page_of(attack_level(id, starter, **table)).target.start()


def after(now, script):
    for decision in parse_script(script):
        now = decide(now, decision)
    return now
