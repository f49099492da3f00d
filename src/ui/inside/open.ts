// The ways into a cutaway and out of it. The rest of this folder loads on demand.
import { useEffect } from 'react';
import type { Inside } from '../../observe/model/cutaways.ts';
import type { Target } from '../../observe/model/target.ts';
import { isIn } from '../commands/keyboard.ts';
import { keyboardTarget } from '../palette/fault-drag.ts';
import type { Run } from '../session/run.ts';
import { useRun } from '../session/use-run.ts';

export function cutawayOf(target: Target | undefined): Inside | undefined {
  if (target?.kind === 'pod') return { view: target.host === '' ? 'scheduler' : 'node', subject: target.uid };
  if (target?.kind === 'request') return { view: 'network', subject: target.id };
  if (target?.kind !== 'component') return undefined;
  if (target.program === 'kube-apiserver') return { view: 'apiserver' };
  if (target.program === 'kubelet') return { view: 'node', subject: target.host };
  if (target.program === 'containerd') return { view: 'runtime', subject: target.host };
  if (target.program.endsWith('-controller-manager'))
    return { view: 'controllers', subject: `${target.host}/${target.program}` };
  if (target.program === 'kube-proxy') return { view: 'network' };
  if (target.program === 'etcd') return { view: 'etcd' };
  return target.program === 'kube-scheduler' ? { view: 'scheduler' } : undefined;
}

/** Opens the cutaway of the focused or selected target by default. The inspector closes to make room. */
export function lookInside(run: Run, inside = cutawayOf(keyboardTarget(run))): void {
  const view = run.view.getState();
  view.set({ inside: inside ?? view.inside ?? { view: 'apiserver' }, selected: undefined });
}

export function leaveCutaway({ view }: Run): void {
  view.getState().set({ inside: undefined });
  document.querySelector<HTMLElement>('[role="tab"][aria-keyshortcuts="I"]')?.focus();
}

/** The first click opens the inspector, which can move the map under the pointer. So the target is the one that this click selected. */
export function useDoubleClick(): void {
  const run = useRun();
  useEffect(() => {
    let beganOnMap = false;
    let inside: Inside | undefined;
    const press = (event: MouseEvent): void => {
      if (event.detail === 1) beganOnMap = isIn(event, 'main [data-target]');
      inside = beganOnMap ? cutawayOf(run.view.getState().selected) : undefined;
    };
    const open = (): void => inside && lookInside(run, inside);
    addEventListener('mousedown', press, true);
    addEventListener('dblclick', open, true);
    return () => {
      removeEventListener('mousedown', press, true);
      removeEventListener('dblclick', open, true);
    };
  }, [run]);
}
