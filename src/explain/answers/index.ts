import type { Micros } from '../../sim/env.ts';
import type { History } from '../../observe/model/history.ts';
import { isCustomKey, partsOfKey } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { machineOf } from '../../observe/model/node-names.ts';
import { sentence } from '../../observe/selectors/words.ts';
import { cutsIn, faultsOnLink } from '../../observe/selectors/links.ts';
import { WAITING_PODS, type Subject } from '../subject.ts';
import type { Answer } from './answer.ts';
import { answerOfAutoscaler } from './autoscaler.ts';
import { answerOfBudget } from './budget.ts';
import { answerOfClaim } from './claim.ts';
import { answerOfComponent } from './component.ts';
import { answerOfConfiguration } from './configuration.ts';
import { answerOfCustomResource, answerOfDefinition } from './custom-resource.ts';
import { answerOfAbsent } from './deletion.ts';
import { withDeadEndpoint } from './endpoint.ts';
import { answerOfGatewayApi } from './gateway.ts';
import { answerOfIngress } from './ingress.ts';
import { answerOfCronJob, answerOfJob } from './job.ts';
import { answerOfMissingPart, forLackOf } from './missing-part.ts';
import { answerOfAbandonedNode, answerOfMachine } from './node.ts';
import { answerOfPod } from './pod.ts';
import { withHarm } from './pod-faults.ts';
import { answerOfPolicy } from './policy.ts';
import { withConcern } from './reported.ts';
import { answerOfService } from './service.ts';
import { answerOfWaitingPods } from './waiting.ts';
import { answerOfWorkload } from './workload.ts';

/** The answer to "Why is it in this state?", from the present state alone. `epoch`: the wall clock at the start of the run. */
export function answerOf(world: World, history: History, subject: Subject, epoch: Micros): Answer | undefined {
  const { target, stored } = subject;
  const missingPart = answerOfMissingPart({ world, history }, subject);
  if (missingPart !== undefined) return missingPart;
  const answer = answerByRule(world, history, subject, epoch);
  if (stored === undefined || target.kind === 'component') return answer;
  return withHarm({ world, history }, stored, withConcern(world, stored, epoch, answer));
}

function answerByRule(world: World, history: History, subject: Subject, epoch: Micros): Answer | undefined {
  const { target, stored } = subject;
  switch (target.kind) {
    case 'pod':
      return stored === undefined
        ? answerOfAbsent(world, history, subject)
        : withDeadEndpoint(world, stored, answerOfPod(world, history, stored, epoch));
    case 'machine':
      return answerOfChange(world, target.host) ?? answerOfMachine({ world, history, epoch }, target.host);
    case 'component':
      return answerOfComponent(world, history, target.host, target.program);
    case 'link':
      return answerOfLink(world, target.a, target.b);
    case 'request':
    case 'command':
    case 'zone':
    case 'run':
      return undefined;
    case 'object': {
      if (target.key === WAITING_PODS)
        return (
          forLackOf({ world, history }, 'kube-scheduler', 'New Pods stay Pending') ??
          answerOfWaitingPods(world, history)
        );
      if (stored === undefined) return answerOfAbsent(world, history, subject);
      return answerOfObject(world, history, stored, epoch);
    }
  }
}

function answerOfObject(world: World, history: History, stored: StoredObject, epoch: Micros): Answer | undefined {
  const { resource, name } = partsOfKey(stored.key);
  switch (resource) {
    case 'pods':
      return withDeadEndpoint(world, stored, answerOfPod(world, history, stored, epoch));
    case 'nodes':
      return answerOfAbandonedNode(world, name) ?? answerOfMachine({ world, history, epoch }, machineOf(world, name));
    case 'services':
      return answerOfService(world, history, stored, epoch);
    case 'ingress':
      return answerOfIngress({ world, history }, stored);
    case 'jobs':
      return answerOfJob(world, history, stored, epoch);
    case 'cronjobs':
      return answerOfCronJob(world, stored, epoch);
    case 'horizontalpodautoscalers':
      return answerOfAutoscaler(world, history, stored);
    case 'poddisruptionbudgets':
      return answerOfBudget(world, stored);
    case 'networkpolicies':
      return answerOfPolicy(world, stored);
    case 'configmaps':
      return answerOfConfiguration(world, stored, 'ConfigMap');
    case 'secrets':
      return answerOfConfiguration(world, stored, 'Secret');
    case 'persistentvolumeclaims':
      return answerOfClaim(world, stored);
    case 'deployments':
    case 'replicasets':
    case 'statefulsets':
    case 'daemonsets':
    case 'controllers':
      return answerOfWorkload(world, history, stored, epoch);
    case 'customresourcedefinitions':
      return answerOfDefinition(world, stored);
    default:
      if (!isCustomKey(stored.key)) return undefined;
      return answerOfGatewayApi(world, stored.key) ?? answerOfCustomResource(world, stored);
  }
}

/** The cloud needs time for its machines. */
function answerOfChange({ changing, machines }: World, host: string): Answer | undefined {
  const state = changing.get(host);
  if (state === undefined || (state === 'stopping' && machines.get(host)?.state === 'off')) return undefined;
  const says =
    state === 'starting'
      ? 'The cloud is starting this machine. Its kubelet will then join the cluster.'
      : 'The cloud is shutting this machine down. Its Pods have up to 30 s to terminate.';
  return { bad: false, says };
}

function answerOfLink(world: World, a: string, b: string): Answer {
  const isCut = cutsIn(world, [...world.machines.keys()]).some(
    (cut) => (cut.a === a && cut.b === b) || (cut.a === b && cut.b === a),
  );
  if (!isCut) {
    const faults = faultsOnLink(world.faults.values(), a, b);
    return faults.length === 0
      ? { bad: false, says: 'The link is up in both directions.' }
      : {
          bad: true,
          says: 'The link is up but degraded.',
          details: faults.map(({ text }) => sentence(text)),
        };
  }
  const off = [a, b].find((host) => world.machines.get(host)?.state === 'off');
  return {
    bad: true,
    says:
      off === undefined
        ? 'Packets are being dropped because you cut this link.'
        : `The link is down because ${off} has no power.`,
  };
}
