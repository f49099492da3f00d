// Uncompressed ustar archives (POSIX.1-1988) as text. The bytes of the text are the archive.
import { byteLength, bytesToText, sliceBytes, textToBytes } from '../lib/byte-text.ts';
import { checkLength } from '../lib/limits.ts';

export interface TarEntry {
  /** A relative path. The name of a directory ends with a slash. */
  readonly name: string;
  readonly text: string;
  /** The target of a symbolic link. */
  readonly link?: string;
}

const BLOCK = 512;
/** Records of these types are not files. The first two can give the next file a name that its header has no room for. */
const GNU_LONG_NAME = 'L';
const PAX_HEADER = 'x';
const PAX_GLOBAL_HEADER = 'g';

export function packTar(entries: readonly TarEntry[]): string {
  checkLength(entries.reduce((sum, { text }) => sum + BLOCK + text.length, 0));
  const parts = entries.map(({ name, text, link }) => {
    const type = link !== undefined ? '2' : name.endsWith('/') ? '5' : '0';
    const [prefix, base] = split(name);
    if (byteLength(prefix) <= 155 && byteLength(base) <= 100) return record(name, type, text, link);
    return record('././@LongLink', GNU_LONG_NAME, `${name}\0`) + record(sliceBytes(name, 0, 100), type, text, link);
  });
  return `${parts.join('')}${'\0'.repeat(2 * BLOCK)}`;
}

function record(name: string, type: string, text: string, link?: string): string {
  const size = byteLength(text);
  return header(name, type, size, link) + text + '\0'.repeat((BLOCK - (size % BLOCK)) % BLOCK);
}

function header(name: string, type: string, size: number, link: string | undefined): string {
  const octal = (value: number, width: number): string => `${value.toString(8).padStart(width - 1, '0')}\0`;
  const [prefix, base] = split(name);
  const fields = (sum: string): string =>
    padded(base, 100) +
    octal(type === '5' ? 0o755 : 0o644, 8) +
    octal(0, 8) +
    octal(0, 8) +
    octal(size, 12) +
    octal(0, 12) +
    sum +
    type +
    padded(link ?? '', 100) +
    'ustar\0' +
    '00' +
    padded('root', 32) +
    padded('root', 32) +
    octal(0, 8) +
    octal(0, 8) +
    padded(prefix, 155) +
    '\0'.repeat(12);
  const sum = textToBytes(fields(' '.repeat(8))).reduce((total, byte) => total + byte, 0);
  return fields(`${sum.toString(8).padStart(6, '0')}\0 `);
}

/** Splits a long name at a slash into two fields. */
function split(name: string): readonly [string, string] {
  if (byteLength(name) <= 100) return ['', name];
  const cut = name.indexOf('/', Math.max(0, name.length - 101));
  return cut < 0 ? ['', name] : [name.slice(0, cut), name.slice(cut + 1)];
}

function padded(text: string, width: number): string {
  return text + '\0'.repeat(Math.max(0, width - byteLength(text)));
}

/** Returns undefined if the text is not an archive. */
export function unpackTar(text: string): TarEntry[] | undefined {
  const bytes = textToBytes(text);
  const field = (at: number, length: number): string =>
    bytesToText(bytes.subarray(at, at + length)).replace(/\0.*$/s, '');
  const entries: TarEntry[] = [];
  let longName: string | undefined;
  for (let at = 0; at + BLOCK <= bytes.length && bytes[at] !== 0;) {
    if (field(at + 257, 5) !== 'ustar') return undefined;
    const size = parseInt(field(at + 124, 12), 8);
    if (!(size >= 0) || at + BLOCK + size > bytes.length) return undefined;
    const prefix = field(at + 345, 155);
    const name = longName ?? `${prefix === '' ? '' : `${prefix}/`}${field(at, 100)}`;
    const start = at + BLOCK;
    const type = field(at + 156, 1);
    const entry = { name: type === '5' && !name.endsWith('/') ? `${name}/` : name };
    const text = bytesToText(bytes.subarray(start, start + size));
    longName = undefined;
    if (type === GNU_LONG_NAME) longName = field(start, size);
    else if (type === PAX_HEADER) longName = /^\d+ path=(.*)$/m.exec(text)?.[1];
    else if (type !== PAX_GLOBAL_HEADER)
      entries.push(type === '2' ? { ...entry, text, link: field(at + 157, 100) } : { ...entry, text });
    at = start + Math.ceil(size / BLOCK) * BLOCK;
  }
  return bytes.length < BLOCK ? undefined : entries;
}
