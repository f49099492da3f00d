import { expect, it } from 'vitest';
import { createWorld } from '../model/world.ts';
import { PREFIX } from '../store/stored.ts';
import { releaseOf, releaseText } from './helm-releases.ts';

const annotations = { 'meta.helm.sh/release-name': 'shop', 'meta.helm.sh/release-namespace': 'team' };
const workload = { key: `${PREFIX.deployments}default/web`, value: JSON.stringify({ metadata: { annotations } }) };
const record = (status: string): string => JSON.stringify({ metadata: { labels: { status } } });

it.each([
  [{ 'team/shop.v10': record('deployed'), 'team/shop.v9': record('superseded') }, 'shop · revision 10'],
  [
    { 'team/shop.v1': record('deployed'), 'team/shop.v2': record('pending-upgrade') },
    'shop · revision 2 · pending-upgrade',
  ],
  [{ 'team/shop.v3': 'k8s:enc:aescbc:v1:key:…' }, 'shop · revision 3'],
  [{ 'default/shop.v1': record('deployed'), 'team/shop.v2.v1': record('deployed') }, undefined],
])('finds the latest revision of the release that manages a workload: %#', (secrets, text) => {
  const world = createWorld();
  world.changed.set(PREFIX.secrets, 1);
  for (const [name, value] of Object.entries(secrets)) {
    const key = PREFIX.secrets + name.replace('/', '/sh.helm.release.v1.');
    world.objects.set(key, { key, value, revision: 1, createRevision: 1, version: 1, at: 0, createdAt: 0 });
  }
  const release = releaseOf(world, workload);
  expect(release && releaseText(release)).toBe(text);
});
