import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { useAutosave } from '../session/autosave.ts';
import type { Page } from '../session/page.ts';
import { Follower } from './follower.ts';
import { lead } from './lead.ts';
import { restoreRun } from './restore-run.ts';
import { StudentBar } from './student-bar.tsx';
import { StudentLink, useStudent } from './student-link.ts';
import { TeacherBar } from './teacher-bar.tsx';
import { TeacherLink } from './teacher-link.ts';

/** `role`: the server's word for this page. `openAddress` opens the run that the page's address names. */
export async function startClass(page: Page, role: string, openAddress: () => Promise<void>): Promise<void> {
  if (role === 'student') return startStudent(page);
  // An offline copy of the page has no secret.
  if (page.offer === undefined) return openAddress();
  const link = new TeacherLink(page.offer.secret);
  showBar(<TeacherBar link={link} />);
  const held = await link.greeted;
  const [navigation] = performance.getEntriesByType('navigation');
  const isNewAddress =
    location.hash !== '' && navigation instanceof PerformanceNavigationTiming && navigation.type === 'navigate';
  if (held === undefined || isNewAddress) void openAddress();
  else {
    // Students wait where they are until the replay has reached them.
    const allowOffers = declineOffers();
    await restoreRun(page, held).finally(allowOffers);
  }
  lead(page, link);
}

function startStudent(page: Page): void {
  const follower: Follower = new Follower(page, (message) => link.send(message));
  const link = new StudentLink((message) => follower.hear(message));
  useStudent.subscribe((student) => student.link === 'outside' && location.replace('./'));
  declineOffers();
  link.start();
  showBar(<StudentBar link={link} follower={follower} />);
}

/** The page shows the class's run, so it offers no saved one. Returns a function that allows offers again. */
function declineOffers(): () => void {
  return useAutosave.subscribe(({ offer }) => offer !== undefined && useAutosave.setState({ offer: undefined }));
}

/** The bar has a root of its own, because the page's components start anew with each run and branch. */
function showBar(bar: ReactNode): void {
  createRoot(document.body.appendChild(document.createElement('div'))).render(bar);
}
