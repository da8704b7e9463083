"""The form for lies loses no move, and does not give away which lies a night is about."""

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from levels.cards.lie_form import LieForm
from levels.cards.tricks import tricks
from levels.format.campaign import shipped


def reachable(form, wanted, row=0):
    lie, parts = form.fill(wanted)
    assert len(parts) <= form.height <= 6
    if row == len(parts):
        return {lie}
    part = parts[row]
    assert len(set(part.texts)) == len(part.texts)
    return {each for value in part.values for each in reachable(form, wanted | {part.key: value}, row + 1)}


@pytest.mark.parametrize("id", ["count-the-seals", "chain-of-seals", "flight-computers", "open-sesame"])
@pytest.mark.parametrize("resend", [False, True])
def test_the_rows_lead_to_every_lie_whatever_the_order_of_the_moves(id, resend):
    night = [stage.task.night for stage in shipped().level(id).stages if stage.task.night.attack][-1]
    trace = play(World(night.setups[0], night.solution))
    lies = [each for each in tricks(trace) if each.kind == "lie"]
    lies = [each for each in lies if each.at == lies[-1].at]
    form, reversed_form = (LieForm(night, trace, each, resend=resend) for each in (lies, lies[::-1]))
    assert {form.text(each) for each in reachable(form, {})} == set(map(form.text, lies))
    assert form.fill({})[1] == reversed_form.fill({})[1]


def test_the_receiver_stays_while_the_player_looks_through_the_letters():
    night = shipped().level("open-sesame").stages[-1].task.night
    trace = play(World(night.setups[0], night.solution))
    lies = [each for each in tricks(trace) if each.kind == "lie"]
    form = LieForm(night, trace, [each for each in lies if each.at == lies[-1].at], resend=True)
    resend = form.fill({})[1][0]
    assert {form.lies[form.fill({resend.key: each})[0]]["To"] for each in resend.values} == {"Janus"}


def test_the_first_row_is_the_same_in_every_step_and_a_forgery_never_has_caesars_seal():
    night = shipped().level("open-sesame").stages[2].task.night
    trace = play(World(night.setups[0], night.solution))
    lies, letters = [each for each in tricks(trace) if each.kind == "lie"], ()
    for step in sorted({each.at for each in lies}):
        form = LieForm(night, trace, [each for each in lies if each.at == step], resend=True)
        first = form.fill({})[1][0]
        assert (first.key, first.chosen, first.values[: len(letters)]) == ("Copy", 0, letters)
        assert not any("Caesar" in form.lies[each]["seals"] for each in reachable(form, {}, 1))
        letters = first.values
