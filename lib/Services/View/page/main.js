// The page: contents, routes, keys. It stands alone here; tools/web/src/page puts it beside an editor.

const kindNames = { deadlock: "no deadlock", safety: "safety", progress: "progress", ltl: "temporal", refinement: "refinement",
  simulation: "simulation", interface: "interface", repair: "repair", equivalence: "equivalence", controller: "controller", compatibility: "compatibility",
  reachability: "reaches", stuck: "no stuck thread", invariant: "invariant", contract: "contract", race: "no race" };

/** A question to which `holds` is the good answer. */
function questionOf(result) {
  const { kind, system, property } = result;
  if (result.method === "follow") return `Is ${property} a run of ${system}?`;
  const titles = {
    deadlock: `Is ${system} free of deadlock${result.without ? ` without ${result.without.join(", ")}` : ""}?`,
    safety: property && property !== system && !result.namesCulprit ? `Does ${system} satisfy ${property}?` : `Does ${system} keep out of ERROR?`,
    progress: property ? `Does ${property} go on happening in ${system}?` : `Does every action of ${system} go on happening?`,
    ltl: `Is ${property} true of ${system}?`,
    invariant: `Does ${property} hold in every state of ${system}?`,
    reachability: `Can ${system} reach ${property}?`,
    contract: `Does ${system} guarantee ${property}, as its contract says?`,
    stuck: `Is ${system} free of stuck threads?`,
    race: `Is ${system} free of data races?`,
    refinement: `Does ${system} do only what ${property} does?`,
    // The goal `simulates` names the simulating process first, while the method of that name takes it as the property.
    simulation: result.method === "simulation" ? `Does ${property} simulate ${system}?` : `Does ${system} simulate ${property}?`,
    interface: `Is there an environment in which ${system} ${property ? `satisfies ${property}` : "keeps out of ERROR"}?`,
    controller: `Is there a controller ${system} for ${property}?`,
    compatibility: `Are the assumptions of ${property} beyond the power of a controller?`,
    repair: `Does ${system} satisfy ${property}, as it stands?`,
  };
  return titles[kind] || `${kind} ${system}`;
}

/** A title is a list of parts. Equal ones get a further part that tells them apart: `more(i, position among the equal ones)`. */
function numbered(titles, more) {
  const texts = titles.map((parts) => parts.join(" · "));
  const places = new Map();
  texts.forEach((text, i) => places.set(text, [...(places.get(text) || []), i]));
  return texts.map((text, i) => (places.get(text).length > 1 ? [...titles[i], more(i, places.get(text).indexOf(i))] : titles[i]));
}

class Page {
  constructor(data) {
    this.hash = "#overview";
    /** What the reader has chosen to see of runs; see filter.ts. */
    this.shownLanes = new Map();
    this.hiddenVariables = new Set();
    this.load(data);
  }

  load(data) {
    this.data = data;
    noteRuleNames(data);
    this.shortTitles = null;
    this.unpacked = new Map();
    for (const list of ["systems", "definitions", "results", "runs", "assumptions", "interfaces", "repairs", "automata", "sources", "never_run", "diagnostics", "faults", "rejections"])
      data[list] = data[list] || [];
    for (const result of data.results) result.system = result.qualified_system ?? result.system;
    for (const number of data.naming_culprits || []) data.results[number].namesCulprit = true;
    for (const number of data.foreign_counts || []) delete data.results[number].states;
    this.isProgram = !data.systems.length && !data.definitions.length;
  }

  automaton(index) {
    if (index === undefined) return null;
    if (!this.unpacked.has(index)) this.unpacked.set(index, new Automaton(this.data.automata[index]));
    return this.unpacked.get(index);
  }

  automatonLink(index, name) {
    return `#automaton/${index}/${encodeURIComponent(name)}`;
  }

  /** Whether the source with this id is the model itself, and none that it includes. */
  isMain(id) {
    return this.data.sources.every((source) => source.id >= id);
  }

  /** The id of the source with this path, or 0. The steps of a C program name their files without folders. */
  sourceNamed(path) {
    const { sources } = this.data;
    return (sources.find(({ name }) => name === path) ?? sources.find(({ name }) => name.split("/").pop() === path.split("/").pop()))?.id ?? 0;
  }

  /** Hears where the step that is shown is written, for an editor beside the page. */
  markLines(lines) {}

  // What is said of results

  titleOf(result) {
    return this.isProgram && result.kind === "safety" ? `Is every run of ${result.system} free of failures?` : questionOf(result);
  }

  /** Results that ask the same are told apart by their methods, or by their numbers. */
  titleParts(number) {
    if (!this.shortTitles) {
      const { results } = this.data;
      const questions = results.map((result) => [result.method === "follow" ? "log" : kindNames[result.kind], result.system, !result.namesCulprit && result.property, result.without && `without ${result.without.join(", ")}`].filter(Boolean).join(" · "));
      this.shortTitles = numbered(numbered(questions.map((question) => [question]), (i) => results[i].method), (i, position) => `${position + 1}`);
    }
    return this.shortTitles[number];
  }

  shortTitle(number) {
    return this.titleParts(number).join(" · ");
  }

  /** What sets a result apart from others with the same question, if there are any. */
  distinction(number) {
    return this.titleParts(number).slice(1).join(" · ");
  }

  /** Whether a run shows that a target is reached, and so is no counterexample. */
  isWitness(run) {
    return this.data.results[run.result].kind === "reachability";
  }

  runTitle(number) {
    const run = this.data.runs[number], runs = this.runsOf(run.result);
    if (this.isProgram && this.data.results[run.result].kind === "safety") return "Failing run";
    const position = runs.findIndex(({ i }) => i === number) + 1;
    return this.shortTitle(run.result) + (runs.length > 1 ? ` · ${position} of ${runs.length}` : "");
  }

  remarksOf(result) {
    if (result.method === "follow" && result.trace) return null; // The run tells the reason.
    const remarks = [];
    if (result.reason) remarks.push(sentence(result.reason));
    if (result.expect) remarks.push(`The goal expects that it ${result.expect === "holds" ? "holds" : `is ${result.expect}`}.`);
    const transitions = result.transitions ? ` and ${count(result.transitions, "transition")}` : "";
    if (result.states) remarks.push(`Found by looking at ${count(result.states, "state")}${transitions}.`);
    if (result.method && result.method !== "direct") remarks.push(`Method ${result.method}.`);
    return remarks.length ? make("p", { class: "remarks" }, remarks.join(" ")) : null;
  }

  runsOf(number) {
    return this.data.runs.map((run, i) => ({ run, i })).filter(({ run }) => run.result === number);
  }

  /** Assumptions and interfaces that speak of one of these components. */
  statementsAbout(system, components) {
    const blocks = [];
    const fits = (name) => components.some((component) => isAbout(name, component));
    this.data.results.forEach((result, number) => {
      (result.assumptions || []).forEach((assumption, i) => {
        if (result.system === system.name && fits(assumption.about))
          blocks.push(assumptionBlock(assumption, this.assumptionAutomaton(number, i), this));
      });
      if (result.interface && fits(result.system)) blocks.push(interfaceBlock(result, this.interfaceAutomaton(number), this));
    });
    return blocks;
  }

  assumptionAutomaton(result, index) {
    const found = this.data.assumptions.find((one) => one.result === result && one.index === index);
    return found && found.automaton;
  }

  interfaceAutomaton(result) {
    const found = this.data.interfaces.find((one) => one.result === result);
    return found && found.automaton;
  }

  // Views

  overview() {
    const { data } = this;
    const system = data.systems[data.systems.length - 1];
    const element = make("section", {}, this.leadingFaults(), this.resultTable(), this.sampleOffer(), this.warnings());
    if (data.repairs.length)
      element.append(make("h2", {}, "Repairs"), this.repairTable());
    if (system) element.append(new StructureView(this.mainSystem(), this).build());
    if (this.isProgram) element.append(this.sourceView());
    return element;
  }

  /** @returns {HTMLElement[]} what went wrong, which comes before all else. */
  leadingFaults() {
    return faultsOf(this).map((fault) => fault.build());
  }

  /** Goals that hold have no run to show, so a sample lets the reader see that the model does what it should. */
  sampleOffer() {
    const { results, systems } = this.data, system = this.mainSystem();
    if (!results.length || results.some(({ verdict }) => verdict !== "holds") || !canStep(system) || !this.isChecked(system)) return null;
    return make("p", { class: "sample-offer" }, "All goals hold. Does the model do what you meant? ",
      make("a", { class: "button", href: `#sample/${systems.indexOf(system)}/1` }, `See a sample run of ${system.name}`));
  }

  /** Whether a goal is about this system, or about its only process. */
  isChecked({ name, components }) {
    const processes = components.filter(({ property }) => !property);
    return this.data.results.some(({ system }) => system === name || (processes.length === 1 && system === processes[0].name.split("(")[0]));
  }

  sourceView() {
    return make("section", {}, make("h2", {}, "Source"), this.data.never_run.length ? make("p", { class: "legend" }, "What never runs is dimmed.") : null,
      new SourceView(this, 0, faultsOf(this).flatMap(({ marks }) => marks)).build());
  }

  /** Shows a line in a dialog, so that the run below it stays as it is. */
  openLine(place) {
    const dialog = document.getElementById("help"), view = new SourceView(this, place[0]);
    dialog.replaceChildren(make("h2", { id: "help-title" }, `Line ${place[1]}`), view.build(), make("form", { method: "dialog" }, make("button", { autofocus: true }, "Close")));
    dialog.showModal();
    view.showLine(place);
  }

  /** The system of the first violated goal, or else of the first goal, or else the last one. */
  mainSystem() {
    const { systems, results } = this.data;
    const bad = results.find((result) => result.verdict === "violated" && systems.some((system) => system.name === result.system));
    const wanted = bad || results.find((result) => systems.some((system) => system.name === result.system));
    return (wanted && systems.find((system) => system.name === wanted.system)) || systems[systems.length - 1];
  }

  resultTable() {
    const { results } = this.data;
    if (!results.length) return make("p", {}, "Nothing was asked of this file.");
    const rows = results.map((result, i) => {
      const runs = this.runsOf(i), cause = runs.length && (!this.isProgram || runs[0].run.race) && causeOf(runs[0].run);
      return make("tr", {}, make("td", {}, verdictBadge(wordOf(result), verdictTextOf(result))),
        make("td", {}, make("a", { href: `#result/${i}` }, this.titleOf(result)), this.distinction(i) ? make("span", { class: "quiet" }, ` · ${this.distinction(i)}`) : null, result.as_wanted ? (result.verdict === "violated" ? make("span", { class: "quiet" }, " as expected") : null) : result.expect && make("span", { class: "unwanted" }, " not as expected"),
          (result.vacuous || result.verdict === "unknown") && result.reason ? make("p", { class: "cost" }, sentence(result.reason))
            : result.every ? make("p", { class: "quiet" }, sentence(result.reason)) : null,
          cause && result.verdict === "violated" ? make("p", { class: "cause" }, withCode(sentence(cause))) : null),
        make("td", {}, runs.length ? make("a", { class: "button", href: `#run/${runs[0].i}` }, `Step through ${count(runs[0].run.steps.length, "step")}`) : "", this.offersFor(i)));
    });
    return make("div", {}, make("h2", { id: "verdicts" }, "Verdicts"), make("table", { class: "verdicts", "aria-labelledby": "verdicts" },
      make("thead", { class: "visually-hidden" }, make("tr", {}, make("th", { scope: "col" }, "Verdict"), make("th", { scope: "col" }, "Question"), make("th", { scope: "col" }, "Counterexample"))),
      make("tbody", {}, rows)));
  }

  /** @returns {HTMLElement[]} buttons for what can be done about a result. A page that stands alone can change nothing. */
  offersFor(number) {
    return [];
  }

  warnings() {
    const { diagnostics } = this.data;
    const line = ({ file, line, message, name }) => [file ? make("span", { class: "quiet" }, `${file.split("/").pop()}:${line} `) : null, withCode(message), name ? make("span", { class: "quiet" }, ` [${name}]`) : null];
    const remarks = diagnostics.filter(({ severity }) => severity === "remark").length, warnings = diagnostics.length - remarks;
    const title = [warnings && count(warnings, "warning"), remarks && count(remarks, "remark")].filter(Boolean).join(", ");
    return diagnostics.length ? make("section", { class: "costs warnings" }, make("h3", {}, title),
      make("ul", {}, diagnostics.map((one) => make("li", {}, line(one), one.notes.map((note) => make("div", {}, line(note))))))) : null;
  }

  repairTable() {
    const rows = this.data.repairs.map((repair, i) => {
      const { kind, sign, text } = repairOutcome(repair);
      return make("tr", {}, make("td", {}, make("span", { class: `badge ${kind}` }, `${sign} ${text}`)),
        make("td", {}, make("a", { href: `#repair/${i}` }, this.repairTitle(repair)),
          (repair.repaired?.costs || []).map((cost) => make("p", { class: "cost" }, withCode(sentence(cost))))));
    });
    return make("table", { class: "verdicts repairs", "aria-label": "Repairs" }, make("tbody", {}, rows));
  }

  resultView(number) {
    const result = this.data.results[number], runs = this.runsOf(number);
    const element = make("section", {},
      make("h2", {}, this.titleOf(result), verdictBadge(wordOf(result), verdictTextOf(result))), this.remarksOf(result),
      result.verdict === "violated" && !result.terminal_sets ? this.faultLines(number) : null,
      runs.map(({ run, i }, position) => make("p", {}, make("a", { class: "button", href: `#run/${i}` },
        `Step through the ${this.isWitness(run) ? "run" : "counterexample"}${runs.length > 1 ? ` ${position + 1}` : ""}: ${count(run.steps.length, "step")}`))),
      (result.terminal_sets || []).map((set) => !set.states ? make("p", {}, "In the end this is missing: ", nameList(set.missing), ".") : make("p", {}, `In the end only `, set.actions.length ? nameList(set.actions) : "nothing", ` happens, in ${count(set.states, "state")}; missing: `, nameList(set.missing), ".")),
      result.contracts ? contractsBlock(result.contracts) : null,
      result.controller?.source ? make("pre", {}, result.controller.source) : null,
      result.play ? playBlock(result) : result.tree ? [make("h3", {}, "What can be done and not followed"), treeList(result.tree)] : null,
      (result.assumptions || []).map((assumption, i) => assumptionBlock(assumption, this.assumptionAutomaton(number, i), this)),
      result.interface ? interfaceBlock(result, this.interfaceAutomaton(number), this) : null);
    for (const statement of element.querySelectorAll(".statement")) statement.open = true; // Here it is what one came for.
    return element;
  }

  faultLines(number) {
    return make("div", { class: "fault" }, excerptsOf(new Fault(number, this).marks, this));
  }

  repairTitle(repair) {
    const who = repair.repaired ? repair.repaired.component : repair.component || repair.system;
    return `${who}${repair.property ? " for " + repair.property : ""}`;
  }

  definitionView(number) {
    const definition = this.data.definitions[number];
    if (definition.automaton === undefined)
      return make("section", {}, make("h2", {}, definition.name), make("p", {}, `Not shown: ${definition.reason}.`));
    return this.explorer(definition.automaton, definition.name);
  }

  explorer(index, name) {
    this.active = new ExplorerView(this.automaton(index), name, this);
    return this.active.build();
  }

  // Contents

  groups() {
    const { data } = this;
    const groups = [["", [{ href: "#overview", text: "Overview" }]]];
    groups.push(["Verdicts", data.results.map((result, i) => ({ href: `#result/${i}`, text: this.shortTitle(i), verdict: wordOf(result) }))]);
    for (const [title, isWitness] of [["Counterexamples", false], ["Runs to targets", true]])
      groups.push([title, data.runs.flatMap((run, i) => (this.isWitness(run) === isWitness ? [{ href: `#run/${i}`, text: this.runTitle(i) }] : []))]);
    groups.push(["Repairs", data.repairs.map((repair, i) => ({ href: `#repair/${i}`, text: this.repairTitle(repair), outcome: repairOutcome(repair) }))]);
    groups.push(["Systems", data.systems.map((system, i) => ({ href: `#system/${i}`, text: system.name }))]);
    groups.push(["Step by hand", data.systems.flatMap((system, i) => (canStep(system) ? [{ href: `#hand/${i}`, text: system.name }] : []))]);
    groups.push(["Automata", data.definitions.map((definition, i) => ({ href: `#definition/${i}`, text: definition.name,
      note: definition.automaton === undefined ? definition.kind : `${definition.kind}, ${data.automata[definition.automaton].states.toLocaleString("en")}` }))]);
    if (data.sources.length) groups.push(["Files", [{ href: "#source", text: "Source" }]]);
    return groups;
  }

  showContents(filter = "") {
    const limit = 200, text = filter.toLowerCase();
    const link = ({ href, text: name, verdict, outcome, note }) => make("li", {}, make("a", { href, title: name },
      verdict ? make("span", { class: `sign ${verdict}`, role: "img", "aria-label": verdict }, verdictSigns[verdict]) : null,
      outcome ? make("span", { class: `sign ${outcome.kind}`, role: "img", "aria-label": outcome.text }, outcome.sign) : null,
      make("span", { class: "name" }, shorten(name, 70)), note ? make("span", { class: "note" }, note) : null));
    document.getElementById("links").replaceChildren(...this.groups().map(([title, entries]) => {
      const fitting = entries.filter((entry) => entry.text.toLowerCase().includes(text));
      if (!fitting.length) return "";
      return make("section", {}, title ? make("h2", {}, title, subtitle(fitting.length > 1 ? fitting.length : "")) : null,
        make("ul", {}, fitting.slice(0, limit).map(link), fitting.length > limit ? make("li", { class: "quiet" }, `and ${fitting.length - limit} more; filter to see them`) : null));
    }));
    this.markContents();
  }

  markContents() {
    for (const link of document.querySelectorAll("#links a"))
      if (link.getAttribute("href") === this.hash) link.setAttribute("aria-current", "page");
      else link.removeAttribute("aria-current");
    const contents = document.getElementById("contents"), current = contents.querySelector("[aria-current]");
    if (current) contents.scrollLeft += current.getBoundingClientRect().left - contents.clientWidth / 3;
  }

  // Routes

  route() {
    const [name, first, second] = this.hash.slice(1).split("/");
    const number = Number(first), { data } = this;
    this.active = null;
    this.markLines([]);
    if (name === "result" && data.results[number]) return this.resultView(number);
    if (name === "run" && data.runs[number]) {
      this.active = new RunView(data.runs[number], data.results[data.runs[number].result], this);
      return this.active.build();
    }
    const stepped = { hand: data.systems, branch: data.runs }[name]?.[number];
    if (canStep(stepped)) return (this.active = new HandView(stepped, this, Number(second) || 0)).build();
    if (name === "sample" && canStep(data.systems[number])) {
      const seed = Number(second) || 1;
      return (this.active = new HandView(data.systems[number], this).sample(seed, `#sample/${number}/${seed + 1}`)).build();
    }
    if (name === "system" && data.systems[number]) return new StructureView(data.systems[number], this).build();
    if (name === "definition" && data.definitions[number]) return this.definitionView(number);
    if (name === "automaton" && data.automata[number]) return this.explorer(number, decodeURIComponent(second || "automaton"));
    if (name === "repair" && data.repairs[number]) return repairSection(data.repairs[number], number);
    if (name === "source") return this.sourceView();
    return this.overview();
  }

  navigate(isFirst = false) {
    const main = document.getElementById("main");
    main.replaceChildren(this.route());
    this.markContents();
    if (isFirst) return;
    main.focus({ preventScroll: true });
    for (const scrolled of [window, main]) scrolled.scrollTo(0, 0);
    const title = main.querySelector("h2");
    if (title) announce(title.textContent);
  }

  /** The address of the browser mirrors the route, so that its history and bookmarks work. */
  go(hash) {
    location.hash = hash;
    this.followHash();
  }

  followHash(isFirst = false) {
    const hash = location.hash || "#overview";
    if (hash === this.hash && !isFirst) return;
    this.hash = hash;
    this.navigate(isFirst);
  }

  // Keys

  key(event) {
    const target = event.target;
    const isTyping = target.matches("input:not([type=range]):not([type=checkbox]), select, textarea");
    if (event.ctrlKey || event.metaKey || event.altKey || document.getElementById("help").open) return;
    if (isTyping) {
      if (event.key === "Escape") {
        if (target.id === "filter") this.showContents((target.value = ""));
        target.blur();
      }
      return;
    }
    if (this.active && this.active.key(event)) return event.preventDefault();
    const { runs } = this.data;
    const openFirstRun = () => runs.length && this.go(`#run/${Math.max(0, runs.findIndex((run) => !this.isWitness(run)))}`);
    const acts = { "?": () => this.help(), g: () => document.querySelector("#filter, .tabs [aria-current]").focus(), o: () => this.go("#overview"),
      h: () => document.querySelector('main .button:is([href^="#hand/"], [href^="#branch/"])')?.click(),
      f: () => this.showAll(), F: () => this.showAll(), r: openFirstRun, n: () => this.nextRun(1), p: () => this.nextRun(-1) };
    if (!acts[event.key]) return;
    acts[event.key]();
    event.preventDefault();
  }

  /** All of each drawing; if that is so, what can be read. */
  showAll() {
    const views = [...document.querySelectorAll("#main .graph")].map(({ view }) => view);
    const cut = views.filter((view) => !view.cut.hidden);
    if (cut.length) cut.forEach((view) => view.fitAll());
    else views.filter((view) => view.isAll).forEach((view) => view.toggleAll());
  }

  nextRun(step) {
    const at = /^#run\/(\d+)$/.exec(this.hash), number = at ? Number(at[1]) + step : 0;
    if (this.data.runs[number]) this.go(`#run/${number}`);
  }

  help() {
    const dialog = document.getElementById("help");
    const rows = [["Anywhere"], ["?", "this help"], ["f", "all of each drawing; again: what can be read"], ["o", "overview"], ["g", "to the contents"], ["r", "first counterexample"], ["n, p", "next, previous counterexample"],
      ["Stepping through a run"], ["← →, ↑ ↓", "one step back, one step on; ten with Page Up, Page Down"], ["Home, End", "to the beginning, to the end"],
      ["c", "only the components, only the chart, or both"], ["s", "save the chart as SVG"],
      ["l", "go to the line of this step"], ["v", "hide or show lanes and variables"],
      ["h", "go on by hand, from this step or from the beginning of the system shown"], ["1 … 9, ↑ ↓ Enter", "by hand: do that action"],
      ["In an automaton"], ["/", "find a state: its number or name, an action, deadlock, ERROR"], ["1 … 9", "do that transition"], ["Backspace", "back to where you were"],
      ["i", "to the initial state"], ["c", "collapse what follows the state, or expand it"], ["d", "another layout"], ["a, m", "its alphabet; minimize it"],
      ["In a drawing that has the focus"], ["+ − 0", "zoom in, zoom out, show all (or the wheel)"], ["Shift + arrows", "move it (or drag); this also scrolls a chart"]];
    dialog.replaceChildren(make("h2", { id: "help-title" }, "Keys"), make("table", {}, rows.map(([keys, text]) => text
      ? make("tr", {}, make("td", {}, make("kbd", {}, keys)), make("td", {}, text)) : make("tr", {}, make("th", { colspan: 2, scope: "rowgroup" }, keys)))),
      make("form", { method: "dialog" }, make("button", { autofocus: true }, "Close")));
    dialog.showModal();
    dialog.scrollTop = 0;
  }

  /** How many goals have each verdict, as badges. */
  tally() {
    const { results } = this.data;
    const kinds = [
      { word: "holds", asWanted: true, look: "holds", one: "holds", many: "hold" },
      { word: "violated", asWanted: true, look: "unknown", one: "violated as expected" },
      { word: "vacuous", asWanted: true, look: "unknown", one: "vacuous as expected" },
      { word: "vacuous", asWanted: false, look: "violated", one: "vacuous" },
      { word: "holds", asWanted: false, look: "violated", one: "holds, not as wanted", many: "hold, not as wanted" },
      { word: "violated", asWanted: false, look: "violated", one: "violated" },
      { word: "unknown", asWanted: false, look: "unknown", one: "unknown" },
      { word: "accepted", asWanted: true, look: "holds", one: "accepted" },
      { word: "rejected", asWanted: false, look: "violated", one: "rejected" },
    ];
    return kinds.flatMap(({ word, asWanted, look, one, many = one }) => {
      const number = results.filter((result) => verdictTextOf(result) === word && Boolean(result.as_wanted) === asWanted).length;
      return number ? [make("span", { class: `badge ${look}` }, `${verdictSigns[word] ?? verdictSigns[look]} ${number} ${number > 1 ? many : one}`)] : [];
    });
  }

  /** Takes over the frame of page.html. */
  start() {
    const key = (event) => (this.followHash(), this.key(event)); // A key may come before the browser tells of a new address.
    document.getElementById("tally").replaceChildren(...this.tally());
    for (const change of ["input", "search"]) // Its own button empties it without the former.
      document.getElementById("filter").addEventListener(change, (event) => this.showContents(event.target.value));
    document.getElementById("help-button").addEventListener("click", () => this.help());
    document.addEventListener("keydown", key);
    document.getElementById("skip").addEventListener("click", (event) => (event.preventDefault(), document.getElementById("main").focus()));
    window.addEventListener("hashchange", () => this.followHash());
    this.showContents();
    this.followHash(true);
    window.removeEventListener("keydown", keepEarlyKey, true);
    for (const event of earlyKeys.splice(0)) key(event);
  }
}
