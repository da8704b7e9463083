"""Every released version of a level still opens, so that its saved games can be replayed and resumed.

`level-forms.tsv` has the id of the level and its play digest. To add the current versions to it and to
`earlier/released.toml` before a release: `python -m tests.released.test_level_forms`.
"""

import tomllib

import pytest

from levels.course.exchange import Exchange, NotExchangeable
from levels.format.campaign import shipped
from levels.format.io.toml_text import toml_text
from levels.format.play_digest import wording_of
from levels.format.upgrade.archived_levels import FOLDER, RELEASED_FILE, played_version
from tests.released.level_forms_helpers import FORMS, RELEASED


@pytest.mark.parametrize(("id", "digest"), RELEASED, ids=lambda text: text[:20])
def test_every_released_version_is_still_available(id: str, digest: str) -> None:
    form = played_version(shipped().level(id), digest)
    assert form is not None, f"copy the file of that release to levels/archive/earlier/{id}.{digest[:16]}.toml"
    assert (form.id, form.play_digest) == (id, digest)


def record(levels):
    """Append these levels' predictions, wording and interchangeable seats, unless they are already there."""
    file = FOLDER / RELEASED_FILE
    text = file.read_text(encoding="utf-8")
    known = tomllib.loads(text)
    for level in levels:
        try:
            seats = [list(group) for group in Exchange(level).groups]
        except NotExchangeable:
            seats = []
        row = {"digest": level.play_digest, "seats": seats}
        row |= {"predict": level.data["predict"]} if level.predictions else {}
        row |= {"wording": wording} if any(wording := wording_of(level.data)) else {}
        if row not in known.get(level.id, ()):
            text += f"\n{toml_text({level.id: [row]}).strip()}\n"
    file.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    record(shipped().levels)
    now = [(id, shipped().level(id).play_digest) for id in shipped().ids]
    FORMS.write_text("".join(f"{id}\t{digest}\n" for id, digest in sorted({*RELEASED, *now})), encoding="utf-8")
