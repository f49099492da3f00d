import { diagnoseRequest } from '../../observe/diagnosis/request.ts';
import { RECOVERY } from '../../observe/notices/visits-fail.ts';
import { ROUTES } from '../../observe/selectors/gateways.ts';
import { conditionOf } from '../../api/conditions.ts';
import { refusalOf } from '../../observe/diagnosis/connection.ts';
import { firstOverload } from '../../observe/diagnosis/overload.ts';
import { diagnosePod } from '../../observe/diagnosis/pod.ts';
import { diagnoseService, leadsNowhere } from '../../observe/diagnosis/service.ts';
import { partsOfKey, readAs } from '../../observe/store/stored.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import { versionsOf } from '../../observe/model/writes.ts';
import { membersOf } from '../../observe/selectors/members.ts';
import { SECOND } from '../../sim/env.ts';
import { backendsOf } from '../answers/ingress.ts';
import { lastDecision, stepsToWrite } from '../questions/chain.ts';
import type { Facts } from '../questions/question.ts';
import type { Step } from '../why.ts';
import { lastChange } from './changes.ts';
import { causesOfOverload } from './overload.ts';
import { causesOfPod } from './pod.ts';
import { causesOfBackend, causesOfConnection, causesOfRequest } from './request.ts';
import { causesOfService } from './service.ts';

const WORKLOADS = ['deployments', 'replicasets', 'statefulsets', 'daemonsets', 'controllers'];

/** An object in a bad state. Undefined: no diagnosis has found the trouble. */
export function causesOfObject(facts: Facts, stored: StoredObject): Step[] | undefined {
  const { world, epoch } = facts;
  const { resource, namespace = '', name } = partsOfKey(stored.key);
  if (resource === 'pods') {
    const causes = causesOfPod(facts, readAs('pods', stored), world.now);
    return causes.length > 0 ? causes : (causesOfQueue(facts, [stored]) ?? []);
  }
  if (resource === 'services') {
    const reason = diagnoseService(facts, { namespace, name });
    const refused = refusalOf(facts, reason);
    return leadsNowhere(reason) ? causesOfService(facts, reason) : refused && causesOfConnection(facts, refused);
  }
  if (resource === 'ingress') {
    const broken = backendsOf(facts, stored).find(({ service }) => leadsNowhere(service));
    return broken && causesOfBackend(facts, stored.key, broken.service);
  }
  if (stored.key.startsWith(ROUTES)) {
    const failed = facts.history.routings.items.findLast(
      ({ rule, status }) => status >= 500 && ROUTES + (rule?.route ?? '') === stored.key,
    );
    const request = failed && failed.at > world.now - RECOVERY ? diagnoseRequest(facts, failed.cause ?? '') : undefined;
    return request && causesOfRequest(facts, request);
  }
  if (!WORKLOADS.includes(resource)) return undefined;
  const refusal = conditionOf(readAs('deployments', stored).status?.conditions, 'ReplicaFailure')?.message;
  if (refusal !== undefined) return causesOfRejection(facts, stored.key, refusal);
  const pod = membersOf(world, stored.key)
    .flatMap(({ key }) => world.pods.get(key) ?? [])
    .map((member) => readAs('pods', member))
    .findLast(
      (member) =>
        !['ready', 'succeeded', 'terminating', 'starting'].includes(diagnosePod(world, member, epoch + world.now).kind),
    );
  return pod ? causesOfPod(facts, pod, world.now) : causesOfQueue(facts, membersOf(world, stored.key));
}

function causesOfQueue(facts: Facts, pods: readonly { readonly key: string }[]): Step[] | undefined {
  const overload = firstOverload(facts, pods);
  return overload && causesOfOverload(facts, overload);
}

/** The API server refuses a workload's pods, and its message names the rule. */
function causesOfRejection(facts: Facts, key: string, message: string): Step[] {
  const { now } = facts.world;
  const { namespace = '' } = partsOfKey(key);
  const versions = versionsOf(facts, 'deployments', key, now);
  const quota = /quota: ([^\s,:]+)/.exec(message)?.[1];
  const account = /serviceaccount "(.+)" not found/.exec(message)?.[1];
  const rule =
    (quota && lastDecision(facts, `/registry/resourcequotas/${namespace}/${quota}`)) ??
    (account && lastDecision(facts, `/registry/serviceaccounts/${namespace}/${account}`)) ??
    (message.includes('violates PodSecurity') &&
      lastChange(
        versionsOf(facts, 'pods', `/registry/namespaces/${namespace}`, now),
        ({ metadata }) => metadata?.labels?.['pod-security.kubernetes.io/enforce'],
      ));
  const refused = lastChange(versions, ({ status }) => conditionOf(status?.conditions, 'ReplicaFailure')?.status);
  const last = refused && lastDecision(facts, key, undefined, refused.at);
  // A change that the API server accepted Pods for didn't cause a later rejection.
  const asked = refused && last && refused.at - last.at < 20 * SECOND ? last : undefined;
  return [
    ...(rule ? stepsToWrite(facts, rule) : []),
    ...(account || !rule || (asked?.at ?? 0) > rule.at ? stepsToWrite(facts, asked) : []),
  ];
}
