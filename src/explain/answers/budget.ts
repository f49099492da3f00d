import { conditionOf } from '../../api/conditions.ts';
import { formatSelector, labelSelector } from '../../api/selector.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { missing } from './duties.ts';

/** How many evictions a PodDisruptionBudget allows, from the numbers of its controller. */
export function answerOfBudget(world: World, stored: StoredObject): Answer {
  const { metadata, spec, status } = readAs('poddisruptionbudgets', stored);
  const late = missing(world, '', 'reconcile');
  if (status === undefined || status.observedGeneration !== metadata?.generation)
    return {
      bad: late.length > 0,
      says: 'It allows no eviction until its controller has counted the pods.',
      missing: late,
    };
  const condition = conditionOf(status.conditions, 'DisruptionAllowed');
  if (condition?.reason === 'SyncFailed')
    return {
      bad: true,
      says: 'It allows no eviction, because its controller cannot count the pods.',
      details: [condition.message ?? ''],
    };
  const { disruptionsAllowed = 0, currentHealthy = 0, desiredHealthy = 0, expectedPods = 0 } = status;
  const selector = formatSelector(labelSelector(spec?.selector));
  if (expectedPods === 0 && currentHealthy === 0)
    return {
      bad: true,
      says: `It protects nothing: it counts no pod${selector === '' ? '' : ` with ${selector}`}.`,
      missing: late,
    };
  if (spec?.minAvailable === undefined && spec?.maxUnavailable === undefined)
    return { bad: true, says: 'It allows no eviction, because it sets neither minAvailable nor maxUnavailable.' };
  const allows = disruptionsAllowed === 0 ? 'no eviction' : counted(disruptionsAllowed, 'eviction');
  return {
    bad: currentHealthy < desiredHealthy,
    says: `It allows ${allows} now: ${currentHealthy} of ${counted(expectedPods, 'pod')} ${currentHealthy === 1 ? 'is' : 'are'} healthy, and ${desiredHealthy} must stay.`,
    details: [
      'It limits evictions, such as those of kubectl drain. It cannot stop kubectl delete or a failing machine.',
    ],
    missing: late,
  };
}
