"""What `test_check_and_pack.py` shares with other tests."""

LEVEL = """\
format = 1
id = "gate"
title = "The gate"
source = "Gray 1978"
idea = "The last message is never confirmed."
theorem = "Two generals"
scenario = { protocol = "acknowledgements", depth = 2, order = "attack", captures = 1 }
player = { role = "city" }
goal = { break = "agreement", measure = "captures", par = 1 }
reference = { capture = [2] }
text = { before = "Capture a letter.", won = "One army marches alone." }
"""
