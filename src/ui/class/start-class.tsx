import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { Boundary, inCard } from '../widgets/boundary.tsx';
import { keptPlay } from '../experiment/kept-play.ts';
import { useAutosave } from '../session/autosave.ts';
import type { Page } from '../session/page.ts';
import { Follower, useFollowing } from './follower.ts';
import { COPY_ADDRESS, CopyBar, openCopyAddress } from './lab/copy-bar.tsx';
import { attendLabs } from './lab/participant.ts';
import { lead } from './lead.ts';
import { restoreRun } from './restore-run.ts';
import { allowSecretsIn } from './secret-gate.ts';
import { StudentBar } from './student-bar.tsx';
import { namesRun, StudentLink, useStudent } from './student-link.ts';
import { LockedBar, TeacherBar } from './teacher-bar.tsx';
import { TeacherLink } from './teacher-link.ts';

/** `role`: the server's word for this page. `openAddress` opens the run that the page's address names. */
export async function startClass(page: Page, role: string, openAddress: () => Promise<void>): Promise<void> {
  if (role === 'student') return startStudent(page, openAddress);
  const token = page.offer?.token;
  if (token === undefined) {
    showBar(<LockedBar />);
    return openAddress();
  }
  if (location.hash.startsWith(COPY_ADDRESS)) {
    showBar(<CopyBar />);
    return openCopyAddress(page, token);
  }
  const link = new TeacherLink(token);
  showBar(<TeacherBar link={link} />);
  const held = await link.greeted;
  await allowSecretsIn(held?.recording.inputs ?? []);
  if (held === undefined || (location.hash !== '' && isNewAddress())) void openAddress();
  else {
    // Students wait where they are until the replay has reached them.
    const allowOffers = declineOffers();
    const hasExperiment = keptPlay() !== undefined;
    await restoreRun(page, held).finally(allowOffers);
    if (hasExperiment) await openAddress();
  }
  lead(page, link);
}

/** False: the user has reloaded the page, or has gone back to it. */
function isNewAddress(): boolean {
  const [navigation] = performance.getEntriesByType('navigation');
  return navigation instanceof PerformanceNavigationTiming && navigation.type === 'navigate';
}

function startStudent(page: Page, openAddress: () => Promise<void>): void {
  const follower: Follower = new Follower(page, (message) => link.send(message));
  const link = new StudentLink((message) => follower.hear(message));
  attendLabs(page, link);
  const isOwn = namesRun(location.hash);
  useFollowing.setState({ isTrying: isOwn });
  // A run of the student's own needs no code, and it outlasts the class.
  const askForCode = (): void => {
    if (useStudent.getState().link === 'outside' && !useFollowing.getState().isTrying) location.replace('./');
  };
  useStudent.subscribe(askForCode);
  useFollowing.subscribe((now, before) => {
    if (now.isTrying || !before.isTrying) return;
    // A reload must now open the class.
    history.replaceState(null, '', location.pathname);
    if (useStudent.getState().link === 'outside') link.start();
  });
  if (isOwn) void openAddress();
  else declineOffers();
  // A link often opens in a second tab, which must not take the seat of the first.
  if (isOwn && isNewAddress()) useStudent.setState({ link: 'outside' });
  else link.start();
  showBar(<StudentBar link={link} follower={follower} />);
}

/** The page shows the class's run, so it offers no saved one. Returns a function that allows offers again. */
function declineOffers(): () => void {
  return useAutosave.subscribe(({ offer }) => offer !== undefined && useAutosave.setState({ offer: undefined }));
}

/** The bar has a root of its own, because the page's components start anew with each run and branch. */
function showBar(bar: ReactNode): void {
  createRoot(document.body.appendChild(document.createElement('div'))).render(
    <Boundary part="The class bar" frame={inCard}>
      {bar}
    </Boundary>,
  );
}
