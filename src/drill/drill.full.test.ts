import { describe, expect, it } from 'vitest';
import { programs } from '../cluster/programs.ts';
import { parseRecording } from '../recording/recording.ts';
import { replayRecording } from '../recording/replay.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import { runDrill } from './drill.ts';
import { runJob } from './job.ts';
import type { DrillFiles, FailureName } from './result.ts';
import { shopFiles, withWorkers } from './shop.testing.ts';

const single = shopFiles({ name: 'single', spec: { replicas: 1, strategy: { type: 'Recreate' } }, budget: false });
const abrupt = shopFiles({ name: 'abrupt', container: { lifecycle: undefined } });
const fixed = shopFiles({
  name: 'fixed',
  kind: 'StatefulSet',
  spec: { replicas: 1, updateStrategy: { type: 'OnDelete' } },
  budget: { minAvailable: 1 },
});
const LOCAL_TRAFFIC = { type: 'LoadBalancer', externalTrafficPolicy: 'Local' };
/** The entry at its load balancer comes last. */
const local = shopFiles({ name: 'local', service: LOCAL_TRAFFIC });

async function verdicts(failure: FailureName, files: DrillFiles) {
  const { failures, obstacle } = await runDrill({ files: { ...shopFiles(), ...files }, only: [failure] }, runJob);
  expect(obstacle).toBeUndefined();
  return Object.fromEntries(
    failures.flatMap(({ entries }) => entries).map(({ name, survived }) => [name.split(/[/:]/)[1] ?? '', survived]),
  );
}

describe('a drill', { timeout: 240_000 }, () => {
  it.each<[FailureName, DrillFiles, object]>([
    ['drain', { ...single, ...abrupt, ...fixed }, { single: false, abrupt: false, fixed: false }],
    ['rollout', { ...single, ...abrupt, ...fixed }, { single: false, abrupt: false, fixed: null }],
    ['bad-rollout', { ...single, ...local }, { single: false, local: true }],
    ['machine', single, { single: false }],
  ])('gives each Service its own verdict: %s @sweep', async (failure, files, expected) => {
    expect(await verdicts(failure, files)).toEqual({ shop: true, ...expected });
  });

  it('notices when a Pod stops before its load balancer has left the node', async () => {
    const common = { spec: { replicas: 2 }, service: LOCAL_TRAFFIC };
    const graceful = shopFiles({
      ...common,
      name: 'patient',
      container: { lifecycle: { preStop: { sleep: { seconds: 28 } } } },
    });
    const files = { ...shopFiles({ ...common, name: 'local' }), ...graceful, ...withWorkers(3) };
    const { failures } = await runDrill({ files, only: ['drain'] }, runJob);
    const outcomeOf = (service: string) => failures[0]?.entries.findLast(({ name }) => name.includes(service))?.outcome;
    expect(outcomeOf('local')).toMatch(/requests took more than 1 s/);
    expect(outcomeOf('patient')).toBe('All requests succeeded.');
  });

  it('has the same run with and without a plan, and its recording replays', async () => {
    const job = { input: { files: { ...single, ...withWorkers(1) } }, failure: 'crash' } as const;
    const { verdict } = await runJob(job);
    expect((await runJob({ ...job, target: { workloads: [0] } })).verdict).toEqual(verdict);
    expect(verdict?.survived).toBe(false);
    const recording = parseRecording(JSON.stringify(verdict?.recording));
    expect(recording.moment).toBeGreaterThan(verdict?.failedAt ?? Infinity);
    expect(recording.view).toMatchObject({ selected: { kind: 'request' } });
    expect((await replayRecording(recording, createInThread(programs))).hash).toBe(recording.hash);
  });
});
