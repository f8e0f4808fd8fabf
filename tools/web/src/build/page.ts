// The page of `tenon view`, for those who embed it: the workbench and the extension of VS Code.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';

export interface PageAssets {
  /** A plain script that defines the class `Page` of main.js, and starts nothing. */
  script: string;
  style: string;
  /** The text of an element `<script type="text/plain" id="layout-library">`. */
  layout: string;
}

/** Reads the page from the repository at `root`. Its scripts share one scope; only the first and the last have a fixed place. */
export function pageAssets(root: string): PageAssets {
  const folder = join(root, 'lib/View/page');
  const rank = (name: string) => (['dom.js', 'style.css'].includes(name) ? -1 : name === 'main.js' ? 1 : 0);
  const names = readdirSync(folder).sort().sort((a, b) => rank(a) - rank(b));
  const read = (name: string) => {
    const text = readFileSync(join(folder, name), 'utf8');
    return name.endsWith('.ts') ? transformSync(text, { loader: 'ts' }).code : text;
  };
  const all = (pattern: RegExp) => names.filter((name) => pattern.test(name)).map(read).join('\n');
  return { script: all(/\.[jt]s$/), style: all(/\.css$/), layout: readFileSync(join(root, 'lib/View/vendor/graphviz.js'), 'utf8') };
}
