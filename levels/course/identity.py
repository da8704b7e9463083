"""Matches people across rosters, downloads and gradebooks.

An identifier has a type and is compared only with its own type: Canvas ID 501 is not student number 501.
Exact matches come before approximate ones, and identifiers before names. A lookup returns everyone who fits
equally well, so callers never have to guess.
"""

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final, Literal, NamedTuple

from levels.format.io.sanitize import without_joiners

IdType = Literal["canvas", "participant", "number", "login", "email", "id", "group", "name"]
"""“id” is a login, student number or email address whose type is unknown, such as a roster's own ID column."""

_PERSONAL: Final[tuple[IdType, ...]] = ("login", "number", "email")
_PERMANENT: Final[tuple[IdType, ...]] = (*_PERSONAL, "canvas")
"""The identifiers that never change. Moodle's participant numbers change with every assignment."""
_APOSTROPHES: Final = re.compile("['’‘ʼʻ`´]")
_GAP: Final = re.compile(r"(?<=[^\W\d])[\s_-]+(?=\w)|(?<=\d)[\s_-]+(?=[^\W\d])")
"""Spacing that does not tell groups apart. Between two digits it does."""
GROUP_WORDS: Final = frozenset(("team", "group", "gruppe", "groupe", "grupo", "gruppo", "groep"))
_GROUP_WORD: Final = re.compile(rf"\A({'|'.join(sorted(GROUP_WORDS, reverse=True))})(?=.)")
_STROKED: Final = str.maketrans("øłđıħ", "oldih")


class Identifier(NamedTuple):
    type: IdType
    value: str


Identity = tuple[Identifier, ...]
"""Everything one source says about one person."""


class BestFit(NamedTuple):
    """The keys of the people who fit best, and the rank of the comparison that found them (0 is exact)."""

    keys: tuple[str, ...] = ()
    rank: int = 0

    @property
    def by_name(self) -> bool:
        return self.rank >= len(_ID_FORMS)


def same_id(text: str) -> str:
    """Normalize an ID, ignoring case and surrounding spaces."""
    return unicodedata.normalize("NFKC", without_joiners(text)).strip().casefold()


def plain_words(text: str) -> str:
    """Lowercase a text and strip its accents and punctuation, to compare headers."""
    return " ".join(re.sub(r"[^\w’']+|_", " ", _unaccented(text).casefold()).replace("'", "’").split())


def name_key(name: str) -> str:
    """Normalize a name, ignoring word order, case, accents and apostrophes."""
    return " ".join(sorted(_bare_words(name)))


def values(identity: Identity, id_type: IdType) -> list[str]:
    return [each.value for each in identity if each.type == id_type and each.value]


def contradict(one: Identity, other: Identity) -> bool:
    """Whether two identities have different values for an identifier that a person has only one of."""
    for id_type in _PERMANENT:
        ours, theirs = ({_unpadded(value) for value in values(each, id_type)} for each in (one, other))
        if ours and theirs and not ours & theirs:
            return True
    return False


def names_differ(one: Identity, other: Identity) -> bool:
    """Whether both identities have names, with no word in common. Those of `one` may be run together."""
    ours, theirs = ([_bare_words(name) for name in values(each, "name")] for each in (one, other))
    shared = (word in (our[0] if len(our) == 1 else our) for our in ours for their in theirs for word in their)
    return bool(ours and theirs) and not any(shared)


class Directory:
    """An index of people, each under a unique key."""

    def __init__(self, people: Mapping[str, Identity]) -> None:
        self.people = people
        self._index: dict[tuple[object, IdType, str], set[str]] = defaultdict(set)
        self._groups: dict[str, dict[str, None]] = defaultdict(dict)
        for key, identity in people.items():
            for id_type, value in identity:
                if id_type == "group":
                    self._groups[_unspaced(value)][key] = None
                elif id_type == "name":
                    for spellings in _NAME_FORMS:
                        for spelling in spellings(value):
                            self._index[spellings, id_type, spelling].add(key)
                else:
                    for form in (same_id, _unpadded):
                        self._index[form, id_type, form(value)].add(key)
        self._group_index: dict[Callable[[str], str], dict[str, list[str]]] = {}
        for spell in (_unspaced, _letters, _without_group_word):
            for group in filter(spell, self._groups):
                self._group_index.setdefault(spell, {}).setdefault(spell(group), []).append(group)

    def match(self, identity: Identity) -> BestFit:
        """Everyone who fits an identity best. Identifiers that point to different people return them all."""
        for rank, keys in enumerate(self._candidates(identity)):
            if keys:
                return BestFit(tuple(sorted(keys)), rank)
        return BestFit()

    def namesakes(self, name: str) -> set[str]:
        """Everyone with this name, in any spelling."""
        return {key for spellings in _NAME_FORMS for key in self._get(spellings, ["name"], spellings(name))}

    def group(self, name: str) -> tuple[str, ...]:
        """The members of a group; nobody unless exactly one group has this name."""
        for form, groups in self._group_index.items():
            if len(found := groups.get(form(name), [])) == 1:
                return tuple(self._groups[found[0]])
        return ()

    def groups_of(self, key: str) -> list[tuple[str, ...]]:
        """The members of each group that a person is in."""
        return [tuple(members) for members in self._groups.values() if key in members]

    def _candidates(self, identity: Identity) -> Iterator[set[str]]:
        """The people found by each comparison, from the strictest to the most tolerant."""
        for rank, (form, types) in enumerate(_ID_FORMS):
            hits = [self._get(form, types(id_type), [form(value)]) for id_type, value in identity]
            hits = [keys for keys in hits if keys] or [set()]
            found = set.intersection(*hits) or set.union(*hits)
            yield {key for key in found if rank == 0 or not names_differ(identity, self.people[key])}
        for spellings in _NAME_FORMS:
            wanted = [spelling for name in values(identity, "name") for spelling in spellings(name)]
            found = self._get(spellings, ["name"], wanted)
            yield {key for key in found if not contradict(identity, self.people[key])}

    def _get(self, form: object, types: Iterable[IdType], texts: list[str]) -> set[str]:
        return {
            key for each in types for text in texts if text for key in self._index.get((form, each, text), ())
        }


def link(ours: Directory, theirs: Directory) -> dict[str, BestFit]:
    """Find each of our people in another list, leaving out anyone there who fits someone else better."""
    id_type = _infer_id_type(ours, theirs)
    matches = {
        key: theirs.match(
            tuple(each._replace(type=id_type) if each.type == "id" else each for each in identity)
        )
        for key, identity in ours.people.items()
    }
    best: dict[str, int] = {}
    for match in matches.values():
        for key in match.keys:
            best[key] = min(match.rank, best.get(key, match.rank))
    return {
        key: match._replace(keys=tuple(other for other in match.keys if best[other] == match.rank))
        for key, match in matches.items()
    }


def _infer_id_type(ours: Directory, theirs: Directory) -> IdType:
    """What our untyped IDs are: the type under which the other list knows most of them."""
    # A Canvas ID can equal a student number by chance, and then only a name that nobody else has tells.
    distinct = {key for key, identity in ours.people.items() if not _has_namesake(identity, theirs)}
    votes: Counter[IdType] = Counter(
        id_type
        for our, identity in ours.people.items()
        for value in values(identity, "id")
        for id_type in (_PERMANENT if our in distinct else _PERSONAL)
        for key in theirs.match((Identifier(id_type, value),)).keys
        if values(theirs.people[key], id_type) and not names_differ(identity, theirs.people[key])
    )
    if 2 * votes["canvas"] <= len(distinct):
        del votes["canvas"]
    return max(votes, key=votes.__getitem__) if votes else "id"


def _has_namesake(identity: Identity, directory: Directory) -> bool:
    return any(len(directory.namesakes(name)) > 1 for name in values(identity, "name"))


def _unaccented(text: str) -> str:
    return "".join(c for c in unicodedata.normalize("NFKD", text) if not unicodedata.combining(c))


def _unpadded(value: str) -> str:
    """An ID without Brightspace's “#” and without the leading zeros that Excel drops."""
    text = same_id(value).removeprefix("#")
    return (text.lstrip("0") or "0") if text.isdigit() else text


def _words(name: str) -> list[str]:
    text = same_id(_APOSTROPHES.sub("", name))
    return "".join(c if unicodedata.category(c)[0] in "LMN" else " " for c in text).split()


def _bare_words(name: str) -> list[str]:
    return [_unaccented(word).translate(_STROKED) for word in _words(name)]


def _letters(name: str) -> str:
    return "".join(_bare_words(name))


def _unspaced(name: str) -> str:
    return _GAP.sub("", same_id(name))


def _without_group_word(name: str) -> str:
    """The same for “Team 07”, “group7” and “7”."""
    return _unpadded(_GROUP_WORD.sub("", _letters(name)))


def _run_together(words: list[str]) -> list[str]:
    """Canvas writes “Last, First” without spaces, and the last name can start at any word."""
    return ["".join(words[start:] + words[:start]) for start in range(len(words))]


def _own_type(id_type: IdType) -> tuple[IdType, ...]:
    return (id_type,)


def _untyped(id_type: IdType) -> tuple[IdType, ...]:
    return _PERSONAL if id_type == "id" else ("id",) if id_type in _PERSONAL else ()


_ID_FORMS: Final[tuple[tuple[Callable[[str], str], Callable[[IdType], tuple[IdType, ...]]], ...]] = (
    (same_id, _own_type),
    (same_id, _untyped),
    (_unpadded, _own_type),
    (_unpadded, _untyped),
)
_NAME_FORMS: Final[tuple[Callable[[str], list[str]], ...]] = (
    lambda name: [" ".join(sorted(_words(name)))],
    lambda name: _run_together(_words(name)),
    lambda name: [name_key(name)],
    lambda name: _run_together(_bare_words(name)),
)
