// The state of a run as tables. They mark what a step has changed, and at the end the values that decide the goal.

/** Cells that are alike for several threads, or for all indices of some arrays. A plain list has one key, which is empty. */
interface CellGrid {
  corner: string;
  keys: string[];
  /** Each name has a cell for each key. */
  lines: Map<string, CellData[]>;
}

function valueOfCell({ values }: CellData, position: number): string | string[] {
  return (values.findLast(([since]) => since <= position) ?? values[0])[1];
}

/** Whether it ever holds more than fits beside other cells. */
function isWideCell({ values }: CellData): boolean {
  return values.some(([, value]) => String(value).length > 16);
}

/** Shared arrays of one size make a grid, and so do threads that have the same variables. What decides comes first. */
function gridsOf(cells: CellData[], lanes: Lane[]): CellGrid[] {
  const grids = new Map<string, CellGrid>(), nameOf = ({ root, path }: CellData) => root + path;
  const kindOfCell = ({ root, variable, lane }: CellData) => (lanes[lane].role === "shared" ? variable : root);
  const wide = new Set(cells.filter(isWideCell).map(kindOfCell));
  const shapes = lanes.map(({ index }) => String(cells.filter(({ lane }) => lane === index).map(nameOf)));
  const add = (id: string, corner: string, key: string, name: string, cell: CellData) => {
    const { keys, lines } = grids.get(id) ?? grids.set(id, { corner, keys: [], lines: new Map() }).get(id)!;
    if (!keys.includes(key)) keys.push(key);
    while (lines.get(name)?.[keys.indexOf(key)]) name = `another ${name}`;
    (lines.get(name) ?? lines.set(name, []).get(name)!)[keys.indexOf(key)] = cell;
  };
  for (const cell of cells) {
    const { role, title } = lanes[cell.lane], isWide = wide.has(kindOfCell(cell));
    if (role !== "shared" && !isWide) add(`threads ${shapes[cell.lane]}`, "", title, nameOf(cell), cell);
    else if (role !== "shared") add("own", "", "", `${title}.${nameOf(cell)}`, cell);
    else if (cell.size && !isWide) add(`arrays ${cell.size}`, "i", String(cell.index), `${cell.root}[i]${cell.path.slice(`[${cell.index}]`.length)}`, cell);
    else add("shared", "", "", nameOf(cell), cell);
  }
  const decides = ({ lines }: CellGrid) => Number([...lines.values()].flat().some((cell) => cell.decides));
  return [...grids.values()].sort((a, b) => decides(b) - decides(a));
}

class StateTables {
  readonly element: HTMLDetailsElement;
  private readonly heading: HTMLElement = make("summary");
  private readonly tables: HTMLElement = make("div", { tabindex: 0, role: "group", "aria-label": "Values of the variables" });
  private grids: CellGrid[] = [];

  /** Components that share nothing have all their values on their cards, so the tables begin closed unless a value decides. */
  constructor(private readonly cells: CellData[], private readonly story: Story) {
    const open = !story.run.leaves?.length && cells.some(({ lane, decides }) => decides || story.lanes[lane].role === "shared");
    this.element = make("details", { class: "state-tables", open }, this.heading, this.tables);
  }

  /** The reader has hidden or shown variables. */
  arrange(): void {
    this.grids = gridsOf(this.cells.filter(({ variable }) => this.story.showsVariable(variable)), this.story.lanes);
  }

  update(position: number): void {
    const { tables, story } = this;
    tables.replaceChildren(...this.grids.map((grid) => this.table(grid, position)));
    const decisive = tables.querySelector<HTMLElement>(".decides"), changed = tables.querySelector<HTMLElement>(".changed"), first = decisive ?? changed;
    this.element.classList.toggle("good", story.result.kind === "reachability");
    this.heading.replaceChildren();
    appendAll(this.heading, [position ? `After step ${position}` : "At the beginning", changed && make("span", { class: "changed" }, "changed"),
      decisive && make("span", { class: "decides" }, "decides the goal")]);
    if (first && this.element.open) scrollWithin(tables, first);
  }

  /** The keys stand above the columns or in front of the rows, whichever is narrower. */
  private table({ corner, keys, lines }: CellGrid, position: number): HTMLElement {
    const names = [...lines.keys()], widthOf = (above: string[], before: string[]) =>
      above.reduce((sum, { length }) => sum + Math.max(length, 5) + 1, Math.max(...before.map(({ length }) => length)));
    const isTurned = keys.length > 1 && widthOf(names, keys) < widthOf(keys, names), [rows, columns] = isTurned ? [keys, names] : [names, keys];
    return make("table", {}, keys[0] !== "" && make("tr", {}, make("th", {}, corner), columns.map((text) => make("th", { scope: "col" }, text))),
      rows.map((text, row) => make("tr", {}, make("th", { scope: "row" }, text),
        columns.map((_, column) => this.cell(lines.get(names[isTurned ? column : row])![isTurned ? row : column], position)))));
  }

  private cell(cell: CellData | undefined, position: number): HTMLElement {
    if (!cell) return make("td");
    const now = valueOfCell(cell, position), before = valueOfCell(cell, position - 1), isChanged = String(now) !== String(before);
    const decides = cell.decides && position === this.story.last;
    return make("td", { class: `${isChanged ? "changed" : ""} ${decides ? "decides" : ""}`, title: `${cell.root}${cell.path}${decides ? " decides the goal" : ""}` },
      Array.isArray(now) ? this.members(cell, before as string[], now, decides ? cell.deciding_members : undefined)
        : [isChanged && make("span", { class: "quiet" }, `${before} → `), now]);
  }

  /** Those that have just gone are struck out. Long ones have a line each. */
  private members({ ordered }: CellData, before: string[], now: string[], deciding?: string[]): (string | HTMLElement)[] {
    const gone = [...before], kept = now.map((text) => make(gone.includes(text) && gone.splice(gone.lastIndexOf(text), 1) ? "span" : "ins", {}, text));
    const all = [...gone.map((text) => make("del", {}, text)), ...kept], [opening, closing] = ordered ? "[]" : "{}";
    if ([...gone, ...now].some(({ length }) => length > 12))
      return all.map((member) => make("div", { class: !deciding || deciding.includes(member.textContent ?? "") ? "" : "unread" }, member));
    return [opening, ...all.flatMap((member, i) => (i ? [", ", member] : [member])), closing];
  }
}
