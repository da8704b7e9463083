"""Group communication: the lists of members, and the share that each member cuts."""

from collections.abc import Sequence
from typing import Any

from engine.model.day import TimeoutAction
from engine.protocols.middleware.group.messages import Copy, News
from engine.util.grammar import join_names
from tui.view.generals.bands.chart_rows import Step
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.stage.presenter import Notes, Presenter

RESOURCE_BAR_WIDTH = 12
"""The width of the bar for the whole shared resource, in cells."""


class GroupNarrator(DayNarrator):
    """A group in which one member sends one message."""

    def action(self, deed: TimeoutAction) -> str:
        return f"gives up on {deed.key}"

    def result(self, step: Step) -> str:
        if step.before.log or not step.after.log:
            return ""
        return f"cuts 1/{len(step.after.views[step.after.log[0][0] - 1])}"

    def failure(self) -> DayCause | None:
        if self.goal != "view-synchrony":
            return None
        cuts = [
            step for step in self.steps if self.result(step) and step.process not in self.day.run.now.crashed
        ]
        if not cuts:
            return DayCause("no survivor ever got the message, so nobody cut a share", ())
        if len({self.result(step) for step in cuts}) > 1:
            return DayCause("the group split up, and only those who stay on each other's lists count", cuts)
        readers = self.names(sorted(step.process for step in cuts))
        if all(len(self.states[step.process].views) == 1 for step in cuts):
            return DayCause(
                f"{readers} got the message in time, so no list changed, and the shares match", cuts
            )
        when = "before" if cuts[0].after.log[0][0] == 1 else "after"
        return DayCause(f"{readers} got the message {when} the list changed, so the shares match", cuts)

    def success(self) -> Evidence:
        return [*self.turning_points(), *self.timeouts(), *(step for step, _ in self.work())]


class GroupPresenter(Presenter):
    columns = {
        "view": ("list number", "is on list {}"),
        "members": ("on the list", "counts {} as members"),
        "heard last": ("last message", "last read {} message"),
        "in all": ("messages read", "has read {} in all"),
        "among": ("list size then", "read it among {}"),
        "held back": ("held back", "is holding back {}"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        state = now.states[process]
        return super().facts(process, now) | ({"view": f"{state.view} (ending)"} if state.flushing else {})

    def work(self, step: Step) -> str:
        """A change of a member's list."""
        before, after = step.before.members, step.after.members
        gone = [self.machine.names[member] for member in before if member not in after]
        return f"crosses off {join_names(gone)}: list of {len(after)}" if gone else ""

    def narrator(self, couriers: bool) -> type[DayNarrator] | None:
        return GroupNarrator if sum(self.machine.programme) == 1 and not couriers else None

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        state = states[process]
        if sum(self.machine.programme) != 1 or not state.log:
            return None
        view = state.views[state.log[-1][0] - 1]
        share = ("#" * (RESOURCE_BAR_WIDTH // len(view))).ljust(RESOURCE_BAR_WIDTH, ".")
        return f"cut 1/{len(view)} ({share})", "among " + ", ".join(self.machine.names[p] for p in view)

    def message_texts(self, payloads: Sequence[Any]) -> Sequence[str]:
        """Sequence numbers are left out unless they matter."""
        if sum(self.machine.programme) != 1 or self.machine.ordering == "total":
            return super().message_texts(payloads)
        return [self._text(payload) for payload in payloads]

    def _text(self, payload: Any) -> str:
        match payload:
            case Copy():
                return f"{self.machine.names[payload.author]}'s message"
            case News(suspects):
                return "cross off " + ", ".join(self.machine.names[p] for p in suspects)
        return str(self.machine.message_text(payload))
