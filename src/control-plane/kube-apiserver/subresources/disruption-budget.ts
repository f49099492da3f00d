// Asks the PodDisruptionBudget before an eviction. Models checkAndDecrement of pkg/registry/core/pod/storage/eviction.go.
import { withAllowance } from '../../../api/disruption.ts';
import { POD_DISRUPTION_BUDGET } from '../../../api/kinds/index.ts';
import { isPodReady, isPodTerminal } from '../../../api/pods.ts';
import { keyOf, prefixOf } from '../../../api/scheme.ts';
import { labelSelector, matchesLabels } from '../../../api/selector.ts';
import { failure, forbidden, notFound, tooManyRequests, type ApiError } from '../../../api/status.ts';
import type { KubeObject, Pod, PodDisruptionBudget } from '../../../api/types.gen.ts';
import { formatTime } from '../../../lib/time.ts';
import type { Server } from '../server.ts';

const TOO_SOON = "Cannot evict pod as it would violate the pod's disruption budget.";
const RETRY_SECONDS = 10;
const MOST_DISRUPTED = 2_000;

/** Why a Pod that could still become Ready wasn't charged. This only holds while the Pod doesn't change. */
export type Exemption = { readonly reason: 'pending' } | { readonly reason: 'unhealthy'; readonly budget: string };

/** Takes one disruption from the pod's budget. Throws TooManyRequests if none is left. */
export async function spendDisruption(server: Server, pod: Pod, dryRun: boolean): Promise<Exemption | undefined> {
  if (isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) return;
  if (pod.status?.phase === 'Pending') return { reason: 'pending' };
  const { namespace = '' } = pod.metadata;
  const budgets = await budgetsOf(server, pod);
  if (budgets.length > 1)
    throw failure(
      500,
      '',
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    );
  const [budget] = budgets;
  if (budget === undefined) return;
  if (mayLeaveUnhealthy(budget, pod)) return { reason: 'unhealthy', budget: budget.metadata.name };
  const key = keyOf(POD_DISRUPTION_BUDGET, namespace, budget.metadata.name);
  const now = formatTime(server.env.now());
  if (dryRun) {
    spend(budget, pod, now);
    return;
  }
  await server.store.update(key, server.storage(POD_DISRUPTION_BUDGET).cache.get(key), (current) => {
    if (current === undefined) throw notFound(POD_DISRUPTION_BUDGET, budget.metadata.name);
    return spend(asBudget(current), pod, now);
  });
  return undefined;
}

const refuse = (message: string, retryAfter: number): ApiError =>
  tooManyRequests(TOO_SOON, retryAfter, [{ reason: 'DisruptionBudget', message }]);

export const stillProcessing = (budget: string): ApiError =>
  refuse(`The disruption budget ${budget} is still being processed by the server.`, RETRY_SECONDS);

async function budgetsOf(server: Server, pod: Pod): Promise<readonly PodDisruptionBudget[]> {
  const { cache } = server.storage(POD_DISRUPTION_BUDGET);
  if (!cache.ready) await cache.fresh(0);
  return [...cache.range(prefixOf(POD_DISRUPTION_BUDGET, pod.metadata.namespace))]
    .map(([, object]) => asBudget(object))
    .filter(
      ({ spec }) => spec.selector !== undefined && matchesLabels(labelSelector(spec.selector), pod.metadata.labels),
    );
}

function asBudget(object: KubeObject): PodDisruptionBudget {
  return object as PodDisruptionBudget;
}

/** An unhealthy pod protects nobody, so it may go while the budget is met. */
function mayLeaveUnhealthy({ spec, status }: PodDisruptionBudget, pod: Pod): boolean {
  if (isPodReady(pod)) return false;
  if (spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {};
  return desiredHealthy > 0 && currentHealthy >= desiredHealthy;
}

function spend(budget: PodDisruptionBudget, pod: Pod, now: string): PodDisruptionBudget {
  const { status = {}, metadata } = budget;
  const { disruptionsAllowed: left = 0, desiredHealthy = 0, currentHealthy = 0, disruptedPods = {} } = status;
  if (Number(status.observedGeneration ?? 0) < Number(metadata.generation ?? 0)) throw stillProcessing(metadata.name);
  if (left < 0) throw forbidden(POD_DISRUPTION_BUDGET, metadata.name, 'pdb disruptions allowed is negative');
  if (Object.keys(disruptedPods).length > MOST_DISRUPTED) {
    const text = 'DisruptedPods map too big - too many evictions not confirmed by PDB controller';
    throw forbidden(POD_DISRUPTION_BUDGET, metadata.name, text);
  }
  if (left === 0) {
    const counts = `needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
    throw refuse(`The disruption budget ${metadata.name} ${counts}`, 0);
  }
  const spent = {
    ...status,
    disruptionsAllowed: left - 1,
    disruptedPods: { ...disruptedPods, [pod.metadata.name]: now },
  };
  return { ...budget, status: left === 1 ? withAllowance(budget, spent, now) : spent };
}
