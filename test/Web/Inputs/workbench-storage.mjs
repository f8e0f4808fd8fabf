// usage: node workbench-storage.mjs HTML FOLDER: works with a full storage, and beside another tab. It writes files to the folder.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Workbench, startBrowser } from "./workbench.mjs";

const [html, folder] = process.argv.slice(2);
let browser, user, tab;

/** Runs a scenario in a browser of its own, so that no earlier tab can still write to the storage. */
async function inNewBrowser(scenario) {
  browser = await startBrowser();
  try {
    user = await Workbench.open(browser, html);
    tab = user.tab;
    await user.verdicts();
    await scenario();
    console.log(user.complaints());
  } finally {
    await browser.stop();
  }
}

/** Takes all the room that is left, as another page of the same site might. */
const fill = () => tab.evaluate(`for (let size = 1 << 23; size; size >>= 1)
  try { localStorage.filling = (localStorage.filling ?? "") + "x".repeat(size); } catch {}`);

const stored = () => tab.evaluate(`Object.entries(localStorage).filter(([key]) => key.startsWith("tenon/model/own/") && !key.endsWith("/welcome.fsp"))
  .map(([key, text]) => key.split("/").at(-1) + ": " + text).sort().join(" | ")`);

/** Begins to leave the page, and stays if it asks. */
async function asksBeforeLeaving() {
  return !(await tab.evaluate(`dispatchEvent(new Event("beforeunload", { cancelable: true }))`));
}

async function create(name, text) {
  await tab.click("#new");
  await user.paste(text);
  await user.rename(name);
}

async function fullStorage() {
  await create("a.fsp", "// mine");
  console.log(`asks while all is stored: ${await asksBeforeLeaving()}`);
  await fill();
  await user.rename("a-longer-name.fsp");
  console.log(`rename: ${await user.notice()}`);
  await tab.reload();
  console.log(`reloaded: ${await user.see(".cm-line", /mine/)}; ${await user.models()}`);

  writeFileSync(join(folder, "a.fsp"), "// file");
  await user.openFiles(join(folder, "a.fsp"));
  console.log(`open: ${await user.notice()} ${await stored()}`);

  await user.paste("// mine, and more");
  console.log(`edit: ${await user.texts("#unsaved")}`);
  await tab.click("#new");
  console.log(`asks after New: ${await asksBeforeLeaving()}`);

  // The other tab finds room for a text of its own, which the refused one must not replace later.
  const other = await Workbench.open(browser, html);
  await other.see(".cm-line", /mine/);
  await other.paste("// its");
  await other.tab.evaluate(`localStorage.removeItem("filling")`);
  await user.front();
  await tab.until(`!document.getElementById("unsaved").textContent`, "room for all");
  await other.tab.close();
  console.log(`with room again: ${await stored()}; asks: ${await asksBeforeLeaving()}`);
}

async function otherTab(hasEdited) {
  await create("b.fsp", "// both");
  if (!hasEdited) await tab.reload();
  const other = await Workbench.open(browser, html);
  await other.see(".cm-line", /both/);
  await other.rename("c.fsp");
  await user.front();
  console.log(`renamed: ${await user.notice()} ${await user.models()}`);
  if (hasEdited) await user.paste("// both, edited");
  console.log(`stored: ${await stored()}`);

  await other.front();
  await other.see(".cm-line", hasEdited ? /edited/ : /both/);
  await other.tab.click("#remove");
  console.log(`removed there: ${await other.notice()}`);
  await user.front();
  console.log(`removed here: ${await user.notice()} ${await user.models()}; ${await stored()}`);
}

async function includedFile() {
  await create("part.fsp", "PART = (a -> PART).");
  await create("whole.fsp", 'include "part.fsp"\ncheck deadlockfree PART;');
  console.log(`with its part: ${await user.verdicts()}`);
  const other = await Workbench.open(browser, html);
  await other.verdicts();
  await other.select("own/part.fsp");
  await other.rename("piece.fsp");
  await user.front();
  console.log(`without it: ${await user.see("#problems", /part\.fsp/)}`);
}

await inNewBrowser(fullStorage);
for (const hasEdited of [false, true]) await inNewBrowser(() => otherTab(hasEdited));
await inNewBrowser(includedFile);
