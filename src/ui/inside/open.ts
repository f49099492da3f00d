// The ways into a cutaway and out of it. The rest of this folder loads on demand.
import { useEffect } from 'react';
import type { CutawayName, Inside } from '../../observe/model/cutaways.ts';
import type { Target } from '../../observe/model/target.ts';
import { isIn } from '../commands/keyboard.ts';
import { keyboardTarget } from '../palette/fault-drag.ts';
import type { Run } from '../session/run.ts';
import { useRun } from '../session/use-run.ts';
import { targetId } from '../stores/view-store.ts';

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

/** The component that each cutaway shows. */
export const PROGRAMS = {
  apiserver: 'kube-apiserver',
  etcd: 'etcd',
  controllers: 'kube-controller-manager',
  node: 'kubelet',
  runtime: 'containerd',
  network: 'kube-proxy',
  scheduler: 'kube-scheduler',
} as const satisfies Record<CutawayName, string>;

const INSIDE_TAB = '[role="tab"][aria-keyshortcuts="I"]';

/** What had the focus or was selected when the user left the map. */
let opener: Target | undefined;

/** The part that the user opened, or else the first one of its kind. */
export function placeOnMap(name: CutawayName): HTMLElement | SVGElement | null {
  const find = (test: string) => document.querySelector<HTMLElement | SVGElement>(`main [data-target${test}]`);
  if (document.querySelector('[data-inside]') !== null) return null;
  const own = opener && cutawayOf(opener)?.view === name ? find(`="${CSS.escape(targetId(opener))}"`) : null;
  return own ?? find(`$="/${PROGRAMS[name]}"`);
}

/** Once the map is back, the keyboard continues on it, unless the user came from elsewhere or has moved on. */
export function returnFocus(name: CutawayName): void {
  if (cutawayOf(opener) !== undefined && document.activeElement?.matches(INSIDE_TAB)) placeOnMap(name)?.focus();
}

/** Opens the cutaway of the focused or selected target by default. The inspector closes to make room. */
export function lookInside(run: Run, inside = cutawayOf(keyboardTarget(run))): void {
  const view = run.view.getState();
  if (view.inside === undefined) opener = keyboardTarget(run);
  view.set({ inside: inside ?? view.inside ?? { view: 'apiserver' }, selected: undefined });
}

export function leaveCutaway({ view }: Run): void {
  view.getState().set({ inside: undefined });
  document.querySelector<HTMLElement>(INSIDE_TAB)?.focus();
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
