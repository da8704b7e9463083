"""Combines screenshots into one SVG that loops through them, using only CSS."""

import re
from collections import defaultdict
from collections.abc import Sequence
from itertools import accumulate

_RULE = re.compile(r"\.(s-r\d+) \{ (.*?) \}\n")
_SHAPE = re.compile(r'<rect fill="[^>]* height="24.65"/>|<text class="(s-r\d+)"[^>]*>([^<]*)</text>')


def animated_svg(frames: Sequence[tuple[str, float]], still: int = 0) -> str:
    """One SVG from (screenshot, seconds) pairs. With reduced motion or without CSS, it shows frame `still`.

    Each shape is written once, in a group that is visible during the frames that have it.
    """
    styles: dict[str, str] = {}
    shapes: dict[str, list[int]] = defaultdict(list)
    for number, (svg, _) in enumerate(frames):
        # Every screenshot numbers its styles differently.
        names = {name: styles.setdefault(rule, f"c{len(styles)}") for name, rule in _RULE.findall(svg)}
        for found in _SHAPE.finditer(svg):
            if not found[1] or found[2].strip():
                shapes[found[0].replace(found[1], names[found[1]], 1) if found[1] else found[0]].append(number)
    groups: dict[tuple[bool, tuple[int, ...]], list[str]] = defaultdict(list)
    for shape, numbers in shapes.items():
        groups[shape.startswith("<text"), tuple(numbers)].append(shape)

    *starts, total = accumulate((seconds for _, seconds in frames), initial=0.0)
    css = [f".{name} {{ {rule} }}" for rule, name in styles.items()]
    css.append("@media (prefers-reduced-motion) { g { animation: none !important } }")
    body = []
    for id, ((_, shown), members) in enumerate(sorted(groups.items())):
        changes = [at for at in range(len(frames)) if not at or (at in shown) != (at - 1 in shown)]
        steps = " ".join(f"{starts[at] / total:.2%} {{ opacity: {int(at in shown)} }}" for at in changes)
        css.append(f"@keyframes k{id} {{ {steps} }}")
        style = f"animation: k{id} {total:g}s step-end infinite"
        body += [f'<g opacity="{int(still in shown)}" style="{style}">', *members, "</g>"]
    window = _SHAPE.sub("", _RULE.sub("", frames[0][0])).replace("</style>", "\n".join([*css, "</style>"]))
    window = re.sub(r'<g class="s-matrix"[^>]*>', lambda found: "\n".join([found[0], *body]), window)
    return re.sub(r"\n\s*\n", "\n", window)
