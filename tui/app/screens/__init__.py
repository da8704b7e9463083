"""The Textual screens, in folders by what the player is doing. Each is imported when it is first shown.

    campaign/   choosing a level, reading the codex, and submitting homework
    generals/   playing a level on the board, and replaying a saved game
    cards/      building a protocol from cards, on the play screen of `generals`
    pages/      typing a protocol, attacking one by hand, and reading a failing run
    cluster/    watching a cluster run in real time, and injecting faults
    war_room/   setting up a scenario of your own
    hall/       leading a class from the projector

The modules beside them are shared: the base classes of screens (`base`) and of dialogs (`window`), background
jobs (`worker`), animation, and common dialogs such as the help and the settings.
"""
