/**
 * A translated protocol, with its level's goals. It is loaded once, and serves every job.
 * @module
 */

import { resetCoverage } from "../language/coverage.js";
import { limits } from "../language/frame.js";
import * as runtime from "../language/runtime.js";
import { forgetValues, text } from "../language/values.js";
import { commands } from "./reaction.js";

/** @import { Datum } from "../language/values.js" */
/** @import { ProgramData } from "./wire.js" */

/**
 * A handler, a goal or a first value.
 * @typedef {(...values: Datum[]) => Datum} Code
 */

export class Program {
  /** @type {Datum[]} The strings in the code. */
  #texts = [];

  /**
   * @param {ProgramData} data
   * @param {(...parts: unknown[]) => Code[]} create the generated module's export
   */
  constructor(data, create) {
    this.data = data;
    this.functions = create(runtime, commands, this.#texts);
    Object.assign(limits, data.limits);
  }

  /** @param {ProgramData} data */
  static async load(data) {
    const module = await import(URL.createObjectURL(new Blob([data.code], { type: "text/javascript" })));
    return new Program(data, module.default);
  }

  /** Forgets all about earlier jobs, so that none can affect the next. */
  reset() {
    forgetValues();
    resetCoverage(this.data.blocks, this.data.comparisons);
    this.data.texts.forEach((each, at) => this.#texts[at] = text(each));
  }
}
