import { MINUTE, SECOND, type Micros, type ProgramTable } from '../../sim/env.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { Cluster } from '../../cluster/cluster.ts';
import { ownerClient } from './owner-client.ts';
import { BOOT, type RandomPlan } from './plan.ts';
import { registerClient } from './register-client.ts';
import { notLinearizable, RegisterHistory } from './register-history.ts';
import { rest } from './rest.ts';
import { RunWatch } from './run-watch.ts';
import { unsettled } from './settled.ts';
import { unanswered } from './unanswered.ts';
import type { GodView } from '../../observe/god-view.ts';
import { InvariantChecks, type Violation } from '../../observe/invariants/index.ts';
import { programs } from '../../cluster/programs.ts';
import { Endpoint, type Topology } from '../../cluster/topology.ts';
import type { HostSpec } from '../../sim/host-spec.ts';

export { etcdPlanOf, runEtcdPlan } from './etcd-run.ts';
export { planOf, type RandomPlan } from './plan.ts';

export interface RunReport {
  readonly seed: number;
  readonly hash: string;
  readonly topology: string;
  readonly virtualSeconds: number;
  readonly events: number;
  readonly faults: number;
  readonly faultHits: number;
  readonly acknowledgedWrites: number;
  readonly elections: number;
  readonly podsStarted: number;
  /** Number of client operations whose history was checked for linearizability. */
  readonly operations: number;
  readonly visits: number;
  /** Number of objects that the garbage collector deleted. */
  readonly collected: number;
  readonly violations: readonly Violation[];
}

/** Most time that a healed cluster may need to recover: eviction (50 s + 300 s), back-offs of up to 300 s, and a reserve. */
const SETTLE_LIMIT: Micros = 12 * MINUTE;
/** Most time of the operator's last command, which may have to find an API server first. */
const OPERATOR_WORKS: Micros = 20 * SECOND;
/** Statuses and caches may change for this long after the cluster has settled. */
const LAST_TOUCHES: Micros = 15 * SECOND;

const CLIENTS = 5;
const REGISTERS = 8;
const FAMILIES = 3;

interface ClientTimes {
  readonly from: Micros;
  readonly until: Micros;
  /** Longest wait between two operations. */
  readonly pause: Micros;
}

/** A machine with a client that creates and deletes owners and dependents. */
function ownerClientHost(times: ClientTimes): HostSpec {
  const args = { server: Endpoint, families: FAMILIES, ...times, pause: 2 * times.pause };
  const init = [{ program: 'owner-client', name: 'owner-client', args }];
  return { name: 'client-owner', ip: `10.0.0.${100 + CLIENTS}`, role: 'laptop', init };
}

/** Machines with one client each. All use the same few ConfigMaps. */
export function registerClients(times: ClientTimes): HostSpec[] {
  return Array.from({ length: CLIENTS }, (_, i) => ({
    name: `client-${i + 1}`,
    ip: `10.0.0.${100 + i}`,
    role: 'laptop',
    init: [
      {
        program: 'register-client',
        name: 'register-client',
        args: { server: Endpoint, keys: REGISTERS, ...times },
      },
    ],
  }));
}

/** Checks safety during the faults, then recovery, then idleness. `table`: replaces the default programs. */
export async function runPlan(plan: RandomPlan, table: ProgramTable = programs): Promise<RunReport> {
  const checks = new InvariantChecks();
  const watch = new RunWatch();
  const history = new RegisterHistory();
  const times = { from: BOOT, until: plan.calm, pause: 2 * SECOND };
  const cluster = new Cluster({
    seed: plan.seed,
    topology: plan.topology,
    inputs: plan.inputs,
    hosts: [...registerClients(times), ownerClientHost(times)],
    placement: createInThread({ ...table, 'register-client': registerClient, 'owner-client': ownerClient }),
    onTrace: (events: readonly TraceEvent[]) => {
      checks.see(events);
      watch.fold(events);
      history.fold(events);
    },
  });
  const wrong = () => checks.violations.length > 0;
  await cluster.runUntil(wrong, plan.calm + SECOND - cluster.now);
  const more = wrong() ? [] : await settleAndRest(cluster, plan, watch, wrong);
  for (const key of notLinearizable(history.operations()))
    more.push({ invariant: 'linearizable', at: cluster.now, text: `what clients saw of register-${key}` });
  const { view } = cluster;
  return {
    seed: plan.seed,
    hash: cluster.hash(),
    topology: nameOf(plan.topology),
    virtualSeconds: Math.round(cluster.now / SECOND),
    events: cluster.kernel.events,
    faults: view.faults,
    faultHits: watch.faultHits,
    acknowledgedWrites: view.acknowledgedWrites,
    elections: view.elections,
    podsStarted: view.podsStarted,
    operations: history.calls,
    visits: view.visits.length,
    collected: watch.collected,
    violations: [...checks.violations, ...more, ...crashes(view)],
  };
}

/** `3+5 bare etcd 3 cloud 2`: in two zones of a cloud. */
function nameOf({ controlPlanes, workers, controlPlaneNodes, etcd, etcdMembers, cloud, zones }: Topology): string {
  const words = [`${controlPlanes}+${workers}`];
  if (!controlPlaneNodes) words.push('bare');
  if (etcd === 'external') words.push(`etcd ${etcdMembers}`);
  if (cloud || zones > 1) words.push(`${cloud ? 'cloud' : 'zones'} ${zones}`);
  return words.join(' ');
}

async function settleAndRest(
  cluster: Cluster,
  plan: RandomPlan,
  watch: RunWatch,
  wrong: () => boolean,
): Promise<Violation[]> {
  // The cluster cannot be idle while the operator still works.
  const done = Math.max(plan.calm, plan.inputs.at(-1)?.at ?? 0) + OPERATOR_WORKS;
  await cluster.runUntil(wrong, done - cluster.now);
  let looked: Micros = 0;
  const amiss = (view: GodView) => unsettled(view, watch, plan.topology, cluster.now);
  const settled = await cluster.runUntil((view) => {
    if (wrong()) return true;
    if (cluster.now < looked + SECOND) return false;
    looked = cluster.now;
    return amiss(view) === '';
  }, SETTLE_LIMIT);
  if (wrong()) return [];
  const at = cluster.now;
  if (!settled) return [{ invariant: 'settles when healed', at, text: amiss(cluster.view) }];
  await cluster.runUntil(wrong, LAST_TOUCHES);
  const amissAtRest = await rest(cluster, watch, wrong);
  if (amissAtRest !== '') return [{ invariant: 'at rest', at: cluster.now, text: amissAtRest }];
  const again = amiss(cluster.view);
  if (again !== '') return [{ invariant: 'stays settled', at: cluster.now, text: again }];
  const failure = await unanswered(cluster);
  return failure === '' ? [] : [{ invariant: 'visitors are answered', at: cluster.now, text: failure }];
}

/** A component that threw an error is a bug, whatever its effect. */
function crashes(view: GodView): Violation[] {
  return view.crashes
    .filter((text) => text.includes('panic'))
    .map((text) => ({ invariant: 'no component throws', at: 0, text }));
}

/** Describes what happened too seldom for the run to prove anything. */
export function shortfall(report: RunReport, minutes: number): string | undefined {
  const least = {
    acknowledgedWrites: 50 * minutes,
    elections: 1,
    faults: minutes,
    podsStarted: 5,
    operations: 100 * (minutes - 2),
    visits: Math.floor(minutes / 4),
    collected: 2 * (minutes - 2),
  };
  const missing = Object.entries(least).filter(([name, count]) => Number(Reflect.get(report, name)) < count);
  return missing.length === 0
    ? undefined
    : missing.map(([name, count]) => `${name} ${String(Reflect.get(report, name))} < ${count}`).join(', ');
}
