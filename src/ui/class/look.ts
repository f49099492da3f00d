import type { Look } from '../../class/protocol.ts';
import type { Micros } from '../../sim/env.ts';
import type { Comparison } from '../experiment/comparison.ts';
import type { Run } from '../session/run.ts';
import { useGuide, type Guide } from '../stores/guide.ts';
import { isPast } from '../stores/trace-store.ts';
import type { ViewState } from '../stores/view-store.ts';

type Shared = Pick<
  ViewState,
  'mode' | 'inside' | 'namespaces' | 'selected' | 'tab' | 'belief' | 'believer' | 'allTraffic' | 'details' | 'browser'
>;

interface TeacherLook {
  /** A lesson hides the explanations from students as it does from the teacher. */
  readonly veil?: Guide['veil'];
  readonly hidesCluster?: boolean;
  readonly view?: Shared;
  /** The moment of the past that the teacher shows. */
  readonly at?: Micros;
}

/** `withView`: "Follow my eyes" is on. */
export function lookOf({ view, trace }: Run, withView: boolean): Look {
  const { veil, hidesCluster = false } = useGuide.getState();
  if (!withView) return { veil, hidesCluster };
  const {
    mode,
    inside,
    namespaces,
    selected,
    tab,
    belief,
    believer,
    allTraffic = false,
    details = false,
    browser = false,
  } = view.getState();
  const shown = trace.getState();
  const at = isPast(shown) ? { at: shown.status.now } : {};
  return {
    veil,
    hidesCluster,
    view: { mode, inside, namespaces, selected, tab, belief, believer, allTraffic, details, browser },
    ...at,
  } satisfies TeacherLook;
}

/** An experiment has nothing else to look at, so students always follow the teacher's playhead. */
export function lookOfExperiment({ state }: Comparison): Look {
  const shown = state.getState().controls?.trace.getState();
  return (shown && isPast(shown) ? { at: shown.status.now } : {}) satisfies TeacherLook;
}

/** The look comes from the same server as the page's code, so it needs no checks. */
export function showLook(run: Run, look: Look | undefined): void {
  const { view }: TeacherLook = look ?? {};
  if (view === undefined) return;
  run.view.getState().set({ selected: undefined, believer: undefined, ...view });
  showTime(run, look);
}

export function showTime(run: Run, look: Look | undefined): void {
  const { at }: TeacherLook = look ?? {};
  if (at === undefined) run.playhead.backToNow();
  else run.playhead.lookAt(at);
}

export function showVeil(look: Look | undefined): void {
  const { veil, hidesCluster = false }: TeacherLook = look ?? {};
  const guide = useGuide.getState();
  if (veil !== guide.veil || hidesCluster !== guide.hidesCluster) useGuide.setState({ veil, hidesCluster });
}
