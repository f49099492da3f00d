import type { ZoneCalls } from '../../protocol.ts';
import { hostCalls } from '../host.ts';
import { warn } from '../missing.ts';
import { process } from '../process.ts';

export const MINUTE = 60_000;
/** The table of zones has only the rules after the last change of law. */
const RULES_START = Date.UTC(2025, 0);
const calls = hostCalls<ZoneCalls>();

export const findZone = (name: string): string | undefined =>
  /^(?:etc\/)?(?:utc|gmt)$/i.test(name) ? 'UTC' : /^[+-]\d\d:[0-5]\d$/.test(name) ? name : calls.zoneName(name);

let local = { variable: '', zone: 'UTC' };

export function localZone(): string {
  const variable = process.env['TZ'] ?? '';
  if (variable === local.variable) return local.zone;
  const name = variable.replace(/^:/, '') || 'UTC';
  const zone = findZone(name);
  const isKnown = zone === 'UTC' || (zone === name && /^\w/.test(name));
  if (!isKnown) warn(`node has no time zone ${variable}, and uses UTC`);
  local = { variable, zone: isKnown ? zone : 'UTC' };
  return local.zone;
}

/** Milliseconds ahead of UTC. */
export function offsetAt(zone: string, time: number): number {
  if (zone === 'UTC' || Number.isNaN(time)) return 0;
  if (/^[+-]/.test(zone)) return -Date.parse(`1970-01-01T00:00${zone}`);
  if (time < RULES_START) warn(`node uses the present rules of ${zone} for dates before 2025`);
  if (/Casablanca|El_Aaiun|Gaza|Hebron/.test(zone)) warn(`node lacks the irregular changes of time in ${zone}`);
  return calls.zoneOffset(zone, time);
}

/** `GMT+05:30`. */
export const offsetText = (offset: number): string =>
  `GMT${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset)).toISOString().slice(11, 16)}`;

/** `form`: a value of the option `timeZoneName`. */
export function zoneTitle(zone: string, offset: number, form: string): string {
  if (zone === 'UTC' && form === 'short') return zone;
  if (zone === 'UTC' && form === 'long') return 'Coordinated Universal Time';
  if (!form.endsWith('Offset')) warn(`node shows the offset of ${zone} in place of its name`);
  return form.startsWith('long') ? offsetText(offset) : offsetText(offset).replace(/(?<=[+-])0|:00/g, '');
}
