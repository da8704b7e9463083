"""Heartbeats: what each watcher believes about the outpost."""

from tui.view.presenters.base import Presenter


class HeartbeatPresenter(Presenter):
    roles = {"believes": "believes {}"}
