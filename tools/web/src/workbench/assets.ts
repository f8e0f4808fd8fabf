// What the build has put into the HTML file beside the script.

import { fromBase64, inflate } from './bytes.ts';
import type { TextFile } from './models.ts';

export interface Assets {
  workerScript: string;
  /** Each example comes first in its list, before the files that it includes. */
  examples: TextFile[][];
  /** Small models that show the language. The first line of each is its title. */
  syntax: TextFile[];
  licenses: TextFile[];
}

const textOf = (id: string) => document.getElementById(id)?.textContent ?? '';

export const assets: Assets = JSON.parse(textOf('assets'));

export async function unpackModule(): Promise<Uint8Array> {
  return inflate(fromBase64(textOf('module')));
}
