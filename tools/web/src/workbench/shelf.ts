// The models that the browser keeps. Each has its own entry in the storage, so tabs with different models never meet.

import type { TextFile } from './models';

/** A model finds the files that it includes in its own folder. So a link cannot change what the user's models mean. */
export const folders = { own: 'Your models', examples: 'From the examples', links: 'From links' };
export type Folder = keyof typeof folders;

export interface Model extends TextFile {
  folder: Folder;
}

const prefix = 'tenon/model/', lastKey = 'tenon/last';

export const pathOf = ({ folder, name }: Omit<Model, 'text'>) => `${folder}/${name}`;

/** Even a look at a storage throws where the user has forbidden it. */
function attempt<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}

export class Shelf {
  /** The texts, by their paths, that the storage has refused. They last as long as the tab. */
  readonly unsaved = new Map<string, string>();

  get(path: string): Model | undefined {
    const text = this.unsaved.get(path) ?? attempt(() => localStorage.getItem(prefix + path));
    const [folder, name] = path.split('/');
    return typeof text === 'string' && folder in folders ? { folder: folder as Folder, name, text } : undefined;
  }

  all(folder?: Folder): Model[] {
    const stored = (attempt(() => Object.keys(localStorage)) ?? []).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
    return [...new Set([...stored, ...this.unsaved.keys()])].sort().filter((path) => !folder || path.startsWith(`${folder}/`)).flatMap((path) => this.get(path) ?? []);
  }

  put(model: Model): void {
    try {
      localStorage.setItem(prefix + pathOf(model), model.text);
      this.unsaved.delete(pathOf(model));
    } catch {
      this.unsaved.set(pathOf(model), model.text);
    }
  }

  remove(model: Model): void {
    this.unsaved.delete(pathOf(model));
    attempt(() => localStorage.removeItem(prefix + pathOf(model)));
  }

  /** Puts a model under the first of `a.fsp`, `a-2.fsp`, … that has no other text. */
  putBeside(model: Model): Model {
    for (let number = 1; ; ++number) {
      const copy = { ...model, name: number === 1 ? model.name : model.name.replace(/(\.[^.]*)?$/, `-${number}$1`) };
      if ((this.get(pathOf(copy))?.text ?? copy.text) !== copy.text) continue;
      this.put(copy);
      return copy;
    }
  }

  /** Puts a model under its own name, by which others include it. Another text of that name moves aside, and is returned. */
  add(model: Model): Model | undefined {
    const before = this.get(pathOf(model));
    if (!before || before.text === model.text) return void this.put(model);
    // It has the name for a moment, so that the other text gets a new one.
    this.unsaved.set(pathOf(model), model.text);
    const moved = this.putBeside(before);
    if (!this.unsaved.has(pathOf(moved))) this.put(model); // A full storage keeps the text that it has.
    return moved;
  }

  /** The model that this tab has shown last, or else any tab. */
  last(): Model | undefined {
    const paths = [attempt(() => sessionStorage.getItem(lastKey)), attempt(() => localStorage.getItem(lastKey))];
    return paths.map((path) => path && this.get(path)).find(Boolean) || this.all()[0];
  }

  setLast(model: Model): void {
    attempt(() => [sessionStorage, localStorage].forEach((storage) => storage.setItem(lastKey, pathOf(model))));
  }
}
