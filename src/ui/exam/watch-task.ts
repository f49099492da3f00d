import { must } from '../../lib/assert.ts';
import { useDrill } from '../drill/drill-store.ts';
import { disownSetUp } from '../lessons/lesson-run.ts';
import { optionsOfRecording } from '../session/options.ts';
import { createPage } from '../session/page.ts';
import { showGuest } from '../widgets/panes/guest.ts';
import type { SavedTask, SeededTask } from './attempt.ts';
import type { Exam } from './exam.ts';

/** Shows a copy of the student's run in the ordinary page. Opening another cluster from there calls `leaveExam`. */
export async function watchTask(exam: Exam, task: SeededTask, saved: SavedTask, leaveExam: () => void): Promise<void> {
  const page = createPage(exam.home.hub, undefined);
  const opening = page.open(
    { ...optionsOfRecording(saved.work.recording, false), placement: 'in-thread', fixed: true },
    { files: new Map(), drafts: new Map(saved.drafts), isOwn: true, note: 'This is the cluster as you left it.' },
  );
  const run = must(page.state.getState().run);
  run.view.getState().set({ mode: task.lesson.view });
  run.work.setUpUntil = saved.setupEnd;
  const hide = showGuest(exam.home, page, leaveExam);
  const unsubscribe = useDrill.subscribe(({ isOpen }) => isOpen && leaveExam());
  const leave = (): void => {
    unsubscribe();
    hide();
    exam.state.setState({ watched: undefined });
  };
  exam.state.setState({ watched: { title: task.lesson.title, leave } });
  if ((await opening) !== undefined) disownSetUp(run, saved.setupEnd);
}
