"""The undo tree only looks at what a move changes, and must agree with a full scan."""

from random import Random

import pytest

from levels.stage.tree import TimelineStep, Tree


def scanned_steps(tree, redo):
    line = tree.now.ancestors()
    here = next(entry for entry in line if entry.dispatched)
    ahead = tree.now
    while ahead := redo.get(ahead.number):
        line.append(ahead)
    branches = {}
    for entry in (each for each in tree.entries() if each.dispatched):
        if entry in line:
            branches[entry] = 0
        else:
            above = next(each for each in entry.ancestors()[1:] if each.dispatched)
            branches[entry] = branches[above] or max(branches.values()) + 1
    return tuple(TimelineStep(each.number, each.title, each is here, at) for each, at in branches.items())


@pytest.mark.parametrize("seed", range(20))
def test_random_moves_agree_with_a_full_scan(seed):
    random, versions = Random(seed), [(Tree.start(None, {}), {})]
    for turn in range(120):
        # A cancelled move leaves a version of the tree behind that shares its cache with the others.
        tree, redo = random.choice(versions) if random.random() < 0.1 else versions[-1]
        target = random.choice([None, None, None, tree.now.parent, tree.next, random.choice(tree.entries())])
        if target:
            shared = target.ancestors()
            assert tree.can_reach(target) == all(e in shared for e in tree.now.ancestors() if e.sealed)
            tree = tree.visit(target)
        else:
            tree = tree.grow(None, {}, str(turn), random.random() < 0.6, random.random() < 0.1)
        redo = redo | {each.parent.number: each for each in tree.now.ancestors() if each.parent}
        versions.append((tree, redo))
        assert (tree.links(), tree.next) == (redo, redo.get(tree.now.number))
        assert [tree.entry(number) for number in range(tree.newest.number + 1)] == tree.entries()
        if random.random() < 0.7:
            assert tree.steps() == scanned_steps(tree, redo)
            assert Tree(tree.root, tree.now, tree.newest, tree.redo).steps() == tree.steps()
