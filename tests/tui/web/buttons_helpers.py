"""What `test_buttons.py` shares with other tests."""

from tui.web.page.buttons import buttons_of, disabled_keys


def enabled(you) -> dict[str, str]:
    """Label -> key, for the buttons that can be tapped."""
    return {label: key for key, label in buttons_of(you.app).actions if key not in disabled_keys(you.app)}
