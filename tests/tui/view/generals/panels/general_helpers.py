"""What `test_general.py` shares with other tests."""


def army(generals: int, traitors: list[int], says: str = "", task: str = "", depth: int = 1) -> str:
    """A level in which the player is L1, loyal, and sees only what he sees."""
    goal = 'make = "worlds"' if task else 'keep = "consistency"'
    cast = "".join(f'[cast."traitor:{t}"]\nsays = [{says}]\n' for t in traitors)
    return f"""\
format = 1
id = "an-army"
title = "An army"
source = "slide 15"
idea = "Both worlds were open."
theorem = "Indistinguishability"
[scenario]
protocol = "oral-messages"
generals = {generals}
depth = {depth}
order = "attack"
traitors = {traitors}
{cast}[player]
role = "general"
seats = [1]
sees = "own-view"
{task}
[goal]
{goal}
[text]
before = "You are L1."
won = "So it went."
"""


def say(general: int, heard: list[int], to: int, order: str) -> str:
    return f'{{ general = {general}, heard = {heard}, to = {to}, order = "{order}" }}'


DAWN = '[task]\nkind = "dawn"\ngeneral = 1\n'
C_LIES = say(0, [], 2, "retreat")
L2_LIES = say(2, [0], 1, "retreat")
TWINS = {
    "three tents": (army(3, [0], C_LIES), army(3, [2], L2_LIES)),
    "three tents, dawn": (army(3, [0], C_LIES, DAWN), army(3, [2], L2_LIES, DAWN)),
    "four tents": (army(4, [0], C_LIES), army(4, [2], L2_LIES)),
    "silence, or a silence passed on": (
        army(3, [0], say(0, [], 2, "silence")),
        army(3, [2], L2_LIES),
    ),
    "nobody lies, or only to others": (army(4, []), army(4, [2], say(2, [0], 3, "retreat"))),
    "two rounds of notes": (
        army(5, [], depth=2),
        army(5, [3], say(3, [0, 2], 4, "retreat"), depth=2),
    ),
}
