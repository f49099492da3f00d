import type { Session } from '../../sim/session.ts';
import { connectHub, workersSupported } from '../session/connect.ts';
import { loadAgain } from '../session/load-again.ts';
import type { Page } from '../session/page.ts';
import { singleFile } from '../base/single-file.ts';

// The hub starts while the page's own code loads. Later, React would keep this thread busy.
const hub = workersSupported() ? connectHub(async (failure) => (await opening).fail(failure)) : undefined;

async function loadPage() {
  if (singleFile) await (await import('../single-file/prepare.ts')).prepareStorage(singleFile);
  return import('./start.tsx');
}

const opening: Promise<Page> = loadPage().then(
  ({ startPage }) => startPage(hub),
  (error: unknown) => {
    if (loadAgain()) return new Promise<never>(() => undefined);
    document.body.append('The page could not be loaded. Reload it to try again.');
    throw error;
  },
);

let page: Page | undefined;
void opening.then((opened) => (page = opened));
const session = (): Session | undefined =>
  (page?.state.getState().guest ?? page)?.state.getState().run?.state.getState().session;
const branches = async () => (await import('../session/branches/branches.ts')).branchesOf(await opening);
/** For the browser's console and for scripts: the run that the page shows, and its branches. */
Object.defineProperty(globalThis, 'kubarium', { value: { session, branches } });
