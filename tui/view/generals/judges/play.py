"""The view of the judge "play": a Paxos proposer faces the acceptors, and knows only their answers."""

from dataclasses import dataclass
from typing import Any, NamedTuple

from engine.model.run import Run
from engine.protocols.paxos.machine import Paxos
from engine.protocols.paxos.messages import Accepted, Proposer, chosen, voters
from engine.util.grammar import join_names, upper
from levels.generals.judges import Outcome, PlanSetting
from levels.generals.judges.play import Acceptors, Play
from levels.generals.tasks.plan import Plan
from levels.phrases import shown
from tui.view.board.pixels import portrait
from tui.view.draw.body import Body, Prose
from tui.view.draw.lines import Line, wrap
from tui.view.draw.sketch import Sketch, between, columns
from tui.view.generals.judges import JudgeView, verdict_line
from tui.view.generals.plans import props
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.knobs import PlanView


class Scribe(NamedTuple):
    """An acceptor: its answer, its votes once the plan is judged, and whether it made another order final."""

    name: str
    answer: str
    votes: tuple[str, ...]
    decisive: bool = False


@dataclass(frozen=True, kw_only=True)
class Council(PlanView):
    """Scribes at their desks, and the proposal below them. `reason` explains an unsafe proposal."""

    scribes: tuple[Scribe, ...]
    reason: str
    preference: str = ""

    def paint(self, sheet: Sketch) -> None:
        height = min(sheet.height, 17)
        top, width = props.stage(sheet, height), sheet.width // len(self.scribes)
        middle, bottom = sheet.width // 2, top + height - 1
        for x, scribe in zip(columns(sheet.width, len(self.scribes)), self.scribes, strict=True):
            style, road = "plain" if scribe.answer else "muted", ((middle, bottom - 2), (x, top + 6))
            said = [
                line for part in (scribe.answer or "no answer").split("; ") for line in wrap(part, width - 1)
            ]
            for y, line in enumerate(said[-3:], top + 3 - len(said[-3:])):
                sheet.centre(x, y, line, style)
            decisive = scribe.decisive and self.progress == 1
            portrait(
                sheet, x, top + 3, "", "lie" if decisive else "network" if scribe.answer else "line", "scribe"
            )
            sheet.centre(
                x, top + 5, scribe.name if len(scribe.name) < width else scribe.name.split()[-1], style
            )
            if scribe.answer and not (scribe.votes and self.progress == 1):
                props.trail(sheet, *road, sheet.glyphs.road, "line")
            if self.progress < 1 and scribe.answer:
                sheet.put(*between(*road, self.progress), sheet.glyphs.square, "gold")
            elif self.progress == 1:
                for index, vote in enumerate(scribe.votes):
                    marked = decisive and not index
                    text = ("*" if marked else "") + (vote if width > 14 else vote.split()[-1])
                    sheet.centre(x, top + 6 + index, text, "lie bold" if marked else "plain")
        if self.progress == 1 and any(scribe.decisive for scribe in self.scribes):
            sheet.centre(middle, top + 8, "* these votes had made an order final", "lie bold")
        portrait(sheet, middle, bottom - 2, "", "gold", "general")
        sheet.write(middle + 4, bottom - 2, "you", "gold")
        sheet.write(middle + 4, bottom - 1, self.preference and f"prefer {self.preference}", "gold")
        props.controls(sheet, bottom, self.dials)


def _seat(judge: Play, setting: PlanSetting) -> tuple[Run[Any], int] | None:
    """The run and the player's process, if the player's single knob is the proposal of one Paxos proposer."""
    seats = setting.scenario.get("mutants", ())
    if not isinstance(judge.stage.scenario.machine, Paxos) or len(seats) != 1 or len(setting.labels) != 1:
        return None
    try:
        return judge.run(setting), seats[0]
    except ValueError:
        return None


def _answers(player: Proposer, pause: str = ";") -> dict[int, str]:
    return {
        p: f"promises; voted {shown(value)}{pause} in ballot {ballot}" if ballot else "promises; never voted"
        for p, ballot, value in player.promises
    }


def _preference(judge: Play, seat: int) -> str:
    inputs = judge.stage.scenario.given.get("inputs", ())
    return shown(inputs[seat]) if seat < len(inputs) else ""


def facts(judge: Play) -> list[str]:
    task = Plan(judge.stage, judge.task)
    if (found := _seat(judge, task.setting(task.start))) is None:
        return []
    run, seat = found
    machine, answers = judge.stage.scenario.machine, _answers(run.now.states[seat], pause="")
    assert isinstance(machine, Paxos)
    lines = [f"{upper(run.protocol.name(p))}: {answers.get(p, 'no answer')}." for p in machine.acceptors]
    return lines + [f"You prefer {order}." for order in (_preference(judge, seat),) if order]


def build(draft: Draft) -> Council | None:
    judge, fields = draft.task.judge_, draft.fields()
    assert isinstance(judge, Play)
    if (found := _seat(judge, draft.setting)) is None:
        return None
    run, seat = found
    player = run.now.states[seat]
    sent = [entry for entry in run.journal if entry.kind == "sent"] if draft.judged else []
    votes = dict.fromkeys(
        (e.process, f"{'voted' if e.payload.ballot < player.ballot else 'now'} {shown(e.payload.value)}")
        for e in sent
        if isinstance(e.payload, Accepted)
    )
    acceptors = [p for p, state in enumerate(run.now.states) if hasattr(state, "accepted")]
    final, reason, decisive = chosen(run.now, acceptors, len(acceptors) // 2 + 1), "", list[int]()
    if draft.judged and final and final[0][0] < player.ballot and final[0][1] != player.value:
        decisive = list(voters(run.now, acceptors, final[0]))
        names, (ballot, order) = join_names([run.protocol.name(p) for p in decisive]), final[0]
        reason = f"{upper(names)} had voted {shown(order)} in ballot {ballot}, so it was already final."
        fields |= {"why": reason, "cause": fields["cause"] and reason}
    answers = _answers(player)
    scribes = tuple(
        Scribe(
            run.protocol.name(p),
            answers.get(p, ""),
            tuple(vote for by, vote in votes if by == p),
            p in decisive,
        )
        for p in acceptors
    )
    return Council(scribes=scribes, reason=reason, preference=_preference(judge, seat), **fields)


def space(judge: Play) -> tuple[int, int]:
    return (44, judge.stage.scenario.processes + 1)


def result(acceptors: Acceptors, outcome: Outcome) -> Body:
    votes = {name: f"{shown(value)} in ballot {ballot}" for name, (ballot, value) in acceptors.votes.items()}
    lines = (Line(f"{upper(name)}: {votes.get(name, text)}") for name, text in acceptors.accepted.items())
    return Prose((verdict_line(outcome), Line("The latest votes:", "muted"), *lines))


VIEW = JudgeView(result=result, space=space, build=build, facts=facts)
