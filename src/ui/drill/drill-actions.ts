// Runs drills, and changes their manifests.
import { proxy } from 'comlink';
import { bytesToHex } from '@noble/hashes/utils.js';
import { LATEST_VERSION, type MinorVersion } from '../../api/releases.ts';
import {
  patchedInput,
  type DrillFiles,
  type DrillInput,
  type DrillResult,
  type HelmOptions,
} from '../../drill/result.ts';
import { messageOf } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { fixPool } from '../session/replay-pool.ts';
import { drillInPool } from './drill-in-pool.ts';
import {
  useDrill,
  type CellName,
  type DrillAttempt,
  type DrillHost,
  type DrillState,
  type DrillWork,
} from './drill-store.ts';
import { withOnlyChart } from './sources.ts';
import { withSafeNames } from './without-secrets.ts';

let running = new AbortController();

export const isSameInput = (a: DrillInput, b: DrillInput): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

export const showDrillProblem = (error: unknown): void => useDrill.setState({ problem: messageOf(error) });

export const selectCell = ({ workload, failure }: CellName): void =>
  useDrill.setState({ selected: { workload, failure } });

const newId = (): string => bytesToHex(crypto.getRandomValues(new Uint8Array(8)));

function change(part: Partial<DrillWork>): void {
  useDrill.setState(({ work }) => ({ work: work && { ...work, ...part } }));
}

interface Origin {
  readonly isFromLaptop?: boolean;
  readonly host?: DrillHost | undefined;
}

/** For a new drill. A stored one keeps its own version, or the implied one if it has none. */
export const withClusterVersion = (input: DrillInput): DrillInput => ({
  ...input,
  kubernetesVersion: useDrill.getState().clusterVersion?.() ?? LATEST_VERSION,
});

export function chooseVersion(kubernetesVersion: MinorVersion): void {
  const input = useDrill.getState().work?.input;
  if (input !== undefined) change({ input: { ...input, kubernetesVersion } });
}

/** Opens other manifests for editing. A newer form of the same files is compared with their last result. */
export function takeManifests(input: DrillInput, { isFromLaptop, host }: Origin = {}): void {
  cancelDrill();
  const { work } = useDrill.getState();
  const isRelated = work && Object.keys(work.input.files).every((path) => Object.hasOwn(input.files, path));
  const next = { ...(isRelated && work), id: newId(), input, isFromLaptop, isFromLesson: host !== undefined };
  useDrill.setState({ work: next, host, screen: 'edit', problem: undefined, selected: undefined, editAt: undefined });
}

export function drillManifests(input: DrillInput, origin?: Origin): void {
  takeManifests(input, origin);
  void startDrill();
}

export function editManifests(edit: (files: DrillFiles) => DrillFiles): void {
  const input = useDrill.getState().work?.input;
  if (input !== undefined) change({ input: { ...input, files: edit(input.files) } });
}

/** An empty list drills the top folder. */
export function choosePaths(paths: readonly string[]): void {
  const { paths: _paths, ...input } = useDrill.getState().work?.input ?? { files: {} };
  change({ input: paths.length === 0 ? input : { ...input, paths } });
}

export function chooseValues(part: HelmOptions): void {
  const { helm: before, ...input } = useDrill.getState().work?.input ?? { files: {} };
  const options = Object.entries({ ...before, ...part }).filter(([, value]) => value.length > 0);
  change({ input: options.length === 0 ? input : { ...input, helm: Object.fromEntries(options) } });
}

/** The editor cannot undo this, so the files as they were stay among the earlier manifests. */
export function replaceFiles(edit: (files: DrillFiles) => DrillFiles): void {
  change({ id: newId() });
  editManifests(edit);
}

/** Files from the user's computer have their Secrets' values again. */
export function addFiles({ files, folder }: DrillInput): void {
  const { redacted: before = [], ...input } = useDrill.getState().work?.input ?? { files: {} };
  const redacted = before.filter((path) => !Object.hasOwn(files, path));
  const added = { ...(folder !== undefined && { folder }), ...input, files: { ...input.files, ...files } };
  change({ id: newId(), input: redacted.length === 0 ? added : { ...added, redacted } });
}

export async function startDrill(): Promise<void> {
  const { work, host } = useDrill.getState();
  if (work === undefined) return;
  const [last, input] = [work.attempt, withOnlyChart(work.input)];
  change({ input });
  const isRepeat = last !== undefined && isSameInput(last.input, input);
  const hasVerdicts = last?.status === 'done' && last.result?.obstacle === undefined;
  if (hasVerdicts && !isRepeat) change({ before: last });
  cancelDrill();
  const own = (running = new AbortController());
  let attempt: DrillAttempt = {
    input,
    status: 'running',
    ...(isRepeat && { fix: last.fix, isFixApplied: last.isFixApplied }),
  };
  const tell = (news: Partial<DrillAttempt>): void => {
    if (!own.signal.aborted) change({ attempt: (attempt = { ...attempt, ...news }) });
  };
  tell({});
  useDrill.setState({ screen: 'result', problem: undefined, hasWatched: false });
  try {
    tell({ status: 'done', result: await drillInPool(input, own.signal, tell) });
  } catch (error) {
    tell({ status: 'stopped', error: messageOf(error) });
  }
  if (attempt.status === 'done' && attempt.result !== undefined) host?.onResult(attempt.result, input);
  // After an error, other runs may still wait in the pool.
  own.abort();
}

export function cancelDrill(): void {
  running.abort();
  useDrill.setState({ fixing: undefined });
  const attempt = useDrill.getState().work?.attempt;
  if (attempt?.status === 'running') change({ attempt: { ...attempt, status: 'stopped' } });
}

/** Searches for a patch. The manifests stay as they are until the user applies it. */
export async function fixAll(): Promise<void> {
  const attempt = useDrill.getState().work?.attempt;
  if (attempt?.result === undefined) return;
  cancelDrill();
  const { signal } = (running = new AbortController());
  const tell = (news: DrillState['fixing']): void => {
    if (!signal.aborted) useDrill.setState(({ fixing }) => ({ fixing: { ...fixing, ...news }, problem: undefined }));
  };
  const drill = (input: DrillInput): Promise<DrillResult> =>
    drillInPool(input, signal, ({ finishedRuns, runs }) => tell({ finishedRuns, runs }));
  tell({});
  try {
    const onProgress = (step: string): void => tell({ step, finishedRuns: 0, runs: 0 });
    const { input, result } = attempt;
    // The search renders a chart many times, which would freeze the page.
    const fix = await fixPool.run((worker) => worker.fix(input, result, proxy(drill), proxy(onProgress)), signal);
    if (!signal.aborted) change({ attempt: { ...attempt, fix, isFixApplied: false } });
  } catch (error) {
    if (!signal.aborted) useDrill.setState({ problem: `Fix all has stopped. ${messageOf(error)}` });
  }
  if (!signal.aborted) cancelDrill();
}

/** The shown drill, unless the manifests have changed since. */
function currentAttempt(): DrillAttempt | undefined {
  const { work } = useDrill.getState();
  return work?.attempt && isSameInput(work.input, work.attempt.input) ? work.attempt : undefined;
}

/** The new id keeps the unpatched files among the earlier manifests. */
export function applyFix(): void {
  const before = currentAttempt();
  if (before?.fix === undefined) return;
  const { fix } = before;
  const input = patchedInput(before.input, fix);
  change({
    id: newId(),
    input,
    before,
    attempt: { input, status: 'done', result: fix.after, fix, isFixApplied: true },
  });
}

export function undoFix(): void {
  const before = useDrill.getState().work?.before;
  if (before && currentAttempt()?.isFixApplied) change({ input: before.input, attempt: before, before: undefined });
}

export function closeFix(): void {
  const attempt = useDrill.getState().work?.attempt;
  if (attempt) change({ attempt: { ...attempt, fix: undefined } });
}

export async function copyToLaptop(run: Run, input: DrillInput): Promise<void> {
  for (const [path, text] of Object.entries(withSafeNames(input.files, input))) {
    if (!(await run.control.file(path, text, true)))
      throw new Error(`Could not copy ${path} to the laptop. ${run.view.getState().toast?.text ?? ''}`);
    // The editor shows it at once, also while a paused laptop has not written the file.
    run.work.setDraft(path, text);
  }
}
