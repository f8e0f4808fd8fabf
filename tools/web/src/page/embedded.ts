// The page of `tenon view` beside an editor: it has tabs in place of the contents, and its data follows the text.

interface PageEntry {
  href: string;
  text: string;
}

/** What the page asks of the editor beside it. Lines count from 1, and are those of the model itself. */
interface PageEditor {
  /** Makes the buttons that stand beside the result with this number. */
  offers?(result: number): HTMLElement[];
  /** Marks where the step that is shown is written. With `reveals`, the reader has gone there, so the editor may scroll. */
  markLines(lines: number[], reveals: boolean): void;
  /** Puts the cursor there. */
  openLine(line: number): void;
}

/**
 * A document can hold one such page. It needs the style and the layout library of src/build/page.ts. It never touches the
 * address of the browser, and takes keys only while the focus is in it or nowhere.
 */
class EmbeddedPage extends Page {
  private readonly tabs = make('nav', { class: 'tabs', 'aria-label': 'Contents' });
  private readonly entries = make('nav', { class: 'entries', 'aria-label': 'Contents of this tab' });
  private readonly main = make('main', { id: 'main', tabindex: -1 });
  private isRenewing = false;

  constructor(element: HTMLElement, private readonly editor: PageEditor) {
    super({ diagnostics: [] });
    element.classList.add('embedded');
    element.append(this.tabs, this.entries, this.main, make('dialog', { id: 'help', 'aria-labelledby': 'help-title' }),
      make('div', { id: 'announcer', class: 'visually-hidden', 'aria-live': 'polite' }));
    element.addEventListener('click', (event) => {
      const hash = (event.target as Element).closest('a[href^="#"]')?.getAttribute('href');
      if (!hash) return;
      event.preventDefault();
      event.stopPropagation(); // VS Code follows the links of a webview by itself.
      this.go(hash);
    });
    document.addEventListener('keydown', (event) => {
      const isForPage = event.target === document.body || element.contains(event.target as Node);
      if (isForPage && element.offsetParent) this.key(event);
    });
  }

  /** Shows what `tenon view --format=json` has written. The reader stays at what has the same name as before. */
  show(data: object): void {
    const [kind, number, ...rest] = this.hash.split('/'), listed = { '#branch': '#run', '#sample': '#hand' }[kind] ?? kind;
    const all = () => this.allGroups().flatMap(([, entries]) => entries).filter(({ href }) => href.startsWith(`${listed}/`));
    const name = all().find(({ href }) => href === `${listed}/${number}`)?.text;
    const step = kind === '#run' && this.active instanceof RunView ? this.active.at : 0;
    const { scrollTop } = this.main, before = this.hash;
    const trail = this.active instanceof HandView ? this.active.trail() : null;
    this.load(data);
    let now = all().find(({ text }) => text === name)?.href.split('/')[1];
    if (kind === '#automaton') {
      const [own, isMinimal] = decodeURIComponent(rest[0]).split(/(, minimized)$/);
      now = [...this.data.systems, ...this.data.definitions].find((one) => one.name === own)?.automaton;
      if (isMinimal && now !== undefined) now = this.data.automata[now].minimal;
    }
    this.hash = now === undefined ? '#overview' : [kind, now, ...rest].join('/');
    // A run by hand outlives the counterexample that it began with.
    const stepped = this.data.systems.findIndex((system: SystemData) => system.name === trail?.system && canStep(system));
    if (now === undefined && stepped >= 0) this.hash = `#hand/${stepped}`;
    const hadFocus = this.main.parentElement?.contains(document.activeElement);
    this.isRenewing = true;
    this.navigate(true);
    if (step && this.active instanceof RunView) this.active.goTo(step);
    if (trail && this.active instanceof HandView) this.active.resume(trail);
    this.isRenewing = false;
    this.main.scrollTop = this.hash === before ? scrollTop : 0;
    if (hadFocus) this.main.focus({ preventScroll: true });
  }

  override go(hash: string): void {
    this.hash = hash;
    this.navigate();
  }

  override offersFor(number: number): HTMLElement[] {
    return this.editor.offers?.(number) ?? [];
  }

  override markLines(lines: SourceLine[]): void {
    this.editor.markLines(lines.filter(([id]) => this.isMain(id)).map(([, line]) => line), !this.isRenewing);
  }

  override openLine(place: SourceLine): void {
    if (this.isMain(place[0])) this.editor.openLine(place[1]);
    else super.openLine(place);
  }

  /** Forgets where the reader was and what was hidden, for another model. */
  forget(): void {
    this.hash = '#overview';
    this.active = null;
    this.shownLanes.clear();
    this.hiddenVariables.clear();
  }

  /** The editor marks the lines at fault, and the verdicts have to stay in sight beside it. */
  override leadingFaults(): HTMLElement[] {
    return [];
  }

  /** The editor shows the warnings, at their places. */
  override warnings(): null {
    return null;
  }

  private allGroups(): [string, PageEntry[]][] {
    return this.groups() as [string, PageEntry[]][];
  }

  override markContents(): void {
    // The overview lists the verdicts, and the editor has the source.
    const groups = this.allGroups().filter(([title, entries]) => entries.length && !['Verdicts', 'Files'].includes(title));
    const [kind, number] = this.hash.split('/'), here = `${kind}/${number}`;
    const related = { '#branch': '#hand', '#sample': '#hand', '#automaton': '#definition' }[kind] ?? kind;
    const current = groups.find(([, entries]) => entries.some(({ href }) => href === here)) ??
      groups.find(([, entries]) => entries[0].href.startsWith(`${related}/`)) ?? groups[0];
    const link = (href: string, text: string, isCurrent: boolean) => make('a', { href, 'aria-current': isCurrent && 'page' }, shorten(text, 70));
    this.tabs.replaceChildren(...groups.map((group) => link(group[1][0].href, group[0] || 'Overview', group === current)),
      make('button', { type: 'button', 'aria-haspopup': 'dialog', click: () => this.help() }, 'Keys ', make('kbd', {}, '?')));
    this.entries.replaceChildren(...(current[1].length > 1 ? current[1].map(({ href, text }) => link(href, text, href === here)) : []));
    const result = kind === '#run' ? this.data.runs[number]?.result : kind === '#result' ? Number(number) : undefined;
    if (result !== undefined) this.main.querySelector('h2')?.append(...this.offersFor(result));
  }
}
