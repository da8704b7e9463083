"""Lamport's mutual exclusion: clocks, requests and crossings of the bridge."""

from typing import Any

from tui.view.stage.presenter import Presenter


class MutexPresenter(Presenter):
    roles = {"bridge": "{}"}
    columns = {
        "clock": ("logical clock", "is at logical time {}"),
        "bridge": ("status", "is {}"),
        "crossed": ("times crossed", "has made {} crossings"),
        "replies": ("replies so far", "has {} replies"),
        "held back": ("must answer", "owes a reply to {}"),
        "queue": ("requests queued", "has queued the requests {}"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        state = now.states[process]
        status = {"away": "not waiting", "waiting": f"queued at {state.stamp}", "inside": "on the bridge"}
        return super().facts(process, now) | {"bridge": status[state.stage]}
