// Unicode's collation for Latin text: letters decide first, then accents, then the case.
import { missing, warn, warnOfOptions } from '../missing.ts';
import { checkChoice, tagOf, type Locales } from './locales.ts';

/** In their order. All of them come before the digits. */
const SIGNS = '\t\n\v\f\r _-,;:!?.\'"()[]{}@*/\\&#%`^+<=>|~$';
const ACCENTS = '\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0327\u0328\u0304';
/** These languages have no order of their own. */
const PLAIN_ORDER = /^(?!fr-CA)(?:en|de|fr|it|nl|pt)(?:-\w\w)?$/;
/** A sort compares each text many times, so a collator keeps keys. */
const MAX_KEPT_CHARACTERS = 1_000_000;

export class Collator {
  readonly compare: (a: unknown, b: unknown) => number;

  constructor(locales?: Locales, options: Intl.CollatorOptions = {}) {
    const tag = tagOf(locales);
    checkChoice('Collator', 'sensitivity', options.sensitivity, 'base accent case variant');
    warnOfOptions('Intl.Collator', options, 'numeric sensitivity caseFirst');
    if (!PLAIN_ORDER.test(tag)) warn(`Intl sorts ${tag} as English`);
    const keys = new Map<string, string>();
    let kept = 0;
    const keep = (text: string): string => {
      if ((kept += text.length) > MAX_KEPT_CHARACTERS) {
        keys.clear();
        kept = 0;
      }
      const key = letterKey(text, options);
      keys.set(text, key);
      return key;
    };
    this.compare = (first, second) => {
      const a = String(first);
      const b = String(second);
      if (a === b) return 0;
      return (
        order(keys.get(a) ?? keep(a), keys.get(b) ?? keep(b)) || order(detailKey(a, options), detailKey(b, options))
      );
    };
  }
}

Object.assign(Collator.prototype, missing('Intl.Collator', 'resolvedOptions'));

const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

const decomposed = (text: string, numeric = false): string =>
  (numeric ? text.replace(/(?<!\d)0+(?=\d)/g, '') : text).normalize('NFD');

function weightOf(sign: string): string {
  if (SIGNS.includes(sign)) return String.fromCharCode(SIGNS.indexOf(sign));
  if (ACCENTS.includes(sign)) return '';
  warn('Intl knows only the order of ASCII and of its letters with accents');
  return sign;
}

function letterKey(text: string, { numeric }: Intl.CollatorOptions): string {
  const key = decomposed(text, numeric)
    .toLowerCase()
    .replace(/[^a-z\d]/g, weightOf);
  return numeric ? key.replace(/\d+/g, (digits) => `0${String.fromCharCode(digits.length)}${digits}`) : key;
}

function detailKey(text: string, { numeric, sensitivity = 'variant', caseFirst }: Intl.CollatorOptions): string {
  let [accents, cases] = ['', ''];
  for (const sign of decomposed(text, numeric)) {
    accents += String.fromCharCode(2 + ACCENTS.indexOf(sign));
    if (!ACCENTS.includes(sign)) cases += Number((sign === sign.toLowerCase()) === (caseFirst === 'upper'));
  }
  return { base: '', accent: accents, case: cases, variant: `${accents}\0${cases}` }[sensitivity];
}
