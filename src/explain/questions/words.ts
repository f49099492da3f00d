// Lessons name the subject of a question in words.
import { partsOfKey, PREFIX } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import { machineOf } from '../../observe/model/node-names.ts';
import {
  etcdMembers,
  isDeletedOrTerminating,
  lastPodWrites,
  pageLoads,
  podTarget,
  schedulers,
  visits,
} from './candidates.ts';
import { changingCommands } from './commit.ts';
import type { Facts } from './question.ts';

const MAX_PODS = 20;

const objects =
  (prefix: string) =>
  ({ history }: Facts, name: string): Target[] =>
    [...history.byKey.keys()]
      .filter((key) => key.startsWith(prefix) && partsOfKey(key).name === name)
      .map((key) => ({ kind: 'object', key }));

const NAMED = new Map<string, (facts: Facts, name: string) => Target[]>([
  [
    'node',
    ({ world }, name) => {
      const host = machineOf(world, name);
      return world.machines.has(host) ? [{ kind: 'machine', host }] : [];
    },
  ],
  [
    'pod',
    (facts, name) => {
      const all = lastPodWrites(facts).filter(({ key }) => `${partsOfKey(key).name}-`.startsWith(`${name}-`));
      const deleted = all.filter(({ value }) => isDeletedOrTerminating(value)).slice(0, MAX_PODS);
      return [...deleted, ...all.filter(({ value }) => !isDeletedOrTerminating(value)).slice(0, MAX_PODS)].map(
        podTarget,
      );
    },
  ],
  ['service', objects(PREFIX.services)],
  ['deployment', objects(PREFIX.deployments)],
  ['statefulset', objects(PREFIX.statefulsets)],
  ['job', objects(PREFIX.jobs)],
  ['horizontalpodautoscaler', objects('/registry/horizontalpodautoscalers/')],
  ['networkpolicy', objects('/registry/networkpolicies/')],
  ['poddisruptionbudget', objects('/registry/poddisruptionbudgets/')],
]);

const SINGLE = new Map<string, (facts: Facts) => Target[]>([
  ['etcd', (facts) => etcdMembers(facts).slice(0, 1)],
  ['scheduler', schedulers],
  ['browser', (facts) => [...pageLoads(facts, true).slice(0, 1), ...pageLoads(facts).slice(0, 1)]],
  [
    'visit',
    (facts) => [
      ...visits(facts, 'failed', 'slow').slice(0, 1),
      ...visits(facts, 'failed').slice(0, 1),
      ...visits(facts, 'slow').slice(0, 1),
      ...visits(facts).slice(0, 1),
    ],
  ],
  [
    'command',
    (facts) =>
      changingCommands(facts)
        .slice(0, 1)
        .map(({ id }) => ({ kind: 'command', id })),
  ],
]);

/** The subjects that the first words can mean, and the remaining words. */
export function targetOfWords(
  facts: Facts,
  [kind = '', ...words]: readonly string[],
): { targets: Target[]; rest: readonly string[] } {
  const single = SINGLE.get(kind);
  if (single !== undefined) return { targets: single(facts), rest: words };
  const named = NAMED.get(kind);
  const [name, ...rest] = words;
  if (named !== undefined && name !== undefined) return { targets: named(facts, name), rest };
  const kinds = [...[...NAMED.keys()].map((word) => `${word} NAME`), ...SINGLE.keys()];
  throw new Error(`unknown subject "${kind}"; expected one of: ${kinds.join(', ')}`);
}
