// Packs the built site into dist/kubarium.html. docs/design/single-file.md describes the file.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { CONTENTS_ID, SINGLE_FILE } from '../../src/lib/carried-contents.ts';
import { FRAME_SCRIPT_HASH } from '../../src/ui/browser/page-frame/script-hash.ts';
import { root } from '../setup.mjs';

/** The archive is split into this many elements, so that the loader can show progress while the file downloads. */
const PARTS = 32;

export function singleFile() {
  return {
    name: 'kubarium-single-file',
    apply: 'build',
    async writeBundle({ dir }, bundle) {
      rejectCycles(bundle);
      const main = Object.values(bundle).find(({ isEntry, name }) => isEntry && name === 'main');
      const head = headOf(dir, await buildLoader());
      const archive = archiveOf(filesIn(dir), { entry: basename(main.fileName), head });
      const size = Math.ceil(archive.length / PARTS);
      const parts = Array.from({ length: PARTS }, (_, i) => archive.toString('base64', i * size, (i + 1) * size));
      const body = parts.map((part) => `<script type="text/plain" class="archive">${part}</script>`).join('');
      writeFileSync(join(dir, SINGLE_FILE), head + body);
    },
  };
}

function rejectCycles(bundle) {
  const checked = new Set();
  const check = (name, path) => {
    if (path.includes(name))
      throw new Error(`The single file can't load an import cycle: ${[...path, name].join(' → ')}`);
    if (checked.has(name)) return;
    for (const next of bundle[name]?.imports ?? []) check(next, [...path, name]);
    checked.add(name);
  };
  for (const name of Object.keys(bundle)) check(name, []);
}

async function buildLoader() {
  const lib = { entry: join(root, 'src/ui/single-file/loader.ts'), formats: ['iife'], name: 'loader' };
  const [{ output }] = await build({ configFile: false, logLevel: 'warn', build: { lib, write: false } });
  return output[0].code;
}

/** Style sheets get their fonts inline. */
function filesIn(dir) {
  const read = (path, encoding) => readFileSync(join(dir, 'assets', path), encoding);
  const inline = (_, path, type) => `url(data:font/${type};base64,${read(path, 'base64')})`;
  const files = new Map([
    ['licenses.txt', read('../licenses.txt')],
    ['fonts/LICENSE.txt', read('../fonts/LICENSE.txt')],
  ]);
  // Files of one type compress better next to each other.
  const names = readdirSync(join(dir, 'assets')).sort();
  for (const name of names.sort((a, b) => extname(a).localeCompare(extname(b)))) {
    if (name.endsWith('.css'))
      files.set(name, Buffer.from(read(name, 'utf8').replace(/url\(([\w./-]+\.(woff2|ttf))\)/g, inline)));
    else if (!name.endsWith('.ttf')) files.set(name, read(name));
  }
  return files;
}

/** One gzip stream that holds the index's length, the index as JSON, and all files. */
function archiveOf(files, fields) {
  let offset = 0;
  const ranges = [...files].map(([name, { length }]) => [name, [offset, (offset += length)]]);
  const index = Buffer.from(JSON.stringify({ ...fields, ranges }));
  const length = Buffer.alloc(4);
  length.writeUInt32BE(index.length);
  return gzipSync(Buffer.concat([length, index, ...files.values()]));
}

/** The policy has no 'self', because on a course platform such requests would carry the user's login. */
function policyOf(indexHtml, scripts) {
  const hashes = scripts.map((code) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`);
  const [, hosts] = /connect-src 'self' ([^;]+)/.exec(indexHtml);
  return [
    "default-src 'none'",
    `script-src ${hashes.join(' ')} ${FRAME_SCRIPT_HASH} blob: data: 'wasm-unsafe-eval'`,
    "style-src 'unsafe-inline'",
    'img-src data: blob:',
    'font-src data:',
    `connect-src ${hosts}`,
    'worker-src blob: data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

function headOf(dir, loader) {
  const read = (name) => readFileSync(join(dir, name), 'utf8').replaceAll('\r\n', '\n');
  const scripts = [read('browser-check.js'), loader];
  // Another charset would change the hashes, and these sequences would end the element.
  if (/[^\t\n -~]|<\/script|<!--/.test(scripts.join('')))
    throw new Error('Inline scripts must be ASCII without markup.');
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policyOf(read('index.html'), scripts)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(read('icon.svg'))}">
<title>Kubarium</title>
<body>
<div id="root"><div style="padding:30vh 1em 0;text-align:center;font:16px/1.4 sans-serif">
<h1>Kubarium</h1>
<progress aria-label="Loading Kubarium" value="0" max="${PARTS + 2}"></progress>
<p role="status">JavaScript isn't running here. If this is a preview, download the file and open it in a browser. If it is a graded activity, ask the course's administrator whether its Content Security Policy allows 'unsafe-inline' and blob: scripts.</p>
</div></div>
${scripts.map((code) => `<script>${code}</script>`).join('\n')}
<script type="application/json" id="${CONTENTS_ID}"></script>
`;
}
