// usage: node page.mjs PAGE: looks at the runs of a page, steps by hand, and says what it has seen.

import { Browser } from "../../View/Inputs/browser.mjs";

const browser = await Browser.start({ height: 720 });
try {
  const page = await browser.open(process.argv[2]);
  const texts = (selector) => page.evaluate(`[...document.querySelectorAll("${selector}")].map((e) => e.textContent).join("; ")`);
  const goTo = async (fragment, selector) => {
    await page.evaluate(`document.querySelector("main").replaceChildren(), location.hash = "${fragment}"`);
    await page.until(`document.querySelector("${selector}")`, fragment);
  };
  await page.until(`document.querySelector(".structure")`, "the overview");
  console.log(await texts("main td"));
  for (const run of [0, 1]) {
    await goTo(`#run/${run}`, "#position");
    console.log(`run ${run}: ${await texts(".outcome")}`);
  }
  await goTo("#system/0", ".structure");
  await page.press("h");
  await page.until(`document.querySelector(".choices")`, "the actions");
  for (const step of [1, 2]) {
    await page.press("1");
    console.log(`step ${step}: ${await texts(".action .unwanted, .outcome")}`);
    }
  console.log(`errors: [${page.errors}]`);
} finally {
  await browser.stop();
}
