// usage: node faults.mjs PAGE...
// Says what the first screen of a laptop shows of the fault in each HTML report. Then it steps through the first run, and
// lists the labels that lie over the lane of a thread which takes no part in their step.

import { basename } from "node:path";
import { Browser } from "./browser.mjs";

/** This runs in the browser. */
function strayLabels() {
  const { runs } = JSON.parse(document.getElementById("data").textContent);
  const heads = [...document.querySelectorAll(".head.process")].map((head) =>
    ({ lane: Number(head.dataset.lane), name: head.querySelector(".name").textContent, box: head.querySelector("rect").getBoundingClientRect() }));
  const threads = [...new Set(runs[0].steps.flatMap(({ movers = [] }) => movers))];
  const labels = [...document.querySelectorAll(".step .exchange text")], stray = [];
  for (const label of labels) {
    const step = label.closest(".step").dataset.step - 1, box = label.getBoundingClientRect();
    const own = runs[0].exchanges?.[step]?.lanes ?? runs[0].steps[step].movers.map((name) => threads.indexOf(name));
    const blank = (box.width / label.textContent.length) * (label.textContent.length - label.textContent.trimEnd().length);
    for (const head of heads)
      if (!own.includes(head.lane) && box.left < head.box.right && box.right - blank > head.box.left) stray.push(`${label.textContent} over ${head.name}`);
  }
  return labels.length ? stray : ["there are no labels"];
}

const browser = await Browser.start({ width: 1366, height: 768 });
try {
  for (const file of process.argv.slice(2)) {
    const page = await browser.open(file);
    const tell = async (what, selector) => (await page.inSight(selector)).forEach((text) => console.log(`  ${what}: ${text}`));
    await page.until(`document.querySelector("main h2")`, file);
    console.log(basename(file));
    await tell("first", "main > section > :first-child h2");
    await tell("at fault", ".fault tr.at-fault .line");
    await tell("related", ".fault tr.related .line");
    await tell("note", ".fault .line-note");
    const verdicts = await page.inSight("#tally .badge"), values = await page.inSight(".last-steps .changes");
    const steps = await page.inSight(".last-steps h3, .last-steps td:last-child");
    await page.press("r");
    await page.until(`document.querySelector(".step")`, "the run");
    await tell("beside the run", ".run .source tr.at-fault .line");
    const stray = await page.evaluate(`(${strayLabels})()`);
    await page.press("End");
    console.log(`  stray labels: [${[...stray, ...(await page.evaluate(`(${strayLabels})()`))]}], errors: [${page.errors}]`);
    console.log(`  verdicts: [${verdicts}], values: [${values.join(" | ")}], lanes: [${await page.inSight(".head.process .name")}]`);
    steps.forEach((text) => console.log(`  list: ${text}`));
    await page.close();
  }
} finally {
  await browser.stop();
}
