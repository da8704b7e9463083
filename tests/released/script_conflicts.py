"""The recorded wins that no longer win the level with their ID, as a piped script or as a program.

All of them lost on 1912e0c9 too. The same short lines mean other moves in later releases, whose scripts take
precedence, and `docs/upgrading.md` says what to do. Do not add a later release: give a changed level a new ID.
"""

CONFLICTS = {
    # Here `undo` took back one draft or one dispatch. Since 1912e0c9, it takes back a whole action.
    "e05eec07": {
        "script": """
            another-round duelling-proposers figure-eight honest-for-profit split-brain split-vote the-bridge
            the-choir the-last-hand the-scribe-who-slept three-all toss-a-coin written-in-pencil
        """,
    },
    # The releases below have the old `undo` too. Also, up to e05eec07 a level kept its ID when it gained a
    # stage, got other choices, or had the number of its claim replaced by a played proof.
    "7db26e8c": {
        "script": """
            all-the-kings another-round broken-wax by-hand chain-of-worlds change-of-view crashed-or-slow
            dead-mans-order dominoes duelling-proposers echo-ready endless four-computers honest-for-profit
            instant keep-them-guessing last-word live-with-it never-changing one-administrator one-bad-day
            reliable retreat-to-be-safe seal-and-wax secure seven-tents shared-seals the-bridge the-choir
            the-crier the-directory the-fourth-general the-last-hand the-long-road the-pedlar the-price
            the-receipt the-scribe-who-slept the-tired-city three-all three-tents toss-a-coin twin-worlds
            written-in-pencil
        """,
        "program": """
            another-round by-hand change-of-view crashed-or-slow duelling-proposers endless four-computers
            instant keep-them-guessing last-word live-with-it never-changing one-administrator one-bad-day
            reliable retreat-to-be-safe seal-and-wax secure the-bridge the-crier the-directory the-long-road
            the-pedlar the-price the-receipt the-scribe-who-slept the-tired-city three-all three-tents
            written-in-pencil
        """,
    },
    "d6e8fee8": {
        "script": """
            acting-on-the-ack all-the-kings another-round broken-wax by-hand chain-of-worlds change-of-view
            columns-of-truth crashed-or-slow dominoes duelling-proposers echo-ready endless four-computers
            hold-the-line honest-for-profit instant keep-them-guessing last-word live-with-it never-changing
            one-administrator one-bad-day reliable retreat-to-be-safe seal-and-wax secure seven-tents
            shared-seals the-bridge the-crier the-directory the-fourth-general the-last-hand the-long-road
            the-pedlar the-price the-receipt the-stolen-seal the-tired-city three-all three-tents
        """,
        "program": """
            acting-on-the-ack ask-them-twice by-hand change-of-view columns-of-truth crashed-or-slow dominoes
            duelling-proposers endless four-computers hold-the-line honest-for-profit instant
            keep-them-guessing last-word live-with-it never-changing one-administrator one-bad-day reliable
            retreat-to-be-safe seal-and-wax secure seven-tents the-bridge the-crier the-directory
            the-last-hand the-long-road the-pedlar the-price the-receipt the-stolen-seal the-tired-city
            three-all three-tents who-lied whom-do-you-bribe
        """,
    },
    "2807cc6": {
        "script": """
            another-round columns-of-truth last-word retreat-to-be-safe the-fourth-general three-all
            three-tents
        """,
        "program": """
            columns-of-truth count-the-notes last-word retreat-to-be-safe three-all three-tents
        """,
    },
}
