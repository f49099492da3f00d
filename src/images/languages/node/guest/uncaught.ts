// Ends the process after an error that the program has not caught.
import { stackOf } from './errors.ts';
import { host, nodeError } from './host.ts';
import { inspect } from './inspect.ts';
import { sources, wrapped, WRAPPER } from './loader.ts';
import { process } from './process.ts';

const MAX_SHOWN_LINE = 200;
/** Node's exit code for an error in the listener for errors. */
const LISTENER_FAILED = 7;

/** The line of the program at which the error arose, with a mark below it. */
function excerpt(error: unknown): string {
  const stack = error instanceof Error ? stackOf(error) : '';
  const [, file = '', row = '', column = ''] = /^ {4}at (?:.* \()?([^()\n]+):(\d+):(\d+)\)?$/m.exec(stack) ?? [];
  const line = sources.get(file)?.split('\n')[Number(row) - 1];
  if (line === undefined) return '';
  const before = Number(column) - 1 - (row === '1' && wrapped.has(file) ? WRAPPER.length : 0);
  if (line.length > MAX_SHOWN_LINE) return `${file}:${row}\n\n`;
  return `${file}:${row}\n${line}\n${line.slice(0, Math.max(0, before)).replace(/\S/g, ' ')}^\n\n`;
}

function fail(error: unknown, code: number): void {
  const text = typeof error === 'string' ? error : inspect(error).replace(/^\[(\w*Error\b.*?)\](?= \{|$)/s, '$1');
  host.print('stderr', `${excerpt(error)}${text}\n\nNode.js ${process.version}\n`);
  if (code === LISTENER_FAILED) host.exit(code);
  try {
    process.exit(code);
  } finally {
    host.exit(code);
  }
}

export function uncaught(error: unknown, origin = 'uncaughtException'): void {
  try {
    if (process.emit('uncaughtException', error, origin)) return;
  } catch (second) {
    fail(second, LISTENER_FAILED);
  }
  fail(error, 1);
}

export function unhandled(reason: unknown, promise: unknown): void {
  if (process.emit('unhandledRejection', reason, promise)) return;
  const message = `A promise was rejected with the reason ${inspect(reason)}, and nothing handles it.`;
  uncaught(
    reason instanceof Error ? reason : nodeError(Error, 'ERR_UNHANDLED_REJECTION', message),
    'unhandledRejection',
  );
}
