// usage: node texts.mjs PAGE FRAGMENT SELECTOR [KEY...]: goes to a part of a page, presses keys, and prints the texts of some elements.

import { Browser } from "./browser.mjs";

const [file, fragment, selector, ...keys] = process.argv.slice(2);
const browser = await Browser.start({ height: 720 });
try {
  const page = await browser.open(file);
  await page.evaluate(`location.hash = "${fragment}"`);
  await page.until(`document.querySelector("${selector}")`, selector);
  for (const key of keys) await page.press(key);
  console.log(await page.evaluate(`[...document.querySelectorAll("${selector}")].map((e) => e.textContent).join("; ")`));
} finally {
  await browser.stop();
}
