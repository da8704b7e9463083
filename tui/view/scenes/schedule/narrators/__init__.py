"""What each protocol's messages mean in a day, and why the day ended as it did."""

from typing import Any

from engine.day import FaultSchedule
from levels.tasks.day import FaultInjectionTask
from tui.view.scenes.schedule.narrators.base import Narrator
from tui.view.scenes.schedule.narrators.broadcasts import GroupNarrator, PubSubNarrator, SlotNarrator
from tui.view.scenes.schedule.narrators.locks import LockNarrator, MutexNarrator
from tui.view.scenes.schedule.narrators.paxos import PaxosNarrator
from tui.view.scenes.schedule.narrators.pbft import PbftNarrator
from tui.view.scenes.schedule.narrators.raft import RaftNarrator
from tui.view.scenes.schedule.narrators.rpc import RemoteCallNarrator


def narrator(task: FaultInjectionTask, day: FaultSchedule) -> Narrator:
    goal = task.stage.goal
    return _kind(task)(task.protocol, day, goal.name if goal.verb == "break" or goal.name == "cycle" else "")


def _kind(task: FaultInjectionTask) -> type[Narrator]:
    machine: Any = task.protocol.machine
    if task.terms.couriers and machine.id != "paxos":
        return Narrator
    match machine.id:
        case "remote-call" if machine.requests == 1:
            return RemoteCallNarrator
        case "raft" if machine.terms <= 2 and machine.commands == 1 and not machine.heartbeats:
            return RaftNarrator
        case "ricart-agrawala" if machine.entries == 1:
            return MutexNarrator
        case "group-communication" if sum(machine.programme) == 1:
            return GroupNarrator
        case "landing-slots" if machine.rule == "tell":
            return SlotNarrator
        case "lock-service":
            return LockNarrator
        case "publish-subscribe":
            return PubSubNarrator
        case "paxos":
            return PaxosNarrator
        case "pbft":
            return PbftNarrator
    return Narrator
