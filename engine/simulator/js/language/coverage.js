/**
 * Records which blocks of the protocol's code have run, and how close its comparisons have come to the other
 * result.
 * @module
 */

/** @import { Datum } from "./values.js" */

/** What a handler runs for: to look ahead, as a step of any run, or as one of a run that the search steers. */
export const LOOKING_AHEAD = 0, RUNNING = 1, STEERING = 2;

export const coverage = {
  purpose: LOOKING_AHEAD,
  /** For each block, the highest purpose that it has run for. */
  blocks: new Uint8Array(0),
  /** Whether a block has run for `STEERING` for the first time, since the search has last looked. */
  hasNewBlock: false,
  /** For each comparison, whether the search has lost interest in it. */
  isIgnored: new Uint8Array(0),
  /**
   * @type {Map<number, number>} A comparison -> the latest difference of its sides, since the search has last
   *   looked.
   */
  gaps: new Map(),
};

/**
 * @param {number} blocks
 * @param {number} comparisons
 */
export function resetCoverage(blocks, comparisons) {
  coverage.blocks = new Uint8Array(blocks);
  coverage.isIgnored = new Uint8Array(comparisons);
  coverage.purpose = LOOKING_AHEAD;
  coverage.hasNewBlock = false;
  coverage.gaps.clear();
}

/**
 * Called at the start of each block.
 * @param {number} block
 */
export function reach(block) {
  if (coverage.blocks[block] >= coverage.purpose) return;
  coverage.blocks[block] = coverage.purpose;
  if (coverage.purpose === STEERING) coverage.hasNewBlock = true;
}

/** Called with the sides of a comparison, or of any other operation that has a threshold. */
export function watch(/** @type {number} */ comparison, /** @type {Datum} */ left, /** @type {Datum} */ right) {
  if (coverage.purpose !== STEERING || coverage.isIgnored[comparison]) return;
  if (typeof left === "number" && typeof right === "number") coverage.gaps.set(comparison, left - right);
}
