// Pods and claims under a LimitRange. A namespace gets only one, because a real server applies several in random order.
import { pick, type ScenarioGenerator } from '../steps.testing.ts';
import { newNamespace, oneIn, pathIn, someOf, store, times } from './parts.testing.ts';
import { AMOUNTS, claimUpdate, existingObjects, newClaim, newPod, podUpdate } from './resources.testing.ts';

const COMPUTE = ['cpu', 'cpu', 'memory', 'memory', 'ephemeral-storage'];

export const limitRangeScenario: ScenarioGenerator = (random, id) => {
  const amount = (name: string, first: number, last: number) => ({
    [name]: AMOUNTS[name]?.[first + random.below(last - first + 1)],
  });
  // Each bound names one resource, because a real server also reports those in random order.
  const bounds = (odds: number) => ({
    min: oneIn(random, odds, amount(pick(random, COMPUTE), 1, 2)),
    max: oneIn(random, odds, amount(pick(random, COMPUTE), 5, 6)),
    maxLimitRequestRatio: oneIn(random, 2 * odds, { [pick(random, COMPUTE)]: pick(random, ['1', '2', '2.5']) }),
  });
  const defaults = (first: number): object =>
    Object.assign({}, ...someOf(random, COMPUTE).map((name) => amount(name, first, first + 1)));
  const limits = [
    { type: 'Container', ...bounds(3), default: defaults(4), defaultRequest: defaults(2) },
    { type: 'Pod', ...bounds(2), ...oneIn(random, 5, { max: { 'hugepages-2Mi': '4Mi' } }) },
    { type: 'PersistentVolumeClaim', min: oneIn(random, 2, amount('storage', 1, 2)), max: amount('storage', 2, 5) },
  ].filter(() => random.chance(2, 3));
  const requests = [...times(4, () => newPod), podUpdate, newClaim, claimUpdate];
  return [
    ...newNamespace(id),
    ...existingObjects(random, id),
    store(pathIn(id, 'limitranges'), { metadata: { name: 'limits' }, spec: { limits } }),
    ...times(20, () => pick(random, requests)(random, id)),
  ];
};
