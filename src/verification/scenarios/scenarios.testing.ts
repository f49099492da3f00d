import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runTranscript } from '../../lib/datadriven.ts';
import { Scenario } from './scenario.ts';

/** These run with every `npm test`: one short transcript for each area. */
export const QUICK = [
  'control-plane/rebooted-control-plane.txt',
  'network/visitors.txt',
  'nodes/worker-without-power.txt',
  'workloads/pod-failures.txt',
];

/** These run only in the sweep, to keep CI within its time limit. */
const SWEEP = [
  'control-plane/changed-settings.txt',
  'control-plane/component-mounts.txt',
  'control-plane/damaged-logs.txt',
  'control-plane/forced-etcd.txt',
  'control-plane/full-disk.txt',
  'control-plane/local-wiring.txt',
  'control-plane/lost-quorum.txt',
  'control-plane/replaced-member.txt',
  'control-plane/tokens.txt',
  'network/cloud-routes.txt',
  'network/debug-services.txt',
  'network/dns-plugins.txt',
  'network/flushed-rules.txt',
  'network/ingress-controllers.txt',
  'network/ingress-settings.txt',
  'network/minikube.txt',
  'network/near-endpoints.txt',
  'nodes/out-of-memory.txt',
  'nodes/replaced-workers.txt',
  'nodes/stopped-kubelet.txt',
  'workloads/autoscaling.txt',
  'workloads/broken-rollout.txt',
  'workloads/jobs.txt',
];

export const slowScenariosIn = (area: string): string[] =>
  readdirSync(join(import.meta.dirname, area))
    .map((name) => `${area}/${name}`)
    .filter((path) => path.endsWith('.txt') && !QUICK.includes(path))
    .sort();

export function testScenarios(paths: readonly string[]): void {
  for (const path of paths)
    it(`${path} matches its transcript${SWEEP.includes(path) ? ' @sweep' : ''}`, async () => {
      const scenario = new Scenario();
      const differences = await runTranscript(join(import.meta.dirname, path), (command, words, input) =>
        scenario.run(command, words, input),
      );
      expect(differences).toEqual([]);
    });
}
