// usage: node wide-embedded.mjs WEB-FOLDER TEXT JSON: compares the integers of the extension's panel with the TEXT of
// `tenon check`. The panel gets the JSON of `tenon view`.

import { readFileSync } from "node:fs";
import { compareIntegers } from "../../View/Inputs/wide-integers.mjs";
import { startBrowser } from "./workbench.mjs";

const [web, ...files] = process.argv.slice(2), [printed, page] = files.map((file) => readFileSync(file, "utf8"));
const browser = await startBrowser();
try {
  const script = `acquireVsCodeApi = () => ({ postMessage: (said) => said === "ready" && postMessage(${JSON.stringify({ page })}, "*") })`;
  await compareIntegers(await browser.open(`${web}/bin/panel.html`, { script }), printed);
} finally {
  await browser.stop();
}
