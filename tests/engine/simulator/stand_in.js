// Takes the place of worker.js in the tests of its hosts.
const id = Math.random();
let greeting;

export async function handle(message) {
  if (greeting === undefined) {
    greeting = message;
    if (message.throws) throw new Error("no greeting");
    return;
  }
  const start = Date.now();
  while (Date.now() - start < (message.milliseconds ?? 0));
  if (message.throws) throw new RangeError("a bug");
  if (!message.code) return { ...message, greeting, id };
  const module = await import(URL.createObjectURL(new Blob([message.code], { type: "text/javascript" })));
  return module.default;
}
