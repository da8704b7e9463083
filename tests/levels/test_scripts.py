"""Scripts for every role and both timing models: their effects, and located errors."""

import io
import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.stage.playable import PlayableStage
from tests.levels import samples
from tui.cli.commands.simulate import simulate, simulate_files

pytestmark = pytest.mark.slow

ARMY = '[scenario]\nprotocol = "oral-messages"\ngenerals = 4\ndepth = 1\norder = "attack"\n'
BROADCAST = '[scenario]\nprotocol = "reliable-broadcast"\ngenerals = 4\norder = "attack"\ntraitors = [0]\n'
PAXOS = '[scenario]\nprotocol = "paxos"\ninputs = ["attack", "retreat"]\ncrashes = 1\nrestarts = 1\n'
COINS = (
    '[scenario]\nprotocol = "ben-or"\ngenerals = 4\nfaults = 1\n'
    'inputs = ["attack", "retreat", "attack", "retreat"]\n'
)
KINGS = (
    '[scenario]\nprotocol = "phase-king"\ngenerals = 5\nfaults = 1\nvariant = 2\norder = "attack"\n'
    "traitors = [0]\n"
)
SEALS = (
    '[scenario]\nprotocol = "signed-messages"\ngenerals = 4\ndepth = 1\norder = "attack"\ntraitors = [0, 1]\n'
)


def run(folder: Path, text: str) -> dict[str, Any]:
    file = folder / "a.toml"
    file.write_text(text, encoding="utf-8")
    found = simulate(file)
    assert json.loads(json.dumps(found)) == found
    return found


def refused(folder: Path, text: str) -> list[str]:
    with pytest.raises(LevelErrors) as caught:
        run(folder, text)
    return [f"{error.line}:{error.column}: {error.message}" for error in caught.value.errors]


class TestTraitors:
    def test_a_scripted_traitor_sends_each_line_once_when_due(self, tmp_path: Path) -> None:
        """The commander sends ATTACK to one and RETREAT to two. The loyal generals still agree."""
        rows = ", ".join(
            f'{{ general = 0, to = {to}, says = "my order RETREAT", step = {step} }}'
            for to, step in ((2, 0), (3, 1))
        )
        said = ", ".join(f'{{ general = 0, to = {to}, says = "silence" }}' for to in (2, 3))
        found = run(tmp_path, BROADCAST + f"[cast.traitor]\nutters = [{rows}]\nsays = [{said}]\n")
        assert found["spent"]["lies"] >= 4
        assert found["properties"]["agreement"]["holds"]
        assert set(found["decisions"].values()) <= {None, "retreat"}

    @pytest.mark.parametrize(
        ("row", "reason"),
        [
            (
                '{ general = 0, to = 1, says = "nonsense" }',
                "8:33: general 0 cannot send this to 1 unprompted; he can send",
            ),
            ('{ general = 2, to = 1, says = "my order RETREAT" }', "8:15: general 2 is loyal"),
            ('{ general = 0, to = 0, says = "my order RETREAT" }', "8:23: a general cannot send to himself"),
            ('{ general = 0, to = 1, says = "my order RETREAT", step = 999 }', "8:3: the run ends before this"),
        ],
    )
    def test_messages_that_a_traitor_cannot_send_are_refused(
        self, tmp_path: Path, row: str, reason: str
    ) -> None:
        text = BROADCAST + f"[cast.traitor]\nutters = [\n  {row},\n]\n"
        assert any(line.startswith(reason) for line in refused(tmp_path, text)), refused(tmp_path, text)

    def test_utter_is_refused_in_round_based_protocols(self, tmp_path: Path) -> None:
        text = ARMY + 'traitors = [3]\n[cast.traitor]\nutters = [{ general = 3, to = 1, says = "attack" }]\n'
        (line,) = refused(tmp_path, text)
        assert line.startswith("8:1: oral-messages runs in rounds: write what a traitor says as says = [")

    def test_a_script_line_for_one_round(self, tmp_path: Path) -> None:
        found = run(
            tmp_path,
            KINGS + '[cast.traitor]\nsays = [{ general = 0, round = 1, to = 2, order = "retreat" },'
            ' { general = 0, round = 2, to = 2, says = "silence" }]\n',
        )
        assert found["spent"] == {"lies": 2}
        assert found["messages"]["by_round"][1] == 3

    def test_a_script_line_for_every_round(self, tmp_path: Path) -> None:
        found = run(tmp_path, KINGS + '[cast.traitor]\nsays = [{ general = 0, to = 2, order = "silence" }]\n')
        assert found["spent"] == {"lies": 3}

    @pytest.mark.parametrize(
        ("row", "reason"),
        [
            (
                'round = 4, to = 2, order = "retreat"',
                "9:9: this line has no effect: general 0 sends no such message",
            ),
            ('round = 9, to = 2, order = "retreat"', "9:32: there are only 4 rounds"),
            (
                'round = 1, to = 2, says = "march"',
                "9:50: general 0 cannot say this here; he can say “attack”, “re",
            ),
            (
                'heard = [], to = 2, order = "retreat"',
                "9:24: messages in phase-king do not record who relayed them",
            ),
            ('round = 1, to = 2, orders = ["retreat"]', "9:43: messages are not signed here: use “order”"),
            (
                'round = 1, to = 2, order = "retreat", says = "x"',
                "9:9: a line can have only one of “order”, “says” and “orders”",
            ),
            (
                'round = 1, to = 2, order = "retreat", chain = [0]',
                "9:62: “chain” requires “orders”",
            ),
        ],
    )
    def test_impossible_script_lines_are_refused(self, tmp_path: Path, row: str, reason: str) -> None:
        lines = refused(tmp_path, KINGS + f"[cast.traitor]\nsays = [{{ general = 0, {row} }}]\n")
        assert any(line.startswith(reason) for line in lines), lines

    def test_sealed_letters(self, tmp_path: Path) -> None:
        row = 'general = 1, round = 2, to = 2, orders = ["retreat"], chain = [0, 1]'
        found = run(tmp_path, SEALS + f"[cast.traitor]\nsays = [{{ {row} }}]\n")
        assert not found["properties"]["agreement"]["holds"]
        assert found["spent"] == {"lies": 1}
        assert found["evidence"]["seals"] == "ed25519"

    def test_impossible_signatures_are_refused(self, tmp_path: Path) -> None:
        row = 'general = 1, round = 2, to = 2, orders = ["retreat"]'
        alone = SEALS.replace("[0, 1]", "[1]")
        (line,) = refused(tmp_path, alone + f"[cast.traitor]\nsays = [{{ {row} }}]\n")
        assert line.startswith("7:7: L1 cannot send RETREAT to L2 in round 2")
        row = 'general = 1, round = 2, to = 2, order = "retreat"'
        (line,) = refused(tmp_path, SEALS + f"[cast.traitor]\nsays = [{{ {row} }}]\n")
        assert line.startswith("8:43: messages are signed here: a line needs “round” and “orders”")

    def test_a_habit_is_refused_only_if_the_role_has_no_choices(self, tmp_path: Path) -> None:
        # A habit of traitors fits an army of any number of them, none included; so does a loyal general.
        for role, habit in (("traitor", "flip"), ("general", "loyal")):
            found = run(tmp_path, ARMY + f'[cast.{role}]\nagent = "{habit}"\n')
            assert found["spent"] == {"lies": 0}
        (line,) = refused(tmp_path, ARMY + '[cast.general]\nagent = "flip"\n')
        assert line == "6:7: a loyal general chooses nothing here: he follows the protocol"


class TestSchedulers:
    def test_steps_of_every_kind(self, tmp_path: Path) -> None:
        steps = "[{ deliver = 1 }, { crash = 2 }, { restart = 2 }, { timeout = 1 }]"
        found = run(tmp_path, PAXOS + f"[cast.scheduler]\nsteps = {steps}\n")
        assert found["rounds"] == 0
        assert found["steps"] > 4
        assert found["messages"]["by_round"] == []
        assert found["properties"]["agreement"]["holds"]

    def test_an_impossible_step_is_refused(self, tmp_path: Path) -> None:
        (line,) = refused(tmp_path, PAXOS + "[cast.scheduler]\nsteps = [{ deliver = 99 }]\n")
        assert line == "6:7: step 1, deliver 99, cannot happen at that point"

    def test_an_unreached_step_is_refused(self, tmp_path: Path) -> None:
        text = '[scenario]\nprotocol = "ricart-agrawala"\ngenerals = 2\n[cast.scheduler]\nsteps = [\n'
        found = run(tmp_path, text.partition("[cast")[0])
        last = found["steps"] + 1
        steps = "".join(f"  {{ deliver = {serial} }},\n" for serial in range(1, last + 1))
        lines = refused(tmp_path, text + steps + "]\n")
        assert len(lines) == 1

    def test_each_timing_model_has_its_own_script_syntax(self, tmp_path: Path) -> None:
        (line,) = refused(
            tmp_path, PAXOS + "[cast.scheduler]\ncrash = [{ general = 1, round = 1, reaches = [] }]\n"
        )
        assert line.startswith("7:1: paxos has no rounds: write a crash as a step: steps = [{ crash = 1 }]")
        (line,) = refused(tmp_path, ARMY + "crashes = 1\n[cast.scheduler]\nsteps = [{ crash = 1 }]\n")
        assert line.startswith("8:1: oral-messages runs in rounds: write crashes as crash = [...]")

    def test_an_endless_run_is_stopped(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr("tui.cli.commands.simulate.MAX_STEPS", 1_000)
        assert "stopped" not in run(tmp_path, PAXOS)
        monkeypatch.setattr("tui.cli.commands.simulate.MAX_STEPS", 7)
        found = run(tmp_path, PAXOS)
        assert (found["steps"], found["stopped"]) == (7, "after 7 steps")
        out = io.StringIO()
        assert simulate_files([str(tmp_path / "a.toml")], out=out, err=out) == 0
        assert "\n  stopped after 7 steps: the run may never end\n" in out.getvalue()


class TestNature:
    def test_scripted_coin_tosses_are_followed(self, tmp_path: Path) -> None:
        """With a two-two split, nobody sees a majority, so all four toss a coin."""
        for side in ("attack", "retreat"):
            draws = ", ".join([f'"{side}"'] * 4)
            found = run(tmp_path, COINS + f"[cast.nature]\ndraws = [{draws}]\n")
            assert found["properties"]["agreement"]["holds"]

    def test_an_invalid_coin_value_is_refused(self, tmp_path: Path) -> None:
        (line,) = refused(tmp_path, COINS + '[cast.nature]\ndraws = ["attack", "edge"]\n')
        assert line.startswith("6:7: coin 2 cannot be “edge” at that point")

    def test_unscripted_coins_follow_the_seed(self, tmp_path: Path) -> None:
        runs = [run(tmp_path, COINS + f"seed = {seed}\n") for seed in (1, 1, *range(2, 9))]
        assert runs[0] == runs[1]
        assert any(found != runs[0] for found in runs)


class TestNetworks:
    def test_late_and_rewritten_letters(self, tmp_path: Path) -> None:
        found = run(
            tmp_path,
            ARMY + "captures = 0\n[scenario.network]\ndelays = 1\nrewrites = 1\n"
            '[cast.network]\nlate = [{ letter = 2 }]\nrewrite = [{ letter = 5, says = "retreat" }]\n',
        )
        assert (found["messages"]["late"], found["messages"]["rewritten"]) == (1, 1)
        assert found["spent"] == {"lies": 0, "letters": 2}

    def test_a_replayed_letter(self, tmp_path: Path) -> None:
        """Yesterday's order has genuine seals, so it fools generals who do not check the date."""
        text = (
            '[scenario]\nprotocol = "signed-messages"\ngenerals = 3\ndepth = 0\norder = "attack"\nfresh = {}\n'
        )
        text += "captures = 0\n[scenario.network]\nreplays = 1\n[cast.network]\n"
        text += 'replay = [{{ round = 1, to = 2, says = "retreat" }}]\n'
        for fresh in ("true", "false"):
            found = run(tmp_path, text.format(fresh))
            assert found["messages"]["replayed"] == 1
            assert found["spent"]["letters"] == 1
            assert found["decisions"]["2"] == ("attack" if fresh == "true" else "retreat")

    def test_a_missing_link(self, tmp_path: Path) -> None:
        found = run(tmp_path, ARMY + "[scenario.network]\ncuts = [{ a = 0, b = -1 }]\n")
        assert found["messages"]["lost"] == 3
        assert found["decisions"]["1"] == "retreat"

    @pytest.mark.parametrize(
        ("table", "reason"),
        [
            ("[scenario.network]\nedges = [[0, 1], [0, 9]]\n", "7:22: there is no general 9"),
            ("[scenario.network]\nedges = [[0]]\n", "7:10: a road connects two generals, not 1"),
            ("[scenario.network]\ncuts = [{ a = 1, b = 1 }]\n", "7:22: a road connects two different generals"),
            ("[scenario.network]\ncuts = [{ a = 1 }]\n", "7:9: “b” is missing"),
            (
                "[scenario.network]\ncuts = [{ a = 1, b = 2, untill = 3 }]\n",
                "7:25: unknown key “untill”; did you mean",
            ),
            ("[scenario.network]\ncapacity = 0\n", "7:12: “capacity” must be at least 1 here, not 0"),
            ('[scenario.network]\noverflow = "x"\n', "7:12: “overflow” must be “lost” or “waits”, not “x”"),
            ("[scenario.network]\nmirrored = [4]\n", "7:13: there is no general 4"),
            ("[scenario.network]\nmarshalled = 1\n", "7:14: “marshalled” must be true or false, not 1"),
            ("[scenario.network]\ndealys = 1\n", "7:1: unknown key “dealys”; did you mean “delays”?"),
            (
                "[cast.network]\nlate = [{ letter = 2 }]\n",
                "7:1: this list is too long: [scenario.network] has delays = 0",
            ),
        ],
    )
    def test_invalid_network_settings_are_refused(self, tmp_path: Path, table: str, reason: str) -> None:
        lines = refused(tmp_path, ARMY + table)
        assert any(line.startswith(reason) for line in lines), lines

    def test_without_rounds_only_link_settings_apply(self, tmp_path: Path) -> None:
        (line,) = refused(tmp_path, PAXOS + "[scenario.network]\ndelays = 2\n")
        assert line.startswith("7:1: “delays” only works in protocols with rounds")
        run(tmp_path, PAXOS + "[scenario.network]\nedges = [[0, 2], [0, 3], [1, 2], [1, 3]]\n")


IMPORTED = """
import io, sys
from tui.cli.commands.simulate import simulate_files
simulate_files(sys.argv[1:], out=io.StringIO(), err=sys.stderr)
print(*(name for name in sys.modules if name.split(".")[0] == "cryptography" or "protocols." in name))
"""


@pytest.mark.soak
@pytest.mark.parametrize(
    ("text", "present", "absent"),
    [
        (ARMY, {"engine.protocols.oral.oral_messages"}, {"cryptography", "engine.protocols.paxos.machine"}),
        (SEALS + 'seals = "symbolic"\n', {"engine.protocols.signed.signed_messages"}, {"cryptography"}),
        (SEALS, {"cryptography"}, {"engine.protocols.oral.oral_messages"}),
    ],
)
def test_only_what_is_used_is_imported(tmp_path: Path, text: str, present: set[str], absent: set[str]) -> None:
    file = tmp_path / "a.toml"
    file.write_text(text, encoding="utf-8")
    told = subprocess.run(
        [sys.executable, "-c", IMPORTED, str(file)], capture_output=True, text=True, check=True
    ).stdout.split()
    assert present <= set(told)
    assert not absent & set(told)


def test_coin_tosses_in_a_level_are_determined_by_the_seed() -> None:
    text = (
        samples.LEVEL[: samples.LEVEL.index("[scenario]")]
        + COINS
        + ('[player]\nrole = "scheduler"\n[goal]\nbreak = "agreement"\n[text]\nbefore = "x"\nwon = "y"\n')
    )
    (stage,) = loads(text).stages
    ends = [
        PlayableStage(stage, seed).finish(PlayableStage(stage, seed).begin()) for seed in (1, 1, 2, 3, 4, 5)
    ]
    assert ends[0].picks == ends[1].picks
    assert len({end.picks for end in ends}) > 1


class TestWhatCannotHappen:
    """Every line of a script has an effect, or is refused where it stands."""

    ONE = ARMY + "[cast.network]\ncapture = [2, 99]\n"
    LOSSY = ARMY + "[scenario.network]\ndelays = 1\nrewrites = 1\nreplays = 1\n[cast.network]\n"

    @pytest.mark.parametrize(
        ("text", "said"),
        [
            (
                ARMY + "[cast.network]\ncapture = [2, 99]\n",
                "7:15: there is no letter 99: this run has 9 letters",
            ),
            (LOSSY + "late = [{ letter = 99 }]\n", "11:20: there is no letter 99: this run has 9 letters"),
            (
                LOSSY + 'rewrite = [{ letter = 99, says = "retreat" }]\n',
                "11:23: there is no letter 99: this run has 9 letters",
            ),
            (
                LOSSY + "late = [{ letter = 2 }]\ncapture = [2]\n",
                "11:20: letter 2 is already in the list “capture”",
            ),
            (
                LOSSY + 'replay = [{ round = 1, to = 0, says = "retreat" }]\n',
                "11:11: no old letter can be brought to general 0 in round 1",
            ),
            (
                ARMY + '[cast.nature]\ndraws = ["attack"]\n',
                "7:10: there is no coin 1: this run has no coins",
            ),
            (
                COINS + "[cast.nature]\ndraws = [" + ", ".join(['"attack"'] * 250) + "]\n",
                "7:50: there is no coin 5: this run has 4 coins",
            ),
        ],
    )
    def test_an_invalid_script_is_refused_with_the_reason(self, tmp_path: Path, text: str, said: str) -> None:
        assert refused(tmp_path, text) == [said]
