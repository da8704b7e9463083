/**
 * The lists, sets and dictionaries that code can share and change. `run/cells.py` documents each operation.
 * @module
 */

import {
  charge,
  checkLimits,
  frame,
  items,
  itemsOf,
  limits,
  made,
  mistake,
  outOfRoom,
  scanAll,
} from "./frame.js";
import { BUILTINS, callBuiltin } from "./functions.js";
import { callMethod, method } from "./methods.js";
import { itemAt, truth, withItem } from "./operators.js";
import { equal, find, setOf, sortedBy } from "./order.js";
import {
  allocated,
  areIdentical,
  CELL,
  compound,
  DICT,
  isCollection,
  isValue,
  kindOf,
  LIST,
  list,
  SET,
  SLICE,
  Value,
  wordsFor,
} from "./values.js";

/** @import { Datum } from "./values.js" */
/** @import { Method } from "./methods.js" */
/** @import { Operator } from "./operators.js" */
/** @typedef {"read" | "peek" | "compare"} How */
/** @typedef {{ name: string, sources: Datum[], seen: number, items: Value }} View */

/** @type {Record<string, Method>} */
const VIEWS = { items: method("items"), keys: method("keys"), values: method("values") };
const SET_METHODS = ["add", "difference_update", "discard", "intersection_update", "remove", "update"];
/** @type {Datum[]} */
const NO_PARTS = [];

/** The number of changes to any cell so far. */
let changes = 0;
/**
 * The variables that are in cells, by their places and names, and the place of the record of what they share.
 */
const loaded = { places: /** @type {number[]} */ ([]), names: /** @type {Datum[]} */ ([]), sharing: -1 };

/** Counts the calls of `sharing`. */
let searches = 0;

export class Cell extends Value {
  /**
   * @param {number} levels
   * @param {Datum} constant the name of the constant that it belongs to, if any
   */
  constructor(levels, constant) {
    super(CELL, NO_PARTS);
    this.levels = levels;
    this.constant = constant;
    /** @type {Value} */
    this.content = this;
    /** @type {Value} */
    this.frozen = this;
    /** @type {Datum[] | null} */
    this.frozenParts = null;
    this.frozenAt = -1;
    /** @type {View | null} */
    this.view = null;
    this.version = 0;
    this.isUsed = false;
    /** How many of its parts get their cells only when it is opened. Many handlers never do that. */
    this.deferred = 0;
    /** The last call of `sharing` to find it, and the owner and the key that it found first. */
    this.search = 0;
    /** @type {Cell | null} */
    this.owner = null;
    /** @type {Datum} */
    this.key = null;
  }

  /** @returns {boolean} */
  isTrue() {
    return this.view ? !(this.view.name in VIEWS) || truth(this.view.sources[0]) : truth(this.content);
  }
}

/**
 * Whether a value is a `Cell`. This is faster than `instanceof`.
 * @param {Datum} value
 * @returns {value is Cell}
 */
const isCell = (value) => typeof value === "object" && value !== null && value.kind === CELL;

/** Forgets the variables of the handler before. */
export function unload() {
  loaded.sharing = -1;
}

/** @param {Value} content */
const partsOf = (content) =>
  content.kind === DICT ? content.values : content.kind === LIST ? content.items : NO_PARTS;

/**
 * @param {Value} content
 * @param {Datum[]} parts
 */
const withParts = (content, parts) =>
  content.kind === DICT ? compound(DICT, content.items, parts) : list(parts);

/**
 * @param {Cell} cell
 * @param {Value} content
 */
function fill(cell, content) {
  const parts = partsOf(content);
  cell.content = content;
  cell.frozenAt = -1;
  cell.frozenParts = null;
  cell.version++;
  if (cell.levels > 1 && parts.length) {
    charge(parts.length);
    if (parts.some(isCollection)) putPartsInCells(cell);
    cell.frozen = content;
    cell.frozenParts = parts;
  }
  return cell;
}

/** @param {Cell} cell */
function putPartsInCells(cell) {
  const parts = partsOf(cell.content).slice();
  for (let at = 0; at < parts.length; at++) parts[at] = constant(cell.levels - 1, cell.constant, parts[at]);
  cell.content = withParts(cell.content, parts);
}

// Putting values in.

/**
 * @param {number} levels
 * @param {Datum} value
 */
export const create = (levels, value) => constant(levels, null, value);

/**
 * @param {number} levels
 * @param {Datum} name
 * @param {Datum} value
 * @returns {Datum}
 */
export function constant(levels, name, value) {
  if (!levels || !isCollection(value)) return value;
  const cell = new Cell(levels, name);
  cell.content = value;
  return levels === 1 ? cell : fill(cell, value);
}

/**
 * Puts a value in cells as `create` does with two levels, at the same cost, but defers the inner cells.
 * @param {Datum} value
 */
function createLazily(value) {
  if (!isCollection(value)) return value;
  const cell = new Cell(2, null);
  const parts = cell.frozenParts = partsOf(value);
  cell.content = cell.frozen = value;
  if (parts.length) charge(parts.length);
  for (let at = 0; at < parts.length; at++) if (isCollection(parts[at])) cell.deferred++;
  if (cell.deferred) allocated.words += wordsFor(value);
  return cell;
}

/**
 * @param {number} levels
 * @param {string} name
 * @param {Datum[]} sources
 */
export function view(levels, name, ...sources) {
  return look(new Cell(levels, null), name, sources, sources.map((each) => open("read", each)));
}

/** @param {Datum[]} values */
const versions = (values) =>
  values.reduce((/** @type {number} */ sum, each) => sum + (isCell(each) ? each.version : 0), 0);

/**
 * @param {Cell} cell
 * @param {string} name
 * @param {Datum[]} sources
 * @param {Datum[]} contents
 */
function look(cell, name, sources, contents) {
  const found = name in VIEWS
    ? callMethod(contents[0], VIEWS[name], [])
    : name in BUILTINS
    ? callBuiltin(BUILTINS[name], contents)
    : contents[0];
  cell.view = { name, sources, seen: versions(sources), items: made(/** @type {Value} */ (found)) };
  return fill(cell, cell.view.items);
}

// Taking them out.

/**
 * @param {Datum} value
 * @returns {Datum}
 */
function contentOf(value) {
  if (!isCell(value)) return value;
  if (value.deferred) {
    value.deferred = 0;
    allocated.words -= wordsFor(value.content); // They were counted in advance.
    putPartsInCells(value);
  } else if (value.view) {
    const { name, sources, seen } = value.view;
    charge(1);
    const contents = sources.map(contentOf);
    if (versions(sources) !== seen) look(value, name, sources, contents);
  }
  return value.content;
}

/**
 * @param {How} how
 * @param {Datum} value
 * @returns {Datum}
 */
export function open(how, value) {
  if (!isCell(value) || !value.view || how === "peek") return contentOf(value);
  const name = value.view.name;
  if (how === "compare") {
    return name === "items" || name === "keys" ? made(setOf(itemsOf(frozen(value)))) : mistake();
  }
  if (!(name in VIEWS)) {
    if (value.isUsed) mistake();
    value.isUsed = true;
  }
  return contentOf(value);
}

/** @param {Datum} value */
export function openEach(value) {
  const all = items(open("read", value));
  charge(all.length);
  return list(all.map((each) => open("read", each)));
}

/** @param {Datum} value */
export function pairs(value) {
  const content = open("read", value);
  if (kindOf(content) !== LIST) return content;
  const withFrozenKey = (/** @type {Datum} */ pair) =>
    isValue(pair) && pair.kind === LIST && pair.items.length
      ? list(pair.items.with(0, frozen(pair.items[0])))
      : pair;
  return list(openEach(content).items.map(withFrozenKey));
}

/**
 * @param {string} name
 * @param {Datum[]} given
 */
export function builtinArguments(name, ...given) {
  if ((name === "max" || name === "min") && given.length > 1) return list(given);
  if (!given.length || (name !== "dict" && name !== "sum")) return openEach(list(given));
  const first = name === "dict" ? pairs(given[0]) : openEach(given[0]);
  return list([first, ...openEach(list(given.slice(1))).items]);
}

/**
 * @param {How} how
 * @param {Datum} value
 */
export function freeze(how, value) {
  if (isCell(value) && !value.view) return frozen(value);
  const content = open(how, value);
  return how === "compare" && kindOf(content) === SET ? content : frozen(value);
}

/**
 * @param {Datum} value
 * @returns {Datum}
 */
function frozen(value, depth = 0) {
  if (!isCell(value)) return value;
  if (value.view) contentOf(value);
  const content = value.content;
  const inCells = partsOf(content);
  if (value.levels === 1 || !inCells.length) return content;
  if (value.frozenAt !== changes) {
    if (depth > limits.nesting) outOfRoom();
    const parts = value.deferred ? inCells : frozenEach(inCells, depth + 1);
    charge(parts.length);
    if (!value.frozenParts || !areIdentical(parts, value.frozenParts)) {
      const whole = withParts(content, parts);
      checkLimits(whole);
      value.frozen = whole;
      value.frozenParts = parts;
    }
    value.frozenAt = changes;
  }
  return value.frozen;
}

/**
 * @param {Datum[]} values
 * @param {number} depth
 */
function frozenEach(values, depth) {
  const parts = values.slice();
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at];
    if (isCell(part)) parts[at] = part.levels === 1 && !part.view ? part.content : frozen(part, depth);
  }
  return parts;
}

/**
 * @param {Datum} value
 * @returns {Iterable<Datum>}
 */
export const loop = (value) => isCell(value) ? watchedItems(value) : items(value);

/** @param {Cell} cell */
function* watchedItems(cell) {
  const current = () => items(cell.view ? cell.view.items : cell.content);
  open("read", cell);
  const first = current();
  for (let at = 0, version = cell.version; at < first.length;) {
    yield first[at++];
    contentOf(cell);
    if (cell.version === version) continue;
    const now = current();
    version = cell.version;
    scanAll([list(now)]);
    if (now.length !== first.length || !equal(list(now.slice(at)), list(first.slice(at)))) mistake();
  }
}

// Changes.

/**
 * @param {Datum} cell
 * @param {Datum} content
 */
function put(cell, content) {
  if (!isCell(cell) || cell.constant) mistake();
  cell.view = null;
  fill(cell, made(/** @type {Value} */ (content)));
  changes++;
  save();
}

/**
 * @param {Method} method
 * @param {Datum} owner
 * @param {Datum[]} given
 */
export function change(method, owner, ...given) {
  if (!isCell(owner)) mistake();
  const content = /** @type {Value} */ (contentOf(owner));
  const name = method.name;
  let values = given;
  charge(content.items.length);
  if (name === "extend" || name === "update") {
    values = given.map((each) => name === "update" ? pairs(each) : open("read", each));
  }
  if (content.kind === SET && SET_METHODS.includes(name)) {
    values = values.map((each) => frozen(create(owner.levels + 1, each)));
  }
  const comparesCells = content.kind === LIST && (name === "remove" || name === "sort") && owner.levels > 1;
  const changed = comparesCells ? byValue(owner, method, values) : callMethod(content, method, values);
  const result = frame.result;
  put(owner, changed);
  return name === "setdefault" ? itemAt(owner.content, given[0]) : result;
}

/**
 * @param {Cell} cell
 * @param {Method} method
 * @param {Datum[]} given
 */
function byValue(cell, method, given) {
  const all = cell.content.items;
  const values = /** @type {Value} */ (frozen(cell));
  scanAll([values]);
  callMethod(values, method, given);
  return list(method.name === "sort" ? sortedBy(all, values.items) : all.toSpliced(find(values, given[0]), 1));
}

/**
 * @param {Datum} owner
 * @param {Datum} key
 * @param {Datum} value
 */
export function setItem(owner, key, value) {
  const item = kindOf(key) === SLICE ? open("read", value) : value;
  put(owner, withItem(contentOf(owner), key, item));
  return null;
}

/**
 * @param {number} levels
 * @param {Operator} operator
 * @param {boolean} inPlace
 * @param {Datum} old
 * @param {Datum} operand
 */
export function update(levels, operator, inPlace, old, operand) {
  const result = operator(open("compare", old), operand);
  if (!inPlace || !isCell(old) || old.view) return create(levels, result);
  put(old, result);
  return old;
}

// The process's variables.

/**
 * Puts variables in cells, and shares them as the record at `sharing` says.
 * @param {number[]} places
 * @param {Datum[]} names
 * @param {number[]} levels
 * @param {number} sharing
 */
export function load(places, names, levels, sharing) {
  loaded.places = places;
  loaded.names = names;
  loaded.sharing = sharing;
  for (let at = 0; at < places.length; at++) {
    const value = frame.variables[places[at]];
    frame.cells[places[at]] = levels[at] === 2 ? createLazily(value) : create(levels[at], value);
  }
  for (const entry of itemsOf(frame.variables[sharing])) {
    const [path, source] = /** @type {Value[]} */ (itemsOf(entry));
    const old = cellAt(path.items);
    const cell = source.kind === LIST ? cellAt(source.items) : constant(old.levels, source, frozen(old));
    if (path.items.length === 1) frame.cells[places[names.indexOf(path.items[0])]] = cell;
    else {
      const owner = cellAt(path.items.slice(0, -1));
      charge(owner.content.items.length);
      owner.content = withItem(owner.content, path.items[path.items.length - 1], cell);
    }
  }
}

/** @param {Datum[]} path */
function cellAt([name, ...keys]) {
  let cell = /** @type {Cell} */ (frame.cells[loaded.places[loaded.names.indexOf(name)]]);
  for (const key of keys) cell = /** @type {Cell} */ (itemAt(contentOf(cell), key));
  return cell;
}

/**
 * @param {number} levels
 * @param {number} place
 * @param {Datum} value
 */
export function bind(levels, place, value) {
  frame.cells[place] = create(levels, value);
  save();
  return null;
}

function save() {
  if (loaded.sharing < 0) return;
  const { places, names } = loaded;
  const { cells, variables } = frame;
  for (let at = 0; at < places.length; at++) variables[places[at]] = frozen(cells[places[at]]);
  variables[loaded.sharing] = sharingOf(names, places.map((place) => cells[place]));
}

/**
 * @param {number} levels
 * @param {Datum} first
 * @param {Datum} stored
 */
export const restore = (levels, first, stored) => equal(frozen(first), stored) ? first : create(levels, stored);

/**
 * @param {Cell | null} owner
 * @param {Datum} key
 * @returns {Datum[]}
 */
const pathTo = (owner, key) => owner ? [...pathTo(owner.owner, owner.key), key] : [key];

/**
 * @param {Datum[]} names
 * @param {Datum[]} values
 */
export const sharing = (names, ...values) => sharingOf(names, values);

/**
 * @param {Datum[]} names
 * @param {Datum[]} values
 */
function sharingOf(names, values) {
  /** @type {Datum[]} */
  const shared = [];
  searches++;
  const cells = findShared(null, names, values, shared);
  charge(shared.length + (cells >> 3));
  return list(shared);
}

/**
 * Adds the record for some parts to `shared`, and returns the number of new cells in them.
 * @param {Cell | null} owner
 * @param {Datum[] | null} keys null for a list
 * @param {Datum[]} parts
 * @param {Datum[]} shared
 */
function findShared(owner, keys, parts, shared) {
  let count = 0;
  for (let at = 0; at < parts.length; at++) {
    const cell = parts[at];
    if (!isCell(cell) || cell.view) continue;
    const key = keys ? keys[at] : at;
    if (cell.constant || cell.search === searches) {
      shared.push(list([list(pathTo(owner, key)), cell.constant ?? list(pathTo(cell.owner, cell.key))]));
      continue;
    }
    cell.search = searches;
    cell.owner = owner;
    cell.key = key;
    count += 1 + cell.deferred;
    if (cell.levels === 1 || cell.deferred) continue;
    const { content } = cell;
    count += findShared(cell, content.kind === DICT ? content.items : null, partsOf(content), shared);
  }
  return count;
}
