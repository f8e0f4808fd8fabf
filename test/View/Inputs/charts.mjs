// usage: node charts.mjs FOLDER: reads the charts of runs in a small window, and says what it has seen.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { Browser } from "./browser.mjs";

const folder = process.argv[2];
const browser = await Browser.start({ width: 1100, height: 680 });
const errors = [];
let page;

const all = (selector) => `[...document.querySelectorAll(${JSON.stringify(selector)})]`;
const tell = async (what, selector) => console.log(`${what}: ${await page.evaluate(`${all(selector)}.map((e) => e.textContent).join(" | ")`)}`);
const inSight = (selector) => page.evaluate(`${all(selector)}.filter((e) => {
  const box = e.getBoundingClientRect(), x = box.left + box.width / 2, y = box.top + Math.min(box.height / 2, 20);
  return e.contains(document.elementFromPoint(x, y));
}).length`);

async function open(name, route, selector = ".step") {
  if (page) await page.close();
  page = await browser.open(join(folder, `${name}.html`), { fragment: route });
  errors.push(page.errors);
  await page.until(`document.querySelector("${selector}")`, route);
}

try {
  await browser.pipe.send("Browser.setDownloadBehavior", { behavior: "allow", downloadPath: folder });
  await open("mqtt", "#run/0");
  await tell("lanes", ".head .name");
  await page.click('[data-step="1"] .what');
  await tell("heads", ".head .standing");
  await tell("done", ".part mark.done");
  await tell("next", '.part[aria-label="Broker"] mark.next');
  await page.press("End");
  await tell("losses", ".fate");
  await tell("end", ".remark");
  await page.press("c");
  console.log(`components in sight: ${await inSight(".part header")}`);
  await page.type("cch");
  await page.until(`document.querySelector(".choices")`, "the actions");
  await page.press("Home");
  await page.type("1");
  await tell("by hand", ".step .what");

  await open("relay", "#run/0");
  await page.press("End");
  await tell("under way", ".remark.open");
  console.log(`markup: ${await page.evaluate(`${all(".code b")}.length`)}`);
  await page.press("ArrowUp");
  await page.press("ArrowUp");
  await tell("after other letters", '.part[aria-label="Receiver"] mark.done');

  await open("ring", "#run/0");
  await page.press("End");
  await page.press("PageUp");
  await tell("long", "#position-text, .step[aria-current] .what");
  console.log(`rows: ${await page.evaluate(`${all(".step")}.length < 100`)}, step ${await inSight(".step[aria-current] .what")}, heads ${await inSight(".head.moved")}`);
  await page.press("s");
  for (let i = 0; i < 1200 && !existsSync(join(folder, "Run-of-RING.svg")); ++i) await new Promise((resolve) => setTimeout(resolve, 50));

  await open("ring", "#run/1");
  await tell("starving", ".cycle, .remark");

  await open("ring", "#definition/4", ".explorer");
  await page.press("a");
  await tell("alphabet", ".alphabet[open] p");
  await page.press("m");
  await page.until(`document.querySelector("main h2").textContent.includes("minimized")`, "the minimized automaton");
  await tell("minimized", "main h2, .toolbar p");
  console.log(`errors: [${errors.flat()}]`);
} finally {
  await browser.stop();
}
