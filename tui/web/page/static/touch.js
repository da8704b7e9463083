// Playing without a keyboard: buttons for the game's keys, and swipes that scroll.
"use strict";

/** Textual scrolls this many lines for each step of a mouse wheel. */
const LINES_PER_STEP = 2;

const isTouch = () => document.body.classList.contains("touch");

/** Show the buttons on a phone or tablet, and on a laptop once its screen has been touched. */
function detectTouch() {
  document.body.classList.toggle("touch", matchMedia("(pointer: coarse)").matches);
  // Not before the click, which the new layout would move.
  addEventListener("click", (event) => event.pointerType === "touch" && document.body.classList.add("touch"));
}

/** Replace the buttons in `element` with these [key, label] pairs. One that stays keeps its element. */
function showButtons(element, buttons, disabled) {
  const old = new Map([...element.children].map((button) => [button.dataset.key, button]));
  for (const [index, [key, label]] of buttons.entries()) {
    const button = old.get(key) ?? document.createElement("button");
    old.delete(key);
    button.dataset.key = key;
    button.textContent = label;
    button.disabled = disabled.includes(key);
    if (element.children[index] !== button) element.insertBefore(button, element.children[index] ?? null);
  }
  for (const button of old.values()) button.remove();
}

/** Splits the buttons in `list` into pages if they overflow `box`. The button `more` then turns the page. */
class ButtonPager {
  constructor(box, list, more) {
    Object.assign(this, { box, list, more, page: 0, keys: "" });
    // The other buttons in the box come and go too.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => this.fit()));
    for (const element of [box, ...box.querySelectorAll(":scope > button")]) observer.observe(element);
  }

  turn() {
    this.page++;
    this.fit();
  }

  fit() {
    const all = [...this.list.children];
    const keys = all.map((button) => button.dataset.key).join();
    if (keys !== this.keys) Object.assign(this, { keys, page: 0 });
    const fits = (shown) => {
      for (const button of all) button.hidden = !shown.includes(button);
      this.more.hidden = shown.length === all.length;
      return this.box.scrollHeight <= this.box.clientHeight;
    };
    const pages = [];
    for (let rest = all; rest.length; rest = rest.slice(pages.at(-1).length)) {
      let count = rest.length;
      while (count > 1 && !fits(rest.slice(0, count))) count--;
      pages.push(rest.slice(0, count));
    }
    this.page %= pages.length || 1;
    fits(pages[this.page] ?? []);
  }
}

/** Open or close the on-screen keyboard. A tap on the game never opens it, because it would hide the game. */
function setKeyboard(terminal, open) {
  terminal.blur();
  terminal.textarea.inputMode = open ? "text" : "none";
  terminal.focus();
}

/** Report a vertical swipe to the game as steps of a mouse wheel, at the cell where it began. */
function scrollOnSwipe(terminal) {
  const screen = terminal.element.querySelector(".xterm-screen");
  let cell, lastY;
  screen.addEventListener("pointerdown", ({ clientX, clientY }) => {
    const { left, top, width, height } = screen.getBoundingClientRect();
    cell = [((clientX - left) / width) * terminal.cols, ((clientY - top) / height) * terminal.rows].map(Math.ceil);
    lastY = clientY;
  });
  // Otherwise Chromium starts a fling that scrolls nothing, and the next tap only stops the fling.
  // It has to be the first move: the later ones can no longer be cancelled.
  screen.addEventListener("touchmove", (event) => event.touches.length === 1 && event.preventDefault(), { passive: false });
  screen.addEventListener("pointermove", ({ pointerType, isPrimary, clientY }) => {
    if (pointerType !== "touch" || !isPrimary) return;
    const step = (LINES_PER_STEP * screen.clientHeight) / terminal.rows;
    while (Math.abs(clientY - lastY) >= step) {
      const down = clientY < lastY;
      lastY += down ? -step : step;
      terminal.input(`\x1b[<${down ? 65 : 64};${cell.join(";")}M`);
    }
  });
}
