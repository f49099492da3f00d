// Runs one snapshot with one fault, until the cluster has settled.
import { parseTopology } from '../../cluster/topology.ts';
import { drainCommand } from '../../contracts/drain-command.ts';
import { aftermathOf } from '../../observe/aftermath/index.ts';
import type { Aftermath } from '../../observe/aftermath/types.ts';
import { MINUTE, SECOND, type JsonObject } from '../../sim/env.ts';
import { DrillRun } from '../drill-run.ts';
import { withoutRun, type TrialJob, type TrialVerdict } from './result.ts';
import { verdictOf } from './verdict.ts';
import { trialName } from './words.ts';

/** The controllers bring restored objects up to date, such as the status of PodDisruptionBudgets. */
const WARM_UP = 5 * SECOND;
/** Judging a large cluster costs more than simulating this long. */
const JUDGE_INTERVAL = 5 * SECOND;
/** The node controller taints one node in ten seconds, so a large zone needs most of this. */
const MAX_MINUTES = 60;

export async function runTrial({ topology, seed, ...trial }: TrialJob): Promise<TrialVerdict> {
  const run = new DrillRun(parseTopology(JSON.parse(topology) as JsonObject), seed);
  await run.boot();
  await run.runFor(WARM_UP);
  const failedAt = run.now;
  if (trial.failure === 'drain') run.enter(drainCommand(trial.target));
  else run.fault(`${trial.failure === 'zone' ? 'zone-outage' : 'power-off'} ${trial.target}`);

  const aftermath = await settle(run);
  const { topology: _, ...recording } = run.recording();
  return {
    ...(aftermath === undefined
      ? withoutRun('not-judged', `The cluster was still changing after ${MAX_MINUTES} simulated minutes.`)
      : verdictOf(aftermath, run.now)),
    seconds: Math.round((run.now - failedAt) / SECOND),
    run: { ...recording, title: trialName(trial), view: { failedAt } },
  };
}

async function settle(run: DrillRun): Promise<Aftermath | undefined> {
  const end = run.now + MAX_MINUTES * MINUTE;
  let next = run.now;
  while (run.now < end) {
    await run.runFor(Math.max(JUDGE_INTERVAL, next - run.now));
    const aftermath = aftermathOf(run.model, run.topology.snapshot);
    if (aftermath === undefined) throw new Error('The fault had no effect on any node.');
    if (aftermath.settled) return aftermath;
    // Nothing can settle before the earliest timer, unless the cluster is also waiting for something without one.
    next = Math.min(end, ...aftermath.waits.map(({ at = run.now }) => at));
  }
  return undefined;
}
