import { expect, it } from 'vitest';
import { parseMicros } from './fault.ts';

it.each(['us', 'ms', 's', 'm', 'h', 'd'])('rejects a duration in %s that the clock could not hold', (unit) => {
  expect(() => parseMicros(`${'9'.repeat(310)}${unit}`, 'delay')).toThrow('delay must be at most 18000d');
});
