"""What `test_cast_oracle.py` shares with other tests."""

BESIDE = """\
format = 1
id = "beside"
title = "Beside"
source = "slides 20-24"
idea = "Two liars."
theorem = "Theorem 1"
[scenario]
protocol = "oral-messages"
generals = 7
depth = 1
order = "attack"
traitors = [0, 6]
[player]
role = "traitor"
seats = [{mine}]
[cast."traitor:{his}"]
agent = "oracle"
[goal]
break = "agreement"
measure = "lies"
par = 3
[text]
before = "You are not alone."
won = "They part."
"""
HEAD, _, REST = BESIDE.partition("[scenario]")
TABLES, _, TEXT = REST.partition("[text]")
EVENINGS = (
    HEAD
    + "".join(
        ("[scenario]" + TABLES)
        .format(mine=mine, his=his)
        .replace("[", "[stage.")
        .replace("[stage.0, 6]", "[0, 6]")
        .replace(f"[stage.{mine}]", f"[{mine}]")
        .replace("[stage.scenario]", "[[stage]]\n[stage.scenario]")
        for mine, his in ((0, 6), (6, 0))
    )
    + "[text]"
    + TEXT
)
"""Two evenings: in the first the player speaks before his fellow, in the second the fellow speaks first."""
