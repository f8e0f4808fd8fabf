// usage: node race-page.mjs PAGE: prints what the overview and the first run say.

import { Browser } from "../../View/Inputs/browser.mjs";

const browser = await Browser.start({ height: 720 });
try {
  const page = await browser.open(process.argv[2]);
  const texts = (selector) => page.evaluate(`[...document.querySelectorAll("${selector}")].map((e) => e.textContent).join("; ")`);
  await page.until(`document.querySelector(".verdicts")`, "the overview");
  console.log(await texts("main td a"));
  await page.evaluate(`location.hash = "#run/0"`);
  await page.until(`document.querySelector("#position")`, "the run");
  console.log(await texts(".outcome"));
  console.log(await texts(".cause"));
  console.log(`errors: [${page.errors}]`);
} finally {
  await browser.stop();
}
