import { useEffect, useState, type ReactNode } from 'react';
import type { ViewState } from '../stores/view-store.ts';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import parts from '../widgets/parts.module.css';
import { TabList } from '../widgets/tab-list.tsx';
import { DELETION, usePersistence } from '../saved-work/persistence.tsx';
import { takeProgress } from '../files/user-files.ts';
import { usePage, useRun } from '../session/use-run.ts';
import type { Listed } from './chapters.ts';
import { CoursePath } from './course-path.tsx';
import css from './course.module.css';
import dialogs from './dialogs.module.css';
import { readDraft } from './draft.ts';
import { FileButton } from './file-button.tsx';
import type * as Opener from './open-lesson.ts';
import { TOUR } from '../examples/tour-command.ts';
import { useBookmark } from '../saved-work/bookmark.ts';
import { nextStep } from './next-step.ts';
import { NextStepButton } from './next-step-button.tsx';
import { progressText, useProgress } from '../saved-work/progress.ts';

const UNSAVED = "This browser can't save your progress, so download it under My work.";
const AT_RISK = `This browser may delete your progress. ${DELETION} Download it under My work to keep it.`;
const USUAL = 'Each lesson replaces your current cluster. Your progress stays in this browser.';

const TABS = ['Lessons', 'My work', 'For teachers'] as const;

const forgetOpened = (): void => useProgress.setState({ opened: undefined });

/** The path through the course, and the tools of students and teachers. */
export function CourseDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const { lessons, isUnsaved, opened } = useProgress();
  const isAtRisk = usePersistence((state) => state.isAtRisk) && lessons.length > 0;
  const [tab, setTab] = useState<(typeof TABS)[number]>('Lessons');
  useEffect(() => forgetOpened, []);
  const next = nextStep(lessons, useBookmark());
  const start = (how: (opener: typeof Opener) => Promise<void>): void => {
    import('./open-lesson.ts').then(how, () =>
      complain(run, 'The lessons could not be loaded. Reload the page when you are online.'),
    );
  };
  const open = ({ kind, name }: Listed): void => {
    if (kind === 'tour') TOUR.act({ page, run });
    else if (kind === 'exam') location.assign(`#exam=${name}`);
    else if (kind === 'surprise') start(({ openSurprise }) => openSurprise(page));
    else start(({ openFromCourse }) => openFromCourse(page, name));
  };
  const isForStudents = tab !== 'For teachers';
  const storageNote = isAtRisk ? AT_RISK : USUAL;
  return (
    <Modal title="Course">
      <TabList
        label="Course"
        className={`${parts.tabs} ${css.tabs}`}
        tabs={TABS.map((value) => ({ value, children: value }))}
        chosen={tab}
        choose={setTab}
      />
      {opened !== undefined && (
        <p role="status">
          <b>{opened}</b>
        </p>
      )}
      <div className={css.panel} role="tabpanel" aria-label={tab}>
        {tab === 'Lessons' && <CoursePath next={next} open={open} />}
        {tab === 'My work' && (
          <StudentTools openText={(text) => start(({ openLesson }) => openLesson(page, { text }))} />
        )}
        {tab === 'For teachers' && <TeacherTools />}
      </div>
      <div className={`${app.row} ${css.foot}`}>
        {isForStudents && <small>{isUnsaved ? UNSAVED : storageNote}</small>}
        {isForStudents && next !== undefined && <NextStepButton className={`${app.button} ${app.main}`} />}
        <button type="button" className={app.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function StudentTools({ openText }: { readonly openText: (text: string) => void }): ReactNode {
  const lessons = useProgress((state) => state.lessons);
  return (
    <ul className={css.tools}>
      <Tool about="Continue an assignment from your teacher, or hand it in.">
        <DialogButton dialog="homework">My homework</DialogButton>
      </Tool>
      <Tool about="Save your completed lessons and first answers in a file.">
        <button
          type="button"
          className={app.button}
          disabled={lessons.length === 0}
          onClick={() => download('kubarium-progress.json', progressText(lessons), 'application/json')}
        >
          Download my progress
        </button>
      </Tool>
      <Tool about="Add the progress from a backup or another computer.">
        <ProgressButton />
      </Tool>
      <Tool about="Take a lesson that someone has sent you.">
        <FileButton label="Open a lesson file" take={openText} />
      </Tool>
    </ul>
  );
}

function TeacherTools(): ReactNode {
  return (
    <ul className={css.tools}>
      <Tool about="Prepare the files and the cluster that your own lab starts with.">
        <DialogButton dialog="lab-start">Use your lab sheet</DialogButton>
      </Tool>
      <Tool about="Give lessons or an exam as homework, with a link, a file or a SCORM package.">
        <DialogButton dialog="assignment">Make an assignment</DialogButton>
      </Tool>
      <Tool about="Replay your students' submissions, and download their grades.">
        <DialogButton dialog="grades">Grade homework</DialogButton>
      </Tool>
      <Tool about="Write your own steps, questions and goals in Markdown.">
        <DialogButton dialog="lesson-editor">
          {readDraft() === undefined ? 'Write a lesson from this run' : 'Edit your lesson'}
        </DialogButton>
      </Tool>
    </ul>
  );
}

function Tool({ about, children }: { readonly about: string; readonly children: ReactNode }): ReactNode {
  return (
    <li>
      {children}
      <span>{about}</span>
    </li>
  );
}

function DialogButton({ dialog, children }: Pick<ViewState, 'dialog'> & { readonly children: string }): ReactNode {
  const { view } = useRun();
  return (
    <button type="button" className={app.button} onClick={() => view.getState().set({ dialog, toast: undefined })}>
      {children}
    </button>
  );
}

function ProgressButton(): ReactNode {
  const run = useRun();
  return (
    <label className={`${app.button} ${dialogs.file}`}>
      Open a progress file
      <input
        type="file"
        className="visually-hidden"
        onChange={({ target }) => {
          const file = target.files?.[0];
          forgetOpened();
          if (file !== undefined) takeProgress(run, file).catch((error: unknown) => complain(run, error));
          // Allows the user to choose the same file again after a correction.
          target.value = '';
        }}
      />
    </label>
  );
}
