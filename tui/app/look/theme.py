"""The game's three themes, and the style of each tone in them.

Drawings use only tones: names such as "attack", "lie" and "muted". `Ink` converts a tone to a terminal style
for a theme and colour depth. Without colour it uses bold, underline and reverse instead. Drawings never rely
on colour alone.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from functools import lru_cache
from typing import Any, Final, Literal

from rich.style import Style
from textual.app import App
from textual.theme import Theme

Depth = Literal["none", "sixteen", "full"]


@dataclass(frozen=True, slots=True)
class ThemeColours:
    """A theme's colours, by role.

    `ground` is the screen background, `panel` the background inside a frame, and `chosen` that of the cursor.
    On these, text colours have a contrast of at least 4.5:1, and lines at least 3:1.
    """

    ground: str
    panel: str
    chosen: str
    text: str
    muted: str
    gold: str
    attack: str
    retreat: str
    lie: str
    holds: str
    network: str
    line: str


NIGHT: Final = "strategikon-night"
PARCHMENT: Final = "strategikon-parchment"
CONTRAST: Final = "strategikon-contrast"

PALETTES: Final[Mapping[str, ThemeColours]] = {
    NIGHT: ThemeColours(
        ground="#15121b",
        panel="#1d1925",
        chosen="#332a47",
        text="#ece6da",
        muted="#a79fb3",
        gold="#e0b84c",
        attack="#ff8a5c",
        retreat="#6db7ff",
        lie="#f06fa6",
        holds="#8fd694",
        network="#b48ade",
        line="#6e647d",
    ),
    PARCHMENT: ThemeColours(
        ground="#f7f0df",
        panel="#efe5cd",
        chosen="#ead9b0",
        text="#2a2118",
        muted="#6b5d4b",
        gold="#7a5200",
        attack="#a83200",
        retreat="#0b5394",
        lie="#9c1458",
        holds="#1f6b2b",
        network="#6a2c8c",
        line="#8c7d66",
    ),
    CONTRAST: ThemeColours(
        ground="#000000",
        panel="#000000",
        chosen="#303030",
        text="#ffffff",
        muted="#d0d0d0",
        gold="#ffd84d",
        attack="#ffb000",
        retreat="#7cc4ff",
        lie="#ff8fc7",
        holds="#a6f5a6",
        network="#d9b3ff",
        line="#ffffff",
    ),
}

# On a 16-colour terminal, similar shades would collapse into the same colour, so each role is given
# one of the 16 explicitly. These are their usual values.
_SIXTEEN_DARK: Final = ThemeColours(
    ground="#000000",
    panel="#000000",
    chosen="#000000",
    text="#ffffff",
    muted="#aaaaaa",
    gold="#ffff55",
    attack="#ff5555",
    retreat="#55ffff",
    lie="#ff55ff",
    holds="#55ff55",
    network="#aa00aa",
    line="#555555",
)
_SIXTEEN_LIGHT: Final = ThemeColours(
    ground="#ffffff",
    panel="#ffffff",
    chosen="#ffffff",
    text="#000000",
    muted="#555555",
    gold="#aa5500",
    attack="#aa0000",
    retreat="#0000aa",
    lie="#aa00aa",
    holds="#00aa00",
    network="#00aaaa",
    line="#555555",
)
ANSI_PALETTES: Final[Mapping[str, ThemeColours]] = {
    NIGHT: _SIXTEEN_DARK,
    PARCHMENT: _SIXTEEN_LIGHT,
    CONTRAST: _SIXTEEN_DARK,
}

_TITLES: Final = {NIGHT: "Night", PARCHMENT: "Parchment", CONTRAST: "High contrast"}


def title(theme: str) -> str:
    return _TITLES.get(theme, theme)


def depth_of(app: App[Any]) -> Depth:
    if app.no_color:
        return "none"
    if app.console.color_system in (None, "standard", "windows"):
        return "sixteen"
    return "full"


def palette(theme: str, depth: Depth = "full") -> ThemeColours:
    """A theme's colours. Unknown themes get those of the night theme."""
    table = ANSI_PALETTES if depth == "sixteen" else PALETTES
    return table.get(theme, table[NIGHT])


def themes(depth: Depth = "full") -> tuple[Theme, ...]:
    return tuple(_theme(name, palette(name, depth)) for name in PALETTES)


def _theme(name: str, roles: ThemeColours) -> Theme:
    return Theme(
        name=name,
        primary=roles.gold,
        secondary=roles.network,
        accent=roles.gold,
        warning=roles.attack,
        error=roles.lie,
        success=roles.holds,
        foreground=roles.text,
        background=roles.ground,
        surface=roles.panel,
        panel=roles.panel,
        dark=name != PARCHMENT,
        text_alpha=1.0,
        variables=variables(roles),
    )


def variables(roles: ThemeColours) -> dict[str, str]:
    """The CSS variables: our own roles, plus overrides of Textual's."""
    own = {key: value for key, value in asdict(roles).items() if key not in ("attack", "retreat", "panel")}
    return own | {
        "frame-ground": roles.panel,
        "vote-attack": roles.attack,
        "vote-retreat": roles.retreat,
        "traitor": roles.lie,
        "loyal": roles.holds,
        "text-muted": roles.muted,
        "border": roles.gold,
        "border-blurred": roles.line,
        "scrollbar": roles.line,
        "scrollbar-hover": roles.gold,
        "scrollbar-active": roles.gold,
        "scrollbar-background": roles.panel,
        "scrollbar-background-hover": roles.panel,
        "scrollbar-background-active": roles.panel,
        "scrollbar-corner-color": roles.panel,
        "block-cursor-background": roles.chosen,
        "block-cursor-foreground": roles.text,
        "block-cursor-text-style": "bold",
        "input-cursor-background": roles.gold,
        "input-cursor-foreground": roles.ground,
        "input-selection-background": roles.chosen,
        "footer-key-foreground": roles.gold,
        "link-color": roles.gold,
    }


# Tone -> palette role.
_ROLE: Final = {
    "plain": "text",
    "muted": "muted",
    "gold": "gold",
    "attack": "attack",
    "retreat": "retreat",
    "lie": "lie",
    "loyal": "holds",
    "network": "network",
    "line": "line",
}
# The styles used when colour is off.
_COLOURLESS: Final = {
    "gold": Style(bold=True),
    "attack": Style(bold=True),
    "retreat": Style(underline=True),
    "lie": Style(bold=True, underline=True),
    "loyal": Style(bold=True),
    "muted": Style(),
}


@dataclass(frozen=True, slots=True)
class Ink:
    """Converts a drawing's style names to Rich styles.

    A name is a tone plus any of `bold`, `under` and `chosen`, in any order: "attack bold chosen". `chosen` adds
    the cursor's background, or reverse video if there are too few colours. `solid` makes the tone a cell's
    background. So does `edge`, for the cell's brackets, which are seen only without colour. `on-gold`
    and its like name a background, for the lower half of a sprite's cell.
    """

    theme: str
    depth: Depth = "full"

    def __call__(self, name: str) -> Style:
        """The style for a name. Unknown words are ignored, so that drawing never fails."""
        return _style(self.theme, self.depth, name)

    @property
    def blank(self) -> Style:
        """The style of empty space in a panel."""
        return self("plain")


@lru_cache(maxsize=1024)
def _style(theme: str, depth: Depth, name: str) -> Style:
    roles = palette(theme, depth)
    words = name.split()
    tone = next((word for word in words if word in _ROLE), "plain")
    chosen = "chosen" in words
    weight = Style(bold="bold" in words or None, underline="under" in words or None)
    if depth == "none":
        ground = Style(color=roles.text, bgcolor=roles.panel, reverse=chosen or None)
        return ground + _COLOURLESS.get(tone, Style()) + weight
    if "solid" in words or "edge" in words:
        colour = getattr(roles, _ROLE[tone])
        return Style(color=colour if "edge" in words else roles.ground, bgcolor=colour) + weight
    if depth == "sixteen" and chosen:
        # Use a single colour, since a reversed multicoloured line is unreadable.
        return Style(color=roles.text, bgcolor=roles.panel, reverse=True) + weight
    below = next((word.removeprefix("on-") for word in words if word.startswith("on-")), "")
    background = getattr(roles, _ROLE[below]) if below in _ROLE else roles.chosen if chosen else roles.panel
    return Style(color=getattr(roles, _ROLE[tone]), bgcolor=background) + weight


def ink_for(app: App[Any]) -> Ink:
    return Ink(app.theme, depth_of(app))
