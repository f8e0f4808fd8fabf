// The models that the browser keeps. Each has its own entry in the storage, so tabs with different models never meet.

import type { TextFile } from './models';

/**
 * A model finds the files that it includes in its own folder. Each link has a folder, so that it cannot change what other
 * models mean. The folder that is just called `links` has those of the releases that kept all links together.
 */
export type Folder = 'own' | 'examples' | `links${string}`;

export interface Model extends TextFile {
  folder: Folder;
}

const prefix = 'tenon/model/', lastKey = 'tenon/last';

export const pathOf = ({ folder, name }: Omit<Model, 'text'>) => `${folder}/${name}`;

/** Returns the path of the model that a key of the storage holds, if it holds one. */
export const pathOfKey = (key: string | null) => (key?.startsWith(prefix) ? key.slice(prefix.length) : undefined);

/** Even a look at a storage throws where the user has forbidden it. */
function attempt<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}

const storedText = (path: string) => attempt(() => localStorage.getItem(prefix + path)) ?? undefined;

export class Shelf {
  /** The models that the storage has refused, by their paths, each with the text that the storage had there instead. */
  private readonly refused = new Map<string, { model: Model; stored?: string }>();

  /** The models that last only as long as the tab. */
  unsaved(): Model[] {
    return [...this.refused.values()].map(({ model }) => model);
  }

  get(path: string): Model | undefined {
    const text = this.refused.get(path)?.model.text ?? storedText(path), [folder, name] = path.split('/');
    return text !== undefined && /^(own$|examples$|links)/.test(folder) ? { folder: folder as Folder, name, text } : undefined;
  }

  all(folder?: Folder): Model[] {
    const stored = (attempt(() => Object.keys(localStorage)) ?? []).flatMap((key) => pathOfKey(key) ?? []);
    return [...new Set([...stored, ...this.refused.keys()])].sort().filter((path) => !folder || path.startsWith(`${folder}/`)).flatMap((path) => this.get(path) ?? []);
  }

  /** The folders of the links, the oldest first. */
  linkFolders(): Folder[] {
    return [...new Set(this.all().map(({ folder }) => folder))].filter((folder) => folder.startsWith('links')).sort();
  }

  /** Returns the folder of a link that has just these files, or else a new one, which no other tab chooses at the same time. */
  folderOfLink(files: TextFile[]): Folder {
    const fits = (models: Model[]) => models.length === files.length &&
      files.every((file) => models.some(({ name, text }) => name === file.name && text === file.text));
    return this.linkFolders().find((folder) => fits(this.all(folder))) ?? `links-${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))[0]}`;
  }

  put(model: Model): void {
    if (!this.store(model)) this.refused.set(pathOf(model), { model, stored: storedText(pathOf(model)) });
  }

  /** Puts a model under the first of `a.fsp`, `a-2.fsp`, … that has no other text. */
  putBeside(model: Model): Model {
    const copy = { ...model, name: this.freeName(model) };
    this.put(copy);
    return copy;
  }

  /**
   * Puts the models of a folder under their own names, by which they include each other. The first of a name wins. Other
   * texts of these names move aside, and their old and new names are returned. If the storage has no room to move one,
   * nothing is replaced, and the result is null.
   */
  add(models: Model[]): [before: string, now: string][] | null {
    const names = models.map(({ name }) => name), moves: [string, string][] = [];
    const firsts = models.filter(({ name }, i) => names.indexOf(name) === i);
    const displaced = firsts.flatMap((model) => [this.get(pathOf(model)) ?? model].filter(({ text }) => text !== model.text));
    for (const model of [...displaced, ...models.filter((one) => !firsts.includes(one))]) {
      const name = this.freeName(model, names);
      if (!this.copy(model, name)) return null;
      moves.push([model.name, name]);
    }
    for (const model of firsts) this.put(model);
    return moves;
  }

  /** Returns false, and changes nothing, if the storage has no room for that. */
  rename(model: Model, name: string): boolean {
    if (!this.copy(model, name)) return false;
    this.remove(model);
    return true;
  }

  remove(model: Model): void {
    this.refused.delete(pathOf(model));
    attempt(() => localStorage.removeItem(prefix + pathOf(model)));
    this.retry();
  }

  /** Offers the refused models to the storage again. One whose name another tab has used meanwhile gets a new name. */
  retry(): void {
    for (const [path, { model, stored }] of [...this.refused]) {
      this.refused.delete(path);
      if ([stored, undefined].includes(storedText(path))) this.put(model);
      else this.putBeside(model);
    }
  }

  /** The model that this tab has shown last, or else any tab. */
  last(): Model | undefined {
    const paths = [attempt(() => sessionStorage.getItem(lastKey)), attempt(() => localStorage.getItem(lastKey))];
    return paths.map((path) => path && this.get(path)).find(Boolean) || this.all()[0];
  }

  setLast(model: Model): void {
    attempt(() => [sessionStorage, localStorage].forEach((storage) => storage.setItem(lastKey, pathOf(model))));
  }

  /** Returns whether the storage has taken the model. */
  private store(model: Model): boolean {
    try {
      localStorage.setItem(prefix + pathOf(model), model.text);
    } catch {
      return false;
    }
    this.refused.delete(pathOf(model));
    return true;
  }

  /** The copy is to take the place of the model. So if that is in the storage, the copy has to get there too, or this fails. */
  private copy(model: Model, name: string): boolean {
    if (storedText(pathOf(model)) !== undefined) return this.store({ ...model, name });
    this.put({ ...model, name });
    return true;
  }

  private freeName({ folder, name: wanted, text }: Model, reserved: string[] = []): string {
    for (let number = 1; ; ++number) {
      const name = number === 1 ? wanted : wanted.replace(/(\.[^.]*)?$/, `-${number}$1`);
      if (!reserved.includes(name) && (this.get(pathOf({ folder, name }))?.text ?? text) === text) return name;
    }
  }
}
