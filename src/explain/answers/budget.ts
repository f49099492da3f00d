import { conditionOf } from '../../api/conditions.ts';
import { formatSelector, labelSelector } from '../../api/selector.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { missingWork } from './duties.ts';

/** How many evictions a PodDisruptionBudget allows, from the numbers of its controller. */
export function answerOfBudget(world: World, stored: StoredObject): Answer {
  const { metadata, spec, status } = readAs('poddisruptionbudgets', stored);
  const late = missingWork(world, '', 'reconcile');
  if (status === undefined || status.observedGeneration !== metadata?.generation)
    return {
      bad: late.length > 0,
      says: 'It allows no evictions until its controller has counted the Pods.',
      missing: late,
    };
  const condition = conditionOf(status.conditions, 'DisruptionAllowed');
  if (condition?.reason === 'SyncFailed')
    return {
      bad: true,
      says: "It allows no evictions because its controller can't count the Pods.",
      details: [condition.message ?? ''],
    };
  const { disruptionsAllowed = 0, currentHealthy = 0, desiredHealthy = 0, expectedPods = 0 } = status;
  const selector = formatSelector(labelSelector(spec?.selector));
  if (expectedPods === 0 && currentHealthy === 0)
    return {
      bad: true,
      says: `It protects nothing because it finds no Pods${selector === '' ? '' : ` with ${selector}`}.`,
      missing: late,
    };
  if (spec?.minAvailable === undefined && spec?.maxUnavailable === undefined)
    return { bad: true, says: 'It allows no evictions because it sets neither minAvailable nor maxUnavailable.' };
  const allows = disruptionsAllowed === 0 ? 'no evictions' : counted(disruptionsAllowed, 'eviction');
  return {
    bad: currentHealthy < desiredHealthy,
    says: `It currently allows ${allows}: ${currentHealthy} of ${counted(expectedPods, 'Pod')} ${currentHealthy === 1 ? 'is' : 'are'} healthy, and it requires ${desiredHealthy}.`,
    details: [
      "It limits voluntary evictions, as in kubectl drain, but can't prevent kubectl delete or a node failure.",
    ],
    missing: late,
  };
}
