import type { Micros } from '../sim/env.ts';
import { actionsOf, inputsWithout, positionOf, type Named, type UserAction } from './actions.ts';
import { onlyEditsFiles } from './command-line.ts';
import type { Effect } from './effect.ts';
import { withoutGaps } from './gaps.ts';
import { Lookahead, type SpareThreads } from './lookahead.ts';
import { Marks } from './marks.ts';
import { GRACE, referenceOf, resultOf, type Reference, type Result } from './measure.ts';
import { probeOf, type Probe } from './probes.ts';
import type { Doubt, Progress, Proof } from './proof.ts';
import { replayOf, replayWith, type ProvedRun, type Replay } from './replay.ts';
import { MAX_TRIALS, search, type Findings } from './search.ts';
import { Suspects } from './suspects.ts';

export interface ProveOptions {
  /** The proof tries only this action. Default: all actions. */
  readonly only?: Named | undefined;
  /** The proof suspects only these actions, the most likely first, and every trial keeps the others. */
  readonly among?: readonly Named[] | undefined;
  readonly maxTrials?: number | undefined;
  /** Earlier actions have set the scene, so every trial keeps them. */
  readonly since?: Micros | undefined;
  readonly onProgress?: (progress: Progress) => void;
  /** Stands in for the replay of the unchanged run, unless that has inputs after the effect. */
  readonly unchanged?: Replay;
  readonly threads?: SpareThreads<ActionTrial> | undefined;
}

interface Setting {
  readonly run: ProvedRun;
  readonly effect: Effect;
  readonly since: Micros;
}

/** It is plain data, so another thread can run it. */
export interface ActionTrial extends Setting {
  readonly without: readonly UserAction[];
  readonly reference: Reference;
}

const NOTHING: Findings = { needed: [], ways: [], scene: [], isComplete: true, trials: [] };

/** Runs a recording again without some of its actions, and finds those that the effect needs. Later actions take no part. */
export async function prove(
  run: ProvedRun,
  effect: Effect,
  { only, among, maxTrials = MAX_TRIALS, since = 0, onProgress, unchanged, threads }: ProveOptions = {},
): Promise<Proof> {
  const inputs = run.inputs.filter(({ at }) => at <= effect.at);
  const setting = { run: { ...run, inputs }, effect, since };
  let count = 0;
  const progress = (without: readonly UserAction[], until: Micros): ((now: Micros) => void) => {
    const head = { run: ++count, without: without.map(({ text }) => text), until };
    return (now) => onProgress?.({ ...head, now });
  };
  const suspects = new Suspects(effect);
  const replay = unchanged && inputs.length === run.inputs.length ? unchanged : replayOf(setting.run);
  const reference = await measure(setting, replay, [suspects], progress([], effect.at + GRACE));
  const all = actionsOf(inputs, suspects.started).filter(({ text }) => !onlyEditsFiles(text));
  const listed = among?.map((named) => all[positionOf(named, all) ?? -1]);
  const actions = all.filter(
    (action) => only !== undefined || (action.at >= since && (listed?.includes(action) ?? true)),
  );
  const base = { at: effect.at, actions, reference };
  if (reference === undefined) return { ...base, ...NOTHING, doubts: ['not-shown'] };
  const lookahead = new Lookahead(tryWithout, threads);
  const trialOf = (positions: readonly number[]): ActionTrial => ({
    ...setting,
    reference,
    without: positions.flatMap((position) => actions[position] ?? []),
  });
  const without = (positions: readonly number[], upcoming: readonly (readonly number[])[] = []): Promise<Result> => {
    const trial = trialOf(positions);
    return lookahead.run(trial, async () => upcoming.map(trialOf), progress(trial.without, reference.to));
  };
  const tried = only === undefined ? undefined : positionOf(only, actions);
  const hints = suspects.hints(actions, inputs);
  let order = listed?.flatMap((action) => (action && actions.includes(action) ? actions.indexOf(action) : []));
  if (order !== undefined && order.length > maxTrials) {
    const hint = await findHint(setting, trialOf(order).without, onProgress);
    if (hint !== undefined) order = [...new Set([actions.indexOf(hint), ...order])];
  }
  const findings =
    tried === undefined
      ? await search({ ...hints, suspects: order ?? hints.suspects }, without, maxTrials)
      : findingsOf(tried, await without([tried]));
  return { ...base, ...findings, tried, doubts: doubtsOf(findings, reference, actions, tried) };
}

/** The first suspect that the effect needs in the run without its quiet gaps. It is worth one of the few full replays. */
async function findHint(
  { run, effect }: Setting,
  suspects: readonly UserAction[],
  onProgress: ProveOptions['onProgress'],
): Promise<UserAction | undefined> {
  const short = withoutGaps(run, effect.at);
  if (short === undefined) return undefined;
  const setting = { run: short.run, effect: { ...effect, at: short.end }, since: 0 };
  const tell = (now: Micros) => onProgress?.({ run: 1, without: [], now, until: short.end + GRACE, isShortened: true });
  const reference = await measure(setting, replayOf(short.run), [], tell);
  if (reference === undefined) return undefined;
  for (const suspect of suspects)
    if ((await tryWithout({ ...setting, reference, without: [suspect] }, tell)).outcome === 'absent') return suspect;
  return undefined;
}

function findingsOf(action: number, result: Result): Findings {
  const when = (outcome: Result['outcome']): number[] => (result.outcome === outcome ? [action] : []);
  return { ...NOTHING, needed: when('absent'), scene: when('no-scene'), trials: [{ ...result, without: [action] }] };
}

function doubtsOf(findings: Findings, reference: Reference, actions: readonly UserAction[], tried?: number): Doubt[] {
  const causes = [...findings.needed, ...findings.ways.flat()];
  const isDecisive = (without: readonly number[]): boolean =>
    without.every((one) => one === tried || causes.includes(one));
  const doubts: readonly (readonly [Doubt, boolean])[] = [
    ['small', reference.isSmall],
    [
      'close',
      findings.trials.some(
        ({ without, isClose, outcome }) =>
          isClose && isDecisive(without) && (outcome === 'absent' || tried !== undefined),
      ),
    ],
    ['race', causes.some((one) => actions[one]?.isReadOnly)],
    ['limit', !findings.isComplete],
  ];
  return doubts.flatMap(([doubt, holds]) => (holds ? [doubt] : []));
}

async function measure(
  { run, effect, since }: Setting,
  replay: Replay,
  others: readonly Probe[],
  onSecond: (now: Micros) => void,
): Promise<Reference | undefined> {
  const marks = new Marks(since);
  await replay(
    (view) => [probeOf(effect, view, marks, run.inputs), ...others],
    (now) => {
      onSecond(now);
      return now >= effect.at + GRACE || undefined;
    },
  );
  return referenceOf(effect, marks.all);
}

export function tryWithout(trial: ActionTrial, onSecond?: (now: Micros) => void): Promise<Result> {
  const { run, effect, since, without, reference } = trial;
  const marks = new Marks(since);
  const positions = without.flatMap((action) => action.inputs);
  return replayWith(
    { ...run, inputs: inputsWithout(run.inputs, positions) },
    (view) => [probeOf(effect, view, marks, run.inputs)],
    (now) => {
      onSecond?.(now);
      return resultOf(reference, marks.all, now);
    },
  );
}
