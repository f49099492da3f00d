import { FIRST_REVISION } from '../api/protocols/etcd.ts';
import { isAbout, isPerson, sentenceOf, textOf, type ObjectName, type Sentence } from '../contracts/action.ts';
import type { Action } from '../sim/vocabulary.ts';
import { deepEqual } from '../lib/json.ts';
import { memoizeWeakly } from '../lib/memoize.ts';
import { isCustomKey, parseObject, type ApiObject } from '../observe/store/stored.ts';
import { chainOf, type History } from '../observe/model/history.ts';
import { writesOf } from '../observe/model/writes.ts';
import { changeText } from '../observe/selectors/change-text.ts';
import type { FollowStep } from '../observe/model/follow-step.ts';
import { listed } from '../observe/selectors/words.ts';
import { workingPart } from '../proof/command-line.ts';
import type { Cause, Revision, Schedule } from '../observe/model/world.ts';

/** A recorded step in the history of an object. A diamond marks a person's action, a dot a program's. */
export interface Step {
  readonly key: string;
  /**
   * Recorded in the trace:
   * - you: a command or other input from the user.
   * - fault: a fault that the user injected or healed.
   * - program: an action by a component or an app.
   *
   * Inferred, because the trace has no record of them:
   * - wait: time passing, such as a grace period.
   * - missing: work that was due but didn't happen.
   * - future: a prediction.
   */
  readonly by: 'you' | 'fault' | 'program' | 'wait' | 'missing' | 'future';
  readonly says: Sentence;
  readonly at: number;
  readonly revision?: number;
  readonly source?: string;
  readonly schedule?: Schedule;
  /** Other changes that the same piece of work answered. */
  readonly others?: number;
  /** The length of a wait. */
  readonly lasts?: number;
  /** Its time is not known, and `at` only gives its place in the order. */
  readonly isUntimed?: boolean;
  /** The answer depends on it, so other steps are folded first. */
  readonly isKey?: boolean;
  readonly bad?: boolean;
  readonly detail?: string | undefined;
  /** Its entry in etcd's log, if `revision` does not tell it. */
  readonly index?: number;
  /** Its place on the map, if `source` does not tell it. */
  readonly place?: Pick<FollowStep, 'actors' | 'lines'>;
}

export function describeCause(history: History, id: string): string {
  const cause = history.causes.get(history.joins.get(id)?.[0] ?? id);
  return cause === undefined ? id : textOf(cause.action);
}

/** The writes of an object and the recorded causes of those that decided something, oldest first. */
export function stepsOf(history: History, key: string, uid: string | undefined, until: number): Step[] {
  const steps = new Map<string, Step>();
  const revisions = writesOf(history, key, uid).filter((revision) => revision.at <= until);
  const about = { ...nameOf(revisions[0]), origin: revisions.find(({ created }) => created) };
  for (const revision of revisions) addRevision(history, steps, revision, about);
  const last = history.schedules.get(uid ?? '')?.findLast((schedule) => schedule.at <= until);
  if (last !== undefined) addSchedule(steps, last);
  return [...steps.values()].sort((a, b) => a.at - b.at || tieBreak(a) - tieBreak(b));
}

/** Orders simultaneous steps: the user's actions, then what programs did, then their writes. */
function tieBreak(step: Step): number {
  if (step.by !== 'program') return 0;
  return step.revision === undefined ? 1 : 2;
}

/** The object of a chain. Actions know only names, so its first write tells it from others with that name. */
export interface ChainObject extends ObjectName {
  readonly origin: Revision | undefined;
}

/** The action concerns an earlier object with the same name. */
function isAboutPredecessor({ action, at, id }: Cause, about: ChainObject): boolean {
  const { origin } = about;
  if (origin === undefined || action.by !== 'component' || action.name === undefined) return false;
  return isAbout(action, about) && at < origin.at && id !== origin.cause;
}

/** A controller creates several objects from one prefix or name. Only one of these actions created this object. */
function sentenceAbout({ action, id }: Cause, about: ChainObject): Sentence {
  if (action.by !== 'component' || action.verb !== 'create' || !isAbout(action, about) || id === about.origin?.cause)
    return sentenceOf(action, about);
  return sentenceOf({ ...action, kind: `another ${action.kind}` }, about);
}

export function nameOf(revision: Revision | undefined): ObjectName {
  const { kind = '', metadata = {} } = parseObject(revision?.value ?? revision?.before, revision?.key ?? '');
  const { namespace, name = '' } = metadata;
  return namespace === undefined ? { kind, name } : { kind, namespace, name };
}

/** A status report is one step. For a decision, everything that led to it is told, too. */
function addRevision(history: History, steps: Map<string, Step>, revision: Revision, about: ChainObject): void {
  const all = chainOf(history, revision.cause);
  const chain = all.filter((cause, i) => !isDuplicateInput(cause, all[i - 1]) && !isAboutPredecessor(cause, about));
  const text = changeText(revision);
  const [nearest, ...earlier] = chain;
  const key = `rv ${revision.revision}`;
  const base = { key, by: 'program', at: revision.at, revision: revision.revision } as const;
  if (!isDecision(revision)) {
    const who = nearest?.action.by === 'component' ? nearest.action.component : '';
    if (text !== undefined) steps.set(key, { ...base, says: { who, does: who === '' ? text : `reports ${text}` } });
    return;
  }
  for (const cause of earlier) if (!steps.has(cause.id)) steps.set(cause.id, stepOf(history, cause, about));
  if (nearest === undefined) {
    const does = revision.revision === FIRST_REVISION ? 'It came from the snapshot' : text;
    if (does !== undefined) steps.set(key, { ...base, says: { who: '', does } });
    return;
  }
  const step = steps.get(nearest.id) ?? stepOf(history, nearest, about);
  const isOwnWrite = revision.created || revision.value === undefined || text === undefined || step.by !== 'program';
  const replaces = revision.created && step.by === 'program' && all.some((cause) => isAboutPredecessor(cause, about));
  const more = replaces ? 'it replaces an earlier one with the same name' : isOwnWrite ? undefined : text;
  const says = more === undefined ? step.says : { ...step.says, does: `${step.says.does}: ${more}` };
  steps.set(nearest.id, { ...step, says, revision: revision.revision });
}

/** Whether the write changed the desired state, rather than just the status. */
export const isDecision = memoizeWeakly(({ key, created, before, value }: Revision): boolean => {
  if (created || before === undefined || value === undefined) return true;
  const [old, now]: (ApiObject & { readonly spec?: unknown })[] = [parseObject(before, key), parseObject(value, key)];
  // A custom resource needs no field `spec`.
  if (isCustomKey(key) && old?.metadata?.generation !== now?.metadata?.generation) return true;
  return old?.metadata?.deletionTimestamp !== now?.metadata?.deletionTimestamp || !deepEqual(old?.spec, now?.spec);
});

/** The kernel records an input, and the process that reads it records the same more precisely. */
export function isDuplicateInput({ action }: Cause, next: Cause | undefined): boolean {
  const precise = next?.action;
  const isLoad = precise?.by === 'visitor' && precise.browser === true;
  return action.by === 'input' && (isLoad || precise?.by === 'terminal' || precise?.by === 'client');
}

export function stepOf(history: History, cause: Cause, about: ChainObject): Step {
  const { id, action, at, source, parent } = cause;
  const by = action.by === 'fault' ? 'fault' : isPerson(action) ? 'you' : 'program';
  const others = (history.joins.get(parent ?? '')?.length ?? 1) - 1;
  const says = sentenceAbout({ ...cause, action: withWorkingPart(action) }, about);
  const detail = pipedObjectsOf(history, cause);
  return { key: id, by, says, at, source, ...(others > 0 ? { others } : {}), ...(detail && { detail }) };
}

/** Names a typed line by the command that did the work, rather than the `echo` that fed it. */
export const withWorkingPart = (action: Action): Action =>
  action.by === 'terminal' ? { ...action, line: workingPart(action.line) } : action;

/** `LimitRange modest`. A command that reads its manifest from standard input doesn't show what it wrote. */
export function pipedObjectsOf(history: History, { id, action }: Cause): string | undefined {
  return action.by === 'terminal' && /\s-f ?-(?!\S)/.test(action.line) ? writtenObjectsOf(history, id) : undefined;
}

export function writtenObjectsOf({ commands }: History, id: string): string | undefined {
  const writes = commands.items.findLast((command) => command.id === id)?.writes ?? [];
  const names = writes.map(nameOf).flatMap(({ kind, name }) => (name && kind !== 'IPAddress' ? `${kind} ${name}` : []));
  return listed([...new Set(names)], 2) || undefined;
}

function addSchedule(steps: Map<string, Step>, schedule: Schedule): void {
  const { at, source, cause = '', node, message = 'no node fits' } = schedule;
  const known = node === undefined ? undefined : steps.get(cause);
  const key = known?.key ?? `schedule ${at}`;
  // The table of its verdicts says more than the message.
  const failed = schedule.verdicts.length === 0 ? `found no suitable node: ${message}` : 'found no suitable node';
  const says = { who: 'scheduler', does: node === undefined ? failed : `chose ${node}` };
  steps.set(key, { key, by: 'program', at, source, says, ...known, schedule });
}

/** A row of the chain: a step, or several that are folded into "… 4 steps". */
export type Row = { readonly step: Step } | { readonly folded: readonly Step[] };

export const MOST_ROWS = 7;

/** A program's report, without its numbers: "6 available" replaces "5 available". */
const reportOf = ({ says }: Step): string => `${says.who} ${says.does}`.replaceAll(/\d+/g, '');

/**
 * Folds the steps into at most `max` rows. In order of priority, it keeps the newest step, the first step, user actions
 * and failures, waits and key steps, and then the rest, newest first. Of a program's repeated reports it keeps the last.
 */
export function rowsOf(steps: readonly Step[], max = MOST_ROWS): Row[] {
  const last = steps.length - 1;
  const isPlain = (step: Step | undefined): boolean => step?.by === 'program' && step.isKey !== true;
  const isDecisive = (step: Step | undefined): boolean =>
    step?.by === 'you' || step?.by === 'fault' || step?.bad === true;
  const weight = (i: number): number => {
    if (i === last) return 4;
    if (i === 0) return 3;
    if (isDecisive(steps[i])) return 2;
    return isPlain(steps[i]) ? 0 : 1;
  };
  const newest = new Map(steps.map((step, i) => [isPlain(step) ? reportOf(step) : step.key, i]));
  const distinct = new Set([0, ...newest.values()]);
  const byWeight = [...steps.keys()].filter((i) => distinct.has(i)).sort((a, b) => weight(b) - weight(a) || b - a);
  let rows = foldAllBut(steps, new Set());
  const shown = new Set<number>();
  for (const i of byWeight) {
    shown.add(i);
    const next = foldAllBut(steps, shown);
    if (next.length > max) shown.delete(i);
    else rows = next;
  }
  return rows;
}

function foldAllBut(steps: readonly Step[], shown: ReadonlySet<number>): Row[] {
  const rows: Row[] = [];
  let folded: Step[] = [];
  for (const [i, step] of steps.entries()) {
    if (!shown.has(i)) {
      if (folded.length === 0) rows.push({ folded });
      folded.push(step);
      continue;
    }
    folded = [];
    rows.push({ step });
  }
  // One step takes no more room than the line that hides it.
  return rows.map((row) =>
    'folded' in row && row.folded.length === 1 && row.folded[0] ? { step: row.folded[0] } : row,
  );
}
