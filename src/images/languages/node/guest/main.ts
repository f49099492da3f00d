// The guest's entry. It runs once for each engine, and every process starts from the resulting snapshot. The host calls the exports.
import { LAZY_GLOBALS, type Start, type Turn } from '../protocol.ts';
import { Buffer } from './buffer.ts';
import { installBuiltIns } from './built-ins.ts';
import { console } from './console.ts';
import { installErrors } from './errors.ts';
import { deliver, engine, hasOpenHandles, host, parse } from './host.ts';
import { defineLazy, runMain } from './loader.ts';
import { api as timers } from './modules/timers.ts';
import { process, startProcess } from './process.ts';
import { builtIns } from './resolve.ts';
import { failures, queueMicrotask, runGuarded, settle } from './ticks.ts';
import { uncaught, unhandled } from './uncaught.ts';
import { defineHidden } from './values.ts';

export { moduleSource, resolveImport } from './loader.ts';
export { trackRejection as rejection } from './ticks.ts';

/** Node's exit code if nothing is left that could end a top-level await. */
const UNSETTLED = 13;

const performance = { timeOrigin: 0, now: (): number => host.usage().uptime / 1_000 };
const globals = { global: globalThis, Buffer, console, performance, process, queueMicrotask, ...timers };
let isMainWaiting = false;

installErrors();
installBuiltIns();
Object.assign(failures, { uncaught, unhandled });
for (const [name, value] of Object.entries(globals)) defineHidden(globalThis, name, value);
for (const [file, names] of Object.entries(LAZY_GLOBALS))
  for (const name of names) defineLazy(name, () => engine.require(file)[name]);

/** Marsaglia's xorshift128. */
function seededRandom([x = 0, y = 0, z = 0, w = 0]: readonly number[]): () => number {
  return function random() {
    const t = x ^ (x << 11);
    x = y;
    y = z;
    z = w;
    w = w ^ (w >>> 19) ^ t ^ (t >>> 8);
    return ((w >>> 0) + (x >>> 11) / 0x200000) / 0x100000000;
  };
}

function start(given: Start): void {
  Math.random = seededRandom(given.seed);
  performance.timeOrigin = Date.now();
  builtIns.push(...given.modules);
  startProcess(given);
  const result = runMain(given.program);
  if (!(result instanceof Promise)) return;
  isMainWaiting = true;
  void result.catch(uncaught).finally(() => (isMainWaiting = false));
}

export function turn(message: string): void {
  const given: Turn = parse(message);
  runGuarded(() => ('start' in given ? start(given.start) : deliver(given.handle, given.event)));
  settle();
  if (hasOpenHandles()) return;
  runGuarded(() => process.emit('beforeExit', process.exitCode ?? 0));
  settle();
  if (hasOpenHandles()) return;
  if (isMainWaiting) {
    host.print('stderr', 'Warning: Detected unsettled top-level await\n');
    process.exitCode ??= UNSETTLED;
  }
  runGuarded(() => process.exit());
  host.exit(process.exitCode ?? 0);
}
