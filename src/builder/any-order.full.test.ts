import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../sim/env.ts';
import { createRandom } from '../sim/random.ts';
import { Builder, DEPLOY, VISIT } from './hand-built.testing.ts';
import { PARTS } from './parts.ts';

const SEEDS = Array.from({ length: Number(process.env['BUILDER_SEEDS'] ?? 3) }, (_, index) => index + 1);

it.each(SEEDS)('reaches the last goal with the parts in random order %i', async (seed) => {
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
