// What has to work in a trial. A symptom that goes away isn't enough, because it also does so when its Pod or its request is gone.
import { isConditionTrue } from '../../api/conditions.ts';
import { resultOf } from '../../api/visitors.ts';
import { valueAt } from '../../lib/field-path.ts';
import { reportOf, statusesOf } from '../../observe/diagnosis/pod-report.ts';
import type { GodView } from '../../observe/god-view.ts';
import { failedDialOf } from '../../observe/model/trips.ts';
import { STORE_NOTES } from '../../observe/store/store.ts';
import { objectOf, partsOfKey, PREFIX, readAs, type Objects } from '../../observe/store/stored.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Probe } from '../probes.ts';
import { symptomOf } from '../symptoms.ts';
import { workloadOf } from './workload.ts';

/** Something that fails at the time `at`. It is plain data. */
export type Goal = { readonly at: Micros } & (
  | { readonly kind: 'object'; readonly key: string }
  /** The connections that the Pods of this workload open. */
  | { readonly kind: 'connections'; readonly key: string }
  | { readonly kind: 'visits' | 'page'; readonly url: string }
  | { readonly kind: 'command'; readonly line: string }
);

export function podsOfWorkload(view: GodView, key: string): Pod[] {
  const prefix = `${PREFIX.pods}${partsOfKey(key).namespace}/`;
  return view.list<Pod>(prefix).filter(({ metadata }) => workloadOf(view, prefix + metadata.name) === key);
}

/** The number of Pods that a workload asks for. */
export function sizeOf(cluster: Objects, key: string): number {
  const object = objectOf(cluster.objects.get(key));
  return Number(valueAt(object, ['spec', 'replicas']) ?? valueAt(object, ['status', 'desiredNumberScheduled']) ?? 1);
}

/** The object exists and does its job. */
export function isWorking(view: GodView, key: string): boolean {
  const stored = view.objects.get(key);
  if (stored === undefined || symptomOf(view, stored) !== undefined) return false;
  if (key.startsWith(PREFIX.jobs)) return isConditionTrue(readAs('jobs', stored).status?.conditions, 'Complete');
  if (key.startsWith(PREFIX.cronjobs)) return readAs('cronjobs', stored).status?.lastSuccessfulTime !== undefined;
  // A workload's status lags behind its Pods, and a rollout can be stuck while enough old Pods are Ready.
  const isUp = (pod: Pod): boolean => ['ready', 'succeeded', 'terminating'].includes(reportOf(pod).kind);
  return sizeOf(view, key) > 0 && podsOfWorkload(view, key).every(isUp);
}

/** Tracks for how long a goal has been met. */
export class GoalProbe implements Probe {
  readonly reads: readonly string[];
  /** Undefined: it isn't met now. */
  metSince: Micros | undefined;
  /** The earlier times during which it was met. */
  readonly spans: { readonly from: Micros; readonly to: Micros }[] = [];
  /** When a container of the workload was restarted. */
  readonly restartTimes: Micros[] = [];
  /** The last request that doesn't repeat by itself. A trial can't be judged before it. */
  requestedAt: Micros = 0;
  readonly #goal: Goal;
  readonly #view: GodView;
  #restarts = 0;
  #command: { readonly id: string; hasFailedCall: boolean } | undefined;

  constructor(goal: Goal, view: GodView) {
    this.#goal = goal;
    this.#view = view;
    this.reads = [...STORE_NOTES, ...RECORDS[goal.kind]];
  }

  see(event: TraceEvent): void {
    const goal = this.#goal;
    const note = event.kind === 'note' ? event.note : undefined;
    if (goal.kind === 'connections') this.#seeConnection(goal.key, event);
    else if (goal.kind === 'command') this.#seeCommand(goal.line, event);
    else if (goal.kind === 'visits' && note?.type === 'internet' && note.url === goal.url) {
      if (!note.regular) this.requestedAt = event.at;
      this.#set(event.at, resultOf(note) === 'served');
    } else if (goal.kind === 'page' && note?.type === 'browser.loaded' && note.url === goal.url) {
      this.requestedAt = event.at;
      this.#set(event.at, note.result.kind !== 'failure' && note.result.status < 400);
    }
  }

  tick(now: Micros): void {
    if (!('key' in this.#goal)) return;
    const { kind, key } = this.#goal;
    const statuses = podsOfWorkload(this.#view, key).flatMap(statusesOf);
    const restarts = statuses.reduce((sum, { restartCount }) => sum + restartCount, 0);
    const works = restarts <= this.#restarts && isWorking(this.#view, key);
    if (restarts > this.#restarts) this.restartTimes.push(now);
    this.#restarts = restarts;
    if (kind === 'object' || !works) this.#set(now, works);
  }

  #seeConnection(workload: string, event: TraceEvent): void {
    if (workloadBehind(this.#view, event) !== workload) return;
    if (isFailedCall(event)) this.#set(event.at, false);
    else if (isOpenedCall(event)) this.#set(event.at, true);
  }

  /** curl exits with 0 after an HTTP error, and so does a pipe after any error. */
  #seeCommand(line: string, event: TraceEvent): void {
    const command = this.#command;
    if (event.kind === 'cause' && event.action.by === 'terminal' && event.action.line === line) {
      this.#command = { id: event.id, hasFailedCall: false };
      this.requestedAt = event.at;
      this.#set(event.at, false);
    } else if (event.kind === 'note' && event.note.type === 'command.end' && event.note.line === line)
      this.#set(event.at, event.note.status === 0 && command?.hasFailedCall === false);
    else if (command && (event.kind === 'drop' ? event.dial?.cause : event.cause) === command.id) {
      const status = event.kind === 'packet' && event.protocol === 'pod' ? event.label?.status : undefined;
      if (status !== undefined) command.hasFailedCall = status >= 400;
      else if (isFailedCall(event)) command.hasFailedCall = true;
      else if (event.kind === 'connection' && event.state === 'open' && event.protocol === 'pod')
        command.hasFailedCall = false;
    }
  }

  #set(at: Micros, isMet: boolean): void {
    if (!isMet && this.metSince !== undefined) this.spans.push({ from: this.metSince, to: at });
    this.metSince = isMet ? (this.metSince ?? at) : undefined;
  }
}

export const CALLS = ['connection', 'drop', 'lookup.failed', 'tls.failed'];
const RECORDS: Readonly<Record<Goal['kind'], readonly string[]>> = {
  object: [],
  connections: [...CALLS, 'container'],
  visits: ['internet'],
  page: ['browser.loaded'],
  command: [...CALLS, 'cause', 'command.end', 'packet'],
};

/** The key of the workload whose container recorded the event. */
export function workloadBehind(view: GodView, { source }: TraceEvent): string | undefined {
  const container = view.containers.get(source.slice(source.indexOf('/') + 1));
  return container && workloadOf(view, PREFIX.pods + container.pod);
}

export const isOpenedCall = (event: TraceEvent): boolean =>
  event.kind === 'connection' && event.state === 'open' && event.protocol !== 'dns';

export function isFailedCall(event: TraceEvent): boolean {
  if (event.kind === 'note') return event.note.type === 'lookup.failed' || event.note.type === 'tls.failed';
  return (event.kind === 'drop' || event.kind === 'connection') && failedDialOf(event) !== undefined;
}
