// The menu with which the reader hides lanes and variables of a run.

/** The choices go by names and belong to the page, so they hold for all of its runs, and after an edit. */
class RunFilter {
  readonly element: HTMLDetailsElement;
  private readonly summary: HTMLElement = make("summary", { class: "button", title: "Hide or show lanes and variables (v)" });
  private readonly lanes: Lane[];
  private readonly variables: string[];

  /** `usual` are the lanes that are shown unless the reader says otherwise. */
  constructor(private readonly story: Story, private readonly usual: Lane[], onChange: () => void) {
    const { page, lanes, moments } = story;
    this.lanes = lanes.filter(({ component }) => !component.lane?.links_threads);
    const names = story.run.components ? lanes.flatMap(({ role, component }) => (role !== "buffer" && component.lane?.variables) || []) : [...moments[story.last].values.keys()];
    this.variables = [...new Set(names.map((name) => story.ownName(name)))];
    const choice = (text: string, checked: boolean, set: (isShown: boolean) => void) => make("label", {},
      make("input", { type: "checkbox", checked, value: text, change: ({ target }: Event) => (set((target as HTMLInputElement).checked), this.recount(), onChange()) }), text);
    const group = (title: string, choices: HTMLElement[]) => choices.length > 0 && make("fieldset", {}, make("legend", {}, title), choices);
    this.element = make("details", { class: "filter", keydown: (event: KeyboardEvent) => event.key === "Escape" && this.element.open && this.toggle() },
      this.summary, make("div", {},
        group("Lanes", this.lanes.map((lane) => choice(lane.title, this.shows(lane), (isShown) => page.shownLanes.set(this.keyOf(lane), isShown)))),
        group("Variables", this.variables.map((name) => choice(name, !page.hiddenVariables.has(name), (isShown) => page.hiddenVariables[isShown ? "delete" : "add"](name))))));
    this.recount();
  }

  /** Several lanes can have one name. */
  private keyOf({ name, index }: Lane): string {
    return `${this.story.lanes.slice(0, index).filter((other) => other.name === name).length} ${name}`;
  }

  shows(lane: Lane): boolean {
    return this.story.page.shownLanes.get(this.keyOf(lane)) ?? this.usual.includes(lane);
  }

  toggle(): void {
    this.element.open = !this.element.open;
    this.summary.focus();
  }

  private recount(): void {
    const { lanes, story: { page } } = this;
    const hidden = lanes.filter((lane) => !this.shows(lane)).length + this.variables.filter((name) => page.hiddenVariables.has(name)).length;
    this.summary.textContent = hidden ? `${hidden} hidden …` : "Hide …";
  }
}
