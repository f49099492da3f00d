import { Suspense, type ReactNode } from 'react';
import { useView } from '../session/use-run.ts';
import { late } from '../widgets/boundary.tsx';
import { Modal } from '../widgets/modal.tsx';

const CourseDialog = late(async () => (await import('../lessons/course-dialog.tsx')).CourseDialog);
const EditorDialog = late(async () => (await import('../lessons/editor-dialog.tsx')).EditorDialog);
const LOADING_EDITOR = (
  <Modal title="Loading the lesson editor">
    <progress aria-label="loading" />
  </Modal>
);
const StartDialog = late(async () => (await import('../lab-start/start-dialog.tsx')).StartDialog);
const AssignmentDialog = late(async () => (await import('../homework/assignment-dialog.tsx')).AssignmentDialog);
const HomeworkDialog = late(async () => (await import('../homework/homework-dialog.tsx')).HomeworkDialog);
const GradeDialog = late(async () => (await import('../homework/grade-dialog.tsx')).GradeDialog);

/** The course, and the dialogs to which it leads. */
export function CourseDialogs(): ReactNode {
  const dialog = useView((view) => view.dialog);
  return (
    <Suspense>
      {dialog === 'lessons' && <CourseDialog />}
      {dialog === 'lesson-editor' && (
        <Suspense fallback={LOADING_EDITOR}>
          <EditorDialog />
        </Suspense>
      )}
      {dialog === 'lab-start' && <StartDialog />}
      {dialog === 'assignment' && <AssignmentDialog />}
      {dialog === 'homework' && <HomeworkDialog />}
      {dialog === 'grades' && <GradeDialog />}
    </Suspense>
  );
}
