/**
 * Changes the length, shape or type of a value at random.
 * @module
 */

import { dictOf, find, setOf } from "../language/order.js";
import { DICT, isCollection, list, SET, text } from "../language/values.js";
import { MUTATIONS } from "./tuning.js";

/** @import { Datum, Value } from "../language/values.js" */
/** @import { Random } from "./random.js" */

/** @returns {Datum[]} */
const simpleValues = () => [null, true, false, 0, 1, 2, -1, 1_000, text(""), text("banana")];

/**
 * A value of another type, or one with an item more, fewer, changed or moved.
 * @param {Datum} value
 * @param {Datum[]} names
 * @param {Random} random
 * @returns {Datum}
 */
export function mutated(value, names, random) {
  if (!isCollection(value) || random.happens(MUTATIONS.chanceOfOtherType)) {
    return replacement(value, names, random);
  }
  if (value.kind === DICT) return withOtherEntry(value, names, random);
  const edit = value.items.length ? random.key(MUTATIONS.editWeights) : "insert";
  const items = edit === "shuffle" ? random.sample(value.items) : value.items.slice();
  const at = random.below(items.length);
  if (edit === "remove") items.splice(at, 1);
  else if (edit === "change") items[at] = mutated(items[at], names, random);
  else if (edit === "insert") {
    const like = random.pick(items.length ? items : names);
    items.splice(
      random.between(0, items.length),
      0,
      random.happens(MUTATIONS.chanceOfChangedInsertion) ? mutated(like, names, random) : like,
    );
  }
  return value.kind === SET ? setOf(items) : list(items);
}

/**
 * @param {Datum} value
 * @param {Datum[]} names
 * @param {Random} random
 * @returns {Datum}
 */
function replacement(value, names, random) {
  switch (random.key(MUTATIONS.replacementWeights)) {
    case "similar":
      return random.pick(names.includes(value) ? names : simpleValues());
    case "simple":
      return random.pick([...simpleValues(), ...names]);
    case "empty":
      return random.pick([list([]), setOf([]), dictOf([], [])]);
    case "wrapped":
      return random.pick([
        list([value]),
        list([value, value]),
        setOf([value]),
        dictOf([random.pick(names)], [value]),
      ]);
  }
}

/**
 * @param {Value} dictionary
 * @param {Datum[]} names
 * @param {Random} random
 */
function withOtherEntry(dictionary, names, random) {
  const { items: keys, values } = dictionary;
  const key = random.pick([...keys, ...names]);
  const at = find(dictionary, key);
  if (at >= 0 && random.happens(MUTATIONS.chanceOfRemovedKey)) {
    return dictOf(keys.toSpliced(at, 1), values.toSpliced(at, 1));
  }
  const like = at >= 0 ? values[at] : random.pick(values.length ? values : simpleValues());
  return dictOf(
    [key],
    [random.happens(MUTATIONS.chanceOfChangedEntry) ? mutated(like, names, random) : like],
    dictionary,
  );
}
