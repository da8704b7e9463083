"""What `test_standing_orders.py` shares with other tests."""


def text(you):
    return " ".join(you.shown().split())
