// Kubarium's side of a comparison: the API server with kubeadm's authorizers, and the controller that aggregates ClusterRoles.
import { fakeCache } from '../../client/controller/fake-cache.ts';
import { createHarness, type Harness } from '../../control-plane/kube-apiserver/harness.testing.ts';
import { reconcileAggregation } from '../../control-plane/kube-controller-manager/controllers/clusterrole-aggregation-controller.ts';
import type { ClusterRole } from '../../api/types.gen.ts';
import { parseFlags } from '../../lib/flags.ts';
import { deepEqual } from '../../lib/json.ts';
import { MILLISECOND } from '../../lib/time.ts';
import { ADMINISTRATOR, headersOf, verdictOf, type Step, type Verdict } from './steps.testing.ts';

export const SERVER_FLAGS = ['--authorization-mode=Node,RBAC', '--enable-admission-plugins=NodeRestriction'];
const CLUSTER_ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles';

export async function startSimulatedServer(): Promise<(step: Step) => Promise<Verdict>> {
  const harness = await createHarness({ flags: SERVER_FLAGS });
  let needsAggregation = true;
  return async (step) => {
    if (needsAggregation && !step.setup) {
      await aggregate(harness);
      needsAggregation = false;
    }
    const { name, groups } = step.user ?? ADMINISTRATOR;
    const headers = Object.entries({ ...headersOf(step), 'x-remote-user': name, 'x-remote-group': groups });
    const joined = Object.fromEntries(headers.map(([key, values]) => [key, [values].flat().join('\n')]));
    const reply = await harness.call(step.method, step.path, step.body, joined);
    if (step.setup) await harness.advance(10 * MILLISECOND);
    needsAggregation ||= step.setup === true && step.path.startsWith(CLUSTER_ROLES);
    return verdictOf(step, { code: reply.status, body: reply.body, warning: reply.headers['warning'] ?? '' });
  };
}

/** Runs the controller until it changes nothing, because an aggregated role can be part of another. */
async function aggregate(harness: Harness): Promise<void> {
  const list = async (): Promise<ClusterRole[]> => (await harness.call('GET', CLUSTER_ROLES)).body.items;
  const items = await list();
  const type = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole' };
  const cache = fakeCache(...items.map((role) => ({ ...role, ...type })));
  const request = { object: undefined, cache, memory: undefined, now: 0, uptime: 0, flags: parseFlags([]) };
  const writes = items.flatMap(
    ({ metadata }) => reconcileAggregation({ ...request, key: metadata.name, fileOf: () => undefined }).writes,
  );
  for (const write of writes) {
    if (write.do !== 'patch') throw new Error(`unexpected write: ${write.do}`);
    const path = `${CLUSTER_ROLES}/${write.name}?fieldManager=${write.fieldManager}&force=true`;
    const { status, text } = await harness.call('PATCH', path, write.patch, { 'content-type': write.type });
    if (status !== 200) throw new Error(text);
  }
  await harness.advance(10 * MILLISECOND);
  if (!deepEqual(await list(), items)) await aggregate(harness);
}
