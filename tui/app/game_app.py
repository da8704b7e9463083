"""What screens know of their app: the state that they share, and the screens that they can ask for."""

from abc import abstractmethod
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

from textual.geometry import Size

from tui.app.input.order import OrderedInput
from tui.app.preferences import Preferences

if TYPE_CHECKING:
    from levels.format.campaign import Pack
    from levels.format.level import Level
    from levels.game.session import Session
    from levels.store.home import Home
    from levels.store.progress import Unfinished
    from levels.war_room import Setting
    from levels.war_room.free_play import Dials
    from tui.app.screens.war_room.form import FormState
    from tui.view.pages.hall.presentation import Presentation


ErrorCallback = Callable[[Exception], None]
"""Called with the error when a game cannot be loaded."""


MIN_WIDTH, MIN_HEIGHT = 60, 20
"""The smallest terminal that fits a board."""


class GameApp(Preferences, OrderedInput):
    """`StrategikonApp` explains the arguments and implements the abstract methods, since it imports screens."""

    def __init__(
        self,
        home: "Home",
        pack: "Pack",
        lesson: tuple[str, ...],
        student: str,
        seed: int,
        theme: str | None,
        ascii: bool | None,
        keys: Mapping[str, str] | None,
    ) -> None:
        super().__init__(home, theme, ascii, keys)
        self.pack, self.lesson = pack, lesson
        self.student, self.seed = student, seed
        if student:
            home.student = student
        self.finished: set[str] = set()
        """The levels that were won or lost since the game started."""
        self.desk: FormState | None = None
        """The most recent war room setup."""
        self.free_play: Dials | None = None
        """The dials of the game on the board, if it is free play."""
        self.situation = ""
        """The entry of the war room's list that the current game was started from; "" for the form."""

    @property
    def warnings(self) -> list[str]:
        """The current warnings about the data folder and invalid key bindings."""
        return [*self.home.warnings, *filter(None, [self._refused_keys])]

    @property
    def warning(self) -> str:
        return next(iter(self.warnings), "")

    @property
    def room(self) -> Size:
        """The size to draw at: the terminal's, but no smaller than the minimum."""
        return Size(max(MIN_WIDTH, self.size.width), max(MIN_HEIGHT, self.size.height))

    @abstractmethod
    def select_level(self, id: str) -> None: ...

    @abstractmethod
    def show_campaign(self, level: str = "") -> None: ...

    @abstractmethod
    def start_level(self, id: str) -> None: ...

    @abstractmethod
    def open_level(self, level: "Level") -> None: ...

    @abstractmethod
    def start_encore(self, id: str) -> None: ...

    @abstractmethod
    def open_exam(self, id: str = "", anew: bool = False) -> None: ...

    @abstractmethod
    def resume(self, unfinished: "Unfinished", failed: ErrorCallback) -> None: ...

    @abstractmethod
    def replay_last_play(self, id: str, failed: ErrorCallback) -> None: ...

    @abstractmethod
    def show_board(self, session: "Session") -> None: ...

    @abstractmethod
    def present(self, show: "Presentation") -> None: ...

    @abstractmethod
    def show_situations(self) -> None: ...

    @abstractmethod
    def show_war_room(self, setting: "Setting | None" = None) -> None: ...

    @abstractmethod
    def show_free_play(self) -> None: ...

    @abstractmethod
    def return_to_war_room(self, setting: "Setting | None") -> None: ...

    @abstractmethod
    def show_codex(self, entry: str = "") -> None: ...

    @abstractmethod
    def play_setting(self, setting: "Setting") -> None: ...

    @abstractmethod
    def resume_setting(self, unfinished: "Unfinished", failed: ErrorCallback) -> None: ...

    @abstractmethod
    def new_warning(self) -> str: ...
