// Shows the panel of the extension in a browser, with the messages that the extension has posted. usage: panel.mjs FOLDER

import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { Browser } from "../../View/Inputs/browser.mjs";

const folder = process.argv[2], browser = await Browser.start();
try {
  const tab = await browser.open(`${folder}/posted.json`);
  await tab.send("Page.addScriptToEvaluateOnNewDocument", { source: `acquireVsCodeApi = () => ({
    postMessage: () => ${readFileSync(`${folder}/posted.json`, "utf8")}.forEach((message) => postMessage(message, "*")) });` });
  await tab.navigate(pathToFileURL(`${folder}/panel.html`).href);
  await tab.until(`document.querySelector('main a[href="#run/0"]')`, "the overview");
  await tab.click('main a[href="#run/0"]');
  await tab.until(`document.querySelector("main svg")`, "the run");
  console.log(await tab.evaluate(`document.querySelector("[role=status]").textContent`));
  console.log("errors:", tab.errors);
} finally {
  await browser.stop();
}
