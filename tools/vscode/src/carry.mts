// Copies into dist what `./dev web` has built for the extension, and the licenses of the libraries in it.

import { cpSync, existsSync, readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join, resolve } from 'node:path';
import { buildSync } from 'esbuild';

/** Returns the folders of the packages that the one in `folder` depends on. */
function dependenciesOf(folder: string): string[] {
  const manifest = join(folder, 'package.json');
  const { dependencies = {} } = JSON.parse(readFileSync(manifest, 'utf8')) as { dependencies?: Record<string, string> };
  return Object.keys(dependencies).map((name) => {
    const found = createRequire(manifest).resolve.paths(name)?.map((parent) => join(parent, name)).find(existsSync);
    if (!found) throw new Error(`${folder} needs ${name}, which is not installed`);
    return found;
  });
}

/** Returns the folders of the packages of npm that become part of the extension's script. */
function bundledPackages(): Set<string> {
  const { metafile } = buildSync({ entryPoints: ['src/extension.ts'], bundle: true, platform: 'node', external: ['vscode'], write: false, metafile: true });
  const seen = Object.keys(metafile.inputs).flatMap((input) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(input)?.[0] ?? []);
  const folders = new Set(seen.map((folder) => resolve(folder)));
  // Some, such as minimatch, come as a bundle that already holds their dependencies.
  for (const folder of folders) dependenciesOf(folder).forEach((dependency) => folders.add(dependency));
  return folders;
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
