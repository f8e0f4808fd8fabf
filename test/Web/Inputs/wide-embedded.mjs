// usage: node wide-embedded.mjs WEB-FOLDER MODEL TEXT JSON: compares the integers of the workbench, and then those of the
// extension's panel, with the TEXT of `tenon check`. The panel gets the JSON of `tenon view`.

import { readFileSync } from "node:fs";
import { compareIntegers } from "../../View/Inputs/wide-integers.mjs";
import { Workbench, startBrowser } from "./workbench.mjs";

const [web, ...files] = process.argv.slice(2), [model, printed, page] = files.map((file) => readFileSync(file, "utf8"));
const browser = await startBrowser();
try {
  const user = await Workbench.open(browser, `${web}/tenon.html`);
  await user.verdicts();
  await user.paste(model);
  await user.see("#main", /Clock/);
  await compareIntegers(user.tab, printed);

  const script = `acquireVsCodeApi = () => ({ postMessage: (said) => said === "ready" && postMessage(${JSON.stringify({ page })}, "*") })`;
  await compareIntegers(await browser.open(`${web}/bin/panel.html`, { script }), printed);
} finally {
  await browser.stop();
}
