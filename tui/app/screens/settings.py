"""The settings dialog. Each change applies immediately and is saved."""

from textual.app import ComposeResult
from textual.content import Content
from textual.geometry import Offset
from textual.widgets import Static

from tui.app.look.rich_text import keys_line
from tui.app.look.theme import PALETTES, title
from tui.app.screens.window import Dialog, titled_box
from tui.app.widgets.choice_list import Choices


class SettingsScreen(Dialog[None]):
    """A list of settings. Enter or space changes the selected one."""

    KEYS = (("enter", "change"), ("esc", "close"))
    AUTO_FOCUS = None
    BINDINGS = [
        ("escape,q,f4", "close", "close"),
        ("up", "move(-1)", "up"),
        ("down", "move(1)", "down"),
        ("home", "move(-9)", "first"),
        ("end", "move(9)", "last"),
        ("enter,space,right", "turn(1)", "change"),
        ("left", "turn(-1)", "change"),
    ]

    def compose(self) -> ComposeResult:
        with titled_box("Settings"):
            yield Choices(self._options(), ascii=self.game.ascii, id="settings")
            yield Static("", id="complaint")
            yield Static(keys_line(*self.KEYS), classes="keys")

    @property
    def cursor_screen_offset(self) -> Offset:
        return self.query_one(Choices).cursor_screen_offset

    def _options(self) -> tuple[str, ...]:
        hjkl = f"arrows or hjkl (hint: {self.game.keyring.key('hint')})"
        return (
            f"Colours      {title(self.game.theme)}",
            f"Characters   {'plain ASCII' if self.game.ascii else 'Unicode'}",
            f"Motion       {'animated' if self.game.motion else 'none'}",
            f"Move with    {hjkl if self.game.keyboard.hjkl else 'arrows'}",
            f"Cursor       {'visible, for magnifiers' if self.game.cursor_visible else 'hidden'}",
        )

    def action_move(self, step: int) -> None:
        self.query_one(Choices).move(step)

    def action_turn(self, by: int) -> None:
        game, choices = self.game, self.query_one(Choices)
        if choices.cursor == 0:
            names = list(PALETTES)
            place = names.index(game.theme) if game.theme in names else 0
            game.theme = names[(place + by) % len(names)]
            game.save(theme=game.theme.removeprefix("strategikon-"))
        elif choices.cursor == 1:
            game.draw_in_ascii(not game.ascii)
        elif choices.cursor == 2:
            game.animation_level = "none" if game.motion else "full"
            game.save(motion=game.motion)
        elif choices.cursor == 3:
            game.use_hjkl(not game.keyboard.hjkl)
        else:
            game.show_cursor(not game.cursor_visible)
        choices.ascii = game.ascii
        choices.options = self._options()
        choices.draw()
        self.query_one("#complaint", Static).update(Content(game.home.warning))

    def on_choices_clicked(self) -> None:
        self.action_turn(1)
