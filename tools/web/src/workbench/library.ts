// The user's models: which one is in the editor, and how they come and go. Nothing but Remove loses a text.

import { readText } from './bytes';
import { byId, notify, reasonOf } from './frame';
import { filesOfLink } from './link';
import { firstModel, isFileName, maxBytes, tooLarge, withIncluded, type TextFile } from './models';
import { Shelf, pathOf, pathOfKey, type Folder, type Model } from './shelf';

const noRoom = 'the storage of this browser is full. Save and remove some models first';

export class Library {
  private readonly shelf = new Shelf();
  private current: Model = this.shelf.last() ?? this.shelf.putBeside({ ...firstModel, folder: 'own' });
  /** Whether the current model has been edited in this tab. */
  private isEdited = false;
  /** The files that the verdicts are for. */
  private checked: TextFile[] = [];
  /** The path of the model that another tab has created last. To rename a model, a tab creates one and removes the other. */
  private createdElsewhere?: string;
  /** The model that this tab has removed last. */
  private removed?: Model;

  /** `show` puts a text into the editor, and `recheck` hears that the name of the model or a file that it includes has changed. */
  constructor(private readonly show: (text: string) => void, private readonly recheck: () => void) {
    byId<HTMLSelectElement>('models').onchange = ({ target }) => this.select(this.shelf.get((target as HTMLSelectElement).value) ?? this.current);
    addEventListener('storage', (event) => this.hearOtherTab(event));
    addEventListener('pageshow', ({ persisted }) => persisted && this.followOtherTabs()); // The page has heard nothing while it was away.
    addEventListener('hashchange', () => this.openLink());
    addEventListener('beforeunload', (event) => {
      if (this.shelf.unsaved().some(({ text }) => text.trim() && text !== firstModel.text)) event.preventDefault();
    });
  }

  async start(): Promise<void> {
    if (!(await this.openLink())) this.select(this.current);
  }

  /** The current model, and then the files that it includes. */
  files(): TextFile[] {
    return withIncluded(this.current, this.shelf.all(this.current.folder));
  }

  /** Returns `files()`, and remembers them, to tell when another tab changes one. */
  filesToCheck(): TextFile[] {
    return (this.checked = this.files());
  }

  edited(text: string): void {
    this.shelf.retry();
    const isChangedElsewhere = this.isChangedElsewhere();
    this.current = { ...this.current, text };
    this.isEdited = true;
    if (isChangedElsewhere) this.keepApart();
    else this.shelf.put(this.current);
    this.shelf.setLast(this.current);
    this.warnOfUnsaved();
  }

  create(): void {
    this.select(this.shelf.putBeside({ folder: 'own', name: 'model.fsp', text: '' }));
  }

  /** Shows the first of the files. Those of a link get a folder of their own. */
  open(source: 'own' | 'examples' | 'link', opened: TextFile[], remarks: string[] = []): void {
    const files = opened.map(({ name, text }) => ({ name, text: text.replace(/\r\n?/g, '\n') }));
    const folder = source === 'link' ? this.shelf.folderOfLink(files) : source, models = files.map((file) => ({ ...file, folder }));
    const moves = this.shelf.add(models);
    if (moves && models.length) this.select(models[0]);
    else this.showList();
    const outcome = moves?.map(([before, now]) => `The text that you had as ${before} is kept as ${now}.`) ??
      [`Nothing was opened, because you have another text of the same name, and ${noRoom}.`];
    notify([...remarks, ...outcome].join(' '));
  }

  async openFiles(chosen: File[]): Promise<void> {
    const files: TextFile[] = [], remarks: string[] = [];
    for (const file of chosen) {
      try {
        if (file.size > maxBytes) throw new Error(tooLarge);
        const text = await readText(file);
        if (text === null) throw new Error('it is not a text file');
        files.push({ name: file.name, text });
      } catch (error) {
        remarks.push(sentence(`cannot open ${file.name}: ${reasonOf(error)}`));
      }
    }
    // The model is the file that includes most of the others.
    const reach = new Map(files.map((file) => [file, withIncluded(file, files).length]));
    this.open('own', files.sort((a, b) => reach.get(b)! - reach.get(a)!), remarks);
  }

  save(): void {
    const href = URL.createObjectURL(new Blob([this.current.text], { type: 'application/octet-stream' }));
    make('a', { href, download: this.current.name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }

  rename(): void {
    const name = prompt('The new name of this model:', this.current.name)?.trim();
    this.followOtherTabs();
    if (name === undefined || name === this.current.name) return;
    if (!isFileName(name)) return notify('The model keeps its name: a name needs 1 to 255 characters, and no slash.');
    if (this.shelf.get(pathOf({ ...this.current, name }))) return notify(`The model keeps its name: you already have a ${name}.`);
    if (!this.shelf.rename(this.current, name)) return notify(`The model keeps its name: ${noRoom}.`);
    this.goOnAs({ ...this.current, name });
    this.recheck();
  }

  remove(): void {
    if (this.current.text.trim() && !confirm(`Remove ${this.current.name} from this browser? This cannot be undone.`)) return;
    if (this.isChangedElsewhere()) return this.followOtherTabs(); // The question was about another text.
    this.shelf.remove((this.removed = this.current));
    const [next] = this.shelf.all();
    if (next) this.select(next);
    else this.create();
  }

  /** Returns whether the address had a model. The fragment is dropped, so that a reload shows the text as it is by then. */
  private async openLink(): Promise<boolean> {
    const { hash } = location;
    if (!hash) return false;
    history.replaceState(null, '', location.href.split('#')[0]);
    try {
      this.open('link', await filesOfLink(hash));
      return true;
    } catch (error) {
      notify(`The link cannot be opened: ${reasonOf(error)}. Your own models are as they were.`);
      return false;
    }
  }

  private select(model: Model): void {
    this.isEdited = false;
    this.goOnAs(model);
    this.show(model.text);
  }

  /** Makes a model the current one, and leaves the editor as it is. */
  private goOnAs(model: Model): void {
    this.current = model;
    this.shelf.setLast(model);
    this.showList();
  }

  private isChangedElsewhere(): boolean {
    return this.shelf.get(pathOf(this.current))?.text !== this.current.text;
  }

  private hearOtherTab({ key, oldValue, newValue }: StorageEvent): void {
    const path = pathOfKey(key), { removed } = this;
    if (path && oldValue === null) this.createdElsewhere = path;
    if (removed && path === pathOf(removed) && oldValue === null && newValue === removed.text) notify(`${removed.name} is kept, because another tab has it open.`);
    this.followOtherTabs();
  }

  /** A tab that has only looked at the model follows the other's edits. Where both have written, each keeps its own text. */
  private followOtherTabs(): void {
    this.shelf.retry();
    const { current } = this, theirs = this.shelf.get(pathOf(current)), created = this.shelf.get(this.createdElsewhere ?? '');
    if (!theirs && created?.folder === current.folder && created.text === current.text) {
      notify(`Another tab has renamed ${current.name} to ${created.name}.`);
      this.goOnAs(created);
    } else if (this.isChangedElsewhere()) {
      if (theirs && !this.isEdited) this.select(theirs);
      else this.keepApart();
    }
    this.showList();
    if (JSON.stringify(this.files()) !== JSON.stringify(this.checked)) this.recheck();
  }

  /** Stores the text of this tab, after another tab has changed or removed the model. */
  private keepApart(): void {
    const { name } = this.current, isRemoved = !this.shelf.get(pathOf(this.current));
    this.goOnAs(this.shelf.putBeside(this.current));
    if (isRemoved) notify(`Another tab has removed ${name}. It is kept, because this tab has it open.`);
    else if (this.current.name !== name) notify(`Another tab has changed ${name}. The text of this tab is kept as ${this.current.name}.`);
  }

  private showList(): void {
    document.title = `${this.current.name} – Tenon`;
    const links = this.shelf.linkFolders().map((folder, i): [Folder, string] => [folder, `From link ${i + 1}`]);
    const groups: [Folder, string][] = [['own', 'Your models'], ['examples', 'From the examples'], ...links], models = this.shelf.all();
    byId('models').replaceChildren(...groups.flatMap(([folder, label]) => {
      const options = models.filter((model) => model.folder === folder).map((model) => new Option(model.name, pathOf(model), false, pathOf(model) === pathOf(this.current)));
      return options.length ? make('optgroup', { label }, options) : [];
    }));
    this.warnOfUnsaved();
  }

  private warnOfUnsaved(): void {
    const names = this.shelf.unsaved().map(({ name }) => name).join(', ');
    const warning = names && `This browser cannot keep ${names}, because its storage is full or switched off. Use Save before you close the tab.`;
    if (byId('unsaved').textContent !== warning) byId('unsaved').textContent = warning;
  }
}
