import { beliefRows, believers, type Believer } from '../../observe/selectors/beliefs.ts';
import { leaseHolder } from '../../observe/model/leaders.ts';
import type { Run } from '../session/run.ts';

/** Belief starts with the selected component, then the one chosen before, the leading scheduler, or the component that watches most kinds. */
export function showBelief(run: Run): void {
  const { world } = run.trace.getState().model;
  const { selected, believer: chosen, set } = run.view.getState();
  const all = believers(world);
  const wanted =
    selected?.kind === 'component'
      ? all.find((one) => one.host === selected.host && one.program === selected.program)
      : undefined;
  const believer =
    wanted ??
    chosen ??
    all.find((one) => one.program === 'kube-scheduler' && leaseHolder(world, one.program) === one.host) ??
    all.toSorted(
      (a, b) => beliefRows(world, b.host, b.program).length - beliefRows(world, a.host, a.program).length,
    )[0];
  if (believer === undefined) set({ belief: true });
  else believe(run, believer);
}

/** Shows the belief of the next component, or of the one before (-1). */
export function showNextBelief(run: Run, step: 1 | -1): void {
  const all = believers(run.trace.getState().model.world);
  const { believer } = run.view.getState();
  const at = all.findIndex((one) => one.host === believer?.host && one.program === believer.program);
  const next = all[(at + step + all.length) % Math.max(1, all.length)];
  if (next !== undefined) believe(run, next);
}

function believe(run: Run, believer: Believer): void {
  run.view.getState().set({ belief: true, believer, selected: { kind: 'component', ...believer }, tab: 'belief' });
}
