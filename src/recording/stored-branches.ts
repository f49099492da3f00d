// The branches of a run in a file or an autosave.
import { must } from '../lib/assert.ts';
import { isObject } from '../lib/json.ts';
import { compareStrings } from '../lib/order.ts';
import type { BranchId, BranchLabel, Recording, Timeline } from '../sim/session.ts';
import { RecordingError, shortText, wholeNumber } from './recording-fields.ts';

export const BRANCH_IDS: readonly BranchId[] = ['A', 'B', 'C', 'D', 'E', 'F'];
export const MAX_BRANCH_NAME_LENGTH = 100;

export interface Branch extends BranchLabel {
  /** It has no branches itself. */
  readonly recording: Recording;
}

/** The branches in the order of their ids. A recording without branches is the branch A. */
export function branchesOf(recording: Recording): { readonly branches: Branch[]; readonly shown: BranchId } {
  const { branch = { id: 'A', name: '' }, otherBranches = [], ...own } = recording;
  const { seed, topology, epoch } = own;
  const others = otherBranches.map(({ id, name, from, ...timeline }) => ({
    ...labelOf({ id, name, from }),
    recording: { ...timeline, seed, topology, epoch },
  }));
  const branches = [{ ...branch, recording: own }, ...others].sort((a, b) => compareStrings(a.id, b.id));
  return { branches, shown: branch.id };
}

/** One recording with all branches. */
export function withBranches(branches: readonly Branch[], shown: BranchId): Recording {
  const own = must(branches.find(({ id }) => id === shown));
  const { branch: _branch, otherBranches: _others, ...recording } = own.recording;
  if (branches.length === 1) return recording;
  const others = branches
    .filter((one) => one !== own)
    .map((one) => ({ ...labelOf(one), ...timelineOf(one.recording) }));
  return { ...recording, branch: labelOf(own), otherBranches: others };
}

function labelOf({ id, name, from }: Omit<BranchLabel, 'from'> & { from?: BranchLabel['from'] }): BranchLabel {
  return from === undefined ? { id, name } : { id, name, from };
}

function timelineOf(recording: Recording): Timeline {
  const {
    seed: _seed,
    topology: _topology,
    epoch: _epoch,
    branch: _branch,
    otherBranches: _others,
    ...rest
  } = recording;
  const { title: _title, moment: _moment, view: _view, ...timeline } = rest;
  return timeline;
}

type Fields = Readonly<Record<string, unknown>>;

/** Reads `branch` and `otherBranches` of an untrusted recording. */
export function parseBranches(
  { branch, otherBranches = [] }: Fields,
  parseTimeline: (given: Fields) => Timeline,
): Pick<Recording, 'branch' | 'otherBranches'> {
  if (!Array.isArray(otherBranches)) throw new RecordingError('"otherBranches" is not a list');
  if (branch === undefined && otherBranches.length === 0) return {};
  if (otherBranches.length >= BRANCH_IDS.length)
    throw new RecordingError(`it has more than ${BRANCH_IDS.length} branches`);
  const shown = parseLabel(fieldsOf(branch));
  const others = otherBranches.map(fieldsOf).map((given) => ({ ...parseLabel(given), ...parseTimeline(given) }));
  checkFamily([shown, ...others]);
  return { branch: shown, otherBranches: others };
}

function fieldsOf(value: unknown): Fields {
  if (!isObject(value)) throw new RecordingError('a branch is not an object');
  return value;
}

function parseLabel({ id, name, from }: Fields): BranchLabel {
  const parent = from === undefined ? undefined : fieldsOf(from);
  return labelOf({
    id: parseId(id),
    name: shortText(name, 'name', MAX_BRANCH_NAME_LENGTH),
    from: parent && { branch: parseId(parent['branch']), at: wholeNumber(parent['at'], 'from.at') },
  });
}

function parseId(value: unknown): BranchId {
  const id = BRANCH_IDS.find((one) => one === value);
  if (id === undefined) throw new RecordingError(`the id of a branch is not one of ${BRANCH_IDS.join(', ')}`);
  return id;
}

function checkFamily(labels: readonly BranchLabel[]): void {
  const parents = new Map(labels.map(({ id, from }) => [id, from?.branch]));
  if (parents.size < labels.length) throw new RecordingError('two branches have the same id');
  for (const { id } of labels) {
    let ancestor = parents.get(id);
    for (let step = 0; ancestor !== undefined && step < labels.length; step++) ancestor = parents.get(ancestor);
    if (ancestor !== undefined) throw new RecordingError(`the parents of branch ${id} form a cycle`);
  }
}
