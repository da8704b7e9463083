/**
 * All that generated code can call. It imports nothing itself, and is given this module instead.
 * @module
 */

export * as cells from "./cells.js";
export { reach, watch } from "./coverage.js";
export { charge, frame, items, loopError, made, mistake, stop } from "./frame.js";
export * from "./functions.js";
export * from "./methods.js";
export * from "./operators.js";
