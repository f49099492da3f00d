import { resultOf } from '../../api/visitors.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import type { Target } from '../../observe/model/target.ts';
import { allVisits, findVisit } from '../../observe/model/visits.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { isReadOnly } from '../../proof/command-line.ts';
import type { Goal } from '../../proof/fields/goal.ts';
import { workloadOf } from '../../proof/fields/workload.ts';
import { symptomOf } from '../../proof/symptoms.ts';
import { MINUTE } from '../../sim/env.ts';
import type { Finding } from '../questions/question.ts';
import { keyOf } from './effect-of.ts';

const RUNS_PODS = /^\/registry\/(?:pods|deployments|replicasets|statefulsets|daemonsets|jobs|cronjobs)\//;
const ROUTES = /^\/registry\/(?:services|ingress|networkpolicies|gateway\.networking\.k8s\.io)\//;

/** What has to work before a change counts. Undefined: a fault explains the problem, the user typed no change, or a replay can't tell. */
export function goalOf(run: Observed, target: Target, { bad, steps }: Finding): Goal | undefined {
  if (steps.some(({ by }) => by === 'fault')) return undefined;
  const { world, history } = run;
  const at = world.now;
  if (!hasTypedChange(run)) return undefined;
  // A policy that drops a connection is doing its job, so its answer isn't bad.
  const key = target.kind === 'machine' ? undefined : keyOf(world, target);
  if (!bad) return key?.startsWith(PREFIX.networkpolicies) ? ofLastRequest(run) : undefined;
  if (target.kind === 'command') return ofCommand(run, target.id);
  if (target.kind === 'request') {
    const visit = findVisit(history, target.id);
    return visit ? ofVisit(visit, at) : ofLastRequest(run);
  }
  const stored = world.objects.get(key ?? '');
  if (stored === undefined) return undefined;
  const own = { kind: 'object', key: workloadOf(world, stored.key), at } as const;
  if (symptomOf(world, stored) !== undefined) return own;
  if (RUNS_PODS.test(own.key)) return ofConnections(run, own.key) ?? own;
  return ROUTES.test(own.key) ? ofLastRequest(run) : undefined;
}

/** A lesson's setup isn't among the history's commands, so this reads the causes. */
function hasTypedChange({ history }: Observed): boolean {
  for (const { action } of history.causes.values())
    if (action.by === 'terminal' && !isReadOnly(action.line)) return true;
  return false;
}

function ofCommand({ world, history }: Observed, id: string): Goal | undefined {
  const { action } = history.commands.items.findLast((command) => command.id === id) ?? {};
  return action?.by === 'terminal' ? { kind: 'command', line: action.line, at: world.now } : undefined;
}

function ofVisit(visit: VisitRecord, at: number): Goal | undefined {
  return resultOf(visit) === 'served' ? undefined : { kind: visit.load ? 'page' : 'visits', url: visit.url, at };
}

/** The failed connections and lookups of the last minute, the newest last. */
function failedCalls({ world, history }: Observed): { readonly source: string; readonly cause?: string | undefined }[] {
  const trips = history.trips.items.flatMap(({ at, failed, failedAt = at, from, cause }) =>
    failed === undefined ? [] : [{ at: failedAt, source: from, cause }],
  );
  const recent = [...trips, ...history.lookups.items].filter(({ at }) => world.now - at < MINUTE);
  return recent.sort((a, b) => a.at - b.at);
}

/** The calls that a workload's Pods have recently failed to make. Without `key`, any workload counts. */
function ofConnections(run: Observed, key?: string): Goal | undefined {
  const { world } = run;
  const callers = [...new Set(failedCalls(run).map(({ source }) => source))].flatMap((source) => {
    const pod = podOfProcess(world, source)?.pod;
    return pod === undefined || !world.objects.has(PREFIX.pods + pod) ? [] : [workloadOf(world, PREFIX.pods + pod)];
  });
  const caller = callers.findLast((each) => each === (key ?? each));
  return caller === undefined ? undefined : { kind: 'connections', key: caller, at: world.now };
}

/** A Service, a route or a policy has no failure of its own, so it is judged by the last request that failed. */
function ofLastRequest(run: Observed): Goal | undefined {
  const { world, history } = run;
  const visit = allVisits(history).findLast((each) => resultOf(each) !== 'served');
  if (visit !== undefined && world.now - visit.at < MINUTE) return ofVisit(visit, world.now);
  const { cause } = failedCalls(run).at(-1) ?? {};
  // A Pod's own calls also descend from the command that created it.
  const command = history.commands.items.findLast(({ id, writes }) => id === cause && writes.length === 0);
  return command === undefined ? ofConnections(run) : ofCommand(run, command.id);
}
