// Runs worker.js in Deno. deno_host.py is the other end of the pipes.
//
// Each line of input is a message in JSON. Each reply is a line with a mark, the CPU seconds used so far,
// a space, and JSON. Any other output is only used to explain a crash.

import { cpuUsage } from "node:process";
import { handle } from "./worker.js";

const REPLY_MARK = "\x1e";
const EXIT_CODE_OF_EXCEPTION = 70;

/**
 * Posts each line of input to the main thread, and kills the process when the input ends.
 *
 * This runs in a thread of its own, so that it notices the end of the game even in the middle of a job.
 */
async function readInput() {
  let unfinished = "";
  try {
    for await (const text of Deno.stdin.readable.pipeThrough(new TextDecoderStream())) {
      const lines = text.split("\n");
      lines[0] = unfinished + lines[0];
      unfinished = lines.pop() ?? "";
      for (const line of lines) postMessage(line);
    }
  } finally {
    Deno.kill(Deno.pid, "SIGKILL");
  }
}

/** @param {string} line */
async function answer(line) {
  const reply = JSON.stringify(await handle(JSON.parse(line)) ?? null);
  const { user, system } = cpuUsage();
  let bytes = new TextEncoder().encode(`${REPLY_MARK}${(user + system) / 1e6} ${reply}\n`);
  while (bytes.length > 0) bytes = bytes.subarray(Deno.stdout.writeSync(bytes));
}

/** @param {unknown} error */
function fail(error) {
  console.error(error);
  Deno.exit(EXIT_CODE_OF_EXCEPTION);
}

// A worker from a file would need permission to read it.
const source = new Blob([`await (${readInput})();`], { type: "text/javascript" });
const reader = new Worker(URL.createObjectURL(source), { type: "module" });
let answered = Promise.resolve();
reader.onmessage = (/** @type {MessageEvent<string>} */ { data }) => {
  answered = answered.then(() => answer(data)).catch(fail);
};
