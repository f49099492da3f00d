import { UsageError, type Fault, type OnMap, type Target } from './fault.ts';
import type { Scene, SceneHost } from './scene.ts';

export type OfferedFault = Fault<object> & { readonly onMap: OnMap };

const KINDS: Readonly<Record<Target['kind'], readonly string[]>> = {
  machine: ['a machine'],
  process: ['a component', 'a Pod'],
  link: ['a link'],
};

/** `a machine, a component or a pod`. */
export function acceptedBy({ onMap }: OfferedFault): string {
  const kinds = onMap.on.flatMap((kind) => KINDS[kind]);
  return [kinds.slice(0, -1).join(', '), ...kinds.slice(-1)].filter((part) => part !== '').join(' or ');
}

/** The command that puts a fault on a target. Throws a UsageError with the reason why it makes no sense there. */
export function commandOn(fault: OfferedFault, target: Target, scene: Scene): string {
  const { onMap } = fault;
  const host = target.kind === 'link' ? undefined : scene.hosts.get(target.host);
  const reason = host === undefined ? undefined : onMap.pointless?.(host);
  if (reason !== undefined) throw new UsageError(reason);
  return onMap.command(whereOn(fault, target, host), host);
}

function whereOn(fault: OfferedFault, target: Target, host: SceneHost | undefined): string {
  const { on } = fault.onMap;
  if (target.kind === 'link' && on.includes('link')) return `${target.a} | ${target.b}`;
  if (target.kind === 'process' && on.includes('process')) return `${target.host}/${target.name}`;
  // A fault for a machine affects the whole machine, also if the user drops it on a part.
  if (target.kind !== 'link' && on.includes('machine')) return target.host;
  const [only, ...others] = [...(host?.processes.values() ?? [])].filter(({ program }) => program !== 'sshd');
  if (target.kind === 'machine' && only !== undefined && others.length === 0) return `${target.host}/${only.name}`;
  throw new UsageError(`${fault.label} needs ${acceptedBy(fault)}.`);
}

/** Faults of the disk are felt only where something waits for it. */
export function withoutEtcd({ name, processes }: SceneHost): string | undefined {
  const found = [...processes.values()].some(({ program }) => program === 'etcd');
  return found ? undefined : `No etcd runs on ${name}, and nothing else there waits for the disk.`;
}
