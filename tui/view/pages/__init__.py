"""The pages around the board: the title screen and the tracks (`campaign`), and the slides (`hall`)."""
