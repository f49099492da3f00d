// Random stories, and the same stories with harmless commands between their steps.
import type { Pod, Service } from '../../api/types.gen.ts';
import { Cluster, podsOf, type ClusterOptions } from '../../cluster/cluster.ts';
import { SECOND, type Micros, type Random } from '../../sim/env.ts';
import { createRandom } from '../../sim/random.ts';
import type { Input } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';

const START = 25 * SECOND;
const STEP = 8 * SECOND;

export function typed(at: Micros, text: string, session = 1): Input {
  return { at, kind: 'text', process: 'laptop/terminal', text: JSON.stringify({ session, kind: 'line', text }) };
}

/** A cluster that notes each choice that users can see. The harmless commands use the word "other". */
export class Told {
  readonly cluster: Cluster;
  readonly facts = new Set<string>();

  constructor(options: ClusterOptions) {
    this.cluster = new Cluster({ ...options, onTrace: (events) => events.forEach((event) => this.#see(event)) });
  }

  /** Sorted, because two independent things may happen in either order. */
  async factsAt(until: Micros): Promise<string[]> {
    await this.cluster.runUntilTime(until);
    for (const [name, { role, term }] of this.cluster.view.members) this.facts.add(`${name} ${role} ${term}`);
    return [...this.facts].filter((fact) => !fact.includes('other')).sort();
  }

  #see(event: TraceEvent): void {
    if (event.kind !== 'note') return;
    const { note } = event;
    if (note.type === 'lease' && note.state === 'acquired')
      this.facts.add(`${note.lease} ${note.holder.split('_')[0]}`);
    if (note.type === 'container') this.facts.add(`${note.pod} ${note.id}`);
    if (note.type !== 'etcd.apply') return;
    for (const { key, value } of note.changes)
      if (typeof value === 'string' && /^\/registry\/(?!events|masterleases|ranges|ipaddr)/.test(key))
        this.facts.add(`${key} ${choicesIn(value)}`);
  }
}

function choicesIn(value: string): string {
  const { metadata, spec } = JSON.parse(value) as Pod & Service;
  const ports = Array.isArray(spec?.ports) ? spec.ports.map(({ nodePort }) => nodePort) : [];
  return [metadata.uid, spec?.nodeName, spec?.clusterIP, ...ports, spec?.volumes?.at(-1)?.name].join(' ');
}

function oneOf<T>(random: Random, all: readonly T[]): T | undefined {
  return all[random.below(all.length)];
}

/** A command or a fault that may name the cluster's present pods and leader. */
function nextStep(random: Random, { view, now }: Cluster): Input {
  const pod = oneOf(random, podsOf(view, 'default'))?.metadata.name ?? 'none';
  const leader = [...view.members].find(([, { role }]) => role === 'leader')?.[0] ?? 'cp-1';
  const machine = `cp-${1 + random.below(3)}`;
  const step = oneOf(random, [
    `kubectl delete pod ${pod}`,
    `kubectl delete pod ${pod}`,
    `kubectl scale deployment web --replicas=${1 + random.below(6)}`,
    `kubectl create deployment api-${random.below(2)} --image=nginx --replicas=2`,
    'kubectl delete service web; kubectl expose deployment web --port=80 --type=NodePort',
    'kubectl delete pod solo --now; kubectl run solo --image=nginx',
    `kill ${leader}/etcd`,
    `kill ${machine}/kube-apiserver`,
    `kill ${machine}/kube-controller-manager`,
  ]);
  return step?.startsWith('kill') === true ? { at: now, kind: 'fault', command: step } : typed(now, step ?? '');
}

const HARMLESS = [
  'kubectl get pods -A; kubectl get nodes',
  'kubectl describe deployment web',
  'kubectl logs deployment/web',
  'kubectl exec deployment/web -- hostname',
  'kubectl get --raw /readyz',
  'kubectl create namespace other-N; kubectl create configmap other -n other-N',
  'kubectl create service nodeport other-N --tcp=80',
  'kubectl create deployment other-N --image=nginx --replicas=0',
  'kubectl run solo --image=nginx --dry-run=server',
  'kubectl expose deployment web --port=80 --type=NodePort --dry-run=server',
  'kubectl create namespace default',
  'kubectl delete pod other',
];

/** The facts of a random story alone, and with harmless commands. */
export async function tellTwice(seed: number, steps: number): Promise<readonly [string[], string[]]> {
  const random = createRandom(seed, 'story');
  const first = 'kubectl create deployment web --image=nginx --replicas=4; kubectl expose deployment web --port=80';
  const alone = new Told({ seed, inputs: [typed(START, first)] });
  const harmless: Input[] = [];
  for (let step = 1; step <= steps; step++) {
    await alone.cluster.runUntilTime(START + step * STEP);
    alone.cluster.kernel.addInput(nextStep(random, alone.cluster));
  }
  const until = START + steps * STEP + 25 * SECOND;
  for (let at = 15 * SECOND; at < until; at += SECOND + random.below(5 * SECOND))
    harmless.push(typed(at, oneOf(random, HARMLESS)?.replaceAll('-N', `-${harmless.length}`) ?? '', 2));
  const disturbed = new Told({ seed, inputs: [...alone.cluster.kernel.inputs, ...harmless] });
  return [await alone.factsAt(until), await disturbed.factsAt(until)];
}
