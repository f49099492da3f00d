// Reads the text format of /metrics. Models prometheus/common/expfmt.
import { NAME, type Labels } from './labels.ts';

export interface Exposed {
  readonly labels: Labels;
  readonly value: number;
  /** Milliseconds since 1970. */
  readonly at?: number;
}

export class ExpositionError extends Error {
  override readonly name = 'ExpositionError';
}

const LINE = /^([a-zA-Z_:][\w:]*)\s*(?:\{(.*)\})?\s+(\S+)(?:\s+(-?\d+))?\s*$/;
const PAIR = /\s*([a-zA-Z_]\w*)\s*=\s*"((?:[^"\\]|\\.)*)"\s*(?:,|$)/y;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', '\\': '\\', '"': '"' };

/** Throws ExpositionError. */
export function parseExposition(text: string): readonly Exposed[] {
  return text.split('\n').flatMap((line) => {
    if (line.trim() === '' || line.startsWith('#')) return [];
    const [, name, pairs = '', value = '', at] = LINE.exec(line) ?? [];
    const number = numberOf(value);
    const labels = labelsIn(pairs);
    if (name === undefined || number === undefined || labels === undefined)
      throw new ExpositionError(`expected value after metric, got ${JSON.stringify(line.slice(0, 40))} ("INVALID")`);
    return [{ labels: { [NAME]: name, ...labels }, value: number, ...(at === undefined ? {} : { at: Number(at) }) }];
  });
}

function labelsIn(text: string): Labels | undefined {
  const found: [string, string][] = [];
  for (let at = 0; at < text.trimEnd().length; at = PAIR.lastIndex) {
    PAIR.lastIndex = at;
    const [, label = '', value = ''] = PAIR.exec(text) ?? [];
    if (label === '') return undefined;
    if (value !== '') found.push([label, value.replace(/\\(.)/g, (whole, char: string) => ESCAPES[char] ?? whole)]);
  }
  return Object.fromEntries(found);
}

/** Go's strconv.ParseFloat. */
export function numberOf(text: string): number | undefined {
  const special = /^([+-]?)(inf|infinity|nan)$/i.exec(text);
  if (special !== null) return /nan/i.test(text) ? NaN : special[1] === '-' ? -Infinity : Infinity;
  return text === '' || Number.isNaN(Number(text)) ? undefined : Number(text);
}

/** As strconv.FormatFloat writes it. */
export function numberText(value: number): string {
  return Number.isFinite(value) ? String(value) : Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
}
