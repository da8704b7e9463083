/**
 * The methods of lists, sets and dictionaries, and changes to a place in a variable, as in `operations.py`.
 * @module
 */

import { charge, frame, itemsOf, made, mistake } from "./frame.js";
import { clamped, commonItems, inOnlyOne, itemAt, position, within, withItem } from "./operators.js";
import { dictOf, equal, find, setOf, sortedBy } from "./order.js";
import { appended, compound, DICT, isValue, list, SET, sizeOf, totalSize } from "./values.js";

/** @import { Datum, Value } from "./values.js" */

/**
 * The least and the most arguments, and the function. One that changes its owner returns the new value, and
 * leaves its own result in the frame.
 * @typedef {[number, number, (owner: Value, given: Datum[]) => Datum]} Definition
 */
/** @typedef {{ name: string, byKind: (Definition | undefined)[] }} Method */

const ANY = Infinity;

/** @param {Datum} value */
const asSet = (value) => isValue(value) && value.kind === SET ? value : setOf(itemsOf(value));

/**
 * The number of equal items.
 * @param {Datum[]} items
 * @param {Datum} item
 */
export function countOf(items, item) {
  let count = 0;
  for (const each of items) if (equal(each, item)) count++;
  return count;
}

/**
 * A collection without the entry at an index.
 * @param {Value} owner
 * @param {number} at
 */
function without(owner, at) {
  if (at < 0) mistake();
  return compound(owner.kind, owner.items.toSpliced(at, 1), owner.values.toSpliced(at, 1));
}

/**
 * @param {Value} owner
 * @param {number} at
 */
function popped(owner, at) {
  frame.result = (owner.kind === DICT ? owner.values : owner.items)[at];
  return without(owner, at);
}

/**
 * A dictionary with the entries of another, or of some pairs.
 * @param {Datum} entries
 * @param {Value} [base]
 */
export function withEntries(entries, base) {
  if (isValue(entries) && entries.kind === DICT) {
    return base ? dictOf(entries.items, entries.values, base) : entries;
  }
  const pairs = itemsOf(entries).map(itemsOf);
  if (pairs.some((pair) => pair.length !== 2)) mistake();
  return dictOf(pairs.map((pair) => pair[0]), pairs.map((pair) => pair[1]), base);
}

/** @type {Record<string, Definition>} */
const ALL = { copy: [0, 0, (owner) => owner], clear: [0, 0, (owner) => compound(owner.kind, [])] };

/** @type {Record<string, Definition>} */
const OF_LISTS = {
  ...ALL,
  count: [1, 1, (owner, given) => countOf(owner.items, given[0])],
  index: [1, 3, ({ items }, [item, lower = 0, upper = items.length]) => {
    const start = clamped(lower, items.length);
    const end = clamped(upper, items.length);
    const found = items.findIndex((each, at) => at >= start && at < end && equal(each, item));
    return found < 0 ? mistake() : found;
  }],
  append: [1, 1, (owner, given) => appended(owner, given[0])],
  extend: [1, 1, (owner, given) => list(owner.items.concat(itemsOf(given[0])))],
  insert: [2, 2, ({ items }, [at, item]) => list(items.toSpliced(clamped(at, items.length), 0, item))],
  pop: [0, 1, (owner, [at = -1]) => popped(owner, position(at, owner.items.length))],
  remove: [1, 1, (owner, given) => without(owner, find(owner, given[0]))],
  reverse: [0, 0, (owner) => list(owner.items.toReversed())],
  sort: [0, 0, (owner) => list(sortedBy(owner.items, owner.items))],
};

/** @type {Definition} */
const UNION = [0, ANY, (owner, given) => setOf(given.flatMap(itemsOf), owner.items)];
/** @type {Definition} */
const DIFFERENCE = [0, ANY, (owner, given) => given.map(asSet).reduce((a, b) => within(a, b, false), owner)];
/** @type {Definition} */
const INTERSECTION = [0, ANY, (owner, given) => given.map(asSet).reduce(commonItems, owner)];

/** @type {Record<string, Definition>} */
const OF_SETS = {
  ...ALL,
  union: UNION,
  update: UNION,
  difference: DIFFERENCE,
  difference_update: DIFFERENCE,
  intersection: INTERSECTION,
  intersection_update: INTERSECTION,
  symmetric_difference: [1, 1, (owner, [other]) => inOnlyOne(owner, asSet(other))],
  isdisjoint: [1, 1, (owner, [other]) => itemsOf(other).every((each) => find(owner, each) < 0)],
  issubset: [1, 1, (owner, [other]) => within(owner, asSet(other), false).items.length === 0],
  issuperset: [1, 1, (owner, [other]) => itemsOf(other).every((each) => find(owner, each) >= 0)],
  add: [1, 1, (owner, given) => find(owner, given[0]) < 0 ? setOf(given, owner.items) : owner],
  discard: [1, 1, (owner, given) => find(owner, given[0]) < 0 ? owner : without(owner, find(owner, given[0]))],
  remove: OF_LISTS.remove,
  pop: [0, 0, (owner) => popped(owner, position(0, owner.items.length))],
};

/** @type {Record<string, Definition>} */
const OF_DICTIONARIES = {
  ...ALL,
  get: [1, 2, (owner, given) => {
    const at = find(owner, given[0]);
    return at < 0 ? given[1] ?? null : owner.values[at];
  }],
  keys: [0, 0, (owner) => compound(SET, owner.items)],
  values: [0, 0, (owner) => list(owner.values)],
  items: [0, 0, (owner) => list(owner.items.map((key, at) => list([key, owner.values[at]])))],
  pop: [1, 2, (owner, given) => {
    const at = find(owner, given[0]);
    if (at >= 0 || given.length < 2) return popped(owner, at);
    frame.result = given[1];
    return owner;
  }],
  setdefault: [1, 2, (owner, given) => {
    const at = find(owner, given[0]);
    const result = frame.result = at < 0 ? given[1] ?? null : owner.values[at];
    return at < 0 ? dictOf([given[0]], [result], owner) : owner;
  }],
  update: [0, 1, (owner, given) => given.length ? withEntries(given[0], owner) : owner],
};

/**
 * Looks a method up once, for all its calls.
 * @param {string} name
 * @returns {Method}
 */
export function method(name) {
  return { name, byKind: [undefined, OF_LISTS[name], OF_SETS[name], OF_DICTIONARIES[name]] };
}

const SET_DEFAULT = method("setdefault");

/**
 * Calls a method, without a charge.
 * @param {Datum} owner
 * @param {Method} method
 * @param {Datum[]} given
 */
export function callMethod(owner, method, given) {
  const definition = isValue(owner) ? method.byKind[owner.kind] : undefined;
  if (!definition || given.length < definition[0] || given.length > definition[1]) mistake();
  frame.result = null;
  return definition[2](/** @type {Value} */ (owner), given);
}

/**
 * Calls a method that changes nothing.
 * @param {Datum} owner
 * @param {Method} method
 * @param {Datum[]} given
 */
export function query(owner, method, given) {
  charge(sizeOf(owner) + totalSize(given));
  return made(callMethod(owner, method, given));
}

// A place is a variable's value, and the keys that lead into it. A change returns the variable's new value.

/**
 * @param {Datum} whole
 * @param {Datum[]} keys
 */
export function read(whole, keys, depth = keys.length) {
  frame.left--;
  for (let at = 0; at < depth; at++) whole = itemAt(whole, keys[at]);
  return whole;
}

/**
 * @param {Datum} whole
 * @param {Datum[]} keys
 * @param {Datum} value
 */
export function write(whole, keys, value) {
  for (let depth = keys.length - 1; depth >= 0; depth--) {
    value = made(withItem(read(whole, keys, depth), keys[depth], value));
  }
  return value;
}

/**
 * Calls a method that changes a place.
 * @param {Datum} whole
 * @param {Datum[]} keys
 * @param {Method} method
 * @param {Datum[]} given
 */
export function change(whole, keys, method, given) {
  const owner = read(whole, keys);
  charge(sizeOf(owner) + totalSize(given));
  return write(whole, keys, made(callMethod(owner, method, given)));
}

/**
 * A call of `setdefault` on the way to a place.
 * @param {Datum} whole
 * @param {Datum[]} keys
 * @param {Datum[]} given
 */
export function setDefault(whole, keys, given) {
  return write(whole, keys, made(callMethod(read(whole, keys), SET_DEFAULT, given)));
}
