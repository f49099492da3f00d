#!/usr/bin/env node
// The command `kubarium` of the installed package. src/bin/cli.ts has its subcommands.
import { existsSync } from 'fs';
import { fileURLToPath } from 'url';
import { checkNodeVersion } from './node-version.mjs';

checkNodeVersion();
const cli = new URL('../dist-node/cli.js', import.meta.url);
if (!existsSync(cli)) {
  console.error('This copy of Kubarium has no build. In a checkout, run: npm run prepare');
  console.error('An installation from git builds only if npm may run scripts (no --ignore-scripts).');
  process.exit(1);
}
import(cli.href).then(({ main }) => main(process.argv.slice(2), fileURLToPath(new URL('..', import.meta.url))));
