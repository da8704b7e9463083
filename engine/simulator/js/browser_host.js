// Runs worker.js in a Web Worker. tui/web/page/enemy_host.py starts it, with the URL of worker.js as its name.
//
// Each message is JSON. The answer is `{ reply }` with JSON, or `{ error }` with the text of an exception.

/** @type {Promise<typeof import("./worker.js")>} */
const loaded = import(self.name);

/** @param {string} message */
async function answer(message) {
  const { handle } = await loaded;
  postMessage({ reply: JSON.stringify(await handle(JSON.parse(message)) ?? null) });
}

/** @param {unknown} error */
function fail(error) {
  // Only some browsers repeat the message in the stack.
  const stack = error instanceof Error ? error.stack?.replace(`${error}\n`, "") : "";
  postMessage({ error: `${error}\n${stack}` });
}

let answered = Promise.resolve();
self.onmessage = (/** @type {MessageEvent<string>} */ { data }) => {
  answered = answered.then(() => answer(data)).catch(fail);
};
