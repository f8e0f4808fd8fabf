// usage: node workbench-half.mjs HTML: works in half of a laptop's screen, and says what is in sight.

import { Browser } from "../../View/Inputs/browser.mjs";
import { Workbench } from "./workbench.mjs";

/** @type {(second: string) => string} The two ways begin alike, so only the later steps tell which one a run has taken. */
const kiosk = (second) => `KIOSK = ( pay -> tea -> KIOSK\n        | pay -> ${second} -> thank -> KIOSK ).\n||S = (KIOSK).\ncheck deadlockfree S;\n`;
const ring = "RING = R[0], R[i:0..39] = (tick -> R[(i+1)%40]).\n";
/** @type {(start: number) => string} */
const stock = (start) => `shared 0..2 n = ${start};\ncomponent Taker {\n  n--;\n  if (n == 2) wonder;\n}\n||S = (t[1..2]:Taker).\ncheck errorfree S;\n`;

const browser = await Browser.start({ width: 683, height: 768 });
try {
  const user = await Workbench.open(browser, process.argv[2]), { tab } = user;
  /** @type {(what: string, selector: string) => Promise<void>} */
  const tell = async (what, selector) => console.log(`${what}: ${(await tab.inSight(selector)).join(" | ")}`);
  /** @type {(text: string) => Promise<string>} */
  const write = async (text) => (await user.paste(text), user.verdicts());
  /** @type {(selector: string) => Promise<void>} */
  const read = async (selector) => (await tab.inSight(selector), await tab.click(selector), tab.until(`document.querySelector(".reading")`, "the results"));
  const byHand = () => user.texts(".trail-note:not(:empty), #position-text, .step .what");

  await write(ring);
  await read('.tabs [href^="#definition"]');
  await user.see(".explorer .graph .node.current");
  console.log(`states: ${(await tab.inSight(".graph .node")).length}, moves: ${(await tab.inSight(".side > .moves .move")).length}`);

  await write(kiosk("soup"));
  await read('.tabs [href^="#hand"]');
  await tell("actions", ".action code");
  await tab.type("211");
  await tell("line", ".step-line");
  await write(`// moved\n${kiosk("soup")}`);
  console.log(`kept: ${await byHand()}`);
  await write(kiosk("sou"));
  console.log(`cut: ${await byHand()}`);
  await write(kiosk("soup"));
  console.log(`back: ${await byHand()}`);

  await write(stock(1));
  await read(".beside .badge");
  await tab.press("ArrowRight");
  await tell("run", ".step-line, .run h2, .summary .cause");
  await tab.press("l");
  console.log(`cursor: ${await user.see(".cm-focused .cm-activeLineGutter")}; dimmed: ${await user.texts(".cm-line .never-run")}; problems: [${await user.texts("#problems")}]`);
  await tab.press("Enter", { ctrl: true });
  await tab.press("h");
  await write(stock(2));
  console.log(`without the counterexample: ${await user.texts(".run h2, #position-text")}`);

  await write("P = (a -> P).\ncheck deadlockfree P;\nBIG = B[0], B[i:0..100000] = (a -> B[(i+1)%100001]).\n||S = (P).\n");
  await read('.tabs [href^="#definition"]');
  await read('.entries [href="#definition/1"]');
  await tell("left out", "main p");

  await tab.click("#about");
  await tab.click("#syntax");
  console.log(`syntax: ${await user.texts(".syntax h3")}`);
  console.log(user.complaints());
} finally {
  await browser.stop();
}
