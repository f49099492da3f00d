// Loads each built worker and then all its late modules. They load after the worker has replaced the banned globals, so a module that uses
// one at its top level fails here, and not in the page. Usage: node scripts/test/late-modules.mjs [FILE]
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { builtWorkers } from '../plugins/worker-entries.mjs';

const assets = fileURLToPath(new URL('../../dist/assets/', import.meta.url));
const self = fileURLToPath(import.meta.url);
const [file] = process.argv.slice(2);
if (file === undefined)
  process.exitCode = builtWorkers(assets).filter((entry) => !loads(join(assets, entry))).length > 0 ? 1 : 0;
else await loadAll(pathToFileURL(file));

function loads(worker) {
  const { status, stderr } = spawnSync(process.execPath, [self, worker], { encoding: 'utf8' });
  if (status !== 0) console.error(`${worker}: ${/^\w*Error: .*$/m.exec(stderr)?.[0] ?? `exit status ${status}`}`);
  return status === 0;
}

async function loadAll(entry) {
  globalThis.postMessage = () => undefined;
  globalThis.addEventListener = () => undefined;
  const seen = new Set();
  const waiting = [entry.href];
  for (let url = waiting.pop(); url !== undefined; url = waiting.pop()) {
    if (seen.has(url)) continue;
    seen.add(url);
    await import(url);
    const text = readFileSync(fileURLToPath(url), 'utf8');
    for (const [, name] of text.matchAll(/(?:from|import\(?)\s*["'`](\.\/[\w.-]+\.js)["'`]/g))
      waiting.push(new URL(name, url).href);
  }
  process.exit(0);
}
