"""A challenge's task in words, and its starter file."""

from textwrap import fill

from engine.challenge.catalog import Challenge

_COMMANDER = (
    "In round 1 the commander, G0, sends the order to the lieutenants, who then write to each other. "
    "A traitor can send any allowed message, or none. All loyal lieutenants must make the same decision "
    "(agreement), and follow a loyal commander's order (validity)."
)
_RULES = {
    "pair": "G0 has the order, and both generals can write in every round. They must make the same decision "
    "(agreement), and follow the order if no message is lost (validity).",
    "peers": "Everyone has an order and can write to the others in every round. A general who crashes may "
    "reach only some of them, and then stops. All survivors must make the same decision (agreement), and "
    "follow the order if everyone started with the same one (validity).",
    "oral": _COMMANDER,
    "signed": _COMMANDER,
}
_CHAINS = (
    'A message is None or a list of signature chains, such as [["attack", 0, 2]]. G0 sends [[order, 0]]. '
    "Append your number to a chain from the previous round to relay it; a general who has already signed "
    "it does not receive it. "
    "Traitors share their keys, but cannot forge other signatures or send late or malformed chains."
)
_STARTER = '''\
{task}
#
# me     your number, counted from 0
# order  "attack" or "retreat" if you start with an order, otherwise None
# heard  heard[r][p] is what general p sent you in round r + 1, or None


def say(me, to, order, heard):
    """Return your message to general `to` in round len(heard) + 1, or None."""
    return {message}


def decide(me, order, heard):
    """Return "attack" or "retreat" after the last round."""
    return order or "retreat"
'''


def summary(challenge: Challenge) -> str:
    if challenge.traitors:
        faults = f"up to {challenge.traitors} traitor{'s' if challenge.traitors > 1 else ''}"
    elif challenge.crashes:
        faults = f"up to {challenge.crashes} crash{'es' if challenge.crashes > 1 else ''}"
    else:
        faults = (
            f"up to {challenge.captures} lost messages" if challenge.captures else "any message can be lost"
        )
    signed = ", signed messages" if challenge.kind == "signed" else ""
    return f"{challenge.generals} generals, {challenge.rounds} rounds, {faults}{signed}"


def task(challenge: Challenge) -> list[str]:
    words = f"A message is {_words(challenge)} or None."
    messages = _CHAINS if challenge.kind == "signed" else words
    return [f"{challenge.name}: {summary(challenge)}.", _RULES[challenge.kind], messages]


def assumptions(challenge: Challenge) -> str:
    messages = "valid, unforgeable signature chains" if challenge.kind == "signed" else _words(challenge)
    lost = "" if challenge.captures == 0 else " Validity is required only if no message is lost."
    return (
        f"Assumptions: {summary(challenge)}. Rounds are synchronous, messages are {messages} or silence, "
        f"and your answers depend only on their inputs.{lost}"
    )


def starter(challenge: Challenge) -> str:
    """A Python general that runs, but does not pass."""
    comments = (fill(text, 79, initial_indent="# ", subsequent_indent="# ") for text in task(challenge))
    message = "[[order, 0]] if me == 0 else None" if challenge.kind == "signed" else "order"
    return _STARTER.format(task="\n#\n".join(comments), message=message)


def _words(challenge: Challenge) -> str:
    return ", ".join(f'"{word}"' for word in challenge.words)
