// usage: node shown.mjs PAGE...
// Prints a line of JSON for each view of each HTML report: the file, the address of the view, and all that it shows. That
// includes tooltips, closed menus and what a screen reader hears.

import { Browser } from "../../View/Inputs/browser.mjs";

/** This runs in the browser. It goes through the first steps of a run and to its end, and takes some steps by hand. */
async function readView(hash) {
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const texts = new Set(), main = document.querySelector("main");
  const read = () => {
    for (const element of document.querySelectorAll("main *, #announcer, #links *")) {
      for (const node of element.childNodes) if (node.nodeType === Node.TEXT_NODE) texts.add(node.data);
      for (const name of ["title", "aria-label"]) texts.add(element.getAttribute(name));
    }
  };
  if (location.hash !== hash)
    await new Promise((resolve) => {
      addEventListener("hashchange", resolve, { once: true });
      location.hash = hash;
    });
  do await painted();
  while (main.textContent.includes("Drawing …"));
  read();
  const keys = hash.startsWith("#hand") ? Array(12).fill("1") : hash.startsWith("#run") ? [...Array(12).fill("ArrowRight"), "PageDown", "PageDown", "End"] : [];
  for (const key of keys) {
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    read();
  }
  return [...texts].join("\n");
}

const browser = await Browser.start({ width: 1920, height: 1200 });
try {
  for (const file of process.argv.slice(2)) {
    const tab = await browser.open(file);
    await tab.until(`document.querySelector("main h2")`, file);
    const hashes = new Set(["#overview"]);
    for (const hash of hashes) {
      console.log(JSON.stringify([file, hash, await tab.evaluate(`(${readView})(${JSON.stringify(hash)})`)]));
      const links = await tab.evaluate(`[...document.querySelectorAll("#links a, main a[href^='#automaton']")].map((link) => link.getAttribute("href"))`);
      for (const link of links) hashes.add(link);
    }
    if (tab.errors.length) throw new Error(`${file}: ${tab.errors.join("\n")}`);
    await tab.close();
  }
} finally {
  await browser.stop();
}
