import { expect, it } from 'vitest';
import { SECOND } from '../../../lib/time.ts';
import { createHarness } from '../harness.testing.ts';

const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const CAPS = '/apis/example.org/v1/caps';
const MERGE = { 'content-type': 'application/merge-patch+json' };

function specWith(rule: string): object {
  const most = { type: 'integer', 'x-kubernetes-validations': [{ rule }] };
  const schema = { openAPIV3Schema: { type: 'object', properties: { most, note: { type: 'string' } } } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  return { group: 'example.org', scope: 'Cluster', names: { plural: 'caps', kind: 'Cap' }, versions };
}

it('a stricter rule warns about a stored value, and refuses a new one', async () => {
  const { call, advance } = await createHarness();
  await call('POST', CRDS, { metadata: { name: 'caps.example.org' }, spec: specWith('self < 9') });
  await advance(SECOND);
  await call('POST', CAPS, { apiVersion: 'example.org/v1', kind: 'Cap', metadata: { name: 'c' }, most: 5 });
  await call('PATCH', `${CRDS}/caps.example.org`, { spec: specWith('self < 3') }, MERGE);
  await advance(SECOND);
  const { status, headers } = await call('PATCH', `${CAPS}/c`, { note: 'a' }, MERGE);
  expect([status, headers['warning']]).toEqual([200, '299 - "most: Invalid value: 5: failed rule: self < 3"']);
  expect((await call('PATCH', `${CAPS}/c`, { most: 4 }, MERGE)).body.message).toBe(
    'Cap.example.org "c" is invalid: most: Invalid value: 4: failed rule: self < 3',
  );
});
