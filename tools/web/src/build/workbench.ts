// usage: npm run build -- MODULE-FOLDER OUTPUT: puts the workbench, with all that it needs, into one HTML file.

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { buildSync, transformSync } from 'esbuild';
import type { Assets } from '../workbench/assets.ts';
import { withIncluded } from '../workbench/models.ts';
import { pageAssets } from './page.ts';

const root = resolve('../..'); // npm runs its scripts in the folder of the package.
const read = (path: string) => readFileSync(resolve(root, path), 'utf8');
const filesIn = (folder: string) => readdirSync(join(root, folder), { withFileTypes: true }).filter((entry) => entry.isFile())
  .map(({ name }) => ({ name, text: read(join(folder, name)) }));

/** Returns a script, and the packages of npm that have become part of it. */
function bundle(entry: string): { code: string; packages: string[] } {
  const { outputFiles, metafile } = buildSync({ entryPoints: [entry], bundle: true, minify: true, format: 'iife', target: 'es2022', write: false, metafile: true });
  return { code: outputFiles[0].text, packages: Object.keys(metafile.inputs).flatMap((input) => /^node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(input)?.[1] ?? []) };
}

function examples(): Assets['examples'] {
  const files = ['examples', 'examples/papers'].flatMap(filesIn);
  return files.filter(({ name }) => name.endsWith('.fsp')).map((file) => withIncluded(file, files));
}

function licenses(packages: string[]): Assets['licenses'] {
  const notCarried = ['z3.txt', 'gcc-runtime.txt', 're2.txt'];
  return [{ name: 'Tenon', text: read('LICENSE') },
    ...filesIn('licenses').filter(({ name }) => !notCarried.includes(name)),
    { name: 'graphviz.txt', text: read('lib/Services/View/vendor/LICENSE.graphviz') },
    { name: 'wasm-graphviz.txt', text: read('lib/Services/View/vendor/LICENSE') },
    ...[...new Set(packages)].sort().map((name) => ({ name, text: read(`tools/web/node_modules/${name}/LICENSE`) }))];
}

function workbench(moduleFolder: string): string {
  const page = pageAssets(root), main = bundle('src/workbench/main.ts'), worker = bundle('src/server/browserWorker.ts');
  const assets: Assets = {
    workerScript: `${read(join(moduleFolder, 'tenon-module.js'))}\n${worker.code}`,
    examples: examples(),
    syntax: filesIn('tools/web/syntax'),
    licenses: licenses([...main.packages, ...worker.packages]),
  };
  const script = `${transformSync(page.script, { minifyWhitespace: true }).code}\n${main.code}`;
  if (/<\/script|<!--/i.test(script)) throw new Error('the script holds text that would end its element');
  const parts: Record<string, string> = {
    script,
    hash: createHash('sha256').update(script).digest('base64'),
    style: page.style + read('tools/web/src/workbench/workbench.css'),
    layout: page.layout,
    assets: JSON.stringify(assets).replaceAll('<', '\\u003c'),
    module: gzipSync(readFileSync(join(moduleFolder, 'tenon-module.wasm')), { level: 9 }).toString('base64'),
  };
  return read('tools/web/src/workbench/workbench.html').replace(/\{\{(\w+)\}\}/g, (_, name: string) => parts[name]);
}

const [moduleFolder, output] = process.argv.slice(2).map((path) => resolve(process.env.INIT_CWD ?? '.', path));
if (!output) {
  console.error('usage: npm run build -- MODULE-FOLDER OUTPUT');
  process.exit(2);
}
const html = workbench(moduleFolder);
mkdirSync(dirname(output), { recursive: true });
writeFileSync(output, html);
