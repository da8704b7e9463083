"""Updates the stored guessers of the shipped weeks. Delete an entry to have it simulated again."""

import json

from levels.certification.certificate import Limits
from levels.course.guessers import STORED, guessers, key_of, stored_guessers
from levels.course.pack import open_pack
from levels.course.shipped_weeks import weeks


def main() -> None:
    levels = {key_of(level): level for week in weeks() for level in open_pack(week).levels}
    known = {key: each for key, each in stored_guessers().items() if key in levels}
    for key, level in levels.items():
        if key not in known:
            print(level.id, flush=True)
            known[key] = list(guessers(level, Limits()))
        rows = (f"{json.dumps(each)}: {json.dumps(known[each])}" for each in levels if each in known)
        STORED.write_text("{\n" + ",\n".join(rows) + "\n}\n", encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main()
