// Makes Date follow the variable TZ. The engine's own local time is always UTC.
import { defineHidden } from '../values.ts';
import { localZone, MINUTE, offsetAt, offsetText, zoneTitle } from './zones.ts';

const DAY = 24 * 60 * MINUTE;
/** A date without a time in the ISO form, or a text that names its zone. */
const HAS_ZONE = /^\d{4}(?:-\d\d){0,2}$|(?<![a-z])(?:Z|UTC?|GMT|[ECMP][SD]T)\b|:[\d.]+\s*(?:[AP]M\s*)?[+-]\d/i;

const UtcDate = Date;
const { parse, prototype } = Date;

const offset = (time: number): number => offsetAt(localZone(), time);
const wallClock = (date: Date): Date => new UtcDate(date.getTime() + offset(date.getTime()));

/** If a change of time skips or repeats an hour, the offset before the change counts. */
function fromWallClock(wall: number): number {
  const before = offset(wall - DAY);
  const after = offset(wall - before);
  return wall - (offset(wall - after) === after ? after : before);
}

const parseLocal = (text: string): number => (HAS_ZONE.test(text) ? parse(text) : fromWallClock(parse(text)));

function replace(name: string, run: (date: Date, native: (on: Date) => unknown) => unknown): void {
  const native: (...args: unknown[]) => unknown = Reflect.get(prototype, name);
  defineHidden(prototype, name, function (this: Date, ...args: unknown[]) {
    return run(this, (on) => native.apply(on, args));
  });
}

const FIELDS = ['FullYear', 'Year', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
for (const name of [...FIELDS.map((field) => `get${field}`), 'getDay', 'toDateString'])
  replace(name, (date, native) => native(wallClock(date)));
for (const field of FIELDS)
  replace(`set${field}`, (date, native) => date.setTime(fromWallClock(Number(native(wallClock(date))))));
replace('getTimezoneOffset', (date) => (date.getTime() - wallClock(date).getTime()) / MINUTE);
for (const name of ['toString', 'toTimeString'])
  replace(name, (date, native) => {
    const ahead = offset(date.getTime());
    const zone = `${offsetText(ahead).replace(':', '')} (${zoneTitle(localZone(), ahead, 'long')})`;
    return String(native(wallClock(date))).replace(/GMT.*/, zone);
  });

const LocalDate = new Proxy(UtcDate, {
  apply: () => new UtcDate().toString(),
  construct(target, args: unknown[], newTarget) {
    if (args.length > 1)
      return Reflect.construct(target, [fromWallClock(Reflect.apply(Date.UTC, Date, args))], newTarget);
    return Reflect.construct(target, typeof args[0] === 'string' ? [parseLocal(args[0])] : args, newTarget);
  },
});
defineHidden(UtcDate, 'parse', parseLocal);
defineHidden(prototype, 'constructor', LocalDate);
defineHidden(globalThis, 'Date', LocalDate);
