// Connects the worker, the storage and the page's controls. Messages to and from the worker are [name, ...arguments].
// These are classic scripts, because browsers reject modules that a server sends with the wrong MIME type.
"use strict";

const BUSY_MS = 3000;
const RESTORE_MS = 60_000;
/** Making a snapshot takes a core, so it waits until the first screen has been drawn. */
const SNAPSHOT_DELAY_MS = 3000;
const MAX_FILE_BYTES = 64e6;
const DOWNLOAD_SHARE = 0.4;
const HOMEWORK = "/home/player/homework/";
const TRANSCRIPTS = "/home/player/transcripts/";
const PROGRESS_FILE = "strategikon-progress.json";
const BASE = new URL(".", location).href;

const $ = (id) => document.getElementById(id);
const storage = new PlayerFiles(() => ($("unsaved").hidden = !storage.failing));
const pager = new ButtonPager($("buttons"), $("actions"), $("more"));
let terminal, site, assets, worker, playing, watchdog;
/** While the worker starts from a snapshot, the timer that gives up on it. */
let restoring;
/** The native libraries, from a start without a snapshot until the next snapshot is begun. */
let libraries;

const send = (...message) => worker?.postMessage(message);
const choiceKey = () => `${DATABASE} ${site.pack}`;
const isStored = (name) => storage.files.has(HOMEWORK + name);
/** The site's packs that the player has. They are fetched at each start, since they may have been republished. */
const sitePacks = () => site.files.filter((name) => name === site.pack || (name.endsWith(".pack") && isStored(name)));
// Only a worker made from a Blob inherits the page's content policy.
const newWorker = () => new Worker(URL.createObjectURL(assets["worker.js"]), { type: "module" });

function cover(status, { progress, again = false, details = "" } = {}) {
  // A message is about the game that was running, or else about the one that is starting.
  if ($("cover").hidden) notify("");
  $("cover").hidden = false;
  $("keys").disabled = $("arrows").disabled = true;
  $("status").textContent = status;
  $("progress").hidden = progress === undefined;
  $("progress").value = progress ?? 0;
  $("details").textContent = details;
  $("details").hidden = !details;
  $("again").hidden = !again;
  if (again) $("again").focus();
}

function notify(text, kind = "") {
  $("text").textContent = text;
  $("message").className = kind;
  $("message").hidden = !text;
}

function fail(status, details) {
  stopWorker();
  cover(status, { again: true, details });
}

async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    notify(`Select and copy this:\n${text}`);
  }
}

function askForId() {
  $("id").value = playing.student;
  $("identity").showModal();
}

const handlers = {
  output: (text) => terminal.write(text),
  loading: (status, share) => cover(status, { progress: DOWNLOAD_SHARE + (1 - DOWNLOAD_SHARE) * share }),
  libraries: (files) => (libraries = files),
  notice: notify,
  problem: (text) => notify(text, "problem"),
  quit: () => cover("You have left the game.", { again: true }),
  async crashed(details) {
    if (restoring) {
      stopWorker();
      await storage.saveSnapshot();
      return startWorker({ useSnapshot: false });
    }
    // A file that crashes while it opens would do so again, and the player could never save.
    if (!$("cover").hidden) playing = { name: "" };
    fail("The game stopped because of an error.", details);
  },
  offer(old, student, staying) {
    $("whose").textContent = `There is work under the ID “${old}”, which ${student} cannot see. Is it yours?`;
    $("staying").hidden = !staying.length;
    $("parts").replaceChildren(...staying.map((textContent) => Object.assign(document.createElement("li"), { textContent })));
    $("bring").value = old;
    $("bringing").showModal();
  },
  store: (changes) => storage.update(changes),
  buttons(back, actions, disabled) {
    $("back").textContent = back || "back";
    $("back").disabled = $("escape").disabled = !back;
    showButtons($("actions"), actions, disabled);
    pager.fit();
  },
  heartbeat() {
    clearTimeout(watchdog);
    $("busy").hidden = true;
    watchdog = setTimeout(() => ($("busy").hidden = !$("cover").hidden), BUSY_MS);
  },
  download(name, content) {
    const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
    Object.assign(document.createElement("a"), { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
    if (name === PROGRESS_FILE) $("saved").hidden = false;
  },
  opening() {
    $("identity").close();
    handlers.loading("Starting the game …", 0.95);
  },
  playing(state) {
    const first = !playing;
    playing = state;
    restoring = clearTimeout(restoring);
    $("games").replaceChildren(...["", ...state.files].map((name) => new Option(name || "Campaign", name)));
    $("games").value = state.name;
    $("student").textContent = state.student ? `Student ID: ${state.student}` : "Student ID";
    $("student").disabled = state.assigned;
    $("toolbar").disabled = $("keys").disabled = $("arrows").disabled = false;
    $("cover").hidden = true;
    handlers.heartbeat();
    terminal.focus();
    if (state.needsId) askForId();
    rememberChoice(state.name);
    if (first) openLinkedFile();
    setTimeout(makeSnapshot, SNAPSHOT_DELAY_MS);
  },
};

/** Remember what is being played; null to forget it. */
function rememberChoice(name) {
  try {
    if (name === null) localStorage.removeItem(choiceKey());
    else localStorage.setItem(choiceKey(), name);
  } catch {
    // The next visit starts with the site's own pack.
  }
}

function lastChoice() {
  try {
    const name = playing?.name ?? localStorage.getItem(choiceKey());
    return name === "" || isStored(name) ? name : null;
  } catch {
    return null;
  }
}

function stopWorker() {
  if (worker) worker.onmessage = null;
  worker?.terminate();
  worker = undefined;
  restoring = clearTimeout(restoring);
  $("toolbar").disabled = $("busy").hidden = true;
}

async function startWorker({ useSnapshot = true } = {}) {
  stopWorker();
  terminal.reset();
  handlers.loading("Starting Python …", 0);
  const snapshot = useSnapshot ? await storage.loadSnapshot(site.version) : undefined;
  if (snapshot) restoring = setTimeout(handlers.crashed, RESTORE_MS);
  worker = newWorker();
  worker.onmessage = ({ data: [name, ...values] }) => handlers[name](...values);
  worker.onerror = (error) => handlers.crashed(error.message);
  const transfer = snapshot instanceof ArrayBuffer ? [snapshot] : [];
  worker.postMessage(["boot", BASE, site, assets, [...storage.files.values()], snapshot], transfer);
  send("resize", terminal.cols, terminal.rows);
  for (const name of sitePacks().filter((name) => assets[name])) send("add", name, assets[name]);
  send("play", lastChoice() ?? site.pack ?? "");
}

/** Make the snapshot for the next visit, in the background. If that fails, the next visit starts normally. */
function makeSnapshot() {
  if (!libraries || storage.failing) return;
  // A phone may kill and reload a tab that needs too much memory. The mark then stays, so that this does not repeat.
  const mark = `${DATABASE} making a snapshot`;
  const unmark = () => sessionStorage.removeItem(mark);
  if (sessionStorage.getItem(mark)) return;
  sessionStorage.setItem(mark, "yes");
  addEventListener("pagehide", unmark);
  const maker = newWorker();
  maker.onmessage = ({ data: [name, result] }) => {
    maker.terminate();
    unmark();
    if (name !== "snapshot") console.warn("The snapshot could not be made:", result);
    else if (!storage.failing) storage.saveSnapshot(site.version, result);
  };
  maker.postMessage(["snapshot", BASE, site, assets, libraries]);
  libraries = undefined;
}

async function sendFile(request, file) {
  notify("");
  if (!worker) return handlers.problem(`${file.name} was not opened, because no game was running. Open it again.`);
  if (file.size > MAX_FILE_BYTES) return handlers.problem(`${file.name} is too large to be a Strategikon file.`);
  try {
    send(request, file.name, new Blob([await file.arrayBuffer()]));
  } catch {
    handlers.problem(`${file.name} cannot be read. If it is a folder, choose a file inside it.`);
  }
}

function chooseFile(request) {
  $("file").value = "";
  $("file").onchange = ({ target }) => target.files.length && sendFile(request, target.files[0]);
  $("file").click();
}

/** `?play=week-3.pack` opens a file in the site's folder, and `?play=raft-cluster` a level or a situation. */
async function openLinkedFile() {
  const path = new URLSearchParams(location.search).get("play");
  if (!path) return;
  try {
    if (/^[a-z0-9-]+$/i.test(path)) send("start", path.toLowerCase());
    else send("open", path.split("/").pop(), await fetchFile(`./${path}`));
    history.replaceState(null, "", location.pathname);
  } catch (error) {
    handlers.problem(`The file in this link cannot be opened. ${error.message}`);
  }
}

async function signOut() {
  $("leaving").close();
  stopWorker();
  cover("Signing out …");
  rememberChoice(null);
  playing = undefined;
  if (await storage.erase()) notify("You have signed out, and your work has been removed from this browser.");
  else handlers.problem("Your work could not be removed. Clear this site's data in the browser's settings.");
  await startWorker();
}

function connectControls() {
  const buttons = {
    open: () => chooseFile("open"),
    load: () => chooseFile("load"),
    save: () => send("save"),
    rescue: () => send("save"),
    student: askForId,
    later: () => $("identity").close(),
    bring() {
      $("bringing").close();
      send("bring", $("bring").value);
    },
    theirs: () => $("bringing").close(),
    leave() {
      $("saved").hidden = true;
      $("leaving").showModal();
    },
    keep: () => send("save"),
    erase: signOut,
    stay: () => $("leaving").close(),
    close: () => notify(""),
    stop: () => startWorker(),
    again: () => (worker ? send("play", playing.name) : assets ? startWorker() : location.reload()),
    menu: () => $("toolbar").classList.toggle("open"),
    more: () => pager.turn(),
    upright: () => $("turn").remove(),
  };
  addEventListener("click", ({ target }) => {
    if (!target.closest("#menu, #games")) $("toolbar").classList.remove("open");
    if (!target.dataset.key && !Object.hasOwn(buttons, target.id)) return;
    const { key } = target.dataset;
    if (terminal) setKeyboard(terminal, key === "keyboard");
    if (!key) buttons[target.id]();
    else if (key !== "keyboard") send("press", key, Date.now() / 1000);
  });
  $("games").onchange = () => {
    $("toolbar").classList.remove("open");
    send("play", $("games").value);
  };
  $("identify").onsubmit = (event) => {
    event.preventDefault();
    $("identity").close();
    send("student", $("id").value);
  };
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    for (const file of event.dataTransfer.files) sendFile("open", file);
  });
  addEventListener("beforeunload", (event) => {
    const hasGames = [...storage.files.keys()].some((path) => path.startsWith(TRANSCRIPTS));
    if (storage.failing && hasGames) event.preventDefault();
  });
}

function connectTerminal() {
  terminal.onResize(({ cols, rows }) => send("resize", cols, rows));
  terminal.onData((keys) => $("cover").hidden && send("keys", keys, Date.now() / 1000));
  setKeyboard(terminal, false);
  followTyping(terminal);
  scrollOnSwipe(terminal);
}

async function main() {
  detectTouch();
  connectControls();
  if (location.protocol === "file:") {
    return cover("This page needs a web server. To try it, run this in its folder: python -m http.server");
  }
  if (!window.WebAssembly) return cover("The game needs WebAssembly. Turn it on, or use another browser.");
  await storage.open(() => cover("The game is open in another tab. Close that tab to play here."));
  navigator.storage?.persist?.().catch(() => {}); // Or the browser may evict the data when its disk is full.
  cover("Downloading the game …", { progress: 0 });
  site = JSON.parse(await (await fetchFile("site.json")).text());
  const onProgress = (share) => ($("progress").value = DOWNLOAD_SHARE * share);
  [assets, terminal] = await Promise.all([fetchAssets(site, sitePacks(), onProgress), openTerminal($("terminal"), copy)]);
  connectTerminal();
  await startWorker();
}

main().catch((error) => fail("The game could not be downloaded. Check your connection and try again.", error.message));
