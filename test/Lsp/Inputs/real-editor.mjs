// A person at the keyboard of Visual Studio Code. The scratch folder has the extension in `extensions`.
// usage: node real-editor.mjs SCRATCH-FOLDER TUTORIAL TENON

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

import { Browser } from "../../View/Inputs/browser.mjs";

const [scratch, tutorial, tenon] = process.argv.slice(2);
const Patience = 600; // It only ends a hang, in seconds.
const password = randomUUID();

/** The editor would add brackets and indentation that the typist adds as well. All about completions stays as it is. */
const plainTyping = { "editor.autoClosingBrackets": "never", "editor.autoIndent": "none", "files.autoSave": "off",
  "workbench.startupEditor": "none", "workbench.secondarySideBar.defaultVisibility": "hidden", "chat.disableAIFeatures": true };

function startServer() {
  const flags = ["--bind-addr=127.0.0.1:0", "--disable-telemetry", "--disable-update-check", "--disable-workspace-trust",
    `--config=${scratch}/config.yaml`, `--user-data-dir=${scratch}/data`, `--extensions-dir=${scratch}/extensions`];
  const env = { ...process.env, HOME: scratch, PASSWORD: password, EXTENSIONS_GALLERY: "{}" };
  return spawn("code-server", flags, { env, detached: true, stdio: ["ignore", "pipe", "inherit"] });
}

async function addressOf(server) {
  for await (const line of createInterface({ input: server.stdout })) {
    const address = /listening on (http:\S+)/.exec(line)?.[1];
    if (address) return address;
  }
  throw new Error("code-server has ended");
}

class Person {
  constructor(tab, address) {
    Object.assign(this, { tab, address });
  }

  static find(selector, pattern) {
    return `[...document.querySelectorAll(${JSON.stringify(selector)})].find((e) => ${pattern}.test(e.textContent.replace(/\\s/g, " ")))`;
  }

  see(selector, pattern = /^/) {
    return this.tab.until(Person.find(selector, pattern), `${selector} with ${pattern}`, Patience);
  }

  /** Lenses are drawn anew at any time, so one is chosen and clicked in one go. */
  async click(selector, pattern) {
    const events = `["mousedown", "mouseup", "click"]`;
    await this.tab.until(`((element) => element && ${events}.map((type) => {
      const { x, y } = element.getBoundingClientRect();
      element.dispatchEvent(new MouseEvent(type, { bubbles: true, clientX: x + 3, clientY: y + 3, detail: 1, view: window }));
    }))(${Person.find(selector, pattern)})`, `${selector} with ${pattern}`, Patience);
  }

  async logIn() {
    await this.tab.navigate(this.address);
    await this.tab.click("input[type=password]");
    await this.tab.type(`${password}\n`);
    await this.see(".monaco-workbench");
  }

  /** Opens a model in a folder of its own, and waits for the first word of the language server. */
  async open(name, text, settings = {}) {
    const folder = join(scratch, name);
    this.file = join(folder, `${name}.fsp`);
    mkdirSync(join(folder, ".vscode"), { recursive: true });
    writeFileSync(join(folder, ".vscode/settings.json"), JSON.stringify({ "tenon.path": tenon, ...plainTyping, ...settings }));
    writeFileSync(this.file, text);
    const payload = JSON.stringify([["openFile", `vscode-remote://${new URL(this.address).host}${this.file}`]]);
    await this.tab.navigate(`${this.address}?${new URLSearchParams({ folder, payload })}`);
    await this.see(".codelens-decoration a", /^check$/);
    await this.tab.click(".editor-instance .monaco-editor");
    await this.tab.press("End", { ctrl: true });
  }

  /** Replaces the text. A list of completions has time to open before each Enter. */
  async write(text) {
    await this.tab.press("a", { ctrl: true });
    await this.tab.press("Backspace");
    await this.type(text);
  }

  async type(text) {
    for (const letter of text) {
      await sleep(letter === "\n" ? 1000 : 40);
      await this.tab.type(letter);
    }
  }

  async saved() {
    await this.see(".tab.active.dirty");
    await this.tab.press("s", { ctrl: true });
    await this.see(".tab.active:not(.dirty)");
    return readFileSync(this.file, "utf8");
  }
}

async function typeTutorial(person) {
  const blocks = [...readFileSync(tutorial, "utf8").matchAll(/^```fsp .*=(\S+)\n([^`]*)```/gm)];
  const blocksOf = (file) => blocks.filter((block) => block[1] === file).map((block) => block[2]);
  // Other editors let Enter take a completion, so the server alone has to leave these texts as they are.
  await person.open("tutorial", "P = STOP.\ncheck errorfree P;\n", { "[fsp]": { "editor.acceptSuggestionOnEnter": "on" } });
  for (const model of [blocksOf("hits.fsp")[0], blocksOf("pool.fsp").slice(0, 2).join("\n")]) {
    assert.match(model, /^check /m);
    await person.write(model);
    assert.equal(await person.saved(), model);
  }
  console.log("the tutorial's models are as typed");
  await person.type("check SITE satisfies ");
  await person.see(".suggest-widget.visible .monaco-list-row", /LIMIT/);
  await person.saved();
  console.log("a list opens where a name must follow");
}

async function endLineWithinWord(person) {
  const model = "GATE = (coin -> enter -> GATE).\n";
  await person.open("word", model);
  for (const key of ["Enter", "Tab"]) {
    await person.type(key === "Enter" ? "check deadlockfree GA" : "; check deadlockfree GA");
    await person.see(".suggest-widget.visible .monaco-list-row.focused", /GATE/);
    await person.tab.press(key);
  }
  assert.equal(await person.saved(), `${model}check deadlockfree GA\n; check deadlockfree GATE`);
  console.log("Enter ends a line within a word, and Tab completes it");
}

async function checkAndRepair(person) {
  await person.open("single", "DOOR = (open -> shut -> DOOR).\n");
  await person.click(".codelens-decoration a", /^check$/);
  await person.see(".codelens-decoration a", /^check: ✓ holds/);
  console.log("one process has lenses");

  const model = "A = (ask -> tell -> A).\nB = (tell -> ask -> B).\n||S = (A || B).\ncheck deadlockfree S;\n";
  await person.open("deadlock", model);
  await person.tab.press("P", { ctrl: true, shift: true });
  await person.see(".quick-input-list .monaco-list-row");
  await person.type("Check This File");
  await person.see(".quick-input-list .monaco-list-row.focused", /Tenon: Check This File/);
  await person.tab.press("Enter");
  await person.see(".codelens-decoration a", /^check: ✗ violated/);
  console.log("the palette checks the file");

  await person.click(".codelens-decoration a", /^repair$/);
  await person.see(".codelens-decoration a", /^repair: found, not yet applied/);
  await person.see(".tab.active:not(.dirty)");
  await person.click(".notification-toast .monaco-button", /^Apply$/);
  assert.notEqual(await person.saved(), model);
  await person.click(".codelens-decoration a", /^check$/);
  await person.see(".codelens-decoration a", /^check: ✓ holds/);
  console.log("a repair is found, and then applied");
}

const server = startServer();
let browser, tab;
try {
  const address = await addressOf(server);
  server.stdout.resume();
  browser = await Browser.start({ flags: ["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"] });
  tab = await browser.open(tutorial);
  const person = new Person(tab, address);
  await person.logIn();
  for (const session of [typeTutorial, endLineWithinWord, checkAndRepair]) await session(person);
} catch (error) {
  await tab?.screenshot(join(scratch, "failure.png"));
  throw error;
} finally {
  await browser?.stop();
  process.kill(-server.pid);
}
