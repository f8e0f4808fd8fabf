// usage: npm run build:extension -- MODULE-FOLDER: adds to the module the other files that the extension of VS Code carries.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { pageAssets } from './page.ts';

const folder = resolve(process.env.INIT_CWD ?? '.', process.argv[2]);
// The server runs on the Node.js of VS Code, so its target is that of tools/vscode/package.json.
buildSync({ entryPoints: ['src/server/node.ts'], bundle: true, platform: 'node', target: 'node20.9', outfile: join(folder, 'tenon-server.js') });

const page = pageAssets(resolve('../..')); // npm runs its scripts in the folder of the package.
const [panel] = buildSync({ entryPoints: ['src/extension/webview.ts'], bundle: true, target: 'es2022', write: false }).outputFiles;
const script = `${page.script}\n${panel.text}`, hash = createHash('sha256').update(script).digest('base64');
writeFileSync(join(folder, 'panel.html'), `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'sha256-${hash}' 'wasm-unsafe-eval' blob:; worker-src blob:; style-src 'unsafe-inline'; img-src data: blob:">
<title>Tenon</title>
<style>
${page.style}
${readFileSync('src/extension/panel.css', 'utf8')}
</style>
</head>
<body>
<script type="text/plain" id="layout-library">${page.layout}</script>
<script>${script}</script>
</body>
</html>
`);
