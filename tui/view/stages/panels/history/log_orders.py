"""Log entries for protocols that relay orders: who told whom what, and whether it was a lie."""

from collections.abc import Collection, Iterable, Sequence
from typing import Final

from levels.phrases import format_sentence, initial, join_names, shown
from levels.rounds import round_label
from tui.view.draw.chronicle import Event
from tui.view.stages.panels.visibility import Visibility, VisibleMessage

KINDS: Final = frozenset(("started", "altered", "sent", "captured", "delivered", "decided"))


def log_events(sight: Visibility) -> Iterable[tuple[int, Event]]:
    """The events, each with its round."""
    if sight.has_commander and sight.knows_order() and sight.round:
        order = shown(sight.model.inputs[0])
        whose = "true order" if sight.kind(0) == "traitor" else "order"
        yield 1, Event(round_label(sight.model.machine, 1), f"{sight.name(0)}'s {whose} is {order}.")
    # Letters at the gate have been sent already, so they are not drafts.
    by_sender: dict[tuple[int, int], list[VisibleMessage]] = {}
    for each in sight.visible_messages:
        if each.state != "draft":
            by_sender.setdefault((each.round, each.sender), []).append(each)
    taken = {entry.serial for entry in sight.run.journal if entry.kind == "captured"}
    for (round_, speaker), sent in sorted(by_sender.items()):
        for text, group in _sentences_for(sight, speaker, sent, taken):
            yield round_, Event(round_label(sight.model.machine, round_), text, _matters(group, sent))
    if not sight.scene.task:
        yield from ((sight.round + 1, event) for event in _decided(sight))


def _matters(group: Sequence[VisibleMessage], sent: Sequence[VisibleMessage]) -> bool:
    """Whether the result depends on these messages or, if that is unknown, whether the sender misbehaved."""
    if any(message.rests is not None for message in group):
        return any(message.rests for message in group)
    return any(
        (message.honest is not message.payload and message.honest != message.payload)
        or message.state == "captured"
        for message in sent
    )


def _sentences_for(
    sight: Visibility, speaker: int, sent: Sequence[VisibleMessage], taken: Collection[int]
) -> Iterable[tuple[str, Sequence[VisibleMessage]]]:
    """Yield (sentence, messages) for a general's messages. `taken` holds the captured serial numbers."""
    short = sorted((t for t in sent if len(t.path) < 2), key=lambda t: t.receiver)
    groups: dict[tuple[tuple[int, ...], str, bool, str, bool], list[VisibleMessage]] = {}
    for message in short:
        differs = not message.lie and message.honest != message.payload
        rule = shown(getattr(message.honest, "order", None)) if differs else ""
        groups.setdefault((message.path, message.order, message.lie, rule, message.serial in taken), []).append(
            message
        )
    for (path, order, lie, rule, captured), group in groups.items():
        names = _receiver_names(sight, speaker, path, [t.receiver for t in group])
        text = f"{_subject_name(sight, speaker)} told {names} {_content(sight, path, order)}"
        if lie:
            each = "a lie" if len(group) == 1 else "a lie to each"
            text += f": {each}, since {_truth(sight, path, group[0])}"
        if rule:
            text += f"; the rule says {rule}"
        if captured:
            text += "; the letter was taken" if len(group) == 1 else "; the letters were taken"
        yield f"{text}.", group
    long = [t for t in sent if len(t.path) > 1]
    alike = {t.path: t for t in long}
    if (
        len({t.receiver for t in long}) > 2
        and all(not t.lie and t.state == "sent" for t in long)
        and len({(t.path, t.order) for t in long}) == len(alike)
    ):
        notes = ", ".join(_note(sight, message) for message in alike.values())
        yield f"{_subject_name(sight, speaker)} told all the others what he had heard: {notes}.", long
        return
    heard: dict[int, list[VisibleMessage]] = {}
    for message in long:
        heard.setdefault(message.receiver, []).append(message)
    for receiver, received in sorted(heard.items()):
        notes = ", ".join(_note(sight, message) for message in received)
        name = _object_name(sight, receiver)
        yield f"{_subject_name(sight, speaker)} told {name} what he had heard: {notes}.", received


def _note(sight: Visibility, message: VisibleMessage) -> str:
    """Abbreviate a message: "L3 A" if L3 said ATTACK, "L3: L2 A" if L3 said that L2 said so."""
    who = ": ".join(sight.name(p) for p in reversed(message.path[1:]))
    return f"{who} {initial(message.order or None)}{' (a lie)' if message.lie else ''}"


def _content(sight: Visibility, path: tuple[int, ...], order: str) -> str:
    if not order:
        return "nothing"
    if path:
        return f"that {sight.name(path[0])} said {shown(order)}"
    return f"to {shown(order)}" if sight.has_commander else f"that his own order is {shown(order)}"


def _truth(sight: Visibility, path: tuple[int, ...], message: VisibleMessage) -> str:
    order = shown(getattr(message.honest, "order", None))
    if path:
        return f"{sight.name(path[-1])} had told him {order}"
    return f"{'the' if sight.has_commander else 'his own'} order was {order}"


def _receiver_names(sight: Visibility, speaker: int, path: tuple[int, ...], receivers: Sequence[int]) -> str:
    others = set(sight.processes) - {speaker, *path}
    if len(receivers) > 2 and set(receivers) == others:
        return "all the others"
    return join_names([_object_name(sight, p) for p in receivers])


def _is_you(sight: Visibility, process: int) -> bool:
    return sight.viewers is not None and sight.viewers == frozenset((process,))


def _subject_name(sight: Visibility, process: int) -> str:
    return "You" if _is_you(sight, process) else sight.name(process)


def _object_name(sight: Visibility, process: int) -> str:
    return "you" if _is_you(sight, process) else sight.name(process)


def _decided(sight: Visibility) -> Iterable[Event]:
    orders = dict.fromkeys(order for p, order in enumerate(sight.decided) if order and _decides(sight, p))
    for order in orders:
        deciders = [p for p, o in enumerate(sight.decided) if o == order and _decides(sight, p)]
        names = join_names([_object_name(sight, p) for p in deciders])
        verb = shown(order).lower()
        plural = len(deciders) > 1 or _is_you(sight, deciders[0])
        dawn = [e for e in sight.run.journal if e.kind == "decided" and e.process in deciders]
        text = format_sentence(f"{names} {verb if plural else verb + 's'}")
        yield Event("dawn", text, sight.rests(dawn, True))


def _decides(sight: Visibility, process: int) -> bool:
    """Whether a general decides at the end. A commander decides before sending."""
    return not (sight.has_commander and process == 0)
