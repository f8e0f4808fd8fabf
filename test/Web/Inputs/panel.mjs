// Shows the panel of the extension in a browser, with the messages that the extension has posted. usage: panel.mjs FOLDER

import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { Browser } from "../../View/Inputs/browser.mjs";

const folder = process.argv[2], browser = await Browser.start();
try {
  const tab = await browser.open(`${folder}/posted.json`);
  await tab.send("Page.addScriptToEvaluateOnNewDocument", { source: `acquireVsCodeApi = () => ({
    postMessage: (said) => said !== "ready" ? (window.said = said) : ${readFileSync(`${folder}/posted.json`, "utf8")}.forEach((message) => postMessage(message, "*")) });` });
  await tab.navigate(pathToFileURL(`${folder}/panel.html`).href);
  await tab.until(`document.querySelector('main a[href="#run/0"]')`, "the overview");
  await tab.click('main a[href="#run/0"]');
  await tab.until(`document.querySelector("main svg")`, "the run");
  console.log(await tab.evaluate(`document.querySelector("[role=status]").textContent`));
  await tab.evaluate(`document.body.className = "vscode-dark",
    document.documentElement.style.cssText = "--vscode-editor-background: #002b36; --vscode-editor-foreground: #ccc; --vscode-textLink-foreground: #39f"`);
  console.log("theme:", await tab.evaluate(`["backgroundColor", "color", "colorScheme"].map((name) => getComputedStyle(document.querySelector(".chart"))[name]).join("; ")`));
  console.log("said:", await tab.evaluate("JSON.stringify(said)"));
  console.log("errors:", tab.errors);
} finally {
  await browser.stop();
}
