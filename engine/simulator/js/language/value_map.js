/**
 * A map whose keys are values. It tells True from 1.
 * @module
 */

import { identical } from "./order.js";

/** @import { Value } from "./values.js" */

/**
 * @template T
 * @typedef {{ key: Value, item: T, next: Entry<T> | undefined }} Entry
 */

/** @template T */
export class ValueMap {
  /** @type {Map<number, Entry<T>>} The chain of entries for each hash. */
  #entries = new Map();

  /** @param {Value} key */
  get(key) {
    for (let entry = this.#entries.get(key.hash); entry; entry = entry.next) {
      if (identical(entry.key, key)) return entry.item;
    }
    return undefined;
  }

  /**
   * Adds a key that it does not have, and returns the item.
   * @param {Value} key
   * @param {T} item
   */
  add(key, item) {
    this.#entries.set(key.hash, { key, item, next: this.#entries.get(key.hash) });
    return item;
  }
}
