// The page of `tenon view`, for those who embed it: the workbench and the extension of VS Code.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';

export interface PageAssets {
  /** A plain script that defines the class `EmbeddedPage` of src/page/embedded.ts, and starts nothing. */
  script: string;
  style: string;
  /** The text of an element `<script type="text/plain" id="layout-library">`. */
  layout: string;
}

/** The scripts share one scope, so a class has to come before those that extend it. */
function rank({ name, text }: { name: string; text: string }): number {
  return ['dom.js', 'style.css'].includes(name) ? 0 : /^class \w+ extends/m.test(text) ? 2 : 1;
}

/** Reads the page from the repository at `root`. */
export function pageAssets(root: string): PageAssets {
  const filesOf = (folder: string) => readdirSync(join(root, folder)).sort()
    .map((name) => ({ name, text: readFileSync(join(root, folder, name), 'utf8') })).sort((a, b) => rank(a) - rank(b));
  const files = ['lib/Services/View/page', 'tools/web/src/page'].flatMap(filesOf);
  const all = (pattern: RegExp) => files.filter(({ name }) => pattern.test(name))
    .map(({ name, text }) => (name.endsWith('.ts') ? transformSync(text, { loader: 'ts' }).code : text)).join('\n');
  return { script: all(/\.[jt]s$/), style: all(/\.css$/), layout: readFileSync(join(root, 'lib/Services/View/vendor/graphviz.js'), 'utf8') };
}
