"""The paymaster's goals hold orders that are written as code to the story too."""

import pytest

from levels.format.campaign import shipped
from levels.standing_orders.text.check import check
from levels.standing_orders.text.file import read_text

PATIENT = """
client, on start():
    send(Clerk, PAY, number=current); start_timer()
client, on timer():
    if current in RIDERS: send(Clerk, PAY, number=current); start_timer()
client, on DONE(number):
    if number != current: stop()
    crossed += (current,); current += 1
    if current in RIDERS: send(Clerk, PAY, number=current)
server, on PAY(number):"""
NEVER_LISTENS = """
client, on start():
    crossed += (1, 2); current = 3
    send(Clerk, PAY, number=1); send(Clerk, PAY, number=2); start_timer()
client, on timer():
    send(Clerk, PAY, number=1); send(Clerk, PAY, number=2); start_timer()
server, on PAY(number):
    if number in listed: stop()"""
TRANSACTION = """
    draft_paid = (number,); draft_listed = {number}
    paid += draft_paid; listed |= draft_listed; marked |= draft_marked
    drafting = False; draft_paid = (); draft_listed = set(); draft_marked = set()"""
FORGETS_OLD_PAYMENTS = f"""
    if number + 1 in listed: send(sender, UNSURE, number=number); stop()
    if number in listed: send(sender, DONE, number=number); stop(){TRANSACTION}
    send(sender, DONE, number=number)"""
STAMPS_ONLY_IN_MEMORY = """
    if number <= last: send(sender, DONE, number=number); stop()
    if number in listed: send(sender, UNSURE, number=number); stop()
    listed |= {number}; paid += (number,); last = number
    send(sender, DONE, number=number)"""
DESIGNS = {
    "stamps only in memory": (5, PATIENT + STAMPS_ONLY_IN_MEMORY, "contradicted"),
    "forgets old payments": (6, PATIENT + FORGETS_OLD_PAYMENTS, "contradicted"),
    "never acknowledges": (6, NEVER_LISTENS + TRANSACTION, "premature"),
}


@pytest.mark.parametrize(("night", "code", "goal"), DESIGNS.values(), ids=DESIGNS)
def test_the_clerk_must_acknowledge_each_payment_and_stand_by_it(night, code, goal, tmp_path):
    file = tmp_path / "orders.txt"
    file.write_text(f"night = {night}{code}\n", encoding="utf-8")
    assert check(shipped().level("paymaster"), read_text(str(file))).verdict.attack.failure.goal == goal
