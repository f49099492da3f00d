// Opens a SCORM package's assignment for the student whom the platform names.
import { assignmentId, parseAssignment, type Assignment } from '../../course/homework/assignment.ts';
import { openAssignment } from '../homework/open-assignment.ts';
import { usePlatform } from '../homework/platform-status.tsx';
import { usePlayer } from '../lessons/player.ts';
import type { Page } from '../session/page.ts';
import { connectPlatform, type Platform } from './platform.ts';
import { Reporter } from './reporter.ts';

const SEND_INTERVAL_MS = 30_000;
const NO_PLATFORM =
  "This page isn't connected to your course, so your score won't be reported. Open the activity again from the course.";

let reporter: Reporter | undefined;

export async function openPackage(page: Page, text: string): Promise<void> {
  const assignment = parseAssignment(text);
  const platform = connectPlatform();
  usePlatform.setState({ assignmentId: assignmentId(assignment) });
  if (platform === undefined) {
    usePlatform.setState({ warning: NO_PLATFORM });
    return openAssignment(page, text);
  }
  const { follow, resume } = await (assignment.exam ? import('./exam-progress.ts') : import('./homework-progress.ts'));
  if (reporter === undefined) {
    reporter = startReporter(platform, assignment);
    await follow(assignment, reporter);
  }
  const { student } = reporter;
  usePlatform.setState({ studentName: student.name });
  // The platform's ID may not be the one in the teacher's gradebook, so the student enters that once.
  if (assignment.askFor && !student.studentId) await openAssignment(page, text);
  else await resume(page, { assignment, ...student });
}

function startReporter(platform: Platform, assignment: Assignment): Reporter {
  const started = new Reporter(platform, assignment);
  const flush = (): void => {
    usePlayer.getState().player?.keepPlace();
    started.flush();
  };
  setInterval(flush, SEND_INTERVAL_MS);
  addEventListener('online', flush);
  document.addEventListener('visibilitychange', flush);
  addEventListener('pagehide', ({ persisted }) => {
    flush();
    if (!persisted) platform.finish();
  });
  usePlatform.setState({ sendAgain: () => started.sendScore() });
  return started;
}
