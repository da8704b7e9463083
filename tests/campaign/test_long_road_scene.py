"""The map of The long road shows how the order spreads."""

from tests.tui.view.generals.exhibits.look import boards, picture


def test_the_order_spreads_one_road_each_night():
    won = next(board.scene for _, board in boards("the-long-road") if board.scene and board.scene.headline)
    early, dawn = picture(won.frame(won, 1)), picture(won)
    assert "Night 1" in early
    assert early.count("[A]") == 3
    # One of C's three neighbours is the traitor, and the order goes around him.
    counts = [dawn.count(text) for text in ("traitor", "night 1:", "night 2:", "RETREAT")]
    assert counts == [1, 2, 2, 0]
