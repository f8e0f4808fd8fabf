// usage: node workbench-typing.mjs HTML: types a name that begins like another, and then a model that is too large to finish.

import { Workbench, startBrowser } from "./workbench.mjs";

const browser = await startBrowser();
const user = await Workbench.open(browser, process.argv[2]), { tab } = user;

/** Types `get` and waits for the list. Returns the end of the text after `act`. */
async function withList(act) {
  await user.paste("P = (getleft -> P).\nQ = (eat -> ");
  await tab.type("get");
  await user.see(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)", /getleft/);
  await new Promise((resolve) => setTimeout(resolve, 200)); // The list takes no key in its first moment.
  await act();
  return JSON.stringify((await user.text()).split("eat -> ")[1]);
}

try {
  await user.verdicts();
  console.log(`Enter: ${await withList(() => tab.press("Enter"))}`);
  console.log(`Tab: ${await withList(() => tab.press("Tab"))}`);
  console.log(`arrows and Enter: ${await withList(async () => {
    for (const key of ["ArrowDown", "ArrowUp", "Enter"]) await tab.press(key);
  })}`);
  console.log(`arrow, a letter and Enter: ${await withList(async () => {
    await tab.press("ArrowDown");
    await tab.type("l");
    await user.see(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) .cm-completionMatchedText", /getl/);
    await tab.press("Enter");
  })}`);

  // The memory of the workbench holds the transitions of only a small part of these states.
  await user.paste("P = C[0],\nC[i:0..9999999] = (go[1..200] -> C[(i + 1) % 10000000]).\ncheck deadlockfree P;\n");
  const [, states] = /([\d,]+) states/.exec(await user.see("#progress", /[\d,]+ states/));
  console.log(`counts only states that were made: ${Number(states.replaceAll(",", "")) < 1e7}`);
  console.log(user.complaints());
} finally {
  await browser.stop();
}
