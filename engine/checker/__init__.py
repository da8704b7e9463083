"""Standing orders: protocols that the player assembles from cards or types, and the enemy that attacks them.

Orders take five steps from the player to the screen:

1. `parse` turns code into checked syntax trees.
2. `run` runs one handler of one process. `world` puts the processes together, under an enemy.
3. `search` tries every run of a world, and returns a verdict with any run that fails.
4. `levels.cards.explain` and `levels.page.explain` say what went wrong in that run.
5. `tui.view.scenes.orders` and `tui.view.page` draw it.

All steps share `setup`, `values` and `library`. `live` runs orders in the cluster instead of searching them.
"""
