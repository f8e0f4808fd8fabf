// usage: node workbench-links.mjs HTML: opens links whose files have the same names, and what earlier releases have stored.

import { readFileSync } from "node:fs";
import { Workbench, fragmentOf, startBrowser } from "./workbench.mjs";

const html = process.argv[2];
// The two parts have the same length, so only their texts tell them apart.
const model = 'include "parts.fsp"\ncheck deadlockfree PART;\n', stops = "PART = (a -> STOP).\n", goesOn = "PART = (a -> PART).\n";
const [violated, holds] = [stops, goesOn].map((text) => fragmentOf([{ name: "model.fsp", text: model }, { name: "parts.fsp", text }]));

const browser = await startBrowser();

async function sameNames() {
  const user = await Workbench.open(browser, html, { fragment: violated });
  console.log(`first link: ${await user.verdicts()}`);
  await user.follow(holds);
  console.log(`second link: ${await user.verdicts()}; ${await user.models()}`);
  await user.select("link 1/model.fsp");
  console.log(`first again: ${await user.verdicts()}`);
  await user.tab.reload();
  console.log(`first after a reload: ${await user.verdicts()}`);
  await user.select("link 2/model.fsp");
  console.log(`second after a reload: ${await user.verdicts()}`);
  await user.follow(violated);
  console.log(`first link once more: ${await user.verdicts()}; ${await user.models()}`);

  const third = [{ name: "model.fsp", text: `// third\n${model}` }, { name: "parts.fsp", text: goesOn }];
  const other = await Workbench.open(browser, html, { fragment: fragmentOf(third) });
  console.log(`other tab: ${await other.verdicts()}`);
  await user.front();
  await user.tab.until(`document.querySelectorAll("#models option").length === 7`, "the files of the other tab");
  console.log(`this tab: ${await user.verdicts()}; same text: ${(await user.text()) === model}`);
  for (const one of [other, user]) {
    await one.front();
    await one.tab.reload();
    console.log(`reloaded: ${await one.verdicts()}`);
  }
  await other.tab.close();

  await user.select("link 1/parts.fsp");
  await user.paste(`// mended\n${goesOn}`);
  await user.follow(violated);
  console.log(`the link after an edit: ${await user.verdicts()}`);
  await user.select("link 1/model.fsp");
  console.log(`the edited one: ${await user.verdicts()}`);
  console.log(user.complaints());
  await user.tab.close();
}

const withStorage = (entries) => ({ script: `localStorage.clear(), Object.assign(localStorage, ${JSON.stringify(entries)})` });

async function released() {
  for (const [release, { text, link, storage }] of Object.entries(JSON.parse(readFileSync(`${import.meta.dirname}/released.json`, "utf8")))) {
    const user = await Workbench.open(browser, html, withStorage(storage));
    console.log(`storage of ${release}: ${await user.verdicts()}; same text: ${(await user.text()) === text}`);
    await user.follow(link);
    console.log(`link of ${release}: ${await user.verdicts()}; same text: ${(await user.text()) === text}; ${await user.models()}`);
    await user.tab.close();
  }

  // These releases kept the files of all links in one folder.
  const user = await Workbench.open(browser, html, withStorage({ "tenon/model/links/model.fsp": model, "tenon/model/links/parts.fsp": stops,
    "tenon/model/links/parts-2.fsp": goesOn, "tenon/last": "links/model.fsp" }));
  console.log(`one folder: ${await user.verdicts()}`);
  await user.follow(holds);
  console.log(`a new link: ${await user.verdicts()}; ${await user.models()}`);
  await user.select("link 1/model.fsp");
  console.log(`the old one: ${await user.verdicts()}`);
}

try {
  for (const part of [sameNames, released]) await part();
} finally {
  await browser.stop();
}
