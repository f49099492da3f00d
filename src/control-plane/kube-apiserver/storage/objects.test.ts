import { expect, it } from 'vitest';
import type { KubeObject } from '../../../api/types.gen.ts';
import { objectText } from '../../../api/object-text.ts';
import { decodeStored, encodeStored, markSuperseded, member, withResourceVersion } from './objects.ts';

const pod = {
  metadata: { labels: { app: 'web' }, uid: 'u-1', name: 'web-0', namespace: 'default', resourceVersion: '4' },
  spec: { nodeName: undefined, containers: [{ name: 'c', image: undefined }] },
  apiVersion: 'v1',
  kind: 'Pod',
} as unknown as KubeObject;

it('returns a written object in the form that others decode', () => {
  const value = encodeStored(pod);
  const written = decodeStored({ value, modRevision: 7 });
  const read = JSON.parse(objectText(written)) as KubeObject;
  expect(written).toStrictEqual(read);
  expect(objectText(written)).toBe(JSON.stringify(written));
  expect(written.metadata.resourceVersion).toBe('7');
  expect(decodeStored({ value, modRevision: 7 })).toBe(written);
});

it('shares unchanged members with the previous version', () => {
  const first = decodeStored({ value: encodeStored(pod), modRevision: 7 }) as KubeObject & { spec: object };
  const next = { ...first, status: { phase: 'Running', reason: undefined } };
  const second = decodeStored({ value: encodeStored(next, first), modRevision: 8 }) as typeof next;
  expect(second.spec).toBe(first.spec);
  expect(second.status).toStrictEqual({ phase: 'Running' });
});

it('shares them too if another server wrote the new version', () => {
  const first = decodeStored({ value: encodeStored(pod), modRevision: 7 });
  const value = encodeStored(pod).replace('"web"', '"db"');
  const second = decodeStored({ value, modRevision: 8 }, first);
  expect(second.metadata.labels).toEqual({ app: 'db' });
  expect(member(second, 'spec')).toBe(member(first, 'spec'));
});

it('reads a value that an operator has written in another form', () => {
  const { resourceVersion: _, ...metadata } = pod.metadata;
  for (const text of [
    JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata }),
    JSON.stringify({ kind: 'Pod', apiVersion: 'v1', metadata: { name: 'a', uid: 'b', resourceVersion: '3' } }),
    JSON.stringify({ kind: 'Pod', apiVersion: 'v1', metadata: { name: 'a' } }, undefined, 2),
  ]) {
    const read = decodeStored({ value: text, modRevision: 9 });
    expect(read).toEqual(withResourceVersion(JSON.parse(text) as KubeObject, 9));
    expect(JSON.parse(objectText(read))).toEqual(read);
  }
});

it.each([
  ['a server', (value: string) => value],
  ['an operator with etcdctl', (value: string) => value.replace('"spec":', '"spec":  ')],
])('sends the same bytes for an old version that %s wrote', (_, edit) => {
  const object = decodeStored({ value: edit(encodeStored(pod)), modRevision: 20 });
  const text = objectText(object);
  markSuperseded(object);
  expect(objectText(object)).toBe(text);
});
