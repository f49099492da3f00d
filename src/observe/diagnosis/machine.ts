import type { Observed } from '../model/writes.ts';
import { conditionOf } from '../../api/conditions.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { COMPONENTS } from '../model/leaders.ts';
import { readAs } from '../store/stored.ts';
import type { FaultSpan } from '../model/spans.ts';
import type { Cause, World } from '../model/world.ts';
import { isLight } from '../model/light-nodes.ts';
import { machineReady } from '../model/pods.ts';
import { nodeKeyOf, nodeNameOf } from '../model/node-names.ts';
import { blamed, blamedForWrite, inOrder } from './blame.ts';
import { diagnoseEtcd } from './etcd.ts';
import { hinders, logged, skewOf, wordsOf } from './evidence.ts';
import { machineObstacle, processObstacle, writeObstacle, type Hindrance, type Obstacle } from './obstacle.ts';
import { renewedAt, BALANCER } from './reach.ts';
import { diagnoseReadiness, unreadyServerOf } from './readiness.ts';

/** A kubelet renews its node's lease this often. */
export const RENEWAL: Micros = 10 * SECOND;

/** Why a machine does not do its work. Undefined: nothing is wrong, or only the Node's own status tells it. */
export function diagnoseMachine(records: Observed, host: string): Hindrance | undefined {
  const { world, history } = records;
  const stored = world.objects.get(nodeKeyOf(world, host));
  if (stored === undefined) {
    const stopped = host === BALANCER ? processObstacle(world, host, 'load-balancer') : machineObstacle(world, host);
    return stopped ? withCauses(records, stopped, host, 'sshd') : diagnoseClock(records, host);
  }
  const found =
    diagnoseProgram(records, host, 'kubelet') ??
    (isLight(world, host) ? undefined : diagnoseProgram(records, host, 'containerd')) ??
    clockSetBack(records, host) ??
    diagnoseClock(records, host);
  if (found !== undefined) return found;
  if (conditionOf(readAs('nodes', stored).status?.conditions, 'DiskPressure')?.status !== 'True') return undefined;
  const fault = history.faults.items.findLast((one) => wordsOf(one)[0] === 'full-disk' && one.targets.includes(host));
  return { kind: 'disk-pressure', host, causes: inOrder([history.causes.get(fault?.cause ?? '')]) };
}

/** A node counts as silent although it renews its lease, and its clock has not caught up with a time that it showed before. */
function clockSetBack({ world, history }: Observed, host: string): Hindrance | undefined {
  const { now } = world;
  if (machineReady(world, host) !== 'Unknown') return undefined;
  const fault = history.faults.items.findLast((one) => {
    const skew = one.targets.includes(host) ? skewOf(one, one.until ?? now) : 0;
    const isActive = world.faults.has(one.id);
    // The fault sets the clock back, or its heal does.
    const [at = now, back] = isActive ? [one.at, -skew] : [one.until, skew];
    return now - at > 3 * RENEWAL && now - at < back + RENEWAL;
  });
  return fault && { kind: 'clock-set-back', host, causes: inOrder([history.causes.get(fault.cause ?? '')]) };
}

/** These programs do not call the API. */
const SERVERS = ['containerd', 'etcd', 'load-balancer'];

/** Why a component does not do its work. */
export function diagnoseProgram(records: Observed, host: string, program: string): Hindrance | undefined {
  const { world } = records;
  const obstacle = (SERVERS.includes(program) ? processObstacle : writeObstacle)(world, host, program);
  if (obstacle !== undefined) return withCauses(records, obstacle, host, program);
  if (program === 'kube-apiserver') return diagnoseClock(records, host) ?? unreadyWithoutFault(records, host);
  if (program !== 'kubelet') return diagnoseClock(records, host, [program]);
  if (!isOverdue(world, nodeNameOf(world, host))) return undefined;
  const since = renewedAt(world, nodeNameOf(world, host));
  const cause = blamedForWrite(records, host, program, since, world.now);
  const [, error] = logged(records, host, [program], /^E.* err="((?:[^"\\]|\\.)*)"/, since, world.now) ?? [];
  return (
    hindranceBy(records, cause) ??
    unreadyServerOf(records, host, program) ?? {
      kind: 'silent',
      host,
      error: error?.replaceAll('\\"', '"'),
      causes: inOrder([cause]),
    }
  );
}

/** A fault that fails the health checks has its own explanation. */
function unreadyWithoutFault(records: Observed, host: string): Hindrance | undefined {
  const { now } = records.world;
  const found = diagnoseReadiness(records, host);
  const cause = found && blamedForWrite(records, host, 'kube-apiserver', now - RENEWAL, now, host);
  return hindranceBy(records, cause) ? undefined : found;
}

export const isOverdue = (world: World, node: string): boolean => world.now - renewedAt(world, node) >= 1.5 * RENEWAL;

/** The faults that make clocks wrong now. */
export function wrongClocks({ world, history }: Observed): FaultSpan[] {
  return history.faults.items.filter((fault) => world.faults.has(fault.id) && skewOf(fault, world.now) !== 0);
}

const CLIENTS = [...Object.keys(COMPONENTS), 'terminal'];

/** The machine's clock has made a certificate fail within the last minute. `own`: only for these of its programs. */
export function diagnoseClock(records: Observed, host: string, own?: readonly string[]): Hindrance | undefined {
  const { now, machines } = records.world;
  const needs = { hosts: own === undefined ? [...machines.keys()] : [host], programs: own ?? CLIENTS, peers: [] };
  const fault = wrongClocks(records).find(
    (one) => one.targets.includes(host) && hinders(records, one, needs, now - MINUTE, now),
  );
  return hindranceBy(records, records.history.causes.get(fault?.cause ?? ''));
}

function hindranceBy({ world, history }: Observed, cause: Cause | undefined): Hindrance | undefined {
  const fault = history.faults.items.findLast((one) => one.cause === cause?.id && world.faults.has(one.id));
  if (cause === undefined || fault === undefined) return undefined;
  const [skew, base] = [skewOf(fault, world.now), { since: fault.at, causes: [cause] }];
  return skew === 0
    ? { ...base, kind: 'hindered', fault }
    : { ...base, kind: 'certificates', host: fault.targets[0] ?? '', skew };
}

function withCauses(records: Observed, obstacle: Obstacle, host: string, program: string): Hindrance {
  const { now } = records.world;
  const by = (cause: Cause | undefined): Hindrance => ({ ...obstacle, causes: inOrder([cause]) });
  const own = (...programs: string[]) => blamed(records, { hosts: [host], programs, peers: [] }, now, now);
  switch (obstacle.kind) {
    case 'machine':
    case 'zone':
      return by(own());
    case 'program': {
      // A leader ends itself when it cannot renew its lease.
      const { since = now } = obstacle;
      const lostLease = logged(records, host, [program], /leaderelection lost/i, since - SECOND, since) !== undefined;
      return by(lostLease ? blamedForWrite(records, host, program, since - RENEWAL, since) : own(obstacle.program));
    }
    case 'api-server':
      return by(blamedForWrite(records, host, program, now, now, obstacle.server));
    case 'no-quorum':
    case 'no-leader':
      return diagnoseEtcd(records) ?? by(undefined);
    default:
      return by(blamedForWrite(records, host, program, now, now));
  }
}
