"""What `test_fault_models.py` shares with other tests."""

HEAD = """
format = 2
id = "tiny"
title = "Tiny"
source = "None"
idea = "An idea."
theorem = "A theorem."
text = { before = "Before.", won = "Won." }
[page]
goal = "A goal"
task = "A task."
starter = ""
"""
CALM = '\n[[weather]]\ntitle = "Calm"\n'
SHOP = f"""
cast = {{ A = "shop", B = "shop" }}
[roles.shop]
[service]
role = "shop"
means = "A request."
operations = {{ enter = "()" }}
script = "((), ())"
asks = "one server"
[goals]
waits = {{ at_the_end = "any(not each.replies for each in requests)", says = "A client waits." }}
{CALM}
[[weather]]
title = "Flood"
clients = true
partitions = 1
available = true
"""
TWO = 'two = { never = "len([r for r in requests if r.replies and not r.done]) > 1", says = "Two." }'
LOCK = (
    SHOP.replace('asks = "one server"', 'asks = "once"\nholds = true')
    .replace("clients = true\npartitions = 1\navailable = true", 'links = "fifo"')
    .replace("[goals]", f"[goals]\n{TWO}")
)  # fmt: skip
QUEUE = """
shop, memory:
    queue = []
shop, on request(ticket):
    send(A, WANT, ticket)
shop, on WANT(ticket):
    queue.append(ticket)
    if len(queue) == 1: reply(ticket)
shop, on done():
    send(A, FREE)
shop, on FREE():
    queue.pop(0)
    if queue: reply(queue[0])
"""
