import { expect, test } from 'vitest';
import type { MessageLabel } from '../../sim/env.ts';
import { isWriteRequest, labelText, lastSegmentOf } from './message-labels.ts';

test.each<[MessageLabel | undefined, string]>([
  [{ method: 'GET', target: '/api?watch=true' }, 'GET /api?watch=true'],
  [{ closes: 'cancel', method: 'GET', target: '/api' }, 'cancel GET /api'],
  [{ status: 404 }, '404'],
  [{ rcode: 'NXDOMAIN', target: 'web.' }, 'NXDOMAIN web.'],
  [{ method: 'MsgApp', firstIndex: 7, index: 9 }, 'MsgApp 7..9'],
  [{ method: 'MsgApp', firstIndex: 7, index: 7 }, 'MsgApp 7'],
  [{ method: 'MsgApp', commit: 0 }, 'MsgApp commit 0'],
  [{ method: 'MsgAppResp', index: 0, rejected: false }, 'MsgAppResp 0'],
  [{ method: 'MsgVoteResp', term: 3, rejected: true }, 'MsgVoteResp term 3 rejected'],
  [undefined, ''],
])('%j reads "%s"', (label, text) => expect(labelText(label)).toBe(text));

test("a user's payload is never taken for a request", () => {
  expect(isWriteRequest({ label: { method: 'DELETE', target: '/api', shape: 'request' } })).toBe(true);
  expect(isWriteRequest({ label: { summary: 'DELETE /api', shape: 'request' } })).toBe(false);
  expect(isWriteRequest({ label: { method: 'POST', target: '/api', shape: 'stream' } })).toBe(false);
});

test('a slash in the query is not part of the path', () =>
  expect(lastSegmentOf({ label: { target: '/api/v1/pods?labelSelector=a/b' } })).toBe('pods'));
