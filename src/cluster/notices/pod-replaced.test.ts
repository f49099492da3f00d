import { expect, it } from 'vitest';
import { KEYS } from '../stored.ts';
import { podReplaced } from './pod-replaced.ts';

const stored = (metadata) => ({ value: JSON.stringify({ metadata: { namespace: 'default', ...metadata } }) });
const podOf = (uid) => stored({ ownerReferences: [{ kind: 'ReplicaSet', name: 'web', uid, controller: true }] });

it.each([
  ['present', 'The pod web-a was deleted, and its ReplicaSet has replaced it.'],
  ['earlier', undefined],
])('tells of a replacement only if the owner is the same: a pod of the %s ReplicaSet', (owner, text) => {
  const objects = new Map([[`${KEYS.replicasets}default/web`, stored({ uid: 'present', generation: 1 })]]);
  const { change } = podReplaced.watch({ objects });
  change({ key: `${KEYS.pods}default/web-a`, before: podOf(owner), after: undefined });
  expect(change({ key: `${KEYS.pods}default/web-b`, before: undefined, after: podOf('present') })?.text).toBe(text);
});
