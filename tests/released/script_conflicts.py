"""The recorded wins that no longer win the level with their ID, as a piped script or as a program.

All are from the three releases numbered 0.1.0, and lost on 1912e0c9 too. Up to 0.2.0, a level kept its ID when
it gained a stage, was given other choices, or had a claim's number replaced by a played proof. Later releases
have scripts of their own for these IDs, and the same short lines mean other moves there, so those take
precedence. `docs/upgrading.md` tells users to record such a script again. Do not add a later release here:
give the changed level a new ID.
"""

CONFLICTS = {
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
