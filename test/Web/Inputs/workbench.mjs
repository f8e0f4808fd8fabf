// A user of the workbench: what the scripts of its tests and its benchmark share.

import { gzipSync } from "node:zlib";
import { Browser } from "../../View/Inputs/browser.mjs";

export const startBrowser = (flags) => Browser.start({ width: 1366, height: 768, flags });

/** The end of a link that holds these files. */
export const fragmentOf = (files) => `#model=${gzipSync(JSON.stringify(files)).toString("base64url")}`;

/** This runs in the browser. The folder of a link has a random name, so it is called by its label. */
const pathOf = (option) => option.value.replace(/^links[^/]*/, option.parentElement.label.replace("From ", ""));

export class Workbench {
  static async open(browser, html, options) {
    return new Workbench(await browser.open(html, options));
  }

  constructor(tab) {
    this.tab = tab;
  }

  /** The texts of the visible elements that fit. */
  static textsOf(selector) {
    return `[...document.querySelectorAll(${JSON.stringify(selector)})].filter((e) => e.checkVisibility()).map((e) => e.textContent.trim()).join(" | ")`;
  }

  texts(selector) {
    return this.tab.evaluate(Workbench.textsOf(selector));
  }

  /** Waits until the texts fit the pattern, and returns them. */
  async see(selector, pattern = /./, seconds = 120) {
    await this.tab.until(`${pattern}.test(${Workbench.textsOf(selector)})`, `${pattern} in ${selector}`, seconds).catch(async (error) => {
      throw new Error(`${error.message}; there is: ${await this.texts(`${selector}, #status, #notice, #problems`)}`);
    });
    return this.texts(selector);
  }

  /** Waits for the end of the check, and returns the verdicts in the editor. */
  async verdicts() {
    await this.see("#status .badge");
    return this.texts(".beside .badge");
  }

  /** The text in the editor, which must be short enough to be on the screen. */
  text() {
    return this.tab.evaluate(`[...document.querySelectorAll(".cm-line")].map((line) => {
      const copy = line.cloneNode(true);
      copy.querySelectorAll(".beside, .cm-placeholder").forEach((widget) => widget.remove());
      return copy.textContent;
    }).join("\\n")`);
  }

  models() {
    return this.tab.evaluate(`[...document.querySelectorAll("#models option")].map((e) => e.selected ? "[" + (${pathOf})(e) + "]" : (${pathOf})(e)).join(" ")`);
  }

  /** Chooses a model from the list. */
  select(path) {
    return this.tab.evaluate(`{
      const list = document.getElementById("models");
      list.value = [...list.options].find((option) => (${pathOf})(option) === ${JSON.stringify(path)}).value;
      list.dispatchEvent(new Event("change"));
    }`);
  }

  /** Opens a link in this tab, and waits until another model is shown. */
  async follow(fragment) {
    const shown = `document.getElementById("models").value`, before = await this.tab.evaluate(shown);
    await this.tab.evaluate(`location.hash = "${fragment}"`);
    await this.tab.until(`${shown} !== ${JSON.stringify(before)}`, "the model of the link");
  }

  async rename(name) {
    this.tab.answer = name;
    await this.tab.click("#rename");
  }

  /** Waits for a notice, dismisses it, and returns its text. */
  async notice() {
    const text = await this.see("#notice");
    await this.tab.click("#notice button");
    return text.replace(/Dismiss$/, "");
  }

  front() {
    return this.tab.send("Page.bringToFront");
  }

  async paste(text) {
    await this.tab.evaluate(`document.querySelector(".cm-content").focus()`);
    await this.tab.press("a", { ctrl: true });
    await this.tab.evaluate(`{
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", ${JSON.stringify(text)});
      document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }`);
  }

  /** Goes to a button or a link with Tab, and presses Enter. */
  async choose(text, { shift = false } = {}) {
    for (let i = 0; i < 100; ++i) {
      await this.tab.press("Tab", { shift });
      if (await this.tab.evaluate(`document.activeElement.matches("a, button, summary") && document.activeElement.textContent.startsWith(${JSON.stringify(text)})`))
        return this.tab.press("Enter");
    }
    throw new Error(`Tab does not lead to ${text}`);
  }

  async openExample(name) {
    await this.tab.click("#examples");
    await this.choose(name);
  }

  async openFiles(...files) {
    const { result } = await this.tab.send("Runtime.evaluate", { expression: `document.getElementById("files")` });
    await this.tab.send("DOM.setFileInputFiles", { files, objectId: result.objectId });
  }

  /** The fragment of the link to the model. */
  async link() {
    await this.tab.until(`document.querySelector("dialog[open] #link")`, "the link");
    const link = await this.tab.evaluate(`document.getElementById("link").value`);
    await this.tab.press("Escape");
    return link.slice(link.indexOf("#"));
  }

  /** What must never happen: errors on the console, and requests to the network. */
  complaints() {
    return `complaints: [${[...this.tab.errors, ...this.tab.requests.filter((url) => !/^(file|blob|data):/.test(url))]}]`;
  }
}
