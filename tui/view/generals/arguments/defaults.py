"""Three tents with their defaults. After an answer, one traitor's best attack is played out among them."""

from dataclasses import dataclass

from engine.model.orders import ATTACK
from levels.generals.arguments.defaults import LIEUTENANTS, BestAttack, DefaultsCase
from levels.phrases import shown
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import Drawing
from tui.view.generals.arguments import CaseView
from tui.view.generals.exhibits.camps import CampMap, CampRoad, Label, LabelledCamp, nameplate


@dataclass(frozen=True)
class NightOfBribes(CaseView[DefaultsCase]):
    def draw(self, room: RenderContext) -> Drawing:
        attack = None if self.verdict == "open" else self.case.evidence(self.marks)
        camps = tuple(self._camp(general, attack) for general in range(3))
        falls = attack is not None and all(camp.marches for p, camp in enumerate(camps) if p != attack.traitor)
        note = f"If {self.case.targets[attack.traitor]} lies:" if attack else ""
        return CampMap(camps, self._roads(attack), falls, note=note).draw(room)

    def _camp(self, general: int, attack: BestAttack | None) -> LabelledCamp:
        case, marked = self.case, general in self.marks
        habit = (
            f"a tie means {shown(case.defaults[general])}" if general else f"plans to order {shown(case.order)}"
        )
        at = (general, 0) if self.rows else None
        bribe = Label("worth it" if marked else "unmarked", style="gold bold" if marked else "muted", at=at)
        if attack is None:
            style, deed = "loyal", ""
        elif general == attack.traitor:
            style, deed = "lie", "suppose he lies"
        else:
            style = attack.ballots[general].result if general else case.order
            deed = f"1 : 1, so he {style}s" if general else f"{style}s"
        labels = nameplate(case.targets[general]), Label(habit), bribe, Label(deed, style=style)
        return LabelledCamp(labels, style, marches=style == ATTACK)

    def _roads(self, attack: BestAttack | None) -> tuple[CampRoad, ...]:
        if attack is None:
            return CampRoad(0, 1), CampRoad(0, 2), CampRoad(1, 2, arrow=False)
        roads = []
        for tent, ballot in attack.ballots.items():
            own, note = ballot.votes[tent - 1], ballot.votes[2 - tent]
            roads.append(CampRoad(0, tent, Label(shown(own)), "network" if attack.traitor else "lie"))
            if attack.traitor:
                roads.append(CampRoad(attack.traitor, tent, Label(shown(note)), "lie"))
        if not attack.traitor:
            roads.append(CampRoad(1, 2, Label("true notes", style="muted"), arrow=False))
        return tuple(roads)

    def facts(self) -> list[str]:
        case = self.case
        ties = (f"For {case.targets[p]}, a tie means {shown(case.defaults[p])}." for p in LIEUTENANTS)
        return [
            f"{case.targets[0]} orders {shown(case.order)}.",
            "Each lieutenant counts the order and the other's note.",
            *ties,
        ]
