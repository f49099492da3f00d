// The browser's own Intl would make a run depend on the browser. So the guest knows a few locales itself.
import { warn } from '../missing.ts';
import { process } from '../process.ts';

export type Locales = string | readonly string[] | undefined;

export interface Locale {
  /** A date in digits. Two letters stand for two digits. */
  readonly date: string;
  readonly beforeTime: string;
  readonly inTime: string;
  readonly group: string;
  readonly point: string;
  readonly minus: string;
  /** The signs of USD, EUR and GBP. */
  readonly currencies: string;
}

export const US: Locale = {
  date: 'M/d/y',
  beforeTime: ', ',
  inTime: ':',
  group: ',',
  point: '.',
  minus: '-',
  currencies: '$ € £',
};
export const GB: Locale = { ...US, date: 'dd/MM/y', currencies: 'US$ € £' };
const NORDIC: Locale = { ...US, group: '\u00a0', point: ',', minus: '\u2212' };
export const FI: Locale = { ...NORDIC, date: 'd.M.y', beforeTime: ' klo ', inTime: '.' };

const LOCALES = Object.entries<Locale>({
  'en-US': US,
  'en-GB': GB,
  'de-DE': { ...US, date: 'd.M.y', group: '.', point: ',' },
  'fi-FI': FI,
  'fr-FR': { ...GB, beforeTime: ' ', group: '\u202f', point: ',', currencies: '$US € £GB' },
  'sv-SE': { ...NORDIC, date: 'y-MM-dd', beforeTime: ' ', currencies: 'US$ € GBP' },
});

const { LC_ALL, LC_MESSAGES, LANG } = process.env;
const DEFAULT_TAG =
  /^[a-z]{2,3}(?:_[A-Z]{2})?\b/.exec(LC_ALL ?? LC_MESSAGES ?? LANG ?? '')?.[0].replace('_', '-') ?? 'en-US';

export function tagOf(locales: Locales): string {
  const tag = typeof locales === 'string' ? locales : locales?.[0];
  if (tag === undefined || tag === 'default') return DEFAULT_TAG;
  if (!/^[a-z]{2,8}(?:-[a-z\d]{1,8})*$/i.test(tag)) throw new RangeError('Incorrect locale information provided');
  return tag.toLowerCase().replace(/(?<=^\w+)-\w\w\b/, (region) => region.toUpperCase());
}

export function localeOf(tag: string): Locale {
  const found = LOCALES.find(([name]) => name === tag || name.startsWith(`${tag}-`));
  if (found === undefined) warn(`Intl has no locale ${tag}, and uses en-US`);
  return found?.[1] ?? US;
}

export function checkChoice(owner: string, name: string, value: unknown, choices: string): void {
  if (value !== undefined && !choices.split(' ').includes(String(value)))
    throw new RangeError(`Value ${String(value)} out of range for Intl.${owner} options property ${name}`);
}
