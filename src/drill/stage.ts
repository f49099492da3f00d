// Each run begins in the same way: it starts the application and its visitors.
import { isAnswered } from '../api/visitors.ts';
import { workerMachines, type Machine } from '../cluster/topology.ts';
import { diagnoseRequest } from '../observe/diagnosis/request.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import type { Application, DrillWorkload } from './application/application.ts';
import { startApplication } from './application/start.ts';
import { DrillObstacle, type DrillRun } from './drill-run.ts';
import { prepareEntrance } from './entries/entrance.ts';
import { openEntries, type OpenEntries } from './entries/entries.ts';
import type { DrillEntry } from './entries/entry.ts';
import { highestRate, visitLines } from './entries/lines.ts';
import { policyTexts } from './entries/policies.ts';
import { addFillers, removeFillers } from './fillers.ts';
import { visitsSentence } from './outcome.ts';
import { visitSpanOf } from './rules.ts';
import { workloadPods } from './workload-pods.ts';

/** The rules need this many visits a second to tell an outage from chance. */
export const MIN_DRILL_RATE = 4;
export const SPIKE_FACTOR = 5;
/** After a failed visit, only a longer time without one shows that an entry is steady. */
const WARM_UPS = [3, 20, 20, 20].map((seconds) => seconds * SECOND);

/** What a run judges: the workloads behind an entry, or a worker. */
export interface Subject {
  readonly workloads: readonly DrillWorkload[];
  /** Its own workloads, and all that they call. */
  readonly needs: readonly DrillWorkload[];
}

export interface StagedEntry extends DrillEntry, Subject {}

/** A running application whose visits are served. */
export interface DrillStage extends OpenEntries {
  readonly run: DrillRun;
  readonly workloads: readonly DrillWorkload[];
  readonly entries: readonly StagedEntry[];
  /** One for each workload that has Pods but no entry. */
  readonly workers: readonly Subject[];
  /** The worker machines without the entrance. */
  readonly machines: readonly Machine[];
  readonly entrance: string;
  /** Visits a second to each entry. */
  readonly rate: number;
  /** The application needed this time to become Ready. */
  readonly startupDuration: Micros;
}

export const subjectsOf = ({ entries, workers }: DrillStage): Subject[] => [...entries, ...workers];

/** `busy`: machines that have other pods during the start. Throws DrillObstacle. */
export async function setStage(
  run: DrillRun,
  application: Application,
  busy: readonly string[] = [],
): Promise<DrillStage> {
  const { workloads, settings } = application;
  const machines = workerMachines(run.topology);
  const entrance = machines.pop()?.name ?? '';
  await run.boot();
  await prepareEntrance(run, entrance, application);
  if (busy.length > 0) await addFillers(run, busy);
  const before = run.now;
  const obstacle = await startApplication(run, application);
  if (obstacle !== undefined) throw new DrillObstacle(obstacle);
  const startupDuration = run.now - before;
  if (busy.length > 0) await removeFillers(run);

  const found = await openEntries(run, application);
  const most = Math.floor(highestRate(found.entries.length) / SPIKE_FACTOR);
  const rate = Math.max(MIN_DRILL_RATE, Math.min(most, settings.visits ?? 0));
  for (const line of visitLines(found.entries, rate)) await run.must(line);
  const open = await warmUp(run, found);
  const calls = callsOf(run, workloads);
  const entries = open.entries.map((entry) => {
    const needs = new Set(entry.workloads);
    for (const workload of needs) for (const called of calls.get(workload) ?? []) needs.add(called);
    return { ...entry, needs: [...needs] };
  });
  const workers = workloads
    .filter((workload) => !entries.some((entry) => entry.workloads.includes(workload)))
    .filter((workload) => workloadPods(run, [workload]).length > 0)
    .map((workload) => ({ workloads: [workload], needs: [workload] }));
  return { ...open, run, workloads, entries, workers, machines, entrance, rate, startupDuration };
}

/** An entry that loses visits without any failure gets no verdict. */
async function warmUp(run: DrillRun, open: OpenEntries): Promise<OpenEntries> {
  let unsteady: { readonly name: string; readonly reason: string }[] = [];
  for (const time of WARM_UPS) {
    const from = run.now;
    await run.runFor(time);
    await run.finishVisits();
    unsteady = open.entries.flatMap(({ name, url }) => {
      const span = visitSpanOf(run.visits, url, from, from + time);
      const failed = span.visits.findLast((visit) => !isAnswered(visit));
      if (failed === undefined) return [];
      const why = policyTexts(run.model, diagnoseRequest(run.model, failed.cause ?? '')) ?? [];
      const texts = ['It was dropping requests before any failure was injected.', visitsSentence(span), ...why];
      return { name, reason: texts.join(' ') };
    });
    if (unsteady.length === 0) return open;
  }
  return {
    entries: open.entries.filter(({ name }) => !unsteady.some((entry) => entry.name === name)),
    unreachable: [...open.unreachable, ...unsteady],
    assumptions: open.assumptions,
  };
}

/** The workloads to which each workload has opened a connection. */
function callsOf(run: DrillRun, workloads: readonly DrillWorkload[]): Map<DrillWorkload, Set<DrillWorkload>> {
  const byPod = new Map(
    workloads.flatMap((workload) => workloadPods(run, [workload]).map(({ metadata }) => [metadata.uid, workload])),
  );
  const byProcess = new Map(
    [...run.view.containers.values()].map(({ node, id, uid }) => [`${node}/${id}`, byPod.get(uid)]),
  );
  const calls = new Map(workloads.map((workload) => [workload, new Set<DrillWorkload>()]));
  for (const { from, to } of run.model.history.trips.items) {
    const [caller, called] = [byProcess.get(from), byProcess.get(to)];
    if (caller !== undefined && called !== undefined) calls.get(caller)?.add(called);
  }
  return calls;
}
