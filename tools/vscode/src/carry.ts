// Copies into dist what `./dev web` has built for the extension, and the licenses of the libraries in it.

import { cpSync, existsSync } from 'node:fs';

const built = '../../build/web/bin';
if (existsSync(`${built}/panel.html`)) {
  for (const name of ['tenon-server.js', 'tenon-module.js', 'tenon-module.wasm', 'panel.html']) cpSync(`${built}/${name}`, `dist/${name}`);
  cpSync('../../licenses', 'dist/licenses', { recursive: true });
  cpSync('../../lib/Services/View/vendor/LICENSE', 'dist/licenses/wasm-graphviz.txt');
  cpSync('../../lib/Services/View/vendor/LICENSE.graphviz', 'dist/licenses/graphviz.txt');
} else {
  console.warn('This package needs an installed tenon and has no page, because ./dev web has not been run.');
}
