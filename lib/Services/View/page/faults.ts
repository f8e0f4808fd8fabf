// What went wrong, in a sentence and in the lines that are to blame.

/** A line of a source or a log, with what there is to say of it. A related one only explains the fault. */
interface Mark {
  listing: Listing;
  line: number;
  text: string;
  related: boolean;
}

/** A source, or the part of a log that the page has. */
interface Listing {
  name: string;
  /** The number of the first of `lines`. */
  first: number;
  lines: string[];
  /** A log has none. */
  id?: number;
}

const excerptSize = { context: 2, notesPerLine: 6, steps: 12 };

/** The fault that a run ends in. A log can fail without a run. */
class Fault {
  readonly marks: Mark[] = [];
  readonly story: Story | null;
  private readonly result: ResultData;
  private readonly rejection?: RejectionData;
  private readonly races: FaultData[];
  private readonly listings = new Map<number, Listing>();

  constructor(private readonly number: number, private readonly page: Page, story?: Story) {
    const { data } = page, run = page.runsOf(number)[0]?.run;
    this.result = data.results[number];
    this.story = story ?? (run ? new Story(run, this.result, page) : null);
    this.rejection = (data.rejections as RejectionData[]).find(({ result }) => result === number);
    const faults = (data.faults as FaultData[]).filter(({ result }) => result === number);
    this.races = faults.filter(({ race }) => race);
    if (this.rejection) this.markRejection(this.rejection);
    // The marks are those of the first run, and a goal about progress can have others.
    if (this.story && this.story.run === run) {
      this.marks.push(...this.marksOf(faults[0]?.marks ?? []));
      this.markHolders(this.story);
      if (!this.marks.length && run.culprit) this.markStep(this.story, this.story.last, `this step takes ${this.story.titleOfName(run.culprit)} to ERROR`, false);
    }
  }

  /** Goals that end in the same fault have the same key. It is empty if no line is to blame. */
  get key(): string {
    return this.marks.filter(({ related }) => !related).map(({ listing, line, text }) => `${listing.name}:${line} ${text}`).sort().join("\n");
  }

  private listingOf(id: number): Listing {
    if (!this.listings.has(id)) this.listings.set(id, { ...sourceWithId(id, this.page), first: 1, id });
    return this.listings.get(id)!;
  }

  private marksOf(all: MarkData[]): Mark[] {
    return all.flatMap(({ file, line, text, related = false }) => {
      const id = this.page.sourceNamed(file);
      return id ? [{ listing: this.listingOf(id), line, text, related }] : [];
    });
  }

  private markStep(story: Story, position: number, text: string, related: boolean): void {
    for (const [id, line] of story.linesOf(position).slice(0, 1)) this.marks.push({ listing: this.listingOf(id), line, text, related });
  }

  /** Says of each lock that somebody waits for where it was taken. */
  private markHolders(story: Story): void {
    const waits = story.run.leaves?.length ? story.run.waits ?? [] : [], told = new Set<string>();
    for (const { resource, holders } of waits) {
      const waiting = new Set(waits.filter((wait) => wait.resource === resource).map(({ lane }) => story.lanes[lane].title));
      for (const { lane, step = 0 } of holders) {
        const text = `${story.lanes[lane].title} took ${resource} here, in step ${step}, and so blocks ${fewOf([...waiting])}`;
        if (step && !told.has(text)) this.markStep(story, step, text, true);
        told.add(text);
      }
    }
  }

  private markRejection({ file, line, reason, first_line, lines, allowed, refusal }: RejectionData): void {
    const listing = lines.length ? { name: file, first: first_line, lines } : { name: file, first: line, lines: ["…"] };
    this.marks.push({ listing, line, text: reason, related: false });
    if (allowed.length) this.marks.push({ listing, line, text: `the model allows ${fewOf(allowed.map((text) => `\`${text}\``), "or")}`, related: true });
    if (refusal) this.marks.push(...this.marksOf([refusal]));
  }

  /** What went wrong, with code in backquotes. */
  headline(): string {
    const { result, rejection, story, races } = this;
    if (rejection) return `The log is rejected at line ${rejection.line} of ${rejection.file}`;
    if (races.length) return `Data race on \`${races[0].race}\``;
    if (!story || result.method === "follow") return sentence(result.reason ?? "the log does not fit the model");
    const { run } = story, cycle = (run.wait_cycle ?? []).map((wait) => story.lanes[run.waits![wait].lane].title);
    if (result.kind === "deadlock" || result.kind === "stuck") {
      const waiting = [...new Set((run.leaves ?? []).filter(({ standing }) => standing !== "ended" && standing !== "idle").map(({ lane }) => story.lanes[lane].title))];
      const kind = result.kind === "deadlock" ? "Deadlock" : "Stuck for ever";
      if (cycle.length > 1) return `${kind}: ${fewOf(cycle)} wait for each other`;
      return waiting.length ? `${kind}: ${fewOf(waiting)} cannot go on` : kind;
    }
    if (result.kind === "invariant") return `The invariant ${result.property} does not hold`;
    const outcome = causeOf(run) || story.outcome()?.text || "";
    if (this.page.isProgram || causeOf(run)) return sentence(outcome || result.reason || "a run fails").replace(/\.$/, "");
    return `${result.system} violates ${!result.namesCulprit && result.property || "a goal"}. ${outcome}`.trim();
  }

  /** The headline, the lines at fault, and beside them the last steps. */
  build(): HTMLElement {
    const { page, story, number } = this, link = page.runsOf(number)[0];
    const otherRaces = this.races.slice(1).map(({ race, marks }) =>
      [make("h3", {}, withCode(`There is also a data race on \`${race}\``)), excerptsOf(this.marksOf(marks), page)]);
    return make("section", { class: "fault" },
      make("header", {}, make("h2", {}, withCode(this.headline())),
        link && make("a", { class: "button", href: `#run/${link.i}` }, `Step through ${count(link.run.steps.length, "step")}`)),
      make("div", { class: "fault-panes" }, this.marks.length > 0 && make("div", {}, excerptsOf(this.marks, page), otherRaces), story && lastSteps(story)));
  }
}

/** The notes of one line, which stand below it. */
function noteRows(marks: Mark[]): HTMLElement[] {
  const sorted = [...marks].sort((a, b) => Number(a.related) - Number(b.related)).filter(({ text }) => text);
  const most = excerptSize.notesPerLine, shown = sorted.length > most ? sorted.slice(0, most - 1) : sorted;
  const row = (related: boolean, content: unknown) => make("tr", { class: `line-note ${related ? "related" : "at-fault"}` }, make("td"), make("td", {}, content));
  return [...shown.map(({ text, related }) => row(related, withCode(text))), ...(shown === sorted ? [] : [row(true, `and ${sorted.length - shown.length} more`)])];
}

/** A line of a listing, followed by its notes. The line is text, whatever it has in it. */
function listingRows({ id, first, lines }: Listing, line: number, marks: Mark[], page: Page): HTMLElement[] {
  const own = marks.filter((mark) => mark.line === line), text = lines[line - first];
  const look = !own.length ? null : own.every(({ related }) => related) ? "related" : "at-fault";
  return [make("tr", { class: look }, make("td", { class: "number" }, String(line)),
    make("td", { class: "line" }, id ? markedLine([id, line], text, [], page) : text)), ...noteRows(own)];
}

/** For each file with marks, the marked lines and those around them. Of a log, these are all that the page has. */
function excerptsOf(marks: Mark[], page: Page): HTMLElement[] {
  return [...new Set(marks.map(({ listing }) => listing))].map((listing) => {
    const own = marks.filter((mark) => mark.listing === listing), { first, lines } = listing;
    const context = !listing.id ? Infinity : new Set(own.map(({ line }) => line)).size > 4 ? 1 : excerptSize.context;
    const isNear = (line: number) => own.some((mark) => Math.abs(mark.line - line) <= context);
    // A gap of one line would take as much room as the line, and blank lines at the ends of a part say nothing.
    const isKept = (line: number) => isNear(line) || (isNear(line - 1) && isNear(line + 1));
    const isEdge = (line: number) => !isKept(line - 1) || !isKept(line + 1) || line - first + 1 === lines.length;
    const shown = lines.map((_, i) => first + i).filter((line) => isKept(line) && (lines[line - first].trim() || !isEdge(line) || own.some((mark) => mark.line === line)));
    const rows = shown.map((line, i) => [i > 0 && shown[i - 1] + 1 < line && make("tr", { class: "gap" }, make("td", { colspan: 2 }, "⋯")), listingRows(listing, line, own, page)]);
    return make("div", { class: "excerpt" }, make("h3", {}, listing.name), make("table", {}, rows));
  });
}

/** How the run gets there, as a list without the bookkeeping. */
function lastSteps(story: Story): HTMLElement | null {
  const { last, run, result } = story, shown = run.kept.slice(-excerptSize.steps), earlier = run.kept.length - shown.length, rows = [];
  if (!shown.length) return null;
  if (run.initially && result.method !== "follow")
    rows.push(make("tr", {}, make("td"), make("th", { scope: "row" }, "initially"), make("td", {}, shorten(run.initially.join(", "), 120))));
  for (const [i, [position, counters]] of shown.entries()) {
    const [before] = run.kept[earlier + i - 1] ?? [0];
    const { exchange } = story.moments[position], { kind, text, result, fate } = exchange!;
    const mover = story.moverAt(position), answer = result && (kind === "call" ? `returns ${result}` : `reads ${result}`);
    // As in the terminal, new values stand behind `//`, which sets them apart from those that the step reads.
    const changes = kind === "message" ? [] : story.changesAt(position).filter((change) => change !== text);
    const notes = [[answer, fate].filter(Boolean).join(", "), changes.length && `// ${changes.join(", ")}`].filter(Boolean).join(" ");
    if (run.cycle !== undefined && before <= run.cycle && run.cycle < position) rows.push(make("tr", { class: "gap" }, make("td", { colspan: 3 }, "↻ from here on, repeated for ever")));
    const goesOn = i > 0 && mover === story.moverAt(before);
    rows.push(make("tr", { class: goesOn ? null : "turn" }, make("td", { class: "number" }, String(position)),
      make("th", { scope: "row" }, goesOn ? "" : breakable(mover?.title ?? "")),
      make("td", {}, shorten(text, 120) + counters, notes ? make("span", { class: "changes" }, ` ${shorten(notes, 80)}`) : null)));
  }
  const inputs = run.inputs ? Object.entries(run.initial ?? {}).map(([name, value]) => `${name} = ${printValue(value)}`).join(", ") : "";
  const title = `The ${earlier ? "last " : ""}steps that lead there${shown.length < last ? ` (${shown.length} of ${last})` : ""}`;
  return make("div", { class: "excerpt last-steps" }, make("h3", {}, title,
    inputs ? [", with ", make("code", {}, shorten(inputs, 120))] : null), make("table", {}, rows));
}

/** The faults of the goals that are not as wanted. A deadlock is told once, although its threads are stuck too. */
function faultsOf(page: Page): Fault[] {
  const most = 3, faults: Fault[] = [], results: ResultData[] = page.data.results;
  for (const [number, result] of results.entries()) {
    const hasEvidence = page.runsOf(number).length > 0 || page.data.rejections.some((one: RejectionData) => one.result === number);
    if (faults.length === most || result.verdict !== "violated" || result.as_wanted || !hasEvidence) continue;
    const fault = new Fault(number, page), lines = fault.key.split("\n");
    if (!fault.key || !faults.some(({ key }) => lines.every((line) => key.split("\n").includes(line)))) faults.push(fault);
  }
  return faults;
}
