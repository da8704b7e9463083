// Typing with an on-screen keyboard or an input method. These edit a text field instead of pressing keys.
"use strict";

const BACKSPACE = "\x7f";
/** The key code of every key that an input method handles itself. */
const COMPOSING = 229;

/** A keyboard's own clipboard inserts text without a paste event. Its lines and tabs must arrive as a paste. */
function asInput(text) {
  const safe = text.replace(/(?![\t\r\n])\p{Cc}/gu, " ");
  return /[\t\r\n]/.test(safe) ? `\x1b[200~${safe}\x1b[201~` : safe;
}

/** The keys that turn one text into another, with the cursor at its end. */
function keysBetween(before, after) {
  const [old, now] = [[...before], [...after]];
  let same = 0;
  while (same < old.length && old[same] === now[same]) same++;
  const added = now.slice(same).join("");
  return BACKSPACE.repeat(old.length - same) + (added === "\n" ? "\r" : asInput(added));
}

/**
 * Send each edit of the terminal's hidden text field to the game at once.
 * xterm.js would wait for the end of a word, and would miss changes to a word that it has already sent.
 */
function followTyping(terminal) {
  const field = terminal.textarea;
  const listen = (type, listener) => terminal.element.addEventListener(type, listener, { capture: true });
  let before = "";
  for (const type of ["compositionstart", "compositionupdate", "compositionend", "input"]) {
    listen(type, (event) => event.stopPropagation());
  }
  listen("keydown", (event) => {
    if (event.keyCode === COMPOSING || (event.key === "Backspace" && field.value)) event.stopPropagation();
  });
  listen("beforeinput", ({ inputType }) => {
    before = field.value;
    // The game may have text that was never in the field.
    if (!before && inputType === "deleteContentBackward") terminal.input(BACKSPACE);
  });
  listen("input", () => {
    const keys = keysBetween(before, field.value);
    before = field.value;
    if (keys) terminal.input(keys);
  });
  // xterm.js sends keys and pastes itself. After those or a tap, the field is no longer the end of the game's text.
  terminal.onKey(({ domEvent }) => {
    domEvent.preventDefault();
    field.value = "";
  });
  listen("paste", (event) => event.preventDefault());
  listen("pointerdown", () => (field.value = ""));
}
