/**
 * The values of the protocol language, as in `values.py`.
 *
 * None, Booleans and numbers are JavaScript's own. All others are immutable and interned: two with the same
 * contents are the same object, so copying, hashing and comparing one takes constant time.
 * @module
 */

export const TEXT = 0, LIST = 1, SET = 2, DICT = 3, SEAL = 4, RECORD = 5, CELL = 6, SLICE = 7;

/** @typedef {null | boolean | number | Value} Datum */

/** @type {Datum[]} */
const NOTHING = [];
const FIRST_TABLE_SIZE = 1 << 14;

/** @type {(Value | null)[]} A hash table with open addressing. */
let table = [];
/** @type {Map<string, Value>} */
let texts = new Map();
let interned = 0, lastId = 0, storedItems = 0;

export class Value {
  /**
   * @param {number} kind
   * @param {Datum[]} items a list's items, the sorted items of a set or keys of a dictionary, or a seal's signer
   *   and value
   * @param {Datum[]} values those of a dictionary, or the fields of a record
   */
  constructor(kind, items, values = NOTHING) {
    this.kind = kind;
    this.items = items;
    this.values = values;
    /** The characters of a string, or the name of a record. */
    this.text = "";
    this.id = ++lastId;
    this.hash = 0;
    /** The number of items, nested ones included. */
    this.size = 1;
    /** How deeply all collections are nested, and how deeply sets and dictionaries are. */
    this.nesting = 0;
    this.setDepth = 0;
    this.hasBoolean = false;
    /** @type {Value | null} The same with numbers in place of Booleans, once `equal` has needed it. */
    this.numeric = null;
  }
}

/** Drops all interned values, which keeps the memory flat. No earlier value may be used after this. */
export function forgetValues() {
  table = new Array(FIRST_TABLE_SIZE).fill(null);
  texts = new Map();
  interned = lastId = storedItems = 0;
}
forgetValues();

/** A measure of the memory that the interned values take, in items. */
export const itemsInMemory = () => storedItems;

/** @param {Datum} value @returns {value is Value} */
export const isValue = (value) => typeof value === "object" && value !== null;

/** The kind of a value, or -1 for None, a Boolean or a number. @param {Datum} value */
export const kindOf = (value) => isValue(value) ? value.kind : -1;

/** @param {Datum} value @returns {value is Value} */
export const isCollection = (value) => isValue(value) && value.kind >= LIST && value.kind <= DICT;

/** @param {Datum} value */
export const sizeOf = (value) => isValue(value) ? value.size : 1;

/** The size that a list of these would have. @param {Datum[]} values */
export function totalSize(values) {
  let size = 1;
  for (let at = 0; at < values.length; at++) size += sizeOf(values[at]);
  return size;
}

/** @param {number} hash @param {Datum[]} parts */
function mixed(hash, parts) {
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at];
    const code = typeof part === "number" ? part << 2 | 1 : isValue(part) ? part.id << 2 : part ? 2 : 6;
    hash = Math.imul(hash ^ code, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}

/** Whether two arrays have identical items. @template T @param {T[]} these @param {T[]} those */
export function areIdentical(these, those) {
  if (these.length !== those.length) return false;
  for (let at = 0; at < these.length; at++) if (these[at] !== those[at]) return false;
  return true;
}

/**
 * The one value with these contents. The arrays must not be changed afterwards.
 * @param {number} kind @param {Datum[]} items @param {Datum[]} values
 */
export function intern(kind, items, values = NOTHING) {
  const hash = mixed(mixed(kind, items), values) & 0x3fffffff, mask = table.length - 1;
  let at = hash & mask;
  for (let old = table[at]; old !== null; old = table[at = (at + 1) & mask]) {
    if (old.hash === hash && old.kind === kind && areIdentical(old.items, items)) {
      if (kind !== DICT || areIdentical(old.values, values)) return old;
    }
  }
  const value = table[at] = new Value(kind, items, values);
  value.hash = hash;
  measure(value);
  storedItems += 16 + items.length + values.length;
  if (2 * ++interned > mask) growTable();
  return value;
}

/** @param {Value} value */
function measure(value) {
  addParts(value, value.items);
  addParts(value, value.values);
  value.size += value.values.length;
  value.nesting++;
  if (value.kind !== LIST) value.setDepth++;
  if (value.kind === SEAL) {
    value.size = 1;
    value.nesting = value.setDepth = 0;
  }
}

/** @param {Value} whole @param {Datum[]} parts */
function addParts(whole, parts) {
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at];
    whole.size += sizeOf(part);
    if (isValue(part)) {
      if (part.nesting > whole.nesting) whole.nesting = part.nesting;
      if (part.setDepth > whole.setDepth) whole.setDepth = part.setDepth;
      if (part.hasBoolean) whole.hasBoolean = true;
    } else if (typeof part === "boolean") whole.hasBoolean = true;
  }
}

function growTable() {
  const old = table, mask = 4 * old.length - 1;
  table = new Array(mask + 1).fill(null);
  for (const value of old) {
    if (value === null) continue;
    let at = value.hash & mask;
    while (table[at] !== null) at = (at + 1) & mask;
    table[at] = value;
  }
}

/** @param {Datum[]} items */
export const list = (items) => intern(LIST, items);

/** @param {string} characters */
export function text(characters) {
  let value = texts.get(characters);
  if (!value) {
    texts.set(characters, value = new Value(TEXT, NOTHING));
    value.text = characters;
    value.size = 1 + ([...characters].length >> 4);
    storedItems += 16 + (characters.length >> 2);
  }
  return value;
}

/** Named values that a goal reads with a dot. It equals only itself. @param {string} name @param {Datum[]} fields */
export function record(name, fields) {
  const value = new Value(RECORD, NOTHING, fields);
  value.text = name;
  storedItems += 16 + fields.length;
  return value;
}
