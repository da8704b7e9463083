"""Heartbeats: what each watcher believes about the outpost."""

from tui.view.stage.presenter import Presenter


class HeartbeatPresenter(Presenter):
    roles = {"believes": "believes {}"}
