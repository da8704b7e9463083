"""What `test_tray.py` shares with other tests."""


def digit_of(you, text):
    [key] = [each.key for each in you.hands.tray.options if each.text.startswith(text)]
    assert you.says(f"{key} {text}")
    return key
