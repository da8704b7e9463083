/**
 * Seeded random choices. They use only 32-bit arithmetic, so every machine and browser makes the same.
 * @module
 */

export class Random {
  /** @param {number} seed */
  constructor(seed) {
    this.state = Math.imul(seed, 0x2c1b3c6d) | 0;
  }

  /** A number from 0 to below 1: a Weyl sequence, mixed by the finaliser of MurmurHash3. */
  next() {
    let bits = this.state = this.state + 0x9e3779b9 | 0;
    bits = Math.imul(bits ^ bits >>> 16, 0x85ebca6b);
    bits = Math.imul(bits ^ bits >>> 13, 0xc2b2ae35);
    return ((bits ^ bits >>> 16) >>> 0) / 0x100000000;
  }

  /** @param {number} chance */
  happens(chance) {
    return chance > 0 && this.next() < chance;
  }

  /** @param {number} limit */
  below(limit) {
    return this.next() * limit | 0;
  }

  /**
   * An integer from `least` to `most`, inclusive.
   * @param {number} least
   * @param {number} most
   */
  between(least, most) {
    return least + this.below(most - least + 1);
  }

  /**
   * @template T
   * @param {readonly T[]} items
   */
  pick(items) {
    return items[this.below(items.length)];
  }

  /**
   * Up to `count` of the items, in a random order.
   * @template T
   * @param {readonly T[]} items
   */
  sample(items, count = items.length) {
    const all = items.slice();
    const size = Math.min(count, all.length);
    for (let at = 0; at < size; at++) {
      const other = at + this.below(all.length - at);
      const item = all[other];
      all[other] = all[at];
      all[at] = item;
    }
    all.length = size;
    return all;
  }

  /**
   * An index, chosen by its weight; -1 if all are zero.
   * @param {readonly number[]} weights
   */
  index(weights) {
    let left = 0;
    let chosen = -1;
    for (const weight of weights) left += weight;
    left *= this.next();
    for (let at = 0; at < weights.length && left >= 0; at++) {
      if (weights[at] > 0) left -= weights[chosen = at];
    }
    return chosen;
  }

  /**
   * A key, chosen by its weight.
   * @template {string} Key
   * @param {Record<Key, number>} weights
   */
  key(weights) {
    return /** @type {Key} */ (Object.keys(weights)[this.index(Object.values(weights))]);
  }

  /**
   * Draws one value from each list of options. Each run gets such settings ("habits") of its own, because
   * without some faults, the others go deeper (swarm testing, Groce et al. 2012).
   * @template {Record<string, readonly unknown[]>} Options
   * @param {Options} options
   */
  habits(options) {
    /** @type {Record<string, unknown>} */
    const drawn = {};
    for (const name in options) drawn[name] = this.pick(options[name]);
    return /** @type {{ [Name in keyof Options]: Options[Name][number] }} */ (drawn);
  }
}
