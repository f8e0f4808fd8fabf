// usage: node wide-report.mjs NAME...: compares the integers of each report NAME.html with those of NAME.txt.

import { readFileSync } from "node:fs";
import { Browser } from "./browser.mjs";
import { compareIntegers } from "./wide-integers.mjs";

const browser = await Browser.start();
try {
  for (const name of process.argv.slice(2)) await compareIntegers(await browser.open(`${name}.html`), readFileSync(`${name}.txt`, "utf8"));
} finally {
  await browser.stop();
}
