import { expect, it } from 'vitest';
import type { TerminalInput } from '../cli/terminal/messages.ts';
import { hasManifest } from '../observe/model/setup-files.ts';
import { MINUTE, SECOND } from '../sim/env.ts';
import { createRandom } from '../sim/random.ts';
import { Builder, DEPLOY, VISIT } from './hand-built.testing.ts';
import { PARTS } from './parts.ts';

const SEEDS = Array.from({ length: Number(process.env['BUILDER_SEEDS'] ?? 2) }, (_, index) => index + 1);

it.each(SEEDS)('reaches the last goal with the parts in random order %i @sweep', async (seed) => {
  const random = createRandom(seed, 'order');
  const builder = new Builder(seed);
  await builder.run.prepare();
  let todo = [...PARTS.map(({ name }) => name), ...(['kubelet', 'control-plane', 'shop'] as const)];
  // The first round adds the static Pods, so whatever came too early must work in the second.
  for (const isRetry of [false, true]) {
    const failed: typeof todo = [];
    while (todo.length > 0) {
      const [name = 'shop'] = todo.splice(random.below(todo.length), 1);
      const lines = name === 'shop' ? [DEPLOY] : builder.commandsFor(name);
      // Most students press Ctrl-C before kubeadm gives up.
      const patience = random.chance(1, 5) ? 6 * MINUTE : (1 + random.below(20)) * SECOND;
      if (isRetry) await builder.type(...lines);
      else if (!(await builder.attempt(lines, patience))) failed.push(name);
      if (random.chance(1, 2)) await builder.run.cluster.runFor(random.below(15) * SECOND);
    }
    await builder.untilGoals(1, 6 * MINUTE);
    todo = failed;
  }
  expect(PARTS.flatMap(({ name }) => builder.commandsFor(name))).toEqual([]);
  await builder.type(VISIT);
  await builder.untilGoals(9, 6 * MINUTE);
  await builder.until('count api-servers = 3');
  await builder.type('fault power-off cp-1');
  await builder.until('api-servers = cp-2,cp-3');
  await builder.type('kubectl rollout restart deployment shop');
  const advice = /`(kubectl.*coredns)`/.exec(builder.nextGoal?.hint ?? '')?.[1];
  if (advice !== undefined) await builder.type(advice);
  await builder.untilGoals(10);
  expect(builder.invariants.violations).toEqual([]);
});

it('recovers from a reset, a stale or missing kubeconfig, and an interrupted join', async () => {
  const builder = new Builder(1);
  await builder.run.prepare();
  await builder.type('cp ~/.kube/config stale.conf', 'ssh cp-1 sudo kubeadm reset -f');
  expect(builder.nextGoal?.note).toContain("kubelet isn't running");
  await builder.add('etcd', 'kube-apiserver', 'kube-controller-manager');
  for (const line of ['kubectl --kubeconfig stale.conf get nodes', 'ssh cp-1 kubectl get nodes']) {
    await builder.untilGoals(1);
    await builder.attempt([line]);
    expect(builder.nextGoal?.note, builder.transcript.slice(-400)).toContain('no valid kubeconfig');
    await builder.type('kubectl get nodes');
  }
  const lines = builder.commandsFor('control-plane');
  await builder.type(...lines.slice(0, -1));
  const { cluster } = builder.run;
  const send = (message: TerminalInput) =>
    cluster.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(message) });
  send({ session: 1, kind: 'line', text: lines.at(-1) ?? '' });
  await cluster.runUntil(() => hasManifest(builder.world, 'cp-2', 'etcd'), MINUTE);
  send({ session: 1, kind: 'interrupt' });
  await builder.until('running etcd has cp-2 and elapsed > 8s');
  expect(builder.commandsFor('control-plane')).toContain('ssh cp-2 sudo kubeadm reset -f');
  await builder.add('control-plane');
  await builder.until('api-servers = cp-1,cp-2 and etcd-followers = cp-2');
});
