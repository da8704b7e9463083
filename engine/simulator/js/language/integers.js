/**
 * Reads a string as Python's `int` does.
 * @module
 */

import { limits, mistake } from "./frame.js";

/** The most digits that Python reads, unless the base is a power of two. */
const MAX_DIGITS = 4_300;
/** @type {Record<string, number>} */
const PREFIXES = { "0b": 2, "0o": 8, "0x": 16 };

/**
 * The ASCII form of a digit of any script, or "?" for any other character.
 * @param {string} character
 */
function asciiDigit(character) {
  const point = character.codePointAt(0) ?? 0;
  const zero = limits.zeros.find((each) => each <= point && point < each + 10);
  return zero === undefined ? "?" : `${point - zero}`;
}

/**
 * @param {string} written
 * @param {number} base With 0, a prefix gives the base.
 */
export function parseInteger(written, base) {
  const ascii = written.replace(/\p{White_Space}/gu, " ").replace(/[^ -~]/gu, asciiDigit).toLowerCase();
  const [, sign, unsigned] = /^([+-]?)(\w+)$/.exec(ascii.trim()) ?? mistake();
  const prefix = PREFIXES[unsigned.slice(0, 2)];
  const radix = base || prefix || 10;
  const groups = (radix === prefix ? unsigned.replace(/^.._?/, "") : unsigned).split("_");
  const digits = groups.join("");
  const isValid = radix >= 2 && radix <= 36 && !groups.includes("") &&
    [...digits].every((digit) => parseInt(digit, 36) < radix);
  const looksOctal = !base && !prefix && /^0+[1-9]/.test(digits);
  const isTooLong = digits.length > MAX_DIGITS && (radix & (radix - 1)) !== 0;
  return isValid && !looksOctal && !isTooLong ? parseInt(sign + digits, radix) + 0 : mistake();
}
