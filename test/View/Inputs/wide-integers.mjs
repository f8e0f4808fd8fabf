// Compares the integers that a page shows with those that `tenon check` has printed.

/** The integers that a double may round. One that is followed by an ellipsis has been cut. */
const integersOf = (text) => [...new Set(text.match(/-?\d{16,}(?![\d…])/g))];

/** This runs in the browser. It returns the texts and the tooltips of the elements that fit. */
function wordsOf(selector) {
  const elements = [...document.querySelectorAll(`${selector}, :is(${selector}) *`)];
  return elements.flatMap((element) => [element.title, element.ariaLabel, element.ariaValueText,
    ...[...element.childNodes].map((node) => node.nodeValue)]).join("\n");
}

/** The tab shows the overview of a page. For each part of that and of the first run, this prints how its integers differ. */
export async function compareIntegers(tab, printed) {
  const words = new Map(), read = async (part, selector) =>
    words.set(part, `${words.get(part) ?? ""}\n${await tab.evaluate(`(${wordsOf})(${JSON.stringify(selector)})`)}`);
  await tab.until(`document.querySelector('main a[href="#run/0"]')`, "the overview");
  await read("last steps", ".last-steps");
  await tab.evaluate(`document.querySelector('main a[href="#run/0"]').click()`);
  await tab.until(`document.querySelector(".chart svg")`, "the run");
  const last = Number(await tab.evaluate(`document.getElementById("position").max`));
  for (let step = 0; step <= last; ++step) {
    await tab.evaluate(`Object.assign(document.getElementById("position"), { value: ${step} }).dispatchEvent(new Event("input"))`);
    for (const [part, selector] of Object.entries({ chart: ".chart", values: ".values", tables: ".state-tables", speech: "#position" })) await read(part, selector);
  }
  const expected = integersOf(printed);
  for (const [part, text] of words) {
    const shown = integersOf(text);
    if (shown.length) console.log(`${part}: ${shown.length} of ${expected.length}; others: [${shown.filter((one) => !expected.includes(one))}]`);
  }
  const all = integersOf([...words.values()].join("\n"));
  console.log(`missing: [${expected.filter((one) => !all.includes(one))}]; errors: [${tab.errors}]`);
}
