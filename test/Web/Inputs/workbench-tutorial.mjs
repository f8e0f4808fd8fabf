// usage: node workbench-tutorial.mjs HTML TUTORIAL: follows the tutorial by keyboard alone, and says what it sees.

import { readFileSync } from "node:fs";
import { Workbench, startBrowser } from "./workbench.mjs";

const [html, tutorial] = process.argv.slice(2);
const [model, goals] = [...readFileSync(tutorial, "utf8").matchAll(/^```fsp.*=pool\.fsp\n([^`]*)```/gm)].map((match) => match[1]);
const browsers = [await startBrowser()];
try {
  const user = await Workbench.open(browsers[0], html), { tab } = user;
  console.log(`welcome: ${await user.verdicts()}`);
  await user.choose("New", { shift: true });
  await tab.type(model.trimEnd().slice(0, -2));
  console.log(`mistake: ${await user.see("#problems .error", /line 9/)}`);
  await tab.type(").\n");
  console.log(`default checks: ${await user.verdicts()}; problems: [${await user.texts("#problems")}]`);
  await tab.type(goals);
  console.log(`goals: ${await user.verdicts()}`);

  await tab.press("Enter", { ctrl: true });
  await user.choose("Step through");
  for (let i = 0; i < 6; ++i) await tab.press("ArrowRight");
  console.log(`run: ${await user.texts("#position-text")}; address: [${await tab.evaluate("location.hash")}]`);
  await tab.press("ArrowLeft");
  await tab.press("Escape");
  await tab.type("// no r");
  await user.verdicts();
  console.log(`after an edit: ${await user.texts("#position-text")}`);
  await tab.type("(");
  await user.see("#status .badge");
  await tab.type("\n(");
  console.log(`older: ${await user.see("#status", /error/)} ${await user.texts(".beside .badge")}`);
  await tab.press("Backspace");
  await user.verdicts();
  await tab.press("Enter", { ctrl: true });
  await tab.press("h");
  console.log(`by hand: ${await user.see(".action code")}`);
  await tab.press("o");

  const before = await user.text();
  await user.choose("Repair");
  console.log(`repair: ${(await user.see("#repairs .added")).split(" | ")[0]}`);
  await user.choose("Apply");
  console.log(`repaired: ${await user.verdicts()}`);
  const repaired = await user.text();
  await tab.press("z", { ctrl: true });
  console.log(`undone: ${await user.verdicts()}; as before: ${(await user.text()) === before}`);
  await tab.press("y", { ctrl: true });

  await tab.reload();
  console.log(`reloaded: ${await user.verdicts()}; same text: ${(await user.text()) === repaired}`);
  await user.choose("Share", { shift: true });
  browsers.push(await startBrowser());
  const friend = await Workbench.open(browsers[1], html, { fragment: await user.link(), dark: true });
  console.log(`link: ${await friend.verdicts()}; same text: ${(await friend.text()) === repaired}`);

  await friend.paste("// <b>A door</b>\nDOORWAY=(open->close->DOORWAY).\n||S=(DOORW");
  await friend.tab.press(" ", { ctrl: true });
  console.log(`completion: ${await friend.see(".cm-completionLabel")}`);
  await new Promise((resolve) => setTimeout(resolve, 200)); // The list takes no key in its first moment.
  await friend.tab.type("\n).");
  await friend.tab.press("F", { shift: true, alt: true });
  await friend.see(".cm-line", /DOORWAY = /);
  console.log(`formatted: ${JSON.stringify(await friend.text())}`);
  await friend.verdicts();
  const { x, y } = await friend.tab.evaluate(`document.querySelector(".tok-typeName").getBoundingClientRect().toJSON()`);
  await friend.tab.send("Input.dispatchMouseEvent", { type: "mouseMoved", x: x + 10, y: y + 6 });
  console.log(`hover: ${await friend.see(".hover > *")}`);
  console.log(user.complaints(), friend.complaints());
} finally {
  for (const browser of browsers) await browser.stop();
}
