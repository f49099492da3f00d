// Ports in a Pod and on its node: who holds them, and the probes that go there.
import type { ContainerPort, Pod } from '../../api/types.gen.ts';
import type { ContainerRun } from '../../observe/diagnosis/failing-container.ts';
import type { PodReason } from '../../observe/diagnosis/pod.ts';
import { machineOf } from '../../observe/model/node-names.ts';
import { podsInApiOn } from '../../observe/model/pods.ts';
import { between } from '../../observe/model/ring.ts';
import { controllerOf, hasEnded } from '../../observe/notices/pods.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { Facts } from '../questions/question.ts';
import type { Clue } from './clue.ts';

const MAX_NODES = 2;

const hostPortsOf = ({ spec }: Partial<Pod>): ContainerPort[] =>
  [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].flatMap(({ ports = [] }) =>
    ports.filter(({ hostPort }) => hostPort),
  );

function collide(a: ContainerPort, b: ContainerPort): boolean {
  const addresses = new Set([a.hostIP, b.hostIP].filter((ip) => ip && ip !== '0.0.0.0'));
  return a.hostPort === b.hostPort && a.protocol === b.protocol && addresses.size < 2;
}

/** For the nodes that the scheduler rejected for lack of free ports. */
export function hostPortClues({ world, history }: Facts, pod: Partial<Pod>): Clue[] {
  const verdicts = history.schedules.get(pod.metadata?.uid ?? '')?.at(-1)?.verdicts ?? [];
  const nodes = verdicts.filter(({ rejectedBy }) => rejectedBy?.plugin === 'NodePorts').slice(0, MAX_NODES);
  const others = nodes
    .flatMap(({ node }) => podsInApiOn(world, machineOf(world, node)))
    .map(({ key }) => readAs('pods', world.pods.get(key)));
  return others.flatMap((other) => {
    const port = hostPortsOf(other).find((held) => hostPortsOf(pod).some((wanted) => collide(held, wanted)));
    if (port === undefined || hasEnded(other)) return [];
    const owner = controllerOf(other);
    const sibling = owner && owner.uid === controllerOf(pod)?.uid ? `, which belongs to the same ${owner.kind}` : '';
    const place = `hostPort ${port.hostPort ?? 0} on ${other.spec?.nodeName ?? ''}`;
    return [{ says: `Its ${place} is held by Pod ${other.metadata?.name ?? ''}${sibling}.` }];
  });
}

/** Who had the port that a container couldn't listen on. */
export function takenPortClues({ history }: Facts, { metadata }: Partial<Pod>, { process, to }: ContainerRun): Clue[] {
  const taken = between(history.takenPorts, 0, to).findLast(({ source }) => source === process);
  if (taken === undefined || taken.holder.id === process) return [];
  const { program, partOf } = taken.holder;
  const isSibling = partOf?.namespace === metadata?.namespace && partOf?.pod === metadata?.name;
  if (isSibling)
    return [
      {
        says: `Container ${partOf?.container ?? ''} was already listening on port ${taken.port}. A Pod's containers share one IP address, and containerPort doesn't change the port that a program uses.`,
      },
    ];
  const holder = partOf === undefined ? program : `Pod ${partOf.pod}`;
  return [
    { says: `With hostNetwork it shares its node's ports, and ${holder} was already listening on port ${taken.port}.` },
  ];
}

/** Where a failed probe connected, if that wasn't the Pod. */
export function probeHostClues({ spec, status }: Partial<Pod>, name: string, reason: PodReason): Clue[] {
  const container = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].find((each) => each.name === name);
  const [, kind] = /^(Liveness|Readiness|Startup) probe/.exec(('message' in reason && reason.message) || '') ?? [];
  const probes = {
    Liveness: container?.livenessProbe,
    Readiness: container?.readinessProbe,
    Startup: container?.startupProbe,
  };
  const probe = kind === undefined ? undefined : probes[kind as keyof typeof probes];
  const host = (probe?.httpGet ?? probe?.tcpSocket)?.host;
  if (!host || host === status?.podIP || spec?.hostNetwork) return [];
  return [{ says: `The probe sets host, so the kubelet connected from the node to ${host}, not to the Pod's IP.` }];
}
