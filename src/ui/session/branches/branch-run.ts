import type { Micros } from '../../../sim/env.ts';
import type { Recording } from '../../../sim/session.ts';
import { cutBefore, modelBefore } from '../../stores/model-before.ts';
import { followMachine } from '../run-state.ts';
import { NO_STATUS, type Model } from '../../stores/trace-store.ts';
import { createRun, type Run } from '../run.ts';

/** The way of a replay to the moment at which the user takes over. */
export interface Route {
  /** All inputs of the branch, and the time at which it arrives. */
  readonly recording: Recording;
  /** The run's model has all records before this time. */
  readonly cut: Micros;
  /** The model ends with a pause of this very run, and so it lacks no record and has none too many. */
  readonly isPause?: boolean;
  readonly catchUp?: Iterable<unknown>;
}

export interface BranchRun {
  readonly run: Run;
  readonly route: Route;
}

/** A run that knows nothing of its past. Its replay tells it everything. `relative`: another branch of the page. */
export function emptyRun(relative: Run, recording: Recording): BranchRun {
  return { run: runLike(relative, recording), route: { recording, cut: 0 } };
}

/** A run that is the same as `parent` before `at`. It shows that moment at once. */
export function forkRun(parent: Run, recording: Recording, at: Micros, view = parent.view): BranchRun {
  const { model: whole } = parent.trace.getState().live;
  const cut = cutBefore(whole, at);
  const before = cut > 0 ? modelBefore(whole, cut) : undefined;
  const run = runLike(parent, recording, before?.model, view);
  for (const mark of parent.work.marks) if (mark.at <= at) run.work.marks.push(mark);
  run.work.setUpUntil = Math.min(at - 1, parent.work.setUpUntil);
  run.state.setState({ pileEmptyings: parent.state.getState().pileEmptyings.filter((emptying) => emptying.at <= at) });
  if (before === undefined) return { run, route: { recording, cut } };
  for (const input of recording.inputs) if (input.at < cut) run.work.hear({ input });
  run.terminals.copyOutput(parent.terminals, cut);
  placeMachines(run, parent);
  run.trace.getState().folded(new Set(), { ...NO_STATUS, seed: recording.seed, now: cut });
  return { run, route: { recording, cut, catchUp: before.catchUp } };
}

function runLike(relative: Run, recording: Recording, model?: Model, view = relative.view): Run {
  const { state, isOwn, origin } = relative.work;
  const { files, drafts, title } = state.getState();
  const earlier = { files, drafts, title, isOwn, origin };
  const run = createRun({ ...relative.options, recording }, undefined, earlier, { view, model });
  run.terminals.typed = relative.terminals.typed;
  run.state.setState({ replaying: false });
  return run;
}

/** The cloud may have added machines and taken some away. */
function placeMachines(run: Run, parent: Run): void {
  const { world } = run.trace.getState().live.model;
  const known = parent.trace
    .getState()
    .live.model.journal.segments.flatMap(({ events }) => events.filter((event) => event.kind === 'machine'))
    .map(({ host: name, ip, role, zone }) => ({ name, ip, role, zone }));
  const all = [...run.state.getState().machines, ...known, ...parent.state.getState().machines];
  for (const { name: host, ip, role, zone } of all) {
    const state = world.machines.has(host) || world.changing.has(host) ? 'created' : 'deleted';
    const head = { at: world.now, source: host, seq: 0, ...(zone === undefined ? {} : { zone }) };
    followMachine(run.state, { ...head, kind: 'machine', host, ip, role, state });
  }
}
