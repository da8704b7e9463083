"""What `test_text.py` shares with other tests."""

from levels.cards.text.writing import file_text
from levels.format.campaign import shipped

BUILT_IN = [id for id in shipped().ids if b"\n[[night]]" in shipped().source(id).read_bytes()]
CLIENT = """\
client, on start():
    send(Clerk, PAY, number=1); start_timer()
client, on timer():
    if current in RIDERS:
        send(Clerk, PAY, number=current)
        start_timer()
client, on DONE(number):
    if number != current: stop()
    if current in RIDERS: crossed += (current,); current += 1
    if current in RIDERS: send(Clerk, PAY, number=current)
"""
OWN = f"""\
night = 3
{CLIENT}server, memory:
    seen = set()  # the numbers that have been paid
server, on PAY(number):
    if number in seen:
        pass
    else:
        paid += (number,)
        seen |= {{number}}
    send(sender, DONE, number=number)
"""
level = shipped().level


def saved(id, night, orders):
    return file_text(level(id), night, orders, "o.txt")
