// Opens the experiment screen for the page's own runs: Without it?, Try it, Compare and What if.
import { linesOfField } from '../../course/experiment/difference-lines.ts';
import type { DifferenceLine, Score } from '../../course/experiment/experiment.ts';
import type { Side } from '../../course/experiment/play.ts';
import { hasSnapshot } from '../../course/experiment/snapshot-what-if.ts';
import { editsOf } from '../../course/experiment/what-if.ts';
import { changeText } from '../../explain/proof/field-report.ts';
import { must } from '../../lib/assert.ts';
import { deepEqual } from '../../lib/json.ts';
import { measure } from '../../observe/selectors/measures.ts';
import { isSame, spanOf } from '../../observe/selectors/shared-inputs.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { listed } from '../../observe/selectors/words.ts';
import { positionOf, type Named, type UserAction } from '../../proof/actions.ts';
import { editsInput, type FieldChange } from '../../proof/fields/tested-change.ts';
import { BRANCH_IDS } from '../../recording/stored-branches.ts';
import type { Micros } from '../../sim/env.ts';
import type { BranchId, Recording } from '../../sim/session.ts';
import { continueAlone, newPlay, openExperiment } from '../experiment/open-experiment.ts';
import { actionsIn, actionText, titleOf } from '../session/branches/actions.ts';
import { alone, type Branch } from '../session/branches/branch.ts';
import { branchesOf } from '../session/branches/branches.ts';
import { planOf } from '../session/branches/plan.ts';
import { tell } from '../session/messages.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';

const MAX_LINES = 4;

export interface BranchSide extends Side {
  /** The branch that it is, or that it was made from. */
  readonly branch: Branch;
  /** Its name if it becomes a branch. Default: the time at which it leaves `branch`. */
  readonly title?: string;
}

/** Undefined: the run can't be compared now, and the user has been told why. */
export function sideOf(page: Page, run: Run): BranchSide | undefined {
  const branches = branchesOf(page);
  const branch = branches.state.getState().list.find((known) => known.run === run);
  const recording = branch?.recording();
  if (branch === undefined) tell(must(page.state.getState().run), 'That branch was deleted.', true);
  if (branch === undefined || recording === undefined || branches.isBlocked()) return undefined;
  return {
    name: 'As it is',
    lines: [{ kind: 'note', text: 'Nothing is changed.' }],
    recording: alone(recording),
    branch,
  };
}

export async function compareWithout(page: Page, run: Run, which: UserAction | Named): Promise<void> {
  const actions = actionsIn(run);
  const action = 'inputs' in which ? which : actions[positionOf(which, actions) ?? -1];
  if (action === undefined) return tell(run, "That action isn't part of this run.", true);
  const own = sideOf(page, run);
  if (own === undefined) return;
  const text = titleOf(action);
  const { at, recording } = planOf(own.recording, { without: action.inputs }, Infinity);
  await openSides(page, `What happens without “${text}”?`, at, [
    { ...own, name: 'With it', lines: [{ kind: 'command', text }] },
    { ...own, name: 'Without it', lines: [{ kind: 'removed', text }], recording, title: `without: ${text}` },
  ]);
}

/** `until`: when the changes reached the goal of the search that found them. */
export async function compareTested(
  page: Page,
  run: Run,
  changes: readonly FieldChange[],
  until: Micros,
): Promise<void> {
  const own = sideOf(page, run);
  if (own === undefined) return;
  const edits = changes.map(({ edit }) => edit);
  const edited = { without: [], inputs: [editsInput(own.recording.inputs, edits)] };
  const { recording } = planOf(own.recording, { ...edited, until: Math.max(own.recording.until, until) }, Infinity);
  const lines = changes.flatMap(({ edit, before, object }): DifferenceLine[] =>
    edit.path.length === 0
      ? [{ kind: 'removed', text: `${object.kind} ${object.name}` }]
      : linesOfField(edit.path, before, edit.value),
  );
  // If the changed cluster goes on as a branch, its terminal shows where the change was made.
  const { session, set } = run.view.getState();
  set({ left: { kind: 'terminal', session } });
  const text = changes.map(changeText).join(', ');
  await openSides(page, `What happens with ${text}?`, Math.min(...changes.map(({ at }) => at)), [
    own,
    { ...own, name: 'With the change', lines, recording, title: `with: ${text}` },
  ]);
}

export async function compareBranches(page: Page, ids: readonly [BranchId, BranchId]): Promise<void> {
  const branches = branchesOf(page);
  const [a, b] = ids.map((id) => branches.get(id));
  const [first, second] = [a?.recording(), b?.recording()];
  if (!a || !b || !first || !second || branches.isBlocked()) return;
  const side = (branch: Branch, recording: Recording, other: Recording): BranchSide => ({
    name: `Branch ${branch.id}${branch.name && ` (${branch.name})`}`,
    lines: ownLines(recording, other),
    recording: alone(recording),
    branch,
  });
  const sides = [side(a, first, second), side(b, second, first)] as const;
  await openSides(page, `How do branches ${listed(ids)} differ?`, spanOf(first, second).from, sides);
}

/** The actions and edits that the other branch lacks. */
function ownLines({ inputs }: Recording, other: Recording): DifferenceLine[] {
  const own = inputs.filter((input) => !other.inputs.some((known) => isSame(input, known)));
  const lines = own.flatMap((input): DifferenceLine[] => {
    const edits = editsOf(input);
    if (edits !== undefined) return edits.flatMap(({ path, value }) => linesOfField(path, undefined, value));
    const text = actionText(input);
    // A typed fault is also an input of its own.
    const isShown = text !== undefined && !text.startsWith('fault ');
    return isShown ? [{ kind: 'command', text: `${text}  # at ${duration(input.at)}` }] : [];
  });
  if (lines.length === 0) return [{ kind: 'note', text: 'No actions of its own.' }];
  if (lines.length <= MAX_LINES) return lines;
  return [...lines.slice(0, MAX_LINES - 1), { kind: 'note', text: `and ${lines.length - MAX_LINES + 1} more` }];
}

/** Scores count from `from`. Each column takes as much of its past as it can from its branch, without a replay. */
export async function openSides(
  page: Page,
  question: string,
  from: Micros,
  sides: readonly BranchSide[],
): Promise<void> {
  const branches = branchesOf(page);
  const shown = must(page.state.getState().run);
  const origins = sides.map(({ branch: { run }, recording }) =>
    run && hasStartOf(run, recording)
      ? { run, at: spanOf(run.work.recording() ?? recording, recording).from }
      : undefined,
  );
  const { running } = shown.trace.getState().live.status;
  const end = Math.max(...sides.map(({ recording }) => recording.until));
  const address = location.href;
  const continueWith = (recording: Recording, index: number): void => {
    history.replaceState(null, '', address);
    const { branch, title, recording: opened } = must(sides[index]);
    const isUnchanged = title === undefined && recording.inputs.length === opened.inputs.length;
    if (isUnchanged && recording.until <= end) return branches.show(branch.id);
    // All branches share one topology.
    if (branches.state.getState().list.length >= BRANCH_IDS.length || !hasStartOf(shown, recording))
      return continueAlone(page, recording);
    // The selected Pod may not exist there.
    shown.view.getState().select(undefined);
    const { story: _story, ...rest } = recording;
    void branches.start(
      { from: branch.id, recording: rest, running, ...(title !== undefined && { name: title }) },
      `This is a new branch${title === undefined ? '' : ` ${title}`}. ${branch.id} is unchanged.`,
    );
  };
  const source = {
    kind: 'runs',
    question,
    view: hasSnapshot(shown.options) ? 'machines' : shown.view.getState().mode,
    score: scoreFor(shown, from),
    from,
    sides: sides.map(({ name, lines, recording }) => ({ name, lines, recording })),
  } as const;
  const { comparison } = await openExperiment(page, newPlay(source), { origins, continueWith });
  // The verdicts are only final minutes after a fault, and nobody wants to wait for them again.
  if (comparison.judgesWorkloads) void comparison.settled().then(() => comparison.skip());
}

/** A What if on a snapshot changes the topology. */
function hasStartOf({ options }: Run, { topology }: Recording): boolean {
  return ['machines', 'snapshot'].every((field) => deepEqual(options.topology[field], topology[field]));
}

function scoreFor({ trace }: Run, from: Micros): Score {
  const { model } = trace.getState().live;
  const { visits, failedVisits, slowVisits } = measure(model, { from, until: model.world.now });
  if (visits === 0 && model.world.visitors.length === 0) return 'recovery';
  return failedVisits === 0 && slowVisits > 0 ? 'slow' : 'failed';
}
