// usage: visit.mjs PAGE...
// Opens each page, and all views and pages that it links to, and prints the beginning of their text. It fails if a script
// reports an error, if a view stays empty, or if a drawing is missing.

import { dirname, join } from "node:path";
import { Browser } from "./browser.mjs";

const content = `(document.querySelector("main") ?? document.body).innerText.replace(/\\s+/g, " ").trim()`;
const links = `[...document.querySelectorAll("a[href]")].map((link) => link.getAttribute("href"))`;
const painted = `new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))`;

/** Waits for the content of a view, and prints it. The time limit only ends a hang. */
async function read(tab, address) {
  for (const end = Date.now() + 120_000; Date.now() < end; ) {
    await tab.evaluate(painted);
    const text = await tab.evaluate(content);
    if (tab.errors.length) throw new Error(`${address}: ${tab.errors.join("\n")}`);
    if (text.includes("No drawing")) throw new Error(`${address}: ${text}`);
    if (text && !/Reading the model …|Drawing …/.test(text)) return console.log(`${address}: ${text.slice(0, 800)}`);
  }
  throw new Error(`${address} never gets to its content`);
}

function go(tab, hash) {
  return tab.evaluate(`new Promise((resolve) => {
    addEventListener("hashchange", () => resolve(), { once: true });
    location.hash = ${JSON.stringify(hash)};
  })`);
}

async function visit(browser, file, seen) {
  if (seen.has(file)) return;
  seen.add(file);
  const tab = await browser.open(file);
  await read(tab, file);
  const targets = [...new Set(await tab.evaluate(links))];
  for (const hash of targets.filter((target) => target.startsWith("#"))) {
    await go(tab, hash);
    await read(tab, file + hash);
  }
  await tab.close();
  for (const page of targets.filter((target) => target.endsWith(".html"))) await visit(browser, join(dirname(file), page), seen);
}

const browser = await Browser.start(), seen = new Set();
try {
  for (const file of process.argv.slice(2)) await visit(browser, file, seen);
} finally {
  await browser.stop();
}
