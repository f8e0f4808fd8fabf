// Verdicts in words, assumptions, interfaces, repairs side by side, sources.

/** Pairs of lines from a unified diff: `[{left, right, kind}]`, each side `{number, text}` or null. */
function diffRows(diff) {
  const rows = [];
  let left = 0, right = 0, removed = [], added = [];
  const flush = () => {
    for (let i = 0; i < Math.max(removed.length, added.length); ++i)
      rows.push({ left: removed[i] || null, right: added[i] || null, kind: removed[i] && added[i] ? "changed" : removed[i] ? "removed" : "added" });
    removed = [];
    added = [];
  };
  for (const line of diff.split("\n")) {
    const start = /^@@ -(\d+)(?:,\d+)? \+(\d+)(?:,\d+)? @@/.exec(line);
    if (start) {
      flush();
      if (rows.length) rows.push({ kind: "gap" });
      left = Number(start[1]);
      right = Number(start[2]);
    } else if (left === 0 || line.startsWith("\\")) {
      continue; // The names of the files; a missing end of line.
    } else if (line.startsWith("-")) {
      removed.push({ number: left++, text: line.slice(1) });
    } else if (line.startsWith("+")) {
      added.push({ number: right++, text: line.slice(1) });
    } else if (line.startsWith(" ")) {
      flush();
      rows.push({ left: { number: left++, text: line.slice(1) }, right: { number: right++, text: line.slice(1) }, kind: "same" });
    }
  }
  flush();
  return rows;
}

/** What differs within a line that was changed is marked. */
function lineParts(text, other) {
  let begin = 0, end = 0;
  while (begin < text.length && begin < other.length && text[begin] === other[begin]) ++begin;
  while (end < text.length - begin && end < other.length - begin && text[text.length - 1 - end] === other[other.length - 1 - end]) ++end;
  // A mark does not cut a word.
  const cuts = (at) => /^\w\w$/.test(text.slice(at - 1, at + 1));
  while (cuts(begin)) --begin;
  while (cuts(text.length - end)) --end;
  const middle = text.slice(begin, text.length - end);
  return [text.slice(0, begin), middle ? make("mark", {}, middle) : null, text.slice(text.length - end)];
}

function diffTable(diff) {
  const side = (own, other, kind) => [
    make("td", { class: "number" }, own ? String(own.number) : ""),
    make("td", { class: `line ${own ? kind : "none"}` }, own && kind !== "" ? make("span", { class: "visually-hidden" }, kind + ": ") : null,
      own ? (other && kind !== "" ? lineParts(own.text, other.text) : own.text) : "")];
  const rows = diffRows(diff).map(({ left, right, kind }) => kind === "gap"
    ? make("tr", { class: "gap" }, make("td", { colspan: 4 }, "⋯"))
    : make("tr", { class: kind === "same" ? kind : "" }, side(left, right, kind === "same" ? "" : "removed"), side(right, left, kind === "same" ? "" : "added")));
  return make("div", { class: "diff", tabindex: 0, role: "group", "aria-label": "Before and after, side by side" },
    make("table", {}, make("colgroup", {}, ["number", "text", "number", "text"].map((name) => make("col", { class: name }))),
      make("thead", {}, make("tr", {}, make("th", { colspan: 2, scope: "colgroup" }, "Before"), make("th", { colspan: 2, scope: "colgroup" }, "After"))),
      make("tbody", {}, rows)));
}

/** How a repair has ended, in a sign and in words; what costs something is never plainly good. */
function repairOutcome(repair) {
  const isDone = repair.repaired ? Boolean(repair.repaired.diff) : Boolean((repair.repairs || []).length);
  if (repair.repaired?.kind === "guess") return { kind: "unknown", sign: "?", text: repair.repaired.costs?.length ? "only a guess, and at a cost" : "only a guess" };
  if (isDone && repair.method === "synchronization" && repair.verdict !== "holds")
    return { kind: "unknown", sign: "?", text: repair.verdict === "violated" ? "repaired only in part" : "not proved" };
  if (isDone && ((repair.repaired || repair.repairs[0]).costs || []).length) return { kind: "unknown", sign: "!", text: "repair found, but at a cost" };
  if (isDone) return { kind: "holds", sign: "✓", text: "repair found" };
  if (repair.verdict === "holds") return { kind: "holds", sign: "✓", text: "nothing to repair" };
  return { kind: repair.verdict, sign: verdictSigns[repair.verdict], text: repair.verdict === "violated" ? "no repair" : "no repair known" };
}

/** Text whose parts between backquotes are code. */
function withCode(text) {
  return text.split("`").map((part, i) => (i % 2 ? make("code", {}, part) : part));
}

/** What is lost with a repair. */
function costsBlock(costs) {
  return make("section", { class: "costs", "aria-label": "What this repair costs" },
    make("h3", {}, make("span", { "aria-hidden": "true" }, "! "), "But: look at what it costs before you take it"),
    make("ul", {}, costs.map((cost) => make("li", {}, withCode(sentence(cost))))));
}

/** A repair, as its result describes it. */
function repairSection(repair, number) {
  const { repaired } = repair, outcome = repairOutcome(repair);
  const who = repaired ? repaired.component : repair.component || repair.system;
  const alternatives = repaired?.alternatives || [], isChoice = alternatives.length > 1;
  const diffs = repaired ? alternatives.map((one, i) => ({ ...one, title: isChoice ? `Alternative ${i + 1}${i ? "" : ", the best"}` : "" }))
    : (repair.repairs || []).map((one, i) => ({ ...one, title: `Repair ${i + 1}: ${count(one.size, "change")}` +
      (one.changes ? "" : `, ${one.same_runs} of ${count(one.runs, "passing run")} as before`) }));
  return make("section", { class: "repair", id: `repair-${number}` },
    make("h2", {}, `${repaired?.kind === "guess" ? "Guessed change" : "Repair"} of ${who}`, repair.property ? ` for ${repair.property}` : "", make("span", { class: `badge ${outcome.kind}` }, `${outcome.sign} ${outcome.text}`)),
    repair.reason ? make("p", {}, sentence(repair.reason)) : null,
    (repaired?.diagnosis || []).map((line) => make("p", {}, withCode(sentence(line)))),
    repaired && repaired.steps.length ? make("details", {}, make("summary", {}, `How it was found: ${count(repaired.steps.length, "step")}`),
      make("ol", {}, repaired.steps.map((step) => make("li", {}, make("code", {}, step.trace), step.constraint ? [": inserted ", make("code", {}, step.constraint)] : ": this run was removed")))) : null,
    make("div", { class: isChoice ? "alternatives" : "" }, diffs.map((one) => alternativeBlock(one, one.title))));
}

/** One way to repair: what changes, what is proved of it, what it costs, and the lines. */
function alternativeBlock(alternative, heading) {
  const { diff, changes = [], costs = [], difference, kind, grounds = [] } = alternative;
  return make("div", {}, heading ? make("h3", {}, heading) : null, changes.map((change) => make("p", {}, withCode(sentence(change)))),
    kind || grounds.length ? make("p", { class: "grounds" }, make("strong", {}, !kind ? "Checked: " : kind === "guess" ? "This is only a guess. " : `Kind of repair: ${kind}. `),
      withCode(grounds.map(sentence).join(" "))) : null,
    difference ? make("p", {}, withCode(sentence(difference))) : null, costs.length ? costsBlock(costs) : null, diffTable(diff));
}

function sentence(text) {
  const first = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(first) ? first : first + ".";
}

/** A tree of actions that one side can do and the other cannot. */
function treeList(branches, depth = 0) {
  if (depth > 40) return make("p", {}, "…");
  return make("ul", { class: "tree" }, branches.map((branch) =>
    make("li", {}, make("code", {}, branch.action), branch.then.length ? treeList(branch.then, depth + 1) : null)));
}

/** A position of a losing play. Each move unfolds when it is opened, so the reader plays the controller for as long as they like. */
function playPosition(play, number, path) {
  const position = play[number];
  if (!position) return make("p", {}, "The rest of the play is left out.");
  const turns = { environment: "The environment does this:", controller: "The controller has to allow one of these:",
    blocked: "None of these leads safely to a marked state:", deadlock: "This is a deadlock.", error: "This is ERROR." };
  const move = ({ action, to }) => make("li", {}, make("details", {
    toggle: ({ target }) => target.children.length === 1 && target.append(playPosition(play, to, [...path, number])),
  }, make("summary", {}, make("code", {}, action))));
  return make("div", { class: "play" },
    make("p", {}, position.state ? ["The plant is in ", make("code", {}, position.state), ". "] : null,
      path.includes(number) ? "The play has been here before, and can go round for ever. " : null, turns[position.turn]),
    position.moves.length ? make("ul", { class: "tree" }, position.moves.map(move)) : null);
}

function playBlock(result) {
  const remedy = (text, names) => (names.length ? make("p", {}, text, nameList(names), ".") : null);
  return [remedy("There is a controller without ", result.goals_to_drop), remedy("There is a controller if it may also forbid ", result.actions_to_control),
    make("h3", {}, "How the environment wins"), playPosition(result.play, 0, [])];
}

function assumptionBlock(assumption, automaton, page) {
  return make("details", { class: "statement" },
    make("summary", {}, make("b", {}, `Assumption about ${assumption.about}`), ` ${assumption.name}, ${count(assumption.states, "state")}`),
    make("p", {}, `The proof needs of ${assumption.about} only this. Over `, nameList(assumption.alphabet), "."),
    automaton !== undefined ? make("p", {}, make("a", { href: page.automatonLink(automaton, assumption.name) }, "As an automaton")) : null,
    assumption.source ? make("pre", {}, assumption.source) : null);
}

function interfaceBlock(result, automaton, page) {
  const found = result.interface;
  const texts = { true: "Every environment will do.", false: "No environment will do.", assumption: "Environments have to keep to this.",
    unknown: "Not known: a limit ended the search.", given: "A given interface was checked." };
  return make("details", { class: "statement" },
    make("summary", {}, make("b", {}, `Interface of ${result.system}`), found.name ? ` ${found.name}, ${count(found.states, "state")}` : ""),
    make("p", {}, texts[found.verdict] || found.verdict, ` Safe: ${found.safe ? "yes" : "no"}; permissive: ${found.permissive}. Over `, nameList(found.alphabet), "."),
    automaton !== undefined ? make("p", {}, make("a", { href: page.automatonLink(automaton, found.name) }, "As an automaton")) : null,
    found.source ? make("pre", {}, found.source) : null);
}

/** The files, with line numbers and the marks of faults. A run of a C program shows where it is. */
class SourceView {
  /**
   * With an id, it shows only that source.
   * @param {Mark[]} marks
   */
  constructor(page, id = 0, marks = []) {
    this.sources = page.data.sources.filter((source) => !id || source.id === id);
    this.page = page;
    this.marks = marks;
  }

  build() {
    this.lines = new Map();
    // The file at fault comes first, because the others may be long.
    const hasMarks = ({ id }) => Number(this.marks.some(({ listing }) => listing.id === id));
    return make("div", { class: "sources" }, [...this.sources].sort((a, b) => hasMarks(b) - hasMarks(a)).map(({ id, name, text }) => {
      const listing = { id, name, first: 1, lines: text.replace(/\n$/, "").split("\n") }, marks = this.marks.filter((mark) => mark.listing.id === id);
      const rows = listing.lines.map((_, i) => listingRows(listing, i + 1, marks, this.page));
      rows.forEach(([row], i) => this.lines.set(String([id, i + 1]), row));
      return [make("h3", {}, name), make("div", { class: "source", tabindex: 0, role: "group", "aria-label": `Source ${name.split("/").pop()}` }, make("table", {}, rows))];
    }));
  }

  /** Scrolls to the first line at fault. */
  showFault() {
    const rows = this.marks.filter(({ related }) => !related).map(({ listing, line }) => this.lines.get(String([listing.id, line]))).filter(Boolean);
    const [first] = rows.sort((a, b) => a.offsetTop - b.offsetTop), margin = 70;
    if (first) first.closest(".source").scrollTop = first.offsetTop - margin;
  }

  /** `place` is the id of a source with a line. */
  showLine(place) {
    this.row?.classList.remove("here");
    this.row = this.lines.get(String(place));
    if (!this.row) return;
    this.row.classList.add("here");
    scrollWithin(this.row.closest(".source"), this.row);
  }
}
