// The terminal: its font size, and which keys it leaves to the browser.
"use strict";

const LARGEST_FONT = 17;
const SMALLEST_FONT = 4;
/** The control keys that the game uses: the palette, copy and quit, and those of the editor on a blank page. */
const CONTROL_KEYS = /^([pcq]|[aosxyz]|Arrow\w+|Home|End)$/;

/** Whether a key is the browser's. Some keyboards type [ and ] with alt, or with control and alt. */
function isBrowserKey({ key, ctrlKey, altKey, metaKey, shiftKey }) {
  if (metaKey || /^F(5|1[1-9])$/.test(key)) return true;
  // These keys are the browser's, except on a screen that has a command, and so a button, for them.
  const hasButton = (name) => document.querySelector(`[data-key="${name}"]`);
  if (shiftKey && key === "Tab") return !hasButton("shift+tab");
  if (/^F(6|7|10)$/.test(key)) return !hasButton(key.toLowerCase());
  if (ctrlKey && !altKey) return !(CONTROL_KEYS.test(key) || (/^[fl]$/.test(key) && hasButton(`ctrl+${key}`)));
  return altKey && !ctrlKey && /^([a-z\d]|Arrow\w+|Home)$/.test(key);
}

/**
 * Use the largest font with which the game's minimum of 60x20 fits, so zooming in enlarges the text.
 * A touch screen cannot be resized, so there the font shrinks to fit 80x24 if it stays readable.
 */
function fitFont(terminal, fit) {
  const readable = Math.min(innerWidth, innerHeight) <= 450 ? 13 : 15;
  for (let size = LARGEST_FONT; size >= SMALLEST_FONT; size--) {
    terminal.options.fontSize = size;
    const { cols, rows } = fit.proposeDimensions() ?? terminal;
    const [width, height] = isTouch() && size > readable ? [80, 24] : [60, 20];
    if (cols >= width && rows >= height) break;
  }
  fit.fit();
}

/** `onCopy` gets text that the game wants on the clipboard. */
async function openTerminal(element, onCopy) {
  await Promise.allSettled(["16px Game", "bold 16px Game"].map((font) => document.fonts.load(font)));
  const terminal = new Terminal({ fontFamily: "Game, monospace", scrollback: 0, theme: { background: "#15121b" } });
  const fit = new FitAddon.FitAddon();
  terminal.loadAddon(fit);
  terminal.open(element);
  try {
    const webgl = new WebglAddon.WebglAddon();
    webgl.onContextLoss(() => webgl.dispose());
    terminal.loadAddon(webgl);
  } catch {
    // Without WebGL, xterm.js draws with HTML.
  }
  fitFont(terminal, fit);
  new ResizeObserver(() => fitFont(terminal, fit)).observe(element);
  terminal.attachCustomKeyEventHandler((event) => {
    // Unlike other terminals, xterm.js sends nothing for Ctrl+/.
    if (event.type === "keydown" && event.ctrlKey && !event.altKey && event.key === "/") {
      event.preventDefault();
      terminal.input("\x1f");
    }
    return !isBrowserKey(event);
  });
  // With control, the wheel zooms the page.
  element.addEventListener("wheel", (event) => event.ctrlKey && event.stopPropagation(), { capture: true });
  terminal.parser.registerOscHandler(52, (data) => {
    onCopy(new TextDecoder().decode(Uint8Array.from(atob(data.split(";")[1]), (byte) => byte.charCodeAt(0))));
    return true;
  });
  return terminal;
}
