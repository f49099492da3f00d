import { expect, it } from 'vitest';
import type { Message } from '../raft/types.ts';
import { decodeEntry, encodeMessage, entryText, messageReader, messageWriter } from './entry-text.ts';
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

it('reads the same message in another thread as in the thread of its sender', () => {
  const envelope = { from: 'a', to: 'b', term: 2 };
  const proposal = { size: 10, data: encodeRequest(request) };
  const entries = [{ term: 2, index: 5, ...proposal }];
  const messages: Message[] = [
    { ...envelope, type: 'MsgProp', entries: [proposal, proposal] },
    { ...envelope, type: 'MsgApp', index: 4, logTerm: 2, commit: 4, entries },
    { ...envelope, type: 'MsgAppResp', index: 5, reject: false, rejectHint: 0, logTerm: 0 },
  ];
  for (const message of messages) {
    expect(messageReader()(encodeMessage(message))).toEqual(message);
    expect(messageReader()(messageWriter()(message))).toBe(message);
  }
});
