"""Oral messages on a map: the routes by which an order travels."""

from engine.util.grammar import join_names, number_word
from levels.phrases import shown
from tui.view.draw.toned import Caption
from tui.view.generals.vote_account import VoteAccount
from tui.view.stage.presenter import Presenter


class Routes(VoteAccount):
    def unused_roads(self) -> str:
        machine, name = self.machine, self.sight.name
        if machine.count == len(machine.neighbours[0]):
            return ""
        used = join_names([name(p) for p in machine.instances[(0,)][0]])
        more = number_word(machine.count + 1)
        return (
            f"{name(0)} writes only to {used}: no {more} of his neighbours have separate routes to every camp."
        )

    def routes(self, process: int) -> list[Caption]:
        machine = self.machine
        if machine.depth > 1:
            return []
        ballot, (_, ways) = self.sight.ballots(process)[0], machine.instances[(0,)]
        lines: list[Caption] = []
        for place, (first, vote) in enumerate(zip(ballot.voters, ballot.votes, strict=True)):
            camps = () if first == process else ways[process][place][:-1]
            route = f"via {' '.join(map(self.sight.name, camps))}" if camps else f"from {self.sight.name(0)}"
            lines.append((f"{shown(vote)} {route}",))
        return lines


class GraphPresenter(Presenter):
    account = Routes
