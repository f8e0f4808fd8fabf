// usage: node narrow-panes.mjs MODEL_PAGE LOG_PAGE
// Says what a laptop shows of the cards of locks, of the first automaton, and of the systems of a log.

import { Browser } from "./browser.mjs";

/** This runs in the browser. */
function namesOnOneLine() {
  const names = [...document.querySelectorAll(".part.shared h3")];
  const isOneLine = (name) => name.offsetHeight > 0 && name.offsetHeight < 2 * parseFloat(getComputedStyle(name).fontSize);
  return names.filter(isOneLine).map((name) => name.textContent).filter((name) => name !== "balance");
}

const browser = await Browser.start({ width: 1366, height: 768 });
try {
  const model = await browser.open(process.argv[2]);
  await model.until(`document.querySelector("main h2")`, "the report");
  await model.press("r");
  await model.until(`document.querySelector(".part.shared")`, "the run");
  await model.evaluate(`document.querySelector(".state-tables")?.removeAttribute("open")`);
  console.log(`names on one line: ${await model.evaluate(`(${namesOnOneLine})()`)}`);
  await model.evaluate(`location.hash = "#definition/0"`);
  await model.until(`document.querySelector(".explorer .graph .node.current")`, "the automaton");
  console.log(`labels in sight: ${(await model.inSight(".explorer .graph .edge .label")).length}`);

  const log = await browser.open(process.argv[3]);
  await log.until(`document.querySelector("main h2")`, "the log");
  console.log(`systems: ${await log.inSight('#contents a[href^="#system/"]')}`);
} finally {
  await browser.stop();
}
