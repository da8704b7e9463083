"""Marks the map at dawn with the reason for a decision."""

from dataclasses import replace

from levels.phrases import shown
from tui.view.stages.scenes.decide.camps import Label, Map, Road
from tui.view.stages.scenes.decide.worlds import by_order
from tui.view.verdicts import dawn


class Dawning(dawn.Dawning):
    def marked(self, picture: Map, process: int) -> Map:
        """The map with the reason for one general's decision, and with what misread letters meant."""
        camps, card, roads = list(picture.camps), picture.card, picture.roads
        for p, camp in enumerate(camps):
            name, deed, *letters = camp.labels
            if self.misread(p):
                letters.append(Label(f"he meant {shown(self.sent(p))}", "misread", "gold", late=True))
            if p == process == 0 and self.sight.has_commander:
                deed = replace(deed, text=f"loyal, orders {shown(self.meant)}", short="loyal", marked=True)
            elif p == process and (p != self.general or self.decision(p) == self.order):
                why, does = self.why(p)[1:], deed.text
                marked = bool(why[0]) or p != self.general
                deed = replace(deed, text=why[0] + does, short=why[-1] + does, shortest=does, marked=marked)
            camps[p] = replace(camp, labels=(name, deed, *letters))
        ballot = self.ballot(process)
        if ballot and len(camps) > 3 and (process != self.general or ballot.result == self.order):
            # A general's own vote is the order that he got from the commander.
            votes = {
                0 if p == process else p: vote for p, vote in zip(ballot.voters, ballot.votes, strict=True)
            }
            who = "You count" if process == self.general else f"{self.sight.name(process)} counts"
            count = (Label(who, style="gold"), *by_order({self.sight.name(p): votes[p] for p in sorted(votes)}))
            card = (*(replace(label, late=True) for label in count), *([Label("")] if card else []), *card)
            if process != self.general:
                roads += tuple(Road(p, process, letter=v[0].upper(), visible=False) for p, v in votes.items())
        return replace(picture, camps=tuple(camps), roads=roads, card=card)
