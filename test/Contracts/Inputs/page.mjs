// usage: node page.mjs FILE: prints what the page shows of its third result and of its first run.

import { Browser } from "../../View/Inputs/browser.mjs";

const browser = await Browser.start();
const page = await browser.open(process.argv[2]);
await page.until(`document.querySelector("main h2")`, "the overview");
await page.evaluate(`location.hash = "#result/2"`);
await page.until(`document.querySelector(".contracts [data-id]")`, "the drawing");
await page.screenshot(`${process.argv[2]}.png`);
console.log(await page.evaluate(`document.querySelector("main").textContent`));
await page.evaluate(`location.hash = "#run/0"`);
await page.until(`!document.querySelector(".contracts")`, "the run");
console.log(await page.evaluate(`document.querySelector("main h2").textContent`));
console.log("errors:", page.errors.length, ...page.errors);
await browser.stop();
