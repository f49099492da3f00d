// The formats of strings that the API server checks. It ignores all others. Models kube-openapi/pkg/validation/strfmt.
import { decodeBase64Error } from '../../lib/base64.ts';
import { daysInMonth } from '../../lib/time.ts';
import { dns1123Label, dns1123Subdomain } from '../names.ts';
import { isCidr, isIP, isIPv6 } from '../validation/ip.ts';

type Check = (text: string) => boolean;

const matches =
  (pattern: RegExp): Check =>
  (text) =>
    pattern.test(text);

const FORMATS: Readonly<Record<string, Check>> = {
  bsonobjectid: matches(/^[0-9a-f]{24}$/i),
  byte: (text) => text !== '' && !/[\r\n]/.test(text) && decodeBase64Error(text) === undefined,
  cidr: (text) => isCidr(withoutZeros(text)),
  creditcard: isCreditCard,
  date: isDate,
  datetime: isDateTime,
  duration: isDuration,
  email: (text) => /^[^\s@<>]+@[^\s@<>]+$/.test(text.endsWith('>') ? text.slice(text.indexOf('<') + 1, -1) : text),
  hexcolor: matches(/^#?(?:[0-9a-f]{3}){1,2}$/i),
  hostname: isHostname,
  ipv4: (text) => text.includes('.') && isIP(withoutZeros(text)),
  ipv6: isIPv6,
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  k8slongname: (text) => dns1123Subdomain(text).length === 0,
  k8sshortname: (text) => dns1123Label(text).length === 0,
  mac: isMac,
  password: () => true,
  rgbcolor: (text) =>
    /^rgb\(\s*(\d{1,3})\s*,\s*(\d{1,3})\s*,\s*(\d{1,3})\s*\)$/
      .exec(text)
      ?.slice(1)
      .every((part) => Number(part) < 256) === true,
  ssn: matches(/^\d{3}[- ]\d{2}[- ]\d{4}$/),
  uri: (text) => /^(?:\/|[a-z][a-z\d+.-]*:)/i.test(text) && !/\p{Cc}|^[^/]+\/\/[^/?]* /u.test(text),
  uuid: (text) => uuidOf(text) !== undefined,
  uuid3: (text) => uuidOf(text)?.[12] === '3',
  uuid4: (text) => /^.{12}4...[89ab]/i.test(uuidOf(text) ?? ''),
  uuid5: (text) => /^.{12}5...[89ab]/i.test(uuidOf(text) ?? ''),
};

/** Undefined: the server does not know the format. */
export function formatCheckOf(format: string | undefined): Check | undefined {
  const name = format?.replaceAll('-', '') ?? '';
  return Object.hasOwn(FORMATS, name) ? FORMATS[name] : undefined;
}

/** Upstream allows zeros before the numbers of an address. */
function withoutZeros(text: string): string {
  return text.replace(/(^|[./])0+(?=\d)/g, '$1');
}

/** A name without dots may have a hyphen only as its second character. The last label of other names has only letters. */
function isHostname(text: string): boolean {
  const labels = text.split('.');
  if (text.length > 255 || !labels.every(matches(/^(?!-)[\p{L}\p{S}\d-]{1,63}$/u))) return false;
  if (labels.length === 1) return !text.includes('-', 2);
  return !text.includes('-.') && /^\p{L}{2,}$/u.test(labels.at(-1) ?? '');
}

function uuidOf(text: string): string | undefined {
  return /^[0-9a-f]{8}(?:-?[0-9a-f]{4}){3}-?[0-9a-f]{12}$/i.test(text) ? text.replaceAll('-', '') : undefined;
}

function isDate(text: string): boolean {
  const [year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text)?.slice(1).map(Number) ?? [];
  return month >= 1 && month <= 12 && day >= 1 && day <= daysInMonth(year, month);
}

function isDateTime(text: string): boolean {
  const time = /^t(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d+)?(?:z|[+-]\d\d:\d\d)$/i;
  return isDate(text.slice(0, 10)) && time.test(text.slice(10));
}

/** Go's durations, and words such as `3 days`. */
function isDuration(text: string): boolean {
  if (text === '0') return true;
  const units = text.split(/[\d.\s]+/).slice(1);
  return units.some((unit) =>
    /^(?:ns|us|µs|ms|s|m|h|hr|d|w|wk)$|^(?:nano|micro|milli|sec|min|hour|day|week)/i.test(unit),
  );
}

function isMac(text: string): boolean {
  const isGrouped = /^[0-9a-f]{2}([:-])(?:[0-9a-f]{2}\1)*[0-9a-f]{2}$|^(?:[0-9a-f]{4}\.)+[0-9a-f]{4}$/i.test(text);
  return isGrouped && [12, 16, 40].includes(text.replace(/[:.-]/g, '').length);
}

function checksum(digits: string, weigh: (digit: number, index: number) => number): number {
  return [...digits].reduce((sum, digit, i) => sum + weigh(digit === 'X' ? 10 : Number(digit), i), 0);
}

function isIsbn10(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{9}[\dX]$/.test(digits) && checksum(digits, (digit, i) => digit * (i + 1)) % 11 === 0;
}

function isIsbn13(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{13}$/.test(digits) && checksum(digits, (digit, i) => digit * (i % 2 === 0 ? 1 : 3)) % 10 === 0;
}

/** Luhn's check, for the lengths that cards have. */
function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D/g, '');
  const weigh = (digit: number, i: number): number =>
    (digits.length - i) % 2 === 1 ? digit : digit * 2 - (digit > 4 ? 9 : 0);
  return /^(?:[3-6]|2131|1800)/.test(digits) && /^\d{13,16}$/.test(digits) && checksum(digits, weigh) % 10 === 0;
}
