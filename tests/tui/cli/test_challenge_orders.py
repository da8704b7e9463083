"""`strategikon challenge LEVEL FILE`."""

import json
import re
from contextlib import closing
from pathlib import Path
from zipfile import ZipFile

import pytest

from engine.oracle.question import SearchLimits
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.store.home import Home
from tests.levels.cards.examples import TEXTS
from tests.levels.cards.text_helpers import OWN, level, saved
from tests.tui.challenge_watch_helpers import finished, save
from tui.app.modes.challenge import ChallengeApp
from tui.app.modes.orders_watcher import OrdersWatcher
from tui.cli.entry import run
from tui.view.draw.body import RenderContext

pytestmark = pytest.mark.slow


@pytest.fixture
def cli(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    return lambda *arguments: (run(["challenge", *arguments]), *capsys.readouterr())


def write(text, name="o.txt"):
    Path(name).write_text(text, "utf-8")
    return name


def test_a_failure_of_cards_has_its_cause_and_line(cli):
    night = nights_of(level("paymaster"))[3]
    text = saved("paymaster", night, night.wrong["pay, then write"])
    code, out, _ = cli("paymaster", write(text), "--json")
    found = json.loads(out)
    assert (code, found["holds"], found["night"], found["goal"]) == (1, False, 4, "twice")
    assert "fainted while the ledger had no record" in found["cause"]
    assert text.splitlines()[found["line"] - 1] == "    listed |= {number}"
    assert f"crashes before line {found['line']}" in found["simplest"]


def test_free_code_gets_a_computed_cause_instead_of_a_diagnosis_for_cards(cli):
    found = json.loads(cli("paymaster", write(OWN), "--night", "4", "--json")[1])
    assert found["consequence"] == "Rider 1 has been paid more than once."
    assert found["cause"].startswith("The clerk crashes between “paid += (number,)” and “seen |= {number}”.")


def test_a_win_names_the_lines_that_it_trusts(cli):
    code, out, _ = cli("paymaster", write("client, on start:\n  current = 9"))
    assert code == 0
    assert "“current” in line 2" in out


def test_a_lecturers_level_works_as_a_file_and_in_a_pack(cli):
    Path("week").mkdir()
    write(TEXTS["urn"].replace('id = "urn"', 'id = "vase"'), "week/vase.toml")
    write('format = 1\nid = "week"\ntitle = "Week"\n', "week/pack.toml")
    with ZipFile("week.pack", "w") as pack:
        for name in ("pack.toml", "vase.toml"):
            pack.write(f"week/{name}", name)
    for number, name in enumerate(("week/vase.toml", "week.pack/vase.toml")):
        code, out, _ = cli(name, "--starter", f"{number}.txt")
        assert code == 0
        assert out.splitlines()[1].split()[2] == name
        code, out, _ = cli(*out.splitlines()[1].split()[2:])
        assert code == 1
        assert "night 4 of 4" in out
        assert "Secundus is a traitor." in out
    assert "as in week.pack/vase.toml" in cli("week.pack", "0.txt")[2]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("paymaster o.txt", "o.txt:2:3: there is no command “pay”"),
        ("paymaster o.txt --night 0", "choose one of 1, 2, 3"),
        ("scribes o.txt --night 8", "is won by attacking"),
        ("paymaster none.txt", "none.txt: there is no such file"),
        ("paymaster o.txt o.txt", "give one file"),
        ("paymaster --starter o.txt", "already exists"),
        ("paymaster --starter no/o.txt", "cannot be written"),
        ("paydai o.txt", "payday"),
        ("buried-alive o.txt", "is not a level of standing orders"),
        ("four-generals o.txt --night 1", "--night needs a level"),
    ],
)
def test_bad_input_changes_nothing(cli, arguments, message):
    write(text := "server, on PAY:\n  pay()")
    code, out, err = cli(*arguments.split())
    assert (code, out, message in err, Path("o.txt").read_text()) == (2, "", True, text), err


def test_a_search_that_gives_up_is_no_win(cli, monkeypatch):
    monkeypatch.setattr("tui.cli.commands.challenge_orders.LIMITS", SearchLimits(states=2))
    code, out, _ = cli("paymaster", write(OWN))
    assert (code, out.splitlines()[1].partition(":")[0]) == (1, "No verdict")


def test_a_mistake_as_json(cli):
    code, out, _ = cli("paymaster", write("server, on PAY:\n  pay()"), "--json")
    assert (code, json.loads(out)["file"], json.loads(out)["line"]) == (2, "o.txt", 2)


@pytest.mark.soak
async def test_watch_checks_again_after_each_save(cli, tmp_path, monkeypatch, unpainted):
    monkeypatch.setattr("tui.app.modes.challenge.POLL_SECONDS", 1e6)
    with closing(OrdersWatcher(level("paymaster"), write("nonsense"), None)) as watcher:
        app = ChallengeApp(watcher, home=Home(tmp_path / "home"), pack=shipped())
        async with app.run_test() as pilot:
            assert "o.txt:1:1: indent this line" in finished(app)
            save(OWN.replace("night = 3", "night = 4"), app.poll, "o.txt")
            assert "line 18: paid = (1, 1)" in finished(app)
            seen = ""
            for _ in app.playback.slides[1:]:
                await pilot.press("enter")
                drawing = app.playback.slides[app.playback.index].board.scene.draw(RenderContext(80, 18))
                seen += "".join(text for line in drawing.lines for text, _ in line)
            assert re.search(r"18 +paid \+= \(number,\)", seen)
            assert "crashes here" in seen
            save(OWN, app.poll, "o.txt")
            assert "Your orders hold in every run" in finished(app)
