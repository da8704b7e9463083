"""Everything that is drawn by Textual. `main` has the game's app, and `modes` has the others."""
