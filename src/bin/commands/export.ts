import { cpSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isolation } from '../../gateway/isolation.ts';

/** Copies the built page. It replaces an earlier export, but never the files of another site. */
export function exportSite(site: string, folder: string): void {
  const target = resolve(folder);
  if (existsSync(target)) {
    if (!statSync(target).isDirectory()) throw new Error(`${target} is not a folder`);
    if (readdirSync(target).some((name) => !name.startsWith('.')) && !isExport(target))
      throw new Error(`${target} contains other files: choose a new or empty folder`);
  }
  cpSync(site, target, { recursive: true });
  console.log(`Exported the page to ${target}. You can host it on any web server, under any path.`);
  console.log('It runs faster if the server uses HTTPS and sends these headers:');
  for (const [name, value] of Object.entries(isolation)) console.log(`  ${name}: ${value}`);
}

function isExport(folder: string): boolean {
  const index = join(folder, 'index.html');
  return (
    existsSync(join(folder, 'offline.js')) &&
    existsSync(index) &&
    readFileSync(index, 'utf8').includes('<title>Kubarium</title>')
  );
}
