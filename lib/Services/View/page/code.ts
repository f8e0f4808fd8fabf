// A C-like component as its source, with the statements that it has just done and can do next.

const sourceLines = new WeakMap<object, string[]>();

function sourceWithId(id: number, page: Page): { name: string; lines: string[] } {
  const source = page.data.sources.find((one: { id: number }) => one.id === id);
  if (!source) return { name: "", lines: [] };
  if (!sourceLines.has(source)) sourceLines.set(source, source.text.split(/\r?\n/));
  return { name: source.name.split("/").pop(), lines: sourceLines.get(source)! };
}

/** The columns of a span count bytes. */
function bytesOf(line: string, begin: number, end?: number): string {
  return new TextDecoder().decode(new TextEncoder().encode(line).subarray(begin, end));
}

function nextStatements({ spans, next }: SourceData, state: number, page: Page): string[] {
  return next[state].map((span) => spans[span]).map(([id, line, begin, end]) => bytesOf(sourceWithId(id, page).lines[line - 1] ?? "", begin, end).replace(/;$/, ""));
}

/** A line with some spans marked, and with what never runs dimmed. */
function markedLine([id, line]: SourceLine, text: string, marks: [Span, string][], page: Page): (string | HTMLElement)[] {
  const dimmed = (page.data.never_run as Span[]).filter((span) => span[0] === id && span[1] === line).map((span): [Span, string] => [span, "never-run"]);
  const parts = [];
  let at = 0;
  for (const [[, , begin, end], kind] of [...marks, ...dimmed].sort(([a], [b]) => a[2] - b[2])) {
    if (begin < at) continue;
    const isDimmed = kind === "never-run";
    parts.push(bytesOf(text, at, begin), make(isDimmed ? "span" : "mark", { class: kind, title: isDimmed && "This never runs" }, bytesOf(text, begin, end)));
    at = end;
  }
  return [...parts, at ? bytesOf(text, at) : text];
}

class CodeView {
  readonly element: HTMLElement;

  constructor(private readonly source: SourceData, name: string, private readonly page: Page, private readonly faults: Mark[] = []) {
    this.element = make("div", { class: "code", tabindex: 0, role: "group", "aria-label": `Source of ${name}` });
    new ResizeObserver(() => this.reveal()).observe(this.element);
  }

  /** `state` is null after a failure, which is then that of the transition. */
  show(state: number | null, transition?: number): void {
    const { spans, next, done, definition: [id, first, last] } = this.source;
    const marks = new Map<Span, string>(), taken = transition === undefined ? null : done[transition];
    if (taken !== null) marks.set(spans[taken], state === null ? "failed" : "done");
    for (const span of state === null ? [] : next[state]) marks.set(spans[span], "next");
    // A function from elsewhere is shown by the lines around the statement.
    const isShown = ([file, line]: Span) => excerpts.some(([other, from, to]) => file === other && line >= from && line <= to);
    const excerpts = [[id, first, last]];
    for (const span of marks.keys()) if (!isShown(span)) excerpts.push([span[0], Math.max(1, span[1] - 2), span[1] + 2]);
    this.element.replaceChildren(...excerpts.map(([file, from, to], i) => {
      const { name, lines } = sourceWithId(file, this.page);
      return make("div", {}, i ? make("p", { class: "quiet" }, `in ${name}`) : null, lines.slice(from - 1, to).map((text, offset) =>
        this.line([file, from + offset], text, [...marks].filter(([span]) => span[0] === file && span[1] === from + offset))));
    }));
    this.reveal();
  }

  private line(place: SourceLine, text: string, marks: [Span, string][]): HTMLElement {
    const isHere = marks.some(([, kind]) => kind !== "done");
    const faults = this.faults.filter(({ listing, line }) => listing.id === place[0] && line === place[1]);
    const look = !faults.length ? "" : faults.every(({ related }) => related) ? "related" : "at-fault";
    return make("div", { class: `${isHere ? "here" : ""} ${look}`, title: faults.map((mark) => mark.text).join("\n") || null },
      make("span", { class: "number" }, String(place[1])), make("span", {}, markedLine(place, text, marks, this.page)));
  }

  private reveal(): void {
    const line = this.element.querySelector<HTMLElement>(".here") ?? this.element.querySelector<HTMLElement>("div:has(> * > mark)");
    if (line) scrollWithin(this.element, line);
  }
}
