// A Vite plugin for the `node` image. `virtual:node-guest` has the code that runs inside QuickJS, as one CommonJS text for each file.
// `virtual:quickjs` has the engine with its meters, and Emscripten's loader for it.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { meterWasm } from './meter-wasm.mjs';
import { root } from '../setup.mjs';

const [GUEST, ENGINE] = ['virtual:node-guest', 'virtual:quickjs'];
const SOURCES = join(root, 'src', 'images', 'languages', 'node', 'guest');
const PACKAGE = join(root, 'node_modules', '@jitl', 'quickjs-wasmfile-release-sync', 'dist');
const LOADER = join(PACKAGE, 'emscripten-module.browser.mjs');
/** host/instance.ts knows addresses and import names of this binary. */
const KNOWN_BINARY = '105c3bed22d457e4';
/** JSHostPromiseRejectionTracker: the context, the promise, the reason, whether it is handled, and a pointer. */
const REJECTION_TRACKER = [0x7f, 0x7e, 0x7e, 0x7f, 0x7f];

/** The page and several workers import both modules in one build. */
let engine;
let guest;

export function nodeGuest() {
  return {
    name: 'node-guest',
    resolveId: {
      filter: { id: /^virtual:/ },
      handler: (id) => (id === GUEST || id === ENGINE ? `\0${id}` : undefined),
    },
    load: {
      filter: { id: /virtual:/ },
      async handler(id) {
        if (id === `\0${ENGINE}`) return (engine ??= engineModule());
        if (id !== `\0${GUEST}`) return undefined;
        for (const file of guestFiles()) this.addWatchFile(join(SOURCES, file));
        return (guest ??= guestModule());
      },
    },
    watchChange() {
      guest = undefined;
    },
    // Vite would add the binary without meters to the build.
    transform: {
      order: 'pre',
      filter: { id: /emscripten-module\.browser\.mjs/ },
      handler: (code) => ({ code: code.replaceAll('import.meta.url', '"file:///"'), map: null }),
    },
  };
}

function engineModule() {
  const binary = readFileSync(join(PACKAGE, 'emscripten-module.wasm'));
  if (!createHash('sha256').update(binary).digest('hex').startsWith(KNOWN_BINARY))
    throw new Error('QuickJS has changed: check the constants in host/instance.ts, then update KNOWN_BINARY');
  // Gzip compresses base64 poorly, so the binary is deflated first.
  const metered = deflateRawSync(meterWasm(binary, REJECTION_TRACKER), { level: 9 }).toString('base64');
  return `export { default as loadEmscripten } from ${JSON.stringify(LOADER)};\nexport const BINARY = '${metered}';`;
}

const guestFiles = () =>
  readdirSync(SOURCES, { recursive: true })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.ts') && !/\.(?:d|test|testing)\.ts$/.test(file))
    .sort();

async function guestModule() {
  const { build } = await import('vite');
  const { output } = await build({
    configFile: false,
    root,
    logLevel: 'warn',
    build: {
      ssr: true,
      write: false,
      copyPublicDir: false,
      target: 'es2023',
      rollupOptions: {
        input: Object.fromEntries(guestFiles().map((file) => [file.slice(0, -3), join(SOURCES, file)])),
        preserveEntrySignatures: 'strict',
        output: {
          format: 'cjs',
          preserveModules: true,
          entryFileNames: '[name].js',
          // Users see the names of classes and functions.
          minify: { compress: false, mangle: false },
        },
      },
    },
  });
  const files = output.map(({ fileName, code }) => [fileName.slice(0, -3), code]);
  return `export const GUEST = new Map(${JSON.stringify(files.sort())});`;
}
