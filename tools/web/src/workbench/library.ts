// The user's models: which one is in the editor, and how they come and go. Nothing but Remove loses a text.

import { decodeText } from './bytes';
import { byId, notify, reasonOf } from './frame';
import { filesOfLink } from './link';
import { firstModel, isFileName, maxBytes, tooLarge, withIncluded, type TextFile } from './models';
import { Shelf, folders, pathOf, type Folder, type Model } from './shelf';

export class Library {
  private readonly shelf = new Shelf();
  private current: Model = this.shelf.last() ?? this.shelf.putBeside({ ...firstModel, folder: 'own' });
  /** Whether the current model has been edited in this tab. */
  private isEdited = false;

  /** `show` puts a text into the editor, and `recheck` hears that the name of the model or a file that it includes has changed. */
  constructor(private readonly show: (text: string) => void, private readonly recheck: () => void) {
    byId<HTMLSelectElement>('models').onchange = ({ target }) => this.select(this.shelf.get((target as HTMLSelectElement).value) ?? this.current);
    addEventListener('storage', () => this.followOtherTab());
    addEventListener('hashchange', () => this.openLink());
    addEventListener('beforeunload', (event) => this.isEdited && this.shelf.unsaved.size && event.preventDefault());
  }

  async start(): Promise<void> {
    if (!(await this.openLink())) this.select(this.current);
  }

  /** The current model, and then the files that it includes. */
  files(): TextFile[] {
    return withIncluded(this.current, this.shelf.all(this.current.folder));
  }

  edited(text: string): void {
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

  /** Shows the first of the files. */
  open(folder: Folder, files: TextFile[], remarks: string[] = []): void {
    const models = files.map(({ name, text }) => ({ folder, name, text: text.replace(/\r\n?/g, '\n') }));
    for (const model of models) {
      const moved = this.shelf.add(model);
      if (moved) remarks.push(`The text that you had as ${model.name} is kept as ${moved.name}.`);
    }
    if (models.length) this.select(models[0]);
    notify(remarks.join(' '));
  }

  async openFiles(chosen: File[]): Promise<void> {
    const files: TextFile[] = [], remarks: string[] = [];
    for (const file of chosen) {
      try {
        if (file.size > maxBytes) throw new Error(tooLarge);
        const text = decodeText(new Uint8Array(await file.arrayBuffer()));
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
    const before = this.current, name = prompt('The new name of this model:', before.name)?.trim();
    if (name === undefined || name === before.name) return;
    if (!isFileName(name)) return notify('The model keeps its name: a name needs 1 to 255 characters, and no slash.');
    if (this.shelf.get(pathOf({ ...before, name }))) return notify(`The model keeps its name: you already have a ${name}.`);
    this.shelf.remove(before);
    this.shelf.put((this.current = { ...before, name }));
    this.shelf.setLast(this.current);
    this.showList();
    this.recheck();
  }

  remove(): void {
    if (this.current.text.trim() && !confirm(`Remove ${this.current.name} from this browser? This cannot be undone.`)) return;
    this.shelf.remove(this.current);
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
      this.open('links', await filesOfLink(hash));
      return true;
    } catch (error) {
      notify(`The link cannot be opened: ${reasonOf(error)}. Your own models are as they were.`);
      return false;
    }
  }

  private select(model: Model): void {
    this.current = model;
    this.isEdited = false;
    this.shelf.setLast(model);
    this.showList();
    this.show(model.text);
  }

  private isChangedElsewhere(): boolean {
    return this.shelf.get(pathOf(this.current))?.text !== this.current.text;
  }

  /** A tab that has only looked at the model follows the other. Where both have written, each keeps its own text. */
  private followOtherTab(): void {
    const theirs = this.shelf.get(pathOf(this.current));
    if (this.isChangedElsewhere()) {
      if (this.isEdited) this.keepApart();
      else if (theirs) this.select(theirs);
    }
    this.showList();
    if (this.files().length > 1) this.recheck();
  }

  private keepApart(): void {
    const { name } = this.current;
    this.current = this.shelf.putBeside(this.current);
    if (this.current.name !== name) notify(`Another tab has changed ${name}. The text of this tab is kept as ${this.current.name}.`);
    this.shelf.setLast(this.current);
    this.showList();
  }

  private showList(): void {
    document.title = `${this.current.name} – Tenon`;
    byId('models').replaceChildren(...Object.entries(folders).flatMap(([folder, label]) => {
      const options = this.shelf.all(folder as Folder).map((model) => new Option(model.name, pathOf(model), false, pathOf(model) === pathOf(this.current)));
      return options.length ? make('optgroup', { label }, options) : [];
    }));
    this.warnOfUnsaved();
  }

  private warnOfUnsaved(): void {
    const names = [...this.shelf.unsaved.keys()].map((path) => path.split('/')[1]).join(', ');
    const warning = names && `This browser cannot keep ${names}, because its storage is full or switched off. Use Save before you close the tab.`;
    if (byId('unsaved').textContent !== warning) byId('unsaved').textContent = warning;
  }
}
