// Elements, numbers and text: what all parts of the page use.
"use strict";

/**
 * An element with attributes (functions are listeners) and children (text or elements; null is left out).
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @returns {HTMLElementTagNameMap[Tag]}
 */
function make(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  setAttributes(element, attributes);
  appendAll(element, children);
  return element;
}

/** The same for drawings. */
function draw(tag, attributes = {}, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  setAttributes(element, attributes);
  appendAll(element, children);
  return element;
}

function setAttributes(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === null || value === undefined || value === false) continue;
    if (typeof value === "function") element.addEventListener(name, value);
    else element.setAttribute(name, value === true ? "" : value);
  }
}

function appendAll(element, children) {
  for (const child of children.flat(Infinity))
    if (child !== null && child !== undefined && child !== false) element.append(child);
}

/**
 * Reads the data of a page. A `number` would round an integer beyond 2^53, so such a value or count becomes a `bigint`.
 * @param {string} text
 */
function parsePageData(text) {
  const exactly = (_, value, context = {}) =>
    (typeof value === "number" && !Number.isSafeInteger(value) && !/[.e]/i.test(context.source) ? BigInt(context.source) : value);
  // A reviver makes parsing several times as slow, and integers of up to 15 digits need none.
  return JSON.parse(text, /\d{16}/.test(text) ? exactly : undefined);
}

/** `1 state`, `2 states`, `50,000 states`. */
function count(number, noun) {
  return `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;
}

/** Says something to screen readers. */
function announce(text) {
  document.getElementById("announcer").textContent = text;
}

/** At most so many characters; the whole is in the tooltip of whoever shows it. */
function shorten(text, length) {
  return text.length <= length ? text : text.slice(0, length - 1) + "…";
}

/** A name that is broken into lines where its parts are. */
function breakable(name) {
  return name.split(/(?<=::|[,.])/).flatMap((part, i) => (i ? [make("wbr"), part] : [part]));
}

/** What stands in small type behind the words of a heading. The space keeps the two apart for screen readers. */
function subtitle(text) {
  return [" ", make("span", { class: "sub" }, text)];
}

const verdictSigns = { holds: "✓", violated: "✗", vacuous: "✗", unknown: "?" };

/** The verdict as people see it: what holds only because nothing was checked is vacuous. */
function wordOf(result) {
  return result.vacuous && result.verdict === "holds" ? "vacuous" : result.verdict;
}

/** A log does not hold or fail, but is accepted or rejected. */
function verdictTextOf(result) {
  const word = wordOf(result);
  return (result.method === "follow" && { holds: "accepted", violated: "rejected" }[word]) || word;
}

/** A verdict in words and as a sign, never by color alone. */
function verdictBadge(verdict, text = verdict) {
  return make("span", { class: `badge ${verdict}` },
    make("span", { "aria-hidden": "true" }, verdictSigns[verdict] || "?"), " ", text);
}

/** A value of a variable, as the source would write it. */
function printValue(value) {
  return Array.isArray(value) ? `{${value.map(printValue).join(", ")}}` : String(value);
}

/** Writes a long list of names that can be opened. */
function nameList(names, shown = 12) {
  const list = (some) => some.map((name) => make("code", {}, name)).flatMap((code, i) => (i ? [", ", code] : [code]));
  if (names.length <= shown) return make("span", { class: "names" }, list(names));
  return make("details", { class: "names" },
    make("summary", {}, list(names.slice(0, shown)), ` and ${names.length - shown} more`),
    make("p", {}, list(names.slice(shown))));
}

/** Rules of synchronization that have one name are told apart by tags (Support/LabelTable.h), which nobody need see. */
const ruleNames = new Map();

/** Collects the members `rule_names` of the page's data. */
function noteRuleNames(data) {
  for (const [rule, name] of Object.entries(data.rule_names || {})) ruleNames.set(rule, name);
  for (const inner of Object.values(data)) if (inner && typeof inner === "object") noteRuleNames(inner);
}

function nameOfRule(label) {
  return ruleNames.get(label) ?? label;
}

function namesOfRules(labels) {
  return [...new Set(labels.map(nameOfRule))];
}
