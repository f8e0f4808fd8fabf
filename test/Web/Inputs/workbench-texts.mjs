// usage: node workbench-texts.mjs HTML FOLDER: does what could lose a text, and says what it sees. It writes files to the folder.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Workbench, fragmentOf, startBrowser } from "./workbench.mjs";

const [html, folder] = process.argv.slice(2);
const file = (name, content) => (writeFileSync(join(folder, name), content), join(folder, name));
const browser = await startBrowser();
const user = await Workbench.open(browser, html), { tab } = user;

const notice = async (what) => console.log(`${what}: ${await user.notice()}`);

async function files() {
  const text = "// café for 2 €\nP = (a -> STOP).\n", marked = `\ufeff${text.replaceAll("\n", "\r\n")}`, wide = (some) => Buffer.from(some, "utf16le");
  const encodings = { bom: marked, utf16: wide(marked), "utf16 be": wide(marked).swap16(), "unmarked utf16": wide(text), "unmarked utf16 #be": wide(text).swap16(),
    windows1252: Buffer.from(text.replace("€", "\x80"), "latin1") };
  for (const [name, bytes] of Object.entries(encodings)) {
    await user.openFiles(file(`${name}.lts`, bytes));
    await tab.until(`document.title.startsWith("${name}")`, name);
    console.log(`${name}: ${(await user.text()) === text} ${await user.verdicts()}`);
    await tab.click("#remove");
  }
  await user.openFiles(file("picture.png", Buffer.from([137, 80, 0, 0, 0, 13])), file("large.fsp", " ".repeat(3e6)));
  await notice("no models");
  await user.openFiles(file("program.c", "int main(void) { return 0; }\n"));
  console.log(`C: ${await user.see("#status", /C programs|has an error/)}`);
  await tab.click("#remove");

  const data = { items: [], files: [file("part.fsp", "PART = (a -> PART).\n"), file("whole.fsp", 'include "part.fsp"\ncheck deadlockfree PART;\n')], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) await tab.send("Input.dispatchDragEvent", { type, x: 200, y: 300, data });
  await user.see(".cm-line", /include/);
  console.log(`dropped: ${await user.verdicts()}; ${await user.models()}`);
  await user.openFiles(file("part.fsp", "PART = (a -> STOP).\n"), join(folder, "whole.fsp"));
  await notice("opened again");
  console.log(`with the new part: ${await user.verdicts()}`);

  await browser.pipe.send("Browser.setDownloadBehavior", { behavior: "allow", downloadPath: folder });
  await user.rename("mine.fsp");
  await tab.press("s", { ctrl: true });
  for (let i = 0; i < 1200 && !existsSync(join(folder, "mine.fsp")); ++i) await new Promise((resolve) => setTimeout(resolve, 50));
  console.log(`saved: ${JSON.stringify(readFileSync(join(folder, "mine.fsp"), "utf8"))}`);
}

async function links() {
  await tab.click("#share");
  const good = await user.link(), before = await user.text(), follow = (fragment) => tab.evaluate(`location.hash = "${fragment}"`);
  const bad = { cut: good.slice(0, -9), changed: good.slice(0, 40) + (good[40] === "A" ? "B" : "A") + good.slice(41), "other name": fragmentOf([{ name: "../own/mine.fsp", text: "" }]),
    huge: fragmentOf([{ name: "a.fsp", text: " ".repeat(5e7) }]) };
  for (const [what, fragment] of Object.entries(bad)) {
    await follow(fragment);
    await notice(what);
  }
  console.log(`same text: ${(await user.text()) === before}`);
  await user.follow(good);
  console.log(`link with its part: ${await user.verdicts()}`);

  const markup = "<img src=x onerror=window.isHacked=true>";
  const text = `import P = "p.aut"\ncomponent C {\n  a; // </script>${markup}\n  assert(false);\n}\n||S = (P || C).\ncheck errorfree S;\n`;
  await follow(fragmentOf([{ name: `${markup}.fsp`, text }, { name: "p.aut", text: `des(0,1,2)\n(0,"${markup}",1)\n` }]));
  await user.see(".cm-line", /import/);
  await user.verdicts();
  await tab.click(".beside .badge");
  console.log(`markup: ${(await user.see("#main")).includes(markup)}; elements: ${await tab.evaluate(`document.querySelectorAll("img[onerror]").length`)}`);

  await user.openExample("lock.fsp");
  await tab.type("// mine\n");
  await user.openExample("lock.fsp");
  await notice("example");
  console.log(await user.models());
}

async function tabs() {
  await tab.click("#new");
  await tab.type("// first");
  const other = await Workbench.open(browser, html);
  await other.see(".cm-line", /first/);
  await other.paste("// second");
  await user.front();
  await notice("two tabs");
  await tab.reload();
  await other.tab.reload();
  console.log(`reloaded: ${await user.see(".cm-line", /first|second/)}, ${await other.see(".cm-line", /first|second/)}`);
  await other.tab.close();

  const closed = await Workbench.open(browser, html, { script: `Object.defineProperty(window, "localStorage", { get() { throw new Error("denied"); } })` });
  await closed.verdicts();
  await closed.paste("P = (a -> P).\ncheck deadlockfree P;");
  console.log(`no storage: ${await closed.verdicts()}; ${await closed.texts("#unsaved")}`);
  await closed.tab.close();
  await user.front();
}

const endless = "C = (up -> down -> turn -> C).\nD = (a -> STOP).\n||MANY = (forall [i:1..40] c[i]:C).\n" +
  "property ANY = (c[1..40].{up, down, turn} -> ANY).\ncheck deadlockfree D;\ncheck MANY satisfies ANY using direct;\n";

async function failures() {
  await user.paste(endless);
  console.log(`endless: ${await user.see("#progress", /states/)}; so far: ${await user.see("#list h3")}`);
  await user.choose("Stop");
  console.log(`stopped: ${await user.see("#status", /stopped/)} ${await user.texts(".beside .badge")}; same text: ${(await user.text()) === endless}`);

  await user.paste("component A { 0..2 x = 0; x = ??; assert(x == 2); }\ncheck errorfree A;");
  await user.see("#status", /holes/);
  await user.choose("Fill the holes");
  console.log(`hole: ${await user.see("#repairs .added")}`);
  console.log(`older: [${await user.texts("#status .quiet")}]`);
  await user.choose("Apply");
  console.log(`filled: ${await user.verdicts()}`);

  await user.paste(`const N = ${"(".repeat(20000)}1${")".repeat(20000)}\n`);
  console.log(`nesting: ${await user.see("#status, #problems", /broken down|nested/)}`);
  await user.paste("P = (a -> P).\ncheck deadlockfree P;");
  console.log(`afterwards: ${await user.verdicts()}`);
  console.log(user.complaints());

  const crashed = new Promise((resolve) => browser.pipe.listeners.push(({ method }) => method === "Inspector.targetCrashed" && resolve()));
  await tab.send("Inspector.enable");
  tab.send("Page.crash").catch(() => {});
  await crashed;
  const next = await Workbench.open(browser, html);
  console.log(`after a crash: ${await next.verdicts()}; ${JSON.stringify(await next.text())}`);
  await next.tab.click("#about");
  await next.choose("Licenses");
  console.log(`licenses: ${await next.texts("#licenses details summary")}`);
  console.log(`policy: ${await next.tab.evaluate(`document.querySelector("meta[http-equiv]").content`)}`);
}

/** This browser gives a module 128 MB, as a small device might. */
async function memory() {
  const small = await startBrowser(["--js-flags=--wasm-max-mem-pages=2048"]);
  try {
    const user = await Workbench.open(small, html), hungry = "P = Q[0][0],\nQ[i:0..3000][j:0..3000] = (a -> Q[(i + 1) % 3001][j] | b -> Q[i][(j + 1) % 3001]).\ncheck deadlockfree P;\n";
    await user.paste(hungry);
    console.log(`memory: ${await user.see("#status, #main .cost", /memory/, 600)}; same text: ${(await user.text()) === hungry}`);
    await user.paste("P = (a -> P).\ncheck deadlockfree P;");
    console.log(`afterwards: ${await user.see(".beside .badge", /holds$/)}`);
  } finally {
    await small.stop();
  }
}

try {
  await user.verdicts();
  for (const part of [files, links, tabs, failures, memory]) await part();
} finally {
  await browser.stop();
}
