"""Textbook protocols as functions from a question to its answer. `to` is None for the decision."""


def repeat(me, to, order, heard):
    return order or next((row[0] for row in heard if row[0]), "retreat")


def oral(me, to, order, heard):
    own = order or heard[0][0] or "retreat"
    if to is not None:
        return own
    return "attack" if [own, *heard[1]].count("attack") > 1 else "retreat"


def flood(me, to, order, heard):
    if all(word in (order, None) for row in heard for word in row):
        return order
    return "retreat" if to is None else "both"


def signed(me, to, order, heard):
    chains = [chain for row in heard for letter in row if letter for chain in letter]
    if to is None:
        return "attack" if {chain[0] for chain in chains} == {"attack"} else "retreat"
    latest = [[order]] if order else [chain for chain in chains if len(chain) == len(heard) + 1]
    return [[*chain, me] for chain in latest if to not in chain]


TEXTBOOK = {"pair": repeat, "oral": oral, "peers": flood, "signed": signed}
