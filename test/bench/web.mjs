// usage: node web.mjs HTML TENON: measures the workbench in Chromium, and exits with 1 if it misses a target.

import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { Workbench, startBrowser } from "../Web/Inputs/workbench.mjs";

const [html, tenon] = process.argv.slice(2), rounds = 5;
if (!tenon) {
  console.error("usage: node web.mjs HTML TENON");
  process.exit(2);
}

/** This runs in the page, and notes the time of each edit and of the verdict that follows it. */
function watch() {
  window.times = {};
  for (const type of ["beforeinput", "paste"]) addEventListener(type, () => (window.times = { edit: performance.now() }), true);
  new MutationObserver(() => {
    if (document.querySelector(".beside button.badge")) window.times.verdict ??= performance.now();
  }).observe(document, { childList: true, subtree: true });
}

/** Seconds from the last edit, or from the start of the navigation, to a verdict for the present text. */
async function secondsToVerdict(user) {
  await user.tab.until("times.verdict", "a verdict", 300);
  return user.tab.evaluate("(times.verdict - (times.edit ?? 0)) / 1000");
}

const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];

function report(what, values, unit, target, isMet) {
  const spread = values.length > 1 ? `, from ${Math.min(...values).toFixed(2)} to ${Math.max(...values).toFixed(2)}` : "";
  console.log(`${what}: ${median(values).toFixed(2)} ${unit}${spread} (target ${target}: ${isMet(median(values)) ? "met" : "MISSED"})`);
  if (!isMet(median(values))) process.exitCode = 1;
}

// These philosophers keep the property, so the search sees all states.
const search = `const N = 10
FORK = (get -> put -> FORK).
PHIL(I = 0) = (when (I % 2 == 0) sit -> left.get -> right.get -> EAT | when (I % 2 == 1) sit -> right.get -> left.get -> EAT),
EAT = (left.put -> right.put -> PHIL).
||TABLE = forall [i:0..N-1] (phil[i]:PHIL(i) || {phil[i].left, phil[(i + N - 1) % N].right}::FORK).
property TURNS = (phil[0].left.get -> phil[0].left.put -> TURNS).
check TABLE satisfies TURNS using direct;
`;

function nativeSeconds() {
  const start = performance.now();
  const output = execFileSync(tenon, ["check", "--jobs=1", "-"], { input: search, encoding: "utf8" });
  return { seconds: (performance.now() - start) / 1000, states: /[\d,]+ states/.exec(output)[0] };
}

const first = [], next = [], speeds = [];
for (let round = 0; round < rounds; ++round) {
  const browser = await startBrowser(); // A fresh profile has no compiled code.
  try {
    await new Promise((resolve) => setTimeout(resolve, 2000)); // The start of the browser itself is not measured.
    const user = await Workbench.open(browser, html, { script: `(${watch})()` });
    first.push(await secondsToVerdict(user));
    for (let edit = 0; edit < 3; ++edit) {
      await user.verdicts();
      await new Promise((resolve) => setTimeout(resolve, 1000));
      await user.tab.type(" ");
      next.push(await secondsToVerdict(user));
    }
    const native = nativeSeconds();
    await user.paste(search);
    const seconds = await secondsToVerdict(user);
    const verdict = await user.texts(".beside .badge");
    if (verdict !== "✓ holds") throw new Error(`after ${seconds.toFixed(0)} s, the verdict in the browser is ${verdict}`);
    console.log(`search of ${native.states}: ${native.seconds.toFixed(2)} s native on one thread, ${seconds.toFixed(2)} s in the browser`);
    speeds.push(native.seconds / seconds);
  } finally {
    await browser.stop();
  }
}
report("size", [statSync(html).size / 1e6], "MB", "12", (size) => size <= 12);
report("first verdict", first, "s", "2", (seconds) => seconds <= 2);
report("verdict after an edit", next, "s", "0.3", (seconds) => seconds <= 0.3);
report("speed of the search", speeds, "of native", "1/3", (speed) => speed >= 1 / 3);
