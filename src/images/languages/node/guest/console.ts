import { host } from './host.ts';
import { inspect } from './inspect.ts';
import { isObject } from './values.ts';

const asNumber = (value: unknown, convert: (text: string) => number): string =>
  inspect(typeof value === 'bigint' ? value : typeof value === 'symbol' ? NaN : convert(String(value)));

const PLACEHOLDERS: Readonly<Record<string, (value: unknown) => string>> = {
  s: (value) => {
    if (!isObject(value))
      return typeof value === 'number' || typeof value === 'bigint' ? inspect(value) : String(value);
    const hasOwnText = typeof value.toString === 'function' && !String(value.toString).includes('[native code]');
    return hasOwnText ? String(value) : inspect(value, { depth: 0 });
  },
  d: (value) => asNumber(value, () => Number(value)),
  i: (value) => asNumber(value, parseInt),
  f: (value) => asNumber(value, parseFloat),
  j: (value) => String(JSON.stringify(value)),
  o: (value) => inspect(value, { depth: 4 }),
  O: (value) => inspect(value),
  c: () => '',
};

/** Node's util.format. */
export function format(...args: readonly unknown[]): string {
  const rest = [...args];
  const [first] = args;
  const texts: string[] = [];
  if (typeof first === 'string' && args.length > 1) {
    rest.shift();
    const fill = (whole: string, letter: string): string =>
      letter === '%' ? '%' : rest.length === 0 ? whole : (PLACEHOLDERS[letter]?.(rest.shift()) ?? whole);
    texts.push(first.replace(/%([sdifjoOc%])/g, fill));
  }
  return [...texts, ...rest.map((value) => (typeof value === 'string' ? value : inspect(value)))].join(' ');
}

let indentation = '';
const counts = new Map<string, number>();
const timers = new Map<string, number>();

function line(stream: 'stdout' | 'stderr', text: string): void {
  host.print(stream, `${indentation}${indentation === '' ? text : text.replaceAll('\n', `\n${indentation}`)}\n`);
}

const log = (...args: readonly unknown[]): void => line('stdout', format(...args));
const error = (...args: readonly unknown[]): void => line('stderr', format(...args));

function table(data: unknown, only?: readonly string[]): void {
  if (!isObject(data)) return log(data);
  const rows = Object.entries(data);
  const keys = only ?? [...new Set(rows.flatMap(([, row]) => (isObject(row) ? Object.keys(row) : [])))];
  const cell = (value: unknown): string => inspect(value, { depth: 0 }).replace(/\n\s*/g, ' ');
  const columns = [
    ['(index)', ...rows.map(([index]) => index)],
    ...keys.map((key) => [key, ...rows.map(([, row]) => (isObject(row) && key in row ? cell(row[key]) : ''))]),
  ];
  if (rows.some(([, row]) => !isObject(row)))
    columns.push(['Values', ...rows.map(([, row]) => (isObject(row) ? '' : cell(row)))]);
  const widths = columns.map((column) => column.reduce((most, text) => Math.max(most, text.length), 0));
  const rule = (marks: string): string =>
    `${marks[0]}${widths.map((width) => '─'.repeat(width + 2)).join(marks[1])}${marks[2]}`;
  const cells = (row: number): string =>
    `│ ${columns.map((column, i) => column[row]?.padEnd(widths[i] ?? 0)).join(' │ ')} │`;
  log([rule('┌┬┐'), cells(0), rule('├┼┤'), ...rows.map((_, i) => cells(i + 1)), rule('└┴┘')].join('\n'));
}

function timeLog(label = 'default', ...args: readonly unknown[]): void {
  const start = timers.get(label);
  if (start === undefined) return error(`Warning: No such label '${label}' for console.timeEnd()`);
  const time = (host.usage().uptime - start) / 1_000;
  log('%s: %s', label, time < 1_000 ? `${time}ms` : `${(time / 1_000).toFixed(3)}s`, ...args);
}

function group(...args: readonly unknown[]): void {
  if (args.length > 0) log(...args);
  indentation += '  ';
}

export const console = {
  log,
  info: log,
  debug: log,
  error,
  warn: error,
  table,
  group,
  groupCollapsed: group,
  groupEnd: (): void => void (indentation = indentation.slice(2)),
  dir: (value: unknown, options?: { readonly depth?: number | null }): void => line('stdout', inspect(value, options)),
  trace: (...args: readonly unknown[]): void => error(new Error(format(...args)).stack?.replace(/^Error/, 'Trace')),
  assert(isTrue: unknown, ...args: readonly unknown[]): void {
    if (!isTrue) error(args.length === 0 ? 'Assertion failed' : `Assertion failed: ${format(...args)}`);
  },
  count(label = 'default'): void {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    log(`${label}: ${counts.get(label)}`);
  },
  countReset: (label = 'default'): void => void counts.delete(label),
  time: (label = 'default'): void => void timers.set(label, host.usage().uptime),
  timeLog,
  timeEnd(label = 'default'): void {
    timeLog(label);
    timers.delete(label);
  },
  clear(): void {},
};
