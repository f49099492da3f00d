import type { Pod } from '../../api/types.gen.ts';
import type { NodeAgent } from '../kubelet/context.ts';
import { podPath, uidOf } from '../kubelet/format.ts';
import { nextAddress } from '../runtime/ipam.ts';
import { containerId } from './light-status.ts';

interface Sandbox {
  readonly pod: string;
  readonly ip: string | undefined;
  /** Their IDs by name. */
  readonly containers: Readonly<Record<string, string>>;
}

/** A kubelet that restarts must clean up after Pods that were deleted in the meantime. */
const RECORDS = '/var/lib/kubelet/sandboxes/';

/** Gives Pods their addresses, and tells the trace which ones the node counts as running. */
export class Sandboxes {
  readonly #agent: NodeAgent;
  readonly #boot: number;
  readonly #sandboxes = new Map<string, Sandbox>();
  #lastAddress: string | undefined;

  constructor(agent: NodeAgent, boot: number) {
    this.#agent = agent;
    this.#boot = boot;
  }

  addressOf(uid: string): string | undefined {
    return this.#sandboxes.get(uid)?.ip;
  }

  /** Returns false if the node has no free address. */
  create(pod: Pod): boolean {
    const { node, config } = this.#agent;
    if (pod.spec.hostNetwork === true) {
      this.#add(pod, config.nodeIp);
      return true;
    }
    const cidr = node.get(config.nodeName)?.spec.podCIDR;
    const used = new Set([...this.#sandboxes.values()].flatMap(({ ip }) => ip ?? []));
    const ip = cidr === undefined ? undefined : nextAddress(cidr, this.#lastAddress, used);
    if (ip === undefined) return false;
    this.#lastAddress = ip;
    this.#add(pod, ip);
    return true;
  }

  /** Takes over a Pod that has already started. */
  restore(pod: Pod): void {
    if (pod.status?.phase !== 'Running') return;
    this.#add(pod, pod.status.podIP);
    this.note(uidOf(pod), 'running');
  }

  #add(pod: Pod, ip: string | undefined): void {
    const { env } = this.#agent;
    const uid = uidOf(pod);
    const ids = pod.spec.containers.map(({ name }) => [name, containerId(pod, name, this.#boot)] as const);
    const sandbox = { pod: podPath(pod), ip, containers: Object.fromEntries(ids) };
    this.#sandboxes.set(uid, sandbox);
    if (ip !== undefined && ip !== env.ip) env.net.addAddress(ip);
    env.disk.write(RECORDS + uid, `${sandbox.pod} ${ip ?? ''}`);
    env.trace({ type: 'pod.sandbox', pod: sandbox.pod, uid, node: env.host, state: 'ready', ...(ip && { ip }) });
  }

  note(uid: string, state: 'running' | 'stopping' | 'exited'): void {
    const { env } = this.#agent;
    const { pod = '', containers = {} } = this.#sandboxes.get(uid) ?? {};
    const end = state === 'exited' && { code: 0 };
    for (const [container, id] of Object.entries(containers))
      env.trace({ type: 'container', pod, uid, container, id, node: env.host, state, simulated: 'light', ...end });
  }

  remove(uid: string): void {
    const sandbox = this.#sandboxes.get(uid);
    if (sandbox === undefined) return;
    this.note(uid, 'exited');
    this.#sandboxes.delete(uid);
    this.#release(uid, sandbox);
  }

  /** Releases what an earlier kubelet has left and this one hasn't taken over. */
  cleanUp(): void {
    const { disk } = this.#agent.env;
    for (const path of disk.list(RECORDS)) {
      const uid = path.slice(RECORDS.length);
      const [pod = '', ip] = disk.read(path)?.trim().split(' ') ?? [];
      if (!this.#sandboxes.has(uid)) this.#release(uid, { pod, ip });
    }
  }

  #release(uid: string, { pod, ip }: Omit<Sandbox, 'containers'>): void {
    const { env } = this.#agent;
    if (ip !== undefined && ip !== env.ip) env.net.releaseAddress(ip);
    env.disk.remove(RECORDS + uid);
    env.trace({ type: 'pod.sandbox', pod, uid, node: env.host, state: 'gone' });
  }
}
