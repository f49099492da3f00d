// Opens a SCORM package's assignment for the student whom the platform names.
import { assignmentId, parseAssignment } from '../../course/homework/assignment.ts';
import { openAssignment } from '../homework/open-assignment.ts';
import { usePlatform } from '../homework/platform-status.tsx';
import { usePlayer } from '../lessons/player.ts';
import type { Page } from '../session/page.ts';
import { connectPlatform } from './platform.ts';
import { Reporter } from './reporter.ts';

const SEND_INTERVAL_MS = 30_000;

let reporter: Reporter | undefined;

export async function openPackage(page: Page, text: string): Promise<void> {
  const assignment = parseAssignment(text);
  const platform = connectPlatform();
  // Without a student's ID, work would be neither reported nor kept apart from other students'.
  if (platform === undefined)
    throw new Error("This SCORM package isn't connected to your course. Open the activity again from the course page.");
  const { follow, resume } = await (assignment.exam ? import('./exam-progress.ts') : import('./homework-progress.ts'));
  if (reporter === undefined) {
    const created = new Reporter(platform, assignment);
    await follow(assignment, created);
    reporter = created;
    keepSending(reporter);
  }
  const { student } = reporter;
  usePlatform.setState({
    assignmentId: assignmentId(assignment),
    studentName: student.name,
    isExam: assignment.exam !== undefined,
  });
  // The platform's ID may not be the one in the teacher's gradebook, so the student enters that once.
  if (assignment.askFor && !student.studentId) await openAssignment(page, text);
  else await resume(page, { assignment, ...student });
}

function keepSending(started: Reporter): void {
  const withLatestWork = (send: () => void) => (): void => {
    usePlayer.getState().player?.keepPlace();
    send();
  };
  const flush = withLatestWork(() => started.flush());
  const saveWork = withLatestWork(() => started.saveWork());
  setInterval(flush, SEND_INTERVAL_MS);
  for (const type of ['keydown', 'pointerdown', 'wheel'])
    addEventListener(type, () => started.noteActivity(), { capture: true, passive: true });
  // Some browsers also report a move when the page changes under a resting pointer.
  addEventListener('pointermove', ({ movementX, movementY }) => (movementX || movementY) && started.noteActivity());
  addEventListener('online', flush);
  // Chrome blocks ILIAS's requests once the page is closing, so the work is saved at the first sign of leaving.
  addEventListener('blur', saveWork);
  document.documentElement.addEventListener('mouseleave', saveWork);
  document.addEventListener('visibilitychange', saveWork);
  addEventListener('pagehide', ({ persisted }) => {
    saveWork();
    if (!persisted) started.close();
  });
  usePlatform.setState({
    handIn: withLatestWork(() => started.handIn()),
    sendAgain: () => started.sendResult(),
    endSession: withLatestWork(() => started.endSession()),
  });
}
