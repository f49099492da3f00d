// Opens and closes the drill's screen.
import type { MinorVersion } from '../../api/releases.ts';
import { servedRelease } from '../../observe/selectors/component-versions.ts';
import { initialVersion } from '../session/use-release.ts';
import type { DrillInput } from '../../drill/result.ts';
import type { Page } from '../session/page.ts';
import { useGuide } from '../stores/guide.ts';
import { drillManifests, showDrillProblem, withClusterVersion } from './drill-actions.ts';
import { unsealDrill } from './stored-manifests.ts';
import { useDrill, type DrillHost } from './drill-store.ts';
import { keepDrills } from './kept-drills.ts';
import { SAMPLE_SHOP } from './sample-shop.ts';
import { classRole } from '../base/class-role.ts';

/** Without an input, it shows the last drill, or asks for manifests. */
export function openDrill(page: Page, input?: DrillInput, host?: DrillHost): void {
  keepDrills();
  const { watched, isOpen } = useDrill.getState();
  watched?.leave();
  useDrill.setState({ isOpen: true, showsTrials: false, clusterVersion: () => clusterVersion(page) });
  // In a class, an address with a value would take a student out of the teacher's run.
  markAddress(classRole() === undefined);
  if (!isOpen) void restRun(page);
  if (input === undefined) return;
  drillManifests(input, { host });
  // A lesson ends with its run.
  const stop = page.state.subscribe((now, before) => {
    if (now.opened === before.opened) return;
    stop();
    useDrill.setState({ host: undefined });
  });
}

function clusterVersion(page: Page): MinorVersion | undefined {
  const { run } = page.state.getState();
  return run && (servedRelease(run.trace.getState().model.world)?.version ?? initialVersion(run));
}

/** Opens `#drill=`, `#drill=shop` or a shared link. */
export function openDrillAddress(page: Page, value: string): void {
  openDrill(page);
  try {
    if (value !== '') drillManifests(value === 'shop' ? withClusterVersion(SAMPLE_SHOP) : unsealDrill(value));
  } catch (error) {
    showDrillProblem(error);
  }
}

export function closeDrill(): void {
  useDrill.getState().watched?.leave();
  useDrill.setState({ isOpen: false, showsTrials: false, problem: undefined, hasWatched: false });
  markAddress(false);
}

/** A reload returns to the drill. The address loses its manifests, because they would replace the edited ones. */
function markAddress(isOpen: boolean): void {
  const others = location.hash.split(/^#|&/).filter((word) => word !== '' && !/^drill(?:=|$)/.test(word));
  history.replaceState(null, '', `#${[...others, ...(isOpen ? ['drill='] : [])].join('&')}`);
}

/** An untouched cluster leaves the processor to the drill. Any other run may have clients or a class, so it goes on. */
async function restRun(page: Page): Promise<void> {
  const { run, started } = page.state.getState();
  if (run === undefined || run.work.state.getState().actions > 0) return;
  if (run.view.getState().example === undefined || useGuide.getState().isOpen) return;
  // The page itself shows why a run did not open.
  const session = (await started?.opened.catch(() => undefined))?.session;
  if (session === undefined || !(await session.status()).running || !useDrill.getState().isOpen) return;
  const stop = useDrill.subscribe(({ isOpen }) => {
    if (isOpen) return;
    stop();
    if (page.state.getState().run === run) void session.resume();
  });
  await session.pause();
}
