// Opens a What if, and saves it as an experiment.
import { linesOfField } from '../../course/experiment/difference-lines.ts';
import type { DifferenceLine } from '../../course/experiment/experiment.ts';
import { experimentText } from '../../course/experiment/save.ts';
import { hasSnapshot, snapshotWith, withSettledStart } from '../../course/experiment/snapshot-what-if.ts';
import { changedPaths, recordingWith, type Workload } from '../../course/experiment/what-if.ts';
import { must } from '../../lib/assert.ts';
import { valueAt } from '../../lib/field-path.ts';
import { deepEqual, type Json } from '../../lib/json.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { listed } from '../../observe/selectors/words.ts';
import type { Micros } from '../../sim/env.ts';
import type { Comparison } from '../experiment/comparison.ts';
import { keepDraft, readDraft, setDraftAside } from '../lessons/draft.ts';
import { actionsIn, isHiddenInput } from '../session/branches/actions.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { mayShare } from '../share/ask-about-secrets.tsx';
import { worldAt } from '../stores/journal.ts';
import { openSides, sideOf } from './compare-runs.ts';

type Versions = readonly [before: Json, after: Json];

export const changedLines = ([before, after]: Versions): DifferenceLine[] =>
  changedPaths(before, after).flatMap((path) => linesOfField(path, valueAt(before, path), valueAt(after, path)));

/** `phrases` name the changes. There are none if the user has edited the YAML. */
export async function openWhatIf(
  page: Page,
  run: Run,
  workload: Workload | undefined,
  versions: Versions,
  phrases: readonly string[],
): Promise<void> {
  const side = sideOf(page, run);
  if (side === undefined) return;
  const isSnapshot = hasSnapshot(side.recording);
  const own = isSnapshot ? { ...side, recording: withSettledStart(side.recording) } : side;
  const start = isSnapshot ? snapshotWith(own.recording, workload, versions) : own.recording;
  const specs = [
    { spec: valueAt(versions[0], ['spec']) ?? {} },
    { spec: valueAt(versions[1], ['spec']) ?? {} },
  ] as const;
  const { world } = run.trace.getState().live.model;
  // The laptop's later writes must keep the change too.
  const recording =
    workload === undefined || deepEqual(...specs) ? start : recordingWith(start, world, workload, specs);
  const change = listed(phrases, phrases.length) || 'this change';
  const lines = changedLines(versions);
  const [old, added] = [lines.filter(({ kind }) => kind === 'removed'), lines.filter(({ kind }) => kind === 'added')];
  const isOnlyAdding = changedPaths(...versions).every((path) => valueAt(versions[1], path) !== undefined);
  await openSides(page, `What if ${workload?.name ?? 'the cluster'} had ${change}?`, startOfTest(run), [
    { ...own, lines: old.length === 0 ? own.lines : old.map(({ text }) => ({ kind: 'note', text })) },
    { ...own, name: `With ${change}`, lines: isOnlyAdding ? added : lines, recording, title: `with: ${change}` },
  ]);
}

/** The user's first action after the setup, which lasts until the traffic starts. Without traffic, their first fault or else their last action. */
function startOfTest(run: Run): Micros {
  const { inputs = [], until = 0 } = run.work.recording() ?? {};
  const setUpUntil = Math.max(run.work.setUpUntil, inputs.findLast(isHiddenInput)?.at ?? 0);
  const actions = actionsIn(run).filter(({ isReadOnly }) => !isReadOnly);
  const traffic = run.trace.getState().live.model.series.rates.items.find(({ rate }) => rate > 0)?.at;
  const own = actions.filter(({ at }) => at > Math.max(setUpUntil, traffic ?? 0));
  if (traffic !== undefined) return own[0]?.at ?? Math.min(until, Math.max(setUpUntil, traffic));
  const fault = own.find((action) => action.inputs.some((index) => inputs[index]?.kind === 'fault'));
  return (fault ?? own.at(-1))?.at ?? until;
}

/** Opens a What if, with the moves made since, in the editor. */
export async function saveWhatIf({ experiment, state, view }: Comparison): Promise<void> {
  const { columns, from } = state.getState();
  const { run } = must(columns[0]);
  const recording = must(run.work.recording());
  const models = columns.map((column) => column.run.trace.getState().live.model);
  const { story, journal } = must(models[0]);
  const past = { recording, actions: actionsIn(run), story: story.story() };
  const text = experimentText(experiment, past, podsOf(worldAt(journal, from)), models);
  if (!(await mayShare(recording.inputs, 'Anyone who gets the file'))) return;
  const isKept = setDraftAside(readDraft() ?? '');
  if (!isKept && !confirm("This browser can't keep your current draft. Replace it anyway?")) return;
  keepDraft(text);
  view.getState().set({ dialog: 'lesson-editor' });
}
