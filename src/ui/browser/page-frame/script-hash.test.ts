import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const FOLDER = 'src/ui/browser/page-frame';
const HASH = /'sha256-[^']+'/;

it.each(['index.html', 'embed.html', 'class.html', `${FOLDER}/script-hash.ts`])(
  '%s has the hash of the frame script (UPDATE=1 writes it)',
  (path) => {
    const script = readFileSync(`${FOLDER}/frame-script.js`, 'utf8').replaceAll('\r\n', '\n');
    const hash = `'sha256-${createHash('sha256').update(script).digest('base64')}'`;
    if (process.env['UPDATE'] === '1') writeFileSync(path, readFileSync(path, 'utf8').replace(HASH, hash));
    expect(HASH.exec(readFileSync(path, 'utf8'))?.[0]).toBe(hash);
  },
);
