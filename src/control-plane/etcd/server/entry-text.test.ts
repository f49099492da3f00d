import { expect, it } from 'vitest';
import { decodeEntry, entryText } from './entry-text.ts';
import { encodeRequest, requestOf, type InternalRequest } from './request.ts';

const VALUES = ['{"kind":"Pod"}', '', 'a\tb', 'a\nb', 'unpaired \ud800', 'größe\\', 'last'];
const request: InternalRequest = {
  id: 'a-1',
  op: {
    txn: {
      compare: [{ key: 'k', target: 'MOD', result: 'EQUAL', value: 7 }],
      success: VALUES.map((value) => ({ put: { key: 'k\t', value } })),
      failure: [],
    },
  },
};

it('keeps every value of a request through UTF-8, in one line, and leaves plain ones unescaped', () => {
  const text = encodeRequest(request);
  expect(requestOf(new TextDecoder().decode(new TextEncoder().encode(text)))).toEqual(request);
  expect(text).toContain('\t{"kind":"Pod"}\t');
  expect(text).not.toContain('\n');
});

it('decodes entries with and without a request', () => {
  for (const data of [encodeRequest(request), null]) {
    const entry = { term: 2, index: 5, size: 10, data };
    expect(decodeEntry(entryText(entry))).toEqual(entry);
  }
});
