// `npm start`: installs packages and builds if necessary, serves the page with a gateway for kubectl, and prints the addresses.
import { pathToFileURL } from 'node:url';
import { bundle } from './bundle.mjs';
import { ensureBuild, ensurePackages, root } from './setup.mjs';

ensurePackages();
ensureBuild();
const { start } = await import(pathToFileURL(await bundle('src/bin/start.ts')).href);
await start(process.argv.slice(2), root);
