"""A server that moves: how long requests go to the wrong camp, and what short caches and losses cost."""

from dataclasses import replace
from typing import Any

import pytest

from engine.model.agents import Seeded
from engine.model.events import Message, RoundEnd, Send
from engine.model.faults import Faults
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.scripted_agents import Crashes, Script
from engine.model.timing.synchronous import Rounds
from engine.model.verdict import PropertyVerdict
from engine.oracle.explore import explore
from engine.protocols import PROTOCOLS, machine
from engine.protocols.middleware.naming import NO_ADDRESS, Directory, NamingClient, NamingMessage
from tests.engine.worlds import entries
from tests.soak import soak

DIRECTORY, OLD, NEW, R1 = range(4)


def country(captures: int | None = 0, crashes: int = 0, **parameters: Any) -> Rounds:
    service = machine("naming", **parameters)
    return Rounds(service, (None,) * service.processes, Faults(captures=captures, crashes=crashes))


def judged(model: Rounds, now: Any, name: str) -> PropertyVerdict:
    return find_property(model, name).judge(model, now)


def report(model: Rounds, **cast: Any) -> dict[str, Any]:
    return model.machine.report(model, play(model, cast).now)


def astray(run: Run[Any], moved: int) -> list[int]:
    """The ticks after the move in which requests went to the old camp, from the journal."""
    sent = entries(run, "sent")
    return [entry.round for entry in sent if entry.peer == OLD and entry.round >= moved]


class TestTheVector:
    def test_a_five_tick_cache_is_stale_for_five_ticks(self) -> None:
        """The server registers in tick 9, in which it moves. The client asked one tick before."""
        model = country(ttl=5, moves=9, register=1)
        run = play(model, {})
        assert astray(run, 9) == [10, 11, 12, 13, 14]
        assert judged(model, run.now, "staleness").holds
        assert judged(model, run.now, "found").holds
        why = "the directory named the old camp until tick 9; the last request to it: 14"
        assert judged(model, run.now, "staleness").why == why

    @pytest.mark.parametrize("ttl", [1, 2, soak(3), soak(5), soak(8)])
    def test_staleness_is_at_most_the_ttl_and_the_bound_is_tight(self, ttl: int) -> None:
        """For every time of the move there are at most ttl such requests, and in the worst case exactly ttl."""
        counts = []
        for moves in range(1, 25):
            model = country(ttl=ttl, moves=moves, periods=40)
            run = play(model, {})
            ticks = astray(run, moves)
            assert all(moves <= tick <= moves + ttl for tick in ticks)
            assert judged(model, run.now, "staleness").holds
            assert model.machine.report(model, run.now)["astray"] == len(ticks)
            counts.append(len(ticks))
        assert max(counts) == ttl

    @pytest.mark.soak
    def test_a_later_registration_means_longer_staleness(self) -> None:
        worst = {
            register: max(
                report(country(ttl=5, moves=m, register=register, periods=40))["astray"] for m in range(1, 25)
            )
            for register in (1, 2, 3)
        }
        assert worst == {1: 5, 2: 5, 3: 6}

    def test_shorter_caches_need_more_lookups(self) -> None:
        """Lookups in 24 ticks without a move, and the requests that were sent."""
        rows = {ttl: report(country(ttl=ttl, moves=0)) for ttl in (1, 2, 4, 6, 10)}
        assert {ttl: (row["lookups"], row["errands"]) for ttl, row in rows.items()} == {
            1: (8, 8),
            2: (6, 12),
            4: (4, 16),
            6: (3, 18),
            10: (2, 20),
        }
        assert {row["astray"] for row in rows.values()} == {0}

    @pytest.mark.soak
    def test_the_cheapest_ttl_for_at_most_two_stale_ticks(self) -> None:
        """Of all caches with at most two wrong requests, ttl 2 needs the fewest lookups."""
        worst = {
            ttl: max(report(country(ttl=ttl, moves=m, periods=40))["astray"] for m in range(1, 25))
            for ttl in range(1, 6)
        }
        assert max(ttl for ttl, count in worst.items() if count <= 2) == 2


class TestLosses:
    def test_a_lost_registration_is_repeated(self) -> None:
        """The server moves in tick 9, and renews its registration three ticks later."""
        model = country(captures=1, ttl=2, moves=9)
        fair = play(model, {})
        (first, *_) = [e for e in entries(fair, "sent") if e.process == NEW]
        run = play(model, {"network": Script.of(capture=[first.serial])})
        assert run.now.states[DIRECTORY].learned == 12
        assert judged(model, run.now, "staleness").holds
        assert judged(model, run.now, "found").holds

    def test_an_entry_that_is_not_renewed_expires(self) -> None:
        """The server crashes with its camp. Six ticks after its last registration the entry expires."""
        model = country(crashes=1, moves=0, ttl=3)
        run = play(model, {"scheduler": Script.of(crash=[Crashes(OLD, 8)])})
        assert run.now.crashed == (OLD,)
        registered = run.now.states[DIRECTORY].at
        assert registered == 7
        last = max(entry.round for entry in entries(run, "sent") if entry.peer == OLD)
        assert last <= registered + 6 + 3
        assert not judged(model, run.now, "found").holds

    def test_no_losses_make_the_cache_stale_for_longer(self) -> None:
        """Every way to lose two messages in twelve ticks. What counts is when the old entry expires."""
        model = country(captures=2, ttl=2, moves=4, periods=12, renew=4, registration=4)
        found = explore(Run(model), lambda now: not judged(model, now, "staleness").holds)
        assert found.verdict == "unreachable"
        lost = explore(Run(model), lambda now: not judged(model, now, "found").holds)
        assert lost.cost == 2, "two lost registrations, and the new camp is unknown"

    @pytest.mark.soak
    def test_random_losses_do_not_extend_staleness_either(self) -> None:
        model = country(captures=None, ttl=4, moves=7, clients=3, periods=30)
        for seed in range(60):
            run = play(model, {"network": Seeded(seed)})
            assert judged(model, run.now, "staleness").holds

    def test_an_entry_is_valid_for_exactly_its_lifetime(self) -> None:
        service = machine("naming", registration=6)
        asks = (Message(0, R1, DIRECTORY, NamingMessage("ask"), 0),)
        answers = []
        for tick in (12, 13):
            (send,) = service.step(DIRECTORY, Directory(OLD, 7), RoundEnd(tick, asks))[1]
            assert isinstance(send, Send)
            answers.append(send.payload)
        assert answers == [NamingMessage("answer", OLD, 13, 5), NamingMessage("answer", NO_ADDRESS, 14, 5)]

    def test_the_later_registration_wins(self) -> None:
        """A late registration of the old camp does not replace the new one."""
        service = machine("naming")
        knows = Directory(NEW, 9, 9)
        late = RoundEnd(10, (Message(0, OLD, DIRECTORY, NamingMessage("register", OLD, 7), 0),))
        assert service.step(DIRECTORY, knows, late) == (knows, ())
        again = RoundEnd(12, (Message(0, NEW, DIRECTORY, NamingMessage("register", NEW, 12), 0),))
        assert service.step(DIRECTORY, knows, again) == (Directory(NEW, 12, 9), ())

    def test_an_unanswered_lookup_is_retried_after_two_ticks(self) -> None:
        model = country(captures=1, moves=0)
        run = play(model, {"network": Script.of(capture=[2])})
        asked = [
            entry.round for entry in entries(run, "sent") if model.machine.words(entry.payload)[:5] == "where"
        ]
        assert asked[:2] == [1, 3]

    def test_without_a_directory_caches_live_for_ttl(self) -> None:
        model = country(crashes=1, moves=0, ttl=5)
        run = play(model, {"scheduler": Script.of(crash=[Crashes(DIRECTORY, 4)])})
        assert [e.round for e in entries(run, "sent") if e.peer == OLD] == [3, 4, 5, 6, 7]


class TestProperties:
    def clients(self, model: Rounds, round_: int, *clients: NamingClient, directory: Directory) -> Any:
        """The configuration at the end of a tick with these clients and this directory."""
        start = model.initial()
        camps = start.states[OLD : NEW + 1]
        return replace(start, round=round_, states=(directory, *camps, *clients))

    def test_staleness_is_allowed_for_exactly_ttl_ticks(self) -> None:
        """The directory stops naming the old camp when it learns of the move, or when the old entry expires."""
        model = country(ttl=5, moves=9, clients=2)
        for directory, knew in ((Directory(NEW, 12, 12), 12), (Directory(OLD, 7), 13)):
            for late in (0, 1):
                now = self.clients(
                    model,
                    24,
                    NamingClient(NEW),
                    NamingClient(NEW, wrote_old=knew + 5 + late),
                    directory=directory,
                )
                last = f"tick {knew}; the last request to it: {knew + 5}"
                assert judged(model, now, "staleness") == (
                    PropertyVerdict(
                        False,
                        f"R2 wrote to the old camp in tick {knew + 6}; the directory named it until {knew}",
                    )
                    if late
                    else PropertyVerdict(True, f"the directory named the old camp until {last}")
                )

    @pytest.mark.parametrize(("moves", "round_", "stated"), [(0, 24, False), (9, 8, False), (9, 9, True)])
    def test_before_the_move_nothing_can_be_stale(self, moves: int, round_: int, stated: bool) -> None:
        model = country(moves=moves)
        now = self.clients(model, round_, NamingClient(OLD), directory=Directory(OLD, 7))
        verdict = judged(model, now, "staleness")
        assert (verdict.holds, verdict.stated) == (True, stated)
        assert (verdict.why == "the server has not moved") is not stated

    def test_clients_that_cannot_find_the_server_are_named(self) -> None:
        model = country(clients=2)
        directory = Directory(NEW, 9, 9)
        for first, second, verdict in (
            (NEW, NEW, PropertyVerdict(True, "everybody writes to the new camp")),
            (NEW, OLD, PropertyVerdict(False, "R2 does not write to the right camp")),
            (OLD, NO_ADDRESS, PropertyVerdict(False, "R1 and R2 do not write to the right camp")),
        ):
            now = self.clients(model, 24, NamingClient(first), NamingClient(second), directory=directory)
            assert judged(model, now, "found") == verdict

    def test_the_goals_name_the_ttl(self) -> None:
        stale = find_property(country(ttl=7), "staleness")
        more = "goes to the old camp more than 7 ticks (the TTL) after the directory stopped naming it"
        assert (stale.kept, stale.broken) == (f"no request {more}", f"a request {more}")


class TestDisplay:
    def test_names_and_facts_at_the_start(self) -> None:
        service = machine("naming")
        assert service.names == ("Directory", "Old camp", "New camp", "R1")
        assert service.facts(DIRECTORY, Directory()) == (("server at", "nowhere"), ("good until", "-"))
        assert service.facts(R1, NamingClient()) == (
            ("server at", "nowhere"),
            ("good until", "0"),
            ("lookups", "0"),
        )
        assert service.words(NamingMessage("answer", NO_ADDRESS, 3)) == "nowhere known"

    def test_state_facts_of_every_process(self) -> None:
        model = country(clients=2)
        shown = [model.machine.facts(p, state) for p, state in enumerate(play(model, {}).now.states)]
        assert shown[DIRECTORY] == (("server at", "New camp"), ("good until", "30"))
        assert shown[OLD] == (("served", "10"), ("astray", "5"))
        assert shown[R1] == (("server at", "New camp"), ("good until", "28"), ("lookups", "4"))
        assert all(len(value) <= 14 for rows in shown for _, value in rows)

    def test_message_texts_and_phase_names(self) -> None:
        model = country()
        said = {model.machine.words(entry.payload) for entry in entries(play(model, {}), "sent")}
        assert said == {
            "I am in the old camp",
            "I am in the new camp",
            "where is the server?",
            "old camp",
            "new camp",
            "a request",
        }
        assert (model.machine.round_subtitle(8), model.machine.round_subtitle(9)) == ("", "the server moves")

    def test_entries_that_expire_between_renewals_are_refused(self) -> None:
        with pytest.raises(InvalidParameters, match="would expire") as caught:
            machine("naming", renew=4, registration=3)
        assert caught.value.place == ("registration",)
        service: Any = machine("naming", renew=4, registration=12)
        assert (service.renew, service.registration) == (4, 12)

    def test_its_properties_are_registered(self) -> None:
        assert set(PROTOCOLS["naming"].promises) == {p.name for p in machine("naming").properties()}


class TestShortenedTtl:
    """Twenty days, five friends, and a move on day 12."""

    def counted(self, first: int, last: int) -> tuple[int, int]:
        service = machine("naming", ttl=4, moves=12, clients=5, periods=20, brief_from=first, brief_to=last)
        run = Run(Rounds(service, (None,) * service.processes, Faults())).finish_honestly()
        report = service.report(run.model, run.now)
        return report["lookups"], report["astray"]

    def test_the_ttl_must_be_shortened_one_old_ttl_before_the_move(self) -> None:
        """RFC 1034, section 3.6: shorten the time to live before a change that is planned."""
        assert self.counted(0, 0) == (17, 14)
        assert {first: self.counted(first, 12) for first in range(8, 13)} == {
            8: (22, 4),
            9: (21, 4),
            10: (20, 5),
            11: (19, 8),
            12: (18, 11),
        }
        assert self.counted(9, 11) == (19, 10)
