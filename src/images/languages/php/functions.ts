import { checkLength, joined } from '../../../lib/limits.ts';
import { KERNEL_RELEASE } from '../../../sim/hardware.ts';
import { escapeHtml } from '../../../lib/html-text.ts';
import { readJson } from '../../../lib/json.ts';
import { formatTime, toCivil } from '../../../lib/time.ts';
import type { Task } from '../../../unix/task.ts';
import { mysqli } from './extensions.ts';
import { arrayOf, fromJson, isArray, isObject, Thrown, toJson, toNumber, toText, type Value } from './values.ts';

export type PhpFunction = (args: readonly Value[]) => Value | Promise<Value>;

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const two = (n: number): string => String(n).padStart(2, '0');

/** `date("Y-m-d H:i:s")` */
function dateText(format: string, at: number): string {
  const t = toCivil(at);
  const parts: Readonly<Record<string, string>> = {
    Y: String(t.year),
    y: String(t.year).slice(2),
    m: two(t.month),
    n: String(t.month),
    d: two(t.day),
    j: String(t.day),
    H: two(t.hour),
    G: String(t.hour),
    h: two(t.hour % 12 || 12),
    g: String(t.hour % 12 || 12),
    i: two(t.minute),
    s: two(t.second),
    A: t.hour < 12 ? 'AM' : 'PM',
    a: t.hour < 12 ? 'am' : 'pm',
    D: (DAYS[t.weekday] ?? '').slice(0, 3),
    l: DAYS[t.weekday] ?? '',
    M: (MONTHS[t.month - 1] ?? '').slice(0, 3),
    F: MONTHS[t.month - 1] ?? '',
    T: 'UTC',
    e: 'UTC',
    c: formatTime(at).replace('Z', '+00:00'),
  };
  return format.replace(/\\(.)|[A-Za-z]/g, (letter, plain?: string) => plain ?? parts[letter] ?? letter);
}

function formatted([template = '', ...values]: readonly Value[]): string {
  let turn = 0;
  return toText(template).replace(/%(-?)(0?)(\d*)(?:\.(\d+))?([sdfux%])/g, (_, left, zero, width, digits, type) => {
    if (type === '%') return '%';
    const value = values[turn++] ?? '';
    const text =
      type === 's'
        ? toText(value)
        : type === 'f'
          ? toNumber(value).toFixed(Number(digits ?? 6))
          : Math.trunc(toNumber(value)).toString(type === 'x' ? 16 : 10);
    checkLength(Number(width));
    return left === '-' ? text.padEnd(Number(width)) : text.padStart(Number(width), zero === '0' ? '0' : ' ');
  });
}

const method =
  (name: string): PhpFunction =>
  ([object = null, ...args]) =>
    isObject(object) ? object.call(name, args) : null;

/** Functions by their names. `print` writes to the page. */
export function functionsOf(task: Task, print: (text: string) => void): Readonly<Record<string, PhpFunction>> {
  const { fs, vars, context } = task;
  const text =
    (run: (text: string, ...more: readonly string[]) => Value): PhpFunction =>
    (args) => {
      const [first = '', ...more] = args.map(toText);
      return run(first, ...more);
    };
  const version = context.version ?? '';
  return {
    abs: ([n = 0]) => Math.abs(toNumber(n)),
    array_key_exists: ([key = '', array = null]) => isArray(array) && array.has(toText(key)),
    array_keys: ([array = null]) => arrayOf(isArray(array) ? [...array.keys()] : []),
    array_sum: ([array = null]) =>
      isArray(array) ? [...array.values()].reduce<number>((a, b) => a + toNumber(b), 0) : 0,
    array_values: ([array = null]) => arrayOf(isArray(array) ? [...array.values()] : []),
    count: ([array = null]) => (isArray(array) ? array.size : 0),
    date: ([format = '', at]) => dateText(toText(format), at === undefined ? task.env.now() : toNumber(at) * 1_000_000),
    date_default_timezone_set: () => true,
    error_reporting: () => 0,
    explode: text((mark, rest = '') => arrayOf(rest.split(mark))),
    file_exists: text((path) => fs.kind(task.path(path)) !== undefined),
    file_get_contents: text((path) => (fs.kind(task.path(path)) === 'file' ? fs.read(task.path(path)) : false)),
    file_put_contents: ([path = '', data = '', flags = 0]) => {
      const file = task.path(toText(path));
      if (flags === 8) fs.append(file, toText(data));
      else fs.write(file, toText(data));
      return toText(data).length;
    },
    getenv: text((name) => (name === '' ? new Map(vars) : (vars.get(name) ?? false))),
    gethostbyname: text((name) => name),
    gethostname: () => context.hostname,
    header: () => null,
    htmlspecialchars: text(escapeHtml),
    http_response_code: () => 200,
    implode: ([mark = '', array = null]) =>
      isArray(array)
        ? joined([...array.values()].map(toText), toText(mark))
        : isArray(mark)
          ? [...mark.values()].map(toText).join('')
          : '',
    in_array: ([value = null, array = null]) =>
      isArray(array) && [...array.values()].some((each) => toText(each) === toText(value)),
    ini_set: () => false,
    intval: ([value = 0]) => Math.trunc(toNumber(value)),
    is_null: ([value = null]) => value === null,
    json_decode: text((json) => fromJson(readJson(json) ?? null)),
    json_encode: ([value = null]) => JSON.stringify(toJson(value)),
    microtime: () => task.env.now() / 1_000_000,
    mysqli_close: method('close'),
    mysqli_connect: async (args) => {
      const connection = await mysqli(task, args);
      return connection.properties.get('connect_error') === null ? connection : false;
    },
    mysqli_connect_errno: () => 0,
    mysqli_connect_error: () => 'Connection refused',
    mysqli_error: ([connection = null]) => (isObject(connection) ? (connection.properties.get('error') ?? '') : ''),
    mysqli_fetch_array: method('fetch_array'),
    mysqli_fetch_assoc: method('fetch_assoc'),
    mysqli_fetch_row: method('fetch_row'),
    mysqli_num_rows: ([result = null]) => (isObject(result) ? (result.properties.get('num_rows') ?? 0) : 0),
    mysqli_query: method('query'),
    mysqli_select_db: method('select_db'),
    nl2br: text((value) => value.replaceAll('\n', '<br />\n')),
    php_uname: text((mode) =>
      mode === 'n' ? context.hostname : `Linux ${context.hostname} ${KERNEL_RELEASE} #1 SMP x86_64`,
    ),
    phpinfo: () => {
      print(
        `<!DOCTYPE html PUBLIC "-//W3C//DTD XHTML 1.0 Transitional//EN" "DTD/xhtml1-transitional.dtd">\n<html xmlns="http://www.w3.org/1999/xhtml"><head>\n<title>PHP ${version} - phpinfo()</title></head>\n<body><div class="center">\n<h1 class="p">PHP Version ${version}</h1>\n<table>\n<tr><td class="e">System </td><td class="v">Linux ${context.hostname} ${KERNEL_RELEASE} #1 SMP x86_64 </td></tr>\n</table>\n</div></body></html>`,
      );
      return true;
    },
    phpversion: () => version,
    print_r: ([value = null]) => {
      print(
        isArray(value)
          ? `Array\n(\n${[...value].map(([k, v]) => `    [${k}] => ${toText(v)}\n`).join('')})\n`
          : toText(value),
      );
      return true;
    },
    printf: (args) => {
      print(formatted(args));
      return true;
    },
    mt_rand: ([from = 0, to = 2_147_483_647]) =>
      toNumber(from) + task.env.random.below(toNumber(to) - toNumber(from) + 1),
    rand: ([from = 0, to = 2_147_483_647]) => toNumber(from) + task.env.random.below(toNumber(to) - toNumber(from) + 1),
    round: ([n = 0, digits = 0]) => Number(toNumber(n).toFixed(toNumber(digits))),
    session_start: () => true,
    sleep: async ([seconds = 0]) => {
      await task.sleep(toNumber(seconds) * 1_000_000);
      return 0;
    },
    sprintf: formatted,
    sqrt: ([n = 0]) => Math.sqrt(toNumber(n)),
    str_repeat: text(
      (value, times) => (checkLength(value.length * Number(times)), value.repeat(Math.max(0, Number(times)))),
    ),
    str_replace: text((from, to = '', value = '') => (from === '' ? value : joined(value.split(from), to))),
    strlen: text((value) => value.length),
    strtolower: text((value) => value.toLowerCase()),
    strtoupper: text((value) => value.toUpperCase()),
    substr: ([value = '', from = 0, length]) => {
      const rest = toText(value).slice(toNumber(from));
      return length === undefined ? rest : rest.slice(0, toNumber(length));
    },
    time: () => Math.floor(task.env.now() / 1_000_000),
    trigger_error: text((message) => {
      throw new Thrown('Error', message);
    }),
    trim: text((value) => value.trim()),
    ucfirst: text((value) => value.slice(0, 1).toUpperCase() + value.slice(1)),
    uniqid: () => task.env.random.hex(13),
    var_dump: ([value = null]) => {
      print(
        `${typeof value === 'string' ? `string(${value.length}) "${value}"` : typeof value === 'number' ? `int(${value})` : JSON.stringify(toJson(value))}\n`,
      );
      return null;
    },
  };
}
