// Replays recorded sessions about workloads. They come from another cluster than the first ones: its pods really run.
import { beforeAll, describe, expect, it } from 'vitest';
import type { ServedKinds } from '../../api/golden-kinds.testing.ts';
import { MINUTE, SECOND } from '../../lib/time.ts';
import { programs } from '../../cluster/programs.ts';
import { kindsOf, Replay, replayStory } from '../../cluster/golden-replay.testing.ts';

const STORIES = [
  '10-jobs',
  '11-cronjobs',
  '12-daemonsets',
  '13-statefulsets-and-storage',
  '14-quota-limitrange',
  '15-rbac-serviceaccounts-tokens',
  '17-crd',
  '18-ingress-networkpolicy',
  '19-admission',
  '20-priority-preemption',
];

describe('kubectl', () => {
  const replay = new Replay({ controlPlanes: 1, workers: 3, door: false });
  let kinds: ServedKinds;

  beforeAll(async () => {
    replay.pause = SECOND / 2;
    expect(await replay.cluster.boot()).toBe(true);
    kinds = await kindsOf(replay);
  }, 120_000);

  it.each(STORIES)('answers as recorded: %s', (name) => replayStory(replay, kinds, name), 120_000);

  it('answers as recorded: 16-hpa-pdb-eviction', async () => {
    // This recorded cluster had a metrics API.
    const measured = new Replay({ controlPlanes: 1, workers: 3, door: false }, programs);
    expect(await measured.cluster.boot()).toBe(true);
    await measured.cluster.runFor(MINUTE);
    await replayStory(measured, await kindsOf(measured), '16-hpa-pdb-eviction');
  }, 120_000);
});
