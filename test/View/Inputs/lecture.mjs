// usage: node lecture.mjs FOLDER: steps by hand, saves drawings and prints, and says what it has seen.

import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Browser } from "./browser.mjs";

const folder = process.argv[2];
const browser = await Browser.start({ height: 720 });
let page;

const texts = (selector) => page.evaluate(`[...document.querySelectorAll("${selector}")].map((e) => e.textContent).join("; ")`);
const tell = async (what) => console.log(`${what}: ${await texts(".part .state")} | ${await texts(".action .what, .outcome")}`);

async function goTo(fragment, selector) {
  await page.evaluate(`document.querySelector("main").replaceChildren(), location.hash = "${fragment}"`);
  await page.until(`document.querySelector("${selector}")`, fragment);
}

async function byHand() {
  await page.press("h");
  await page.until(`document.querySelector(".choices")`, "the actions");
}

/** This runs in the page: all that its machine can do, beside the product that the program has made. */
function compareWithProduct(number) {
  const page = new Page(JSON.parse(document.getElementById("data").textContent)), system = page.data.systems[number];
  const machine = machineOf(system.components, system.stepping, page), product = page.automaton(system.automaton);
  return [...Array(product.states).keys()].filter((s) => {
    const state = product.vectors.map((vector) => vector[s]), moves = machine.moves(state);
    return String(moves.map(({ action }) => action).sort()) !== String(product.outgoing(s).map(({ action }) => product.labels[action]).sort()) ||
      (!moves.length && product.isDeadlock(s) !== (machine.whyStuck(state) === deadlockText));
  }).length;
}

try {
  await browser.pipe.send("Browser.setDownloadBehavior", { behavior: "allow", downloadPath: folder });
  page = await browser.open(join(folder, "museum.html"));
  await page.until(`document.querySelector(".structure")`, "the overview");
  await byHand();
  await tell("start");
  await page.press("1");
  await tell("key");
  await page.click(".action:last-child");
  await tell("mouse");
  for (const key of ["Backspace", "ArrowDown", "Enter"]) await page.press(key);
  await tell("back and elsewhere");
  console.log(`properties: ${await texts(".part.monitor h3")}`);
  await goTo("#run/0", "#position");
  await page.click('[data-step="1"]');
  await byHand();
  await tell("within the counterexample");
  console.log(`unlike the product: ${await page.evaluate(`[0, 1, 3].map(${compareWithProduct})`)}`);

  await goTo("#system/1", ".structure");
  await page.click(".structure a.button");
  await page.until(`document.querySelector(".explorer .graph .node.current")`, "the product");
  const inSight = `[...document.querySelectorAll(".graph .node")].filter((node) => {
    const box = node.getBoundingClientRect(), frame = node.closest(".graph").getBoundingClientRect();
    return box.width > 10 && box.left >= frame.left && box.right <= frame.right && box.top >= frame.top && box.bottom <= frame.bottom;
  }).length`;
  console.log(`in sight: ${await page.evaluate(inSight)}`);
  for (let i = 0; i < 3; ++i) await page.click('[title="Zoom in"]');
  for (const format of ["SVG", "PNG"]) {
    await page.click(`[title="Save as ${format}"]`);
    for (let i = 0; i < 600 && !existsSync(join(folder, `Automaton-WINGS.${format.toLowerCase()}`)); ++i)
      await new Promise((resolve) => setTimeout(resolve, 50));
  }
  await page.send("Emulation.setEmulatedMedia", { media: "print" });
  await page.evaluate(`addEventListener("beforeprint", () => (window.printed = ${inSight}))`);
  writeFileSync(join(folder, "wings.pdf"), (await page.send("Page.printToPDF")).data, "base64");
  console.log(`on paper: ${await page.evaluate("printed")}`);
  await goTo("#hand/2", ".choices");
  await page.type("88");
  await tell("large");

  await page.navigate(await page.evaluate(`new URL("till.html#branch/0/1", location).href`));
  await page.until(`document.querySelector(".choices")`, "the actions");
  await tell("data");
  console.log(`errors: [${page.errors}]`);
} finally {
  await browser.stop();
}
