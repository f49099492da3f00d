// `npm run pictures [-- SCENE …]`: makes the manual's pictures and the README's animation from the built page.
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { chromium } from '@playwright/test';
import { ensureChromium } from './test/browsers.mjs';
import { SCENES } from './pictures/scenes.mjs';
import { Studio } from './pictures/studio.mjs';
import { fail, root } from './setup.mjs';

const wanted = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SCENES);
const unknown = wanted.find((name) => !Object.hasOwn(SCENES, name));
if (unknown !== undefined)
  throw new Error(`There is no scene ${unknown}. The scenes are: ${Object.keys(SCENES).join(', ')}`);
if (spawnSync('cwebp', ['-version']).status !== 0)
  fail('The pictures need cwebp, from libwebp. On Debian, run as root: apt-get install webp');

const folder = mkdtempSync(join(tmpdir(), 'kubarium-pictures-'));
// The pictures are a part of the build. They wait here, so that no scene builds the page again.
const made = join(folder, 'docs');
const browser = await chromium.launch({
  args: ['--disable-lcd-text'],
  executablePath: ensureChromium(),
  chromiumSandbox: process.getuid?.() !== 0,
});
try {
  for (const name of wanted) await shoot(name);
  cpSync(made, join(root, 'docs'), { recursive: true });
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}

async function shoot(name) {
  const { flags = '', play } = SCENES[name];
  const args = ['--port', '0', '--kubeconfig', join(folder, 'kubeconfig'), ...flags.split(' ').filter(Boolean)];
  const server = spawn(process.execPath, [join(root, 'scripts', 'start.mjs'), ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  try {
    await play(new Studio(await context.newPage(), await addressOf(server), made));
    console.log(`made ${name}`);
  } finally {
    await context.close();
    server.kill();
  }
}

async function addressOf(server) {
  for await (const line of createInterface(server.stdout)) {
    const address = /^Kubarium: (\S+)/.exec(line)?.[1];
    if (address !== undefined) return address;
  }
  throw new Error('The server has ended without an address.');
}
