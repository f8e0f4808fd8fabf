// usage: node causes.mjs FOLDER: looks for the causes of violations in half of a laptop's screen, and says what is in sight.

import { join } from "node:path";
import { Browser } from "./browser.mjs";

const browser = await Browser.start({ width: 683, height: 768 });
/** @type {string[][]} */
const errors = [];
let page;

/** @type {(what: string, selector: string) => Promise<void>} */
const tell = async (what, selector) => console.log(`${what}: ${(await page.inSight(selector)).join(" | ")}`);

/** @type {(route: string, selector: string) => Promise<void>} */
async function goTo(route, selector) {
  await page.evaluate(`document.querySelector("main").replaceChildren(), location.hash = "${route}"`);
  await page.until(`document.querySelector("${selector}")`, route);
}

/** @type {(name: string) => Promise<void>} */
async function open(name) {
  await page?.close();
  page = await browser.open(join(process.argv[2], `${name}.html`));
  errors.push(page.errors);
  await page.until(`document.querySelector(".structure .node")`, "the overview");
}

try {
  await open("table");
  await goTo("#run/0", ".step");
  await tell("long cycle", ".wait-cycle :is(.thread, .gap), .standstill li");
  await page.press("End");
  await tell("below the run", ".remark");

  await open("locks");
  await goTo("#run/0", ".step");
  await tell("cycle", ".wait-cycle text");
  await page.press("End");
  await tell("locks", ".head .standing");
  await page.press("l");
  await tell("line", "dialog .here .line");
  await page.press("Escape");
  await goTo("#hand/0", ".action");
  await page.type("21");
  await tell("by hand", ".wait-cycle .resource");
  await goTo("#run/1", ".step");
  await tell("no cycle", ".wait-cycle, .standstill li");

  await open("board");
  await tell("question", ".verdicts td:nth-child(2) > *");
  await tell("uses", ".edge.uses .label");
  await goTo("#hand/0", ".action");
  await tell("offered", ".action .changes");
  await goTo("#run/0", ".step");
  await tell("cause", ".summary .cause");
  await tell("changes", ".row .changes");
  await page.press("v");
  await page.click('.filter fieldset + fieldset [value="board"]');
  await page.click('.filter [value="Judge"]');
  await page.press("v");
  await tell("hidden", ".head .name, .row .changes, .filter summary");

  await open("lamp");
  await page.click(".sample-offer a");
  await page.until(`document.querySelector(".step")`, "the sample");
  await page.press("ArrowRight");
  await page.press("ArrowRight");
  await tell("sample", "#position-text, .step[aria-current] .what, .step-lines button");
  await goTo("#source", ".source");
  await tell("dimmed", ".never-run");
  console.log(`errors: [${errors.flat()}]`);
} finally {
  await browser.stop();
}
