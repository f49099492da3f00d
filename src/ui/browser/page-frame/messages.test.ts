import { expect, it } from 'vitest';
import { readFrameMessage } from './messages.ts';

const form = { do: 'submit', action: '', method: 'POST', fields: [['name', 'Ada']] };

it('passes on only the fields of an input', () => {
  expect(readFrameMessage({ ...form, more: 1 })).toEqual(form);
});

it.each([
  null,
  'follow',
  { do: 'trust' },
  { do: 'follow', href: 1 },
  { do: 'key', key: 'Delete' },
  { ...form, method: 'PUT' },
  { ...form, fields: [['name', {}]] },
])('ignores %j', (data) => expect(readFrameMessage(data)).toBeUndefined());

it('refuses an input above the limit', () => {
  expect(readFrameMessage({ do: 'follow', href: 'a'.repeat(70_000) })).toMatchObject({ do: 'refuse' });
});
