import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import type { Topology } from '../../cluster/topology.ts';
import { InvariantChecks } from '../../observe/invariants/index.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { createRandom } from '../../sim/random.ts';
import { expectUpgraded, machinesOf, runAll, upgradeCommands } from './upgrade.testing.ts';

const [WRITER, OPERATOR] = [2, 3];
const WRITE_LOOP =
  'i=0; until [ -e stop ]; do i=$((i+1)); kubectl create configmap write-$i --request-timeout=2s; sleep 1; done';

const send = (cluster: Cluster, message: object) =>
  cluster.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(message) });
const outputOf = (cluster: Cluster, session: number): string => cluster.view.sessions.get(session)?.text ?? '';

async function startInBackground(cluster: Cluster, session: number, text: string): Promise<void> {
  await cluster.type('true', SECOND, session);
  send(cluster, { session, kind: 'line', text });
}

const commandsOf = (cluster: Cluster, machines = machinesOf(cluster)): readonly string[] =>
  machines.flatMap(upgradeCommands).filter((line) => !line.includes('upgrade plan'));

/** Returns when kubeadm begins to pull images, which is its first change to the machine. */
async function startUpgrade(seed: number, topology: Partial<Topology>) {
  const checks = new InvariantChecks();
  const cluster = new Cluster({ seed, topology, onTrace: (events) => checks.see(events) });
  await cluster.boot();
  await startInBackground(cluster, WRITER, WRITE_LOOP);
  await startInBackground(cluster, OPERATOR, commandsOf(cluster).join(' && '));
  expect(await cluster.runUntil(() => outputOf(cluster, OPERATOR).includes('Pulling images'), MINUTE)).toBe(true);
  return { cluster, checks };
}

const isFinished = (cluster: Cluster, machine: string): boolean =>
  outputOf(cluster, OPERATOR).includes(`node/${machine} uncordoned`);

/** Stops early, and returns true, when only the last kubelet's restart is left. */
const runUpgradeFor = (cluster: Cluster, limit: Micros): Promise<boolean> =>
  cluster.runUntil(
    () => outputOf(cluster, OPERATOR).match(/kubelet set on hold/g)?.length === machinesOf(cluster).length,
    limit,
  );

describe.each([
  { topology: { controlPlanes: 1, workers: 0 }, seeds: 10 },
  { topology: { controlPlanes: 3, workers: 1 }, seeds: Number(process.env['UPGRADE_SEEDS'] ?? 4) },
])('$topology @sweep', ({ topology, seeds }) => {
  let duration: Micros;
  beforeAll(async () => {
    const { cluster } = await startUpgrade(0, topology);
    const start = cluster.now;
    expect(await runUpgradeFor(cluster, 10 * MINUTE), outputOf(cluster, OPERATOR)).toBe(true);
    duration = cluster.now - start;
  });

  it.each(Array.from({ length: seeds }, (_, index) => index + 1))(
    'a power cut loses no acknowledged write, and the upgrade can be finished (seed %i)',
    async (seed) => {
      const { cluster, checks } = await startUpgrade(seed, topology);
      const machines = machinesOf(cluster);
      // Each seed gets its own slice of the upgrade, so that together they cover all of it.
      const slice = Math.floor(duration / seeds);
      await runUpgradeFor(cluster, (seed - 1) * slice + createRandom(seed, 'power cut').below(slice));
      const remaining = machines.filter((machine) => !isFinished(cluster, machine));
      expect(remaining).not.toEqual([]);
      // Odd seeds hit every machine, and even ones only the machine that is being upgraded.
      const victims = seed % 2 === 1 ? machines : remaining.slice(0, 1);
      for (const machine of victims) cluster.fault(`power-off ${machine}`);
      send(cluster, { session: OPERATOR, kind: 'interrupt' });
      await cluster.runFor(3 * SECOND);
      expect(outputOf(cluster, WRITER)).toContain(' created');
      for (const machine of victims) cluster.fault(`power-on ${machine}`);

      await runAll(
        cluster,
        ...victims.map(
          (machine) =>
            `until ssh ${machine} kubectl --kubeconfig /etc/kubernetes/kubelet.conf get --raw /readyz; do sleep 1; done`,
        ),
        'until kubectl wait --for=condition=Ready nodes --all; do sleep 1; done',
        ...commandsOf(cluster, remaining),
        'touch stop',
      );
      await expectUpgraded(cluster);
      const acknowledged = outputOf(cluster, WRITER).match(/configmap\/write-\d+(?= created)/g) ?? [];
      const stored = (await runAll(cluster, 'kubectl get configmaps -o name')).split('\n');
      expect(acknowledged.length).toBeGreaterThan(10);
      expect(acknowledged.filter((name) => !stored.includes(name))).toEqual([]);
      expect(checks.violations).toEqual([]);
    },
  );
});
