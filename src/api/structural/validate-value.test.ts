import { describe, expect, it } from 'vitest';
import type { Schema } from './schema.ts';
import { validateValue } from './validate-value.ts';

const messagesOf = (value: unknown, schema: Schema, old?: object): string[] =>
  validateValue({ a: value }, { properties: { a: schema } }, old).map(({ message }) => message);

// A real API server gave these verdicts.
describe('a value', () => {
  it.each([
    ['hostname', ['a', 'a-b', 'a-b.example'], ['a.b', '1.2.3.4', 'ab-c', '-a']],
    ['ipv4', ['1.2.3.4', '01.2.3.4', '::ffff:1.2.3.4'], ['::1', '1.2.3']],
    ['uri', ['/x', 'x:y', 'http://a/b'], ['a', 'http://a b']],
    ['duration', ['1h30m', '3 days'], ['5', '1y']],
    ['date-time', ['2020-01-01t00:00:00.5+01:00'], ['2020-01-01T24:00:00Z', '2020-01-01T00:00:00']],
  ])('has the format %s', (format, good, bad) => {
    const accepted = [...good, ...bad].filter((text) => messagesOf(text, { type: 'string', format }).length === 0);
    expect(accepted).toEqual(good);
  });

  it.each<[unknown, Schema, string]>([
    [9223372036854775807n, { multipleOf: 2 }, '9223372036854775807: a in body should be a multiple of 2'],
    [1e19, { maximum: 1_000_000 }, '1e+19: a in body should be less than or equal to 1e+06'],
    [2_000_000, { maximum: 1_000_000 }, '2000000: a in body should be less than or equal to 1000000'],
    [{ b: 1, c: 2 }, { maxProperties: 1 }, 'Too many: 2: must have at most 1 item'],
    ['äää', { minLength: 4 }, 'should be at least 4 chars long'],
  ])('gets the message of upstream for %s', (value, schema, message) => {
    expect(messagesOf(value, schema).map((text) => text.slice(-message.length))).toEqual([message]);
  });

  it('gets the errors of the alternative that fits best', () => {
    const oneOf: Schema[] = [{ required: ['x'] }, { properties: { port: { maximum: 9 } } }];
    expect(messagesOf({ port: 10 }, { oneOf }).at(-1)).toContain('a.port in body should be less than or equal to 9');
  });
});
