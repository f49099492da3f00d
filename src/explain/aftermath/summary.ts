// The words for an aftermath as a whole.
import type { Aftermath, Disruption, Verdict, Wait, WorkloadOutcome } from '../../observe/aftermath/types.ts';
import { countdown } from '../../observe/selectors/time-text.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import type { Micros } from '../../sim/env.ts';
import { Rank, sentences, type Headline } from '../headline/headline.ts';
import { drainText } from './reasons.ts';

export const AFTERMATH_SCOPE = 'A simulation of scheduling, not of your programs.';

const NOUNS: Readonly<Record<Disruption['kind'], string>> = {
  'power-off': 'power cut',
  'zone-outage': 'outage',
  isolation: 'network cut',
  pause: 'pause',
  drain: 'drain',
};

export function aftermathTitle({ disruptions: [first, ...others] }: Aftermath): string {
  const isUniform = first !== undefined && others.every(({ kind }) => kind === first.kind);
  return `After the ${isUniform ? NOUNS[first.kind] : 'fault'}${others.length > 0 ? 's' : ''}`;
}

const activeOf = ({ disruptions }: Aftermath): Disruption[] => disruptions.filter(({ until }) => until === undefined);

export function verdictTitle(aftermath: Aftermath, verdict: Verdict): string {
  const titles = {
    down: downTitle(activeOf(aftermath)),
    'no-room': 'No room elsewhere',
    short: 'Short of replicas',
    recovered: 'Down, then recovered',
    kept: 'Kept a Ready Pod',
    'not-judged': 'Not judged',
  };
  return titles[verdict];
}

function downTitle([first, ...others]: readonly Disruption[]): string {
  if (first === undefined) return 'Still down';
  if (others.length > 0) return 'Down until you heal';
  if (first.kind === 'zone-outage') return 'Down until the zone returns';
  if (first.kind === 'drain') return 'Down until you uncordon';
  return first.nodes.length === 1 ? 'Down until the node returns' : 'Down until the nodes return';
}

const STATES: Readonly<Record<Disruption['kind'], string>> = {
  'power-off': 'without power',
  'zone-outage': 'without power',
  isolation: 'cut off',
  pause: 'paused',
  drain: 'being drained',
};

/** `eu-west-1b is without power.` */
function disruptionsText(aftermath: Aftermath): string {
  const active = activeOf(aftermath);
  if (active.length === 0) return 'The nodes are back.';
  const parts = [...new Set(active.map(({ kind }) => STATES[kind]))].map((state) => {
    const places = active.filter(({ kind }) => STATES[kind] === state).flatMap(({ zone, nodes }) => zone ?? nodes);
    return `${listed(places, 3)} ${places.length === 1 ? 'is' : 'are'} ${state}`;
  });
  return `${parts.join(', and ')}.`;
}

export function waitText({ kind, count, at }: Wait, now: Micros): string {
  const when = at === undefined || at <= now ? 'any moment now' : `in about ${countdown(at - now)}`;
  const [nodes, pods, are] = [counted(count, 'node'), counted(count, 'Pod'), count === 1 ? 'is' : 'are'];
  const texts = {
    'not-ready': `The control plane will mark ${nodes} NotReady ${when}.`,
    taint: `${nodes} ${are} yet to be tainted, because the node controller limits its eviction rate.`,
    eviction: `${pods} on unreachable nodes will be evicted${count === 1 ? '' : ', starting'} ${when}.`,
    termination: `${pods} ${are} terminating.`,
    scheduling: `${pods} ${are} waiting for the scheduler.`,
    detach: `${pods} ${are} waiting for a volume, which takes 6 minutes to detach from a lost node.`,
    start: `${pods} ${are} starting.`,
    drain: `kubectl is still evicting Pods from ${nodes}.`,
    controllers: 'The controllers may still react to the last change.',
  };
  return texts[kind];
}

/** The verdict in two sentences, or what it is waiting for. `says` stays the same while it waits, so that one skip gets to the end. */
export function aftermathHeadline(aftermath: Aftermath, now: Micros): Headline {
  const { waits, workloads, drains, withheld } = aftermath;
  const [wait] = waits;
  const base = { rank: Rank.machine, namesFault: true };
  if (wait !== undefined) {
    const says = disruptionsText(aftermath);
    return { ...base, topic: 'aftermath-wait', bad: false, says, more: waitText(wait, now), waits: true };
  }
  if (withheld === 'forgotten') {
    const more = 'So many Pods have been deleted since the fault that the page can no longer judge it.';
    return { ...base, topic: 'aftermath', bad: false, says: disruptionsText(aftermath), more };
  }
  const unfinished = drains.filter(({ state }) => state !== 'drained');
  const harm = harmText(workloads);
  const [first] = workloads;
  const budget = unfinished[0]?.budgets[0];
  const key = budget?.key ?? (harm === undefined ? undefined : first?.evidence);
  const kept = workloads.filter(({ verdict }) => verdict === 'kept').length;
  const otherwise = withheld ? 'No workload is judged.' : 'No workload went down.';
  const rest = counted(kept, harm === undefined ? 'workload' : 'other workload');
  return {
    ...base,
    topic: 'aftermath',
    bad: !withheld && (unfinished.length > 0 || harm !== undefined),
    says: sentences(unfinished[0] && drainText(unfinished[0]), harm) || doubtText(workloads) || otherwise,
    more: kept === 0 ? undefined : `${rest} kept a Ready Pod.`,
    subject: key === undefined ? undefined : { kind: 'object', key },
  };
}

/** Most clusters have workloads that can't be judged, but they only matter to a fault that takes Pods from them. */
export const isInDoubt = ({ verdict, ready, readyBefore }: WorkloadOutcome): boolean =>
  verdict === 'not-judged' && ready < readyBefore;

export function doubtText(workloads: readonly WorkloadOutcome[]): string | false {
  const names = workloads.filter(isInDoubt).map(({ namespace, name }) => `${namespace}/${name}`);
  return names.length > 0 && `The simulation can't tell whether ${listed(names, 3)} would recover.`;
}

/** The two worst findings: `postgres can't leave eu-west-1b, and 3 Pods fit nowhere.` */
function harmText(workloads: readonly WorkloadOutcome[]): string | undefined {
  const withVerdict = (wanted: Verdict) => workloads.filter(({ verdict }) => verdict === wanted);
  const clause = (verdict: Verdict, ofOne: string, ofSeveral: string): string | false => {
    const [one, ...others] = withVerdict(verdict);
    if (one === undefined) return false;
    return others.length === 0 ? `${one.name} ${ofOne}` : `${others.length + 1} workloads ${ofSeveral}`;
  };
  const pinned = withVerdict('down')[0]?.reasons.find((reason) => reason.kind === 'volume-pinned');
  const pending = withVerdict('no-room').reduce((sum, workload) => sum + workload.pending, 0);
  const clauses = [
    clause('down', pinned ? `can't leave ${pinned.place}` : 'is down', 'are down'),
    pending > 0 && `${counted(pending, 'Pod')} ${pending === 1 ? 'fits' : 'fit'} nowhere`,
    clause('short', 'is short of replicas', 'are short of replicas'),
    clause('recovered', 'was down for a while', 'were down for a while'),
  ].filter(Boolean);
  return clauses.length === 0 ? undefined : `${clauses.slice(0, 2).join(', and ')}.`;
}
