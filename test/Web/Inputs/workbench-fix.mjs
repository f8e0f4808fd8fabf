// usage: node workbench-fix.mjs HTML: has three fixes judged, and says what it sees.

import { Workbench, startBrowser } from "./workbench.mjs";

const modelWith = (guard) => `P = C[0], C[n:0..2] = (when (${guard}) up -> C[n+1] | when (n > 0) down -> C[n-1]).\ncheck errorfree P;\n`;
const browser = await startBrowser();
try {
  const user = await Workbench.open(browser, process.argv[2]);
  await user.verdicts();
  await user.paste(modelWith("n < 3"));
  await user.verdicts();
  await user.choose("Repair");
  await user.choose("Fix it myself");
  for (const guard of ["n < 4", "n < 1", "n < 2"]) {
    await user.paste(modelWith(guard));
    await user.verdicts();
    await user.choose("Judge my fix");
    console.log(`${guard}: ${await user.see("#repairs p", /The fix/)}`);
  }
  await user.choose("New", { shift: true });
  console.log(`another model: [${await user.texts("#judge")}]`);
  console.log(user.complaints());
} finally {
  await browser.stop();
}
