import { UsageError, type Fault, type OnMap, type Target, type TargetKind } from './fault.ts';
import { scopeWords, type Scope } from './pod-target.ts';
import type { Scene, SceneHost } from './scene.ts';

/** What the page needs to offer a fault. */
export type OfferedFault = Pick<Fault<object>, 'name' | 'label' | 'sizes'> & { readonly onMap: OnMap };

const KINDS: Readonly<Record<TargetKind, readonly string[]>> = {
  machine: ['a machine'],
  process: ['a component'],
  link: ['a link'],
  pods: ['a Pod', 'a workload'],
  service: ['a Service'],
  call: ['an arrow'],
};

type View = 'machines' | 'apps' | 'calls';

/** Overrides for the views that don't draw every kind of target. */
const DRAWN: Readonly<Record<View, Partial<typeof KINDS>>> = {
  machines: { pods: ['a Pod'], service: [], call: [] },
  apps: { process: [], link: [], call: [] },
  calls: { process: [], link: [] },
};

/** `a machine, a component or a Pod`. With a view, only the targets that it draws. */
export function acceptedBy({ onMap }: OfferedFault, view?: View): string {
  const kinds = onMap.on.flatMap((kind) => (view && DRAWN[view][kind]) ?? KINDS[kind]);
  return [kinds.slice(0, -1).join(', '), ...kinds.slice(-1)].filter((part) => part !== '').join(' or ');
}

/** The command that applies a fault to a target. Throws a UsageError that says why if it makes no sense there. */
export function commandOn(fault: OfferedFault, target: Target, scene: Scene): string {
  const { onMap } = fault;
  if (target.kind === 'scope') {
    const where = scopeWords(target.scope);
    if (!onMap.on.includes(kindOf(target.scope))) throw new UsageError(`${fault.label} needs ${acceptedBy(fault)}.`);
    const reason = onMap.pointlessOnPods?.(target.scope, scene);
    if (reason !== undefined) throw new UsageError(reason);
    return onMap.podCommand?.(where) ?? onMap.command(where);
  }
  const host = target.kind === 'link' ? undefined : scene.hosts.get(target.host);
  const reason = host === undefined ? undefined : onMap.pointless?.(host);
  if (reason !== undefined) throw new UsageError(reason);
  return onMap.command(whereOn(fault, target, host), host);
}

function kindOf({ caller, target }: Scope): TargetKind {
  if (caller !== undefined) return 'call';
  return target.kind === 'Service' ? 'service' : 'pods';
}

function whereOn(fault: OfferedFault, target: Exclude<Target, { kind: 'scope' }>, host: SceneHost | undefined): string {
  const { on } = fault.onMap;
  if (target.kind === 'link' && on.includes('link')) return `${target.a} | ${target.b}`;
  if (target.kind === 'process' && on.includes('process')) return `${target.host}/${target.name}`;
  // A machine fault affects the whole machine, even if the user drops it on one of its components.
  if (target.kind !== 'link' && on.includes('machine')) return target.host;
  const [only, ...others] = [...(host?.processes.values() ?? [])].filter(({ program }) => program !== 'sshd');
  if (target.kind === 'machine' && on.includes('process') && only !== undefined && others.length === 0)
    return `${target.host}/${only.name}`;
  throw new UsageError(`${fault.label} needs ${acceptedBy(fault)}.`);
}

/** Disk faults only have an effect where something waits for the disk. */
export function withoutEtcd({ name, processes }: SceneHost): string | undefined {
  const found = [...processes.values()].some(({ program }) => program === 'etcd');
  return found ? undefined : `No etcd runs on ${name}, and nothing else there waits for the disk.`;
}
