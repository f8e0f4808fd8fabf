// Copies into dist what `./dev web` has built for the extension, and the licenses of the libraries in it.

import { cpSync, existsSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { buildSync } from 'esbuild';

/** Returns the folders of the packages of npm that become part of the extension's script. */
function bundledPackages(): Set<string> {
  const { metafile } = buildSync({ entryPoints: ['src/extension.ts'], bundle: true, platform: 'node', external: ['vscode'], write: false, metafile: true });
  return new Set(Object.keys(metafile.inputs).flatMap((input) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(input)?.[0] ?? []));
}

cpSync('../../LICENSE', 'dist/licenses/LICENSE');
for (const folder of bundledPackages()) {
  const license = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  if (!license) throw new Error(`${folder} has no license`);
  cpSync(`${folder}/${license}`, `dist/licenses/${basename(folder)}.txt`);
}

const built = '../../build/web/bin';
if (existsSync(`${built}/panel.html`)) {
  for (const name of ['tenon-server.js', 'tenon-module.js', 'tenon-module.wasm', 'panel.html']) cpSync(`${built}/${name}`, `dist/${name}`);
  cpSync('../../licenses', 'dist/licenses', { recursive: true });
  cpSync('../../lib/Services/View/vendor/LICENSE', 'dist/licenses/wasm-graphviz.txt');
  cpSync('../../lib/Services/View/vendor/LICENSE.graphviz', 'dist/licenses/graphviz.txt');
} else {
  console.warn('This package needs an installed tenon and has no page, because ./dev web has not been run.');
}
