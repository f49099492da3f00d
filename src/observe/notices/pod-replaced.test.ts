import { expect, it } from 'vitest';
import { createStore } from '../store/store.ts';
import { PREFIX } from '../store/stored.ts';
import { podReplaced } from './pod-replaced.ts';

const stored = (key: string, metadata: object) => ({
  ...{ key, revision: 1, createRevision: 1, version: 1, at: 0, createdAt: 0 },
  value: JSON.stringify({ metadata: { namespace: 'default', ...metadata } }),
});
const pod = (name: string, uid: string) =>
  stored(`${PREFIX.pods}default/${name}`, {
    ownerReferences: [{ kind: 'ReplicaSet', name: 'web', uid, controller: true }],
  });

it.each([
  ['present', 'Pod web-a was deleted, and its ReplicaSet replaced it.'],
  ['earlier', undefined],
])('tells of a replacement only if the owner is the same: a pod of the %s ReplicaSet', (uid, text) => {
  const owner = stored(`${PREFIX.replicasets}default/web`, { uid: 'present', generation: 1 });
  const watcher = podReplaced.watch({ ...createStore(), objects: new Map([[owner.key, owner]]) });
  const [before, after] = [pod('web-a', uid), pod('web-b', 'present')];
  watcher.change?.({ key: before.key, before, after: undefined });
  expect(watcher.change?.({ key: after.key, before: undefined, after })?.text).toBe(text);
});
